/* What a caller may have recorded. */
#include "node/service/rate_limit.h"
#include "tests/lib/test.h"

enum { GREEDY = 1, HONEST = 2, NOW_MS = 1000, DAY_MS = 86400000, ENTRY = 400 };

static bool must_wait(struct rate_limits *rate_limits, uint64_t caller, uint64_t now_ms)
{
    bool report;
    return rate_limit_is_reached(rate_limits, caller, now_ms, &report);
}

static void who_has_written_a_gibibyte_waits_and_others_do_not(void **state)
{
    struct rate_limits rate_limits = {0};
    (void)state;
    rate_limit_note(&rate_limits, HONEST, ENTRY, NOW_MS);
    rate_limit_note(&rate_limits, GREEDY, RATE_LIMIT_BYTES - 1, NOW_MS);
    assert_false(must_wait(&rate_limits, GREEDY, NOW_MS));
    rate_limit_note(&rate_limits, GREEDY, ENTRY, NOW_MS);
    assert_true(must_wait(&rate_limits, GREEDY, NOW_MS));
    assert_false(must_wait(&rate_limits, HONEST, NOW_MS));
    assert_false(must_wait(&rate_limits, GREEDY, NOW_MS + 1000));
}

static void it_then_writes_a_little_a_second(void **state)
{
    struct rate_limits rate_limits = {0};
    uint64_t written = 0;
    (void)state;
    rate_limit_note(&rate_limits, GREEDY, RATE_LIMIT_BYTES, NOW_MS);
    for (uint64_t now_ms = NOW_MS; now_ms < NOW_MS + DAY_MS; now_ms += 10) {
        if (!must_wait(&rate_limits, GREEDY, now_ms)) {
            rate_limit_note(&rate_limits, GREEDY, ENTRY, now_ms);
            written += ENTRY;
        }
    }
    assert_in_range(written, 0, (uint64_t)RATE_LIMIT_BYTES_PER_S * DAY_MS / 1000 + ENTRY);
}

static void the_log_names_it_once_a_minute(void **state)
{
    struct rate_limits rate_limits = {0};
    unsigned reports = 0;
    (void)state;
    for (uint64_t now_ms = NOW_MS; now_ms < NOW_MS + 150000; now_ms += 100) {
        bool report;
        rate_limit_note(&rate_limits, GREEDY, RATE_LIMIT_BYTES, now_ms);
        assert_true(rate_limit_is_reached(&rate_limits, GREEDY, now_ms, &report));
        reports += report;
    }
    assert_int_equal(reports, 3);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(who_has_written_a_gibibyte_waits_and_others_do_not),
        cmocka_unit_test(it_then_writes_a_little_a_second),
        cmocka_unit_test(the_log_names_it_once_a_minute),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
