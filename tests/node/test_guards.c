/* Each guard against a fault of libraft. Every case is played message by message, once with the
 * guard and once without it. Without it, something goes wrong. */
#include "node/consensus/guards.h"
#include "storage/founding.h"
#include "tests/lib/handmade.h"
#include "tests/lib/sim/sim_fixture.h"
#include "tests/lib/test.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#define APPEND ZHURNAL__PEER__V1__FRAME__MESSAGE_APPEND_ENTRIES
#define ANSWER ZHURNAL__PEER__V1__FRAME__MESSAGE_APPEND_ENTRIES_RESULT

enum { POISON = 1 << 20, STAND_SEED = 4 };

static void begin(struct sim *sim, bool scripted, unsigned guards_off)
{
    const struct sim_options options = {.nodes = 3,
        .seed = 1,
        .scripted = scripted,
        .asleep = !scripted,
        .asks_nobody = true,
        .guards_off = guards_off};
    sim_begin(sim, &options, NULL);
}

static void expect_no_violation(struct sim *sim)
{
    assert_string_equal(sim->violation, "");
    sim_end(sim);
}

/* ---- STALE ---- */

/* Node 1 led an earlier term, and one of its messages arrives late. Node 1 now leads a later term,
 * elected by node 3, and has written entries that nobody else has. Node 3 answers the late message.
 * libraft leaves a field of this answer uninitialised; the test sets it to the worst value. */
static bool late_message_is_taken_for_an_acknowledgement(struct sim *sim, unsigned guards_off)
{
    begin(sim, true, guards_off);
    struct sim_node *leader = sim_node(sim, 1);
    sim_elect(sim, 1, 2);
    struct handmade late;
    make_append(&late, status_of(sim, 1).term, 0, 0);
    sim_depose(leader);
    sim_elect(sim, 1, 3);
    assert_true(sim_submit(leader, 3));
    sim_flush(leader);
    sim_lose_all(sim);

    sim_hand_frame(sim, 1, 3, &late.frame);
    struct sim_message *answer = sim_take(sim, 3, 1, ANSWER);
    assert_non_null(answer);
    Zhurnal__Peer__V1__RaftRequest *request =
        zhurnal__peer__v1__raft_request__unpack(NULL, answer->size, answer->data);
    assert_non_null(request);
    Zhurnal__Peer__V1__AppendEntriesResult *result = request->frame->append_entries_result;
    assert_int_equal(result->stale, guards_off == 0);
    assert_int_equal(result->rejected, 0);
    result->last_log_index = POISON;
    sim_hand_frame(sim, 3, 1, request->frame);
    zhurnal__peer__v1__raft_request__free_unpacked(request, NULL);
    free(answer);
    return status_of(sim, 1).commit_index > 1;
}

static void without_stale_a_late_message_commits_an_entry_that_one_node_has(void **state)
{
    struct fixture *f = *state;
    assert_false(late_message_is_taken_for_an_acknowledgement(&f->sim, 0));
    expect_no_violation(&f->sim);
    assert_true(late_message_is_taken_for_an_acknowledgement(&f->sim, GUARD_STALE));
    assert_string_not_equal(f->sim.violation, "");
    sim_end(&f->sim);
}

/* ---- PREV ---- */

/* The node with the best log has the lowest term. Each of the others needs a vote from a node with
 * a higher term. */
static bool a_leader_is_found(struct sim *sim, unsigned guards_off)
{
    begin(sim, false, guards_off);
    for (uint64_t id = 1; id <= 3; id++) {
        sim_disk_append(sim_node(sim, id), 2, 4 - (size_t)id);
        sim_disk_promise(sim_node(sim, id), 8 + 2 * id);
        sim_start(sim_node(sim, id));
    }
    sim_run(sim, 20 * (uint64_t)SIM_ELECTION_MS);
    return sim_leader(sim) != NULL;
}

