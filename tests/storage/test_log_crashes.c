/* Lives of one log. Its process ends at any step of a write, of filling LMDB or of a start; the
 * disk loses what was not flushed; LMDB goes back by one transaction. What was acknowledged must be
 * there after each start, and what was being written must be there as a whole or not at all.
 *
 * Environment variables: ZHURNAL_LOG_FIRST=n the first seed, ZHURNAL_LOG_LIVES=n how many. */
#include "tests/lib/environment.h"
#include "tests/lib/test.h"
#include "tests/lib/tmpdir.h"
#include "tests/lib/torn_disk.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>

enum {
    GROUP = 1,
    MAP_SIZE = 64 << 20,
    LIVES = 300,
    CRASHES = 30,
    WRITES = 12,
    STEPS = 40, /* A write has fewer operations. */
    ENTRIES = 4000,
    BATCH = 24,
    PAYLOAD = 900,
    PAGE = 4096,
};

/* What the log should hold. */
struct model {
    uint64_t stamps[ENTRIES]; /* Each record is another one. */
    uint64_t terms[ENTRIES];
    struct log_bounds bounds;
};

struct life {
    struct tmpdir dir;
    struct random_stream random;
    struct fault fault;
    struct torn_disk disk;
    struct file_io io;
    struct log_files files;
    struct log log;
    struct model model;
    struct model next; /* With the write that is under way. */
    uint64_t stamp;
    uint64_t seed;
    unsigned long recoveries, interrupted, undone;
};

static int open_log(struct life *l)
{
    const struct log_options options = {.map_size = MAP_SIZE,
        .ahead_size = l->disk.size,
        .ahead_io = &l->io,
        .no_flush = true,
        .fault = fault_on_env_op,
        .fault_arg = &l->fault};
    struct error err = {0};
    assert_int_equal(
        log_files_open(&l->files, tmpdir_path(&l->dir, "log"), &options, &err), STATUS_OK);
    int status = log_open(&l->log, &l->files, GROUP, &err);
    if (status != STATUS_OK && l->fault.hits == 0) {
        print_message("seed %lu: %s\n", (unsigned long)l->seed, err.text);
    }
    return status;
}

/* ---- writing ---- */

struct payload {
    uint64_t stamp;
    uint8_t rest[PAYLOAD];
};

static void add_record(struct life *l, struct record *record, struct payload *payload)
{
    struct model *m = &l->next;
    uint64_t index = ++m->bounds.last_index;
    m->bounds.last_term += random_below(&l->random, 8) == 0;
    payload->stamp = ++l->stamp;
    m->stamps[index] = payload->stamp;
    m->terms[index] = m->bounds.last_term;
    *record = (struct record){.index = index,
        .term = m->bounds.last_term,
        .kind = RECORD_COMMAND,
        .payload =
            bytes_of(payload, sizeof payload->stamp + random_below(&l->random, PAYLOAD + 1))};
}

static void make_write(struct life *l, struct log_write *write, struct record *records)
{
    static struct payload payloads[BATCH];
    struct model *m = &l->next;
    struct log_bounds *b = &m->bounds;
    *m = l->model;
    *write = (struct log_write){.records = records};
    if (b->last_index > b->committed && random_below(&l->random, 4) == 0) {
        unsigned open = (unsigned)(b->last_index - b->committed);
        write->truncate_from = b->committed + 1 + random_below(&l->random, open);
        b->last_index = write->truncate_from - 1;
        b->last_term = m->terms[b->last_index];
    }
    if (b->last_index + BATCH < ENTRIES) {
        write->count = random_below(&l->random, random_below(&l->random, 4) == 0 ? BATCH : 3);
    }
    for (size_t i = 0; i < write->count; i++) {
        add_record(l, &records[i], &payloads[i]);
    }
    if (random_below(&l->random, 3) == 0) {
        b->committed += random_below(&l->random, (unsigned)(b->last_index - b->committed) + 1);
        write->committed = b->committed;
    }
}

static bool write_some(struct life *l)
{
    struct record records[BATCH];
    struct log_write write;
    make_write(l, &write, records);
    if (log_write(&l->log, &write) != STATUS_OK) {
        return false;
    }
    l->model = l->next;
    return true;
}

/* ---- crashes ---- */

