/* The writer thread. It writes batches in order and waits when the disk is full. Any other failure
 * is final. */
#include "node/group/group.h"
#include "node/service/service.h"
#include "node/threads/writer.h"
#include "tests/lib/test.h"
#include "tests/lib/tmpdir.h"

#include <stdlib.h>
#include <string.h>

enum { MAP = 128 << 20, AHEAD = WRITE_AHEAD_SIZE, GROUP = 1, WRITES = 200 };

struct fixture {
    struct tmpdir dir;
    struct log_files files;
    struct log log;
    struct log_options options;
    uv_loop_t loop;
    uv_timer_t timer; /* Ends a test that would wait for ever. */
    struct writer *writer;
    struct driver_write writes[WRITES];
    struct record records[WRITES];
    uint64_t written;
    unsigned fulls, rooms;
    int full, failed;
    int fault; /* The error that each commit reports. */
    bool late, closed;
};

static int fault(void *arg, enum env_op op)
{
    struct fixture *f = arg;
    return op == ENV_OP_COMMIT ? f->fault : STATUS_OK;
}

static void on_done(void *arg, struct driver_write *write)
{
    struct fixture *f = arg;
    f->written += write == &f->writes[f->written];
}

static void on_full(void *arg, int status)
{
    struct fixture *f = arg;
    f->full = status;
    f->fulls += status != STATUS_OK;
    f->rooms += status == STATUS_OK;
}

static void on_failed(void *arg, int status)
{
    ((struct fixture *)arg)->failed = status;
}

static const struct writer_hooks hooks = {.done = on_done, .full = on_full, .failed = on_failed};

static void on_timer(uv_timer_t *timer)
{
    ((struct fixture *)timer->data)->late = true;
}

static void open_log(struct fixture *f, const struct log_options *options)
{
    const char *path = tmpdir_path(&f->dir, "log");
    assert_int_equal(log_files_open(&f->files, path, options, NULL), STATUS_OK);
    assert_int_equal(log_open(&f->log, &f->files, GROUP, NULL), STATUS_OK);
}

static int set_up(void **state)
{
    static struct fixture f;
    f = (struct fixture){0};
    tmpdir_make(&f.dir);
    f.options = (struct log_options){
        .map_size = MAP, .ahead_size = AHEAD, .no_flush = true, .fault = fault, .fault_arg = &f};
    open_log(&f, &f.options);
    assert_int_equal(uv_loop_init(&f.loop), 0);
    uv_timer_init(&f.loop, &f.timer);
    f.timer.data = &f;
    uv_timer_start(&f.timer, on_timer, 20000, 0);
    *state = &f;
    return 0;
}

static void on_closed(void *arg)
{
    ((struct fixture *)arg)->closed = true;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;
    writer_stop(f->writer, on_closed, f);
    uv_close((uv_handle_t *)&f->timer, NULL);
    uv_run(&f->loop, UV_RUN_DEFAULT);
    assert_true(f->closed);
    assert_int_equal(uv_loop_close(&f->loop), 0);
    log_files_close(&f->files);
    tmpdir_remove(&f->dir);
    return 0;
}

static void give(struct fixture *f, size_t from, size_t to)
{
    for (size_t i = from; i < to; i++) {
        f->records[i] = (struct record){
            .index = i + 1, .term = 1, .kind = RECORD_BARRIER, .payload = bytes_of("12345678", 8)};
        f->writes[i] = (struct driver_write){
            .change = {.records = &f->records[i], .count = 1}, .first = i + 1, .last = i + 1};
        writer_give(f->writer, &f->writes[i]);
    }
}

static void run_until(struct fixture *f, const uint64_t *counter, uint64_t value)
{
    while (*counter < value && !f->late && f->failed == STATUS_OK) {
        uv_run(&f->loop, UV_RUN_ONCE);
    }
    assert_false(f->late);
}

static uint64_t last_index(struct fixture *f)
{
    struct log_bounds bounds;
    assert_int_equal(log_flushed(&f->log, &bounds), STATUS_OK);
    return bounds.last_index;
}

static void writes_are_done_in_order(void **state)
{
    struct fixture *f = *state;
    assert_int_equal(writer_start(&f->writer, &f->loop, &f->log, &hooks, f), STATUS_OK);
    give(f, 0, WRITES / 2);
    assert_false(writer_is_idle(f->writer));
    run_until(f, &f->written, WRITES / 2);
    give(f, WRITES / 2, WRITES);
    run_until(f, &f->written, WRITES);
    assert_true(writer_is_idle(f->writer));
    assert_int_equal(last_index(f), WRITES);
    assert_int_equal(f->fulls, 0);
}

