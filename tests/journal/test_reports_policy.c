/* Reports follow the school's policy, in their numbers and in the headings that name a limit. */
#include "proto/short_names.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/test.h"

#include <string.h>

enum { THURSDAY = 20261126 };

static Zhurnal__V1__PolicyAdopted *begin_policy(struct rules_fixture *f, uint32_t day)
{
    return DRAFT_ADD(rules_begin(f, HEAD, ROLE(HEAD), day), policy_adopted, POLICY_ADOPTED);
}

static const struct report_call timeliness = {
    .name = "timeliness", .arguments = {{"from", MONDAY}, {"to", MONDAY}}};

/* Whether Monday's lesson counts as not recorded. A report's time is that of the school's last
 * entry, so somebody records something at that moment. */
static bool is_missing_at(struct rules_fixture *f, uint32_t day, int64_t ms)
{
    (void)rules_excuse(rules_begin(f, CLASS_TEACHER, ROLE(CLASS_TEACHER), day), ANNA, day, day);
    assert_int_equal(rules_end_at(f, day, ms), 0);
    return report_count(report_run(f, &timeliness), "Магомадов") > 0;
}

static void a_lesson_is_missing_from_the_hour_that_the_school_has_set(void **state)
{
    struct rules_fixture *f = *state;
    report_set_timetable(f, PAGE, SET_UP_DAY, 1);
    begin_policy(f, MONDAY)->next_day_minutes = 18 * 60 + 30;
    assert_int_equal(rules_end(f), 0);
    assert_false(is_missing_at(f, TUESDAY, AT(18, 30) - 1));
    assert_true(is_missing_at(f, TUESDAY, AT(18, 30)));
    assert_non_null(strstr(report_run(f, &timeliness), " | До 18:30 следующего дня | "));
}

static void a_lesson_is_missing_from_the_next_school_day_on(void **state)
{
    struct rules_fixture *f = *state;
    report_set_timetable(f, PAGE, SET_UP_DAY, 1);
    begin_policy(f, MONDAY)->next_school_day = true;
    assert_int_equal(rules_end(f), 0);
    Zhurnal__V1__CalendarDaySet *holiday = DRAFT_ADD(
        rules_begin(f, DEPUTY, ROLE(DEPUTY), TUESDAY), calendar_day_set, CALENDAR_DAY_SET);
    holiday->no_lessons = true;
    assert_int_equal(rules_end(f), 0);
    assert_false(is_missing_at(f, WEDNESDAY, AT(12, 0) - 1));
    assert_true(is_missing_at(f, WEDNESDAY, AT(12, 0)));
}

static void a_lesson_is_not_missing_while_its_limit_is_extended(void **state)
{
    struct rules_fixture *f = *state;
    report_set_timetable(f, PAGE, SET_UP_DAY, 1);
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY);
    Zhurnal__V1__DeadlineExtended *extended =
        DRAFT_ADD(draft, deadline_extended, DEADLINE_EXTENDED);
    extended->from_day = extended->to_day = TUESDAY;
    extended->due_day = WEDNESDAY;
    extended->teacher = TEACHER;
    extended->reason_part =
        draft_part(draft, DEPUTY, ZHURNAL__V1__BASIS__BASIS_SERVICE, "Не было связи");
    assert_int_equal(rules_end_at(f, MONDAY, AT(8, 0)), 0);
    assert_false(is_missing_at(f, THURSDAY, -1));
    assert_true(is_missing_at(f, THURSDAY, 0));
}

/* ANNA has one mark, and the two other pupils have none. */
static void few_marks_are_fewer_than_the_school_asks_for(void **state)
{
    struct rules_fixture *f = *state;
    struct report_call call = {.name = "marks", .arguments = {{"from", MONDAY}, {"to", TUESDAY}}};
    begin_policy(f, TUESDAY)->marks_minimum = 1;
    assert_int_equal(rules_end(f), 0);
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    rules_add_mark(rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY), ANNA, 5);
    assert_int_equal(rules_end(f), 0);
    const char *rows = report_run(f, &call);
    assert_int_equal(report_count(rows, "Магомадов | 3 | 1 | 0,33 | 2 | 2 | 0"), 1);
    assert_non_null(strstr(rows, " | Меньше 1 | "));

    call.arguments[1].value = MONDAY;
    rows = report_run(f, &call);
    assert_int_equal(report_count(rows, "Магомадов | 3 | 1 | 0,33 | 2 | 3 | 0"), 1);
    assert_non_null(strstr(rows, " | Меньше трёх | "));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_lesson_is_missing_from_the_hour_that_the_school_has_set),
        TEST(a_lesson_is_missing_from_the_next_school_day_on),
        TEST(a_lesson_is_not_missing_while_its_limit_is_extended),
        TEST(few_marks_are_fewer_than_the_school_asks_for),
    };
    return cmocka_run_group_tests_name("journal/reports/policy", tests, NULL, NULL);
}
