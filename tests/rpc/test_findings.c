/* How findings are written and merged, and how a machine is named. tests/docs/test_findings.py
 * walks the table. */
#include "rpc/cluster/health/health_private.h"
#include "rpc/cluster/health/health_result.h"
#include "rpc/cluster/health/machine_name.h"
#include "tests/lib/test.h"

#include <string.h>

static struct health health;

static int set_up(void **state)
{
    (void)state;
    health.line_count = health.problems = 0;
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    return 0;
}

static void assert_begins(unsigned line, enum language language, const char *expected)
{
    char text[FINDING_LINE_SIZE];
    (void)finding_text(&health.findings[line], language, text);
    text[strlen(expected)] = '\0';
    assert_string_equal(text, expected);
}

static void five_schools_at_three_portals_are_one_line(void **state)
{
    static const char *const hosts[] = {"a.example", "b.example", "c.example"};
    (void)state;
    for (unsigned i = 0; i < 15; i++) {
        problem(
            &health, FINDING_UNKNOWN_SCHOOL, detail_plain(hosts[i / 5]), detail_number(1 + i % 5));
    }
    assert_int_equal(health.line_count, 1);
    assert_int_equal(health.problems, 1);
    assert_begins(0, LANGUAGE_ENGLISH,
        "the portals a.example, b.example, c.example should serve schools 1, 2, 3, 4, 5, but");
    assert_begins(0, LANGUAGE_RUSSIAN,
        "порталы a.example, b.example, c.example должны обслуживать школы 1, 2, 3, 4, 5, но");
}

static void a_merged_line_blames_no_machine_for_the_fault_of_another(void **state)
{
    (void)state;
    problem(&health, FINDING_WRONG_KEY, detail_plain("a"), detail_number(1));
    problem(&health, FINDING_WRONG_KEY, detail_plain("b"), detail_number(2));
    warning(&health, FINDING_BACKUP_FAILS, detail_plain("a"), detail_sent("one reason"));
    warning(&health, FINDING_BACKUP_FAILS, detail_plain("b"), detail_sent("another"));
    assert_int_equal(health.line_count, 4);
    assert_begins(1, LANGUAGE_ENGLISH, "the portal b has the wrong portal.key for school 2,");
}

static void arguments_are_translated(void **state)
{
    (void)state;
    assert_string_equal(detail_duration(INT64_C(300000)).in[LANGUAGE_RUSSIAN], "5 мин");
    const int64_t day_ms = INT64_C(86400000);
    assert_string_equal(detail_duration(2 * day_ms).in[LANGUAGE_RUSSIAN], "2 дня");
    assert_string_equal(detail_duration(7 * day_ms).in[LANGUAGE_RUSSIAN], "7 дней");
    assert_string_equal(detail_duration(12 * day_ms).in[LANGUAGE_RUSSIAN], "12 дней");
    assert_string_equal(detail_duration(21 * day_ms).in[LANGUAGE_RUSSIAN], "21 день");
    const struct detail sent = detail_sent("the mail server refused the sender (answer 550)");
    assert_string_equal(
        sent.in[LANGUAGE_ENGLISH], "the mail server refused the sender (answer 550)");
    assert_string_equal(
        sent.in[LANGUAGE_RUSSIAN], "почтовый сервер не принял отправителя (ответ 550)");
    assert_string_equal(detail_sent("no answer {yet}").in[LANGUAGE_RUSSIAN], "no answer {yet}");
}

static void a_long_text_is_cut_between_letters(void **state)
{
    char text[2 * DETAIL_SIZE + 1] = "";
    (void)state;
    for (size_t i = 0; i < DETAIL_SIZE; i++) {
        memcpy(text + 2 * i, "я", sizeof "я");
    }
    assert_int_equal(strlen(detail_sent(text).in[LANGUAGE_RUSSIAN]), DETAIL_SIZE - 2);
}

static void an_older_portal_gets_only_english(void **state)
{
    static struct check_result result;
    static char english[CHECK_LINES_SIZE];
    (void)state;
    health_result_add(&result, CHECK_LEVEL_PROBLEM,
        FINDING_OF(FINDING_CATCHING_UP, detail_plain("a\t"), detail_number(7)));
    check_result_copy_english(&result, english);
    assert_string_equal(english, "WARNING: a  is catching up to index 7: wait\n");
    assert_non_null(strstr(result.lines, "\tCATCHING_UP\ta  догоняет"));
}

static void a_machine_has_an_id_only_if_its_host_does_not_tell(void **state)
{
    char name[MACHINE_NAME_SIZE];
    (void)state;
    assert_string_equal(machine_name("a.example:7400", "a1", false, name), "a.example");
    assert_string_equal(machine_name("https://a.example/", "p", false, name), "a.example");
    assert_string_equal(machine_name("[fd00::1]:7400", "a1", true, name), "[fd00::1] (a1)");
    assert_string_equal(machine_name("127.0.0.1:7400", "a1", true, name), "a1");
    assert_string_equal(machine_name("", "a1", false, name), "a1");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(five_schools_at_three_portals_are_one_line),
        TEST_WITH_FIXTURE(a_merged_line_blames_no_machine_for_the_fault_of_another),
        TEST_WITH_FIXTURE(arguments_are_translated),
        TEST_WITH_FIXTURE(a_long_text_is_cut_between_letters),
        TEST_WITH_FIXTURE(an_older_portal_gets_only_english),
        TEST_WITH_FIXTURE(a_machine_has_an_id_only_if_its_host_does_not_tell),
    };
    return cmocka_run_group_tests_name("rpc/cluster/health/health", tests, NULL, NULL);
}