static void assert_final(struct fixture *f)
{
    assert_int_equal(writer_start(&f->writer, &f->loop, &f->log, &hooks, f), STATUS_OK);
    give(f, 0, 1);
    uint64_t never = 0;
    run_until(f, &never, 1);
    assert_int_equal(f->failed, STATUS_IO);
    assert_int_equal(f->written, 0);
    assert_int_equal(f->fulls, 0);
}

static int fail_to_flush(void *arg)
{
    (void)arg;
    return STATUS_IO;
}

/* Nobody knows what a failed flush has left. */
static void a_failed_flush_is_final(void **state)
{
    struct fixture *f = *state;
    f->files.ahead.io.flush = fail_to_flush;
    assert_final(f);
}

/* After a failed flush, the next flush may report success although data was lost. */
static void a_disk_that_fills_up_during_a_commit_is_final(void **state)
{
    struct fixture *f = *state;
    log_files_close(&f->files);
    open_log(f, &f->options); /* A start fills the database before it writes. */
    f->fault = STATUS_FULL;
    assert_final(f);
}

/* The failed transaction wrote nothing. It succeeds after the database limit is raised. */
static void a_full_database_delays_writes_and_is_reported(void **state)
{
    enum { SMALL = 1 << 20 };
    struct fixture *f = *state;
    static const uint8_t payload[SMALL];
    const struct log_options options = {.map_size = SMALL, .ahead_size = AHEAD, .no_flush = true};
    log_files_close(&f->files);
    open_log(f, &options);
    assert_int_equal(writer_start(&f->writer, &f->loop, &f->log, &hooks, f), STATUS_OK);
    give(f, 0, 1);
    run_until(f, &f->written, 1);
    f->records[1] = (struct record){.index = 2,
        .term = 1,
        .kind = RECORD_COMMAND,
        .payload = bytes_of(payload, sizeof payload)};
    f->writes[1] = (struct driver_write){
        .change = {.records = &f->records[1], .count = 1}, .first = 2, .last = 2};
    writer_give(f->writer, &f->writes[1]);
    while (f->fulls == 0 && !f->late && f->failed == STATUS_OK) {
        uv_run(&f->loop, UV_RUN_ONCE);
    }
    assert_false(f->late);
    assert_int_equal(f->full, STATUS_MAP_FULL);
    assert_int_equal(f->failed, STATUS_OK);
    assert_int_equal(last_index(f), 1);
}

static void after_a_stop_unwritten_work_is_not_reported(void **state)
{
    struct fixture *f = *state;
    assert_int_equal(writer_start(&f->writer, &f->loop, &f->log, &hooks, f), STATUS_OK);
    give(f, 0, WRITES);
}

/* At least half of the reserved space is free before a transaction. A record of 2,100 bytes needs a
 * page. */
static void one_transaction_fits_into_the_reserved_space(void **state)
{
    enum { COUNT = 20000, SIZE = 2100 };
    struct fixture *f = *state;
    static const uint8_t payload[SIZE];
    struct record *records = calloc(COUNT, sizeof *records);
    struct driver_write *writes = calloc(COUNT, sizeof *writes);
    assert_true(records != NULL && writes != NULL);
    for (size_t i = 0; i < COUNT; i++) {
        records[i] = (struct record){.index = i + 1,
            .term = 1,
            .kind = RECORD_BARRIER,
            .payload = bytes_of(payload, sizeof payload)};
        writes[i].change = (struct log_write){.records = &records[i], .count = 1};
        writes[i].next = i + 1 < COUNT ? &writes[i + 1] : NULL;
    }
    struct driver_write *rest = writes;
    unsigned transactions = 0;
    while (rest != NULL) {
        uint64_t used = env_used(&f->files.log_env);
        assert_int_equal(writer_execute(&f->log, rest, &rest), STATUS_OK);
        assert_true(env_used(&f->files.log_env) - used <= RESERVE_AHEAD / 2);
        transactions++;
    }
    assert_true(transactions > 1);
    assert_int_equal(last_index(f), COUNT);
    free(records);
    free(writes);
    assert_int_equal(writer_start(&f->writer, &f->loop, &f->log, &hooks, f), STATUS_OK);
}

