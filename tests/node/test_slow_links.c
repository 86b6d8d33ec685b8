/* The two sets of timers on a thin wire: 2 Mbit/s from each node, 40 ms one way, and stalls. */
#include "base/links.h"
#include "tests/lib/sim/sim_fixture.h"
#include "tests/lib/test.h"

enum {
    FAST = 0,
    SLOW = 7, /* A bit for each node. */
    SEEDS = 3,
    STALL_MS = 3000,
    MINUTE_MS = 60000,
    ENTRY_BYTES = 16 << 10,
    MISSED = 256, /* They take 17 seconds. */
};

static struct payload *large_entry(void *arg, struct sim_node *node)
{
    static uint8_t data[ENTRY_BYTES];
    (void)arg;
    node->sim->written++;
    memcpy(data, &node->sim->written, sizeof node->sim->written);
    return payload_create(data, sizeof data);
}

static struct sim_node *begin(struct sim *sim, unsigned slow_links, uint64_t seed)
{
    static const struct sim_app app = {.submit = large_entry};
    const struct sim_options options = {.nodes = 3,
        .seed = seed,
        .fifo = true,
        .wire_bytes_a_ms = 250,
        .wire_delay_ms = 40,
        .delay_max_ms = 10,
        .real_timers = true,
        .slow_links = slow_links,
        .election_ms = links_timers(slow_links != FAST)->election_ms};
    sim_begin(sim, &options, &app);
    sim_run(sim, MINUTE_MS);
    assert_non_null(sim_leader(sim));
    return sim_leader(sim);
}

static struct sim_node *next_of(const struct sim_node *node)
{
    return sim_node(node->sim, node->id % 3 + 1);
}

static void set_stalled(const struct sim_node *node, bool stalled)
{
    for (unsigned i = 0; i < 3; i++) {
        node->sim->links[node->id - 1][i].stalled = stalled;
        node->sim->links[i][node->id - 1].stalled = stalled;
    }
}

static void stall(const struct sim_node *node)
{
    set_stalled(node, true);
    sim_run(node->sim, STALL_MS);
    set_stalled(node, false);
}

/* Runs for so long. Also a pre-vote counts: a node without a leader takes no writes. */
static bool all_keep(const struct sim_node *leader, uint64_t term, uint64_t for_ms)
{
    struct sim *sim = leader->sim;
    bool keep = true;
    for (uint64_t until_ms = sim->now_ms + for_ms; sim_step(sim, until_ms);) {
        for (uint64_t id = 1; id <= 3; id++) {
            keep &= status_of(sim, id).leader == leader->id && status_of(sim, id).term == term;
        }
    }
    return keep;
}

static bool survives_stalls(struct sim *sim, unsigned slow_links, uint64_t seed)
{
    struct sim_node *leader = begin(sim, slow_links, seed);
    uint64_t term = status_of(sim, leader->id).term;
    bool keep = true;
    for (unsigned i = 0; i < 40; i++) {
        if (i % 4 == 0) {
            (void)sim_submit(leader, 1);
        }
        keep &= all_keep(leader, term, random_below(&sim->random, 2000));
        stall(sim_node(sim, 1 + random_below(&sim->random, 3)));
        keep &= all_keep(leader, term, STALL_MS);
    }
    assert_true(ends_well(sim));
    return keep;
}

static void stalls_cause_elections_only_with_fast_timers(void **state)
{
    struct sim *sim = &((struct fixture *)*state)->sim;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        assert_true(survives_stalls(sim, SLOW, seed));
        assert_false(survives_stalls(sim, FAST, seed));
    }
}

static bool survives_catch_up(struct sim *sim, unsigned slow_links, uint64_t seed)
{
    struct sim_node *leader = begin(sim, slow_links, seed);
    struct sim_node *late = next_of(leader);
    uint64_t term = status_of(sim, leader->id).term;
    sim_net_part(sim, leader, late, true);
    for (unsigned i = 0; i < MISSED; i++) {
        assert_true(sim_submit(leader, 1));
        sim_run(sim, 100);
    }
    sim_net_repair(sim);
    sim_run(sim, STALL_MS);
    bool keep = all_keep(leader, term, STALL_MS);
    if (slow_links == SLOW) {
        stall(leader);
        assert_true(late->applied < sim->committed.last);
    }
    keep &= all_keep(leader, term, MINUTE_MS);
    assert_int_equal(late->applied, sim->committed.last);
    assert_true(ends_well(sim));
    return keep;
}

