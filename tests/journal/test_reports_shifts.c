/* The reports of a school whose classes have different bells, and whose subjects have kinds. */
#include "proto/feature_levels.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

#include <stdio.h>

/* TEACHER holds PAGE of 5А, and these. The last four are pages of 5А too. */
enum { PAGE_OF_5B = 140, EXTRA_PAGE, CLUB_PAGE, AFTER_SCHOOL_PAGE, OTHER_AFTER_SCHOOL_PAGE };
enum { LATE_CLASS = 160, MIXED_GROUP, MIXED_PAGE };
enum { EXTRACURRICULAR = 1, CLUB, AFTER_SCHOOL };
enum { DAY = SET_UP_DAY + 1, NEXT_MONDAY = 20261130 };

#define MINUTE(hours, minutes) ((hours)*60 + (minutes))

/* Three lessons of 40 minutes, one in every 50. `whose` is a field with its comma, or "". */
static void ring(struct rules_fixture *f, const char *whose, int first)
{
    STORY(f, DEPUTY, DAY,
        "{'bell_schedule_set': {%s 'weekdays': [1], 'bells': ["
        "{'slot': 1, 'from_minute': %d, 'to_minute': %d},"
        "{'slot': 2, 'from_minute': %d, 'to_minute': %d},"
        "{'slot': 3, 'from_minute': %d, 'to_minute': %d}]}}",
        whose, first, first + 40, first + 50, first + 90, first + 100, first + 140);
}

static void open_page(struct rules_fixture *f, int page, int class_id, int subject)
{
    STORY(f, DEPUTY, DAY,
        "{'page_opened': {'page': %d, 'class_id': %d, 'subject': %d, 'year': 100}},"
        "{'teaching_assigned': {'teacher': %d, 'page': %d, 'from_day': %d}}",
        page, class_id, subject, TEACHER, page, DAY);
}

/* The page has a subject of its own, and on Mondays an hour with its own times. */
static void open_kind(struct rules_fixture *f, int page, int kind, int slot, int from, int to)
{
    STORY(f, DEPUTY, DAY,
        "{'subject_defined': {'subject': %d, 'name': 'Иное', 'subject_kind': %d}}", page + 100,
        kind);
    open_page(f, page, CLASS, page + 100);
    STORY(f, DEPUTY, DAY,
        "{'timetable_set': {'page': %d, 'hours': "
        "[{'weekday': 1, 'slot': %d, 'from_minute': %d, 'to_minute': %d}]}}",
        page, slot, from, to);
}

/* Vera is the pupil of 5Б. The school's bells begin at 8:30. */
static void form_school(struct rules_fixture *f)
{
    rules_move_pupil(f, VERA, CLASS, OTHER_CLASS, DAY);
    open_page(f, PAGE_OF_5B, OTHER_CLASS, SUBJECT);
    ring(f, "", MINUTE(8, 30));
}

static int set_up(void **state)
{
    (void)rules_set_up(state);
    form_school(*state);
    return 0;
}

static int set_up_at_level_12(void **state)
{
    (void)rules_set_up_at(state, LEVEL_OF_SIGNATURES);
    form_school(*state);
    return 0;
}

static int lesson_at(int page, int day, int slot)
{
    return day % 100 * 100000 + page * 100 + slot;
}

/* absent: a pupil, or 0. */
static void hold(struct rules_fixture *f, int page, int day, int slot, int absent)
{
    char exception[64] = "";
    if (absent != 0) {
        snprintf(exception, sizeof exception, "{'pupil': %d, 'code': 1}", absent);
    }
    STORY(f, TEACHER, (uint32_t)day,
        "{'lesson_held': {'lesson': %d, 'page': %d, 'slot': %d, 'topic': 'Тема'}},"
        "{'attendance_taken': {'lesson': %d, 'exceptions': [%s]}}",
        lesson_at(page, day, slot), page, slot, lesson_at(page, day, slot), exception);
}

static const char *rows_of(struct rules_fixture *f, const char *name, uint32_t day)
{
    const struct report_call call = {.name = name, .arguments = {{"from", day}, {"to", day}}};
    return strchr(report_run(f, &call), '\n') + 1;
}

/* ---- pay ---- */

