/* Records that the disk has damaged are copied from other members. Nobody gives up his log. */
#include "tests/lib/sim/sim_fixture.h"
#include "tests/lib/sim/sim_group.h"
#include "tests/lib/test.h"

#include <string.h>

enum { WRITES = 30, LONG_MS = 60000 };

static void stays_off(struct sim_node *node)
{
    sim_crash_keeping(node, 0);
    node->life++; /* It starts when the test says so. */
}

static struct sim_node *begin_with_entries(struct sim *sim)
{
    const struct sim_options options = {.nodes = 3, .seed = 1, .fifo = true};
    struct sim_node *leader = begin_with_leader(sim, &options);
    for (unsigned i = 0; i < WRITES; i++) {
        assert_true(sim_submit(leader, 1));
        sim_run(sim, SIM_HEARTBEAT_MS);
    }
    sim_run(sim, 2 * (uint64_t)SIM_ELECTION_MS);
    return leader;
}

static bool all_is_read(struct sim *sim)
{
    bool is_read = sim->violation[0] == '\0';
    for (unsigned i = 0; i < sim->options.nodes; i++) {
        is_read &= sim_find_damage(&sim->nodes[i]) == 0;
    }
    return is_read;
}

static void a_damaged_record_is_copied_while_another_node_is_off(void **state)
{
    struct fixture *f = *state;
    struct sim *sim = &f->sim;
    struct sim_node *leader = begin_with_entries(sim);
    struct sim_node *off = sim_node(sim, leader->id % 3 + 1);
    stays_off(off);
    sim_damage_record(leader, 10);
    assert_int_equal(sim_find_damage(leader), 10);
    sim_run(sim, 2 * (uint64_t)SIM_ELECTION_MS);
    assert_true(all_is_read(sim));
    assert_ptr_equal(sim_leader(sim), leader);
    sim_start(off);
    assert_true(ends_well(sim));
}

static void all_nodes_may_have_damaged_records(void **state)
{
    struct fixture *f = *state;
    struct sim *sim = &f->sim;
    (void)begin_with_entries(sim);
    for (unsigned i = 0; i < 3; i++) {
        sim_damage_record(&sim->nodes[i], 10 + i);
    }
    sim_run(sim, 4 * (uint64_t)SIM_ELECTION_MS);
    assert_true(all_is_read(sim));
    assert_int_equal(sim->count.crashes, 0);
    assert_true(ends_well(sim));
}

/* It lies among those that the core reads when it starts. */
static void a_node_starts_with_a_damaged_record(void **state)
{
    struct fixture *f = *state;
    struct sim *sim = &f->sim;
    struct sim_node *leader = begin_with_entries(sim);
    struct sim_node *node = sim_node(sim, leader->id % 3 + 1);
    stays_off(node);
    stays_off(sim_node(sim, node->id % 3 + 1));
    sim_damage_record(node, 10);
    sim_start(node);
    assert_true(node->up);
    sim_run(sim, 10 * (uint64_t)SIM_ELECTION_MS);
    assert_non_null(sim_leader(sim)); /* These two are a majority. */
    assert_true(all_is_read(sim));
    assert_true(ends_well(sim));
}

static void a_leader_that_cannot_apply_a_record_hands_over(void **state)
{
    static struct sim_group groups;
    struct fixture *f = *state;
    struct sim *sim = &f->sim;
    const struct sim_options options = {
        .nodes = 3, .seed = 3, .fifo = true, .delay_max_ms = 5, .disk_max_ms = 20};
    sim_group_open(&groups, tmpdir_path(&f->dir, ""));
    sim_group_reset(&groups, options.seed);
    sim_begin(sim, &options, &groups.app);
    sim_run(sim, 10 * (uint64_t)SIM_ELECTION_MS);
    struct sim_node *leader = sim_leader(sim);
    struct sim_member *member = &groups.members[leader->id - 1];
    member->log_fails = true;
    groups.lag_max_ms = 100;
    /* The first ones are judged early, without the log. Others are committed meanwhile. */
    while (group_status(member->group).parked == STATUS_OK && sim->now_ms < LONG_MS) {
        (void)sim_submit(leader, 1);
        sim_run(sim, 5);
    }
    (void)sim_submit(leader, 1); /* Its caller is asked to try again. */
    sim_run(sim, 10 * (uint64_t)SIM_ELECTION_MS);
    assert_string_equal(sim->violation, "");
    assert_int_equal(group_status(member->group).parked, STATUS_CORRUPT);
    assert_non_null(sim_leader(sim));
    assert_ptr_not_equal(sim_leader(sim), leader);
    member->log_fails = false;
    assert_true(ends_well(sim));
    sim_group_close(&groups);
}

static void a_node_alone_ends_where_it_cannot_apply_a_record(void **state)
{
    static struct sim_group groups;
    struct fixture *f = *state;
    struct sim *sim = &f->sim;
    const struct sim_options options = {.nodes = 1, .seed = 1, .fifo = true};
    sim_group_open(&groups, tmpdir_path(&f->dir, ""));
    sim_group_reset(&groups, options.seed);
    sim_begin(sim, &options, &groups.app);
    sim_run(sim, 2 * (uint64_t)SIM_ELECTION_MS);
    groups.members[0].log_fails = true;
    (void)sim_submit(&sim->nodes[0], 1);
    sim_run(sim, 10 * (uint64_t)SIM_ELECTION_MS);
    assert_non_null(strstr(sim->violation, "does not verify at index"));
    sim_end(sim);
    sim_group_close(&groups);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(a_damaged_record_is_copied_while_another_node_is_off),
        TEST_WITH_FIXTURE(all_nodes_may_have_damaged_records),
        TEST_WITH_FIXTURE(a_node_starts_with_a_damaged_record),
        TEST_WITH_FIXTURE(a_leader_that_cannot_apply_a_record_hands_over),
        TEST_WITH_FIXTURE(a_node_alone_ends_where_it_cannot_apply_a_record),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
