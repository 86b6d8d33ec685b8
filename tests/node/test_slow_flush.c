#include "node/upkeep/slow_flush.h"
#include "tests/lib/test.h"

enum { BEGIN_MS = 1000000 };

static void a_flush_of_more_than_500_ms_is_logged(void **state)
{
    struct slow_flush flush = {0};
    (void)state;
    assert_int_equal(slow_flush_note(&flush, BEGIN_MS, SLOW_FLUSH_MS), 0);
    assert_int_equal(slow_flush_note(&flush, BEGIN_MS + 1, SLOW_FLUSH_MS + 1), SLOW_FLUSH_MS + 1);
}

static void there_is_one_line_a_minute_and_it_names_the_slowest(void **state)
{
    struct slow_flush flush = {0};
    (void)state;
    assert_int_equal(slow_flush_note(&flush, BEGIN_MS, 600), 600);
    assert_int_equal(slow_flush_note(&flush, BEGIN_MS + 1000, 900), 0);
    assert_int_equal(slow_flush_note(&flush, BEGIN_MS + 59999, 700), 0);
    assert_int_equal(slow_flush_note(&flush, BEGIN_MS + 60000, 3), 900);
    assert_int_equal(slow_flush_note(&flush, BEGIN_MS + 180000, 3), 0);
}

static void the_slowest_is_forgotten_after_5_to_10_minutes(void **state)
{
    struct slow_flush flush = {0};
    (void)state;
    (void)slow_flush_note(&flush, BEGIN_MS, 800);
    assert_int_equal(slow_flush_slowest(&flush, BEGIN_MS), 800);
    (void)slow_flush_note(&flush, BEGIN_MS + 299999, 20);
    assert_int_equal(slow_flush_slowest(&flush, BEGIN_MS + 299999), 800);
    (void)slow_flush_note(&flush, BEGIN_MS + 600000, 30);
    assert_int_equal(slow_flush_slowest(&flush, BEGIN_MS + 600000), 30);
}

static void what_was_slow_long_ago_is_forgotten_though_nothing_was_written_since(void **state)
{
    struct slow_flush flush = {0};
    (void)state;
    (void)slow_flush_note(&flush, BEGIN_MS, 800);
    assert_int_equal(slow_flush_slowest(&flush, BEGIN_MS + 600001), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_flush_of_more_than_500_ms_is_logged),
        cmocka_unit_test(there_is_one_line_a_minute_and_it_names_the_slowest),
        cmocka_unit_test(the_slowest_is_forgotten_after_5_to_10_minutes),
        cmocka_unit_test(what_was_slow_long_ago_is_forgotten_though_nothing_was_written_since),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
