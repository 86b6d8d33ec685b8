/* Clients write while the leader hands over its leadership. */
#include "tests/lib/sim/sim_fixture.h"
#include "tests/lib/sim/sim_group.h"
#include "tests/lib/test.h"

enum { WRITES = 5 };

struct cluster {
    struct fixture *f;
    struct sim_group groups;
};

static struct sim_node *begin(struct cluster *c, void **state)
{
    const struct sim_options options = {
        .nodes = 3, .seed = 3, .fifo = true, .delay_max_ms = 5, .disk_max_ms = 20};
    c->f = *state;
    sim_group_open(&c->groups, tmpdir_path(&c->f->dir, ""));
    sim_group_reset(&c->groups, options.seed);
    sim_begin(&c->f->sim, &options, &c->groups.app);
    sim_run(&c->f->sim, 10 * (uint64_t)SIM_ELECTION_MS);
    struct sim_node *leader = sim_leader(&c->f->sim);
    assert_non_null(leader);
    return leader;
}

static void end(struct cluster *c)
{
    for (unsigned i = 0; i < 3; i++) {
        c->groups.members[i].apply_ms = 0;
        c->groups.members[i].apply_hangs = false;
    }
    assert_true(ends_well(&c->f->sim));
    sim_group_close(&c->groups);
}

static void expect_all(struct cluster *c, unsigned answers, int status)
{
    assert_int_equal(c->groups.call_count, WRITES);
    for (size_t i = 0; i < WRITES; i++) {
        assert_int_equal(c->groups.calls[i].answers, answers);
        assert_int_equal(c->groups.calls[i].status, status);
    }
}

static void without_a_successor_the_waiting_writes_are_recorded_here(void **state)
{
    static struct cluster c;
    struct sim_node *leader = begin(&c, state);
    unsigned from = (unsigned)leader->id - 1;
    unsigned to = (from + 1) % 3;
    sim_net_cut(&c.f->sim, from, to, true);
    sim_transfer(leader, to + 1);
    sim_submit(leader, WRITES);
    sim_run(&c.f->sim, SIM_ELECTION_MS / 2);
    expect_all(&c, 0, STATUS_OK);
    sim_run(&c.f->sim, 3 * (uint64_t)SIM_ELECTION_MS);
    expect_all(&c, 1, STATUS_OK);
    assert_ptr_equal(sim_leader(&c.f->sim), leader);
    end(&c);
}

static void with_a_successor_the_waiting_writes_are_passed_on(void **state)
{
    static struct cluster c;
    struct sim_node *leader = begin(&c, state);
    sim_transfer(leader, 0);
    sim_submit(leader, WRITES);
    expect_all(&c, 0, STATUS_OK);
    sim_run(&c.f->sim, 2 * (uint64_t)SIM_HEARTBEAT_MS);
    expect_all(&c, 1, STATUS_NOT_LEADER);
    assert_ptr_not_equal(sim_leader(&c.f->sim), leader);
    end(&c);
}

static const uint64_t PASS_ON_MS = 5000;

static void write_some(struct cluster *c, struct sim_node *leader)
{
    for (int i = 0; i < 4 * WRITES; i++) {
        sim_submit(leader, 1);
        sim_run(&c->f->sim, SIM_HEARTBEAT_MS);
    }
    c->groups.behind_max = WRITES;
}

/* The node begins to rebuild its views, and is not ready before the test ends. */
static void loses_its_views(struct cluster *c, struct sim_node *node)
{
    struct sim_member *member = &c->groups.members[node->id - 1];
    sim_crash_keeping(node, 0);
    node->life++; /* It starts when the test says so. */
    sim_group_lose_views(&c->groups, node);
    c->groups.lag_max_ms = 10 * PASS_ON_MS;
    sim_start(node);
    while (member->apply_from == 0) {
        sim_run(&c->f->sim, 1);
    }
    member->apply_ms = c->f->sim.now_ms + 10 * PASS_ON_MS;
}

static uint64_t applied_by(struct cluster *c, const struct sim_node *node)
{
    return group_status(c->groups.members[node->id - 1].group).applied.index;
}

/* Until it has applied all that it found, its clients wait. */
static void a_leader_that_rebuilds_its_views_hands_over_to_one_that_has_them(void **state)
{
    static struct cluster c;
    struct sim_node *leader = begin(&c, state);
    struct sim *sim = &c.f->sim;
    struct sim_node *rebuilds = sim_node(sim, leader->id % 3 + 1);
    write_some(&c, leader);
    loses_its_views(&c, rebuilds);
    sim_run(sim, 2 * (uint64_t)SIM_ELECTION_MS);
    sim_transfer(leader, rebuilds->id);
    while (sim_leader(sim) != rebuilds) {
        sim_run(sim, 1);
    }
    sim_run(sim, PASS_ON_MS);
    assert_int_equal(applied_by(&c, rebuilds), 0);
    assert_non_null(sim_leader(sim));
    assert_ptr_not_equal(sim_leader(sim), rebuilds);
    end(&c);
}

