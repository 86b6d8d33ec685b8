/* A subject that is marked by half-years among quarters: its means, its locks, and the reports. */
#include "tests/lib/report_fixture.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

#include <stdio.h>

#define HALVES "{'half_year_marks_set': {'year': 100, 'grade': %d, 'subjects': [%s]}}"
#define PERIOD                                                                         \
    "{'period_defined': {'period': %d, 'year': 100, 'period_kind': %d, 'number': %d, " \
    "'first_day': %d, 'last_day': %d}}"
#define ABSENT "{'attendance_taken': {'lesson': %d, 'exceptions': [{'pupil': 41, 'code': 1}]}}"
#define SHEET  "{'marks_brought': {'pupil': 41, 'subject': 120, 'period': %d, %s}}"

/* QUARTER of the fixture is the second. */
enum { FIRST = 2000, THIRD, FOURTH, WHOLE, OVERALL, SENIORS, SENIOR_PAGE };
enum { OCTOBER = 20261012, MAY = 20270524 };

/* Anna has 2 and 3 in the first quarter and 5 in the second. She misses a lesson in each. */
static struct rules_fixture *teach(struct rules_fixture *f)
{
    STORY(f, DEPUTY, SET_UP_DAY, PERIOD "," PERIOD "," PERIOD "," PERIOD, FIRST, 1, 1, SET_UP_DAY,
        20261026, THIRD, 1, 3, 20270111, 20270325, FOURTH, 1, 4, 20270405, 20270526, WHOLE, 4, 1,
        SET_UP_DAY, 20270526);
    static const int lessons[][2] = {
        {OCTOBER, 2}, {OCTOBER + 1, 3}, {OCTOBER + 2, 0}, {MONDAY, 5}, {TUESDAY, 0}};
    for (int i = 0; i < 5; i++) {
        const uint32_t day = (uint32_t)lessons[i][0];
        rules_hold_lesson(f, LESSON + (uint64_t)i, day, 1);
        if (lessons[i][1] != 0) {
            STORY(f, TEACHER, day, STORY_MARK, ANNA, LESSON + i, lessons[i][1]);
        } else {
            STORY(f, TEACHER, day, ABSENT, LESSON + i);
        }
    }
    return f;
}

static void choose(struct rules_fixture *f, int grade, const char *subjects)
{
    STORY(f, DEPUTY, TUESDAY, HALVES, grade, subjects);
}

/* Anna's mean, marks and absences. Her diary and her class must say the same. */
static const char *result_in(struct rules_fixture *f, uint64_t period)
{
    static char texts[2][64];
    Zhurnal__V1__GetDiaryRequest of_pupil = ZHURNAL__V1__GET_DIARY_REQUEST__INIT;
    Zhurnal__V1__GetClassRequest of_class = ZHURNAL__V1__GET_CLASS_REQUEST__INIT;
    of_pupil.pupil = ANNA;
    of_class.class_id = CLASS;
    of_class.period = period;
    for (int k = 0; k < 2; k++) {
        const Zhurnal__V1__GetDiaryResponse *diary = k == 0
            ? views_read_as(f, HEAD, 0, VIEWS_CALL(get_diary, reads_get_diary), &of_pupil)
            : NULL;
        const Zhurnal__V1__GetClassResponse *class = k == 1
            ? views_read_as(f, HEAD, 0, VIEWS_CALL(get_class, reads_get_class), &of_class)
            : NULL;
        texts[k][0] = '\0';
        for (size_t i = 0; i < (k == 0 ? diary->n_results : class->n_results); i++) {
            const Zhurnal__V1__SubjectResult *one = (k == 0 ? diary->results : class->results)[i];
            if (one->pupil == ANNA && one->subject == SUBJECT && one->period == period) {
                (void)snprintf(texts[k], sizeof texts[k], "%u of %u, %u absent", one->mean,
                    one->marks, one->absences);
            }
        }
    }
    assert_string_equal(texts[0], texts[1]);
    return texts[0];
}