static void without_prev_the_best_log_never_learns_the_term_it_needs(void **state)
{
    struct fixture *f = *state;
    assert_true(a_leader_is_found(&f->sim, 0));
    expect_no_violation(&f->sim);
    assert_false(a_leader_is_found(&f->sim, GUARD_PREV));
    sim_end(&f->sim);
}

/* ---- REJ ---- */

/* Delivers heartbeats and their answers between the leader and one follower. */
static void exchange(struct sim *sim, uint64_t leader, uint64_t follower, int rounds)
{
    for (int i = 0; i < rounds; i++) {
        sim_pass(sim, leader, follower, APPEND);
        sim_flush(sim_node(sim, follower));
        sim_pass(sim, follower, leader, ANSWER);
        sim_timeout(sim_node(sim, leader));
    }
}

/* Node 3 was silent, so the leader does not know its state. Then an old refusal from node 3 arrives
 * for the second time. */
static bool the_follower_still_gets_entries(struct sim *sim, unsigned guards_off)
{
    begin(sim, true, guards_off);
    struct sim_node *leader = sim_node(sim, 1);
    sim_elect(sim, 1, 2);
    assert_true(sim_submit(leader, 3));
    sim_flush(leader);
    exchange(sim, 1, 3, 1); /* Node 3 does not learn that the entries are committed. */
    uint64_t match = status_of(sim, 1).last_index;
    assert_int_equal(status_of(sim, 3).stored_index, match);
    for (int i = 0; i < 20; i++) {
        sim_lose(sim, 1, 3);
        exchange(sim, 1, 2, 1);
    }
    sim_lose_all(sim);
    struct handmade refusal;
    make_answer(&refusal, status_of(sim, 1).term, match, match - 1);
    sim_hand_frame(sim, 3, 1, &refusal.frame);
    assert_true(sim_submit(leader, 1));
    sim_flush(leader);
    for (int i = 0; i < 20; i++) {
        exchange(sim, 1, 2, 1);
        exchange(sim, 1, 3, 1);
    }
    return status_of(sim, 3).stored_index == status_of(sim, 1).last_index;
}

static void without_rej_a_repeated_refusal_leaves_a_follower_without_entries(void **state)
{
    struct fixture *f = *state;
    assert_true(the_follower_still_gets_entries(&f->sim, 0));
    expect_no_violation(&f->sim);
    assert_false(the_follower_still_gets_entries(&f->sim, GUARD_REJ));
    sim_end(&f->sim);
}

/* ---- BELOW ---- */

/* Node 3 has committed entries and restarts. Its libraft knows nothing below them. */
static void restart_with_committed_entries(struct sim *sim, unsigned guards_off)
{
    const struct sim_options options = {
        .nodes = 3, .seed = 1, .scripted = true, .snapshot_each = 2, .guards_off = guards_off};
    sim_begin(sim, &options, NULL);
    sim_elect(sim, 1, 3);
    for (int i = 0; i < 10; i++) {
        assert_true(sim_submit(sim_node(sim, 1), 1));
        sim_flush(sim_node(sim, 1));
        exchange(sim, 1, 3, 2);
    }
    assert_true(status_of(sim, 3).marker >= 8);
    sim_crash_keeping(sim_node(sim, 3), 0);
    sim_lose_all(sim);
    sim_start(sim_node(sim, 3));
}

static uint64_t refused(struct sim *sim, uint64_t prev_index)
{
    struct handmade append;
    make_append(
        &append, status_of(sim, 1).term, prev_index, sim_log_at(&sim->committed, prev_index).term);
    sim_hand_frame(sim, 1, 3, &append.frame);
    struct sim_message *answer = sim_take(sim, 3, 1, ANSWER);
    assert_non_null(answer);
    Zhurnal__Peer__V1__RaftRequest *request =
        zhurnal__peer__v1__raft_request__unpack(NULL, answer->size, answer->data);
    assert_non_null(request);
    uint64_t rejected = request->frame->append_entries_result->rejected;
    zhurnal__peer__v1__raft_request__free_unpacked(request, NULL);
    free(answer);
    return rejected;
}

