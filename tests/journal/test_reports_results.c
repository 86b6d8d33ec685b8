/* The reports of results, on a small school. All figures were worked out apart from the code, from
 * the two tables below and the formulas of docs/ru/results.md. */
#include "journal/reports/functions.h"
#include "proto/short_names.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/test.h"

#define MARK(name) ZHURNAL__V1__MARK_KIND__MARK_KIND_##name

enum { LEAVER = 5001, MOVER, EZHOVA, ZHUKOV, ZOTOV, SPORT, PROJECT, FIRST_QUARTER, PAGES = 5100 };
enum { SUBJECTS = 4, FIRST_ENDS = 20261027, SECOND_ENDS = 20261230 };

/* Final marks in mathematics, history, sport, and a project that only 5А has. n is н/а, o is
 * освобождён, + is зачёт, - is незачёт. */
struct finals {
    uint64_t pupil, class_id;
    const char *marks;
};
static const struct finals first[] = {{ANNA, CLASS, "555+"}, {BORIS, CLASS, "34o+"},
    {VERA, CLASS, "244+"}, {LEAVER, CLASS, "333+"}, {MOVER, CLASS, "444+"},
    {EZHOVA, OTHER_CLASS, "455"}, {ZHUKOV, OTHER_CLASS, "335"}, {0}};
/* The leaver got a 2 and left. The mover has a mean of 3,50 in mathematics from his old class, and
 * an order exempts him from sport. */
static const struct finals second[] = {{ANNA, CLASS, "555+"}, {BORIS, CLASS, "44o+"},
    {VERA, CLASS, "2n4+"}, {ZOTOV, CLASS, "453-"}, {EZHOVA, OTHER_CLASS, "n55"},
    {ZHUKOV, OTHER_CLASS, "345"}, {MOVER, OTHER_CLASS, " 4"}, {0}};

static uint64_t page_of(uint64_t class_id, size_t subject)
{
    return class_id == CLASS && subject < 2 ? PAGE + subject : PAGES + class_id * 10 + subject;
}

static uint64_t teacher_of(size_t subject)
{
    return subject == 0 ? TEACHER : OTHER_TEACHER;
}

static void open_pages(struct rules_fixture *f)
{
    static const uint64_t subjects[SUBJECTS] = {SUBJECT, OTHER_SUBJECT, SPORT, PROJECT};
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), SET_UP_DAY);
    rules_define_period(draft, FIRST_QUARTER, ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_QUARTER,
        SET_UP_DAY, FIRST_ENDS);
    for (uint64_t id = SPORT; id <= PROJECT; id++) {
        Zhurnal__V1__SubjectDefined *defined = DRAFT_ADD(draft, subject_defined, SUBJECT_DEFINED);
        defined->subject = id;
        defined->name = draft_text(draft, id == SPORT ? "Физкультура" : "Проект");
        defined->scale =
            id == SPORT ? ZHURNAL__V1__SCALE__SCALE_FIVE : ZHURNAL__V1__SCALE__SCALE_PASS;
        defined->marked = true;
    }
    for (uint64_t class_id = CLASS; class_id <= OTHER_CLASS; class_id++) {
        for (size_t i = class_id == CLASS ? 2 : 0; i < (class_id == CLASS ? 4U : 3U); i++) {
            rules_open_page(draft, page_of(class_id, i), class_id, subjects[i]);
            rules_assign(draft, teacher_of(i), page_of(class_id, i), SET_UP_DAY);
        }
    }
    assert_int_equal(rules_end(f), 0);
}

static void enrol(struct rules_fixture *f)
{
    static const char *const names[] = {"Гусев", "Даудов", "Ежова", "Жуков", "Зотов"};
    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), SET_UP_DAY);
    for (uint64_t id = LEAVER; id <= ZOTOV; id++) {
        Zhurnal__V1__PersonRegistered *person =
            DRAFT_ADD(draft, person_registered, PERSON_REGISTERED);
        person->person = id;
        person->surname_part =
            draft_part(draft, id, ZHURNAL__V1__BASIS__BASIS_LAW, names[id - LEAVER]);
        Zhurnal__V1__PupilEnrolled *enrolled = DRAFT_ADD(draft, pupil_enrolled, PUPIL_ENROLLED);
        enrolled->pupil = id;
        enrolled->class_id = id == EZHOVA || id == ZHUKOV ? OTHER_CLASS : CLASS;
        enrolled->order_number = draft_text(draft, "12");
    }
    assert_int_equal(rules_end(f), 0);
}

