/* Verdicts are read as they were given, whatever their events have in common. */
#include "base/integer.h"
#include "journal/verdicts.h"
#include "tests/lib/test.h"
#include "tests/lib/tmpdir.h"

#include <string.h>

enum { EVENTS_MAX = 1000, ARENA_LIMIT = 1 << 20 };

struct fixture {
    struct tmpdir dir;
    struct env env;
    struct checked_table table;
    atomic_bool damaged;
    struct arena arena;
};

static int set_up(void **state)
{
    static struct fixture f;
    const struct env_options options = {.map_size = 1 << 20, .tables_max = 1};
    tmpdir_make(&f.dir);
    f.damaged = false;
    arena_init(&f.arena, ARENA_LIMIT);
    assert_int_equal(env_open(&f.env, f.dir.path, &options, NULL), STATUS_OK);
    assert_int_equal(checked_open(&f.table, &f.env, "verdicts", &f.damaged, NULL), STATUS_OK);
    *state = &f;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;
    arena_reset(&f->arena);
    env_close(&f->env);
    tmpdir_remove(&f->dir);
    return 0;
}

/* Events of the same letter have the same verdict. */
static struct verdict verdict_of(const char *letters, struct event_verdict *events)
{
    struct verdict verdict = {.outcome = VERDICT_ACCEPTED, .school = 7, .school_index = 3};
    memset(verdict.school_chain, 0x5a, SHA256_SIZE);
    verdict.events = events;
    verdict.count = strlen(letters);
    for (size_t i = 0; i < verdict.count; i++) {
        events[i] = (struct event_verdict){
            .timeliness = letters[i] == 'c' ? 2 : 1,
            .due_at_ms = letters[i] == 'b' ? 1000 : 0,
            .warnings = letters[i] == 'd',
        };
    }
    return verdict;
}

static void assert_kept(struct fixture *f, uint64_t index, const char *letters)
{
    struct event_verdict events[EVENTS_MAX];
    const struct verdict written = verdict_of(letters, events);
    struct verdict read;
    struct txn txn;
    uint8_t a[SHA256_SIZE];
    uint8_t b[SHA256_SIZE];
    txn_begin_write(&txn, &f->env);
    verdicts_add(&txn, f->table, index, &written, &(struct verdicts_draft){0}, &f->arena);
    assert_int_equal(txn_commit(&txn), STATUS_OK);
    txn_begin_read(&txn, &f->env);
    assert_true(verdicts_get(&txn, f->table, index, &f->arena, &read));
    txn_abort(&txn);
    verdict_hash(&written, a);
    verdict_hash(&read, b);
    assert_memory_equal(a, b, sizeof a);
    assert_int_equal(read.count, written.count);
}

static void each_event_keeps_its_verdict(void **state)
{
    static char thousand[EVENTS_MAX + 1];
    static const char *const letters[] = {"", "a", "aaaa", "aab", "abba", "abcd", "aabaacaad"};
    for (size_t i = 0; i < sizeof letters / sizeof *letters; i++) {
        assert_kept(*state, i + 1, letters[i]);
    }
    memset(thousand, 'a', EVENTS_MAX);
    assert_kept(*state, 100, thousand);
    for (size_t i = 0; i < EVENTS_MAX; i += 2) {
        thousand[i] = 'b';
    }
    assert_kept(*state, 101, thousand);
}

static void a_row_that_is_no_verdict_is_damaged(void **state)
{
    struct fixture *f = *state;
    static const char *const rows[] = {"", "\x01", "\x02xx", "\x02xx\x08\x01"};
    for (uint64_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        uint8_t key[8];
        struct verdict verdict;
        struct txn txn;
        put_u64_be(key, i + 1);
        txn_begin_write(&txn, &f->env);
        checked_put(&txn, f->table, bytes_of(key, sizeof key), bytes_of(rows[i], strlen(rows[i])));
        assert_false(verdicts_get(&txn, f->table, i + 1, &f->arena, &verdict));
        assert_int_equal(txn.status, STATUS_VIEWS_DAMAGED);
        txn_abort(&txn);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(each_event_keeps_its_verdict, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_row_that_is_no_verdict_is_damaged, set_up, tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