static void without_below_a_message_that_starts_before_the_commit_index_is_refused(void **state)
{
    struct fixture *f = *state;
    restart_with_committed_entries(&f->sim, 0);
    assert_int_equal(refused(&f->sim, 3), 0);
    expect_no_violation(&f->sim);
    restart_with_committed_entries(&f->sim, GUARD_BELOW);
    assert_int_equal(refused(&f->sim, 3), 3);
    sim_end(&f->sim);
}

/* The leader has lost everything it knew about node 3 and sends all entries again. */
static void resend_from_the_start(struct sim *sim)
{
    struct handmade append;
    uint8_t *membership;
    size_t size;
    struct log_reader reader;
    struct record record;
    make_append(&append, status_of(sim, 1).term, 0, 0);
    log_reader_open(&reader, &sim_node(sim, 1)->log);
    assert_true(log_read(&reader, 1, &record));
    size = record.payload.size;
    membership = malloc(size);
    assert_non_null(membership);
    memcpy(membership, record.payload.data, size);
    (void)log_reader_close(&reader);
    add_record(&append, RECORD_MEMBERSHIP, FOUNDING_TERM, bytes_of(membership, size));
    sim_hand_frame(sim, 1, 3, &append.frame);
    free(membership);
}

/* Without the guard the library reads behind the end of the message. What happens then depends on
 * what stands in memory there: the process ends, or the leader gets no answer. */
static void expect_an_answer_to_a_resend(struct sim *sim)
{
    resend_from_the_start(sim);
    struct sim_message *answer = sim_take(sim, 3, 1, ANSWER);
    if (answer == NULL) {
        abort();
    }
    free(answer);
}

static bool dies(struct sim *sim, void (*act)(struct sim *sim))
{
    pid_t child = fork();
    assert_true(child >= 0);
    if (child == 0) {
        const struct rlimit no_core = {0};
        (void)setrlimit(RLIMIT_CORE, &no_core);
        (void)signal(SIGABRT, SIG_DFL);
        (void)signal(SIGSEGV, SIG_DFL); /* Without a guard, the library may read freed memory. */
        if (freopen("/dev/null", "w", stderr) == NULL) {
            _exit(1);
        }
        act(sim);
        /* What the library finds in freed memory may also let it go on, with a wrong log. */
        _exit(sim->violation[0] != '\0' ||
            status_of(sim, 3).last_index != status_of(sim, 1).last_index);
    }
    int status = 0;
    assert_int_equal(waitpid(child, &status, 0), child);
    return WIFSIGNALED(status) || WEXITSTATUS(status) != 0;
}

static void without_below_a_leader_that_sends_all_entries_again_gets_no_answer(void **state)
{
    struct fixture *f = *state;
    restart_with_committed_entries(&f->sim, 0);
    assert_false(dies(&f->sim, expect_an_answer_to_a_resend));
    resend_from_the_start(&f->sim);
    assert_int_equal(status_of(&f->sim, 3).last_index, status_of(&f->sim, 1).last_index);
    expect_no_violation(&f->sim);
    restart_with_committed_entries(&f->sim, GUARD_BELOW);
    assert_true(dies(&f->sim, expect_an_answer_to_a_resend));
    sim_end(&f->sim);
}

/* ---- SPLIT ---- */

/* A batch ends with a membership of four nodes. A later leader replaces it with an ordinary entry,
 * so the membership of three is valid again. */
static unsigned members_after_the_replacement(struct sim *sim, unsigned guards_off)
{
    uint8_t *four;
    size_t size = encode_members(4, &four);
    begin(sim, true, guards_off);
    struct handmade batch;
    make_append(&batch, 2, 1, FOUNDING_TERM);
    add_record(&batch, RECORD_COMMAND, 2, bytes_of("a", 1));
    add_record(&batch, RECORD_MEMBERSHIP, 2, bytes_of(four, size));
    sim_hand_frame(sim, 1, 3, &batch.frame);
    free(four);
    struct driver_member members[DRIVER_MEMBERS_MAX];
    assert_int_equal(driver_members(sim_node(sim, 3)->driver, members), 4);

    struct handmade replacement;
    make_append(&replacement, 3, 2, 2);
    add_record(&replacement, RECORD_COMMAND, 3, bytes_of("b", 1));
    sim_hand_frame(sim, 2, 3, &replacement.frame);
    sim_flush(sim_node(sim, 3));
    assert_int_equal(status_of(sim, 3).stored_index, 3);
    unsigned count = driver_members(sim_node(sim, 3)->driver, members);
    sim_end(sim);
    return count;
}

