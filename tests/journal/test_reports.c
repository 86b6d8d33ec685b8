/* Reports: what the files say, who may run them, and what the tables behind them hold. What each
 * report finds is in test_reports_found.c. */
#include "proto/short_names.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/test.h"

#include <sqlite3.h>
#include <stdio.h>

#define REASON(name) ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_##name

enum { FIRST = SET_UP_DAY, LAST = 20270531 };

#define WHOLE_YEAR .arguments = {{"from", FIRST}, {"to", LAST}}

/* A new report needs only its file, so this test finds what is wrong in it. */
static void every_file_is_a_report_that_runs(void **state)
{
    struct rules_fixture *f = *state;
    struct report report;
    const char *at = NULL;
    unsigned count = 0;
    while (catalogue_next(&at, &report)) {
        struct report_call call = {.name = report.name};
        if (report.roles == 0) {
            assert_true(strcmp(report.name, "base") == 0 || strcmp(report.name, "derived") == 0 ||
                strcmp(report.name, "replan") == 0 || strcmp(report.name, "export") == 0 ||
                strcmp(report.name, "fill_sources") == 0 ||
                strncmp(report.name, "sample_", strlen("sample_")) == 0 ||
                strncmp(report.name, "totals_", strlen("totals_")) == 0);
            continue;
        }
        assert_true(strlen(report.title) > 0 && strlen(report.title) + 1 < sizeof report.title);
        for (size_t i = 0; i < report.parameter_count; i++) {
            static const int64_t values[] = {
                [ZHURNAL__V1__PARAMETER_KIND__PARAMETER_KIND_DAY] = MONDAY,
                [ZHURNAL__V1__PARAMETER_KIND__PARAMETER_KIND_CLASS] = CLASS,
                [ZHURNAL__V1__PARAMETER_KIND__PARAMETER_KIND_PERIOD] = QUARTER};
            call.arguments[i].name = report.parameters[i].name;
            call.arguments[i].value = values[report.parameters[i].kind];
        }
        (void)report_run(f, &call);
        count++;
    }
    assert_int_equal(count, 30);
}

/* ---- rights ---- */

static void a_report_is_run_by_its_roles_only(void **state)
{
    struct rules_fixture *f = *state;
    struct report_call call = {.name = "timeliness", WHOLE_YEAR};
    call.person = DEPUTY;
    (void)report_run(f, &call);
    const uint64_t others[] = {TEACHER, CLASS_TEACHER, SECRETARY, ANNA, GUARDIAN, 999};
    for (size_t i = 0; i < sizeof others / sizeof *others; i++) {
        call.person = others[i];
        assert_int_equal(report_refusal(f, &call), STATUS_DENIED);
    }
    call.person = DEPUTY;
    call.role = ROLE(CLASS_TEACHER);
    assert_int_equal(report_refusal(f, &call), STATUS_DENIED);
}

static void a_class_teacher_reads_the_own_class_only(void **state)
{
    struct rules_fixture *f = *state;
    struct report_call call = {.name = "absences",
        .person = CLASS_TEACHER,
        .arguments = {{"class", CLASS}, {"from", FIRST}, {"to", LAST}}};
    assert_int_equal(report_count(report_run(f, &call), ""), 3);
    call.arguments[0].value = OTHER_CLASS;
    assert_int_equal(report_refusal(f, &call), STATUS_DENIED);
}

static void arguments_are_checked(void **state)
{
    struct rules_fixture *f = *state;
    struct report_call call = {.name = "timeliness", .arguments = {{"from", FIRST}}};
    assert_int_equal(report_refusal(f, &call), STATUS_INVALID);
    call.arguments[1].name = "to";
    call.arguments[1].value = 20261301;
    assert_int_equal(report_refusal(f, &call), STATUS_INVALID);
    call.arguments[1].value = 20260831;
    assert_int_equal(report_refusal(f, &call), STATUS_INVALID);
    call.name = "base";
    assert_int_equal(report_refusal(f, &call), STATUS_NOT_FOUND);
    const struct report_call no_class = {
        .name = "sheet", .arguments = {{"class", QUARTER}, {"period", QUARTER}}};
    assert_int_equal(report_refusal(f, &no_class), STATUS_NOT_FOUND);
    const struct report_call no_period = {.name = "closing", .arguments = {{"period", CLASS}}};
    assert_int_equal(report_refusal(f, &no_period), STATUS_NOT_FOUND);
}

/* ---- the tables ---- */

static sqlite3 *open_tables(struct rules_fixture *f)
{
    char path[DIRECTORY_PATH_SIZE];
    sqlite3 *db;
    snprintf(path, sizeof path, "%s/reports-%d", f->journal.views.path, LEDGER_SCHOOL);
    assert_int_equal(sqlite3_open(path, &db), SQLITE_OK);
    return db;
}

static int ask(struct rules_fixture *f, const char *sql)
{
    sqlite3 *db = open_tables(f);
    sqlite3_stmt *statement;
    if (sqlite3_prepare_v2(db, sql, -1, &statement, NULL) != SQLITE_OK) {
        fail_msg("%s", sqlite3_errmsg(db));
    }
    assert_int_equal(sqlite3_step(statement), SQLITE_ROW);
    int value = sqlite3_column_int(statement, 0);
    assert_int_equal(sqlite3_finalize(statement), SQLITE_OK);
    assert_int_equal(sqlite3_close(db), SQLITE_OK);
    return value;
}

