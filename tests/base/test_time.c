/* The formats of dates, and the steady clocks. */
#include "base/civil_day.h"
#include "base/steady_clock.h"
#include "base/time_text.h"
#include "tests/lib/test.h"

#include <uv.h>

static char text[TIME_TEXT_SIZE];

static void each_format_is_as_its_example(void **state)
{
    (void)state;
    const int64_t ms = INT64_C(1797516191250);
    assert_string_equal(time_text(ms, TIME_AS_DAY, text), "2026-12-17");
    assert_string_equal(time_text(ms, TIME_AS_MINUTE, text), "2026-12-17 14:03");
    assert_string_equal(time_text(ms, TIME_AS_MINUTE_UTC, text), "2026-12-17 14:03 UTC");
    assert_string_equal(time_text(ms, TIME_AS_SECOND_UTC, text), "2026-12-17 14:03:11 UTC");
    assert_string_equal(time_text(ms, TIME_AS_RUSSIAN, text), "17.12.2026 14:03:11 UTC");
    assert_string_equal(time_text(ms, TIME_AS_ISO, text), "2026-12-17T14:03:11.250Z");
    assert_string_equal(time_text(ms, TIME_AS_ISO_BASIC, text), "20261217T140311Z");
    assert_string_equal(time_text(ms, TIME_AS_DIGITS, text), "20261217140311");
    assert_string_equal(time_text_of_s(ms / 1000, TIME_AS_DIGITS, text), "20261217140311");
    assert_string_equal(civil_day_text(20260901, text), "2026-09-01");
}

static void every_number_has_a_text(void **state)
{
    (void)state;
    assert_string_equal(time_text(-1, TIME_AS_ISO, text), "1969-12-31T23:59:59.999Z");
    assert_string_equal(time_text(INT64_MAX, TIME_AS_ISO, text), "292278994-08-17T07:12:55.807Z");
    assert_string_equal(time_text(INT64_MIN, TIME_AS_ISO, text), "-292275055-05-16T16:47:04.192Z");
    assert_string_equal(
        time_text(INT64_MIN, TIME_AS_RUSSIAN, text), "16.05.-292275055 16:47:04 UTC");
    assert_string_equal(time_text_of_s(INT64_MAX, TIME_AS_DAY, text), "?");
    assert_string_equal(time_text_of_s(INT64_MIN, TIME_AS_DAY, text), "?");
}

static void the_steady_clock_is_that_of_libuv_in_each_unit(void **state)
{
    (void)state;
    const uint64_t before = uv_hrtime();
    const uint64_t ns = steady_clock_ns();
    const uint64_t us = steady_clock_us();
    const uint64_t ms = steady_clock_ms();
    const uint64_t after = uv_hrtime();
    assert_in_range(ns, before, after);
    assert_in_range(us, before / 1000, after / 1000);
    assert_in_range(ms, before / 1000000, after / 1000000);
}

static void the_clock_since_boot_is_the_same_in_both_units(void **state)
{
    (void)state;
    const uint64_t before = steady_clock_boot_us();
    const uint64_t ms = steady_clock_boot_ms();
    assert_in_range(ms, before / 1000, steady_clock_boot_us() / 1000);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_format_is_as_its_example),
        cmocka_unit_test(every_number_has_a_text),
        cmocka_unit_test(the_steady_clock_is_that_of_libuv_in_each_unit),
        cmocka_unit_test(the_clock_since_boot_is_the_same_in_both_units),
    };
    return cmocka_run_group_tests_name("base/time", tests, NULL, NULL);
}