/* A second membership arrives before the node knows that the first is committed. It proves that the
 * first is committed. */
static unsigned members_after_the_second_is_replaced(struct sim *sim, unsigned guards_off)
{
    uint8_t *four;
    uint8_t *five;
    size_t size_four = encode_members(4, &four);
    size_t size_five = encode_members(5, &five);
    begin(sim, true, guards_off);
    struct handmade batch;
    make_append(&batch, 2, 1, FOUNDING_TERM);
    add_record(&batch, RECORD_MEMBERSHIP, 2, bytes_of(four, size_four));
    sim_hand_frame(sim, 1, 3, &batch.frame);
    make_append(&batch, 2, 2, 2)->append.n_records = 0;
    add_record(&batch, RECORD_MEMBERSHIP, 2, bytes_of(five, size_five));
    sim_hand_frame(sim, 1, 3, &batch.frame);
    free(four);
    free(five);
    struct handmade replacement;
    make_append(&replacement, 3, 2, 2);
    add_record(&replacement, RECORD_COMMAND, 3, bytes_of("b", 1));
    sim_hand_frame(sim, 2, 3, &replacement.frame);
    struct driver_member members[DRIVER_MEMBERS_MAX];
    unsigned count = driver_members(sim_node(sim, 3)->driver, members);
    sim_end(sim);
    return count;
}

static void without_split_a_replaced_membership_stays_valid(void **state)
{
    struct fixture *f = *state;
    assert_int_equal(members_after_the_replacement(&f->sim, 0), 3);
    assert_int_equal(members_after_the_replacement(&f->sim, GUARD_SPLIT), 4);
}

static void without_split_a_membership_older_than_the_committed_one_returns(void **state)
{
    struct fixture *f = *state;
    assert_int_equal(members_after_the_second_is_replaced(&f->sim, 0), 4);
    assert_int_not_equal(members_after_the_second_is_replaced(&f->sim, GUARD_SPLIT), 4);
}

/* Entries that follow a gap prove nothing about the entries before the gap. */
static void a_second_membership_confirms_only_the_entries_of_its_leader(void **state)
{
    struct fixture *f = *state;
    struct sim *sim = &f->sim;
    uint8_t *four;
    uint8_t *five;
    size_t size_four = encode_members(4, &four);
    size_t size_five = encode_members(5, &five);
    begin(sim, true, 0);
    struct handmade batch;
    make_append(&batch, 2, 1, FOUNDING_TERM);
    add_record(&batch, RECORD_MEMBERSHIP, 2, bytes_of(four, size_four));
    sim_hand_frame(sim, 1, 3, &batch.frame);
    make_append(&batch, 3, 2, 3)->append.n_records = 0;
    add_record(&batch, RECORD_MEMBERSHIP, 3, bytes_of(five, size_five));
    sim_hand_frame(sim, 2, 3, &batch.frame);
    assert_int_equal(status_of(sim, 3).last_index, 2);
    make_append(&batch, 3, 1, FOUNDING_TERM)->append.n_records = 0;
    add_record(&batch, RECORD_COMMAND, 3, bytes_of("b", 1));
    sim_hand_frame(sim, 2, 3, &batch.frame);
    free(four);
    free(five);
    struct driver_member members[DRIVER_MEMBERS_MAX];
    assert_int_equal(driver_members(sim_node(sim, 3)->driver, members), 3);
    expect_no_violation(sim);
}

/* ---- VOTE ---- */

