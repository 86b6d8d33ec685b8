/* A member whose disk has lost an entry that it acknowledged must fetch it again before it takes
 * part. Its log verifies, so it cannot see the loss by itself. */
#include "tests/lib/sim/sim_fixture.h"
#include "tests/lib/test.h"

enum { TERM = 3, LAST = 4 };

/* The leader knows that the follower has all entries. */
static bool is_level(struct sim_node *leader, const struct sim_node *follower)
{
    struct driver_member members[DRIVER_MEMBERS_MAX];
    unsigned count = driver_members(leader->driver, members);
    for (unsigned i = 0; i < count; i++) {
        if (members[i].node == follower->id) {
            return members[i].match_index == driver_status(leader->driver).last_index;
        }
    }
    return false;
}

/* A disk that reports a flush which it did not do: the log opens without an error. */
static void a_follower_whose_newest_entry_is_gone_gets_it_back(void **state)
{
    struct fixture *f = *state;
    struct sim *sim = &f->sim;
    const struct sim_options options = {.nodes = 3, .seed = 1, .fifo = true};
    struct sim_node *leader = begin_with_leader(sim, &options);
    assert_non_null(leader);
    struct sim_node *follower = sim_node(sim, leader->id % 3 + 1);
    assert_true(sim_submit(leader, 1));
    for (int ms = 0; ms < SIM_HEARTBEAT_MS && !is_level(leader, follower); ms++) {
        sim_run(sim, 1);
    }
    assert_true(is_level(leader, follower));
    sim_crash_keeping(follower, 0);
    assert_true(sim_disk_lose(follower));
    sim_start(follower);
    sim_run(sim, SIM_ELECTION_MS / 2);
    assert_int_not_equal(follower->state.loss, STATE_WHOLE);

    /* The others go on. */
    size_t answered = sim->ack_count;
    assert_true(sim_submit(leader, 1));
    sim_run(sim, SIM_ELECTION_MS);
    assert_int_equal(sim->ack_count, answered + 1);
    assert_true(ends_well(sim));
    assert_int_equal(follower->state.loss, STATE_WHOLE);
}

/* Node 3 holds entries up to LAST and is in TERM. The leader of a term says what node 3 has
 * acknowledged to it. */
static unsigned loss_after(struct sim *sim, uint64_t term, uint64_t acknowledged)
{
    const struct sim_options options = {.nodes = 3, .seed = 8, .asleep = true, .scripted = true};
    sim_begin(sim, &options, NULL);
    sim_disk_append(sim_node(sim, 3), 2, LAST - 1);
    sim_disk_promise(sim_node(sim, 3), TERM);
    sim_start(sim_node(sim, 3));
    sim_node(sim, 3)->lost = true;
    Zhurnal__Peer__V1__Frame frame = ZHURNAL__PEER__V1__FRAME__INIT;
    Zhurnal__Peer__V1__AppendEntries heartbeat = ZHURNAL__PEER__V1__APPEND_ENTRIES__INIT;
    frame.group = SIM_GROUP;
    frame.message_case = ZHURNAL__PEER__V1__FRAME__MESSAGE_APPEND_ENTRIES;
    frame.append_entries = &heartbeat;
    heartbeat.version = 1;
    heartbeat.term = term;
    heartbeat.prev_log_index = LAST + 1; /* Refused in any case. */
    heartbeat.prev_log_term = 2;
    heartbeat.acknowledged = acknowledged;
    sim_hand_frame(sim, 1, 3, &frame);
    sim_end(sim);
    assert_string_equal(sim->violation, "");
    return sim_node(sim, 3)->state.loss;
}

static void a_member_that_holds_what_it_acknowledged_refuses_and_goes_on(void **state)
{
    struct fixture *f = *state;
    assert_int_equal(loss_after(&f->sim, TERM, 0), STATE_WHOLE);
    assert_int_equal(loss_after(&f->sim, TERM, LAST), STATE_WHOLE);
    assert_int_equal(loss_after(&f->sim, TERM, LAST + 1), STATE_LOG_LOST);
}

/* Since then another leader may have replaced the entries. */
static void what_was_acknowledged_in_an_older_term_proves_nothing(void **state)
{
    struct fixture *f = *state;
    assert_int_equal(loss_after(&f->sim, TERM - 1, LAST + 1), STATE_WHOLE);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(a_follower_whose_newest_entry_is_gone_gets_it_back),
        TEST_WITH_FIXTURE(a_member_that_holds_what_it_acknowledged_refuses_and_goes_on),
        TEST_WITH_FIXTURE(what_was_acknowledged_in_an_older_term_proves_nothing),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
