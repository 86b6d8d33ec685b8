/* What a configuration must say, and what would be unsafe. */
#include "portal/common/config.h"
#include "portal/common/sub_names.h"
#include "portal/notifications/courier.h"
#include "tests/lib/config_fixture.h"
#include "tests/lib/test.h"

#include <stdio.h>
#include <string.h>

#define CLUSTER                                                             \
    "[cluster]\nnode = [::1]:7400\nnode = b.example:7401\nauthority = ca\n" \
    "certificate = c\nkey = k\n"
#define PORTAL(listen) "[portal]\nschool = 77\nkey = key\nlisten = " listen "\n"
#define HTTPS          "[https]\ncertificate = c\nkey = k\n"
#define PROXY          "[proxy]\nlogin_header = X-Remote-User\n"

static struct portal_config config;
static struct config_fixture f;

static int set_up(void **state)
{
    (void)state;
    config_fixture_open(&f);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    config_fixture_close(&f);
    return 0;
}

static void read_file(struct config_file *file)
{
    portal_config_read(&config, file);
    courier_check(&config, file);
}

/* Returns the number of faults. */
static unsigned read_text(const char *text)
{
    read_file(config_fixture_write(&f, text));
    return f.file.faults;
}

static void a_whole_configuration_is_read(void **state)
{
    (void)state;
    assert_int_equal(read_text(PORTAL("127.0.0.1:8080") CLUSTER PROXY), 0);
    assert_int_equal(config.school, 77);
    assert_string_equal(config.listen.host, "127.0.0.1");
    assert_int_equal(config.listen.port, 8080);
    assert_int_equal(config.node_count, 2);
    assert_string_equal(config.nodes[0], "[::1]:7400");
    assert_string_equal(config.login_header, "X-Remote-User");
}

static void old_data_is_read_for_72_hours_or_as_long_as_it_says(void **state)
{
    (void)state;
    assert_int_equal(read_text(PORTAL("127.0.0.1:8080") CLUSTER), 0);
    assert_int_equal(config.old_data_ms, 72 * 3600 * 1000);
    assert_int_equal(read_text(PORTAL("127.0.0.1:8080") CLUSTER "old_data = 7 d\n"), 0);
    assert_int_equal(config.old_data_ms, 7 * 24 * 3600 * 1000);
    assert_int_equal(read_text(PORTAL("127.0.0.1:8080") CLUSTER "old_data = 0\n"), 0);
    assert_int_equal(config.old_data_ms, 0);
    assert_int_equal(read_text(PORTAL("127.0.0.1:8080") CLUSTER "old_data = 72\n"), 1);
}