/* If leadership went from one to the next, writes would wait all the same. */
static void leaders_that_all_rebuild_their_views_do_not_hand_over(void **state)
{
    static struct cluster c;
    struct sim_node *leader = begin(&c, state);
    struct sim *sim = &c.f->sim;
    write_some(&c, leader);
    for (unsigned id = 1; id <= 3; id++) {
        loses_its_views(&c, sim_node(sim, id));
    }
    sim_run(sim, 2 * (uint64_t)SIM_ELECTION_MS);
    leader = sim_leader(sim);
    assert_non_null(leader);
    uint64_t term = driver_status(leader->driver).term;
    sim_run(sim, 2 * PASS_ON_MS);
    assert_int_equal(applied_by(&c, leader), 0);
    assert_ptr_equal(sim_leader(sim), leader);
    assert_int_equal(driver_status(leader->driver).term, term);
    end(&c);
}

static void a_leader_whose_apply_hangs_hands_over_to_the_voter_that_has_applied_more(void **state)
{
    static struct cluster c;
    struct sim_node *leader = begin(&c, state);
    const uint64_t next = leader->id % 3 + 1;
    c.groups.members[leader->id - 1].apply_hangs = c.groups.members[next - 1].apply_hangs = true;
    sim_submit(leader, WRITES);
    sim_run(&c.f->sim, PASS_ON_MS + 2 * (uint64_t)SIM_ELECTION_MS);
    assert_ptr_equal(sim_leader(&c.f->sim), sim_node(&c.f->sim, next % 3 + 1));
    expect_all(&c, 1, STATUS_OUTCOME_UNKNOWN);
    end(&c);
}

static void a_voter_that_has_applied_the_most_and_is_off_is_passed_over(void **state)
{
    static struct cluster c;
    struct sim_node *leader = begin(&c, state);
    struct sim *sim = &c.f->sim;
    struct sim_node *off = sim_node(sim, leader->id % 3 + 1);
    struct sim_node *third = sim_node(sim, off->id % 3 + 1);
    c.groups.members[leader->id - 1].apply_hangs = true;
    sim_submit(leader, 1);
    sim_run(sim, SIM_ELECTION_MS);
    c.groups.members[third->id - 1].apply_hangs = true;
    sim_submit(leader, 1);
    sim_run(sim, SIM_ELECTION_MS);
    assert_true(applied_by(&c, off) > applied_by(&c, third));
    sim_crash_keeping(off, 0);
    off->life++; /* It starts when the test says so. */
    sim_run(sim, PASS_ON_MS);
    assert_ptr_equal(sim_leader(sim), third);
    sim_start(off);
    end(&c);
}

static void expect_to_stay(struct cluster *c, struct sim_node *leader)
{
    const uint64_t term = driver_status(leader->driver).term;
    sim_submit(leader, WRITES);
    sim_run(&c->f->sim, 3 * PASS_ON_MS);
    assert_true(applied_by(c, leader) < driver_status(leader->driver).commit_index);
    assert_ptr_equal(sim_leader(&c->f->sim), leader);
    assert_int_equal(driver_status(leader->driver).term, term);
}

static void a_leader_stays_while_apply_hangs_on_all_nodes(void **state)
{
    static struct cluster c;
    struct sim_node *leader = begin(&c, state);
    for (unsigned i = 0; i < 3; i++) {
        c.groups.members[i].apply_hangs = true;
    }
    expect_to_stay(&c, leader);
    end(&c);
}

static int no_room(void *arg, enum env_op op)
{
    (void)arg;
    return op == ENV_OP_COMMIT ? STATUS_FULL : STATUS_OK;
}

static void a_parked_leader_stays_until_a_voter_has_applied_more(void **state)
{
    static struct cluster c;
    struct sim_node *leader = begin(&c, state);
    struct sim_node *last = sim_node(&c.f->sim, (leader->id + 1) % 3 + 1);
    const struct env_options usual = c.groups.members[0].journal.views.env.options;
    for (unsigned i = 0; i < 3; i++) {
        c.groups.members[i].journal.views.env.options.fault = no_room;
    }
    expect_to_stay(&c, leader);
    c.groups.members[last->id - 1].journal.views.env.options.fault = usual.fault;
    sim_run(&c.f->sim, PASS_ON_MS);
    assert_ptr_equal(sim_leader(&c.f->sim), last);
    for (unsigned i = 0; i < 3; i++) {
        c.groups.members[i].journal.views.env.options.fault = usual.fault;
    }
    end(&c);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(without_a_successor_the_waiting_writes_are_recorded_here),
        TEST_WITH_FIXTURE(with_a_successor_the_waiting_writes_are_passed_on),
        TEST_WITH_FIXTURE(a_leader_that_rebuilds_its_views_hands_over_to_one_that_has_them),
        TEST_WITH_FIXTURE(leaders_that_all_rebuild_their_views_do_not_hand_over),
        TEST_WITH_FIXTURE(a_leader_whose_apply_hangs_hands_over_to_the_voter_that_has_applied_more),
        TEST_WITH_FIXTURE(a_voter_that_has_applied_the_most_and_is_off_is_passed_over),
        TEST_WITH_FIXTURE(a_leader_stays_while_apply_hangs_on_all_nodes),
        TEST_WITH_FIXTURE(a_parked_leader_stays_until_a_voter_has_applied_more),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
