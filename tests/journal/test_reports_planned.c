/* Reports that compare lessons with the timetable. */
#include "proto/short_names.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/test.h"

#include <stdio.h>

/* On Monday, until the end of that day. slot 0: at all bells. The caller may say more, and records
 * it. */
static Zhurnal__V1__SubstitutionSet *substitute(
    struct rules_fixture *f, uint64_t absent, uint64_t by, uint32_t slot)
{
    Zhurnal__V1__SubstitutionSet *set =
        rules_substitute(rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY), absent, by, MONDAY);
    set->slot = slot;
    return set;
}

/* TEACHER holds the page, and writes the topic anew in place of the other one. */
static void correct_topic(struct rules_fixture *f, const char *topic, uint64_t author)
{
    const struct rules_event before = rules_event(f, 1);
    struct school_draft *draft = rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
    draft->actor.on_behalf_of = author;
    Zhurnal__V1__LessonHeld *held = DRAFT_ADD(draft, lesson_held, LESSON_HELD);
    held->lesson = LESSON + 1;
    held->page = PAGE;
    held->slot = 2;
    held->topic = draft_text(draft, topic);
    rules_replace(draft, &before, ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP);
    assert_int_equal(rules_end(f), 0);
}

static void hours_are_counted_for_the_substitute(void **state)
{
    static const char rows[] = "Учитель | Предмет | Своих уроков | Замещал других | Замещали его\n"
                               "Исаева | Математика | 0 | 1 | 0\n"
                               "Магомадов | Математика | 1 | 0 | 1\n";
    struct rules_fixture *f = *state;
    const struct report_call call = {
        .name = "hours", .arguments = {{"from", MONDAY}, {"to", TUESDAY}}};
    report_set_timetable(f, PAGE, SET_UP_DAY, 2);
    rules_wait_until(f, MONDAY, AT(8, 25));
    (void)substitute(f, TEACHER, OTHER_TEACHER, 2);
    assert_int_equal(rules_end(f), 0);
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    Zhurnal__V1__LessonHeld *held = DRAFT_ADD(
        rules_begin(f, OTHER_TEACHER, ROLE(SUBSTITUTE), MONDAY), lesson_held, LESSON_HELD);
    held->lesson = LESSON + 1;
    held->page = PAGE;
    held->slot = 2;
    assert_int_equal(rules_end(f), 0);
    assert_string_equal(report_run(f, &call), rows);
    correct_topic(f, "Проценты", OTHER_TEACHER);
    assert_string_equal(report_run(f, &call), rows);
    correct_topic(f, "Дроби", 0);
    assert_string_equal(report_run(f, &call), rows);
}

static void cancel(struct rules_fixture *f, uint32_t slot)
{
    Zhurnal__V1__LessonCancelled *cancelled =
        DRAFT_ADD(rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY), lesson_cancelled, LESSON_CANCELLED);
    cancelled->page = PAGE;
    cancelled->slot = slot;
    assert_int_equal(rules_end(f), 0);
}

static void move(struct rules_fixture *f, uint32_t slot, uint32_t to_slot)
{
    Zhurnal__V1__LessonMoved *moved =
        DRAFT_ADD(rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY), lesson_moved, LESSON_MOVED);
    moved->page = PAGE;
    moved->slot = slot;
    moved->to_day = MONDAY;
    moved->to_slot = to_slot;
    assert_int_equal(rules_end(f), 0);
}

/* The tables of the first report are used again. OTHER_PAGE has no timetable, and its lesson is the
 * last of the day. */
