/* LMDB databases, and transactions that remember their first failure. */
#include "base/integer.h"
#include "storage/env.h"
#include "tests/lib/fault.h"
#include "tests/lib/random.h"
#include "tests/lib/test.h"
#include "tests/lib/tmpdir.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

enum { AHEAD = 64 << 10 };

/* All tests run twice: the second time the file is written through the map. */
static uint64_t ahead;

struct fixture {
    struct tmpdir dir;
    struct fault fault;
    struct env env;
    struct env_table table;
    struct env_table other;
};

static struct env_options options_of(struct fixture *f)
{
    return (struct env_options){
        .map_size = 1 << 20,
        .tables_max = ENV_TABLES_KEPT + 1,
        .ahead = ahead,
        .fault = fault_on_env_op,
        .fault_arg = &f->fault,
    };
}

static int set_up(void **state)
{
    static struct fixture f;
    f = (struct fixture){0};
    tmpdir_make(&f.dir);
    struct env_options options = options_of(&f);
    assert_int_equal(env_open(&f.env, f.dir.path, &options, NULL), STATUS_OK);
    assert_int_equal(env_table(&f.env, "table", &f.table, NULL), STATUS_OK);
    assert_int_equal(env_table(&f.env, "other", &f.other, NULL), STATUS_OK);
    *state = &f;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;
    env_close(&f->env);
    env_close(&f->env);
    tmpdir_remove(&f->dir);
    return 0;
}

static struct bytes text(const char *s)
{
    return bytes_of(s, strlen(s));
}

static void put(struct fixture *f, const char *key, const char *value)
{
    struct txn txn;
    txn_begin_write(&txn, &f->env);
    txn_put(&txn, f->table, text(key), text(value));
    assert_int_equal(txn_commit(&txn), STATUS_OK);
}

static bool holds(struct fixture *f, const char *key, const char *expected)
{
    struct txn txn;
    struct bytes value;
    txn_begin_read(&txn, &f->env);
    bool found = txn_get(&txn, f->table, text(key), &value) && bytes_equal(value, text(expected));
    txn_abort(&txn);
    return found;
}

static void what_is_committed_is_read_and_what_is_aborted_is_not(void **state)
{
    struct fixture *f = *state;
    struct txn txn;
    put(f, "a", "1");
    txn_begin_write(&txn, &f->env);
    txn_put(&txn, f->table, text("a"), text("2"));
    txn_put(&txn, f->table, text("b"), text("2"));
    txn_abort(&txn);
    assert_true(holds(f, "a", "1"));
    assert_false(holds(f, "b", "2"));
    put(f, "a", "3");
    assert_true(holds(f, "a", "3"));
}

static void a_reader_keeps_what_it_began_with(void **state)
{
    struct fixture *f = *state;
    struct txn reader;
    struct bytes value;
    put(f, "a", "1");
    txn_begin_read(&reader, &f->env);
    put(f, "a", "2");
    assert_true(txn_get(&reader, f->table, text("a"), &value));
    assert_true(bytes_equal(value, text("1")));
    txn_abort(&reader);
}

static void after_the_first_failure_nothing_more_is_done(void **state)
{
    struct fixture *f = *state;
    struct txn txn;
    struct bytes value;
    put(f, "a", "1");
    txn_begin_write(&txn, &f->env);
    txn_fail(&txn, STATUS_CORRUPT);
    txn_fail(&txn, STATUS_IO);
    f->fault = (struct fault){.repeat = 9};
    txn_put(&txn, f->table, text("a"), text("2"));
    txn_delete(&txn, f->table, text("a"));
    txn_clear(&txn, f->table);
    assert_null(txn_append_room(&txn, f->table, text("z"), 1));
    assert_false(txn_get(&txn, f->table, text("a"), &value));
    assert_int_equal(txn_count(&txn, f->table), 0);
    assert_int_equal(txn_commit(&txn), STATUS_CORRUPT);
    assert_int_equal(f->fault.hits, 0);
    f->fault = (struct fault){0};
    assert_true(holds(f, "a", "1"));
}

static void a_value_written_in_place_replaces_the_earlier_one(void **state)
{
    struct fixture *f = *state;
    struct txn txn;
    put(f, "a", "1");
    txn_begin_write(&txn, &f->env);
    uint8_t *room = txn_put_room(&txn, f->table, text("a"), 2);
    assert_non_null(room);
    room[0] = '2';
    room[1] = '3';
    assert_int_equal(txn_commit(&txn), STATUS_OK);
    assert_true(holds(f, "a", "23"));
}