static const char *report(struct rules_fixture *f, const char *name, int64_t period)
{
    struct report_call call = {name, DEPUTY, ZHURNAL__V1__ROLE__ROLE_DEPUTY, {{"period", period}}};
    if (strcmp(name, "results_class") == 0) {
        call.arguments[1].name = "class";
        call.arguments[1].value = CLASS;
    }
    return report_run(f, &call);
}

static void the_mean_of_the_second_quarter_covers_the_half_year(void **state)
{
    struct rules_fixture *f = teach(*state);
    assert_string_equal(result_in(f, QUARTER), "500 of 1, 1 absent");
    choose(f, 6, "120");
    choose(f, 5, "121");
    assert_string_equal(result_in(f, QUARTER), "500 of 1, 1 absent");
    const uint64_t before = f->ledger.last;
    choose(f, 5, "120, 121");
    assert_string_equal(result_in(f, QUARTER), "333 of 3, 1 absent");
    assert_string_equal(result_in(f, FIRST), "250 of 2, 1 absent");
    assert_non_null(strstr(story_page(f, PAGE, 0), "= 333"));
    assert_non_null(strstr(story_page(f, PAGE, before), "= 500"));
    STORY(f, SECRETARY, TUESDAY, SHEET, FIRST, "'marks': [{'mark_kind': 1, 'number': 4}]");
    assert_string_equal(result_in(f, QUARTER), "350 of 4, 1 absent");
    choose(f, 5, "121");
    assert_string_equal(result_in(f, QUARTER), "500 of 1, 1 absent");
}

static uint32_t warnings_of(struct rules_fixture *f, int period, int number)
{
    const uint32_t day = period == WHOLE ? MAY : TUESDAY;
    const struct rules_event mark = STORY(f, TEACHER, day, STORY_FINAL, ANNA, period, number);
    const uint32_t warnings = f->verdict.events[0].warnings;
    assert_int_equal(story_void(f, TEACHER, day, mark), 0);
    return warnings;
}

static void the_rule_compares_a_final_mark_with_the_same_mean(void **state)
{
    struct rules_fixture *f = teach(*state);
    assert_int_equal(warnings_of(f, QUARTER, 3), WARNING_FEW_MARKS | WARNING_FAR_FROM_MEAN);
    choose(f, 5, "120");
    assert_int_equal(warnings_of(f, QUARTER, 3), 0);
    assert_int_equal(warnings_of(f, QUARTER, 5), WARNING_FAR_FROM_MEAN);
    STORY(f, SECRETARY, TUESDAY, SHEET, FIRST,
        "'marks': [{'mark_kind': 1, 'number': 5}, {'mark_kind': 1, 'number': 5}, "
        "{'mark_kind': 1, 'number': 5}, {'mark_kind': 1, 'number': 5}]");
    assert_int_equal(warnings_of(f, QUARTER, 3), WARNING_FAR_FROM_MEAN);
}

/* Another school may have marked the subject by quarters. */
static void the_year_counts_only_the_marks_of_half_years(void **state)
{
    struct rules_fixture *f = teach(*state);
    choose(f, 5, "120");
    STORY(f, SECRETARY, TUESDAY, SHEET, FIRST, "'final_mark': {'mark_kind': 1, 'number': 2}");
    STORY(f, TEACHER, TUESDAY, STORY_FINAL, ANNA, QUARTER, 5);
    rules_wait_until(f, MAY, AT(9, 0));
    assert_int_equal(
        story_try(f, TEACHER, MAY, STORY_FINAL, ANNA, THIRD, 4), RULE_MARKED_BY_HALF_YEARS);
    STORY(f, TEACHER, MAY, STORY_FINAL, ANNA, FOURTH, 5);
    assert_string_equal(result_in(f, WHOLE), "500 of 3, 2 absent");
    assert_int_equal(warnings_of(f, WHOLE, 5), 0);
}

