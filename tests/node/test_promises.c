/* Members that have lost what they had promised. Each case goes wrong under some simpler rule. */
#include "tests/lib/sim/sim_fixture.h"
#include "tests/lib/test.h"

static void write_one(struct sim *sim, struct sim_node *leader)
{
    size_t answered = sim->ack_count;
    assert_true(sim_submit(leader, 1));
    sim_run(sim, SIM_ELECTION_MS / 2);
    assert_int_equal(sim->ack_count, answered + 1);
}

static void put_back(struct sim_copy *copy, struct sim_node *node)
{
    sim_crash_keeping(node, 0);
    node->life++; /* It starts when the test says so. */
    sim_copy_put_back(copy, node);
}

static void an_old_copy_is_named_before_it_takes_part(void **state)
{
    struct fixture *f = *state;
    struct sim *sim = &f->sim;
    struct sim_copy copy;
    const struct sim_options options = {.nodes = 3, .seed = 1, .fifo = true};
    struct sim_node *leader = begin_with_leader(sim, &options);
    struct sim_node *follower = sim_node(sim, leader->id % 3 + 1);
    sim_copy_take(&copy, follower);
    write_one(sim, leader);
    put_back(&copy, follower);
    sim_start(follower);
    sim_run(sim, SIM_ELECTION_MS / 2);
    assert_int_equal(follower->state.loss, STATE_LOG_LOST | STATE_PROMISES_LOST);
    assert_true(ends_well(sim));
    assert_int_equal(follower->state.loss, STATE_WHOLE);
}

/* Three nodes. The leader and one follower hold an entry, and the client was told that it is
 * recorded. The follower loses it, and the leader is restarted, so it remembers nothing. If the
 * follower voted for the third node, the entry would be gone. */
static void a_node_behind_a_voter_votes_for_nobody_who_is_behind_it(void **state)
{
    struct fixture *f = *state;
    struct sim *sim = &f->sim;
    struct sim_copy copy;
    for (uint64_t seed = 1; seed <= 10; seed++) {
        const struct sim_options options = {.nodes = 3, .seed = seed, .fifo = true};
        struct sim_node *leader = begin_with_leader(sim, &options);
        struct sim_node *follower = sim_node(sim, leader->id % 3 + 1);
        struct sim_node *third = sim_node(sim, follower->id % 3 + 1);
        sim_copy_take(&copy, follower);
        sim_net_part(sim, third, leader, true);
        sim_net_part(sim, third, follower, true);
        write_one(sim, leader);
        put_back(&copy, follower);
        sim_crash(leader);
        leader->life++;
        sim_start(leader);
        sim_start(follower);
        sim_net_part(sim, third, follower, false);
        sim_run(sim, 10 * (uint64_t)SIM_ELECTION_MS);
        assert_string_equal(sim->violation, "");
        assert_true(ends_well(sim));
    }
}

static void stays_off(struct sim_node *node)
{
    sim_crash_keeping(node, 0);
    node->life++; /* It starts when the test says so. */
}

static void loses_its_log(struct sim_node *node)
{
    stays_off(node);
    sim_lose_log(node);
}

/* Two nodes have elected a leader. One of them gets back the copy from before its vote, and the
 * leader is restarted. The third has an old term, and asks for votes in the term that was led. */
static void a_node_that_was_put_back_does_not_vote_again_in_a_term(void **state)
{
    struct fixture *f = *state;
    struct sim *sim = &f->sim;
    struct sim_copy copy;
    for (uint64_t seed = 1; seed <= 20; seed++) {
        const struct sim_options options = {.nodes = 3, .seed = seed, .fifo = true, .asleep = true};
        sim_begin(sim, &options, NULL);
        struct sim_node *third = sim_node(sim, 3);
        sim_copy_take(&copy, sim_node(sim, 1));
        sim_start(sim_node(sim, 1));
        sim_start(sim_node(sim, 2));
        while (sim_leader(sim) == NULL) {
            sim_run(sim, SIM_HEARTBEAT_MS);
        }
        bool led = sim_leader(sim) == sim_node(sim, 2);
        if (led) { /* Otherwise node 1 has voted for itself. */
            put_back(&copy, sim_node(sim, 1));
            stays_off(sim_node(sim, 2));
            sim_net_part(sim, third, sim_node(sim, 2), true);
            sim_start(sim_node(sim, 2));
            sim_start(sim_node(sim, 1));
        } else {
            sim_copy_free(&copy);
        }
        sim_start(third);
        sim_run(sim, 10 * (uint64_t)SIM_ELECTION_MS);
        assert_string_equal(sim->violation, "");
        assert_true(ends_well(sim));
    }
}

