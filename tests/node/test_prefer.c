/* The leader hands over to the preferred member (rule 36), while clients write through whole
 * groups. All times are simulated ones. */
#include "tests/lib/sim/sim_fixture.h"
#include "tests/lib/sim/sim_group.h"
#include "tests/lib/test.h"

enum { NODES = 3, AFTER_MS = 3000, WRITE_EACH_MS = 100 };

static struct sim *sim;
static struct sim_group groups;
static struct sim_node *leader, *preferred, *third;

static struct group *group_of(const struct sim_node *node)
{
    return groups.members[node->id - 1].group;
}

static uint64_t term(void)
{
    return status_of(sim, sim_leader(sim)->id).term;
}

static void stops(struct sim_node *node)
{
    sim_crash(node);
    node->life++; /* It starts when the test says so. */
}

/* Node 1 has just become the leader. Each node prefers the one that is given for it. */
static void begin(void **state, uint64_t first, uint64_t second, uint64_t last)
{
    struct fixture *f = *state;
    const struct sim_options options = {.nodes = NODES,
        .seed = 3,
        .fifo = true,
        .refusals = true,
        .delay_max_ms = 5,
        .disk_max_ms = 20,
        .prefer = {first, second, last},
        .prefer_after_ms = AFTER_MS};
    sim = &f->sim;
    sim_group_open(&groups, tmpdir_path(&f->dir, ""));
    sim_group_reset(&groups, options.seed);
    groups.lag_max_ms = 10;
    sim_begin(sim, &options, &groups.app);
    leader = sim_node(sim, 1);
    preferred = sim_node(sim, 2);
    third = sim_node(sim, 3);
    while (sim_leader(sim) != leader) {
        if (sim_leader(sim) != NULL) {
            sim_transfer(sim_leader(sim), leader->id);
        }
        sim_run(sim, SIM_HEARTBEAT_MS);
    }
}

/* The simulation checks that each write that was acknowledged is in all logs, once. */
static void end(void)
{
    for (unsigned i = 0; i < NODES; i++) {
        groups.members[i].apply_ms = 0;
    }
    assert_true(groups.count.recorded > 0);
    assert_true(ends_well(sim));
    sim_group_close(&groups);
}

static void write_for(uint64_t ms)
{
    for (uint64_t end_ms = sim->now_ms + ms; sim->now_ms < end_ms;) {
        if (sim_leader(sim) != NULL) {
            (void)sim_submit(sim_leader(sim), 1);
        }
        sim_run(sim, WRITE_EACH_MS);
        assert_string_equal(sim->violation, "");
    }
}

static void expect_no_change(uint64_t ms)
{
    struct sim_node *before = sim_leader(sim);
    uint64_t its_term = term();
    for (uint64_t end_ms = sim->now_ms + ms; sim->now_ms < end_ms;) {
        write_for(WRITE_EACH_MS);
        assert_ptr_equal(sim_leader(sim), before);
        assert_int_equal(term(), its_term);
        assert_int_equal(status_of(sim, before->id).successor, 0);
    }
}

/* The whole time counts from now. */
static void expect_hand_over(uint64_t after_ms)
{
    uint64_t before = term();
    expect_no_change(after_ms - 2 * (uint64_t)SIM_ELECTION_MS);
    write_for(4 * (uint64_t)SIM_ELECTION_MS);
    assert_ptr_equal(sim_leader(sim), preferred);
    assert_int_equal(term(), before + 1);
}

static void the_preferred_member_gets_the_lead_in_its_time_and_keeps_it(void **state)
{
    begin(state, 2, 2, 2);
    expect_hand_over(AFTER_MS);
    expect_no_change(3 * (uint64_t)AFTER_MS);
    assert_int_equal(groups.count.unknown, 0);
    end();
}

static void members_that_prefer_each_other_or_a_stranger_hand_nothing_over(void **state)
{
    static const uint64_t files[][NODES] = {{2, 1, 1}, {2, 3, 1}, {2, 0, 2}, {0, 2, 2}, {9, 9, 9}};
    for (size_t i = 0; i < sizeof files / sizeof *files; i++) {
        begin(state, files[i][0], files[i][1], files[i][2]);
        expect_no_change(2 * (uint64_t)AFTER_MS);
        end();
    }
}

static void after_a_restart_the_time_begins_again(void **state)
{
    begin(state, 2, 2, 2);
    expect_no_change(AFTER_MS * 2 / 3);
    stops(preferred);
    sim_start(preferred);
    expect_hand_over(AFTER_MS);
    end();
}

static void so_it_does_after_a_silence(void **state)
{
    begin(state, 2, 2, 2);
    expect_no_change(AFTER_MS / 3);
    sim_net_cut(sim, 1, 0, true);
    sim_run(sim, AFTER_MS); /* Nothing is written, so the member lacks nothing. */
    sim_net_repair(sim);
    expect_hand_over(AFTER_MS);
    end();
}

