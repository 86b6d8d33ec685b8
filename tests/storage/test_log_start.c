/* The two starts that change more than the database: with a doubt, and with a write-ahead file of
 * the older layout. The power fails at each of their steps. */
#include "base/integer.h"
#include "storage/disk/crc32c.h"
#include "tests/lib/test.h"
#include "tests/lib/tmpdir.h"
#include "tests/lib/torn_disk.h"

#include <limits.h>

enum {
    GROUP = 1,
    MAP_SIZE = 8 << 20,
    PAGE = 4096,
    BLOCK = WRITE_AHEAD_BLOCK_SIZE,
    BLOCKS = 1024,
    RING = BLOCKS / WRITE_AHEAD_COPIES,
    RECORDS = 5,
    TERM = 3,
    TRIES = 4, /* Of each step: the disk tears by chance. */
    ROW_SIZE = 16,
};

struct node {
    struct tmpdir dir;
    struct random_stream random;
    struct fault fault;
    struct torn_disk ahead, slots;
    struct file_io ahead_io, slots_io;
    struct log_files files;
    struct log log;
    struct state state;
};

static int open_node(struct node *n)
{
    const struct log_options options = {.map_size = MAP_SIZE,
        .ahead_size = n->ahead.size,
        .ahead_io = &n->ahead_io,
        .no_flush = true,
        .fault = fault_on_env_op,
        .fault_arg = &n->fault};
    assert_int_equal(state_load(&n->state, &n->slots_io), STATUS_OK);
    assert_int_equal(log_files_open(&n->files, n->dir.path, &options, NULL), STATUS_OK);
    return log_open(&n->log, &n->files, GROUP, NULL);
}

/* One frame of two blocks. */
static int append(struct node *n, uint64_t index)
{
    static const uint8_t payload[600];
    const struct record record = {.index = index,
        .term = TERM,
        .kind = RECORD_COMMAND,
        .payload = bytes_of(payload, sizeof payload)};
    return log_write(&n->log, &(struct log_write){.records = &record, .count = 1});
}

/* Only the write-ahead file has the records. */
static void make_node(struct node *n, uint64_t seed)
{
    *n = (struct node){.random.state = seed};
    tmpdir_make(&n->dir);
    torn_disk_open(&n->ahead, (size_t)BLOCKS * BLOCK, &n->random, &n->fault);
    torn_disk_open(&n->slots, (size_t)STATE_SLOTS * STATE_SLOT_SIZE, &n->random, &n->fault);
    n->ahead_io = torn_disk_io(&n->ahead);
    n->slots_io = torn_disk_io(&n->slots);
    const struct state_identity identity = {.node = 1, .group = GROUP};
    assert_int_equal(state_format(&n->state, &n->slots_io, &identity, TERM), STATUS_OK);
    assert_int_equal(open_node(n), STATUS_OK);
    for (uint64_t index = 1; index <= RECORDS; index++) {
        assert_int_equal(append(n, index), STATUS_OK);
    }
}

static void remove_node(struct node *n)
{
    log_files_close(&n->files);
    torn_disk_close(&n->ahead);
    torn_disk_close(&n->slots);
    tmpdir_remove(&n->dir);
}

static int restart(struct node *n, bool may_undo)
{
    log_files_close(&n->files);
    n->fault = (struct fault){0};
    torn_disk_cut_power(&n->ahead);
    torn_disk_cut_power(&n->slots);
    if (may_undo && random_below(&n->random, 2) == 0) {
        (void)fault_undo(tmpdir_path(&n->dir, "data.mdb"), PAGE);
    }
    return open_node(n);
}

static uint64_t last_index(struct node *n)
{
    struct log_bounds bounds;
    assert_int_equal(log_flushed(&n->log, &bounds), STATUS_OK);
    assert_int_equal(log_find_damaged(&n->log), 0);
    return bounds.last_index;
}

static void put_block(struct node *n, uint64_t place, const uint8_t block[BLOCK])
{
    memcpy(n->ahead.written + place * BLOCK, block, BLOCK);
    memcpy(n->ahead.flushed + place * BLOCK, block, BLOCK);
}

static const uint8_t garbage[BLOCK] = {1, 2, 3};

/* ---- a doubt ---- */

static void destroy_last_frame(struct node *n, unsigned block)
{
    uint64_t number = n->files.ahead.next - WRITE_AHEAD_PAGE_BLOCKS + block;
    put_block(n, number % RING, garbage);
    put_block(n, RING + number % RING, garbage);
    assert_int_equal(restart(n, false), STATUS_OK);
    assert_true(log_is_uncertain(&n->log));
}

static void an_uncertain_log_takes_no_write_before_the_uncertainty_is_noted(void **state)
{
    (void)state;
    static struct node n;
    make_node(&n, 1);
    destroy_last_frame(&n, 0);
    assert_int_equal(append(&n, RECORDS), STATUS_PRECONDITION);
    assert_int_equal(log_renew(&n.log), STATUS_PRECONDITION);
    assert_int_equal(restart(&n, false), STATUS_OK);
    assert_int_equal(log_check_end(&n.log, NULL), STATUS_CORRUPT);
    assert_int_equal(log_resume(&n.log, &n.state), STATUS_OK);
    assert_int_equal(append(&n, RECORDS), STATUS_OK);
    remove_node(&n);
}

