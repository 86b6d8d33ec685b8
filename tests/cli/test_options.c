/* The command line and the environment. */
#include "cli/common/options.h"
#include "tests/lib/test.h"

#include <stdlib.h>
#include <string.h>

static struct context context;

/* value NULL: removes the variable. */
static void environment(const char *name, const char *value)
{
    /* One thread. NOLINTNEXTLINE(concurrency-mt-unsafe) */
    assert_int_equal(value != NULL ? setenv(name, value, 1) : unsetenv(name), 0);
}

static int set_up(void **state)
{
    (void)state;
    context = (struct context){.timeout_s = 30};
    environment("ZHURNAL_ENDPOINTS", NULL);
    environment("ZHURNAL_TLS", NULL);
    environment("ZHURNAL_AS", NULL);
    return 0;
}

static int tear_down(void **state)
{
    return set_up(state);
}

static struct {
    bool flag;
    const char *text;
    uint64_t number, node;
    uint32_t day;
    Zhurnal__V1__Actor actor;
} given;

static const struct option_row rows[] = {
    {"flag", .flag = &given.flag},
    {"o", .text = &given.text},
    {"number", .number = &given.number, .low = 5, .high = 6},
    {"node", .node = &given.node},
    {"day", .day = &given.day},
    OPTIONS_ACTOR(given.actor),
    {0},
};
static const struct command command = {.name = "test", .options = rows, .operands_max = 1};
static const struct command plain = {.name = "plain"};

static enum options_result read_one(
    const struct command *its, const char *option, const char *value, int *operands)
{
    char *argv[] = {(char *)"zhurnalctl", (char *)option, (char *)value, NULL};
    return options_read(&context, its, value != NULL ? 3 : 2, argv, operands);
}

/* Reads an option of all commands. */
static enum options_result take(const char *option, const char *value)
{
    int operands;
    return read_one(&plain, option, value, &operands);
}

/* Reads an option of this command only. */
static enum options_result take_own(const char *option, const char *value)
{
    int operands;
    return read_one(&command, option, value, &operands);
}

static void endpoints_come_one_by_one_and_in_lists(void **state)
{
    (void)state;
    assert_int_equal(take("--endpoint", "a.example:1,[::1]:65535"), OPTIONS_READ);
    assert_int_equal(take("--endpoint", "127.0.0.1:7400"), OPTIONS_READ);
    assert_int_equal(context.endpoint_count, 3);
    assert_string_equal(context.endpoints[0], "a.example:1");
    assert_string_equal(context.endpoints[1], "[::1]:65535");
    assert_string_equal(context.endpoints[2], "127.0.0.1:7400");
}

static void a_wrong_endpoint_is_refused(void **state)
{
    (void)state;
    static const char *const wrong[] = {"a", ":1", "a:", "a:0", "a:65536", "a:x", "a:1x", "a:-1",
        "a:+1", "a: 1", "::1:7400", "[]:1", "a:1,b", "a:1,,b:1", "a:000001"};
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++) {
        if (take("--endpoint", wrong[i]) != OPTIONS_WRONG) {
            fail_msg("'%s' was taken", wrong[i]);
        }
    }
    char longest[ENDPOINT_SIZE + 1];
    memset(longest, 'x', sizeof longest);
    memcpy(longest + sizeof longest - 3, ":1", 3);
    assert_int_equal(take("--endpoint", longest), OPTIONS_WRONG);
    context.endpoint_count = 0;
    assert_int_equal(take("--endpoint", longest + 1), OPTIONS_READ);
}

static void the_number_of_endpoints_is_limited(void **state)
{
    (void)state;
    for (unsigned i = 0; i < ENDPOINTS_MAX; i++) {
        assert_int_equal(take("--endpoint", "a:1"), OPTIONS_READ);
    }
    assert_int_equal(take("--endpoint", "a:1"), OPTIONS_WRONG);
    assert_int_equal(context.endpoint_count, ENDPOINTS_MAX);
}

static void the_command_line_overrides_the_environment(void **state)
{
    (void)state;
    environment("ZHURNAL_ENDPOINTS", "e:1,e:2");
    environment("ZHURNAL_TLS", "/env");
    environment("ZHURNAL_AS", "auditor");
    assert_true(options_from_environment(&context));
    assert_int_equal(context.endpoint_count, 2);
    assert_string_equal(context.as, "auditor");
    assert_int_equal(take("--endpoint", "c:1"), OPTIONS_READ);
    assert_int_equal(take("--endpoint", "c:2"), OPTIONS_READ);
    assert_int_equal(take("--tls", "/line"), OPTIONS_READ);
    assert_int_equal(context.endpoint_count, 2);
    assert_string_equal(context.endpoints[0], "c:1");
    assert_string_equal(context.endpoints[1], "c:2");
    assert_string_equal(context.tls, "/line");
}

static void a_wrong_endpoint_in_the_environment_is_refused(void **state)
{
    (void)state;
    environment("ZHURNAL_ENDPOINTS", "nowhere");
    assert_false(options_from_environment(&context));
}

