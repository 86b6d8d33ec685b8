/* What a portal reports of people's requests, and when that is a fault, by a made-up clock. */
#include "base/time_units.h"
#include "portal/request_times.h"
#include "rpc/cluster/health/slow_screens.h"
#include "tests/lib/random.h"
#include "tests/lib/test.h"

enum { OK = 200, NOT_SIGNED_IN = 401, OVERLOADED = 429, UNKNOWN_CALL = 501, UNAVAILABLE = 503 };

static struct request_times times;
static uint64_t now_ms;

static int set_up(void **state)
{
    (void)state;
    times = (struct request_times){0};
    now_ms = MS_IN_S;
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    return 0;
}

/* So many requests wait together. */
static void answer(unsigned count, uint64_t took_ms, unsigned status, bool is_signed_in)
{
    now_ms += took_ms;
    for (unsigned i = 0; i < count; i++) {
        request_times_note(&times,
            &(struct answered_request){took_ms, status, is_signed_in, status == OVERLOADED},
            now_ms);
    }
}

static const Zhurnal__V1__PortalRequests *report(void)
{
    static Zhurnal__V1__PortalRequests out;
    return request_times_report(&times, now_ms, &out);
}

static void a_stalled_portal_is_slow_for_ten_minutes(void **state)
{
    (void)state;
    for (unsigned i = 0; i < SLOW_SCREENS_MOMENTS_MIN; i++) {
        assert_false(screens_are_slow(report()));
        answer(1, 4800, NOT_SIGNED_IN, false);
    }
    assert_true(screens_are_slow(report()));
    assert_int_equal(report()->took_ms, 4800);
    now_ms += (REQUEST_TIMES_MINUTES - 1) * (uint64_t)MS_IN_MINUTE;
    assert_true(screens_are_slow(report()));
    now_ms += MS_IN_MINUTE;
    assert_null(report());
}

static void quick_answers_to_strangers_hide_nothing(void **state)
{
    (void)state;
    for (unsigned i = 0; i < 20; i++) {
        answer(1, 3000, OK, true);
        answer(100, 1, NOT_SIGNED_IN, false);
    }
    assert_true(screens_are_slow(report()));
    assert_int_equal(report()->took_ms, 3000);
}

static void refused_screens_count_and_errors_of_strangers_do_not(void **state)
{
    (void)state;
    for (unsigned i = 0; i < 20; i++, now_ms += REQUEST_TIMES_MOMENT_MS) {
        answer(1, 1, UNAVAILABLE, false);
        answer(1, 1, OVERLOADED, false);
        answer(1, 1, UNKNOWN_CALL, true);
    }
    assert_int_equal(report()->failed, 0);
    for (unsigned i = 0; i < SLOW_SCREENS_MOMENTS_MIN; i++, now_ms += REQUEST_TIMES_MOMENT_MS) {
        assert_false(screens_fail(report()));
        answer(1, 1, i % 2 == 0 ? OVERLOADED : UNAVAILABLE, true);
    }
    assert_true(screens_fail(report()));
    request_times_forget(&times);
    assert_null(report());
    assert_int_equal(times.total.failed, SLOW_SCREENS_MOMENTS_MIN);
}

static void the_limits_of_one_person_do_not_count(void **state)
{
    const struct answered_request refused = {
        .took_ms = 2050, .status = OVERLOADED, .is_signed_in = true};
    (void)state;
    for (unsigned i = 0; i < 20; i++, now_ms += REQUEST_TIMES_MOMENT_MS) {
        answer(1, 1, OK, true);
        request_times_note(&times, &refused, now_ms);
    }
    assert_false(screens_fail(report()) || screens_are_slow(report()));
}

/* By day a few of many requests are slow or fail. At night and in the summer there may be nothing
 * but one screen that meets a sleeping disk, or an election. */
static void a_healthy_year_is_silent(void **state)
{
    enum { DAYS = 365, SUMMER_DAYS = 92, MORNING = 480, EVENING = 840 };
    struct random_stream random = {.state = 1};
    (void)state;
    for (uint64_t minute = 1; minute < (uint64_t)DAYS * MINUTES_IN_DAY; minute++) {
        const bool is_busy = minute / MINUTES_IN_DAY >= SUMMER_DAYS &&
            minute % MINUTES_IN_DAY >= MORNING && minute % MINUTES_IN_DAY < EVENING;
        now_ms = minute * MS_IN_MINUTE;
        for (unsigned i = 0; is_busy && i < 4; i++) {
            answer(5, 20 + random_below(&random, 600), OK, true);
        }
        if (is_busy) {
            answer(1, 2500, random_below(&random, 2) == 0 ? OK : UNAVAILABLE, true);
        } else if (minute % 30 == 15) {
            answer(30, 9000, OK, true);
            answer(8, 3000, UNAVAILABLE, true);
        }
        assert_false(screens_are_slow(report()));
        assert_false(screens_fail(report()));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(a_stalled_portal_is_slow_for_ten_minutes),
        TEST_WITH_FIXTURE(quick_answers_to_strangers_hide_nothing),
        TEST_WITH_FIXTURE(refused_screens_count_and_errors_of_strangers_do_not),
        TEST_WITH_FIXTURE(the_limits_of_one_person_do_not_count),
        TEST_WITH_FIXTURE(a_healthy_year_is_silent),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
