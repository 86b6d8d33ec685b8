/* The configuration file and the command line, with the messages for mistakes. */
#include "node/daemon/command_line.h"
#include "tests/lib/test.h"
#include "tests/lib/tmpdir.h"

#include <stdio.h>
#include <string.h>

static struct tmpdir dir;

static int set_up(void **state)
{
    (void)state;
    tmpdir_make(&dir);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    tmpdir_remove(&dir);
    return 0;
}

static const char *file_of(const char *text)
{
    const char *path = tmpdir_path(&dir, "zhurnald.conf");
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    assert_true(fputs(text, file) >= 0);
    assert_int_equal(fclose(file), 0);
    return path;
}

static void a_complete_file_is_read(void **state)
{
    (void)state;
    struct node_config config;
    struct error err = {0};
    config_init(&config);
    const char *path =
        file_of("[node]\ndata = /srv/zh ; here\nlisten = 0.0.0.0:7400\n"
                "listen = [::1]:7401\nlog = debug\n"
                "[tls]\nauthority = a.pem\ncertificate = c.pem\nkey = k.pem\n"
                "refuse = operator duty\nrefuse = frontend  portal\n"
                "[limits]\nconnections = 32\nlog_gib = 2\nviews_gib = 1\ncopy_mib = 3\n"
                "[peers]\na2 = school2.example:7400\n"
                "[backup]\ndirectory = /srv/b\nevery = 90 min\nkeep = 3\nrecipient = "
                "0102030405060708091011121314151617181920212223242526272829303132\n");
    assert_int_equal(node_config_read(&config, path, &err), STATUS_OK);
    assert_int_equal(config_complete(&config, &err), STATUS_OK);
    assert_true(config.from_file);
    assert_string_equal(config.data, "/srv/zh");
    assert_int_equal(config.listen_count, 2);
    assert_string_equal(config.listen[0].host, "0.0.0.0");
    assert_int_equal(config.listen[0].port, 7400);
    assert_string_equal(config.listen[1].host, "::1");
    assert_int_equal(config.listen[1].port, 7401);
    assert_string_equal(config.authority, "a.pem");
    assert_string_equal(config.certificate, "c.pem");
    assert_string_equal(config.key, "k.pem");
    struct identity duty = {.kind = IDENTITY_OPERATOR, .name = "duty"};
    assert_true(config_refuses(&config, &duty));
    duty.kind = IDENTITY_AUDITOR;
    assert_false(config_refuses(&config, &duty));
    assert_true(
        config_refuses(&config, &(struct identity){.kind = IDENTITY_FRONTEND, .name = "portal"}));
    assert_int_equal(config.level, LOGLINE_DEBUG);
    assert_int_equal(config.connections_max, 32);
    assert_int_equal(config.log_map, (size_t)2 << 30);
    assert_int_equal(config.views_map, (size_t)1 << 30);
    assert_int_equal(config.copy_rate, 3 << 20);
    assert_int_equal(config.peer_count, 1);
    assert_int_equal(config.peers[0].node, 0xa2);
    assert_string_equal(config.peers[0].address, "school2.example:7400");
    assert_string_equal(config.backup.directory, "/srv/b");
    assert_int_equal(config.backup.every_ms, 90 * 60 * 1000);
    assert_int_equal(config.backup.keep, 3);
    assert_true(
        config.backup.sealed && config.backup.recipient[BACKUP_CIPHER_KEY_SIZE - 1] == 0x32);
}

static void missing_settings_have_defaults(void **state)
{
    (void)state;
    struct node_config config;
    struct error err = {0};
    config_init(&config);
    assert_int_equal(node_config_read(&config, file_of("[node]\ndata = d\n"), &err), STATUS_OK);
    assert_int_equal(config_complete(&config, &err), STATUS_OK);
    assert_int_equal(config.listen_count, 1);
    assert_string_equal(config.listen[0].host, "127.0.0.1");
    assert_int_equal(config.listen[0].port, CONFIG_DEFAULT_PORT);
    assert_string_equal(config.authority, "d/tls/ca.pem");
    assert_string_equal(config.certificate, "d/tls/node.pem");
    assert_string_equal(config.key, "d/tls/node.key");
    assert_int_equal(config.level, LOGLINE_INFO);
    assert_int_equal(config.copy_rate, CONFIG_COPY_RATE);
}

static void the_example_file_is_valid(void **state)
{
    (void)state;
    struct node_config config;
    struct error err = {0};
    config_init(&config);
    if (node_config_read(&config, "deploy/zhurnald.conf", &err) == STATUS_NOT_FOUND) {
        skip(); /* The test does not run in the project's root. */
    }
    assert_string_equal(err.text, "");
    assert_int_equal(config_complete(&config, &err), STATUS_OK);
    assert_string_equal(config.backup.directory, "/var/lib/zhurnal-backup"); /* On by default. */
}