static void appending_out_of_order_is_refused(void **state)
{
    struct fixture *f = *state;
    struct txn txn;
    put(f, "b", "1");
    txn_begin_write(&txn, &f->env);
    txn_append(&txn, f->table, text("a"), text("2"));
    assert_int_equal(txn_commit(&txn), STATUS_EXISTS);
    txn_begin_write(&txn, &f->env);
    uint8_t *room = txn_append_room(&txn, f->table, text("c"), 1);
    assert_non_null(room);
    *room = '3';
    assert_int_equal(txn_commit(&txn), STATUS_OK);
    assert_true(holds(f, "c", "3"));
}

static void deleting_what_is_not_there_is_no_failure(void **state)
{
    struct fixture *f = *state;
    struct txn txn;
    put(f, "a", "1");
    txn_begin_write(&txn, &f->env);
    txn_delete(&txn, f->table, text("x"));
    txn_delete(&txn, f->table, text("a"));
    assert_int_equal(txn_commit(&txn), STATUS_OK);
    assert_false(holds(f, "a", "1"));
}

static void clearing_a_table_leaves_the_others(void **state)
{
    struct fixture *f = *state;
    struct txn txn;
    put(f, "a", "1");
    txn_begin_write(&txn, &f->env);
    txn_put(&txn, f->other, text("a"), text("1"));
    txn_clear(&txn, f->table);
    assert_int_equal(txn_count(&txn, f->table), 0);
    assert_int_equal(txn_count(&txn, f->other), 1);
    assert_int_equal(txn_commit(&txn), STATUS_OK);
    assert_false(holds(f, "a", "1"));
}

static void a_cursor_walks_in_key_order_and_deletes_on_its_way(void **state)
{
    struct fixture *f = *state;
    struct txn txn;
    struct cursor cursor;
    struct bytes key;
    struct bytes value;
    static const char *const keys[] = {"d", "a", "c", "b"};
    for (int i = 0; i < 4; i++) {
        put(f, keys[i], keys[i]);
    }
    txn_begin_write(&txn, &f->env);
    cursor_open(&cursor, &txn, f->table);
    assert_true(cursor_last(&cursor, &key, &value));
    assert_true(bytes_equal(key, text("d")));
    assert_true(cursor_previous(&cursor, &key, &value));
    assert_true(bytes_equal(key, text("c")));
    assert_true(cursor_seek(&cursor, text("aa"), &key, &value));
    assert_true(bytes_equal(key, text("b")));
    cursor_delete(&cursor);
    assert_true(cursor_next(&cursor, &key, &value));
    assert_true(bytes_equal(key, text("c")));
    assert_true(bytes_equal(value, text("c")));
    assert_true(cursor_next(&cursor, &key, &value));
    assert_false(cursor_next(&cursor, &key, &value));
    assert_false(cursor_seek(&cursor, text("e"), &key, &value));
    cursor_close(&cursor);
    cursor_close(&cursor);
    assert_int_equal(txn_commit(&txn), STATUS_OK);
    assert_false(holds(f, "b", "b"));
    assert_true(holds(f, "c", "c"));
}

static void a_full_map_says_so_and_keeps_what_it_had(void **state)
{
    struct fixture *f = *state;
    static const uint8_t page[4096];
    int status = STATUS_OK;
    uint64_t kept = 0;
    while (status == STATUS_OK) {
        struct txn txn;
        uint8_t key[] = {(uint8_t)(kept >> 8), (uint8_t)kept};
        txn_begin_write(&txn, &f->env);
        txn_append(&txn, f->table, bytes_of(key, sizeof key), bytes_of(page, sizeof page));
        status = txn_commit(&txn);
        kept += status == STATUS_OK;
    }
    assert_int_equal(status, STATUS_MAP_FULL);
    struct txn txn;
    txn_begin_read(&txn, &f->env);
    assert_int_equal(txn_count(&txn, f->table), kept);
    txn_abort(&txn);
    assert_true(env_used(&f->env) <= 1 << 20);
}

/* Fails the first operation, then the second, and so on, until a run has no failure. */
static void any_single_fault_leaves_what_was_committed(void **state)
{
    struct fixture *f = *state;
    int status = STATUS_IO;
    put(f, "a", "1");
    for (int delay = 0; status != STATUS_OK; delay++) {
        assert_in_range(delay, 0, 6);
        f->fault = (struct fault){.delay = delay, .repeat = 1};
        struct txn txn;
        txn_begin_write(&txn, &f->env);
        txn_put(&txn, f->table, text("a"), text("2"));
        txn_put(&txn, f->table, text("b"), text("2"));
        txn_delete(&txn, f->table, text("c"));
        txn_clear(&txn, f->other);
        status = txn_commit(&txn);
        bool failed = f->fault.hits > 0;
        f->fault = (struct fault){0};
        assert_int_equal(status, failed ? STATUS_IO : STATUS_OK);
        assert_true(holds(f, "a", failed ? "1" : "2"));
        assert_int_equal(holds(f, "b", "2"), !failed);
    }
}

