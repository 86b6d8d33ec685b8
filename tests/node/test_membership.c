/* Nodes come, go and are replaced, while others are dead: each case by script. */
#include "node/consensus/driver_private.h"
#include "tests/lib/handmade.h"
#include "tests/lib/sim/sim_fixture.h"
#include "tests/lib/test.h"

#include <stdlib.h>
#include <string.h>

#define VOTE   ZHURNAL__PEER__V1__FRAME__MESSAGE_REQUEST_VOTE
#define VOTED  ZHURNAL__PEER__V1__FRAME__MESSAGE_REQUEST_VOTE_RESULT
#define APPEND ZHURNAL__PEER__V1__FRAME__MESSAGE_APPEND_ENTRIES
#define ANSWER ZHURNAL__PEER__V1__FRAME__MESSAGE_APPEND_ENTRIES_RESULT

/* Nobody repairs it. */
static void burn(struct sim_node *node)
{
    sim_crash(node);
    node->life++;
    node->sim->absent |= 1U << (node->id - 1);
}

/* The voters as digits, as the leader knows them, and a + before those that only copy. */
static const char *members_of(struct sim *sim)
{
    static char text[2 * DRIVER_MEMBERS_MAX + 1];
    struct driver_member members[DRIVER_MEMBERS_MAX];
    struct sim_node *leader = sim_leader(sim);
    unsigned count = leader != NULL ? driver_members(leader->driver, members) : 0;
    size_t used = 0;
    for (unsigned i = 0; i < count; i++) {
        if (!members[i].voter) {
            text[used++] = '+';
        }
        text[used++] = (char)('0' + members[i].node);
    }
    text[used] = '\0';
    return text;
}

static bool becomes(struct sim *sim, const char *members)
{
    enum { ELECTIONS_MAX = 40 };
    for (int i = 0; i < ELECTIONS_MAX && strcmp(members_of(sim), members) != 0; i++) {
        sim_run(sim, sim->options.election_ms);
    }
    return strcmp(members_of(sim), members) == 0;
}

/* The entry by which a new leader may change the membership. */
static struct sim_node *settled_leader(struct sim *sim)
{
    struct sim_node *leader = sim_leader(sim);
    if (leader != NULL) {
        (void)sim_submit(leader, 1);
        sim_run(sim, sim->options.election_ms);
    }
    return leader;
}

static void progress(struct sim *sim)
{
    sim_await_progress(sim);
    assert_string_equal(sim->violation, "");
}

/* ---- replacing ---- */

static void replace_a_dead_node(struct sim *sim, bool leads)
{
    const struct sim_options options = {.nodes = 4, .founders = 3, .seed = 3};
    struct sim_node *leader = begin_with_leader(sim, &options);
    assert_non_null(leader);
    assert_true(sim_submit(leader, 40));
    sim_run(sim, SIM_ELECTION_MS);
    uint64_t dead = leads ? leader->id : leader->id % 3 + 1;
    burn(sim_node(sim, dead));
    sim_run(sim, 5 * (uint64_t)SIM_ELECTION_MS);
    leader = settled_leader(sim);
    assert_non_null(leader);
    assert_int_equal(sim_ask_change(leader, MEMBERS_ADD, 4, dead, NULL), STATUS_OK);
    char members[] = {(char)('0' + (dead == 1 ? 2 : 1)), (char)('0' + (dead == 3 ? 2 : 3)), '4', 0};
    assert_true(becomes(sim, members));
    progress(sim);
    sim_end(sim);
}

static void a_dead_node_is_replaced(void **state)
{
    struct fixture *f = *state;
    replace_a_dead_node(&f->sim, false);
}

static void a_dead_leader_is_replaced(void **state)
{
    struct fixture *f = *state;
    replace_a_dead_node(&f->sim, true);
}

/* Each question of a node that starts causes a heartbeat, which puts the next tick off. */
static void a_node_is_promoted_while_others_keep_asking_the_leader(void **state)
{
    struct fixture *f = *state;
    struct sim *sim = &f->sim;
    const struct sim_options options = {.nodes = 2, .founders = 1, .seed = 3};
    struct sim_node *leader = begin_with_leader(sim, &options);
    assert_non_null(leader);
    sim->links[1][0].stalled = true;
    assert_int_equal(sim_ask_change(settled_leader(sim), MEMBERS_ADD, 2, 0, NULL), STATUS_OK);
    sim_run(sim, 5 * (uint64_t)SIM_ELECTION_MS);
    sim->links[1][0].stalled = false;
    for (int i = 0; i < 400; i++) {
        driver_heartbeat(leader->driver);
        sim_settle(leader);
        sim_run(sim, sim->options.heartbeat_ms / 2);
    }
    assert_string_equal(members_of(sim), "12");
    sim_end(sim);
}