static void reports_miss_no_mark_in_the_first_quarter(void **state)
{
    struct rules_fixture *f = teach(*state);
    assert_int_equal(report_count(report(f, "closing", FIRST), "| 3 | не подписана"), 2);
    assert_int_equal(report_count(report(f, "results_class", FIRST), "Математика"), 3);
    choose(f, 5, "120");
    assert_int_equal(report_count(report(f, "closing", FIRST), "| 3 | не подписана"), 1);
    assert_int_equal(report_count(report(f, "closing", FIRST), "не подписана"), 2);
    assert_int_equal(report_count(report(f, "closing", QUARTER), "| 3 | не подписана"), 2);
    assert_int_equal(report_count(report(f, "results_class", FIRST), "Математика"), 0);
    assert_int_equal(report_count(report(f, "results_class", FIRST), "История"), 3);
    assert_int_equal(
        report_count(report(f, "results_class", QUARTER), "одна тройка | Математика"), 1);
    story_sign_off(f, PAGE, FIRST);
    assert_int_equal(report_count(report(f, "closing", FIRST), "Математика"), 0);
    report_check_export(f);
}

static void the_signature_of_the_second_quarter_protects_the_half_year(void **state)
{
    struct rules_fixture *f = teach(*state);
    choose(f, 5, "120");
    const int seen = (int)f->ledger.last;
    STORY(f, TEACHER, OCTOBER, STORY_MARK, BORIS, LESSON, 4);
    assert_int_equal(
        story_try(f, DEPUTY, TUESDAY,
            "{'page_signed_off': {'page': 130, 'period': 101, 'seen_index': %d}}", seen),
        RULE_PAGE_CHANGED);
    story_sign_off(f, PAGE, QUARTER);
    assert_int_equal(story_try(f, TEACHER, OCTOBER, STORY_MARK, VERA, LESSON, 4), RULE_PAGE_LOCKED);
    assert_int_equal(
        story_try(f, SECRETARY, TUESDAY, SHEET, FIRST, "'marks': [{'mark_kind': 1, 'number': 4}]"),
        RULE_PAGE_LOCKED);
    story_unlock(f, PAGE, QUARTER, TUESDAY);
    STORY(f, TEACHER, OCTOBER, STORY_MARK, VERA, LESSON, 4);
}

static void the_overall_mark_of_grade_11_awaits_no_first_or_third_quarter(void **state)
{
    struct rules_fixture *f = teach(*state);
    STORY(f, DEPUTY, TUESDAY,
        "{'class_formed': {'class_id': %d, 'year': 100, 'grade': 11}},"
        "{'page_opened': {'page': %d, 'class_id': %d, 'subject': 120, 'year': 100}}," PERIOD,
        SENIORS, SENIOR_PAGE, SENIORS, OVERALL, 6, 1, 20270527, 20270630);
    rules_move_pupil(f, VERA, CLASS, SENIORS, WEDNESDAY);
    choose(f, 11, "120");
    Zhurnal__V1__GetOverallMarksRequest request = ZHURNAL__V1__GET_OVERALL_MARKS_REQUEST__INIT;
    request.class_id = SENIORS;
    const Zhurnal__V1__GetOverallMarksResponse *reply =
        views_read_as(f, HEAD, 0, VIEWS_CALL(get_overall_marks, reads_get_overall_marks), &request);
    char text[100] = "";
    assert_true(reply->n_marks > 0);
    for (size_t i = 0; i < reply->marks[0]->n_terms; i++) {
        const Zhurnal__V1__OverallTerm *term = reply->marks[0]->terms[i];
        (void)snprintf(text + strlen(text), sizeof text - strlen(text), "%u:%d/%u ", term->grade,
            (int)term->period_kind, term->number);
    }
    assert_string_equal(text, "10:4/0 11:3/1 11:3/2 11:4/0 ");
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(the_mean_of_the_second_quarter_covers_the_half_year),
        TEST(the_rule_compares_a_final_mark_with_the_same_mean),
        TEST(the_year_counts_only_the_marks_of_half_years),
        TEST(reports_miss_no_mark_in_the_first_quarter),
        TEST(the_signature_of_the_second_quarter_protects_the_half_year),
        TEST(the_overall_mark_of_grade_11_awaits_no_first_or_third_quarter),
    };
    return cmocka_run_group_tests_name("journal/half_years", tests, NULL, NULL);
}