static void what_is_missing_or_wrong_is_named(void **state)
{
#define NOTIFICATIONS PORTAL("127.0.0.1:8080") CLUSTER "[notices]\n"
    static const struct {
        const char *text, *line, *words;
    } cases[] = {
        {CLUSTER, ": ", "school under [portal]"},
        {CLUSTER, ": ", "key under [portal]"},
        {PORTAL("127.0.0.1:8080"), ": ", "node under [cluster]"},
        {PORTAL("127.0.0.1:8080") "colour = red\n" CLUSTER, ":5:", "'colour'"},
        {PORTAL("127.0.0.1") CLUSTER, ":4:", "an address and a port"},
        {PORTAL("127.0.0.1:0") CLUSTER, ":4:", "an address and a port"},
        {PORTAL("127.0.0.1:8080") CLUSTER "node = a:1, b:2\n", ":11:", "one host"},
        {PORTAL("127.0.0.1:8080") CLUSTER "[https]\nkey = k\n", ":12:", "[https] needs both"},
        {NOTIFICATIONS "sms = http://sms.example/send\nspool = s\n", ":12:", "unencrypted"},
        {NOTIFICATIONS "sms = https://sms.example/send\n", ":12:", "set spool"},
        {NOTIFICATIONS "push = mailto:a@b.example\n", ":12:", "set spool"},
        {NOTIFICATIONS "push = on\nspool = s\n", ":12:", "mailto:"},
        {NOTIFICATIONS "push_hosts = https://push.example\n", ":12:", "host names"},
        {NOTIFICATIONS "smtp = smtp://mail.example\nspool = s\n", ":12:", "set sender"},
        {NOTIFICATIONS "smtp = smtp://mail.example\nsender = me\nspool = s\n",
            ":13:", "set sender"},
        {NOTIFICATIONS "smtp = https://mail.example\n", ":12:", "smtp:// or smtps://"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        assert_int_not_equal(read_text(cases[i].text), 0);
        config_fixture_expect(&f, cases[i].line, cases[i].words);
    }
}

#define NAMED(address) PORTAL("127.0.0.1:8080") CLUSTER "[portal]\naddress = " address "\n"

static void sub_names_lie_below_the_address(void **state)
{
#define SUB(name) NAMED("https://j.example") "sub_name = " name "\n"
    static const struct {
        const char *text, *line, *words;
    } cases[] = {
        {PORTAL("127.0.0.1:8080") "sub_name = a.j.example\n" CLUSTER, ":5:", "set address"},
        {SUB("j.example"), ":13:", "such as a.j.example"},
        {SUB("aj.example"), ":13:", "not a subdomain"},
        {SUB(".j.example"), ":13:", "not a subdomain"},
        {SUB("a.j.example.org"), ":13:", "not a subdomain"},
        {SUB("a.j.example:x"), ":13:", "not a subdomain"},
        {SUB("a.j.example") "sub_name = a.j.example\n", ":", "is listed twice"},
        {SUB("a.j.example") "own_sub_name = b.j.example\n", ":14:", "not among"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        assert_int_equal(read_text(cases[i].text), 1);
        config_fixture_expect(&f, cases[i].line, cases[i].words);
    }
}

static void the_main_origin_is_spelt_as_browsers_do(void **state)
{
    (void)state;
    assert_int_equal(read_text(NAMED("https://J.example:443/x") "sub_name = a.j.example\n"), 0);
    assert_true(sub_names_is_main_origin(&config, "https://j.example"));
    assert_int_equal(sub_names_kind(&config, "j.example:443"), NAME_MAIN);
    assert_int_equal(sub_names_kind(&config, "B.j.example"), NAME_BELOW);
    assert_int_equal(sub_names_kind(&config, "example"), NAME_OTHER);
    assert_int_equal(read_text(NAMED("http://j.example:443") "sub_name = a.j.example:1\n"), 0);
    assert_true(sub_names_is_main_origin(&config, "http://j.example:443"));
    assert_false(sub_names_is_main_origin(&config, "http://j.example"));
    assert_int_equal(read_text(NAMED("https://j.example")), 0);
    assert_false(sub_names_is_main_origin(&config, "https://j.example"));
    assert_int_equal(sub_names_kind(&config, "a.j.example"), NAME_OTHER);
}

#define ALL_SCHOOLS "[portal]\nkey = key\nlisten = 127.0.0.1:8080\n" CLUSTER "orders = orders\n"

static void a_school_may_have_a_key_of_its_own(void **state)
{
    (void)state;
    assert_int_equal(read_text(ALL_SCHOOLS "[school 77]\nkey = a\n[School  78]\nkey = b\n"), 0);
    assert_string_equal(portal_config_key_of(&config, 77), "a");
    assert_string_equal(portal_config_key_of(&config, 78), "b");
    assert_null(portal_config_key_of(&config, 79));
    assert_int_equal(read_text(ALL_SCHOOLS "[school 77]\nkey = a\n[school 77]\nkey = b\n"), 1);
    config_fixture_expect(&f, ":14:", "two keys");
    static const char *const wrong[] = {"school", "school 0", "school 7x", "school -7", "schools 7",
        "school 99999999999999999999", "school N"};
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++) {
        char text[sizeof ALL_SCHOOLS + 64];
        snprintf(text, sizeof text, ALL_SCHOOLS "[%s]\nkey = a\n", wrong[i]);
        assert_int_equal(read_text(text), 1);
        config_fixture_expect(&f, ":11:", "[school N]");
    }
}

static void the_address_is_one_that_an_email_can_name(void **state)
{
    (void)state;
    assert_int_equal(read_text(ALL_SCHOOLS "[portal]\naddress = https://журнал.рф\n"), 0);
    assert_string_equal(config.address, "https://журнал.рф/");
    assert_int_equal(read_text(ALL_SCHOOLS "[portal]\naddress = journal.example\n"), 1);
    assert_int_equal(read_text(ALL_SCHOOLS "[portal]\naddress = https://a.example/> b\n"), 1);
}

static void a_url_keeps_its_signs(void **state)
{
    (void)state;
    assert_int_equal(
        read_text(NOTIFICATIONS "spool = s\nsms: https://u:p;w@sms.example/?a=b;c#d # ours\n"), 0);
    assert_string_equal(config.sms, "https://u:p;w@sms.example/?a=b;c#d");
}

static void the_examples_of_today_and_of_each_release_are_read(void **state)
{
    (void)state;
    static const char *const paths[] = {"tests/releases/format-2/zhurnal-portal.conf",
        "tests/releases/format-3/zhurnal-portal.conf",
        "tests/releases/format-4/zhurnal-portal.conf",
        "tests/releases/format-5/zhurnal-portal.conf", "deploy/zhurnal-portal.conf"};
    for (size_t i = 0; i < sizeof paths / sizeof *paths; i++) {
        read_file(config_fixture_name(&f, paths[i]));
        assert_string_equal(config_fixture_said(&f), "");
        assert_int_equal(config.node_count, 3);
        assert_string_equal(config.certificate_key, "/etc/zhurnal/portal/frontend.key");
        assert_string_equal(config.address_header, "X-Forwarded-For");
        assert_string_equal(config.login_header, "");
        assert_string_equal(config.smtp, "");
    }
}

/* A released example has a space after each #, and the space stays when the # is deleted. */
static void an_indented_key_does_not_replace_the_value_above_it(void **state)
{
    (void)state;
    assert_int_equal(read_text(PORTAL("127.0.0.1:8080") CLUSTER
                         " old_data = 1 h\n[proxy]\naddress_header = A\n login_header = L\n"
                         " [https]\n certificate = c\n key = k\n"),
        0);
    assert_string_equal(config.certificate_key, "k");
    assert_string_equal(config.address_header, "A");
    assert_string_equal(config.login_header, "L");
    assert_string_equal(config.https_certificate, "c");
}

static void each_key_is_in_the_example_and_works_there_without_its_hash(void **state)
{
    (void)state;
    static const char *const companions[] = {"needs both", "set spool", "set sender", "set address",
        "not among", "in the same file", "set sign_out", NULL};
    config_fixture_try_example(&f, "deploy/zhurnal-portal.conf", read_file, companions);
}

static void each_key_is_in_the_man_page(void **state)
{
    (void)state;
    config_fixture_check_man_page(portal_config_keys, "docs/man/zhurnal-portal.8");
}

/* Passwords in clear, or a header that anybody can send and be the head. */
static void nothing_unsafe_is_accepted(void **state)
{
    (void)state;
    assert_int_equal(read_text(PORTAL("0.0.0.0:8080") CLUSTER), 1);
    assert_int_equal(read_text(PORTAL("0.0.0.0:8443") CLUSTER HTTPS), 0);
    assert_int_equal(read_text(PORTAL("0.0.0.0:8443") CLUSTER HTTPS PROXY), 1);
    assert_int_equal(read_text(ALL_SCHOOLS PROXY), 1);
    assert_int_equal(read_text(ALL_SCHOOLS PROXY "bound_logins = no\nsign_out = /out\n"), 1);
    assert_int_equal(read_text(ALL_SCHOOLS PROXY "bound_logins = yes\n"), 1);
    assert_int_equal(read_text(ALL_SCHOOLS "[proxy]\nbound_logins = yes\nsign_out = /out\n"), 1);
    assert_int_equal(read_text(ALL_SCHOOLS PROXY "bound_logins = yes\nsign_out = /out\n"), 0);
    assert_int_equal(read_text(PORTAL("127.0.0.1:8080") CLUSTER PROXY "bound_logins = 1\n"), 1);
    assert_int_equal(
        read_text(PORTAL("127.0.0.1:8080") CLUSTER PROXY "sign_out = javascript:alert(1)\n"), 1);
    assert_int_equal(
        read_text(PORTAL("0.0.0.0:8443") CLUSTER HTTPS "[proxy]\naddress_header = A\n"), 0);
    assert_string_equal(config.address_header, "");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(a_whole_configuration_is_read),
        TEST_WITH_FIXTURE(old_data_is_read_for_72_hours_or_as_long_as_it_says),
        TEST_WITH_FIXTURE(what_is_missing_or_wrong_is_named),
        TEST_WITH_FIXTURE(a_school_may_have_a_key_of_its_own),
        TEST_WITH_FIXTURE(the_address_is_one_that_an_email_can_name),
        TEST_WITH_FIXTURE(sub_names_lie_below_the_address),
        TEST_WITH_FIXTURE(the_main_origin_is_spelt_as_browsers_do),
        TEST_WITH_FIXTURE(a_url_keeps_its_signs),
        TEST_WITH_FIXTURE(the_examples_of_today_and_of_each_release_are_read),
        TEST_WITH_FIXTURE(an_indented_key_does_not_replace_the_value_above_it),
        TEST_WITH_FIXTURE(each_key_is_in_the_example_and_works_there_without_its_hash),
        TEST_WITH_FIXTURE(each_key_is_in_the_man_page),
        TEST_WITH_FIXTURE(nothing_unsafe_is_accepted),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
