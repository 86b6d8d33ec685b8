/* How soon a node learns that its data is the newest. That it never errs is checked after each step
 * of every simulation (tests/lib/sim/sim_fresh.c). */
#include "tests/lib/sim/sim_fixture.h"
#include "tests/lib/test.h"

/* Messages take a millisecond or two, and no heartbeat falls into the time that a test waits. */
enum { HEARTBEAT_MS = 200, ELECTION_MS = 1000, SOON_MS = 20 };

static struct sim_node *begin(struct sim *sim, unsigned nodes)
{
    const struct sim_options options = {.nodes = nodes,
        .seed = 1,
        .fifo = true,
        .heartbeat_ms = HEARTBEAT_MS,
        .election_ms = ELECTION_MS};
    return begin_with_leader(sim, &options);
}

static void write_one(struct sim_node *leader)
{
    size_t answered = leader->sim->ack_count;
    assert_true(sim_submit(leader, 1));
    sim_run(leader->sim, SOON_MS);
    assert_int_equal(leader->sim->ack_count, answered + 1);
}

/* Whether the node can soon answer a reader that wants the newest data. */
static bool serves_soon(struct sim_node *node)
{
    uint64_t stamp = driver_stamp(node->driver);
    sim_hurry(node);
    sim_run(node->sim, SOON_MS);
    return driver_fresh(node->driver).applied >= stamp;
}

static void a_reader_after_a_write_waits_for_no_heartbeat(void **state)
{
    struct sim *sim = &((struct fixture *)*state)->sim;
    for (unsigned nodes = 1; nodes <= 5; nodes += 2) {
        struct sim_node *leader = begin(sim, nodes);
        for (uint64_t id = 1; id <= nodes; id++) {
            write_one(leader);
            assert_true(serves_soon(sim_node(sim, id)));
            assert_int_equal(sim_node(sim, id)->applied, sim->committed.last);
        }
        assert_true(ends_well(sim));
    }
}

static void heartbeats_alone_keep_the_age_low(void **state)
{
    struct sim *sim = &((struct fixture *)*state)->sim;
    begin(sim, 5);
    for (int i = 0; i < 100; i++) {
        sim_run(sim, SOON_MS);
        struct driver *driver = sim_node(sim, (uint64_t)i % 5 + 1)->driver;
        uint64_t applied = driver_fresh(driver).applied;
        assert_in_range(driver_stamp(driver) - applied, 0, (3 * HEARTBEAT_MS + SOON_MS) * 1000);
    }
    assert_true(ends_well(sim));
}

/* The leader does not know yet that it is cut off, and still has one follower. */
static void a_minority_confirms_nothing(void **state)
{
    struct sim *sim = &((struct fixture *)*state)->sim;
    struct sim_node *leader = begin(sim, 5);
    struct sim_node *follower = sim_node(sim, leader->id % 5 + 1);
    for (uint64_t id = 1; id <= 5; id++) {
        if (id != leader->id && id != follower->id) {
            sim_net_part(sim, leader, sim_node(sim, id), true);
        }
    }
    assert_false(serves_soon(leader));
    assert_false(serves_soon(follower));
    assert_int_equal(status_of(sim, leader->id).role, DRIVER_LEADER);
    assert_true(ends_well(sim));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(a_reader_after_a_write_waits_for_no_heartbeat),
        TEST_WITH_FIXTURE(heartbeats_alone_keep_the_age_low),
        TEST_WITH_FIXTURE(a_minority_confirms_nothing),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
