/* The template of a request for an SMS, the test of the answer, and quiet hours. */
#include "base/hex.h"
#include "base/time_units.h"
#include "proto/channels/mail_setting.h"
#include "proto/channels/quiet_hours.h"
#include "tests/lib/random.h"
#include "tests/lib/test.h"

#include <jansson.h>

#include <stdio.h>

enum { TEXT_SIZE = 200 };

static void add_pieces(
    char *out, size_t size, struct random_stream *random, const char *const *pieces, unsigned count)
{
    for (unsigned left = random_below(random, 8); left > 0; left--) {
        const size_t used = strlen(out);
        (void)snprintf(out + used, size - used, "%s", pieces[random_below(random, count)]);
    }
}

static void make_text(char text[TEXT_SIZE], struct random_stream *random)
{
    static const char *const pieces[] = {"Марьям", "\"", "\\", "&to=7", "%41", "+", " ", "\r\n",
        "#", "{text}", "{id}", "\",\"to\":\"7", "\x01", "=", "😀", "0041"};
    text[0] = '\0';
    add_pieces(text, TEXT_SIZE, random, pieces, sizeof pieces / sizeof *pieces);
}

static void decode_form(const char *at, char out[TEXT_SIZE])
{
    for (; *at != '\0' && *at != '&'; at += *at == '%' ? 3 : 1, out++) {
        assert_true(*at > ' ' && strchr("#+=", *at) == NULL);
        *out = *at;
        assert_true(*at != '%' || hex_decode((char[]){at[1], at[2], '\0'}, (uint8_t *)out, 1));
    }
    *out = '\0';
    assert_string_equal(at, "&to=%2B79281234567&n=79281234567&id=0a");
}

static void any_text_arrives_as_it_is(void **state)
{
    static const struct sms_setting form = {.request = "form {text}&to={to}&n={digits}&id={id}"};
    static const struct sms_setting json = {
        .request = "json {\"a\":{\"t\": \"\\\"{text}\"},\"to\":\"{to}\"}"};
    struct random_stream random = {.state = 1};
    char text[TEXT_SIZE], back[TEXT_SIZE];
    const struct sms_values values = {.to = "+79281234567", .text = text, .id = "0a"};
    struct buffer out = {0};
    (void)state;
    for (unsigned i = 0; i < 2000; i++) {
        const char *arrived = "", *to = "";
        make_text(text, &random);
        buffer_clear(&out);
        assert_int_equal(sms_setting_write_request(&form, &values, &out), SMS_FORM);
        decode_form((const char *)buffer_bytes(&out).data, back);
        assert_string_equal(back, text);
        buffer_clear(&out);
        assert_int_equal(sms_setting_write_request(&json, &values, &out), SMS_JSON);
        json_t *object =
            json_loads((const char *)buffer_bytes(&out).data, JSON_REJECT_DUPLICATES, NULL);
        assert_int_equal(json_unpack(object, "{s:{s:s!},s:s!}", "a", "t", &arrived, "to", &to), 0);
        assert_string_equal(arrived + 1, text);
        assert_string_equal(to, values.to);
        json_decref(object);
    }
    buffer_deinit(&out);
}

/* Returns the number of fields, or -1 if the request is no JSON. */
static long count_fields(const struct sms_setting *sms, const char *text)
{
    struct buffer out = {0};
    const enum sms_format format =
        sms_setting_write_request(sms, &(struct sms_values){"+7", text, "0a"}, &out);
    const char *request = (const char *)buffer_bytes(&out).data;
    assert_int_not_equal(format, SMS_FORMATS);
    json_t *object = json_loads(request, 0, NULL);
    long count = format != SMS_JSON ? 1 : object != NULL ? (long)json_object_size(object) : -1;
    for (const char *at = request; format != SMS_JSON && *at != '\0'; at++) {
        assert_true(*at > ' ' && *at != '#');
        count += *at == '&';
    }
    json_decref(object);
    buffer_deinit(&out);
    return count;
}