/* The leader is missing in the memberships through which the new node steps. */
static void a_node_joins_after_more_former_members_than_places(void **state)
{
    struct fixture *f = *state;
    struct sim *sim = &f->sim;
    const struct sim_options options = {.nodes = 5, .founders = 3, .seed = 3};
    assert_non_null(begin_with_leader(sim, &options));
    sim_pass_members(sim);
    assert_int_equal(sim_ask_change(settled_leader(sim), MEMBERS_ADD, 4, 0, NULL), STATUS_OK);
    assert_true(becomes(sim, "1234"));
    struct sim_node *leader = settled_leader(sim);
    driver_transfer(leader->driver, 4);
    sim_settle(leader);
    sim_run(sim, 2 * (uint64_t)SIM_ELECTION_MS);
    leader = settled_leader(sim);
    assert_ptr_equal(leader, sim_node(sim, 4));
    assert_int_equal(sim_ask_change(leader, MEMBERS_ADD, 5, 0, NULL), STATUS_OK);
    assert_true(becomes(sim, "12345"));
    progress(sim);
    sim_end(sim);
}

/* The node that is replaced is the leader, and is well. It hands over, and the next one removes it.
 */
static void a_leader_that_is_replaced_hands_over_first(void **state)
{
    struct fixture *f = *state;
    struct sim *sim = &f->sim;
    const struct sim_options options = {.nodes = 4, .founders = 3, .seed = 3};
    struct sim_node *leader = begin_with_leader(sim, &options);
    assert_non_null(leader);
    leader = settled_leader(sim);
    assert_int_equal(sim_ask_change(leader, MEMBERS_ADD, 4, leader->id, NULL), STATUS_OK);
    uint64_t old = leader->id;
    uint64_t term = status_of(sim, old).term;
    char members[] = {(char)('0' + (old == 1 ? 2 : 1)), (char)('0' + (old == 3 ? 2 : 3)), '4', 0};
    assert_true(becomes(sim, members));
    assert_int_equal(
        sim_leader(sim)->driver != NULL ? status_of(sim, sim_leader(sim)->id).term : 0, term + 1);
    sim_end(sim);
}

/* Whoever leads finds the next step in the log. */
static void a_replacement_goes_on_when_its_leader_dies(void **state)
{
    struct fixture *f = *state;
    struct sim *sim = &f->sim;
    const struct sim_options options = {.nodes = 6, .founders = 5, .seed = 3};
    struct sim_node *leader = begin_with_leader(sim, &options);
    assert_non_null(leader);
    uint64_t dead = leader->id % 5 + 1;
    burn(sim_node(sim, dead));
    leader = settled_leader(sim);
    assert_int_equal(sim_ask_change(leader, MEMBERS_ADD, 6, dead, NULL), STATUS_OK);
    while (strchr(members_of(sim), '+') == NULL) {
        assert_true(sim_step(sim, UINT64_MAX));
    }
    sim_run(sim, 20); /* The record has left the leader. */
    burn(leader);
    for (int i = 0; i < 40 && (sim_leader(sim) == NULL || strlen(members_of(sim)) != 5); i++) {
        sim_run(sim, SIM_ELECTION_MS);
    }
    assert_int_equal(strlen(members_of(sim)), 5);
    assert_null(strchr(members_of(sim), (char)('0' + dead)));
    assert_null(strchr(members_of(sim), '+'));
    progress(sim);
    sim_end(sim);
}

/* ---- growing ---- */

static void one_node_grows_to_three_without_a_stop(void **state)
{
    struct fixture *f = *state;
    struct sim *sim = &f->sim;
    const struct sim_options options = {.nodes = 3, .founders = 1, .seed = 3, .snapshot_each = 20};
    struct sim_node *first = begin_with_leader(sim, &options);
    assert_non_null(first);
    for (int i = 0; i < 10; i++) {
        assert_true(sim_submit(first, 20));
        sim_run(sim, 10);
    }
    assert_int_equal(sim_ask_change(first, MEMBERS_ADD, 2, 0, NULL), STATUS_OK);
    assert_true(becomes(sim, "12"));
    assert_int_equal(sim_ask_change(first, MEMBERS_ADD, 3, 0, NULL), STATUS_OK);
    assert_true(becomes(sim, "123"));
    assert_int_equal(status_of(sim, 1).role, DRIVER_LEADER);
    assert_true(sim->count.installs > 0);
    assert_true(ends_well(sim));
}

