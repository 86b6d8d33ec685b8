/* The configuration file and the command line, with the messages for mistakes. */
#include "node/daemon/command_line.h"
#include "tests/lib/config_fixture.h"
#include "tests/lib/test.h"
#include "tests/lib/tmpdir.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

static struct config_fixture f;
static struct node_config config;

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
    config_init(&config);
    node_config_read(&config, file);
}

/* Returns the number of faults. */
static unsigned read_text(const char *text)
{
    read_file(config_fixture_write(&f, text));
    return f.file.faults;
}

static void a_complete_file_is_read(void **state)
{
    (void)state;
    unsigned faults =
        read_text("[node]\ndata = /srv/zh ; here\nlisten = 0.0.0.0:7400\n"
                  "listen = [::1]:7401\nlog = debug\nlinks = slow\n"
                  "[tls]\nauthority = a.pem\ncertificate = c.pem\nkey = k.pem\n"
                  "refuse = operator duty\nrefuse = frontend  portal\n"
                  "[limits]\nconnections = 32\nlog_gib = 2\nviews_gib = 1\ncopy_mib = 3\n"
                  "[peers]\na2 = school2.example:7400\n"
                  "[backup]\ndirectory = /srv/b\nevery = 90 min\nkeep = 3\nrecipient = "
                  "0102030405060708091011121314151617181920212223242526272829303132\n");
    assert_int_equal(faults + f.file.warnings, 0);
    assert_int_equal(config_complete(&config, NULL), STATUS_OK);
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
    assert_true(config.slow_links);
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
    assert_int_equal(read_text("[node]\ndata = d\n"), 0);
    assert_int_equal(config_complete(&config, NULL), STATUS_OK);
    assert_int_equal(config.listen_count, 1);
    assert_string_equal(config.listen[0].host, "127.0.0.1");
    assert_int_equal(config.listen[0].port, CONFIG_DEFAULT_PORT);
    assert_string_equal(config.authority, "d/tls/ca.pem");
    assert_string_equal(config.certificate, "d/tls/node.pem");
    assert_string_equal(config.key, "d/tls/node.key");
    assert_int_equal(config.level, LOGLINE_INFO);
    assert_false(config.slow_links);
    assert_int_equal(config.prefer, 0);
    assert_int_equal(config.prefer_after_ms, 10 * 60 * 1000);
    assert_int_equal(config.copy_rate, 16 << 20);
    assert_int_equal(config.connections_max, 1024);
    assert_int_equal(config.log_map, UINT64_C(256) << 30);
    assert_int_equal(config.views_map, UINT64_C(64) << 30);
    assert_int_equal(config.backup.every_ms, 24 * 3600 * 1000);
    assert_int_equal(config.backup.keep, 7);
    assert_int_equal(config.backup.full_every_ms, 0);
}

static void the_examples_of_today_and_of_each_release_are_read(void **state)
{
    (void)state;
    static const char *const paths[] = {"tests/releases/format-1/zhurnald.conf",
        "tests/releases/format-2/zhurnald.conf", "tests/releases/format-3/zhurnald.conf",
        "tests/releases/format-4/zhurnald.conf", "tests/releases/format-5/zhurnald.conf",
        "deploy/zhurnald.conf"};
    for (size_t i = 0; i < sizeof paths / sizeof *paths; i++) {
        read_file(config_fixture_name(&f, paths[i]));
        assert_string_equal(config_fixture_said(&f), "");
        assert_string_equal(config.data, "/var/lib/zhurnal");
        assert_int_equal(config.listen_count, 1);
        assert_string_equal(config.key, "/etc/zhurnal/tls/node.key");
        assert_string_equal(config.backup.directory, i > 0 ? "/var/lib/zhurnal-backup" : "");
        /* record.py has given a recipient to each released example with backups. */
        assert_int_equal(config.backup.sealed, i > 0 && strstr(paths[i], "releases/") != NULL);
        assert_int_equal(config.backup.full_every_ms != 0, i >= 2);
    }
}

static void each_key_is_in_the_example_and_works_there_without_its_hash(void **state)
{
    (void)state;
    static const char *const no_companions[] = {NULL};
    config_fixture_try_example(&f, "deploy/zhurnald.conf", read_file, no_companions);
}

static void each_key_is_in_the_man_page(void **state)
{
    (void)state;
    config_fixture_check_man_page(node_config_keys, "docs/man/zhurnald.8");
}

