/* A follower applies many entries in one transaction, unless somebody waits for one of them. For
 * such a reader it also asks the leader what is committed. */
#include "base/links.h"
#include "tests/lib/sim/sim_fixture.h"
#include "tests/lib/sim/sim_group.h"
#include "tests/lib/test.h"

enum { WRITES = 3, WRITE_MS = 10, GATHERED_MS = 100 };
enum { SNAPSHOT_EACH = 100, AT_ONCE = 8, SUBMITTED = 4000, LATE = 2000 };
/* A question and its answer take two round trips with five voters, and the disk may be busy. */
enum { DELAY_MS = 2, DISK_MS = 8, ANSWERED_MS = 4 * DELAY_MS + 2 * DISK_MS, READS = 50 };

struct cluster {
    struct fixture *f;
    struct sim_group groups;
    struct sim_node *leader, *follower;
};

static struct group *group_of(struct cluster *c, const struct sim_node *node)
{
    return c->groups.members[node->id - 1].group;
}

/* Whether it lets the rest of its machine's work go first. */
static bool is_patient(struct cluster *c, const struct sim_node *node)
{
    return c->groups.members[node->id - 1].apply_patient;
}

/* The follower has applied the entries of some time ago, and is about to gather the next ones. */
static void begin_with(struct cluster *c, void **state, struct sim_options options)
{
    c->f = *state;
    sim_group_open(&c->groups, tmpdir_path(&c->f->dir, ""));
    sim_group_reset(&c->groups, options.seed);
    c->groups.lag_max_ms = 0;
    c->groups.nobody_reads = true;
    sim_begin(&c->f->sim, &options, &c->groups.app);
    sim_run(&c->f->sim, 10 * (uint64_t)c->f->sim.options.election_ms);
    c->leader = sim_leader(&c->f->sim);
    assert_non_null(c->leader);
    c->follower = sim_node(&c->f->sim, c->leader->id % 3 + 1);
}

static void begin(struct cluster *c, void **state)
{
    begin_with(c, state,
        (struct sim_options){.nodes = 3,
            .seed = 3,
            .fifo = true,
            .delay_max_ms = 1,
            .disk_max_ms = 1,
            .snapshot_each = SNAPSHOT_EACH,
            .pull_records = SNAPSHOT_EACH});
}

static void end(struct cluster *c)
{
    assert_true(ends_well(&c->f->sim));
    sim_group_close(&c->groups);
}

/* Writes one after the other. The follower hears of each commit with the next write. Returns the
 * index up to which it could apply them. */
static uint64_t write_some(struct cluster *c)
{
    for (unsigned i = 0; i < WRITES; i++) {
        sim_submit(c->leader, 1);
        sim_run(&c->f->sim, WRITE_MS);
    }
    const struct group_status status = group_status(group_of(c, c->follower));
    assert_true(status.driver.applicable > status.applied.index);
    return status.driver.applicable;
}

static void a_follower_gathers_entries_for_a_short_time(void **state)
{
    static struct cluster c;
    begin(&c, state);
    uint64_t last = write_some(&c);
    sim_run(&c.f->sim, GATHERED_MS);
    assert_true(group_status(group_of(&c, c.follower)).applied.index >= last);
    assert_true(is_patient(&c, c.follower));
    assert_false(is_patient(&c, c.leader));
    end(&c);
}

static void on_reached(struct group_watch *watch, bool stopped)
{
    (void)stopped;
    watch->index = 0;
}

static void who_reads_an_entry_there_does_not_wait_for_others(void **state)
{
    static struct cluster c;
    begin(&c, state);
    uint64_t last = write_some(&c);
    struct group_watch reader = {.index = last, .reached = on_reached};
    c.groups.app.settled(c.groups.app.arg, c.follower);
    assert_true(group_status(group_of(&c, c.follower)).applied.index < last);
    group_watch(group_of(&c, c.follower), &reader);
    c.groups.app.settled(c.groups.app.arg, c.follower);
    assert_int_equal(reader.index, 0);
    assert_false(is_patient(&c, c.follower));
    end(&c);
}

/* Returns the index of a new entry, at the moment when the leader answers its writer. */
static uint64_t write_one(struct cluster *c)
{
    struct sim *sim = &c->f->sim;
    uint64_t index = group_status(group_of(c, c->leader)).driver.last_index + 1;
    while (group_status(group_of(c, c->leader)).driver.last_index < index) {
        sim_submit(c->leader, 1); /* A client may repeat an old entry. */
    }
    for (uint64_t end_ms = sim->now_ms + SIM_ELECTION_MS;
         group_status(group_of(c, c->leader)).applied.index < index;) {
        assert_true(sim_step(sim, end_ms));
    }
    return index;
}

