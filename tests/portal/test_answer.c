/* What a browser learns of a refusal. */
#include "portal/api/answer.h"
#include "proto/codec/json.h"
#include "rpc/status_details.h"
#include "tests/lib/test.h"
#include <zhurnal/v1/entry.pb-c.h>

#include <jansson.h>

#include <stdlib.h>
#include <string.h>

static struct buffer details;

static int set_up(void **state)
{
    (void)state;
    buffer_init(&details);
    assert_int_equal(status_details_begin(&details, GRPC_PERMISSION_DENIED, "no"), STATUS_OK);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    buffer_deinit(&details);
    return 0;
}

static void assert_json(enum grpc_code code, const char *expected)
{
    const struct nodes_answer refusal = {
        .code = code, .sentence = "no", .details = buffer_bytes(&details)};
    json_t *described = answer_describe(&refusal);
    char *line = json_line(described);
    assert_string_equal(line, expected);
    json_decref(described);
    free(line);
}

static void a_rule_is_named_with_its_russian_sentence(void **state)
{
    uint8_t encoded[64];
    Zhurnal__V1__Verdict verdict = ZHURNAL__V1__VERDICT__INIT;
    (void)state;
    verdict.rule = ZHURNAL__V1__RULE__RULE_NOT_OWN_PAGE;
    size_t size = zhurnal__v1__verdict__pack(&verdict, encoded);
    assert_int_equal(
        status_details_add(&details, STATUS_DETAILS_VERDICT, bytes_of(encoded, size)), STATUS_OK);
    assert_int_equal(status_details_add_text(&details, "en", "not yours"), STATUS_OK);
    assert_int_equal(status_details_add_text(&details, "ru", "не ваша страница"), STATUS_OK);
    assert_json(GRPC_PERMISSION_DENIED,
        "{\"code\":7,\"message\":\"no\",\"ru\":\"не ваша страница\",\"rule\":"
        "\"RULE_NOT_OWN_PAGE\",\"verdict\":{\"rule\":\"RULE_NOT_OWN_PAGE\"}}");
}

static void wrong_fields_are_named(void **state)
{
    static const char bad[] = "\x0a\x0a\x0a\x04page\x12\x02no";
    (void)state;
    assert_int_equal(status_details_add(&details, "type.googleapis.com/google.rpc.BadRequest",
                         bytes_of(bad, sizeof bad - 1)),
        STATUS_OK);
    assert_json(GRPC_INVALID_ARGUMENT,
        "{\"code\":3,\"message\":\"no\",\"ru\":\"Запрос составлен неверно. Обновите "
        "страницу.\",\"fields\":[{\"field\":\"page\",\"description\":\"no\"}]}");
}

static void without_details_the_code_speaks(void **state)
{
    (void)state;
    buffer_clear(&details);
    assert_json(GRPC_UNAVAILABLE,
        "{\"code\":14,\"message\":\"no\",\"ru\":\"Журнал сейчас недоступен. Повторите чуть "
        "позже.\"}");
    assert_int_equal(answer_status(GRPC_UNAVAILABLE), 503);
    assert_int_equal(answer_status((enum grpc_code)99), 500);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        TEST(a_rule_is_named_with_its_russian_sentence),
        TEST(wrong_fields_are_named),
        TEST(without_details_the_code_speaks),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