static void no_text_changes_the_shape_of_any_template(void **state)
{
    static const char *const starts[] = {
        "query to={to}&", "form ", "json {\"to\":\"{to}\",\"a\":\""};
    static const char *const pieces[] = {"{text}", "{text}", "{digits}", "\"", "\\", "\\u00", "%",
        "%20", "&", "a=", "{", "}", "\",\"b\":\"", " ", "{x}"};
    struct random_stream random = {.state = 2};
    char text[TEXT_SIZE];
    const char *key;
    unsigned accepted = 0;
    (void)state;
    for (unsigned i = 0; i < 20000; i++) {
        struct sms_setting sms = {.success = "ok"};
        (void)snprintf(sms.request, sizeof sms.request, "%s", starts[i % 3]);
        add_pieces(
            sms.request, sizeof sms.request, &random, pieces, sizeof pieces / sizeof *pieces);
        if (i % 3 == 2) {
            memcpy(sms.request + strlen(sms.request), "\"}", sizeof "\"}");
        }
        if (sms_setting_fault(&sms, true, &key) == NULL) {
            make_text(text, &random);
            assert_int_equal(count_fields(&sms, text), count_fields(&sms, "x"));
            accepted++;
        }
    }
    assert_true(accepted > 200);
}

static void a_wrong_setting_is_refused_and_not_quoted(void **state)
{
#define PROVIDER "sms=https://m\nsms_success=ok\n"
    static const char *const wrong[] = {PROVIDER "sms_request=SECRET={to}&m={text}",
        PROVIDER "sms_request=form SECRET={to}", PROVIDER "sms_request=form SECRET={text}",
        PROVIDER "sms_request=form SECRET={to}&m={text}{txt}",
        PROVIDER "sms_request=form SECRET {to}{text}",
        PROVIDER "sms_request=query SECRET#{to}{text}",
        PROVIDER "sms_request=form SECRET={to}%{text}",
        PROVIDER "sms_request=json {\"SECRET\":\"{to}\",\"m\":{text}}",
        PROVIDER "sms_request=json {\"SECRET\":\"{to}\",\"m\":\"\\{text}\"}",
        "sms=https://m\nsms_request=form SECRET={to}{text}", "app=https://m\nsms_quiet=21:00-08:00",
        PROVIDER "sms_quiet=24:00-08:00", PROVIDER "sms_quiet=21-8",
        PROVIDER "sms_quiet=08:00-08:00", PROVIDER "daily_limit=500",
        "smtp=smtp://m\nsender=a@b.example\ndaily_limit=9",
        "smtp=smtp://m\nsender=a@b.example\ndaily_limit=500 a day"};
    struct mail_setting mail;
    struct error err;
    (void)state;
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++) {
        assert_int_equal(
            mail_setting_parse(&mail, bytes_of(wrong[i], strlen(wrong[i])), &err), STATUS_INVALID);
        assert_null(strstr(err.text, "SECRET"));
    }
}

static void an_answer_is_searched_without_its_spaces(void **state)
{
    static const char texts[] = "error_code:7 | \"error_code\": 8";
    (void)state;
    assert_true(sms_setting_answer_has("{\n \"error_code\" :\t7}", texts));
    assert_true(sms_setting_answer_has("{\"error_code\":8", texts));
    assert_false(sms_setting_answer_has("{\"error_code\": 70}", texts));
    assert_true(sms_setting_answer_has("100\n201-1", "100"));
    assert_false(sms_setting_answer_has("anything", " | "));
    assert_false(sms_setting_answer_has("", texts));
}

static void quiet_hours_may_cross_midnight(void **state)
{
    static const struct sms_setting night = {.quiet = "21:00-07:30"},
                                    noon = {.quiet = "13:00-15:00"};
    const int64_t hour = MS_IN_HOUR, day = 20000 * (int64_t)MS_IN_DAY;
    (void)state;
    assert_false(quiet_hours_include(night.quiet, day + 21 * hour - 1));
    assert_true(quiet_hours_include(night.quiet, day + 21 * hour));
    assert_true(quiet_hours_include(night.quiet, day + 7 * hour));
    assert_false(quiet_hours_include(night.quiet, day + 15 * hour / 2));
    assert_true(quiet_hours_include(noon.quiet, day + 14 * hour));
    assert_false(quiet_hours_include(noon.quiet, day + 22 * hour));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(any_text_arrives_as_it_is),
        cmocka_unit_test(no_text_changes_the_shape_of_any_template),
        cmocka_unit_test(a_wrong_setting_is_refused_and_not_quoted),
        cmocka_unit_test(an_answer_is_searched_without_its_spaces),
        cmocka_unit_test(quiet_hours_may_cross_midnight),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