static void set_finals(
    struct rules_fixture *f, const struct finals *rows, uint64_t period, uint32_t day)
{
    for (const struct finals *row = rows; row->pupil != 0; row++) {
        for (size_t i = 0; row->marks[i] != '\0'; i++) {
            char c = row->marks[i];
            if (c == ' ') {
                continue;
            }
            bool is_number = c >= '2' && c <= '5';
            struct school_draft *draft = rules_begin(f, teacher_of(i), ROLE(SUBJECT_TEACHER), day);
            Zhurnal__V1__FinalMarkSet *set =
                rules_add_final(draft, row->pupil, is_number ? (uint32_t)(c - '0') : 0);
            set->page = page_of(row->class_id, i);
            set->period = period;
            set->mark->mark_kind = is_number ? MARK(NUMBER)
                : c == 'n'                   ? MARK(NOT_ASSESSED)
                : c == 'o'                   ? MARK(EXEMPT)
                : c == '+'                   ? MARK(PASSED)
                                             : MARK(FAILED);
            assert_int_equal(rules_end(f), 0);
        }
    }
}

static void leave_and_move(struct rules_fixture *f)
{
    for (uint32_t i = 0; i < 2; i++) {
        rules_hold_lesson(f, LESSON + i, MONDAY, i + 1);
        rules_add_mark(rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY), MOVER, 3 + i)
            ->lesson = LESSON + i;
        assert_int_equal(rules_end(f), 0);
    }
    set_finals(f, (const struct finals[]){{LEAVER, CLASS, "2"}, {0}}, QUARTER, MONDAY);
    rules_move_pupil(f, MOVER, CLASS, OTHER_CLASS, TUESDAY);
    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), TUESDAY);
    Zhurnal__V1__PupilLeft *left = DRAFT_ADD(draft, pupil_left, PUPIL_LEFT);
    left->pupil = LEAVER;
    left->class_id = CLASS;
    left->order_number = draft_text(draft, "34");
    assert_int_equal(rules_end(f), 0);
    Zhurnal__V1__ExemptionSet *exemption =
        DRAFT_ADD(rules_begin(f, DEPUTY, ROLE(DEPUTY), TUESDAY), exemption_set, EXEMPTION_SET);
    exemption->pupil = MOVER;
    exemption->subject = SPORT;
    exemption->from_day = TUESDAY;
    assert_int_equal(rules_end(f), 0);
}

static int set_up(void **state)
{
    int result = rules_set_up(state);
    struct rules_fixture *f = *state;
    open_pages(f);
    enrol(f);
    rules_wait_until(f, FIRST_ENDS, AT(12, 0));
    set_finals(f, first, FIRST_QUARTER, FIRST_ENDS);
    leave_and_move(f);
    rules_wait_until(f, SECOND_ENDS, AT(12, 0));
    set_finals(f, second, QUARTER, SECOND_ENDS);
    return result;
}

/* The rows, without the line of the columns. */
static const char *run(struct rules_fixture *f, const char *name, uint64_t period)
{
    const struct report_call call = {.name = name, .arguments = {{"period", (int64_t)period}}};
    return strchr(report_run(f, &call), '\n') + 1;
}

static void expect_row(const char *rows, const char *row)
{
    if (strstr(rows, row) == NULL) {
        fail_msg("no row %s in\n%s", row, rows);
    }
}