static void a_mistake_is_reported_with_file_line_and_advice(void **state)
{
    (void)state;
    static const struct {
        const char *text, *line, *cure;
    } mistakes[] = {
        {"[node]\ndata = d\nlisten = here:1\n", ":3:", "such as 0.0.0.0:7400"},
        {"[node]\nlisten = 127.0.0.1\n", ":2:", "an IP address and a port"},
        {"[node]\nlisten = 127.0.0.1:70000\n", ":2:", "an IP address and a port"},
        {"[node]\nlisten = ::1:7400\n", ":2:", "an IP address and a port"},
        {"[node]\nlog = loud\n", ":2:", "debug, info, warn or error"},
        {"[node]\nlinks = thin\n", ":2:", "fast or slow"},
        {"[node]\ndate = d\n", ":2:", "its keys are data, listen, join, log"},
        {"[node]\ndata =\n", ":2:", "needs a path"},
        {"[node]\nkeep = 3\n", ":2:", "such as [backup]"},
        {"\n[tls]\nca = x\n", ":3:", "its keys are authority"},
        {"[tls]\nrefuse = duty\n", ":2:", "such as operator duty"},
        {"[tls]\nrefuse = node a2\n", ":2:", "such as operator duty"},
        {"[limits]\nconnections = 0\n", ":2:", "from 1 to"},
        {"[limits]\nlog_gib = many\n", ":2:", "from 1 to 4096"},
        {"[metrics]\nlisten = 7401\n", ":2:", "an IP address and a port"},
        {"[metrics]\nlisten = ::1\n", ":2:", "an IP address and a port"},
        {"[node]\njoin = school1\n", ":2:", "such as school1.example:7400"},
        {"[node]\nprefer = school1\n", ":2:", "the id of a node"},
        {"[node]\nprefer = 0\n", ":2:", "the id of a node"},
        {"[node]\nprefer_after = 0\n", ":2:", "such as 24 h"},
        {"[peers]\nschool2 = a:1\n", ":2:", "the id of a node"},
        {"[peers]\na2 = school2\n", ":2:", "a2 = school2.example:7400"},
        {"[backup]\nevery = daily\n", ":2:", "such as 24 h"},
        {"[backup]\nevery = 0\n", ":2:", "such as 24 h"},
        {"[backup]\nevery = 0 h\n", ":2:", "such as 24 h"},
        {"[backup]\nrecipient = 01\n", ":2:", "zhurnalctl backup key"},
        {"[nodes]\ndata = d\n", ":1:", "the sections are [node], [tls]"},
        {"[node]\njust words\n", ":2:", "name = value"},
        {"data = d\n", ":1:", "such as [node]"},
    };
    for (size_t i = 0; i < sizeof mistakes / sizeof *mistakes; i++) {
        assert_int_equal(read_text(mistakes[i].text), 1);
        config_fixture_expect(&f, mistakes[i].line, mistakes[i].cure);
    }
}

static void the_last_address_of_a_peer_counts(void **state)
{
    (void)state;
    assert_int_equal(read_text("[peers]\na2 = a:1\na3 = c:1\n00A2 = b:1\n"), 0);
    config_fixture_expect(&f, ":4: warning:", "line 2");
    assert_int_equal(config.peer_count, 2);
    assert_string_equal(config.peers[0].address, "b:1");
    assert_string_equal(config.peers[1].address, "c:1");
}

static void a_list_of_addresses_goes_on_in_indented_lines(void **state)
{
    (void)state;
    assert_int_equal(read_text("[node]\nlisten = 127.0.0.1:1\n  [::1]:2 # v6\n\t127.0.0.2:3\n"
                               "join: a:1\n  join:7400\n[tls]\nrefuse =\n operator a\n auditor b"),
        0);
    assert_int_equal(config.listen_count, 3);
    assert_string_equal(config.listen[1].host, "::1");
    assert_int_equal(config.join_count, 2);
    assert_string_equal(config.join[1], "join:7400");
    assert_int_equal(config.refused_count, 2);
}

static void a_remark_is_no_part_of_a_path_unless_that_path_exists(void **state)
{
    (void)state;
    char path[DIRECTORY_PATH_SIZE];
    char text[2 * DIRECTORY_PATH_SIZE];
    snprintf(path, sizeof path, "%s", tmpdir_path(&f.dir, "disk #2"));
    snprintf(text, sizeof text, "[node]\ndata = %s ; here\n", path);
    assert_int_equal(read_text(text) + f.file.warnings, 0);
    assert_string_equal(config.data, tmpdir_path(&f.dir, "disk"));
    assert_int_equal(mkdir(path, 0700), 0);
    assert_int_equal(read_text(text), 0);
    assert_string_equal(config.data, path);
    config_fixture_expect(&f, ":2: warning:", "does not begin a comment");
}

/* ---- the command line ---- */

enum { WORDS_MAX = 16 };

static enum daemon_command parse(const char *const *words)
{
    static char texts[WORDS_MAX][256];
    char *argv[WORDS_MAX + 1] = {0};
    int argc = 0;
    for (; words[argc] != NULL; argc++) {
        snprintf(texts[argc], sizeof texts[argc], "%s", words[argc]);
        argv[argc] = texts[argc];
    }
    return command_line_parse(argc, argv, &config, config_fixture_name(&f, NULL));
}

