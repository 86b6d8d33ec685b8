/* Tables with checksums: any bit of a row may flip, and no read is wrong. */
#include "base/integer.h"
#include "journal/facts/checked.h"
#include "tests/lib/test.h"
#include "tests/lib/tmpdir.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum {
    GROUPS = 100, /* Some pages of LMDB. */
    MEMBERS = 6,
    GROUP_SIZE = 8,
    KEY_SIZE = GROUP_SIZE + 8,
    VALUE_SIZE = 12,
    ROW_SIZE = KEY_SIZE + VALUE_SIZE + 4,
    BITS = 8,
};

struct fixture {
    struct tmpdir dir;
    struct env env;
    struct checked_table table;
    atomic_bool damaged;
    int fd;
};

struct key {
    uint8_t bytes[KEY_SIZE];
};

/* Groups have every other number, so that a flipped bit may make a key of a group that is not. */
static struct key key_of(uint64_t group, uint64_t member)
{
    struct key key;
    put_u64_be(key.bytes, group * 2);
    put_u64_be(key.bytes + GROUP_SIZE, member * 2);
    return key;
}

static struct bytes key_bytes(const struct key *key)
{
    return bytes_of(key->bytes, KEY_SIZE);
}

static void value_of(uint64_t group, uint64_t member, uint8_t value[VALUE_SIZE])
{
    memset(value, 0xA5, VALUE_SIZE);
    put_u64_be(value, group * MEMBERS + member);
}

static int set_up(void **state)
{
    static struct fixture f;
    const struct env_options options = {.map_size = 1 << 20, .tables_max = 1};
    struct txn txn;
    tmpdir_make(&f.dir);
    f.damaged = false;
    assert_int_equal(env_open(&f.env, f.dir.path, &options, NULL), STATUS_OK);
    assert_int_equal(checked_open(&f.table, &f.env, "rows", &f.damaged, NULL), STATUS_OK);
    txn_begin_write(&txn, &f.env);
    for (uint64_t i = 0; i < (uint64_t)GROUPS * MEMBERS; i++) {
        struct key key = key_of(i / MEMBERS, i % MEMBERS);
        uint8_t value[VALUE_SIZE];
        value_of(i / MEMBERS, i % MEMBERS, value);
        checked_put(&txn, f.table, key_bytes(&key), bytes_of(value, sizeof value));
    }
    assert_int_equal(txn_commit(&txn), STATUS_OK);
    f.fd = open(tmpdir_path(&f.dir, "data.mdb"), O_RDWR | O_CLOEXEC);
    assert_true(f.fd >= 0);
    *state = &f;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;
    (void)close(f->fd);
    env_close(&f->env);
    tmpdir_remove(&f->dir);
    return 0;
}

/* ---- damage ---- */

/* Where the row stands in the file: LMDB keeps its value right behind the key. */
static off_t find_row(struct fixture *f, uint64_t group, uint64_t member)
{
    struct stat st;
    assert_int_equal(fstat(f->fd, &st), 0);
    uint8_t *content = malloc((size_t)st.st_size);
    assert_non_null(content);
    assert_int_equal(pread(f->fd, content, (size_t)st.st_size, 0), st.st_size);

    uint8_t row[KEY_SIZE + VALUE_SIZE];
    struct key key = key_of(group, member);
    memcpy(row, key.bytes, KEY_SIZE);
    value_of(group, member, row + KEY_SIZE);
    uint8_t *at = memmem(content, (size_t)st.st_size, row, sizeof row);
    assert_non_null(at);
    off_t offset = at - content;
    free(content);
    return offset;
}

/* The map of an open environment shows it at once. */
static void flip(struct fixture *f, off_t row, unsigned bit)
{
    uint8_t byte;
    off_t at = row + bit / BITS;
    assert_int_equal(pread(f->fd, &byte, 1, at), 1);
    byte ^= (uint8_t)(1U << bit % BITS);
    assert_int_equal(pwrite(f->fd, &byte, 1, at), 1);
}

/* ---- reading ---- */