static void fill(struct rules_fixture *f)
{
    const struct report_call call = {.name = "timeliness", WHOLE_YEAR};
    (void)report_run(f, &call);
}

/* Who closes the file last holds it alone for a moment. So does this connection. */
static void tables_that_are_being_closed_are_asked_again(void **state)
{
    struct rules_fixture *f = *state;
    struct report report;
    const struct query query = {.report = &report};
    struct query_answer answer;
    struct source source = {0};
    struct error err;
    char path[DIRECTORY_PATH_SIZE];
    fill(f);
    sqlite3 *db = open_tables(f);
    assert_int_equal(
        sqlite3_exec(db, "PRAGMA locking_mode = EXCLUSIVE; BEGIN IMMEDIATE", NULL, NULL, NULL),
        SQLITE_OK);
    assert_true(catalogue_find("timeliness", &report));
    snprintf(path, sizeof path, "%s/reports-%d", f->journal.views.path, LEDGER_SCHOOL);
    assert_int_equal(query_run(path, &query, &source, &answer, &err), STATUS_BUSY);
    assert_int_equal(sqlite3_close(db), SQLITE_OK);
}

static void a_correction_and_a_void_leave_the_old_row(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    struct rules_event lesson = rules_event(f, 1);
    rules_add_mark(rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY), ANNA, 3);
    assert_int_equal(rules_end(f), 0);
    struct rules_event mark = rules_event(f, 1);
    uint64_t before = f->ledger.last;
    struct school_draft *draft = rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
    rules_add_mark(draft, ANNA, 4);
    rules_replace(draft, &mark, REASON(SLIP));
    assert_int_equal(rules_end(f), 0);
    fill(f);
    assert_int_equal(ask(f, "SELECT count(*) FROM mark_set_all"), 2);
    assert_int_equal(ask(f, "SELECT number FROM mark_set"), 4);
    char sql[256];
    snprintf(sql, sizeof sql,
        "SELECT number FROM mark_set_all WHERE id < (%d + 1) << 10 AND (gone IS NULL OR "
        "gone >= (%d + 1) << 10)",
        (int)before, (int)before);
    assert_int_equal(ask(f, sql), 3);
    rules_void(rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY), &lesson, REASON(SLIP));
    assert_int_equal(rules_end(f), 0);
    fill(f); /* Goes on from where the tables stand. */
    assert_int_equal(ask(f, "SELECT count(*) FROM lesson_held"), 0);
    assert_int_equal(ask(f, "SELECT count(*) FROM mark_set"), 0);
    assert_int_equal(ask(f, "SELECT count(*) FROM mark_set_all"), 2);
}

/* Refused attempts are entries too, and leave no other row. */
static void every_entry_of_the_school_has_a_row(void **state)
{
    struct rules_fixture *f = *state;
    rules_add_mark(rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY), ANNA, 3);
    assert_int_not_equal(rules_end(f), 0);
    struct school_draft *draft = ledger_begin(&f->ledger, MONDAY);
    draft->draft.school = LEDGER_SCHOOL + 1;
    (void)DRAFT_ADD(draft, lesson_held, LESSON_HELD);
    (void)rules_end(f);
    fill(f);
    assert_int_equal(ask(f, "SELECT count(*) FROM entry WHERE outcome = 'REFUSED'"), 1);
    assert_int_equal(ask(f, "SELECT count(*) FROM mark_set_all"), 0);
    assert_int_equal(ask(f, "SELECT count(*) FROM school_registered"), 1);
}

static void no_personal_text_is_in_the_tables(void **state)
{
    struct rules_fixture *f = *state;
    const struct report_call call = {.name = "movements", WHOLE_YEAR};
    assert_non_null(strstr(report_run(f, &call), "Бакаев"));
    sqlite3 *db = open_tables(f);
    sqlite3_int64 size;
    unsigned char *content = sqlite3_serialize(db, "main", &size, 0);
    assert_non_null(content);
    assert_non_null(memmem(content, (size_t)size, "Математика", strlen("Математика")));
    assert_null(memmem(content, (size_t)size, "Бакаев", strlen("Бакаев")));
    sqlite3_free(content);
    assert_int_equal(sqlite3_close(db), SQLITE_OK);
}

static void a_report_that_reads_a_table_is_found_through_views(void **state)
{
    (void)state;
    assert_string_equal(catalogue_reader_of("absence_excused_all"), "absences");
    assert_string_equal(catalogue_reader_of("absence_of_nobody"), "");
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(every_file_is_a_report_that_runs),
        TEST(a_report_is_run_by_its_roles_only),
        TEST(a_class_teacher_reads_the_own_class_only),
        TEST(arguments_are_checked),
        TEST(tables_that_are_being_closed_are_asked_again),
        TEST(a_correction_and_a_void_leave_the_old_row),
        TEST(every_entry_of_the_school_has_a_row),
        TEST(no_personal_text_is_in_the_tables),
        cmocka_unit_test(a_report_that_reads_a_table_is_found_through_views),
    };
    return cmocka_run_group_tests_name("journal/reports", tests, NULL, NULL);
}