/* A standby that is behind or off is no voter yet, and nobody waits for it. */
/* All of them may come in one message. */
static void a_node_that_was_off_during_many_changes_catches_up(void **state)
{
    enum { CHANGES = 20 };
    struct fixture *f = *state;
    struct sim *sim = &f->sim;
    const struct sim_options options = {.nodes = 3, .seed = 1, .fifo = true};
    struct sim_node *leader = begin_with_leader(sim, &options);
    struct sim_node *off = sim_node(sim, leader->id % 3 + 1);
    sim_crash(off);
    off->life++;
    leader = settled_leader(sim);
    for (unsigned changed = 0; changed < CHANGES;) {
        changed += sim_ask_change(leader, MEMBERS_MOVE, off->id, 0, NULL) == STATUS_OK;
        sim_run(sim, SIM_HEARTBEAT_MS);
    }
    sim_start(off);
    progress(sim);
    assert_int_equal(
        driver_status(off->driver).last_index, driver_status(leader->driver).last_index);
}

static void a_standby_votes_only_when_it_has_caught_up(void **state)
{
    struct fixture *f = *state;
    struct sim *sim = &f->sim;
    const struct sim_options options = {.nodes = 4, .founders = 3, .seed = 3};
    struct sim_node *leader = begin_with_leader(sim, &options);
    assert_non_null(leader);
    leader = settled_leader(sim);
    burn(sim_node(sim, 4));
    assert_int_equal(sim_ask_change(leader, MEMBERS_ADD, 4, 0, NULL), STATUS_OK);
    sim_run(sim, 20 * (uint64_t)SIM_ELECTION_MS);
    assert_string_equal(members_of(sim), "123+4");
    sim_start(sim_node(sim, 4));
    assert_true(becomes(sim, "1234"));
    assert_true(ends_well(sim));
}

/* ---- who may vote, and who may lead ---- */

/* Takes the node's answers to vote requests from the way, and returns how many votes it gave. */
static unsigned votes_given(struct sim *sim, uint64_t from, uint64_t to)
{
    unsigned votes = 0;
    struct sim_message *message;
    while ((message = sim_take(sim, from, to, VOTED)) != NULL) {
        Zhurnal__Peer__V1__RaftRequest *request =
            zhurnal__peer__v1__raft_request__unpack(NULL, message->size, message->data);
        assert_non_null(request);
        votes += request->frame->request_vote_result->vote_granted ? 1 : 0;
        zhurnal__peer__v1__raft_request__free_unpacked(request, NULL);
        free(message);
    }
    return votes;
}

static void ask_for_vote(struct sim *sim, uint64_t from, uint64_t to, uint64_t term, bool disrupt)
{
    Zhurnal__Peer__V1__Frame frame = ZHURNAL__PEER__V1__FRAME__INIT;
    Zhurnal__Peer__V1__RequestVote request = ZHURNAL__PEER__V1__REQUEST_VOTE__INIT;
    frame.group = SIM_GROUP;
    frame.message_case = VOTE;
    frame.request_vote = &request;
    request.version = 1;
    request.term = term;
    request.candidate = from;
    request.last_log_index = 100;
    request.last_log_term = term - 1;
    request.disrupt_leader = disrupt;
    sim_hand_frame(sim, from, to, &frame);
}

/* Node 4 is no member by its own log, which may be behind. Node 1 may need its vote. */
static void a_node_gives_its_vote_whatever_its_log_says_of_it(void **state)
{
    struct fixture *f = *state;
    struct sim *sim = &f->sim;
    const struct sim_options options = {.nodes = 4, .founders = 3, .seed = 1, .scripted = true};
    sim_begin(sim, &options, NULL);
    ask_for_vote(sim, 1, 4, 5, false);
    assert_int_equal(votes_given(sim, 4, 1), 1);
    assert_int_equal(sim_node(sim, 4)->state.vote, 1);
    ask_for_vote(sim, 2, 4, 5, false);
    assert_int_equal(votes_given(sim, 4, 2), 0); /* It has voted in this term. */
    struct driver_member members[DRIVER_MEMBERS_MAX];
    assert_int_equal(driver_members(sim_node(sim, 4)->driver, members), 3);
    assert_string_equal(sim->violation, "");
    sim_end(sim);
}

/* A node that still believes in its leader refuses its vote to all others. */
static void a_standby_that_hears_nothing_has_no_leader(void **state)
{
    struct fixture *f = *state;
    struct sim *sim = &f->sim;
    struct handmade append;
    const struct sim_options options = {.nodes = 4, .founders = 3, .seed = 1, .scripted = true};
    sim_begin(sim, &options, NULL);
    sim_hand_frame(sim, 1, 4, &make_append(&append, 2, 1, 1)->frame);
    assert_int_equal(status_of(sim, 4).leader, 1);
    ask_for_vote(sim, 2, 4, 5, false);
    assert_int_equal(votes_given(sim, 4, 2), 0);
    sim_timeout(sim_node(sim, 4));
    assert_int_equal(status_of(sim, 4).leader, 0);
    ask_for_vote(sim, 2, 4, 5, false);
    assert_int_equal(votes_given(sim, 4, 2), 1);
    sim_end(sim);
}

