/* Nodes whose write-ahead file has lost both copies of a block. Each case goes wrong under some
 * simpler rule. */
#include "tests/lib/sim/sim_fixture.h"
#include "tests/lib/test.h"

enum { SEEDS = 5, SOON_MS = 30, LONG_ELECTIONS = 20 };

struct three {
    struct sim *sim;
    struct sim_node *leader, *bad, *third;
};

static struct three begin(void **state, uint64_t seed)
{
    struct sim *sim = &((struct fixture *)*state)->sim;
    const struct sim_options options = {
        .nodes = 3, .seed = seed, .fifo = true, .sectors = true, .ahead_size = 512 << 10};
    struct sim_node *leader = begin_with_leader(sim, &options);
    struct sim_node *bad = sim_node(sim, leader->id % 3 + 1);
    return (struct three){sim, leader, bad, sim_node(sim, bad->id % 3 + 1)};
}

static void write_one(struct sim_node *leader)
{
    size_t answered = leader->sim->ack_count;
    assert_true(sim_submit(leader, 1));
    sim_run(leader->sim, SOON_MS);
    assert_int_equal(leader->sim->ack_count, answered + 1);
}

static void stop(struct sim_node *node, enum sim_block_loss loss)
{
    sim_crash_keeping(node, 0);
    node->life++; /* It starts when the test says so. */
    node->block_loss = loss;
}

static void wait_long(struct sim *sim)
{
    sim_run(sim, LONG_ELECTIONS * (uint64_t)SIM_ELECTION_MS);
    assert_string_equal(sim->violation, "");
}

/* The third node lacks the entries, the power fails, and the followers return first. */
static void lose_entries(const struct three *t, enum sim_block_loss loss)
{
    sim_net_part(t->sim, t->leader, t->third, true);
    write_one(t->leader);
    write_one(t->leader);
    stop(t->leader, SIM_NO_BLOCK);
    stop(t->bad, loss);
    stop(t->third, SIM_NO_BLOCK);
    sim_start(t->bad);
    sim_start(t->third);
}

static void a_later_frame_shows_that_entries_are_lost(void **state)
{
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        const struct three t = begin(state, seed);
        lose_entries(&t, SIM_IN_EARLIER_FRAME);
        assert_int_equal(t.bad->state.loss, STATE_LOG_LOST);
        wait_long(t.sim);
        assert_null(sim_leader(t.sim));
        assert_true(ends_well(t.sim));
    }
}

static void an_uncertain_node_waits_for_every_voter_also_after_a_restart(void **state)
{
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        const struct three t = begin(state, seed);
        lose_entries(&t, SIM_IN_LAST_FRAME);
        for (int starts = 0; starts < 2; starts++) {
            wait_long(t.sim);
            assert_true(status_of(t.sim, t.bad->id).is_uncertain);
            assert_null(sim_leader(t.sim));
            stop(t.bad, SIM_NO_BLOCK);
            sim_start(t.bad);
        }
        assert_true(ends_well(t.sim));
        assert_false(t.bad->state.is_uncertain);
    }
}

/* The old leader had the entry, but has lost its log, and says nothing of where it ended. */
static void a_voter_that_cannot_lead_has_not_answered(void **state)
{
    const struct three t = begin(state, 1);
    sim_net_part(t.sim, t.leader, t.third, true);
    write_one(t.leader);
    stop(t.bad, SIM_IN_LAST_FRAME);
    stop(t.third, SIM_NO_BLOCK);
    stop(t.leader, SIM_NO_BLOCK);
    sim_lose_log(t.leader);
    sim_disk_promise(t.leader, t.leader->state.term + 1); /* Its answer is of no older term. */
    sim_net_repair(t.sim);
    sim_start(t.leader);
    sim_start(t.bad);
    sim_start(t.third);
    wait_long(t.sim);
    assert_null(sim_leader(t.sim));
    assert_true(sim_needs_operator(t.sim));
    sim_end(t.sim);
}