static void a_mistake_is_reported_with_file_line_and_advice(void **state)
{
    (void)state;
    static const struct {
        const char *text, *line, *cure;
    } mistakes[] = {
        {"[node]\ndata = d\nlisten = here:1\n", ":3:", "such as 0.0.0.0:7400"},
        {"[node]\nlisten = 127.0.0.1\n", ":2:", "an address and a port"},
        {"[node]\nlisten = 127.0.0.1:70000\n", ":2:", "an address and a port"},
        {"[node]\nlisten = ::1:7400\n", ":2:", "an address and a port"},
        {"[node]\nlog = loud\n", ":2:", "debug, info, warn or error"},
        {"[node]\ndate = d\n", ":2:", "[node] may contain data"},
        {"[node]\ndata = d\ndata = e\n", ":3:", "once"},
        {"\n[tls]\nca = x\n", ":3:", "[tls] may contain authority"},
        {"[tls]\nrefuse = duty\n", ":2:", "such as operator duty"},
        {"[tls]\nrefuse = node a2\n", ":2:", "such as operator duty"},
        {"[limits]\nconnections = 0\n", ":2:", "from 1 to"},
        {"[limits]\nlog_gib = many\n", ":2:", "from 1 to 4096"},
        {"[metrics]\nlisten = 7401\n", ":2:", "one address and port"},
        {"[metrics]\nlisten = ::1\n", ":2:", "one address and port"},
        {"[node]\njoin = school1\n", ":2:", "such as school1.example:7400"},
        {"[peers]\nschool2 = a:1\n", ":2:", "by their ids"},
        {"[peers]\na2 = school2\n", ":2:", "host:port"},
        {"[peers]\na2 = a:1\na2 = b:1\n", ":3:", "an address already"},
        {"[backup]\nevery = daily\n", ":2:", "such as 24 h"},
        {"[backup]\nevery = 0 h\n", ":2:", "such as 24 h"},
        {"[backup]\nrecipient = 01\n", ":2:", "zhurnalctl backup key"},
        {"[nodes]\ndata = d\n", ":2:", "the only sections are"},
        {"[node]\njust words\n", ":2:", "name = value"},
        {"data = d\n", ":1:", "the only sections are"},
    };
    for (size_t i = 0; i < sizeof mistakes / sizeof *mistakes; i++) {
        struct node_config config;
        struct error err = {0};
        config_init(&config);
        const char *path = file_of(mistakes[i].text);
        print_message("%s", mistakes[i].text);
        assert_int_equal(node_config_read(&config, path, &err), STATUS_INVALID);
        assert_ptr_equal(strstr(err.text, path), err.text);
        assert_non_null(strstr(err.text, mistakes[i].line));
        assert_non_null(strstr(err.text, mistakes[i].cure));
    }
}

/* libinih reads 200 bytes at a time. A comment in Russian is easily longer. */
static void a_long_comment_is_accepted_and_a_long_setting_refused(void **state)
{
    (void)state;
    enum { LONG = 100 };
    static const char LETTER[] = "Ж"; /* Has two bytes. */
    char comment[LONG * (sizeof LETTER - 1) + 1];
    char text[sizeof comment + 64];
    for (size_t i = 0; i < LONG; i++) {
        (void)snprintf(comment + i * (sizeof LETTER - 1), sizeof LETTER, "%s", LETTER);
    }
    (void)snprintf(text, sizeof text, "[node]\n  # %s\nlog = loud\n", comment);
    struct node_config config;
    struct error err = {0};
    config_init(&config);
    assert_int_equal(node_config_read(&config, file_of(text), &err), STATUS_INVALID);
    assert_non_null(strstr(err.text, ":3: log must be"));
    text[strcspn(text, "#")] = 'd';
    assert_int_equal(node_config_read(&config, file_of(text), &err), STATUS_INVALID);
    assert_non_null(strstr(err.text, ":2: "));
    assert_non_null(strstr(err.text, "longer than"));
}

static void a_missing_file_is_named(void **state)
{
    (void)state;
    struct node_config config;
    struct error err = {0};
    config_init(&config);
    const char *path = tmpdir_path(&dir, "none.conf");
    assert_int_equal(node_config_read(&config, path, &err), STATUS_NOT_FOUND);
    assert_non_null(strstr(err.text, path));
}

/* ---- the command line ---- */

enum { WORDS_MAX = 16 };