static void the_same_bell_at_two_times_is_two_hours(void **state)
{
    struct rules_fixture *f = *state;
    ring(f, "'class_ids': [111],", MINUTE(9, 20));
    rules_wait_until(f, MONDAY, AT(12, 0));
    hold(f, PAGE, MONDAY, 1, 0);
    hold(f, PAGE_OF_5B, MONDAY, 1, 0);
    assert_string_equal(rows_of(f, "workload", MONDAY), "Магомадов | 2 | 0 | 0 | 0 | 0 | 0 | 0\n");
    hold(f, PAGE, MONDAY, 2, 0); /* It is at 9:20 too. */
    assert_string_equal(rows_of(f, "workload", MONDAY), "Магомадов | 2 | 0 | 1 | 0 | 0 | 0 | 0\n");
}

static void lessons_that_share_half_of_their_time_are_two_hours(void **state)
{
    struct rules_fixture *f = *state;
    ring(f, "'class_ids': [111],", MINUTE(8, 50));
    rules_wait_until(f, MONDAY, AT(12, 0));
    hold(f, PAGE, MONDAY, 1, 0);
    hold(f, PAGE_OF_5B, MONDAY, 1, 0);
    assert_string_equal(rows_of(f, "workload", MONDAY), "Магомадов | 2 | 0 | 0 | 0 | 0 | 0 | 0\n");
}

static void lessons_of_level_12_are_together_only_at_one_slot(void **state)
{
    struct rules_fixture *f = *state;
    ring(f, "'class_ids': [111],", MINUTE(9, 20));
    rules_wait_until(f, MONDAY, AT(12, 0));
    hold(f, PAGE_OF_5B, MONDAY, 1, 0);
    const struct rules_event held = rules_event(f, 1);
    rules_raise_level(f, LEVEL_OF_FAMILIES);
    hold(f, PAGE, MONDAY, 2, 0);
    assert_string_equal(rows_of(f, "workload", MONDAY), "Магомадов | 2 | 0 | 0 | 0 | 0 | 0 | 0\n");
    STORY(f, TEACHER, MONDAY,
        "{'replaces': %s, 'correction_reason': 1, "
        "'lesson_held': {'lesson': %d, 'page': %d, 'slot': 1, 'topic': 'Дроби'}}",
        story_ref(held), lesson_at(PAGE_OF_5B, MONDAY, 1), PAGE_OF_5B);
    assert_string_equal(rows_of(f, "workload", MONDAY), "Магомадов | 2 | 0 | 0 | 0 | 0 | 0 | 0\n");
}

/* A lesson of 5Б, and one of the group of Anna and Boris. LATE_CLASS is of the second shift. */
static void hold_with_a_group(struct rules_fixture *f, bool moves_before_joining)
{
    STORY(f, DEPUTY, DAY,
        "{'class_formed': {'class_id': %d, 'year': 100, 'grade': 5, 'letter': 'В', 'shift': 2}},"
        "{'group_formed': {'group': %d, 'year': 100, 'name': 'Сборная'}},"
        "{'page_opened': {'page': %d, 'group': %d, 'subject': %d, 'year': 100}},"
        "{'teaching_assigned': {'teacher': %d, 'page': %d, 'from_day': %d}}",
        LATE_CLASS, MIXED_GROUP, MIXED_PAGE, MIXED_GROUP, SUBJECT, TEACHER, MIXED_PAGE, DAY);
    if (moves_before_joining) {
        rules_move_pupil(f, ANNA, CLASS, LATE_CLASS, DAY);
    }
    STORY(f, DEPUTY, DAY,
        "{'group_joined': {'group': %d, 'pupil': %d}}, {'group_joined': {'group': %d, 'pupil': "
        "%d}}",
        MIXED_GROUP, ANNA, MIXED_GROUP, BORIS);
    rules_wait_until(f, MONDAY, AT(18, 0));
    hold(f, PAGE_OF_5B, MONDAY, 1, 0);
    hold(f, MIXED_PAGE, MONDAY, 1, 0);
}

static void at_level_12_a_group_of_two_shifts_is_an_hour_of_its_own(void **state)
{
    struct rules_fixture *f = *state;
    hold_with_a_group(f, true);
    rules_raise_level(f, LEVEL_OF_FAMILIES);
    assert_string_equal(rows_of(f, "workload", MONDAY), "Магомадов | 2 | 0 | 0 | 0 | 0 | 0 | 0\n");
}