static void a_member_that_is_unwell_gets_no_lead(void **state)
{
    begin(state, 2, 2, 2);
    group_set_full(group_of(preferred), STATUS_FULL);
    expect_no_change(2 * (uint64_t)AFTER_MS);
    group_set_full(group_of(preferred), STATUS_OK);
    group_set_unwell(group_of(preferred), true);
    expect_no_change(2 * (uint64_t)AFTER_MS);
    group_set_unwell(group_of(preferred), false);
    expect_hand_over(AFTER_MS);
    end();
}

/* The operator stops the preferred leader, which hands over and lingers. */
static void a_member_that_is_being_stopped_does_not_get_the_lead_back(void **state)
{
    begin(state, 2, 2, 2);
    expect_hand_over(AFTER_MS);
    write_for(AFTER_MS);
    group_retire(group_of(preferred));
    write_for(2 * (uint64_t)SIM_ELECTION_MS);
    assert_ptr_not_equal(sim_leader(sim), preferred);
    expect_no_change(3 * (uint64_t)AFTER_MS);
    stops(preferred);
    sim_start(preferred);
    expect_hand_over(AFTER_MS);
    end();
}

static void a_member_that_stores_entries_but_does_not_apply_them_gets_no_lead(void **state)
{
    begin(state, 2, 2, 2);
    struct sim_member *member = &groups.members[preferred->id - 1];
    while (member->apply_from == 0) {
        (void)sim_submit(leader, 1);
        sim_run(sim, 1);
    }
    member->apply_ms = sim->now_ms + 10 * (uint64_t)AFTER_MS;
    expect_no_change(2 * (uint64_t)AFTER_MS);
    member->apply_ms = 0;
    expect_hand_over(AFTER_MS);
    end();
}

static void a_member_that_would_leave_a_voter_behind_gets_no_lead(void **state)
{
    begin(state, 2, 2, 2);
    sim_net_part(sim, preferred, third, true);
    expect_no_change(2 * (uint64_t)AFTER_MS);
    stops(third); /* The leader does not reach it either. */
    expect_hand_over(AFTER_MS + SIM_ELECTION_MS);
    end();
}

static void a_member_that_is_being_replaced_gets_no_lead(void **state)
{
    struct fixture *f = *state;
    const struct sim_options options = {.nodes = NODES + 1,
        .founders = NODES,
        .seed = 1,
        .fifo = true,
        .prefer = {2, 2, 2, 2},
        .prefer_after_ms = AFTER_MS};
    sim = &f->sim;
    sim_transfer(begin_with_leader(sim, &options), 1);
    stops(sim_node(sim, NODES + 1));
    sim_run(sim, SIM_ELECTION_MS);
    leader = sim_node(sim, 1);
    write_for(SIM_ELECTION_MS);
    assert_int_equal(sim_ask_change(leader, MEMBERS_ADD, NODES + 1, 2, NULL), STATUS_OK);
    expect_no_change(2 * (uint64_t)AFTER_MS);
    sim_end(sim);
}

/* The call to stand is lost each time. Writes wait, and are recorded by the old leader. */
static void after_each_failure_the_leader_waits_twice_as_long(void **state)
{
    begin(state, 2, 2, 2);
    uint64_t before = term();
    for (uint64_t after_ms = AFTER_MS; after_ms <= 2 * (uint64_t)AFTER_MS; after_ms *= 2) {
        expect_no_change(after_ms - 4 * (uint64_t)SIM_ELECTION_MS);
        while (status_of(sim, leader->id).successor == 0) {
            assert_true(sim_step(sim, sim->now_ms + AFTER_MS));
        }
        sim_net_cut(sim, 0, 1, true);
        write_for(3 * (uint64_t)SIM_ELECTION_MS);
        sim_net_repair(sim);
        assert_int_equal(term(), before);
    }
    expect_hand_over(4 * (uint64_t)AFTER_MS);
    assert_int_equal(groups.count.unknown, 0);

    /* It has kept the lead, so the failures are forgotten. */
    write_for(AFTER_MS);
    sim_transfer(preferred, leader->id);
    write_for(SIM_ELECTION_MS);
    expect_hand_over(AFTER_MS);
    end();
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(the_preferred_member_gets_the_lead_in_its_time_and_keeps_it),
        TEST_WITH_FIXTURE(members_that_prefer_each_other_or_a_stranger_hand_nothing_over),
        TEST_WITH_FIXTURE(after_a_restart_the_time_begins_again),
        TEST_WITH_FIXTURE(so_it_does_after_a_silence),
        TEST_WITH_FIXTURE(a_member_that_is_unwell_gets_no_lead),
        TEST_WITH_FIXTURE(a_member_that_is_being_stopped_does_not_get_the_lead_back),
        TEST_WITH_FIXTURE(a_member_that_stores_entries_but_does_not_apply_them_gets_no_lead),
        TEST_WITH_FIXTURE(a_member_that_would_leave_a_voter_behind_gets_no_lead),
        TEST_WITH_FIXTURE(a_member_that_is_being_replaced_gets_no_lead),
        TEST_WITH_FIXTURE(after_each_failure_the_leader_waits_twice_as_long),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