static bool a_leader_stays_when_a_pre_vote_is_answered_late(struct sim *sim, unsigned guards_off)
{
    begin(sim, true, guards_off);
    sim_elect(sim, 1, 2);
    Zhurnal__Peer__V1__Frame frame = ZHURNAL__PEER__V1__FRAME__INIT;
    Zhurnal__Peer__V1__RequestVoteResult result = ZHURNAL__PEER__V1__REQUEST_VOTE_RESULT__INIT;
    frame.group = SIM_GROUP;
    frame.message_case = ZHURNAL__PEER__V1__FRAME__MESSAGE_REQUEST_VOTE_RESULT;
    frame.request_vote_result = &result;
    result.version = 2;
    result.pre_vote = true;
    result.term = status_of(sim, 1).term + 1;
    sim_hand_frame(sim, 3, 1, &frame);
    return status_of(sim, 1).role == DRIVER_LEADER;
}

static void without_vote_a_late_answer_to_a_pre_vote_deposes_a_leader(void **state)
{
    struct fixture *f = *state;
    assert_true(a_leader_stays_when_a_pre_vote_is_answered_late(&f->sim, 0));
    expect_no_violation(&f->sim);
    assert_false(a_leader_stays_when_a_pre_vote_is_answered_late(&f->sim, GUARD_VOTE));
    sim_end(&f->sim);
}

/* ---- STAND ---- */

/* Delivers only the votes of these two nodes. All other messages are lost. */
static void elect(struct sim *sim, uint64_t candidate, const uint64_t voters[2])
{
    enum { ROUNDS_MAX = 100 };
    for (int i = 0; status_of(sim, candidate).role != DRIVER_LEADER && i < ROUNDS_MAX; i++) {
        sim_timeout(sim_node(sim, voters[0]));
        sim_timeout(sim_node(sim, voters[1]));
        sim_lose_all(sim);
        sim_timeout(sim_node(sim, candidate));
        for (int vote = 0; vote < 4; vote++) {
            uint64_t voter = voters[vote % 2];
            sim_pass(sim, candidate, voter, ZHURNAL__PEER__V1__FRAME__MESSAGE_REQUEST_VOTE);
            sim_pass(sim, voter, candidate, ZHURNAL__PEER__V1__FRAME__MESSAGE_REQUEST_VOTE_RESULT);
        }
    }
    assert_int_equal(status_of(sim, candidate).role, DRIVER_LEADER);
}

/* Lets the candidate stand for election. Between the other nodes nothing is lost. */
static void stand(struct sim *sim, uint64_t candidate)
{
    for (int i = 0; i < 4; i++) {
        uint64_t voter = (candidate + (uint64_t)i % 2) % 3 + 1;
        sim_pass(sim, candidate, voter, ZHURNAL__PEER__V1__FRAME__MESSAGE_REQUEST_VOTE);
        sim_pass(sim, voter, candidate, ZHURNAL__PEER__V1__FRAME__MESSAGE_REQUEST_VOTE_RESULT);
    }
}

static uint64_t next_due(struct sim *sim)
{
    uint64_t next = 1;
    for (uint64_t id = 2; id <= 3; id++) {
        if (driver_deadline(sim_node(sim, id)->driver) <
            driver_deadline(sim_node(sim, next)->driver)) {
            next = id;
        }
    }
    return next;
}

static void tell_to_stand(struct sim *sim, uint64_t from, uint64_t to)
{
    Zhurnal__Peer__V1__Frame frame = ZHURNAL__PEER__V1__FRAME__INIT;
    Zhurnal__Peer__V1__TimeoutNow now = ZHURNAL__PEER__V1__TIMEOUT_NOW__INIT;
    frame.group = SIM_GROUP;
    frame.message_case = ZHURNAL__PEER__V1__FRAME__MESSAGE_TIMEOUT_NOW;
    frame.timeout_now = &now;
    now.version = 1;
    now.term = status_of(sim, from).term;
    now.last_log_index = status_of(sim, to).last_index;
    now.last_log_term = now.last_log_index > 1 ? now.term : FOUNDING_TERM;
    sim_hand_frame(sim, from, to, &frame);
}

