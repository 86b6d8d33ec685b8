/* A leader's connections close and new ones are refused, or its machine acknowledges nothing, truly
 * or falsely (rule 35). All times are simulated ones. */
#include "node/peers/probe.h"
#include "tests/lib/sim/sim_fixture.h"
#include "tests/lib/test.h"

#include <inttypes.h>

enum { SEEDS = 40, ELECTION_MS = 1000, HEARTBEAT_MS = 100, SLOW = 5 };

static struct sim_options options_of(unsigned nodes, uint64_t seed)
{
    return (struct sim_options){.nodes = nodes,
        .seed = seed,
        .fifo = true,
        .refusals = true,
        .delay_max_ms = 3,
        .disk_max_ms = 10,
        .ahead_size = 512 << 10,
        .election_ms = ELECTION_MS,
        .heartbeat_ms = HEARTBEAT_MS};
}

static struct sim_node *begin(struct sim *sim, const struct sim_options *options)
{
    struct sim_node *leader = begin_with_leader(sim, options);
    assert_non_null(leader);
    return leader;
}

static struct sim_node *after(const struct sim_node *node, unsigned places)
{
    return sim_node(node->sim, (node->id - 1 + places) % node->sim->options.nodes + 1);
}

static void dies(struct sim_node *node)
{
    sim_crash(node);
    node->life++; /* It stays off. */
}

/* Returns how long it takes until a leader has acknowledged a new write. */
static uint64_t ms_to_next_entry(struct sim *sim)
{
    uint64_t began_ms = sim->now_ms;
    size_t acknowledged = sim->ack_count;
    while (sim->ack_count == acknowledged) {
        struct sim_node *leader = sim_leader(sim);
        if (leader != NULL && leader->pending_count == 0) {
            (void)sim_submit(leader, 1);
        }
        sim_run(sim, 1);
        assert_string_equal(sim->violation, "");
        assert_in_range(sim->now_ms - began_ms, 0, 10 * sim->options.election_ms);
    }
    return sim->now_ms - began_ms;
}

/* Kills a leader with writes on their way, in many lives. Returns in how many of them the next term
 * has recorded an entry within so long. */
static unsigned quick_of(struct sim *sim, struct sim_options options, uint64_t within_ms)
{
    unsigned quick = 0;
    uint64_t sum_ms = 0;
    for (options.seed = 1; options.seed <= SEEDS; options.seed++) {
        struct sim_node *leader = begin(sim, &options);
        uint64_t term = status_of(sim, leader->id).term;
        if (options.seed % 2 == 0) {
            assert_true(sim_submit(leader, 3));
        }
        sim_run(sim, random_below(&sim->random, 2 * options.delay_max_ms));
        dies(leader);
        uint64_t ms = ms_to_next_entry(sim);
        quick += ms <= within_ms && status_of(sim, sim_leader(sim)->id).term == term + 1;
        sum_ms += ms;
        assert_true(ends_well(sim));
    }
    print_message("%u nodes, up to %u ms one way: %u of %d quick, %" PRIu64 " ms on average\n",
        options.nodes, options.delay_max_ms, quick, SEEDS, sum_ms / SEEDS);
    return quick;
}

static void the_followers_of_a_dead_leader_elect_at_once_and_in_one_term(void **state)
{
    struct sim *sim = &((struct fixture *)*state)->sim;
    struct sim_options options = options_of(3, 0);
    assert_int_equal(quick_of(sim, options, 2 * (uint64_t)HEARTBEAT_MS), SEEDS);
    options.nodes = 5;
    assert_int_equal(quick_of(sim, options, 3 * (uint64_t)HEARTBEAT_MS), SEEDS);
    options.refusals = false;
    assert_int_equal(quick_of(sim, options, ELECTION_MS - HEARTBEAT_MS), 0);
}