/* The followers have flushed an entry, and it is committed. The leader is restarted before its own
 * disk has it. One follower loses its log. If it copied the log of the old leader, these two would
 * elect a leader without the entry. */
static void a_log_is_not_copied_from_a_leader_that_was_restarted(void **state)
{
    struct fixture *f = *state;
    struct sim *sim = &f->sim;
    const struct sim_options options = {.nodes = 3, .seed = 1, .fifo = true};
    struct sim_node *leader = begin_with_leader(sim, &options);
    struct sim_node *loser = sim_node(sim, leader->id % 3 + 1);
    struct sim_node *third = sim_node(sim, loser->id % 3 + 1);
    sim_disk_set_full(leader, true);
    assert_true(sim_submit(leader, 1));
    sim_run(sim, SIM_ELECTION_MS / 2);
    assert_int_equal(sim->committed.last, third->disk.last);
    assert_true(leader->disk.last < third->disk.last);
    stays_off(leader);
    leader->full = false;
    loses_its_log(loser);
    sim_net_part(sim, third, leader, true);
    sim_net_part(sim, third, loser, true);
    sim_start(leader);
    sim_start(loser);
    sim_run(sim, 10 * (uint64_t)SIM_ELECTION_MS);
    assert_int_equal(loser->state.loss, STATE_LOG_LOST);
    assert_null(sim_leader(sim));
    assert_true(ends_well(sim));
}

/* Only the third node may know the newest term of a node that was put back. */
static void a_node_without_its_votes_waits_for_every_other_voter(void **state)
{
    struct fixture *f = *state;
    struct sim *sim = &f->sim;
    const struct sim_options options = {.nodes = 3, .seed = 1, .fifo = true};
    struct sim_node *leader = begin_with_leader(sim, &options);
    struct sim_node *loser = sim_node(sim, leader->id % 3 + 1);
    struct sim_node *third = sim_node(sim, loser->id % 3 + 1);
    loses_its_log(loser);
    assert_int_equal(state_mark(&loser->state, STATE_LOG_LOST | STATE_PROMISES_LOST), STATUS_OK);
    sim_net_part(sim, third, loser, true);
    sim_start(loser);
    sim_run(sim, 10 * (uint64_t)SIM_ELECTION_MS);
    assert_int_not_equal(loser->state.loss, STATE_WHOLE);
    struct driver_member members[DRIVER_MEMBERS_MAX];
    unsigned count = driver_members(loser->driver, members);
    for (unsigned i = 0; i < count; i++) {
        assert_int_equal(members[i].awaited, members[i].node == third->id);
    }
    sim_net_part(sim, third, loser, false);
    assert_true(ends_well(sim));
    assert_int_equal(loser->state.loss, STATE_WHOLE);
}

/* Together the two may have elected a leader that the third has never heard of. */
static void two_of_three_without_their_votes_wait_for_ever(void **state)
{
    struct fixture *f = *state;
    struct sim *sim = &f->sim;
    const struct sim_options options = {.nodes = 3, .seed = 1, .fifo = true};
    struct sim_node *leader = begin_with_leader(sim, &options);
    struct sim_node *losers[] = {
        sim_node(sim, leader->id % 3 + 1), sim_node(sim, (leader->id + 1) % 3 + 1)};
    for (int i = 0; i < 2; i++) {
        stays_off(losers[i]);
        sim_lose_state(losers[i]);
    }
    for (int i = 0; i < 2; i++) {
        sim_start(losers[i]);
    }
    sim_run(sim, 20 * (uint64_t)SIM_ELECTION_MS);
    assert_string_equal(sim->violation, "");
    assert_null(sim_leader(sim));
    for (int i = 0; i < 2; i++) {
        assert_int_equal(losers[i]->state.loss, STATE_PROMISES_LOST);
    }
}

/* While the node was off, another one was removed. The node knows only the old members, of which it
 * would wait for all. */
static void a_node_without_its_votes_learns_who_the_members_are(void **state)
{
    struct fixture *f = *state;
    struct sim *sim = &f->sim;
    const struct sim_options options = {.nodes = 5, .seed = 1, .fifo = true};
    struct sim_node *leader = begin_with_leader(sim, &options);
    struct sim_node *loser = sim_node(sim, leader->id % 5 + 1);
    struct sim_node *gone = sim_node(sim, loser->id % 5 + 1);
    loses_its_log(loser);
    assert_int_equal(state_mark(&loser->state, STATE_LOG_LOST | STATE_PROMISES_LOST), STATUS_OK);
    assert_true(sim_submit(leader, 1));
    sim_run(sim, SIM_ELECTION_MS);
    assert_int_equal(sim_ask_change(leader, MEMBERS_REMOVE, gone->id, 0, NULL), STATUS_OK);
    sim_run(sim, SIM_ELECTION_MS);
    stays_off(gone);
    sim_start(loser);
    sim_run(sim, 10 * (uint64_t)SIM_ELECTION_MS);
    assert_int_equal(loser->state.loss, STATE_WHOLE);
    assert_true(ends_well(sim));
}