/* Of four voters one is off, so each of the other three is needed. Node 1 was leader and has a
 * longer log than node 2. The request to node 2 to take over arrives too late: node 2 can no longer
 * be elected. Node 3 waits longer than node 2 before it stands itself. */
static bool who_can_be_elected_is(struct sim *sim, unsigned guards_off)
{
    enum { WAIT_ELECTIONS = 10 };
    const struct sim_options options = {
        .nodes = 4, .seed = STAND_SEED, .scripted = true, .guards_off = guards_off};
    sim_begin(sim, &options, NULL);
    elect(sim, 1, (const uint64_t[]){2, 3});
    exchange(sim, 1, 2, 2);
    exchange(sim, 1, 3, 2);
    assert_true(sim_submit(sim_node(sim, 1), 1));
    sim_flush(sim_node(sim, 1));
    sim_lose_all(sim);
    tell_to_stand(sim, 1, 2);
    stand(sim, 2);
    assert_int_equal(status_of(sim, 1).role, DRIVER_FOLLOWER);
    uint64_t began_ms = sim->now_ms;
    while (sim_leader(sim) == NULL &&
        sim->now_ms < began_ms + (uint64_t)WAIT_ELECTIONS * SIM_ELECTION_MS) {
        uint64_t id = next_due(sim);
        sim_timeout(sim_node(sim, id));
        stand(sim, id);
    }
    return status_of(sim, 1).role == DRIVER_LEADER;
}

static void without_stand_a_node_that_cannot_win_blocks_every_election(void **state)
{
    struct fixture *f = *state;
    assert_true(who_can_be_elected_is(&f->sim, 0));
    expect_no_violation(&f->sim);
    assert_false(who_can_be_elected_is(&f->sim, GUARD_STAND));
    sim_end(&f->sim);
}

/* ---- CHANGE ---- */

/* Node 1 is leader of four voters. It makes node 4 a standby and is then cut off. The other nodes
 * have not heard of this change. They elect node 2, which makes node 1 a standby. Nodes 2 and 4
 * commit this change, as two of three voters. Node 1 needs node 2 or node 3 to become leader again,
 * and finds node 3. */
static bool what_is_committed_stays_when_two_leaders_change(struct sim *sim, unsigned guards_off)
{
    const struct sim_options options = {
        .nodes = 4, .seed = 1, .scripted = true, .guards_off = guards_off};
    int expected = guards_off == 0 ? STATUS_UNAVAILABLE : STATUS_OK;
    sim_begin(sim, &options, NULL);
    elect(sim, 1, (const uint64_t[]){2, 3});
    assert_int_equal(sim_change(sim_node(sim, 1), 4, false), expected);
    sim_flush(sim_node(sim, 1));
    sim_lose_all(sim);
    sim_depose(sim_node(sim, 1));

    elect(sim, 2, (const uint64_t[]){3, 4});
    assert_int_equal(sim_change(sim_node(sim, 2), 1, false), expected);
    sim_flush(sim_node(sim, 2));
    exchange(sim, 2, 4, 2);
    assert_int_equal(status_of(sim, 2).commit_index, guards_off == 0 ? 1 : 2);
    assert_string_equal(sim->violation, "");
    sim_lose_all(sim);
    sim_depose(sim_node(sim, 2));

    elect(sim, 1, (const uint64_t[]){3, 4});
    sim_flush(sim_node(sim, 1));
    exchange(sim, 1, 3, 3);
    return sim->violation[0] == '\0';
}

static void without_change_a_leader_overwrites_committed_entries(void **state)
{
    struct fixture *f = *state;
    assert_true(what_is_committed_stays_when_two_leaders_change(&f->sim, 0));
    expect_no_violation(&f->sim);
    assert_false(what_is_committed_stays_when_two_leaders_change(&f->sim, GUARD_CHANGE));
    assert_non_null(strstr(f->sim.violation, "another was committed there"));
    sim_end(&f->sim);
}