/* A round trip is longer than a turn, so the questions cross. */
static void two_followers_that_are_far_apart_do_not_split_the_vote(void **state)
{
    struct sim *sim = &((struct fixture *)*state)->sim;
    struct sim_options options = options_of(3, 0);
    options.delay_max_ms = 80;
    assert_int_equal(quick_of(sim, options, ELECTION_MS), SEEDS);
}

static void slow_links_do_not_wait_for_their_time_out_either(void **state)
{
    struct sim *sim = &((struct fixture *)*state)->sim;
    struct sim_options options = options_of(3, 0);
    options.delay_max_ms = 80;
    options.election_ms = SLOW * ELECTION_MS;
    options.heartbeat_ms = SLOW * HEARTBEAT_MS;
    assert_int_equal(quick_of(sim, options, 2 * (uint64_t)ELECTION_MS), SEEDS);
    options.nodes = 5;
    assert_in_range(quick_of(sim, options, 2 * (uint64_t)ELECTION_MS), SEEDS * 9 / 10, SEEDS);
}

/* Whatever its place is, it does not wait for its turn. */
static void the_more_complete_log_wins_at_once(void **state)
{
    struct sim *sim = &((struct fixture *)*state)->sim;
    for (unsigned place = 1; place < 5; place++) {
        const struct sim_options options = options_of(5, place);
        struct sim_node *leader = begin(sim, &options);
        struct sim_node *ahead = after(leader, place);
        dies(after(leader, place % 4 + 1)); /* So no majority does without it. */
        for (unsigned i = 0; i < options.nodes; i++) {
            sim->links[leader->id - 1][i].stalled = i != ahead->id - 1;
        }
        assert_true(sim_submit(leader, 1));
        sim_run(sim, HEARTBEAT_MS / 2);
        dies(leader);
        assert_in_range(ms_to_next_entry(sim), 0, HEARTBEAT_MS + HEARTBEAT_MS / 4);
        assert_ptr_equal(sim_leader(sim), ahead);
        for (unsigned i = 0; i < options.nodes; i++) {
            sim->links[leader->id - 1][i].stalled = false;
        }
        assert_true(ends_well(sim));
    }
}

enum way { TO_FOLLOWER = 1, TO_LEADER = 2, BOTH = 3 };

static void cut(const struct sim_node *leader, const struct sim_node *follower, unsigned ways)
{
    unsigned from = (unsigned)leader->id - 1;
    unsigned to = (unsigned)follower->id - 1;
    sim_net_cut(leader->sim, from, to, ways & TO_FOLLOWER);
    sim_net_cut(leader->sim, to, from, ways & TO_LEADER);
}

/* The links of a minority fail in these ways, for up to so long at a time. */
static void keeps_the_lead(struct sim *sim, uint64_t seed, enum way way, unsigned up_to_ms)
{
    const struct sim_options options = options_of(seed % 2 == 0 ? 3 : 5, seed);
    struct sim_node *leader = begin(sim, &options);
    uint64_t term = status_of(sim, leader->id).term;
    for (uint64_t end_ms = sim->now_ms + 5 * (uint64_t)ELECTION_MS; sim->now_ms < end_ms;) {
        struct sim_node *follower =
            after(leader, 1 + random_below(&sim->random, options.nodes / 2));
        cut(leader, follower, random_below(&sim->random, 3) > 0 ? way : 0);
        sim_net_gone(follower, leader->id);
        sim_run(sim, random_below(&sim->random, up_to_ms));
        if (seed % 4 < 2) { /* Without writes the follower's log is good enough to win. */
            assert_in_range(ms_to_next_entry(sim), 0, HEARTBEAT_MS);
        }
    }
    sim_net_repair(sim);
    sim_run(sim, ELECTION_MS);
    for (uint64_t id = 1; id <= options.nodes; id++) {
        assert_int_equal(status_of(sim, id).term, term);
        assert_int_equal(status_of(sim, id).leader, leader->id);
    }
    assert_true(ends_well(sim));
}

