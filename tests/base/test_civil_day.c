/* Numbers that are valid days. */
#include "base/civil_day.h"
#include "tests/lib/test.h"

static void days_of_the_calendar_are_days(void **state)
{
    (void)state;
    static const uint32_t days[] = {20261123, 20260101, 20261231, 20280229, 20000229, 10101};
    for (size_t i = 0; i < sizeof days / sizeof *days; i++) {
        assert_true(civil_day_exists(days[i]));
    }
}

static void other_numbers_are_none(void **state)
{
    (void)state;
    static const uint32_t numbers[] = {
        0, 20261332, 20261301, 20260001, 20261100, 20261131, 20260229, 21000229, 1123, 4294967295};
    for (size_t i = 0; i < sizeof numbers / sizeof *numbers; i++) {
        assert_false(civil_day_exists(numbers[i]));
    }
}

/* The time limit of a work of 30 December 9999 must not stop a node. */
static void days_are_counted_beyond_both_ends(void **state)
{
    (void)state;
    for (int64_t step = 1; step <= 300; step++) {
        const int64_t numbers[] = {
            civil_day_number(10101) - step, civil_day_number(99991231) + step};
        for (size_t i = 0; i < sizeof numbers / sizeof *numbers; i++) {
            const uint32_t day = civil_day_of_number(numbers[i]);
            assert_false(civil_day_exists(day));
            assert_int_equal(civil_day_number(day), numbers[i]);
        }
    }
    /* The first release accepted a time zone of INT32_MIN minutes, which is 4,000 years. */
    const uint32_t earliest = civil_day_of_number(INT32_MIN / (24 * 60));
    assert_false(civil_day_exists(earliest));
    assert_int_equal(civil_day_add(earliest, -1), earliest);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(days_of_the_calendar_are_days),
        cmocka_unit_test(other_numbers_are_none),
        cmocka_unit_test(days_are_counted_beyond_both_ends),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