static int parse(const char *const *words, enum daemon_command *command, struct node_config *config,
    struct error *err)
{
    static char texts[WORDS_MAX][256];
    char *argv[WORDS_MAX + 1] = {0};
    int argc = 0;
    for (; words[argc] != NULL; argc++) {
        snprintf(texts[argc], sizeof texts[argc], "%s", words[argc]);
        argv[argc] = texts[argc];
    }
    *err = (struct error){0};
    return command_line_parse(argc, argv, command, config, err);
}

static void a_directory_is_enough(void **state)
{
    (void)state;
    struct node_config config;
    struct error err;
    enum daemon_command command;
    const char *const words[] = {"zhurnald", "--data", "d", "--listen", "127.0.0.1:0", NULL};
    assert_int_equal(parse(words, &command, &config, &err), STATUS_OK);
    assert_int_equal(command, COMMAND_RUN);
    assert_false(config.from_file);
    assert_string_equal(config.data, "d");
    assert_int_equal(config.listen_count, 1);
    assert_int_equal(config.listen[0].port, 0);
}

static void the_command_line_overrides_the_file(void **state)
{
    (void)state;
    struct node_config config;
    struct error err;
    enum daemon_command command;
    const char *path = file_of("[node]\ndata = d\nlisten = 0.0.0.0:1\nlisten = 0.0.0.0:2\n");
    const char *const words[] = {
        "zhurnald", "--config", path, "--listen", "127.0.0.1:3", "--data", "e", NULL};
    assert_int_equal(parse(words, &command, &config, &err), STATUS_OK);
    assert_true(config.from_file);
    assert_string_equal(config.data, "e");
    assert_int_equal(config.listen_count, 1);
    assert_int_equal(config.listen[0].port, 3);
    assert_string_equal(config.key, "e/tls/node.key");
}

static void a_new_node_joins_by_the_command_line(void **state)
{
    (void)state;
    struct node_config config;
    struct error err;
    enum daemon_command command;
    const char *path = file_of("[node]\ndata = d\njoin = old.example:7400\n");
    const char *const words[] = {"zhurnald", "--config", path, "--join", "school1.example:7400",
        "--join", "[::1]:7400", "--node", "a4", NULL};
    assert_int_equal(parse(words, &command, &config, &err), STATUS_OK);
    assert_int_equal(config.join_count, 2);
    assert_string_equal(config.join[0], "school1.example:7400");
    assert_string_equal(config.join[1], "[::1]:7400");
    assert_int_equal(config.join_as, 0xa4);
}

static void an_incomplete_or_contradictory_command_line_is_refused(void **state)
{
    (void)state;
    static const char *const lines[][5] = {
        {"zhurnald", NULL},
        {"zhurnald", "--data", NULL},
        {"zhurnald", "--data", "", NULL},
        {"zhurnald", "--dada", "x", NULL},
        {"zhurnald", "--data", "x", "y", NULL},
        {"zhurnald", "--listen", "all", NULL},
        {"zhurnald", "--data=x", "--join", "school1", NULL},
        {"zhurnald", "--data=x", "--node", "a4", NULL},
        {"zhurnald", "--data=x", "--join=a:1", "--node=new", NULL},
    };
    for (size_t i = 0; i < sizeof lines / sizeof *lines; i++) {
        struct node_config config;
        struct error err;
        enum daemon_command command;
        assert_int_equal(parse(lines[i], &command, &config, &err), STATUS_INVALID);
        assert_true(err.text[0] != 0);
    }
}

static void help_and_version_are_recognised(void **state)
{
    (void)state;
    struct node_config config;
    struct error err;
    enum daemon_command command;
    const char *const help[] = {"zhurnald", "--help", NULL};
    const char *const version[] = {"zhurnald", "--version", NULL};
    assert_int_equal(parse(help, &command, &config, &err), STATUS_OK);
    assert_int_equal(command, COMMAND_HELP);
    assert_int_equal(parse(version, &command, &config, &err), STATUS_OK);
    assert_int_equal(command, COMMAND_VERSION);
    assert_non_null(strstr(command_line_help(), "--data"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(a_complete_file_is_read),
        TEST_WITH_FIXTURE(missing_settings_have_defaults),
        cmocka_unit_test(the_example_file_is_valid),
        TEST_WITH_FIXTURE(a_mistake_is_reported_with_file_line_and_advice),
        TEST_WITH_FIXTURE(a_long_comment_is_accepted_and_a_long_setting_refused),
        TEST_WITH_FIXTURE(a_missing_file_is_named),
        cmocka_unit_test(a_directory_is_enough),
        TEST_WITH_FIXTURE(the_command_line_overrides_the_file),
        TEST_WITH_FIXTURE(a_new_node_joins_by_the_command_line),
        cmocka_unit_test(an_incomplete_or_contradictory_command_line_is_refused),
        cmocka_unit_test(help_and_version_are_recognised),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
