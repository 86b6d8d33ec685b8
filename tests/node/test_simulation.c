/* Thousands of lives of the real driver, log and apply, under every kind of fault. Each life comes
 * from its seed. Environment variables choose them:
 *   SIM_SEED=n           this life alone, in this process, for a debugger
 *   ZHURNAL_SIM_FIRST=n  the first seed, 1 by default
 *   ZHURNAL_SIM_LIVES=n  how many lives of each kind
 *   ZHURNAL_CASE=pattern only the tests with such a name, as in members_*
 *   SIM_STOP=n           end after so many violations
 * Lives run in a child process, so that a failed assertion too is reported with its seed. */
#include "tests/lib/environment.h"
#include "tests/lib/sim/sim_group.h"
#include "tests/lib/sim/sim_journal.h"
#include "tests/lib/sim/sim_settings.h"
#include "tests/lib/test.h"
#include "tests/lib/tmpdir.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

enum { LIVES = 1250, STEPS = 500, VIOLATIONS_SHOWN = 10 };

/* Shared with the child process. */
struct lives {
    unsigned nodes;
    void (*live)(struct lives *lives, const char *directory);
    uint64_t from, to;
    uint64_t seed; /* Of the present life. */
    unsigned violations;
};

static void report(const struct sim *sim, const struct lives *lives, double seconds)
{
    printf("%" PRIu64 " lives of %u nodes from seed %" PRIu64 ": %" PRIu64 " steps, %" PRIu64
           " acknowledged, %" PRIu64 " elections, %" PRIu64 " crashes, %" PRIu64
           " installs, %" PRIu64 " losses, %" PRIu64 " refills, %" PRIu64 " changes, %" PRIu64
           " cold reads, %" PRIu64 " messages, %.1f s\n",
        lives->seed + 1 - lives->from, lives->nodes, lives->from, sim->count.steps,
        sim->count.acknowledged, sim->count.elections, sim->count.crashes, sim->count.installs,
        sim->count.losses, sim->count.resyncs, sim->count.changes, sim->count.cold_reads,
        sim->count.messages, seconds);
    printf("%" PRIu64 " ages checked, %" PRIu64 " bad sectors, %" PRIu64 " doubts\n",
        sim->count.ages, sim->count.sectors, sim->count.uncertainties);
    printf("probes found %" PRIu64 " dead leaders, and took %" PRIu64 " living ones for dead\n",
        sim->count.true_probes, sim->count.false_probes);
}

static double now_s(void)
{
    struct timespec now;
    (void)clock_gettime(CLOCK_MONOTONIC, &now);
    return (double)now.tv_sec + (double)now.tv_nsec / 1e9;
}

static void live_with(
    struct lives *lives, const char *directory, struct sim_options (*chaos)(uint64_t, unsigned))
{
    static struct sim sim;
    static struct sim_journal journal;
    double began_s = now_s();
    sim_open(&sim, directory);
    sim_journal_open(&journal, directory);
    for (uint64_t seed = lives->from; seed <= lives->to; seed++) {
        struct sim_options options =
            sim_with_slow_disks(sim_with_successions(chaos(seed, lives->nodes)));
        lives->seed = seed;
        sim_journal_reset(&journal, seed);
        if (!sim_live(&sim, &options, &journal.app, STEPS)) {
            printf("SIM_SEED=%" PRIu64 " nodes=%u: %s\n", seed, lives->nodes, sim.violation);
            lives->violations++;
        }
        if (lives->violations >= from_environment("SIM_STOP", VIOLATIONS_SHOWN)) {
            break;
        }
    }
    report(&sim, lives, now_s() - began_s);
    printf("judged: %" PRIu64 " accepted, %" PRIu64 " refused, %" PRIu64 " duplicates; %" PRIu64
           " times applied\n",
        journal.count.accepted, journal.count.refused, journal.count.duplicates,
        journal.count.applied);
    if (journal.count.refused * 4 > journal.count.accepted) {
        printf("clients write what the journal refuses: this tests little\n");
        lives->violations++;
    }
    sim_journal_close(&journal);
    sim_close(&sim);
}