/* Each figure is: now | before | the difference. */
static void a_class_counts_its_pupils_of_the_last_day(void **state)
{
    assert_string_equal(run(*state, "results", QUARTER),
        "5А | 4 | 1 | 1 | 0 | 0 | 2 | 0 | 0 | 50,00 | 80,00 | -30,00 | 50,00 | 40,00 | 10,00 | "
        "65,00 | 60,30 | 4,70 | 4,10 | 3,79 | 0,31 | 0 | 0\n"
        "5Б | 3 | 0 | 1 | 1 | 1 | 0 | 1 | 0 | 66,70 | 100,00 | -33,30 | 33,30 | 50,00 | -16,70 | "
        "66,90 | 72,70 | -5,80 | 4,29 | 4,17 | 0,12 | 1 | 0\n"
        "Всего | 7 | 1 | 2 | 1 | 1 | 2 | 1 | 0 | 57,10 | 85,70 | -28,60 | 42,90 | 42,90 | 0,00 | "
        "65,80 | 64,00 | 1,80 | 4,18 | 3,90 | 0,28 | 1 | 0\n");
}

/* Зотов has no mark in it. */
static void a_first_period_has_no_differences(void **state)
{
    expect_row(run(*state, "results", FIRST_QUARTER),
        "5А | 6 | 1 | 1 | 2 | 1 | 1 | 0 | 1 | 80,00 |  |  | 40,00 |  |  | 60,30 |  |  | 3,79 |  |  "
        "| 0 | 4\n");
}

/* The quality rose by 14,29. The paper has 57,1 and 42,9, so it says 14,2. */
#define MATHEMATICS                                                                             \
    "1 | 3 | 1 | 1 | 1 | 0 | 0 | 0 | 71,40 | 85,70 | -14,30 | 57,10 | 42,90 | 14,20 | 50,10 | " \
    "50,30 | -0,20 | 3,67 | 3,43 | 0,24 | 1 | 0\n"

static void a_subject_counts_marks(void **state)
{
    const char *rows = run(*state, "results_subjects", QUARTER);
    expect_row(rows,
        "Математика |  | " MATHEMATICS
        "Математика | 5А | 1 | 2 | 0 | 1 | 0 | 0 | 0 | 0 | 75,00 | 80,00 | -5,00 | 75,00 | 40,00 | "
        "35,00 | 61,00 | 50,40 | 10,60 | 3,75 | 3,40 | 0,35 | 0 | 0\n"
        "Математика | 5Б | 0 | 1 | 1 | 0 | 1 | 0 | 0 | 0 | 66,70 | 100,00 | -33,30 | 33,30 | 50,00 "
        "| "
        "-16,70 | 35,70 | 50,00 | -14,30 | 3,50 | 3,50 | 0,00 | 1 | 0\n"
        "Проект |  | 0 | 0 | 0 | 0 | 0 | 0 | 3 | 1 |  |  |  |  |  |  |  |  |  |  |  |  | 0 | 0\n");
    expect_row(rows,
        "Физкультура |  | 3 | 1 | 1 | 0 | 0 | 2 | 0 | 0 | 100,00 | 100,00 | 0,00 | 80,00 | 83,30 | "
        "-3,30 | 80,00 | 77,30 | 2,70 | 4,40 | 4,33 | 0,07 | 0 | 0\n");
}

static void marks_count_for_the_last_teacher_of_the_period(void **state)
{
    struct rules_fixture *f = *state;
    expect_row(run(f, "results_teachers", QUARTER), "Магомадов |  |  | " MATHEMATICS);
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), SECOND_ENDS);
    Zhurnal__V1__TeachingEnded *ended = DRAFT_ADD(draft, teaching_ended, TEACHING_ENDED);
    ended->teacher = TEACHER;
    ended->page = page_of(OTHER_CLASS, 0);
    ended->last_day = WEDNESDAY;
    rules_assign(draft, CLASS_TEACHER, ended->page, WEDNESDAY + 1);
    assert_int_equal(rules_end(f), 0);
    const char *rows = run(f, "results_teachers", QUARTER);
    expect_row(rows, "Магомадов |  |  | 1 | 2 | 0 | 1 | 0 | 0 | 0 | 0 | 75,00 | 85,70 | -10,70 | ");
    expect_row(rows, "Попова | 5Б | Математика | 0 | 1 | 1 | 0 | 1 | 0 | 0 | 0 | 66,70 |  |  | ");
}

