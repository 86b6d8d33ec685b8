/* The text that says what a configuration file sets. */
#include "base/config/config_keys.h"
#include "tests/lib/random.h"
#include "tests/lib/test.h"

#include <stdio.h>
#include <string.h>

/* k1 begins like k10, and a value may look like the line of another key. */
static void each_key_is_found_whatever_the_values_are(void **state)
{
    enum { KEYS = 48, VALUE_SIZE = 600 };
    static const char *const PIECES[] = {"a", " = ", "[s] k47", "k1", "\n[s] k46", "\xd1\x8f"};
    static char values[KEYS][VALUE_SIZE];
    struct random_stream random = {.state = 1};
    (void)state;
    for (int round = 0; round < 300; round++) {
        char text[CONFIG_KEYS_SIZE] = "", name[8], value[VALUE_SIZE];
        const uint64_t chosen = random_next(&random);
        for (int k = KEYS - 1; k >= 0; k--) {
            size_t size = 0;
            for (unsigned n = 1 + random_below(&random, 60); n > 0; n--) {
                size += (size_t)snprintf(values[k] + size, VALUE_SIZE - size, "%s",
                    PIECES[random_below(&random, round % 2 == 0 ? 4 : 6)]);
            }
            (void)snprintf(name, sizeof name, "k%d", k);
            if (chosen >> k & 1) {
                config_keys_add(text, "s", name, values[k]);
                assert_true(config_keys_value(text, "s", name, value, sizeof value) ||
                    round % 2 != 0 || strlen(text) + size >= CONFIG_KEYS_SIZE / 2);
            }
        }
        for (int k = 0; k < KEYS; k++) {
            (void)snprintf(name, sizeof name, "k%d", k);
            assert_int_equal(config_keys_have(text, "s", name), chosen >> k & 1);
            if (config_keys_value(text, "s", name, value, sizeof value)) {
                assert_string_equal(value, values[k]);
            }
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(each_key_is_found_whatever_the_values_are)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