static void each_change_of_the_timetable_shows_in_the_next_report(void **state)
{
    struct rules_fixture *f = *state;
    const struct report_call call = {
        .name = "gaps", .arguments = {{"from", MONDAY}, {"to", MONDAY}}};
    report_set_timetable(f, PAGE, SET_UP_DAY, 3);
    rules_wait_until(f, MONDAY, AT(8, 0));
    Zhurnal__V1__LessonHeld *held = DRAFT_ADD(
        rules_begin(f, OTHER_TEACHER, ROLE(SUBJECT_TEACHER), MONDAY), lesson_held, LESSON_HELD);
    held->lesson = LESSON;
    held->page = OTHER_PAGE;
    held->slot = 9;
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(report_count(report_run(f, &call), "Магомадов | урок не записан"), 3);
    (void)substitute(f, TEACHER, OTHER_TEACHER, 2);
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(report_count(report_run(f, &call), "Магомадов | урок не записан"), 2);
    assert_int_equal(report_count(report_run(f, &call), "Исаева | урок не записан"), 1);
    cancel(f, 1);
    const struct rules_event cancelled = rules_event(f, 1);
    assert_int_equal(report_count(report_run(f, &call), "Магомадов | урок не записан"), 1);
    move(f, 3, 7);
    assert_int_equal(report_count(report_run(f, &call), "| 7 | 5А | Математика | Магомадов"), 1);
    rules_void(rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY), &cancelled,
        ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP);
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(report_count(report_run(f, &call), "Магомадов | урок не записан"), 2);
    report_set_timetable(f, PAGE, MONDAY, 4);
    assert_int_equal(report_count(report_run(f, &call), "Магомадов | урок не записан"), 3);
    Zhurnal__V1__CalendarDaySet *holiday =
        DRAFT_ADD(rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY), calendar_day_set, CALENDAR_DAY_SET);
    holiday->no_lessons = true;
    assert_int_equal(rules_end(f), 0);
    /* The lesson that was moved to that day goes too. */
    assert_int_equal(report_count(report_run(f, &call), "Магомадов | урок не записан"), 0);
}

static unsigned count_missing(struct rules_fixture *f, uint32_t slot)
{
    const struct report_call call = {
        .name = "gaps", .arguments = {{"from", MONDAY}, {"to", MONDAY}}};
    char row[64];
    (void)snprintf(row, sizeof row, "| %u | 5А | Математика | Магомадов | урок не записан", slot);
    return report_count(report_run(f, &call), row);
}

/* By the timetable there are lessons at the first three bells. */
static void a_lesson_is_expected_where_it_was_moved_last(void **state)
{
    struct rules_fixture *f = *state;
    report_set_timetable(f, PAGE, SET_UP_DAY, 3);
    rules_wait_until(f, MONDAY, AT(8, 0));
    move(f, 3, 7);
    move(f, 2, 3);
    rules_wait_until(f, TUESDAY, AT(8, 0));
    rules_hold_lesson(f, LESSON, TUESDAY, 1);
    assert_int_equal(count_missing(f, 2), 0);
    assert_int_equal(count_missing(f, 3), 1);
    assert_int_equal(count_missing(f, 7), 1);
}

static void a_lesson_that_was_moved_can_be_moved_on_and_cancelled(void **state)
{
    struct rules_fixture *f = *state;
    report_set_timetable(f, PAGE, SET_UP_DAY, 3);
    rules_wait_until(f, MONDAY, AT(8, 0));
    move(f, 3, 7);
    move(f, 7, 8);
    move(f, 2, 9);
    cancel(f, 9);
    rules_wait_until(f, TUESDAY, AT(8, 0));
    rules_hold_lesson(f, LESSON, TUESDAY, 1);
    assert_int_equal(count_missing(f, 1), 1);
    assert_int_equal(count_missing(f, 7), 0);
    assert_int_equal(count_missing(f, 8), 1);
    assert_int_equal(count_missing(f, 9), 0);
}

/* ---- who is to record a lesson ---- */

/* How many lessons of Monday the teacher has not recorded. On Tuesday the school has gone on. */
static unsigned count_missing_of(struct rules_fixture *f, const char *teacher)
{
    const struct report_call call = {
        .name = "gaps", .arguments = {{"from", MONDAY}, {"to", MONDAY}}};
    char row[64];
    (void)snprintf(row, sizeof row, "| %s | урок не записан", teacher);
    return report_count(report_run(f, &call), row);
}

static void hold_on_tuesday(struct rules_fixture *f)
{
    rules_wait_until(f, TUESDAY, AT(8, 0));
    rules_hold_lesson(f, LESSON, TUESDAY, 1);
}

/* He was to be away all day, and came for the first lesson. */
static void who_held_the_lesson_himself_was_not_substituted(void **state)
{
    struct rules_fixture *f = *state;
    const struct report_call call = {
        .name = "hours", .arguments = {{"from", MONDAY}, {"to", MONDAY}}};
    report_set_timetable(f, PAGE, SET_UP_DAY, 2);
    rules_wait_until(f, MONDAY, AT(8, 0));
    (void)substitute(f, TEACHER, OTHER_TEACHER, 0);
    assert_int_equal(rules_end(f), 0);
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    assert_int_equal(report_count(report_run(f, &call), "Магомадов | Математика | 1 | 0 | 1"), 1);
}