static void three_uncertain_nodes_keep_their_logs_and_go_on(void **state)
{
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        const struct three t = begin(state, seed);
        write_one(t.leader);
        for (uint64_t id = 1; id <= 3; id++) {
            stop(sim_node(t.sim, id), SIM_BEHIND_LAST_FRAME);
        }
        uint64_t uncertainties = t.sim->count.uncertainties;
        uint64_t resyncs = t.sim->count.resyncs;
        assert_true(ends_well(t.sim));
        assert_int_equal(t.sim->count.uncertainties, uncertainties + 3);
        assert_int_equal(t.sim->count.resyncs, resyncs);
    }
}

/* Nothing is written over the garbage in between. */
static void an_uncertainty_that_has_ended_does_not_come_back(void **state)
{
    const struct three t = begin(state, 1);
    stop(t.leader, SIM_NO_BLOCK);
    stop(t.third, SIM_NO_BLOCK);
    stop(t.bad, SIM_BEHIND_LAST_FRAME);
    for (uint64_t id = 1; id <= 3; id++) {
        sim_start(sim_node(t.sim, id));
    }
    assert_true(t.bad->state.is_uncertain);
    while (t.bad->state.is_uncertain && sim_leader(t.sim) == NULL) {
        sim_run(t.sim, 1);
    }
    assert_false(t.bad->state.is_uncertain);
    stop(t.leader, SIM_NO_BLOCK);
    stop(t.bad, SIM_NO_BLOCK);
    sim_start(t.bad);
    wait_long(t.sim);
    assert_non_null(sim_leader(t.sim));
    assert_true(ends_well(t.sim));
}

/* With five nodes the others need no vote of the node in doubt, and one of them never answers. */
static void a_leader_ends_the_uncertainty(void **state)
{
    struct sim *sim = &((struct fixture *)*state)->sim;
    const struct sim_options options = {
        .nodes = 5, .seed = 1, .fifo = true, .sectors = true, .ahead_size = 512 << 10};
    struct sim_node *leader = begin_with_leader(sim, &options);
    struct sim_node *bad = sim_node(sim, leader->id % 5 + 1);
    write_one(leader);
    stop(sim_node(sim, bad->id % 5 + 1), SIM_NO_BLOCK);
    stop(bad, SIM_BEHIND_LAST_FRAME);
    sim_start(bad);
    assert_true(bad->state.is_uncertain);
    wait_long(sim);
    assert_false(bad->state.is_uncertain);
    assert_true(ends_well(sim));
}

/* The leader's own disk is slow. It has the acknowledgement of the node that then forgets the
 * entry. That node hears the third one, which lacks the entry. If the third one took the entry
 * afterwards, it would be committed, and the first two could elect a leader without it. */
static void the_old_leader_cannot_commit_with_a_forgotten_acknowledgement(void **state)
{
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        const struct three t = begin(state, seed);
        sim_disk_set_full(t.leader, true);
        sim_net_part(t.sim, t.leader, t.third, true);
        assert_true(sim_submit(t.leader, 1));
        sim_run(t.sim, SOON_MS);
        stop(t.bad, SIM_IN_LAST_FRAME);
        sim_net_part(t.sim, t.leader, t.bad, true);
        sim_start(t.bad);
        sim_run(t.sim, 2 * (uint64_t)SIM_HEARTBEAT_MS);
        sim_net_part(t.sim, t.leader, t.third, false);
        sim_run(t.sim, 2 * (uint64_t)SIM_HEARTBEAT_MS);
        assert_true(t.sim->committed.last <= t.bad->disk.last);
        sim_disk_set_full(t.leader, false);
        assert_true(ends_well(t.sim));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(a_later_frame_shows_that_entries_are_lost),
        TEST_WITH_FIXTURE(an_uncertain_node_waits_for_every_voter_also_after_a_restart),
        TEST_WITH_FIXTURE(a_voter_that_cannot_lead_has_not_answered),
        TEST_WITH_FIXTURE(three_uncertain_nodes_keep_their_logs_and_go_on),
        TEST_WITH_FIXTURE(an_uncertainty_that_has_ended_does_not_come_back),
        TEST_WITH_FIXTURE(a_leader_ends_the_uncertainty),
        TEST_WITH_FIXTURE(the_old_leader_cannot_commit_with_a_forgotten_acknowledgement),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
