/* Erasure in the seeded simulation, with real logs and views (tests/lib/sim/sim_erasure.h).
 *   SIM_SEED=n           this life alone
 *   ZHURNAL_SIM_FIRST=n  the first seed, 1 by default
 *   ZHURNAL_SIM_LIVES=n  how many lives of each kind */
#include "tests/lib/environment.h"
#include "tests/lib/sim/sim_erasure.h"
#include "tests/lib/sim/sim_fixture.h"
#include "tests/lib/test.h"

#include <inttypes.h>
#include <stdlib.h>

enum { LIVES = 40, STEPS = 1500, AHEAD_SIZE = 512 << 10, WRITES_MAX = 400 };

static struct sim_erasure erasure;

/* Runs one life for each seed. */
static void live_all(
    struct fixture *f, void (*live)(struct sim *sim, uint64_t seed), unsigned share)
{
    const uint64_t one = from_environment("SIM_SEED", 0);
    const uint64_t first = one > 0 ? one : from_environment("ZHURNAL_SIM_FIRST", 1);
    const uint64_t count = one > 0 ? 1 : from_environment("ZHURNAL_SIM_LIVES", LIVES) / share;
    unsigned violations = 0;
    bad_page_catch("the simulation", false); /* cmocka has put its own handlers in place. */
    sim_erasure_open(&erasure, f->dir.path);
    for (uint64_t seed = first; seed < first + count && violations < 3; seed++) {
        sim_erasure_reset(&erasure, seed);
        live(&f->sim, seed);
        sim_end(&f->sim);
        if (f->sim.violation[0] != '\0') {
            print_message("SIM_SEED=%" PRIu64 ": %s\n", seed, f->sim.violation);
            violations++;
        }
    }
    sim_erasure_close(&erasure);
    print_message("%" PRIu64 " lives: %" PRIu64 " acts, %" PRIu64 " refused; %" PRIu64
                  " scrubs of %" PRIu64 " parts, %" PRIu64 " put off; %" PRIu64
                  " starts caught up first; %" PRIu64 " erased records judged\n",
        count, erasure.count.erasure_records, erasure.count.refused_erasures, erasure.count.scrubs,
        erasure.count.parts, erasure.count.failed, erasure.count.caught_up,
        erasure.count.erased_applied);
    assert_int_equal(violations, 0);
    assert_true(one > 0 || (erasure.count.parts > count && erasure.count.erased_applied > 0));
}

/* ---- under every fault ---- */

static void live_in_chaos(struct sim *sim, uint64_t seed)
{
    const struct sim_options all[] = {sim_chaos(seed, 3), sim_chaos_of_damage(seed, 3),
        sim_chaos_of_losses(seed, 3), sim_chaos_of_members(seed, SIM_NODES_MAX),
        sim_chaos_of_sectors(seed, 3)};
    (void)sim_live(sim, &all[seed % (sizeof all / sizeof *all)], &erasure.app, STEPS);
}

static void a_scrubbed_index_never_claims_too_much_under_every_fault(void **state)
{
    live_all(*state, live_in_chaos, 1);
}

/* ---- stories ---- */

static void expect(struct sim *sim, bool holds, const char *what)
{
    if (!holds) {
        sim_violation(sim, "it does not hold that %s", what);
    }
}

static void begin(struct sim *sim, uint64_t seed, unsigned nodes, bool asleep)
{
    const struct sim_options options = {.nodes = nodes,
        .founders = 3,
        .seed = seed,
        .fifo = true,
        .asleep = asleep,
        .delay_max_ms = 5,
        .disk_max_ms = 2,
        .ahead_size = AHEAD_SIZE};
    sim_begin(sim, &options, &erasure.app);
}

/* Clients write until two more acts are accepted that erase something, and nothing after that. */
static void write_erasures(struct sim *sim)
{
    const uint64_t before = erasure.newest_erasure;
    unsigned erased = 0;
    erasure.is_flushed = false;
    for (unsigned i = 0; i < WRITES_MAX && erased < 2; i++) {
        sim_await_progress(sim);
        erased = 0;
        for (uint64_t name = 0; name < 2 * erasure.entry_count; name++) {
            erased += erasure.erased_at[name] > before;
        }
    }
    erasure.is_flushed = true;
    sim_await_progress(sim);
}

static void stop(struct sim_node *node)
{
    driver_note_commit(node->driver);
    sim_crash_keeping(node, sim_disk_queued(node));
    node->life++; /* It stays off. */
    node->sim->absent |= 1U << (node->id - 1);
}

static void start(struct sim_node *node)
{
    node->sim->absent &= ~(1U << (node->id - 1));
    sim_start(node);
}

static void restart(struct sim_node *node)
{
    stop(node);
    start(node);
    sim_await_progress(node->sim);
}

static bool is_clean(struct sim_node *node)
{
    return log_scrubbed(&node->log) == erasure.newest_erasure &&
        sim_erasure_kept(&erasure, node, erasure.newest_erasure) == 0;
}

static void end(struct sim *sim)
{
    if (sim->violation[0] == '\0') {
        sim_check_end(sim);
    }
}