static void what_was_written_is_there_when_opened_again(void **state)
{
    struct fixture *f = *state;
    put(f, "a", "1");
    env_close(&f->env);
    struct env_options options = options_of(f);
    options.tables_exist = true;
    assert_int_equal(env_open(&f->env, f->dir.path, &options, NULL), STATUS_OK);
    struct env_table missing;
    struct error err;
    assert_int_equal(env_table(&f->env, "table", &f->table, NULL), STATUS_OK);
    assert_int_equal(env_table(&f->env, "missing", &missing, &err), STATUS_NOT_FOUND);
    assert_true(holds(f, "a", "1"));
}

static void what_is_no_database_is_called_corrupt(void **state)
{
    struct fixture *f = *state;
    env_close(&f->env);
    int fd = open(tmpdir_path(&f->dir, "data.mdb"), O_WRONLY | O_CLOEXEC);
    static const uint8_t zeros[8192];
    assert_int_equal(pwrite(fd, zeros, sizeof zeros, 0), sizeof zeros);
    assert_int_equal(close(fd), 0);
    struct env_options options = options_of(f);
    struct error err;
    assert_int_equal(env_open(&f->env, f->dir.path, &options, &err), STATUS_CORRUPT);
    assert_null(f->env.mdb);
}

static off_t size_of_file(struct fixture *f)
{
    struct stat st;
    assert_int_equal(stat(tmpdir_path(&f->dir, "data.mdb"), &st), 0);
    return st.st_size;
}

static int reopen(struct fixture *f, struct error *err)
{
    struct env_options options = options_of(f);
    env_close(&f->env);
    return env_open(&f->env, f->dir.path, &options, err);
}

/* Reading the missing pages would end the process with SIGBUS. */
static void a_file_that_is_cut_short_anywhere_is_called_corrupt_and_left_as_it_is(void **state)
{
    static const off_t page = 4096;
    static const uint8_t rows = 100;
    struct fixture *f = *state;
    struct txn txn;
    static const uint8_t value[1024];
    txn_begin_write(&txn, &f->env);
    for (uint8_t i = 0; i < rows; i++) {
        txn_append(&txn, f->table, bytes_of(&i, 1), bytes_of(value, sizeof value));
    }
    assert_int_equal(txn_commit(&txn), STATUS_OK);
    off_t whole = (off_t)env_used(&f->env);
    assert_true(whole > rows / 4 * page && whole <= size_of_file(f));
    for (off_t cut = whole - 1; cut > 2 * page; cut -= page - 1) {
        struct error err;
        assert_int_equal(truncate(tmpdir_path(&f->dir, "data.mdb"), cut), 0);
        assert_int_equal(reopen(f, &err), STATUS_CORRUPT);
        assert_non_null(strstr(err.text, "cut short"));
        assert_int_equal(size_of_file(f), cut);
    }
}

/* LMDB does not write a page that was taken and freed in one transaction, not even the last one. */
static void pages_that_were_never_written_are_not_missing(void **state)
{
    static const uint8_t rows = 10;
    struct fixture *f = *state;
    static const uint8_t value[4 * 4096];
    for (int round = 0; round < 2; round++) {
        struct txn txn;
        txn_begin_write(&txn, &f->env);
        for (uint8_t i = 1; i < rows; i++) {
            txn_put(&txn, f->table, bytes_of(&i, 1), bytes_of(value, sizeof value / (1U + i % 2)));
        }
        for (uint8_t i = 1; i < rows; i++) {
            txn_delete(&txn, f->table, bytes_of(&i, 1));
        }
        assert_int_equal(txn_commit(&txn), STATUS_OK);
    }
    if (!f->env.reserve.is_mapped) {
        assert_true((uint64_t)size_of_file(f) < env_used(&f->env));
    }
    assert_int_equal(reopen(f, NULL), STATUS_OK);
    assert_int_equal(env_table(&f->env, "table", &f->table, NULL), STATUS_OK);
    put(f, "a", "1");
    assert_int_equal(reopen(f, NULL), STATUS_OK);
    assert_int_equal(env_table(&f->env, "table", &f->table, NULL), STATUS_OK);
    assert_true(holds(f, "a", "1"));
}