static int submit_with_a_command(struct sim_node *node, struct payload *membership)
{
    const struct driver_entry entries[] = {{.kind = RECORD_COMMAND, .payload = membership},
        {.kind = RECORD_MEMBERSHIP, .payload = membership}};
    uint64_t first;
    return driver_submit(node->driver, entries, 2, &first);
}

/* It would refuse its vote to all others, because it alone has this change, and not stand itself.
 */
static void no_voter_becomes_a_standby(void **state)
{
    struct fixture *f = *state;
    const struct sim_options options = {.nodes = 5, .seed = 3};
    struct sim_node *leader = begin_with_leader(&f->sim, &options);
    assert_non_null(leader);
    assert_true(sim_submit(leader, 1));
    sim_run(&f->sim, SIM_ELECTION_MS);
    assert_int_equal(sim_change(leader, leader->id, false), STATUS_PRECONDITION);
    assert_int_equal(sim_change(leader, leader->id % 5 + 1, false), STATUS_PRECONDITION);
    assert_true(ends_well(&f->sim));
}

static void a_membership_changes_by_one_node_and_keeps_three_voters(void **state)
{
    struct fixture *f = *state;
    struct sim *sim = &f->sim;
    const struct sim_options options = {.nodes = 5, .seed = 3};
    struct sim_node *leader = begin_with_leader(sim, &options);
    assert_non_null(leader);
    uint64_t a = leader->id % 5 + 1;
    uint64_t b = a % 5 + 1;
    uint64_t c = b % 5 + 1;
    /* No entry of this term is committed. */
    assert_int_equal(sim_ask_change(leader, MEMBERS_REMOVE, a, 0, NULL), STATUS_UNAVAILABLE);
    sim_run(sim, SIM_ELECTION_MS);
    assert_int_equal(sim_ask_change(leader, MEMBERS_REMOVE, a, 0, NULL), STATUS_OK);
    /* The previous change is not committed. */
    assert_int_equal(sim_ask_change(leader, MEMBERS_REMOVE, b, 0, NULL), STATUS_UNAVAILABLE);
    sim_run(sim, SIM_ELECTION_MS);
    assert_int_equal(sim_ask_change(leader, MEMBERS_REMOVE, b, 0, NULL), STATUS_OK);
    sim_run(sim, SIM_ELECTION_MS);
    /* Only two voters would remain. */
    assert_int_equal(sim_ask_change(leader, MEMBERS_REMOVE, c, 0, NULL), STATUS_PRECONDITION);

    struct payload *payload = payload_create("x", 1);
    assert_non_null(payload);
    assert_int_equal(submit_with_a_command(leader, payload), STATUS_INVALID);
    payload_unref(payload);
    assert_true(ends_well(sim));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(without_stale_a_late_message_commits_an_entry_that_one_node_has),
        TEST_WITH_FIXTURE(without_prev_the_best_log_never_learns_the_term_it_needs),
        TEST_WITH_FIXTURE(without_rej_a_repeated_refusal_leaves_a_follower_without_entries),
        TEST_WITH_FIXTURE(without_below_a_message_that_starts_before_the_commit_index_is_refused),
        TEST_WITH_FIXTURE(without_below_a_leader_that_sends_all_entries_again_gets_no_answer),
        TEST_WITH_FIXTURE(without_split_a_replaced_membership_stays_valid),
        TEST_WITH_FIXTURE(without_split_a_membership_older_than_the_committed_one_returns),
        TEST_WITH_FIXTURE(a_second_membership_confirms_only_the_entries_of_its_leader),
        TEST_WITH_FIXTURE(without_vote_a_late_answer_to_a_pre_vote_deposes_a_leader),
        TEST_WITH_FIXTURE(without_stand_a_node_that_cannot_win_blocks_every_election),
        TEST_WITH_FIXTURE(without_change_a_leader_overwrites_committed_entries),
        TEST_WITH_FIXTURE(no_voter_becomes_a_standby),
        TEST_WITH_FIXTURE(a_membership_changes_by_one_node_and_keeps_three_voters),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