static void live(struct lives *lives, const char *directory)
{
    live_with(lives, directory, sim_chaos);
}

static void live_with_members(struct lives *lives, const char *directory)
{
    live_with(lives, directory, sim_chaos_of_members);
}

static void live_with_damage(struct lives *lives, const char *directory)
{
    live_with(lives, directory, sim_chaos_of_damage);
}

static void live_with_sectors(struct lives *lives, const char *directory)
{
    live_with(lives, directory, sim_chaos_of_sectors);
}

static void live_with_losses(struct lives *lives, const char *directory)
{
    live_with(lives, directory, sim_chaos_of_losses);
}

/* The same with clients of whole groups. */
static void live_with_groups(struct lives *lives, const char *directory)
{
    static struct sim sim;
    static struct sim_group groups;
    double began_s = now_s();
    sim_open(&sim, directory);
    sim_group_open(&groups, directory);
    for (uint64_t seed = lives->from; seed <= lives->to; seed++) {
        struct sim_options options =
            sim_with_slow_disks(sim_with_successions(sim_chaos(seed, lives->nodes)));
        lives->seed = seed;
        options.damage = seed % 5 == 0;
        options.fill_some = seed % 2 == 0 && !options.damage;
        options.lose_some = !options.fill_some && !options.damage;
        sim_group_reset(&groups, seed);
        if (!sim_live(&sim, &options, &groups.app, STEPS)) {
            printf(
                "SIM_SEED=%" PRIu64 " nodes=%u, groups: %s\n", seed, lives->nodes, sim.violation);
            lives->violations++;
        }
        if (lives->violations >= from_environment("SIM_STOP", VIOLATIONS_SHOWN)) {
            break;
        }
    }
    report(&sim, lives, now_s() - began_s);
    printf("%" PRIu64 " calls: %" PRIu64 " recorded, %" PRIu64 " of them again, %" PRIu64
           " ids taken, %" PRIu64 " unknown, %" PRIu64 " not recorded; %" PRIu64 " reads; %" PRIu64
           " times judged early, %" PRIu64 " times in vain\n",
        groups.count.calls, groups.count.recorded, groups.count.again, groups.count.taken,
        groups.count.unknown, groups.count.not_recorded, groups.count.reads, groups.count.early,
        groups.count.called_off);
    uint64_t faults = 0;
    uint64_t seen = 0;
    for (unsigned i = 0; i < lives->nodes; i++) {
        faults += groups.members[i].disk.faults;
        seen += groups.members[i].disk.seen;
    }
    printf("%" PRIu64 " faults in the views, %" PRIu64 " times rebuilt for one\n", faults, seen);
    sim_group_close(&groups);
    sim_close(&sim);
}

/* Each life checks some signatures, so there are a fifth as many. */
static void live_with_signed_settings(struct lives *lives, const char *directory)
{
    enum { SHARE = 5 };
    static struct sim sim;
    static struct sim_group groups;
    static struct sim_settings settings;
    double began_s = now_s();
    sim_open(&sim, directory);
    sim_group_open(&groups, directory);
    sim_settings_open(&settings);
    groups.settings = &settings;
    uint64_t last = lives->from + (lives->to - lives->from) / SHARE;
    for (uint64_t seed = lives->from; seed <= last && lives->violations < VIOLATIONS_SHOWN;
         seed++) {
        const struct sim_options options = sim_chaos(seed, lives->nodes);
        lives->seed = seed;
        sim_group_reset(&groups, seed);
        sim_settings_reset(&settings, seed);
        if (!sim_live(&sim, &options, &groups.app, STEPS)) {
            printf(
                "SIM_SEED=%" PRIu64 " nodes=%u, orders: %s\n", seed, lives->nodes, sim.violation);
            lives->violations++;
        }
    }
    report(&sim, lives, now_s() - began_s);
    printf("%" PRIu64 " revocations recorded; the thief wrote %" PRIu64
           " times before, and was refused %" PRIu64 " times\n",
        settings.recorded, settings.thief_wrote, settings.thief_refused);
    sim_settings_close(&settings);
    sim_group_close(&groups);
    sim_close(&sim);
}