/* Release 0.4.0 took the last class of the group's first pupil. */
static void at_level_12_a_pupil_who_moves_gives_the_group_two_shifts(void **state)
{
    struct rules_fixture *f = *state;
    hold_with_a_group(f, false);
    assert_string_equal(rows_of(f, "workload", MONDAY), "Магомадов | 1 | 0 | 1 | 0 | 0 | 0 | 0\n");
    rules_move_pupil(f, ANNA, CLASS, LATE_CLASS, TUESDAY);
    assert_string_equal(rows_of(f, "workload", MONDAY), "Магомадов | 2 | 0 | 0 | 0 | 0 | 0 | 0\n");
}

static void a_move_at_level_13_leaves_the_pay_of_a_group(void **state)
{
    struct rules_fixture *f = *state;
    hold_with_a_group(f, false);
    rules_raise_level(f, LEVEL_OF_FAMILIES);
    rules_move_pupil(f, ANNA, CLASS, LATE_CLASS, TUESDAY);
    assert_string_equal(rows_of(f, "workload", MONDAY), "Магомадов | 1 | 0 | 1 | 0 | 0 | 0 | 0\n");
}

static void a_later_change_of_shift_leaves_the_pay_of_a_past_day(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, MONDAY, AT(12, 0));
    hold(f, PAGE, MONDAY, 1, 0);
    hold(f, PAGE_OF_5B, MONDAY, 1, 0);
    STORY(f, DEPUTY, TUESDAY, "{'class_shift_set': {'class_id': 111, 'shift': 2}}");
    rules_wait_until(f, NEXT_MONDAY, AT(18, 0));
    hold(f, PAGE, NEXT_MONDAY, 1, 0);
    hold(f, PAGE_OF_5B, NEXT_MONDAY, 1, 0);
    assert_string_equal(rows_of(f, "workload", MONDAY), "Магомадов | 1 | 0 | 1 | 0 | 0 | 0 | 0\n");
    assert_string_equal(
        rows_of(f, "workload", NEXT_MONDAY), "Магомадов | 2 | 0 | 0 | 0 | 0 | 0 | 0\n");
    report_check_export(f);
}

static void each_kind_is_paid_apart_and_a_minute_of_two_groups_counts_once(void **state)
{
    struct rules_fixture *f = *state;
    open_kind(f, EXTRA_PAGE, EXTRACURRICULAR, 4, MINUTE(8, 30), MINUTE(9, 10));
    open_kind(f, CLUB_PAGE, CLUB, 5, MINUTE(14, 0), MINUTE(15, 0));
    open_kind(f, AFTER_SCHOOL_PAGE, AFTER_SCHOOL, 6, MINUTE(13, 0), MINUTE(17, 0));
    open_kind(f, OTHER_AFTER_SCHOOL_PAGE, AFTER_SCHOOL, 7, MINUTE(14, 0), MINUTE(18, 0));
    rules_wait_until(f, MONDAY, AT(18, 0));
    hold(f, PAGE, MONDAY, 1, 0);
    for (int i = 0; i < 4; i++) {
        hold(f, EXTRA_PAGE + i, MONDAY, 4 + i, 0);
    }
    assert_string_equal(
        rows_of(f, "workload", MONDAY), "Магомадов | 4 | 0 | 1 | 1 | 1 | 1 | 300\n");
    report_check_export(f);
}

/* ---- gaps ---- */

/* Reports know the time by the school's last entry. */
static const char *gaps_at(struct rules_fixture *f, int minute)
{
    rules_wait_until(f, MONDAY, AT(0, minute));
    STORY(f, DEPUTY, MONDAY, STORY_PERSON, LESSON + minute);
    return rows_of(f, "gaps", MONDAY);
}

static void a_lesson_is_missing_only_after_its_end(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, MONDAY, "{'class_shift_set': {'class_id': 111, 'shift': 2}}");
    ring(f, "'shift': 2,", MINUTE(13, 30));
    report_set_timetable(f, PAGE, DAY, 3);
    report_set_timetable(f, PAGE_OF_5B, DAY, 2);
    rules_wait_until(f, MONDAY, AT(11, 0));
    hold(f, PAGE, MONDAY, 1, 0);
    hold(f, PAGE, MONDAY, 3, 0);
    assert_string_equal(gaps_at(f, MINUTE(14, 9)),
        "23.11.2026 | 2 | 5А | Математика | Магомадов | урок не записан | \n");
    assert_string_equal(gaps_at(f, MINUTE(14, 10)),
        "23.11.2026 | 2 | 5А | Математика | Магомадов | урок не записан | \n"
        "23.11.2026 | 1 | 5Б | Математика | Магомадов | урок не записан | \n");
}

