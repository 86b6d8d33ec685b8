#include "base/duration.h"
#include "tests/lib/test.h"

static void a_length_of_time_has_the_largest_unit_that_fits_twice(void **state)
{
    static const struct {
        int64_t ms;
        const char *text;
    } cases[] = {
        {0, "0 s"},
        {499, "0 s"},
        {119999, "120 s"},
        {120000, "2 min"},
        {7199999, "120 min"},
        {7200000, "2 h"},
        {INT64_C(47) * 3600000, "47 h"},
        {INT64_C(30) * 86400000, "30 d"},
        {INT64_C(-30) * 86400000, "30 d"},
        {INT64_MIN, "106751991167 d"},
    };
    char text[DURATION_SIZE];
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        assert_string_equal(duration_text(cases[i].ms, text), cases[i].text);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_length_of_time_has_the_largest_unit_that_fits_twice),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
