/* The text of the setting `mail`, and its seal. */
#include "proto/channels/mail_setting.h"
#include "tests/lib/random.h"
#include "tests/lib/test.h"

#include <stdio.h>

#define SERVER "smtp=smtps://m.example\nsender=a@b.example\n"

static const uint8_t KEY[KEYS_KEY_SIZE] = {1};

static int parse(struct mail_setting *mail, const char *text, struct error *err)
{
    return mail_setting_parse(mail, bytes_of(text, strlen(text)), err);
}

static void a_wrong_text_is_refused_and_not_quoted(void **state)
{
    static const char *const wrong[] = {"", "SECRET", "=", SERVER "SECRET", SERVER "SECRET=1",
        SERVER "password=SECRET", SERVER "login=SECRET", SERVER "sms=", SERVER "smtp=smtp://SECRET",
        SERVER "sms=http://SECRET.example", SERVER "app=https://a SECRET", SERVER "#\xff",
        "smtp=https://SECRET\nsender=a@b.example", "smtp=smtp://m\nsender=SECRET",
        SERVER "login=a\npassword=\"SECRET\"", SERVER "login=a\npassword='SECRET'",
        "smtp=smtp://SECRET:76500\nsender=a@b.example", "sms=https://SECRET:x/send",
        "sms=https://m\nlogin=a\npassword=SECRET", "push=SECRET", "push=mailto:SECRET",
        SERVER "app_name=SECRET", SERVER "app_quiet=21:00-08:00", "app=https://m\napp_hint=SECRET",
        "app=https://m\napp_name=SECRET\x1b[0m", "app=https://m\napp_quiet=21-8"};
    struct mail_setting mail;
    struct error err;
    (void)state;
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++) {
        assert_int_equal(parse(&mail, wrong[i], &err), STATUS_INVALID);
        assert_null(strstr(err.text, "SECRET"));
    }
    assert_int_equal(
        parse(&mail, "sms=https://a:b@[::1]/x:y\napp=https://[::1]:443?a:b", NULL), STATUS_OK);
    assert_int_equal(
        parse(&mail, "\xef\xbb\xbf# SMS\r\n\r\n sms = https://m\r\n", NULL), STATUS_OK);
    assert_string_equal(mail.sms, "https://m");
    assert_int_equal(parse(&mail, "push = mailto:admin@district.example", NULL), STATUS_OK);
    assert_int_equal(parse(&mail, "push = off", NULL), STATUS_OK);
    assert_int_equal(parse(&mail, "app = off", NULL), STATUS_OK);
    assert_int_equal(parse(&mail, "app = off\napp_name = Чат\napp_hint = Бот", NULL), STATUS_OK);
    assert_int_equal(parse(&mail, "sms = off\nsms_quiet = 21:00-07:30", NULL), STATUS_OK);
    assert_int_equal(
        parse(&mail, "smtp = off\nsender = a@b.example\ndaily_limit = 500", NULL), STATUS_OK);
}

static void any_password_comes_back_and_only_with_the_key(void **state)
{
    static const char SIGNS[] = "aZ9#;= \t\"'\\:@%[]";
    static const uint8_t OTHER[KEYS_KEY_SIZE] = {2};
    struct random_stream random = {.state = 1};
    (void)state;
    for (int round = 0; round < 500; round++) {
        struct mail_setting mail, opened;
        uint8_t sealed[MAIL_SETTING_SEALED_SIZE];
        char password[MAIL_SETTING_VALUE_SIZE] = "";
        char text[MAIL_SETTING_TEXT_SIZE];
        const unsigned size = 1 + random_below(&random, sizeof password - 1);
        for (unsigned i = 0; i < size; i++) {
            /* Spaces at the ends of a value do not count. */
            password[i] =
                SIGNS[random_below(&random, i == 0 || i == size - 1 ? 6 : sizeof SIGNS - 1)];
        }
        (void)snprintf(text, sizeof text, SERVER "password = %s \r\nlogin=a", password);
        assert_int_equal(parse(&mail, text, NULL), STATUS_OK);
        assert_string_equal(mail.password, password);
        assert_int_equal(mail_setting_seal(&mail, KEY, sealed, NULL), STATUS_OK);
        const struct bytes box = bytes_of(sealed, sizeof sealed);
        assert_int_equal(mail_setting_open(&opened, KEY, box, NULL), STATUS_OK);
        assert_memory_equal(&opened, &mail, sizeof mail);
        assert_int_equal(mail_setting_open(&opened, OTHER, box, NULL), STATUS_DENIED);
        sealed[random_below(&random, sizeof sealed)] ^= 1;
        assert_int_equal(mail_setting_open(&opened, KEY, box, NULL), STATUS_DENIED);
    }
}

static void values_that_do_not_fit_are_not_cut(void **state)
{
    struct mail_setting mail;
    uint8_t sealed[MAIL_SETTING_SEALED_SIZE];
    (void)state;
    for (size_t i = 0; i < sizeof mail; i++) {
        ((char *)&mail)[i] = (i + 1) % MAIL_SETTING_VALUE_SIZE != 0 ? 'a' : '\0';
    }
    assert_int_equal(mail_setting_seal(&mail, KEY, sealed, NULL), STATUS_INVALID);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_wrong_text_is_refused_and_not_quoted),
        cmocka_unit_test(any_password_comes_back_and_only_with_the_key),
        cmocka_unit_test(values_that_do_not_fit_are_not_cut),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
