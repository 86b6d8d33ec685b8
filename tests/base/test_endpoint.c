/* HOST:PORT as text. */
#include "base/endpoint.h"
#include "tests/lib/test.h"

static void a_host_and_a_port_are_taken_apart(void **state)
{
    static const struct {
        const char *text, *host;
        int port;
    } right[] = {{"school1.example:7400", "school1.example", 7400}, {"0.0.0.0:0", "0.0.0.0", 0},
        {"[::1]:65535", "::1", 65535}, {"[a]:1", "a", 1}};
    char host[16];
    int port;
    (void)state;
    for (size_t i = 0; i < sizeof right / sizeof *right; i++) {
        assert_true(endpoint_split(right[i].text, host, sizeof host, &port));
        assert_string_equal(host, right[i].host);
        assert_int_equal(port, right[i].port);
    }
}

static void another_text_is_no_endpoint(void **state)
{
    static const char *const wrong[] = {"", ":", "a", "a:", ":7400", "a:b", "a:-1", "a: 1", "a:1 ",
        "a:65536", "a:100000", "a:07400", "::1:7400", "[]:7400", "[::1]", "a_host_of_16_char:1"};
    char host[16];
    int port;
    (void)state;
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++) {
        assert_false(endpoint_split(wrong[i], host, sizeof host, &port));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_host_and_a_port_are_taken_apart),
        cmocka_unit_test(another_text_is_no_endpoint),
    };
    return cmocka_run_group_tests_name("base/endpoint", tests, NULL, NULL);
}