/* OTHER_TEACHER comes for the day, and CLASS_TEACHER where she has a lesson of her own. */
static void a_lesson_has_its_newest_substitute_alone(void **state)
{
    struct rules_fixture *f = *state;
    const struct report_call hours = {
        .name = "hours", .arguments = {{"from", MONDAY}, {"to", MONDAY}}};
    report_set_timetable(f, PAGE, SET_UP_DAY, 3);
    rules_wait_until(f, MONDAY, AT(8, 0));
    (void)substitute(f, TEACHER, OTHER_TEACHER, 0);
    assert_int_equal(rules_end(f), 0);
    (void)substitute(f, TEACHER, CLASS_TEACHER, 2);
    assert_int_equal(rules_end(f), 0);
    hold_on_tuesday(f);
    assert_int_equal(count_missing_of(f, "Исаева"), 2);
    assert_int_equal(count_missing_of(f, "Попова"), 1);
    assert_int_equal(report_count(report_run(f, &hours), "Магомадов | Математика | 0 | 0 | 3"), 1);
}

/* OTHER_TEACHER falls ill too, and comes back. Her own pages have nothing to do with it. */
static void a_substitute_can_have_a_substitute(void **state)
{
    struct rules_fixture *f = *state;
    report_set_timetable(f, PAGE, SET_UP_DAY, 3);
    rules_wait_until(f, MONDAY, AT(8, 0));
    (void)substitute(f, TEACHER, OTHER_TEACHER, 0);
    assert_int_equal(rules_end(f), 0);
    (void)substitute(f, OTHER_TEACHER, DEPUTY, 0);
    assert_int_equal(rules_end(f), 0);
    substitute(f, OTHER_TEACHER, CLASS_TEACHER, 2)->page = PAGE;
    assert_int_equal(rules_end(f), 0);
    substitute(f, OTHER_TEACHER, CLASS_TEACHER, 3)->page = PAGE;
    assert_int_equal(rules_end(f), 0);
    substitute(f, CLASS_TEACHER, OTHER_TEACHER, 3)->page = PAGE;
    assert_int_equal(rules_end(f), 0);
    hold_on_tuesday(f);
    assert_int_equal(count_missing_of(f, "Исаева"), 2);
    assert_int_equal(count_missing_of(f, "Попова"), 1);
}

static void a_substitution_without_a_last_day_goes_on(void **state)
{
    struct rules_fixture *f = *state;
    report_set_timetable(f, PAGE, SET_UP_DAY, 3);
    rules_wait_until(f, 20261120, AT(8, 0));
    Zhurnal__V1__SubstitutionSet *set = substitute(f, TEACHER, OTHER_TEACHER, 0);
    set->from_day = 20261120;
    set->to_day = 0;
    assert_int_equal(rules_end(f), 0);
    hold_on_tuesday(f);
    assert_int_equal(count_missing_of(f, "Исаева"), 3);
}

/* ---- days of a single class ---- */

/* Nobody was there to hold it: no teacher is asked why. */
static void a_lesson_without_teacher_and_substitute_is_nobodys_fault(void **state)
{
    struct rules_fixture *f = *state;
    struct report_call call = {.name = "gaps", .arguments = {{"from", MONDAY}, {"to", TUESDAY}}};
    report_set_timetable(f, PAGE, SET_UP_DAY, 1);
    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), MONDAY);
    Zhurnal__V1__StaffAway *away = DRAFT_ADD(draft, staff_away, STAFF_AWAY);
    away->person = TEACHER;
    away->from_day = away->to_day = MONDAY;
    assert_int_equal(rules_end_at(f, TUESDAY, AT(12, 0)), 0);
    assert_string_equal(strchr(report_run(f, &call), '\n') + 1,
        "23.11.2026 | 1 | 5А | Математика |  | не было ни учителя, ни замены | \n");
    call.name = "timeliness";
    assert_null(strstr(report_run(f, &call), "Магомадов"));

    /* Another teacher of the page was there. */
    rules_assign(rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY), OTHER_TEACHER, PAGE, MONDAY);
    assert_int_equal(rules_end(f), 0);
    call.name = "gaps";
    assert_string_equal(strchr(report_run(f, &call), '\n') + 1,
        "23.11.2026 | 1 | 5А | Математика | Исаева | урок не записан | \n");
}

/* weekday 0: no lessons. class_id 0: for the whole school. */
static void set_day(struct rules_fixture *f, uint32_t day, uint32_t weekday, uint64_t class_id)
{
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), day);
    Zhurnal__V1__CalendarDaySet *set = DRAFT_ADD(draft, calendar_day_set, CALENDAR_DAY_SET);
    set->no_lessons = weekday == 0;
    set->as_weekday = weekday;
    if (class_id != 0) {
        set->class_ids = draft_alloc(draft, sizeof *set->class_ids);
        set->class_ids[set->n_class_ids++] = class_id;
    }
    assert_int_equal(rules_end(f), 0);
}