static void live_with_a_node_off(struct sim *sim, uint64_t seed)
{
    begin(sim, seed, 3, false);
    struct sim_node *off = sim_node(sim, 3);
    write_erasures(sim);
    stop(off);
    write_erasures(sim);
    restart(sim_node(sim, 1));
    if (seed % 2 == 0) { /* Otherwise the leader may still have the texts. */
        restart(sim_node(sim, 2));
    }
    start(off);
    sim_await_progress(sim);
    expect(sim, log_scrubbed(&off->log) < erasure.newest_erasure, "the late node is not yet clean");
    restart(off);
    expect(sim, is_clean(off), "one more start makes the late node clean");
    end(sim);
}

static void a_node_that_was_off_is_clean_after_one_more_start(void **state)
{
    live_all(*state, live_with_a_node_off, 4);
}

static uint64_t index_of_an_erased_name(void)
{
    uint64_t name = 0;
    while (erasure.erased_at[name] == 0 && name + 1 < 2 * erasure.entry_count) {
        name++;
    }
    return erasure.entries[name / 2].index;
}

static void live_with_a_repair(struct sim *sim, uint64_t seed)
{
    begin(sim, seed, 3, false);
    struct sim_node *node = sim_node(sim, 1);
    write_erasures(sim);
    restart(node);
    expect(sim, is_clean(node), "the node is clean at first");
    sim_damage_record(node, index_of_an_erased_name());
    sim_look(node);
    sim_run(sim, 10 * (uint64_t)SIM_ELECTION_MS);
    expect(sim, sim_erasure_kept(&erasure, node, erasure.newest_erasure) > 0,
        "a mend brings the text");
    expect(sim, log_scrubbed(&node->log) == 0, "a mend takes the mark");
    restart(node);
    expect(sim, is_clean(node), "the next start makes the node clean again");
    end(sim);
}

static void a_node_that_heals_from_an_unscrubbed_one_scrubs_again(void **state)
{
    live_all(*state, live_with_a_repair, 4);
}

static void live_with_a_replacement(struct sim *sim, uint64_t seed)
{
    begin(sim, seed, 4, false);
    struct sim_node *fresh = sim_node(sim, 4);
    write_erasures(sim);
    for (uint64_t id = 1; id <= 2 && seed % 2 == 0; id++) {
        restart(sim_node(sim, id));
    }
    sim_burn(sim_node(sim, 3));
    sim_await_progress(sim);
    sim_replace_the_dead(sim);
    sim_await_progress(sim);
    expect(sim, log_scrubbed(&fresh->log) == 0, "a new member claims nothing");
    restart(fresh);
    expect(sim, is_clean(fresh), "one restart makes a new member clean");
    end(sim);
}

static void a_replaced_node_is_clean_after_one_restart(void **state)
{
    live_all(*state, live_with_a_replacement, 4);
}

/* A restore gives a node the committed records of a backup, and no views and no scrubbed index. */
static void put_back(struct sim_node *node, const struct sim_copy *backup)
{
    const uint64_t last = backup->bounds.committed;
    const struct log_write write = {
        .records = backup->records + 1, .count = (size_t)last - 1, .committed = last};
    assert_int_equal(log_write(&node->log, &write), STATUS_OK);
    for (size_t i = 0; i < write.count; i++) {
        sim_log_set(&node->disk, i + 2, sim_entry_of(&write.records[i]));
    }
    sim_disk_promise(node, backup->bounds.last_term);
    sim_erasure_lose_views(&erasure, node);
}

static void live_with_a_restore(struct sim *sim, uint64_t seed)
{
    struct sim_copy backup;
    begin(sim, seed, 3, false);
    struct sim_node *source = sim_node(sim, 1);
    write_erasures(sim);
    if (seed % 2 ==
        0) { /* The backup has some erased records, and texts that a later act covers. */
        restart(source);
        write_erasures(sim);
    }
    stop(source);
    sim_copy_take(&backup, source);
    expect(sim, backup.bounds.committed == erasure.validated, "the backup has all entries");
    if (sim->violation[0] == '\0') {
        begin(sim, seed, 3, true);
        for (size_t i = 0; i < backup.bounds.committed; i++) {
            sim_log_set(&sim->committed, i + 1, sim_entry_of(&backup.records[i]));
        }
        sim_note_members(sim, backup.records[0].payload);
        for (uint64_t id = 1; id <= 3; id++) {
            put_back(sim_node(sim, id), &backup);
        }
    }
    for (uint64_t id = 1; id <= 3 && sim->violation[0] == '\0'; id++) {
        struct sim_node *node = sim_node(sim, id);
        expect(sim, sim_erasure_kept(&erasure, node, erasure.newest_erasure) > 0,
            "the backup has texts");
        sim_start(node);
        expect(sim, is_clean(node), "a restored node is clean at its first start");
    }
    sim_copy_free(&backup);
    write_erasures(sim);
    end(sim);
}

static void a_restored_node_is_clean_at_its_first_start(void **state)
{
    live_all(*state, live_with_a_restore, 4);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(a_node_that_was_off_is_clean_after_one_more_start),
        TEST_WITH_FIXTURE(a_node_that_heals_from_an_unscrubbed_one_scrubs_again),
        TEST_WITH_FIXTURE(a_replaced_node_is_clean_after_one_restart),
        TEST_WITH_FIXTURE(a_restored_node_is_clean_at_its_first_start),
        TEST_WITH_FIXTURE(a_scrubbed_index_never_claims_too_much_under_every_fault),
    };
    return cmocka_run_group_tests_name("node/erasure_lives", tests, NULL, NULL);
}
