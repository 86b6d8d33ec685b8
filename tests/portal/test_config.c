/* What a configuration must say, and what would be unsafe. */
#include "portal/common/config.h"
#include "tests/lib/test.h"
#include "tests/lib/tmpdir.h"

#include <stdio.h>
#include <string.h>

#define CLUSTER                                                             \
    "[cluster]\nnode = [::1]:7400\nnode = b.example:7401\nauthority = ca\n" \
    "certificate = c\nkey = k\n"
#define PORTAL(listen) "[portal]\nschool = 77\nkey = key\nlisten = " listen "\n"
#define HTTPS          "[https]\ncertificate = c\nkey = k\n"
#define PROXY          "[proxy]\nlogin_header = X-Remote-User\n"

static struct portal_config config;
static struct error err;

static int read_text(const char *text)
{
    struct tmpdir dir;
    tmpdir_make(&dir);
    const char *path = tmpdir_path(&dir, "conf");
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    (void)fputs(text, file);
    (void)fclose(file);
    int status = portal_config_read(&config, path, &err);
    tmpdir_remove(&dir);
    return status;
}

static void a_whole_configuration_is_read(void **state)
{
    (void)state;
    assert_int_equal(read_text(PORTAL("127.0.0.1:8080") CLUSTER PROXY), STATUS_OK);
    assert_int_equal(config.school, 77);
    assert_string_equal(config.host, "127.0.0.1");
    assert_int_equal(config.port, 8080);
    assert_int_equal(config.node_count, 2);
    assert_string_equal(config.nodes[0], "[::1]:7400");
    assert_string_equal(config.login_header, "X-Remote-User");
}

static void old_data_is_read_for_72_hours_or_as_long_as_it_says(void **state)
{
    (void)state;
    assert_int_equal(read_text(PORTAL("127.0.0.1:8080") CLUSTER), STATUS_OK);
    assert_int_equal(config.old_data_ms, 72 * 3600 * 1000);
    assert_int_equal(read_text(PORTAL("127.0.0.1:8080") CLUSTER "old_data = 7 d\n"), STATUS_OK);
    assert_int_equal(config.old_data_ms, 7 * 24 * 3600 * 1000);
    assert_int_equal(read_text(PORTAL("127.0.0.1:8080") CLUSTER "old_data = 0\n"), STATUS_OK);
    assert_int_equal(config.old_data_ms, 0);
    assert_int_equal(read_text(PORTAL("127.0.0.1:8080") CLUSTER "old_data = 72\n"), STATUS_INVALID);
}

static void what_is_missing_or_wrong_is_named(void **state)
{
    static const struct {
        const char *text, *word;
    } cases[] = {
        {CLUSTER, "school under [portal]"},
        {PORTAL("127.0.0.1:8080"), "node under [cluster]"},
        {PORTAL("127.0.0.1:8080") "colour = red\n" CLUSTER, ":5:"},
        {PORTAL("127.0.0.1") CLUSTER, ":4:"},
        {PORTAL("127.0.0.1:0") CLUSTER, ":4:"},
        {PORTAL("127.0.0.1:8080") CLUSTER "[https]\nkey = k\n", "[https] needs both"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        assert_int_equal(read_text(cases[i].text), STATUS_INVALID);
        if (strstr(err.text, cases[i].word) == NULL) {
            fail_msg("'%s' does not name %s", err.text, cases[i].word);
        }
    }
}

/* Passwords in clear, or a header that anybody can send and be the head. */
static void nothing_unsafe_is_accepted(void **state)
{
    (void)state;
    assert_int_equal(read_text(PORTAL("0.0.0.0:8080") CLUSTER), STATUS_INVALID);
    assert_int_equal(read_text(PORTAL("0.0.0.0:8443") CLUSTER HTTPS), STATUS_OK);
    assert_int_equal(read_text(PORTAL("0.0.0.0:8443") CLUSTER HTTPS PROXY), STATUS_INVALID);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_whole_configuration_is_read),
        cmocka_unit_test(old_data_is_read_for_72_hours_or_as_long_as_it_says),
        cmocka_unit_test(what_is_missing_or_wrong_is_named),
        cmocka_unit_test(nothing_unsafe_is_accepted),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
