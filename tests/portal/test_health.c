/* What a portal says of silent nodes while it starts. */
#include "portal/health.h"
#include "tests/lib/test.h"

static void silence_is_no_fault_at_first(void **state)
{
    (void)state;
    assert_int_equal(
        health_after_start(FAULT_STARTING, FAULT_SILENT, HEALTH_START_MS - 1), FAULT_STARTING);
    assert_int_equal(
        health_after_start(FAULT_STARTING, FAULT_SILENT, HEALTH_START_MS), FAULT_SILENT);
    assert_int_equal(health_after_start(FAULT_NONE, FAULT_SILENT, 0), FAULT_SILENT);
    assert_int_equal(health_after_start(FAULT_STARTING, FAULT_UNTRUSTED, 0), FAULT_UNTRUSTED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(silence_is_no_fault_at_first)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