static void a_flush_that_fails_is_reported(void **state)
{
    struct fixture *f = *state;
    assert_int_equal(env_sync(&f->env), STATUS_OK);
    f->fault = (struct fault){.repeat = 1};
    assert_int_equal(env_sync(&f->env), STATUS_IO);
}

static void directories_on_the_way_are_made(void **state)
{
    struct fixture *f = *state;
    struct env deep;
    struct env_options options = options_of(f);
    options.sync = true;
    assert_int_equal(env_open(&deep, tmpdir_path(&f->dir, "x/y/z/"), &options, NULL), STATUS_OK);
    env_close(&deep);
    assert_int_equal(access(tmpdir_path(&f->dir, "x/y/z/data.mdb"), F_OK), 0);
    struct error err;
    assert_int_equal(
        env_open(&deep, tmpdir_path(&f->dir, "data.mdb/x"), &options, &err), STATUS_IO);
    assert_non_null(strstr(err.text, "data.mdb"));
}

/* LMDB itself gives such a file the size of the map. Whoever copies it would copy all that. */
static void a_file_that_is_written_through_the_map_grows_as_it_is_used(void **state)
{
    struct fixture *f = *state;
    if (!f->env.reserve.is_mapped) {
        return;
    }
    put(f, "a", "1");
    off_t size = size_of_file(f);
    assert_in_range(size, env_used(&f->env) + AHEAD / 2, env_used(&f->env) + AHEAD);
    assert_int_equal(reopen(f, NULL), STATUS_OK);
    assert_int_equal(size_of_file(f), size);

    /* As after a start that failed when LMDB had opened the file. */
    env_close(&f->env);
    assert_int_equal(truncate(tmpdir_path(&f->dir, "data.mdb"), 1 << 20), 0);
    assert_int_equal(reopen(f, NULL), STATUS_OK);
    assert_int_equal(size_of_file(f), env_used(&f->env) + AHEAD);
}

/* Older versions and the tools of LMDB read the same files. */
static void keys_have_the_order_of_lmdb(void **state)
{
    enum { KEY_MAX = 26, MAIN_TABLE = 1 };
    struct fixture *f = *state;
    struct random_stream random = {.state = 1};
    struct txn txn;
    txn_begin_read(&txn, &f->env);
    for (unsigned i = 0; i < 100000; i++) {
        uint8_t bytes[2][KEY_MAX] = {0};
        MDB_val keys[2];
        for (size_t k = 0; k < 2; k++) {
            bytes[k][random_below(&random, KEY_MAX)] = (uint8_t)random_below(&random, 256);
            keys[k] = (MDB_val){.mv_size = 1 + random_below(&random, KEY_MAX), .mv_data = bytes[k]};
        }
        int ours = mdb_cmp(txn.mdb, f->table.dbi, &keys[0], &keys[1]);
        int usual = mdb_cmp(txn.mdb, MAIN_TABLE, &keys[0], &keys[1]);
        assert_true((ours < 0) == (usual < 0) && (ours > 0) == (usual > 0));
    }
    txn_abort(&txn);
}

/* Pages are split and joined under the cursors that wait in other regions. Long keys make the tree
 * deep. */
static void regions_change_nothing_but_the_speed(void **state)
{
    enum { KEYS = 300, KEY_SIZE = 400, STEPS = 200000, IN_TXN = 3000 };
    struct fixture *f = *state;
    struct random_stream random = {.state = 2};
    size_t sizes[KEYS + 1] = {0}; /* Of each value; 0: there is none. */
    uint8_t room[KEY_SIZE] = {0};
    const struct bytes key = bytes_of(room, sizeof room);
    struct txn txn;
    txn_begin_write(&txn, &f->env);
    for (unsigned step = 1; step <= STEPS; step++) {
        struct env_table table = {
            .dbi = f->table.dbi, .region = random_below(&random, ENV_REGIONS)};
        unsigned number = random_below(&random, KEYS);
        put_u64_be(room, number);
        sizes[number] = random_below(&random, 4) == 0 ? 0 : 1 + random_below(&random, 100);
        if (sizes[number] > 0) {
            txn_put(&txn, table, key, bytes_of(room, sizes[number]));
        } else {
            txn_delete(&txn, table, key);
        }
        table.region = random_below(&random, ENV_REGIONS);
        number = random_below(&random, KEYS);
        put_u64_be(room, number);
        while (number < KEYS && sizes[number] == 0) {
            number++;
        }
        struct cursor cursor;
        struct bytes found;
        struct bytes value = {0};
        cursor_open(&cursor, &txn, table);
        assert_int_equal(
            cursor_seek(&cursor, key, &found, &value) ? get_u64_be(found.data) : KEYS, number);
        assert_int_equal(value.size, sizes[number]);
        cursor_close(&cursor);
        if (step % IN_TXN == 0) {
            txn_abort(&txn);
            memset(sizes, 0, sizeof sizes);
            txn_begin_write(&txn, &f->env);
        }
    }
    assert_int_equal(txn_commit(&txn), STATUS_OK);
}