static void a_minority_with_broken_or_flapping_links_deposes_no_leader(void **state)
{
    struct sim *sim = &((struct fixture *)*state)->sim;
    for (uint64_t seed = 1; seed <= 8; seed++) {
        for (enum way way = TO_FOLLOWER; way <= BOTH; way++) {
            keeps_the_lead(sim, seed, way, HEARTBEAT_MS);
            keeps_the_lead(sim, seed, way, 3 * ELECTION_MS);
        }
    }
}

/* A firewall refuses all followers. The old leader's time-out is far off when the new one commits.
 * The simulation checks each acknowledgement and each age. */
static void a_leader_that_was_taken_for_dead_confirms_nothing_more(void **state)
{
    struct sim *sim = &((struct fixture *)*state)->sim;
    for (enum way way = TO_FOLLOWER; way <= BOTH; way += TO_LEADER) {
        const struct sim_options options = options_of(3, way);
        struct sim_node *old = begin(sim, &options);
        cut(old, after(old, 1), way);
        cut(old, after(old, 2), way);
        sim->links[after(old, 1)->id - 1][old->id - 1].stalled = true;
        sim->links[after(old, 2)->id - 1][old->id - 1].stalled = true;
        assert_in_range(ms_to_next_entry(sim), 0, 2 * HEARTBEAT_MS);
        uint64_t stamp = driver_stamp(old->driver);
        size_t acknowledged = sim->ack_count;
        assert_true(sim_submit(old, 1));
        sim_hurry(old);
        sim_run(sim, 2 * (uint64_t)HEARTBEAT_MS);
        assert_int_equal(status_of(sim, old->id).role, DRIVER_LEADER);
        assert_true(driver_fresh(old->driver).stamp < stamp);
        assert_int_equal(sim->ack_count, acknowledged);
        sim->links[after(old, 1)->id - 1][old->id - 1].stalled = false;
        sim->links[after(old, 2)->id - 1][old->id - 1].stalled = false;
        assert_true(ends_well(sim));
    }
}

/* The other follower is of an older version, or its machine sees no refusal. */
static void a_follower_that_notices_alone_delays_no_election(void **state)
{
    struct sim *sim = &((struct fixture *)*state)->sim;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct sim_options options = options_of(3, seed);
        options.refusals = false;
        struct sim_node *leader = begin(sim, &options);
        struct sim_node *follower = after(leader, 1 + seed % 2);
        dies(leader);
        uint64_t time_out_ms = driver_deadline(follower->driver);
        sim_net_gone(follower, leader->id);
        sim_run(sim, ELECTION_MS * 3 / 4);
        assert_int_equal(status_of(sim, follower->id).role, DRIVER_CANDIDATE);
        assert_int_equal(driver_deadline(follower->driver), time_out_ms);
        assert_true(ends_well(sim));
    }
}

static void the_death_of_a_follower_changes_nothing(void **state)
{
    struct sim *sim = &((struct fixture *)*state)->sim;
    const struct sim_options options = options_of(3, 1);
    struct sim_node *leader = begin(sim, &options);
    dies(after(leader, 1));
    sim_net_gone(after(leader, 2), after(leader, 1)->id);
    sim_net_gone(leader, after(leader, 1)->id);
    assert_int_equal(status_of(sim, after(leader, 2)->id).leader, leader->id);
    assert_true(status_of(sim, leader->id).accepts);
    assert_true(ends_well(sim));
}

/* ---- the probe ---- */

static struct sim_options probing(unsigned nodes, uint64_t seed)
{
    struct sim_options options = options_of(nodes, seed);
    options.refusals = false;
    options.probes = true;
    return options;
}

static void a_dead_machine_is_replaced_before_any_time_out(void **state)
{
    struct sim *sim = &((struct fixture *)*state)->sim;
    assert_int_equal(quick_of(sim, probing(3, 0), ELECTION_MS * 3 / 4), SEEDS);
    assert_int_equal(quick_of(sim, probing(5, 0), ELECTION_MS * 4 / 5), SEEDS);
}