/* Nobody else was ever in that term. The leader must begin a newer one. */
static void a_node_that_stood_alone_before_it_lost_its_log_heals(void **state)
{
    struct fixture *f = *state;
    struct sim *sim = &f->sim;
    const struct sim_options options = {.nodes = 3, .seed = 1, .fifo = true};
    struct sim_node *leader = begin_with_leader(sim, &options);
    struct sim_node *loser = sim_node(sim, leader->id % 3 + 1);
    loses_its_log(loser);
    sim_disk_promise(loser, driver_status(leader->driver).term + 5);
    sim_start(loser);
    assert_true(ends_well(sim));
    assert_int_equal(loser->state.loss, STATE_WHOLE);
}

static void a_log_that_is_half_copied_is_not_taken_for_whole(void **state)
{
    enum { ENTRIES = 40, CRASHES = 5 };
    struct fixture *f = *state;
    struct sim *sim = &f->sim;
    const struct sim_options options = {.nodes = 3, .seed = 1, .fifo = true, .pull_records = 2};
    struct sim_node *leader = begin_with_leader(sim, &options);
    struct sim_node *loser = sim_node(sim, leader->id % 3 + 1);
    assert_true(sim_submit(leader, ENTRIES));
    sim_run(sim, SIM_ELECTION_MS);
    loses_its_log(loser);
    uint64_t before = 0;
    for (int i = 0; i < CRASHES; i++) {
        sim_start(loser);
        while (loser->disk.last == before) {
            sim_run(sim, 1);
        }
        assert_true(loser->disk.last < ENTRIES);
        assert_int_equal(loser->state.loss, STATE_LOG_LOST);
        before = loser->disk.last; /* The next start goes on from here. */
        stays_off(loser);
    }
    sim_start(loser);
    assert_true(ends_well(sim));
    assert_int_equal(loser->state.loss, STATE_WHOLE);
}

/* The log that is copied ends with entries that nobody has acknowledged. Another leader may replace
 * them, and a node never compares what it believes to be committed. */
static void a_stop_amid_the_copy_takes_no_entry_for_committed(void **state)
{
    struct fixture *f = *state;
    struct sim *sim = &f->sim;
    const struct sim_options options = {.nodes = 3, .seed = 1, .fifo = true, .pull_records = 4};
    struct sim_node *leader = begin_with_leader(sim, &options);
    struct sim_node *loser = sim_node(sim, leader->id % 3 + 1);
    struct sim_node *third = sim_node(sim, loser->id % 3 + 1);
    write_one(sim, leader);
    loses_its_log(loser);
    sim_net_part(sim, third, leader, true);
    sim_net_part(sim, third, loser, true);
    assert_true(sim_submit(leader, 40));
    sim_start(loser);
    uint64_t committed = sim->committed.last;
    for (int ms = 0; ms < SIM_ELECTION_MS && loser->disk.last <= committed; ms++) {
        sim_run(sim, 1);
    }
    assert_true(loser->disk.last > committed && loser->disk.last < leader->disk.last);
    driver_note_commit(loser->driver);
    sim_run(sim, SIM_HEARTBEAT_MS);
    assert_true(loser->bounds.committed <= committed);
    sim_net_repair(sim);
    assert_true(ends_well(sim));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(an_old_copy_is_named_before_it_takes_part),
        TEST_WITH_FIXTURE(a_node_behind_a_voter_votes_for_nobody_who_is_behind_it),
        TEST_WITH_FIXTURE(a_node_that_was_put_back_does_not_vote_again_in_a_term),
        TEST_WITH_FIXTURE(a_log_is_not_copied_from_a_leader_that_was_restarted),
        TEST_WITH_FIXTURE(a_node_without_its_votes_waits_for_every_other_voter),
        TEST_WITH_FIXTURE(two_of_three_without_their_votes_wait_for_ever),
        TEST_WITH_FIXTURE(a_node_without_its_votes_learns_who_the_members_are),
        TEST_WITH_FIXTURE(a_node_that_stood_alone_before_it_lost_its_log_heals),
        TEST_WITH_FIXTURE(a_log_that_is_half_copied_is_not_taken_for_whole),
        TEST_WITH_FIXTURE(a_stop_amid_the_copy_takes_no_entry_for_committed),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