static void read_at_follower(struct cluster *c, struct group_watch *reader, uint64_t index)
{
    *reader = (struct group_watch){.index = index, .reached = on_reached};
    group_expect_commit(group_of(c, c->follower), index);
    group_watch(group_of(c, c->follower), reader);
    sim_settle(c->follower);
}

static void a_read_after_a_write_waits_for_no_heartbeat(void **state)
{
    static struct cluster c;
    for (unsigned seed = 0; seed < 4; seed++) {
        const bool is_slow = seed / 2 != 0;
        begin_with(&c, state,
            (struct sim_options){.nodes = seed % 2 == 0 ? 3 : 5,
                .seed = seed + 1,
                .fifo = true,
                .delay_max_ms = DELAY_MS,
                .disk_max_ms = DISK_MS,
                .real_timers = true,
                .slow_links = is_slow ? UINT8_MAX : 0,
                .election_ms = links_timers(is_slow)->election_ms});
        for (unsigned i = 0; i < READS; i++) {
            static struct group_watch reader;
            sim_run(
                &c.f->sim, random_below(&c.f->sim.random, 2 * links_timers(false)->heartbeat_ms));
            read_at_follower(&c, &reader, write_one(&c));
            sim_run(&c.f->sim, ANSWERED_MS);
            assert_int_equal(reader.index, 0);
        }
        end(&c);
    }
}

/* The messages from the leader's answer on, until so many readers of that entry have it. */
static uint64_t messages_for_readers(void **state, unsigned count)
{
    static struct cluster c;
    static struct group_watch readers[READS];
    begin(&c, state);
    uint64_t index = write_one(&c);
    uint64_t before = c.f->sim.count.messages;
    for (unsigned i = 0; i < count; i++) {
        read_at_follower(&c, &readers[i], index);
    }
    sim_run(&c.f->sim, WRITE_MS);
    uint64_t messages = c.f->sim.count.messages - before;
    end(&c);
    return messages;
}

/* A question and its answer, and a heartbeat that two followers answer. The readers that came after
 * the question share a second one. */
static void only_readers_cost_messages_and_many_share_one_question(void **state)
{
    uint64_t without = messages_for_readers(state, 0);
    assert_in_range(without, 0, 1); /* The slower follower acknowledges the entry. */
    assert_in_range(messages_for_readers(state, READS), without + 1, without + 8);
}

/* It applies each piece before the next one is there, and is far behind all the same. */
static void a_follower_that_fetches_many_entries_is_not_patient(void **state)
{
    static struct cluster c;
    begin(&c, state);
    struct sim *sim = &c.f->sim;
    sim_net_part(sim, c.leader, c.follower, true);
    for (unsigned i = 0; i < SUBMITTED / AT_ONCE; i++) {
        assert_true(sim_submit(c.leader, AT_ONCE));
        sim_run(sim, WRITE_MS);
    }
    sim_run(sim, 10 * (uint64_t)SIM_ELECTION_MS);
    sim_net_repair(sim);
    uint64_t until_ms = sim->now_ms + 10 * (uint64_t)SIM_ELECTION_MS;
    uint64_t applied = 0;
    unsigned pieces = 0;
    while (sim_step(sim, until_ms)) {
        const struct group_status status = group_status(group_of(&c, c.follower));
        if (status.driver.install_to > status.applied.index + LATE && applied > 0 &&
            status.applied.index > applied) {
            assert_false(is_patient(&c, c.follower));
            pieces++;
        }
        applied = status.applied.index;
    }
    assert_true(pieces > 0);
    assert_int_equal(applied, group_status(group_of(&c, c.leader)).applied.index);
    end(&c);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(a_follower_gathers_entries_for_a_short_time),
        TEST_WITH_FIXTURE(who_reads_an_entry_there_does_not_wait_for_others),
        TEST_WITH_FIXTURE(a_read_after_a_write_waits_for_no_heartbeat),
        TEST_WITH_FIXTURE(only_readers_cost_messages_and_many_share_one_question),
        TEST_WITH_FIXTURE(a_follower_that_fetches_many_entries_is_not_patient),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