static void a_lesson_without_a_bell_is_missing_after_a_later_one_of_its_shift(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, MONDAY, "{'class_shift_set': {'class_id': 111, 'shift': 2}}");
    STORY(f, DEPUTY, DAY,
        "{'timetable_set': {'page': %d, 'hours': [{'weekday': 1, 'slot': 4}]}},"
        "{'timetable_set': {'page': %d, 'hours': [{'weekday': 1, 'slot': 4}, "
        "{'weekday': 1, 'slot': 5}]}}",
        PAGE_OF_5B, PAGE);
    assert_string_equal(gaps_at(f, MINUTE(13, 0)), "");
    hold(f, PAGE, MONDAY, 5, 0);
    assert_string_equal(rows_of(f, "gaps", MONDAY),
        "23.11.2026 | 4 | 5А | Математика | Магомадов | урок не записан | \n");
}

/* ---- absences ---- */

static const char *absent_pupils(struct rules_fixture *f)
{
    const struct report_call call = {.name = "absent", .arguments = {{"day", MONDAY}}};
    return strchr(report_run(f, &call), '\n') + 1;
}

static void the_last_roll_call_is_the_last_by_the_clock(void **state)
{
    struct rules_fixture *f = *state;
    open_kind(f, EXTRA_PAGE, 0, 9, MINUTE(7, 40), MINUTE(8, 20));
    rules_wait_until(f, MONDAY, AT(12, 0));
    hold(f, EXTRA_PAGE, MONDAY, 9, BORIS);
    hold(f, PAGE, MONDAY, 1, ANNA);
    hold(f, PAGE, MONDAY, 2, ANNA);
    assert_string_equal(absent_pupils(f), "5А | Алиева | неизвестна | 1 | 1\n");
}

static void only_lessons_can_be_missed(void **state)
{
    struct rules_fixture *f = *state;
    const struct report_call call = {
        .name = "absences", .arguments = {{"class", CLASS}, {"from", MONDAY}, {"to", MONDAY}}};
    for (int i = 0; i < 3; i++) {
        open_kind(f, EXTRA_PAGE + i, 1 + i, 4 + i, MINUTE(13 + i, 0), MINUTE(14 + i, 0));
    }
    rules_wait_until(f, MONDAY, AT(18, 0));
    hold(f, PAGE, MONDAY, 1, BORIS);
    for (int i = 0; i < 3; i++) {
        hold(f, EXTRA_PAGE + i, MONDAY, 4 + i, ANNA);
    }
    assert_string_equal(absent_pupils(f), "5А | Бакаев | неизвестна | 1 | \n");
    assert_string_equal(strchr(report_run(f, &call), '\n') + 1,
        "Алиева | 0 | 0 | 0 | 0 | 0 | 0 | 0 |  | \n"
        "Бакаев | 1 | 1 | 0 | 0 | 0 | 1 | 0 |  | \n");
}

#define TEST(name)       cmocka_unit_test_setup_teardown(name, set_up, rules_tear_down)
#define TEST_AT_12(name) cmocka_unit_test_setup_teardown(name, set_up_at_level_12, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {TEST(the_same_bell_at_two_times_is_two_hours),
        TEST(lessons_that_share_half_of_their_time_are_two_hours),
        TEST_AT_12(lessons_of_level_12_are_together_only_at_one_slot),
        TEST_AT_12(at_level_12_a_group_of_two_shifts_is_an_hour_of_its_own),
        TEST_AT_12(at_level_12_a_pupil_who_moves_gives_the_group_two_shifts),
        TEST_AT_12(a_move_at_level_13_leaves_the_pay_of_a_group),
        TEST(a_later_change_of_shift_leaves_the_pay_of_a_past_day),
        TEST(each_kind_is_paid_apart_and_a_minute_of_two_groups_counts_once),
        TEST(a_lesson_is_missing_only_after_its_end),
        TEST(a_lesson_without_a_bell_is_missing_after_a_later_one_of_its_shift),
        TEST(the_last_roll_call_is_the_last_by_the_clock), TEST(only_lessons_can_be_missed)};
    return cmocka_run_group_tests_name("journal/reports/shifts", tests, NULL, NULL);
}
