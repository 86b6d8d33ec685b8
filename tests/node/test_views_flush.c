/* The flush of the views on the pool. test_commits.c tries when the group asks for it. */
#include "node/upkeep/views_flush.h"
#include "tests/lib/solo.h"
#include "tests/lib/test.h"

static struct fixture {
    struct solo solo;
    uv_loop_t loop;
    struct pool pool;
} f;

static int set_up(void **state)
{
    (void)state;
    solo_open(&f.solo, 1);
    assert_int_equal(uv_loop_init(&f.loop), 0);
    pool_init(&f.pool, &f.loop);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    assert_int_equal(uv_loop_close(&f.loop), 0);
    solo_close(&f.solo);
    return 0;
}

static void flush(void)
{
    struct views_flush views_flush = {0};
    views_flush_begin(&views_flush, &f.pool, f.solo.group);
    assert_int_equal(uv_run(&f.loop, UV_RUN_DEFAULT), 0);
}

static void a_flush_marks_the_views_as_flushed(void **state)
{
    (void)state;
    assert_false(views_are_flushed(&f.solo.journal.views));
    flush();
    assert_true(views_are_flushed(&f.solo.journal.views));
}

static int fail_flush(void *arg, enum env_op op)
{
    (void)arg;
    return op == ENV_OP_SYNC ? STATUS_IO : STATUS_OK;
}

static void a_flush_that_fails_is_damage(void **state)
{
    (void)state;
    f.solo.journal.views.env.options.fault = fail_flush;
    flush();
    assert_false(views_are_flushed(&f.solo.journal.views));
    assert_true(journal_is_damaged(&f.solo.journal));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(a_flush_marks_the_views_as_flushed),
        TEST_WITH_FIXTURE(a_flush_that_fails_is_damage),
    };
    return cmocka_run_group_tests_name("node/views_flush", tests, NULL, NULL);
}