/* Reads the row by its key. True if that found damage; otherwise it is as it was written. */
static bool get_finds_damage(struct fixture *f, uint64_t group, uint64_t member)
{
    struct txn txn;
    struct bytes value = {0};
    uint8_t expected[VALUE_SIZE];
    struct key key = key_of(group, member);
    value_of(group, member, expected);
    f->damaged = false;
    txn_begin_read(&txn, &f->env);
    bool found = checked_get(&txn, f->table, key_bytes(&key), &value);
    if (txn.status == STATUS_OK) {
        assert_true(found && bytes_equal(value, bytes_of(expected, sizeof expected)));
    } else {
        assert_int_equal(txn.status, STATUS_VIEWS_DAMAGED);
        assert_false(found);
    }
    assert_int_equal(f->damaged, txn.status != STATUS_OK);
    txn_abort(&txn);
    return f->damaged;
}

/* Reads the group. True if that found damage; otherwise all its rows are there. */
static bool walk_finds_damage(struct fixture *f, uint64_t group)
{
    struct txn txn;
    struct checked_walk walk;
    struct bytes key;
    struct bytes value;
    struct key from = key_of(group, 0);
    uint64_t count = 0;
    txn_begin_read(&txn, &f->env);
    checked_walk_open(&walk, &txn, f->table, key_bytes(&from), GROUP_SIZE);
    while (checked_walk_next(&walk, &key, &value)) {
        uint8_t expected[VALUE_SIZE];
        value_of(group, count++, expected);
        assert_true(bytes_equal(value, bytes_of(expected, sizeof expected)));
    }
    checked_walk_close(&walk);
    bool damaged = txn.status == STATUS_VIEWS_DAMAGED;
    assert_true(damaged || count == MEMBERS);
    txn_abort(&txn);
    return damaged;
}

/* ---- tests ---- */

static void what_is_written_is_read(void **state)
{
    struct fixture *f = *state;
    for (uint64_t group = 0; group < GROUPS; group++) {
        assert_false(walk_finds_damage(f, group));
        for (uint64_t member = 0; member < MEMBERS; member++) {
            assert_false(get_finds_damage(f, group, member));
        }
    }
    assert_false(f->damaged);
}

static void any_flipped_bit_of_a_row_is_found(void **state)
{
    struct fixture *f = *state;
    for (uint64_t group = 0; group < GROUPS; group += 9) {
        uint64_t member = group % MEMBERS;
        off_t row = find_row(f, group, member);
        for (unsigned bit = 0; bit < ROW_SIZE * BITS; bit++) {
            flip(f, row, bit);
            assert_true(get_finds_damage(f, group, member));
            assert_true(walk_finds_damage(f, group));
            flip(f, row, bit);
        }
        assert_false(get_finds_damage(f, group, member));
    }
}

/* A damaged key may lead the search for its neighbours astray. */
static void no_row_is_hidden_by_the_damage_of_another(void **state)
{
    struct fixture *f = *state;
    enum { DAMAGED_GROUP = GROUPS / 2 };
    off_t row = find_row(f, DAMAGED_GROUP, 3);
    for (unsigned bit = 0; bit < KEY_SIZE * BITS; bit += 5) {
        flip(f, row, bit);
        for (uint64_t group = 0; group < GROUPS; group++) {
            (void)walk_finds_damage(f, group);
            for (uint64_t member = 0; member < MEMBERS; member++) {
                (void)get_finds_damage(f, group, member);
            }
        }
        flip(f, row, bit);
    }
}

static void a_missing_row_is_no_damage(void **state)
{
    struct fixture *f = *state;
    struct txn txn;
    struct bytes value;
    txn_begin_read(&txn, &f->env);
    for (uint64_t i = 0; i <= (uint64_t)GROUPS * 2; i++) {
        uint8_t key[GROUP_SIZE];
        put_u64_be(key, i);
        assert_false(checked_get(&txn, f->table, bytes_of(key, sizeof key), &value));
    }
    assert_int_equal(txn.status, STATUS_OK);
    assert_false(f->damaged);
    txn_abort(&txn);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(what_is_written_is_read),
        TEST_WITH_FIXTURE(any_flipped_bit_of_a_row_is_found),
        TEST_WITH_FIXTURE(no_row_is_hidden_by_the_damage_of_another),
        TEST_WITH_FIXTURE(a_missing_row_is_no_damage),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