static void a_sole_voter_with_standbys_starts_in_a_new_term(void **state)
{
    struct fixture *f = *state;
    struct sim *sim = &f->sim;
    const struct sim_options options = {.nodes = 2, .founders = 1, .seed = 1, .scripted = true};
    sim_begin(sim, &options, NULL);
    assert_true(sim_submit(sim_node(sim, 1), 1));
    sim_flush(sim_node(sim, 1));
    assert_int_equal(sim_ask_change(sim_node(sim, 1), MEMBERS_ADD, 2, 0, NULL), STATUS_OK);
    sim_flush(sim_node(sim, 1));
    uint64_t term = status_of(sim, 1).term;
    sim_crash_keeping(sim_node(sim, 1), 0);
    sim_start(sim_node(sim, 1));
    assert_string_equal(members_of(sim), "1+2");
    assert_int_equal(status_of(sim, 1).term, term + 1);
    assert_int_equal(sim_node(sim, 1)->state.term, term + 1);
    sim_end(sim);
}

/* Node 1 votes for another node in a term that it hears of. It must not lead that term. */
static void a_sole_voter_never_leads_a_term_in_which_it_has_voted(void **state)
{
    struct fixture *f = *state;
    struct sim *sim = &f->sim;
    const struct sim_options options = {.nodes = 2, .founders = 1, .seed = 1, .scripted = true};
    sim_begin(sim, &options, NULL);
    ask_for_vote(sim, 2, 1, 9, true);
    assert_int_equal(sim_node(sim, 1)->state.vote, 2);
    assert_int_equal(status_of(sim, 1).role, DRIVER_FOLLOWER);
    for (int i = 0; i < 5 && status_of(sim, 1).role != DRIVER_LEADER; i++) {
        sim_timeout(sim_node(sim, 1));
    }
    assert_int_equal(status_of(sim, 1).role, DRIVER_LEADER);
    assert_int_equal(status_of(sim, 1).term, 10);
    assert_int_equal(sim_node(sim, 1)->state.vote, 1);
    assert_string_equal(sim->violation, "");
    sim_end(sim);
}

/* ---- what is refused ---- */

/* Two of five are dead. Without a third nothing could ever be recorded again. */
static void no_change_leaves_a_cluster_that_cannot_go_on(void **state)
{
    struct fixture *f = *state;
    struct sim *sim = &f->sim;
    struct error err;
    const struct sim_options options = {.nodes = 5, .seed = 3};
    struct sim_node *leader = begin_with_leader(sim, &options);
    assert_non_null(leader);
    uint64_t dead = leader->id % 5 + 1;
    uint64_t dead_too = dead % 5 + 1;
    uint64_t alive = dead_too % 5 + 1;
    leader = settled_leader(sim);
    burn(sim_node(sim, dead));
    burn(sim_node(sim, dead_too));
    sim_run(sim, 2 * (uint64_t)SIM_ELECTION_MS);
    assert_int_equal(sim_ask_change(leader, MEMBERS_REMOVE, alive, 0, &err), STATUS_PRECONDITION);
    assert_non_null(strstr(err.text, "too few of the voters that would remain answer"));
    assert_int_equal(sim_ask_change(leader, MEMBERS_REMOVE, dead, 0, &err), STATUS_OK);
    sim_run(sim, SIM_ELECTION_MS);
    assert_int_equal(sim_ask_change(leader, MEMBERS_REMOVE, dead_too, 0, &err), STATUS_OK);
    progress(sim);
    sim_end(sim);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(a_dead_node_is_replaced),
        TEST_WITH_FIXTURE(a_dead_leader_is_replaced),
        TEST_WITH_FIXTURE(a_node_is_promoted_while_others_keep_asking_the_leader),
        TEST_WITH_FIXTURE(a_node_joins_after_more_former_members_than_places),
        TEST_WITH_FIXTURE(a_leader_that_is_replaced_hands_over_first),
        TEST_WITH_FIXTURE(a_replacement_goes_on_when_its_leader_dies),
        TEST_WITH_FIXTURE(one_node_grows_to_three_without_a_stop),
        TEST_WITH_FIXTURE(a_node_that_was_off_during_many_changes_catches_up),
        TEST_WITH_FIXTURE(a_standby_votes_only_when_it_has_caught_up),
        TEST_WITH_FIXTURE(a_node_gives_its_vote_whatever_its_log_says_of_it),
        TEST_WITH_FIXTURE(a_standby_that_hears_nothing_has_no_leader),
        TEST_WITH_FIXTURE(a_sole_voter_with_standbys_starts_in_a_new_term),
        TEST_WITH_FIXTURE(a_sole_voter_never_leads_a_term_in_which_it_has_voted),
        TEST_WITH_FIXTURE(no_change_leaves_a_cluster_that_cannot_go_on),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