static void numbers_are_decimal_or_hexadecimal_with_0x(void **state)
{
    (void)state;
    uint64_t number;
    assert_true(options_number("n", "077", 0, UINT64_MAX, &number));
    assert_int_equal(number, 77);
    assert_true(options_number("n", "0x1F", 0, UINT64_MAX, &number));
    assert_int_equal(number, 31);
    assert_true(options_number("n", "18446744073709551615", 0, UINT64_MAX, &number));
    assert_true(number == UINT64_MAX);
    static const char *const wrong[] = {
        "", "-1", "+1", " 1", "1 ", "1x", "0x", "ff", "18446744073709551616"};
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++) {
        if (options_number("n", wrong[i], 0, UINT64_MAX, &number)) {
            fail_msg("'%s' was taken", wrong[i]);
        }
    }
    assert_false(options_number("n", "4", 5, 6, &number));
    assert_false(options_number("n", "7", 5, 6, &number));
}

static void output_is_a_table_or_json(void **state)
{
    (void)state;
    assert_int_equal(take("-o", "json"), OPTIONS_READ);
    assert_true(context.json);
    assert_int_equal(take("--output", "table"), OPTIONS_READ);
    assert_false(context.json);
    assert_int_equal(take("-o", "xml"), OPTIONS_WRONG);
}

static void a_timeout_is_a_number_of_seconds(void **state)
{
    (void)state;
    assert_int_equal(take("--timeout", "5"), OPTIONS_READ);
    assert_int_equal(context.timeout_s, 5);
    assert_int_equal(take("--timeout", "0"), OPTIONS_WRONG);
    assert_int_equal(take("--timeout", "soon"), OPTIONS_WRONG);
}

static void a_command_has_options_of_its_own(void **state)
{
    (void)state;
    assert_int_equal(take_own("--flag", NULL), OPTIONS_READ);
    assert_true(given.flag);
    assert_int_equal(take_own("-o", "file"), OPTIONS_READ);
    assert_string_equal(given.text, "file");
    assert_int_equal(take_own("--number", "6"), OPTIONS_READ);
    assert_int_equal(given.number, 6);
    assert_int_equal(take_own("--number", "7"), OPTIONS_WRONG);
    assert_int_equal(take_own("--node", "A1"), OPTIONS_READ);
    assert_int_equal(given.node, 0xa1);
    assert_int_equal(take_own("--node", "x"), OPTIONS_WRONG);
    assert_int_equal(take_own("--day", "20261123"), OPTIONS_READ);
    assert_int_equal(given.day, 20261123);
    assert_int_equal(take_own("--day", "231126"), OPTIONS_WRONG);
    assert_int_equal(take_own("--person", "7"), OPTIONS_READ);
    assert_int_equal(given.actor.person, 7);
    assert_int_equal(take_own("--timeout", "5"), OPTIONS_READ);
    assert_int_equal(context.timeout_s, 5);
    assert_int_equal(take("--flag", NULL), OPTIONS_WRONG);
    assert_int_equal(take_own("--help", NULL), OPTIONS_HELP);
}

static void operands_are_counted(void **state)
{
    (void)state;
    int operands;
    assert_int_equal(read_one(&command, "file", NULL, &operands), OPTIONS_READ);
    assert_int_equal(operands, 1);
    assert_int_equal(read_one(&command, "file", "surplus", &operands), OPTIONS_WRONG);
    assert_int_equal(read_one(&plain, "file", NULL, &operands), OPTIONS_WRONG);
    assert_int_equal(read_one(&command, "file", "--flag", &operands), OPTIONS_READ);
    assert_int_equal(operands, 2); /* getopt_long() moves operands to the end. */
}

static void a_role_is_written_in_lower_case(void **state)
{
    (void)state;
    assert_int_equal(take_own("--role", "class_teacher"), OPTIONS_READ);
    assert_int_equal(given.actor.role, ZHURNAL__V1__ROLE__ROLE_CLASS_TEACHER);
    assert_int_equal(take_own("--role", "unspecified"), OPTIONS_WRONG);
    assert_int_equal(take_own("--role", "king"), OPTIONS_WRONG);
}

static void a_call_without_an_answer_has_its_own_exit_code(void **state)
{
    (void)state;
    assert_int_equal(say_failure(GRPC_UNAVAILABLE, "no leader"), EXIT_UNREACHABLE);
    assert_int_equal(say_failure(GRPC_DEADLINE_EXCEEDED, ""), EXIT_UNREACHABLE);
    assert_int_equal(say_failure(GRPC_PERMISSION_DENIED, "no"), EXIT_REFUSED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(endpoints_come_one_by_one_and_in_lists),
        TEST_WITH_FIXTURE(a_wrong_endpoint_is_refused),
        TEST_WITH_FIXTURE(the_number_of_endpoints_is_limited),
        TEST_WITH_FIXTURE(the_command_line_overrides_the_environment),
        TEST_WITH_FIXTURE(a_wrong_endpoint_in_the_environment_is_refused),
        TEST_WITH_FIXTURE(numbers_are_decimal_or_hexadecimal_with_0x),
        TEST_WITH_FIXTURE(output_is_a_table_or_json),
        TEST_WITH_FIXTURE(a_timeout_is_a_number_of_seconds),
        TEST_WITH_FIXTURE(a_command_has_options_of_its_own),
        TEST_WITH_FIXTURE(operands_are_counted),
        TEST_WITH_FIXTURE(a_role_is_written_in_lower_case),
        TEST_WITH_FIXTURE(a_call_without_an_answer_has_its_own_exit_code),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