static void no_crash_makes_a_node_forget_its_uncertainty(void **state)
{
    (void)state;
    static struct node n;
    bool failed = true;
    for (unsigned turn = 0; failed || turn % TRIES != 0; turn++) {
        make_node(&n, turn + 1);
        destroy_last_frame(&n, turn % 2);
        n.fault = (struct fault){.delay = (int)(turn / TRIES), .repeat = INT_MAX};
        failed = log_resume(&n.log, &n.state) != STATUS_OK;
        assert_int_equal(restart(&n, true), STATUS_OK);
        assert_true(failed || !log_is_uncertain(&n.log)); /* The garbage is gone. */
        assert_int_equal(log_resume(&n.log, &n.state), STATUS_OK);
        assert_true(n.state.is_uncertain && n.state.term > TERM);
        assert_int_equal(last_index(&n), RECORDS - 1);
        remove_node(&n);
    }
}

/* ---- the older layout ---- */

static struct bytes row_key(void)
{
    return bytes_of("ahead", strlen("ahead"));
}

static uint32_t row_format(struct node *n)
{
    struct txn txn;
    struct bytes row;
    txn_begin_read(&txn, &n->files.log_env);
    assert_true(txn_get(&txn, n->files.bounds, row_key(), &row));
    uint32_t format = get_u32_le(row.data);
    txn_abort(&txn);
    return format;
}

static void put_row(struct node *n, uint32_t format, uint64_t number)
{
    uint8_t row[ROW_SIZE];
    put_u32_le(row, format);
    put_u64_le(row + 4, number);
    put_u32_le(row + 12, crc32c(0, row, 12));
    for (int i = 0; i < 2; i++) { /* For both meta pages. */
        struct txn txn;
        txn_begin_write(&txn, &n->files.log_env);
        txn_put(&txn, n->files.bounds, row_key(), bytes_of(row, sizeof row));
        assert_int_equal(txn_commit(&txn), STATUS_OK);
    }
}

/* Gives the frames one copy and no marks. They run on over the middle of the file. Returns the
 * place behind them. */
static uint64_t make_older(struct node *n)
{
    enum {
        USED = RECORDS * WRITE_AHEAD_PAGE_BLOCKS,
        FIRST = BLOCKS + RING - 2 * WRITE_AHEAD_PAGE_BLOCKS
    };
    static uint8_t frames[USED][BLOCK];
    memcpy(frames, n->ahead.written + n->files.filled % RING * BLOCK, sizeof frames);
    for (uint64_t number = FIRST; number < FIRST + BLOCKS; number++) {
        uint8_t *block = frames[(number - FIRST) % USED];
        put_u64_le(block + 4, number < FIRST + USED ? number : number - BLOCKS);
        put_u32_le(block, crc32c(0, block + 4, BLOCK - 4));
        put_block(n, number % BLOCKS, block);
    }
    put_row(n, 1, FIRST);
    return (FIRST + USED) % BLOCKS;
}

static void no_crash_in_the_change_of_the_layout_loses_a_record(void **state)
{
    (void)state;
    static struct node n;
    bool failed = true;
    for (unsigned turn = 0; failed || turn % TRIES != 0; turn++) {
        make_node(&n, turn + 1);
        (void)make_older(&n);
        assert_int_equal(restart(&n, false), STATUS_OK);
        assert_int_equal(row_format(&n), 1); /* Reading changes nothing. */
        n.fault = (struct fault){.delay = (int)(turn / TRIES), .repeat = INT_MAX};
        failed = log_resume(&n.log, &n.state) != STATUS_OK || append(&n, RECORDS + 1) != STATUS_OK;
        assert_int_equal(restart(&n, true), STATUS_OK);
        uint64_t last = last_index(&n);
        assert_in_range(last, failed ? RECORDS : RECORDS + 1, RECORDS + 1);
        assert_int_equal(append(&n, last + 1), STATUS_OK);
        assert_int_equal(restart(&n, true), STATUS_OK);
        assert_int_equal(last_index(&n), last + 1);
        assert_int_equal(row_format(&n), 2);
        assert_false(
            log_is_uncertain(&n.log) || n.state.is_uncertain || log_bad_copies(&n.log) > 0);
        remove_node(&n);
    }
}

static void garbage_in_the_older_layout_is_damage(void **state)
{
    (void)state;
    static struct node n;
    make_node(&n, 1);
    put_block(&n, make_older(&n), garbage);
    assert_int_equal(restart(&n, false), STATUS_CORRUPT);
    remove_node(&n);
}

static void a_layout_of_a_newer_version_is_not_called_damage(void **state)
{
    (void)state;
    static struct node n;
    make_node(&n, 1);
    put_row(&n, 3, n.files.filled);
    assert_int_equal(restart(&n, false), STATUS_UNIMPLEMENTED);
    remove_node(&n);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_uncertain_log_takes_no_write_before_the_uncertainty_is_noted),
        cmocka_unit_test(no_crash_makes_a_node_forget_its_uncertainty),
        cmocka_unit_test(no_crash_in_the_change_of_the_layout_loses_a_record),
        cmocka_unit_test(garbage_in_the_older_layout_is_damage),
        cmocka_unit_test(a_layout_of_a_newer_version_is_not_called_damage),
    };
    return cmocka_run_group_tests_name("storage/log_start", tests, NULL, NULL);
}