static void live_apart(struct lives *lives, const char *directory)
{
    (void)fflush(stdout);
    pid_t child = fork();
    assert_true(child >= 0);
    if (child == 0) {
        lives->live(lives, directory);
        exit(0); // NOLINT(concurrency-mt-unsafe): the leak checker is to have its say
    }
    int status = 0;
    assert_int_equal(waitpid(child, &status, 0), child);
    if (status != 0) {
        print_message("SIM_SEED=%" PRIu64 " nodes=%u: the process ended with %d\n", lives->seed,
            lives->nodes, status);
        lives->violations++;
    }
}

static unsigned violations_of(
    unsigned nodes, void (*each)(struct lives *lives, const char *directory))
{
    struct tmpdir dir;
    struct lives *lives =
        mmap(NULL, sizeof *lives, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    assert_true(lives != MAP_FAILED);
    uint64_t one = from_environment("SIM_SEED", 0);
    uint64_t first = one > 0 ? one : from_environment("ZHURNAL_SIM_FIRST", 1);
    uint64_t count = one > 0 ? 1 : from_environment("ZHURNAL_SIM_LIVES", LIVES);
    *lives = (struct lives){.nodes = nodes, .live = each, .from = first, .to = first + count - 1};
    tmpdir_use_memory(); /* Only simulated disks are tested here. */
    tmpdir_make(&dir);
    if (one > 0) {
        lives->live(lives, dir.path); /* In this process, for a debugger. */
    } else {
        live_apart(lives, dir.path);
    }
    tmpdir_remove(&dir);
    unsigned violations = lives->violations;
    (void)munmap(lives, sizeof *lives);
    return violations;
}

static void three_nodes_keep_every_promise_under_every_fault(void **state)
{
    (void)state;
    assert_int_equal(violations_of(3, live), 0);
}

static void five_nodes_keep_every_promise_under_every_fault(void **state)
{
    (void)state;
    assert_int_equal(violations_of(5, live), 0);
}

static void nodes_lose_data_and_get_it_back_under_every_fault(void **state)
{
    (void)state;
    assert_int_equal(violations_of(3, live_with_losses), 0);
}

static void disks_damage_old_records_under_every_fault(void **state)
{
    (void)state;
    assert_int_equal(violations_of(3, live_with_damage), 0);
}

static void sectors_of_write_ahead_files_go_bad_under_every_fault(void **state)
{
    (void)state;
    assert_int_equal(violations_of(3, live_with_sectors), 0);
}

static void members_come_go_and_burn_under_every_fault(void **state)
{
    (void)state;
    assert_int_equal(violations_of(SIM_NODES_MAX, live_with_members), 0);
}

static void clients_of_three_nodes_are_answered_once_and_truly(void **state)
{
    (void)state;
    assert_int_equal(violations_of(3, live_with_groups), 0);
}

static void clients_of_five_nodes_are_answered_once_and_truly(void **state)
{
    (void)state;
    assert_int_equal(violations_of(5, live_with_groups), 0);
}

static void a_revoked_thief_reads_and_writes_nothing_behind_his_revocation(void **state)
{
    (void)state;
    assert_int_equal(violations_of(3, live_with_signed_settings), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(three_nodes_keep_every_promise_under_every_fault),
        cmocka_unit_test(five_nodes_keep_every_promise_under_every_fault),
        cmocka_unit_test(nodes_lose_data_and_get_it_back_under_every_fault),
        cmocka_unit_test(disks_damage_old_records_under_every_fault),
        cmocka_unit_test(sectors_of_write_ahead_files_go_bad_under_every_fault),
        cmocka_unit_test(members_come_go_and_burn_under_every_fault),
        cmocka_unit_test(clients_of_three_nodes_are_answered_once_and_truly),
        cmocka_unit_test(clients_of_five_nodes_are_answered_once_and_truly),
        cmocka_unit_test(a_revoked_thief_reads_and_writes_nothing_behind_his_revocation),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
