#include "base/status.h"
#include "cli/common/json_out.h"
#include "tests/lib/test.h"

#include <stdlib.h>

static void expect_line(json_t *object, int status, const char *wanted)
{
    char *text = NULL;
    size_t size = 0;
    FILE *out = open_memstream(&text, &size);
    assert_non_null(out);
    assert_int_equal(json_out_write(object, out), status);
    assert_int_equal(fclose(out), 0);
    assert_string_equal(text, wanted);
    free(text);
}

static void any_bytes_give_a_string(void **state)
{
    static const char *const cases[][2] = {
        {"", "[\"\"]\n"},
        {NULL, "[null]\n"},
        {"я/№\xF0\x9F\x93\x96", "[\"я/№\xF0\x9F\x93\x96\"]\n"},
        {"\"\\\n", "[\"\\\"\\\\\\n\"]\n"},
        {"\xC2\x85", "[\"\\u0085\"]\n"},
        {"\xFFя\xD1", "[\"?я?\"]\n"},
        {"\xC0\x80 \xED\xA0\x80 \xF4\x90\x80\x80", "[\"?? ??? ????\"]\n"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        expect_line(json_pack("[o]", json_out_text(cases[i][0])), STATUS_OK, cases[i][1]);
    }
}

static void ids_keep_64_bits_and_keys_their_order(void **state)
{
    (void)state;
    expect_line(
        json_pack("{so so}", "z", json_out_decimal(UINT64_MAX), "a", json_out_node(UINT64_MAX)),
        STATUS_OK, "{\"z\":\"18446744073709551615\",\"a\":\"ffffffffffffffff\"}\n");
}

static void a_missing_object_prints_nothing(void **state)
{
    (void)state;
    expect_line(NULL, STATUS_NO_MEMORY, "");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(any_bytes_give_a_string),
        cmocka_unit_test(ids_keep_64_bits_and_keys_their_order),
        cmocka_unit_test(a_missing_object_prints_nothing),
    };
    return cmocka_run_group_tests_name("cli/json_out", tests, NULL, NULL);
}