static void a_catch_up_causes_elections_only_with_fast_timers(void **state)
{
    struct sim *sim = &((struct fixture *)*state)->sim;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        assert_true(survives_catch_up(sim, SLOW, seed));
        assert_false(survives_catch_up(sim, FAST, seed));
    }
}

static uint64_t messages_in_a_minute(struct sim *sim)
{
    uint64_t before = sim->count.messages;
    sim_run(sim, MINUTE_MS);
    return sim->count.messages - before;
}

/* Each heartbeat goes to two followers, and is answered. */
static void assert_pace(struct sim *sim, unsigned heartbeat_ms)
{
    uint64_t expected = 4 * MINUTE_MS / heartbeat_ms;
    assert_in_range(messages_in_a_minute(sim), expected * 9 / 10, expected * 11 / 10);
}

static void a_leader_rests_unless_a_member_has_fast_timers(void **state)
{
    struct sim *sim = &((struct fixture *)*state)->sim;
    struct sim_node *leader = begin(sim, SLOW, 1);
    struct sim_node *changed = next_of(leader);
    uint64_t term = status_of(sim, leader->id).term;
    assert_pace(sim, links_timers(true)->rest_ms);
    sim->options.slow_links &= ~(1U << (changed->id - 1));
    sim_crash(changed); /* It starts again by itself. */
    sim_run(sim, MINUTE_MS);
    assert_true(all_keep(leader, term, MINUTE_MS));
    assert_pace(sim, links_timers(false)->heartbeat_ms);
    assert_true(ends_well(sim));
}

static void followers_of_a_resting_leader_soon_hear_of_a_commit(void **state)
{
    struct sim *sim = &((struct fixture *)*state)->sim;
    struct sim_node *leader = begin(sim, SLOW, 1);
    assert_true(sim_submit(leader, 1));
    sim_run(sim, 400);
    assert_int_equal(next_of(leader)->applied, status_of(sim, leader->id).last_index);
    assert_true(ends_well(sim));
}

static void every_mix_of_timers_replaces_a_dead_leader(void **state)
{
    struct sim *sim = &((struct fixture *)*state)->sim;
    for (unsigned mix = FAST; mix <= SLOW; mix++) {
        for (uint64_t seed = 1; seed <= SEEDS; seed++) {
            struct sim_node *dead = begin(sim, mix, seed);
            assert_true(all_keep(dead, status_of(sim, dead->id).term, MINUTE_MS));
            set_stalled(dead, true);
            sim_run(sim, links_timers(true)->fresh_ms);
            struct sim_node *next = sim_leader(sim);
            assert_true(next != NULL && next != dead);
            set_stalled(dead, false);
            assert_true(ends_well(sim));
        }
    }
}

static void members_with_different_timers_are_safe_under_all_faults(void **state)
{
    enum { LIVES = 14, STEPS = 4000 };
    struct sim *sim = &((struct fixture *)*state)->sim;
    for (uint64_t seed = 1; seed <= LIVES; seed++) {
        struct sim_options options = sim_chaos(seed, 3);
        options.real_timers = true;
        options.slow_links = 1 + (unsigned)(seed % SLOW);
        options.election_ms = links_timers(true)->election_ms;
        if (!sim_live(sim, &options, NULL, STEPS)) {
            fail_msg("seed %u: %s", (unsigned)seed, sim->violation);
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(stalls_cause_elections_only_with_fast_timers),
        cmocka_unit_test(a_catch_up_causes_elections_only_with_fast_timers),
        cmocka_unit_test(a_leader_rests_unless_a_member_has_fast_timers),
        cmocka_unit_test(followers_of_a_resting_leader_soon_hear_of_a_commit),
        cmocka_unit_test(every_mix_of_timers_replaces_a_dead_leader),
        cmocka_unit_test(members_with_different_timers_are_safe_under_all_faults),
    };
    return cmocka_run_group_tests_name("node/slow_links", tests, set_up, tear_down);
}