/* Gives the key at which a new cursor of this table and region stands; 0: at none. */
static uint8_t stands_at(struct txn *txn, struct env_table table)
{
    struct cursor cursor;
    MDB_val key, value;
    cursor_open(&cursor, txn, table);
    bool is_placed = mdb_cursor_get(cursor.mdb, &key, &value, MDB_GET_CURRENT) == MDB_SUCCESS;
    cursor_close(&cursor);
    return is_placed ? *(const uint8_t *)key.mv_data : 0;
}

/* A cursor that is lost makes each search begin at the root, and nothing else would show it. */
static void no_table_or_region_takes_the_cursor_of_another(void **state)
{
    enum { TABLES = ENV_TABLES_KEPT + 1, PLACES = TABLES * ENV_REGIONS };
    struct fixture *f = *state;
    struct env_table tables[TABLES] = {f->table, f->other};
    struct txn txn;
    for (unsigned i = 2; i < TABLES; i++) {
        const char name[] = {(char)('a' + i), '\0'};
        assert_int_equal(env_table(&f->env, name, &tables[i], NULL), STATUS_OK);
    }
    txn_begin_write(&txn, &f->env);
    for (uint8_t place = 1; place <= (uint8_t)PLACES; place++) {
        struct env_table table = {tables[(place - 1) / ENV_REGIONS].dbi, place % ENV_REGIONS};
        struct cursor cursor;
        struct bytes key, value;
        txn_put(&txn, table, bytes_of(&place, 1), bytes_of(&place, 1));
        cursor_open(&cursor, &txn, table);
        assert_true(cursor_seek(&cursor, bytes_of(&place, 1), &key, &value));
        cursor_close(&cursor);
    }
    for (uint8_t place = 1; place <= (uint8_t)PLACES; place++) {
        struct env_table table = {tables[(place - 1) / ENV_REGIONS].dbi, place % ENV_REGIONS};
        assert_int_equal(stands_at(&txn, table), place <= PLACES - ENV_REGIONS ? place : 0);
    }
    assert_int_equal(txn_commit(&txn), STATUS_OK);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(what_is_committed_is_read_and_what_is_aborted_is_not),
        TEST_WITH_FIXTURE(a_reader_keeps_what_it_began_with),
        TEST_WITH_FIXTURE(after_the_first_failure_nothing_more_is_done),
        TEST_WITH_FIXTURE(a_value_written_in_place_replaces_the_earlier_one),
        TEST_WITH_FIXTURE(appending_out_of_order_is_refused),
        TEST_WITH_FIXTURE(deleting_what_is_not_there_is_no_failure),
        TEST_WITH_FIXTURE(clearing_a_table_leaves_the_others),
        TEST_WITH_FIXTURE(a_cursor_walks_in_key_order_and_deletes_on_its_way),
        TEST_WITH_FIXTURE(a_full_map_says_so_and_keeps_what_it_had),
        TEST_WITH_FIXTURE(any_single_fault_leaves_what_was_committed),
        TEST_WITH_FIXTURE(what_was_written_is_there_when_opened_again),
        TEST_WITH_FIXTURE(what_is_no_database_is_called_corrupt),
        TEST_WITH_FIXTURE(a_file_that_is_cut_short_anywhere_is_called_corrupt_and_left_as_it_is),
        TEST_WITH_FIXTURE(pages_that_were_never_written_are_not_missing),
        TEST_WITH_FIXTURE(a_flush_that_fails_is_reported),
        TEST_WITH_FIXTURE(directories_on_the_way_are_made),
        TEST_WITH_FIXTURE(a_file_that_is_written_through_the_map_grows_as_it_is_used),
        TEST_WITH_FIXTURE(keys_have_the_order_of_lmdb),
        TEST_WITH_FIXTURE(regions_change_nothing_but_the_speed),
        TEST_WITH_FIXTURE(no_table_or_region_takes_the_cursor_of_another),
    };
    int failed = cmocka_run_group_tests_name("storage/env", tests, NULL, NULL);
    ahead = AHEAD;
    return failed + cmocka_run_group_tests_name("storage/env, mapped", tests, NULL, NULL);
}
