#include "node/daemon/daemon_private.h"
#include "tests/lib/test.h"

#include <sys/resource.h>

/* This test must come first: the next one lowers the limit for good. */
static void the_limit_of_descriptors_is_raised_to_its_maximum(void **state)
{
    struct rlimit limit = {.rlim_cur = 200, .rlim_max = 2000};
    (void)state;
    assert_int_equal(setrlimit(RLIMIT_NOFILE, &limit), 0);
    assert_int_equal(daemon_connections_max(1024), 1024);
    assert_int_equal(getrlimit(RLIMIT_NOFILE, &limit), 0);
    assert_int_equal(limit.rlim_cur, 2000);
    assert_int_equal(daemon_connections_max(60000), 2000 - DAEMON_DESCRIPTORS_RESERVE);
}

static void clients_get_half_of_few_descriptors(void **state)
{
    const struct rlimit limit = {.rlim_cur = 100, .rlim_max = 100};
    (void)state;
    assert_int_equal(setrlimit(RLIMIT_NOFILE, &limit), 0);
    assert_int_equal(daemon_connections_max(1024), 50);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_limit_of_descriptors_is_raised_to_its_maximum),
        cmocka_unit_test(clients_get_half_of_few_descriptors),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