/* No follower hears the leader for most of a time-out. So many of them do not reach its kernel
 * either. Returns how many elections that costs. */
static uint64_t elections_by_silence(
    struct sim *sim, const struct sim_options *options, unsigned cut_off)
{
    struct sim_node *leader = begin(sim, options);
    uint64_t term = status_of(sim, leader->id).term;
    uint64_t alarms = sim->count.false_probes;
    for (unsigned i = 1; i < options->nodes; i++) {
        sim->links[leader->id - 1][after(leader, i)->id - 1].stalled = true;
        cut(leader, after(leader, i), i <= cut_off ? BOTH : 0);
    }
    assert_true(sim_submit(leader, 1));
    sim_run(sim, ELECTION_MS * 4 / 5);
    assert_int_equal(sim->count.false_probes > alarms, cut_off > 0);
    for (unsigned i = 0; i < options->nodes; i++) {
        sim->links[leader->id - 1][i].stalled = false;
    }
    sim_net_repair(sim);
    sim_run(sim, ELECTION_MS);
    uint64_t elections = status_of(sim, leader->id).term - term;
    assert_true(ends_well(sim));
    return elections;
}

static void only_a_majority_of_false_probes_deposes_a_leader(void **state)
{
    struct sim *sim = &((struct fixture *)*state)->sim;
    for (uint64_t seed = 1; seed <= 4; seed++) {
        const struct sim_options options = probing(seed % 2 == 0 ? 3 : 5, seed);
        for (unsigned cut_off = 0; cut_off < options.nodes; cut_off++) {
            assert_int_equal(
                elections_by_silence(sim, &options, cut_off), cut_off > options.nodes / 2);
        }
    }
}

/* Returns how many pings go out before the verdict. Only the one with this number is acknowledged.
 */
static unsigned pings_until_dead(uint64_t round_trip_ms, uint64_t apart_ms, unsigned acknowledged)
{
    struct rpc_liveness seen = {
        .unacknowledged_ms = ELECTION_MS, .round_trip_us = round_trip_ms * US_IN_MS};
    unsigned pings = 0, sent = 0;
    while (!probe_finds_dead(&pings, seen, HEARTBEAT_MS)) {
        seen.unacknowledged_ms = ++sent == acknowledged ? 1 : seen.unacknowledged_ms + apart_ms;
    }
    return sent;
}

static void the_wait_grows_with_the_round_trip_and_no_own_pause_shortens_it(void **state)
{
    (void)state;
    assert_int_equal(pings_until_dead(0, HEARTBEAT_MS, 0), 3);
    assert_int_equal(pings_until_dead(40, HEARTBEAT_MS, 0), 4);
    assert_int_equal(pings_until_dead(200, HEARTBEAT_MS, 0), 11);
    assert_int_equal(pings_until_dead(0, ELECTION_MS, 0), 3);
    assert_int_equal(pings_until_dead(0, HEARTBEAT_MS, 3), 6);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(the_followers_of_a_dead_leader_elect_at_once_and_in_one_term),
        TEST_WITH_FIXTURE(two_followers_that_are_far_apart_do_not_split_the_vote),
        TEST_WITH_FIXTURE(slow_links_do_not_wait_for_their_time_out_either),
        TEST_WITH_FIXTURE(the_more_complete_log_wins_at_once),
        TEST_WITH_FIXTURE(a_minority_with_broken_or_flapping_links_deposes_no_leader),
        TEST_WITH_FIXTURE(a_leader_that_was_taken_for_dead_confirms_nothing_more),
        TEST_WITH_FIXTURE(a_follower_that_notices_alone_delays_no_election),
        TEST_WITH_FIXTURE(the_death_of_a_follower_changes_nothing),
        TEST_WITH_FIXTURE(a_dead_machine_is_replaced_before_any_time_out),
        TEST_WITH_FIXTURE(only_a_majority_of_false_probes_deposes_a_leader),
        cmocka_unit_test(the_wait_grows_with_the_round_trip_and_no_own_pause_shortens_it),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
