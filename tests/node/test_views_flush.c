/* When the views are calm, and when they are busy. The test is the clock. */
#include "node/upkeep/views_flush.h"
#include "tests/lib/test.h"
#include "tests/lib/tmpdir.h"

enum { SECOND = 1000, MINUTE = 60 * SECOND };

static struct fixture {
    struct tmpdir dir;
    uv_loop_t loop;
    struct pool pool;
    struct journal journal;
    struct views_flush views_flush;
    uint64_t now_ms;
} f;

/* Time passes, and a flush that is due comes to its end. */
static void pass(uint64_t ms)
{
    f.now_ms += ms;
    views_flush_look(&f.views_flush, &f.pool, f.now_ms);
    assert_int_equal(uv_run(&f.loop, UV_RUN_DEFAULT), 0);
}

static bool is_calm(void)
{
    return views_are_calm(&f.journal.views);
}

static int set_up(void **state)
{
    const struct journal_options options = {.map_size = 1 << 20};
    uint64_t index;
    (void)state;
    f = (struct fixture){.views_flush.journal = &f.journal};
    tmpdir_make(&f.dir);
    assert_int_equal(uv_loop_init(&f.loop), 0);
    pool_init(&f.pool, &f.loop);
    assert_int_equal(journal_open(&f.journal, f.dir.path, 1, &options, &index, NULL), STATUS_OK);
    pass(MINUTE);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    journal_close(&f.journal, true);
    assert_int_equal(uv_loop_close(&f.loop), 0);
    tmpdir_remove(&f.dir);
    return 0;
}

/* Only the commit that makes the views busy is a real one. */
static void commit(size_t entries, uint64_t took_ms)
{
    const struct apply_piece piece = {.count = entries, .commit_ms = took_ms};
    struct txn txn;
    if (is_calm() && atomic_load(&f.journal.views.hurries)) {
        journal_begin(&txn, &f.journal);
        assert_int_equal(journal_commit(&txn, &f.journal), STATUS_OK);
    }
    views_flush_note(&f.views_flush, &piece, f.now_ms);
}

/* Returns how many commits were calm, of at most 1,000. */
static unsigned calm_commits(uint64_t each_ms, size_t entries, uint64_t took_ms)
{
    unsigned count = 0;
    pass(MINUTE);
    for (; count < 1000 && is_calm(); count++) {
        pass(each_ms);
        commit(entries, took_ms);
    }
    return count;
}

static void teachers_leave_the_views_calm(void **state)
{
    (void)state;
    assert_int_equal(calm_commits(40, 1, 1), 1000);
    assert_int_equal(calm_commits(SECOND, 100, 5), 1000);
    assert_int_equal(calm_commits(SECOND, 1, SECOND), 1000);
}

static void writes_without_a_pause_make_them_busy_soon(void **state)
{
    (void)state;
    assert_in_range(calm_commits(1, 1, 1), 10, 20);                  /* One client. */
    assert_in_range(calm_commits(60, 1, 40), 2, 10);                 /* The same on a slow disk. */
    assert_in_range(calm_commits(50, 50, 1), 2, 10);                 /* Its follower. */
    assert_in_range(calm_commits(10, APPLY_PIECE_RECORDS, 1), 2, 3); /* A rebuild. */
}

static void they_are_calm_again_when_the_load_has_gone(void **state)
{
    (void)state;
    (void)calm_commits(1, 1, 1);
    for (unsigned ms = 0; ms < 2 * VIEWS_FLUSH_AFTER_MS; ms += 10) {
        pass(10);
        commit(1, 0);
        assert_false(is_calm());
    }
    pass(VIEWS_FLUSH_AFTER_MS - SECOND);
    commit(1, 0); /* A teacher who goes on writing does not put it off. */
    assert_false(is_calm());
    pass(SECOND);
    assert_true(is_calm());
}

static int fail_flush(void *arg, enum env_op op)
{
    (void)arg;
    return op == ENV_OP_SYNC ? STATUS_IO : STATUS_OK;
}

static void a_flush_that_fails_is_damage(void **state)
{
    (void)state;
    f.journal.views.env.options.fault = fail_flush;
    pass(VIEWS_FLUSH_AFTER_MS);
    assert_false(is_calm());
    assert_true(journal_is_damaged(&f.journal));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(teachers_leave_the_views_calm),
        TEST_WITH_FIXTURE(writes_without_a_pause_make_them_busy_soon),
        TEST_WITH_FIXTURE(they_are_calm_again_when_the_load_has_gone),
        TEST_WITH_FIXTURE(a_flush_that_fails_is_damage),
    };
    return cmocka_run_group_tests_name("node/calm", tests, NULL, NULL);
}