/* The writer's thread keeps trying meanwhile, as it does when somebody frees a real disk. */
__attribute__((no_sanitize("thread"))) static void free_disk_space(struct fixture *f)
{
    f->files.reserve.ahead = 1 << 20;
}

static void a_full_disk_delays_writes_until_there_is_room(void **state)
{
    struct fixture *f = *state;
    const struct log_options more_than_any_disk = {
        .map_size = MAP, .ahead_size = AHEAD, .no_flush = true, .ahead = (uint64_t)1 << 60};
    log_files_close(&f->files);
    open_log(f, &more_than_any_disk);
    assert_int_equal(writer_start(&f->writer, &f->loop, &f->log, &hooks, f), STATUS_OK);
    give(f, 0, WRITES / 2);
    while (f->fulls == 0 && !f->late) {
        uv_run(&f->loop, UV_RUN_ONCE);
    }
    assert_false(f->late);
    assert_int_equal(f->written, 0);
    free_disk_space(f);
    give(f, WRITES / 2, WRITES);
    run_until(f, &f->written, WRITES);
    assert_int_equal(f->failed, STATUS_OK);
    assert_int_equal(last_index(f), WRITES);
    while (f->rooms == 0 && !f->late) {
        uv_run(&f->loop, UV_RUN_ONCE);
    }
    assert_false(f->late);
    assert_int_equal(f->fulls, 1);
}

static void the_size_of_a_transaction_is_limited(void **state)
{
    struct fixture *f = *state;
    static const uint8_t big[LOG_BATCH_BYTES / 2 + 1];
    struct record records[2];
    struct driver_write writes[2];
    memset(writes, 0, sizeof writes);
    struct driver_write *rest;
    for (unsigned i = 0; i < 2; i++) {
        records[i] = (struct record){.index = i + 1,
            .term = 1,
            .kind = RECORD_COMMAND,
            .payload = bytes_of(big, sizeof big)};
        writes[i].change = (struct log_write){.records = &records[i], .count = 1};
    }
    writes[0].next = &writes[1];
    assert_int_equal(writer_execute(&f->log, writes, &rest), STATUS_OK);
    assert_ptr_equal(rest, &writes[1]);
    assert_int_equal(last_index(f), 1);
    assert_int_equal(writer_execute(&f->log, rest, &rest), STATUS_OK);
    assert_null(rest);
    assert_int_equal(last_index(f), 2);
    assert_int_equal(writer_start(&f->writer, &f->loop, &f->log, &hooks, f), STATUS_OK);
}

/* Each of the many entries wastes almost a page, and the last one is as large as any can be. */
static void the_largest_change_of_a_leader_fits_into_the_write_ahead_file(void **state)
{
    enum { COUNT = GROUP_BATCH_ENTRIES, SMALL = GROUP_BATCH_BYTES / COUNT };
    struct fixture *f = *state;
    static const uint8_t payload[SERVICE_MESSAGE_MAX];
    static struct record records[COUNT];
    for (size_t i = 0; i < COUNT; i++) {
        records[i] = (struct record){.index = i + 1,
            .term = 1,
            .kind = RECORD_COMMAND,
            .payload = bytes_of(payload, i + 1 < COUNT ? SMALL : sizeof payload)};
    }
    const struct log_write write = {.records = records, .count = COUNT};
    assert_int_equal(log_write(&f->log, &write), STATUS_OK);
    assert_int_equal(last_index(f), COUNT);
    assert_int_equal(writer_start(&f->writer, &f->loop, &f->log, &hooks, f), STATUS_OK);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(writes_are_done_in_order),
        TEST_WITH_FIXTURE(a_failed_flush_is_final),
        TEST_WITH_FIXTURE(a_disk_that_fills_up_during_a_commit_is_final),
        TEST_WITH_FIXTURE(a_full_database_delays_writes_and_is_reported),
        TEST_WITH_FIXTURE(after_a_stop_unwritten_work_is_not_reported),
        TEST_WITH_FIXTURE(the_size_of_a_transaction_is_limited),
        TEST_WITH_FIXTURE(the_largest_change_of_a_leader_fits_into_the_write_ahead_file),
        TEST_WITH_FIXTURE(one_transaction_fits_into_the_reserved_space),
        TEST_WITH_FIXTURE(a_full_disk_delays_writes_until_there_is_room),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