static void failing_pupils_and_single_threes_are_named(void **state)
{
    assert_string_equal(run(*state, "results_pupils", QUARTER),
        "1 | 5А | Висаитова | не успевает | не успевает | История | н/а |  | Исаева\n"
        "1 | 5А | Висаитова | не успевает | не успевает | Математика | 2 |  | Магомадов\n"
        "2 | 5А | Зотов | не успевает |  | Проект | незач |  | Исаева\n"
        "3 | 5Б | Ежова | есть н/а | на «4» и «5» | Математика | н/а |  | Магомадов\n"
        "4 | 5Б | Жуков | одна тройка | с тройками | Математика | 3 |  | Магомадов\n");
    assert_string_equal(run(*state, "results_counts", QUARTER), "2 | 1\n");
}

static void a_pupil_who_moved_brings_his_marks_along(void **state)
{
    const struct report_call call = {
        .name = "results_class", .arguments = {{"class", OTHER_CLASS}, {"period", QUARTER}}};
    const char *rows = report_run(*state, &call);
    expect_row(rows,
        "1 | Даудов | на «4» и «5» | История | 4 |  | Исаева |  | 4\n"
        "1 | Даудов | на «4» и «5» | Математика | 4 | да | Магомадов | 3,50 | 4\n"
        "1 | Даудов | на «4» и «5» | Физкультура | осв. |  | Исаева |  | 4\n");
    assert_int_equal(report_count(rows, ""), 9);
}

/* Grade 1 has no marks. A stage has a row if it adds up some classes, and not all. */
static void stages_have_rows_and_grade_1_has_none(void **state)
{
    struct rules_fixture *f = *state;
    const uint64_t pupils[] = {ANNA, BORIS};
    for (uint32_t i = 0; i < 2; i++) {
        struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), SECOND_ENDS);
        Zhurnal__V1__ClassFormed *formed = DRAFT_ADD(draft, class_formed, CLASS_FORMED);
        formed->class_id = PAGES + i;
        formed->year = YEAR;
        formed->grade = i + 1;
        formed->letter = draft_text(draft, "В");
        formed->shift = 1;
        assert_int_equal(rules_end(f), 0);
        rules_move_pupil(f, pupils[i], CLASS, PAGES + i, SECOND_ENDS);
    }
    const char *rows = run(f, "results", QUARTER);
    assert_int_equal(strncmp(rows, "2В | 1 | 0 | 1 | ", strlen("2В | 1 | 0 | 1 | ")), 0);
    expect_row(rows, "\n5-е | 5 | 0 | 1 | 1 | 1 | 2 | 1 | 0 | 40,00 | 85,70 | ");
    expect_row(rows, "\nВсего | 6 | ");
    assert_null(strstr(rows, "1В"));
}

static void a_mean_leads_to_a_mark_by_the_thresholds_of_the_scale(void **state)
{
    static const char sql[] = "SELECT group_concat(ifnull(mark_of_mean(column1), '-'), '') "
                              "FROM (VALUES (NULL), (249), (250), (349), (350), (449), (450))";
    static struct functions functions;
    sqlite3 *db;
    sqlite3_stmt *query;
    (void)state;
    assert_int_equal(sqlite3_open(":memory:", &db), SQLITE_OK);
    assert_int_equal(functions_add(db, &functions, NULL), SQLITE_OK);
    assert_int_equal(sqlite3_prepare_v2(db, sql, -1, &query, NULL), SQLITE_OK);
    assert_int_equal(sqlite3_step(query), SQLITE_ROW);
    assert_string_equal((const char *)sqlite3_column_text(query, 0), "-233445");
    assert_int_equal(sqlite3_finalize(query), SQLITE_OK);
    assert_int_equal(sqlite3_close(db), SQLITE_OK);
    functions_deinit(&functions);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {TEST(a_class_counts_its_pupils_of_the_last_day),
        TEST(a_first_period_has_no_differences), TEST(a_subject_counts_marks),
        TEST(marks_count_for_the_last_teacher_of_the_period),
        TEST(failing_pupils_and_single_threes_are_named),
        TEST(a_pupil_who_moved_brings_his_marks_along),
        cmocka_unit_test(a_mean_leads_to_a_mark_by_the_thresholds_of_the_scale),
        TEST(stages_have_rows_and_grade_1_has_none)};
    return cmocka_run_group_tests_name("journal/reports/results", tests, NULL, NULL);
}