static void a_directory_is_enough(void **state)
{
    (void)state;
    const char *const words[] = {"zhurnald", "--data", "d", "--listen", "127.0.0.1:0", NULL};
    assert_int_equal(parse(words), COMMAND_RUN);
    assert_false(config.from_file);
    assert_string_equal(config.data, "d");
    assert_int_equal(config.listen_count, 1);
    assert_int_equal(config.listen[0].port, 0);
}

static void the_command_line_overrides_the_file(void **state)
{
    (void)state;
    const char *path =
        config_fixture_write(&f, "[node]\ndata = d\nlisten = 0.0.0.0:1\nlisten = 0.0.0.0:2\n")
            ->path;
    const char *const words[] = {
        "zhurnald", "--config", path, "--listen", "127.0.0.1:3", "--data", "e", NULL};
    assert_int_equal(parse(words), COMMAND_RUN);
    assert_true(config.from_file);
    assert_string_equal(config.data, "e");
    assert_int_equal(config.listen_count, 1);
    assert_int_equal(config.listen[0].port, 3);
    assert_string_equal(config.key, "e/tls/node.key");
}

static void a_new_node_joins_by_the_command_line(void **state)
{
    (void)state;
    const char *path =
        config_fixture_write(&f, "[node]\ndata = d\njoin = old.example:7400\n")->path;
    const char *const words[] = {"zhurnald", "--config", path, "--join", "school1.example:7400",
        "--join", "[::1]:7400", "--node", "a4", NULL};
    assert_int_equal(parse(words), COMMAND_RUN);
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
        {"zhurnald", "--check", "--data", "x", NULL},
        {"zhurnald", "--config", "no/such.conf", NULL},
        {"zhurnald", "--data=x", "--join", "school1", NULL},
        {"zhurnald", "--data=x", "--node", "a4", NULL},
        {"zhurnald", "--data=x", "--join=a:1", "--node=new", NULL},
    };
    for (size_t i = 0; i < sizeof lines / sizeof *lines; i++) {
        assert_int_equal(parse(lines[i]), COMMAND_WRONG);
        assert_string_not_equal(config_fixture_said(&f), "");
    }
}

static void a_fault_keeps_the_node_from_running_and_a_warning_does_not(void **state)
{
    (void)state;
    const char *path = config_fixture_write(&f, "[node]\ndata = d\ndata = e\n")->path;
    const char *const words[] = {"zhurnald", "--config", path, NULL};
    assert_int_equal(parse(words), COMMAND_RUN);
    assert_string_equal(config.data, "e");
    (void)config_fixture_write(&f, "[node]\ndata = d\nlog = loud\n");
    assert_int_equal(parse(words), COMMAND_WRONG);
    (void)config_fixture_write(&f, "[node]\nlog = info\n");
    assert_int_equal(parse(words), COMMAND_WRONG);
    config_fixture_expect(&f, ": ", "set data under [node]");
}

static void help_and_version_are_recognised(void **state)
{
    (void)state;
    const char *const help[] = {"zhurnald", "--help", NULL};
    const char *const version[] = {"zhurnald", "--version", NULL};
    assert_int_equal(parse(help), COMMAND_HELP);
    assert_int_equal(parse(version), COMMAND_VERSION);
    assert_non_null(strstr(command_line_help(), "--data"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(a_complete_file_is_read),
        TEST_WITH_FIXTURE(missing_settings_have_defaults),
        TEST_WITH_FIXTURE(the_examples_of_today_and_of_each_release_are_read),
        TEST_WITH_FIXTURE(each_key_is_in_the_example_and_works_there_without_its_hash),
        TEST_WITH_FIXTURE(each_key_is_in_the_man_page),
        TEST_WITH_FIXTURE(a_mistake_is_reported_with_file_line_and_advice),
        TEST_WITH_FIXTURE(the_last_address_of_a_peer_counts),
        TEST_WITH_FIXTURE(a_list_of_addresses_goes_on_in_indented_lines),
        TEST_WITH_FIXTURE(a_remark_is_no_part_of_a_path_unless_that_path_exists),
        TEST_WITH_FIXTURE(a_directory_is_enough),
        TEST_WITH_FIXTURE(the_command_line_overrides_the_file),
        TEST_WITH_FIXTURE(a_new_node_joins_by_the_command_line),
        TEST_WITH_FIXTURE(an_incomplete_or_contradictory_command_line_is_refused),
        TEST_WITH_FIXTURE(a_fault_keeps_the_node_from_running_and_a_warning_does_not),
        TEST_WITH_FIXTURE(help_and_version_are_recognised),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