/* There are lessons on Mondays alone. */
static void a_class_can_have_days_of_its_own(void **state)
{
    const struct {
        uint32_t day, weekday;
        uint64_t class_id;
        unsigned missing; /* On Monday and Tuesday. */
    } cases[] = {{TUESDAY, 1, CLASS, 6}, {TUESDAY, 1, OTHER_CLASS, 6}, {MONDAY, 0, CLASS, 3},
        {MONDAY, 1, CLASS, 6}, {MONDAY, 0, 0, 3}, {TUESDAY, 0, CLASS, 0}, {TUESDAY, 1, 0, 3}};
    struct rules_fixture *f = *state;
    const struct report_call call = {
        .name = "gaps", .arguments = {{"from", MONDAY}, {"to", TUESDAY}}};
    report_set_timetable(f, PAGE, SET_UP_DAY, 3);
    rules_wait_until(f, WEDNESDAY, AT(8, 0));
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        set_day(f, cases[i].day, cases[i].weekday, cases[i].class_id);
        assert_int_equal(report_count(report_run(f, &call), "урок не записан"), cases[i].missing);
    }
}

/* The school year has ended, and the lesson is made up for in the summer. */
static void a_lesson_is_expected_where_it_was_moved_out_of_its_year(void **state)
{
    enum { JUNE = 20270607 };
    struct rules_fixture *f = *state;
    const struct report_call call = {.name = "gaps", .arguments = {{"from", JUNE}, {"to", JUNE}}};
    report_set_timetable(f, PAGE, SET_UP_DAY, 1);
    Zhurnal__V1__LessonMoved *moved =
        DRAFT_ADD(rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY), lesson_moved, LESSON_MOVED);
    moved->page = PAGE;
    moved->slot = moved->to_slot = 1;
    moved->to_day = JUNE;
    assert_int_equal(rules_end(f), 0);
    rules_wait_until(f, JUNE + 1, AT(8, 0));
    report_set_timetable(f, OTHER_PAGE, JUNE + 1, 1);
    assert_int_equal(report_count(report_run(f, &call), "Магомадов | урок не записан"), 1);
}

/* The school has five days a week. GetTimetable shows the teacher this lesson all the same. */
static void a_lesson_that_the_timetable_has_on_saturday_is_expected(void **state)
{
    enum { SATURDAY = 20261121 };
    struct rules_fixture *f = *state;
    const struct report_call call = {
        .name = "gaps", .arguments = {{"from", SATURDAY}, {"to", SATURDAY}}};
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), SET_UP_DAY);
    Zhurnal__V1__TimetableSet *set = DRAFT_ADD(draft, timetable_set, TIMETABLE_SET);
    Zhurnal__V1__TimetableHour *hour =
        draft_message(draft, &zhurnal__v1__timetable_hour__descriptor);
    hour->weekday = 6;
    hour->slot = 1;
    set->page = PAGE;
    set->hours = &hour;
    set->n_hours = 1;
    assert_int_equal(rules_end(f), 0);
    hold_on_tuesday(f);
    assert_int_equal(report_count(report_run(f, &call), "Магомадов | урок не записан"), 1);
}

/* Whatever a test has recorded, an export has the same tables as the node. */
static int tear_down(void **state)
{
    report_check_export(*state);
    return rules_tear_down(state);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(hours_are_counted_for_the_substitute),
        TEST(who_held_the_lesson_himself_was_not_substituted),
        TEST(each_change_of_the_timetable_shows_in_the_next_report),
        TEST(a_lesson_is_expected_where_it_was_moved_last),
        TEST(a_lesson_that_was_moved_can_be_moved_on_and_cancelled),
        TEST(a_lesson_has_its_newest_substitute_alone),
        TEST(a_substitute_can_have_a_substitute),
        TEST(a_substitution_without_a_last_day_goes_on),
        TEST(a_lesson_without_teacher_and_substitute_is_nobodys_fault),
        TEST(a_class_can_have_days_of_its_own),
        TEST(a_lesson_is_expected_where_it_was_moved_out_of_its_year),
        TEST(a_lesson_that_the_timetable_has_on_saturday_is_expected),
    };
    return cmocka_run_group_tests_name("journal/reports/planned", tests, NULL, NULL);
}