static bool same(struct life *l, const struct model *m)
{
    struct log_reader reader;
    log_reader_open(&reader, &l->log);
    struct log_bounds bounds = log_bounds(&reader);
    struct record *records;
    bool equal = bounds.last_index == m->bounds.last_index &&
        bounds.last_term == m->bounds.last_term && bounds.committed == m->bounds.committed;
    size_t n = log_read_range(&reader, 1, ENTRIES, SIZE_MAX, &records);
    equal = equal && n == m->bounds.last_index;
    for (size_t i = 0; i < n && equal; i++) {
        uint64_t stamp;
        memcpy(&stamp, records[i].payload.data, sizeof stamp);
        equal = stamp == m->stamps[i + 1] && records[i].term == m->terms[i + 1];
    }
    free(records);
    assert_int_equal(log_reader_close(&reader), STATUS_OK);
    return equal;
}

static void crash(struct life *l)
{
    log_files_close(&l->files);
    l->fault = (struct fault){0};
    if (random_below(&l->random, 2) == 0) {
        torn_disk_cut_power(&l->disk);
    }
    if (random_below(&l->random, 4) == 0) {
        l->undone += fault_undo(tmpdir_path(&l->dir, "log/data.mdb"), PAGE);
    }
}

static void start(struct life *l, bool interrupted)
{
    l->recoveries++;
    if (open_log(l) != STATUS_OK || !(same(l, &l->model) || (interrupted && same(l, &l->next)))) {
        fail_msg("seed %lu: the log is not what it was", (unsigned long)l->seed);
    }
    if (interrupted && !same(l, &l->model)) {
        l->model = l->next;
    }
}

static void set_fault(struct life *l)
{
    l->fault = (struct fault){
        .delay = (int)random_below(&l->random, STEPS * WRITES / 4), .repeat = INT_MAX};
}

static void live(struct life *l)
{
    l->random.state = l->seed;
    size_t size = (size_t)PAGE << (5 + random_below(&l->random, 4));
    tmpdir_make(&l->dir);
    torn_disk_open(&l->disk, size, &l->random, &l->fault);
    l->io = torn_disk_io(&l->disk);
    l->model = (struct model){0};
    assert_int_equal(open_log(l), STATUS_OK);
    for (unsigned i = 0; i < CRASHES; i++) {
        bool whole = true;
        set_fault(l);
        for (unsigned k = 0; k < WRITES && whole; k++) {
            whole = write_some(l);
        }
        l->interrupted += !whole;
        crash(l);
        start(l, !whole);
    }
    log_files_close(&l->files);
    torn_disk_close(&l->disk);
    tmpdir_remove(&l->dir);
}

static void what_is_acknowledged_survives_any_crash(void **state)
{
    (void)state;
    static struct life l;
    tmpdir_use_memory();
    uint64_t first = from_environment("ZHURNAL_LOG_FIRST", 1);
    uint64_t lives = from_environment("ZHURNAL_LOG_LIVES", LIVES);
    for (l.seed = first; l.seed < first + lives; l.seed++) {
        live(&l);
    }
    print_message("%lu lives, %lu recoveries, %lu writes interrupted, %lu transactions undone\n",
        (unsigned long)lives, l.recoveries, l.interrupted, l.undone);
    assert_true(l.interrupted > 0 && l.undone > 0);
}

/* The kernel reports a failed flush once, and then takes what was written for saved. The next start
 * finds it in the page cache. */
static void what_only_the_page_cache_holds_is_written_again(void **state)
{
    enum { SEEDS = 20, FRAMES = 64 };
    (void)state;
    static struct life l;
    for (l.seed = 1; l.seed <= SEEDS; l.seed++) {
        l.random.state = l.seed;
        tmpdir_make(&l.dir);
        torn_disk_open(&l.disk, (size_t)PAGE * FRAMES, &l.random, &l.fault);
        l.io = torn_disk_io(&l.disk);
        l.model = (struct model){0};
        assert_int_equal(open_log(&l), STATUS_OK);
        while (l.model.bounds.last_index < 4) {
            assert_true(write_some(&l));
        }
        l.disk.flush_fails = true;
        while (write_some(&l)) { /* Some change nothing, and flush nothing. */
        }
        log_files_close(&l.files);
        start(&l, true);
        assert_int_equal(log_renew(&l.log), STATUS_OK);
        log_files_close(&l.files);
        torn_disk_cut_power(&l.disk);
        start(&l, false);
        log_files_close(&l.files);
        torn_disk_close(&l.disk);
        tmpdir_remove(&l.dir);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_is_acknowledged_survives_any_crash),
        cmocka_unit_test(what_only_the_page_cache_holds_is_written_again),
    };
    return cmocka_run_group_tests_name("storage/log_crashes", tests, NULL, NULL);
}
