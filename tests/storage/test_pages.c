/* Reading ahead: which pages the kernel is asked for. */
#include "base/integer.h"
#include "storage/env.h"
#include "tests/lib/test.h"
#include "tests/lib/tmpdir.h"

#include <fcntl.h>

enum { ROWS = 3000, KEY_SIZE = 300, PAGES_MAX = 4096 }; /* Long keys give several levels. */

static bool asked[PAGES_MAX];
static size_t page_size;

/* Takes the place of the C library's. */
int posix_fadvise(int fd, off_t offset, off_t len, int advise)
{
    (void)fd;
    assert_int_equal(advise, POSIX_FADV_WILLNEED);
    for (size_t at = (size_t)offset; at < (size_t)(offset + len); at += page_size) {
        assert_true(at / page_size < PAGES_MAX);
        asked[at / page_size] = true;
    }
    return 0;
}

static struct bytes key_of(uint64_t number, uint8_t key[KEY_SIZE])
{
    memset(key, 0, KEY_SIZE);
    put_u64_be(key, number);
    return bytes_of(key, KEY_SIZE);
}

static void assert_reads_ahead(struct txn *txn, struct env_table table, uint64_t from, uint64_t to)
{
    bool needed[PAGES_MAX] = {false};
    uint8_t keys[2][KEY_SIZE];
    struct bytes value = {0};
    for (uint64_t i = from; i < to; i++) {
        assert_true(txn_get(txn, table, key_of(i, keys[0]), &value));
        needed[pages_u64(value.data - (uintptr_t)value.data % page_size)] = true;
    }
    memset(asked, 0, sizeof asked);
    txn_read_ahead(
        txn, "rows", key_of(from, keys[0]), to < ROWS ? key_of(to, keys[1]) : bytes_of(NULL, 0));
    assert_memory_equal(asked, needed, sizeof asked);
}

static void exactly_the_leaves_of_a_range_are_read_ahead(void **state)
{
    struct tmpdir dir;
    struct env env;
    struct env_table table;
    struct txn txn;
    uint8_t key[KEY_SIZE];
    const struct env_options options = {.map_size = 64 << 20, .tables_max = 1};
    (void)state;
    tmpdir_make(&dir);
    assert_int_equal(env_open(&env, dir.path, &options, NULL), STATUS_OK);
    assert_int_equal(env_table(&env, "rows", &table, NULL), STATUS_OK);
    page_size = env.page_size;
    txn_begin_write(&txn, &env);
    for (uint64_t i = 0; i < ROWS; i++) {
        txn_put(&txn, table, key_of(i * 1237 % ROWS, key), bytes_of("row", 3));
    }
    assert_int_equal(txn_commit(&txn), STATUS_OK);
    txn_begin_read(&txn, &env);
    for (uint64_t from = 0; from < ROWS; from += 97) {
        assert_reads_ahead(&txn, table, from, from + 1);
        assert_reads_ahead(&txn, table, from, (from + ROWS) / 2);
        assert_reads_ahead(&txn, table, from, ROWS);
    }
    txn_abort(&txn);
    env_close(&env);
    tmpdir_remove(&dir);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(exactly_the_leaves_of_a_range_are_read_ahead),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
