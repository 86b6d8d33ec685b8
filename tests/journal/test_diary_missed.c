/* GetDiary: the days on which a pupil was absent. */
#include "tests/lib/report_fixture.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

#include <stdio.h>

#define ROLL    "{'attendance_taken': {'lesson': %d, 'exceptions': [{'pupil': %d, 'code': %d}]}}"
#define DAYS    "{'pupil': 41, 'from_day': %d, 'to_day': %d, 'absence_reason': %d}"
#define EXCUSED "{'absence_excused': " DAYS "}"

enum { ABSENT = 1, LATE = 2, VALID = 1, ILLNESS = 2 };

static const Zhurnal__V1__GetDiaryResponse *read_days(
    struct rules_fixture *f, uint32_t to_day, bool with_hours)
{
    Zhurnal__V1__GetDiaryRequest request = ZHURNAL__V1__GET_DIARY_REQUEST__INIT;
    request.pupil = ANNA;
    request.from_day = MONDAY;
    request.to_day = to_day;
    request.with_hours = with_hours;
    return views_read_as(f, HEAD, 0, VIEWS_CALL(get_diary, reads_get_diary), &request);
}

/* A week comes from the lines that a class shares, and a longer time does not. */
static void expect(struct rules_fixture *f, const char *expected)
{
    for (uint32_t to_day = MONDAY + 6; to_day <= MONDAY + 7; to_day++) {
        const Zhurnal__V1__GetDiaryResponse *diary = read_days(f, to_day, true);
        char text[128] = "";
        for (size_t i = 0; i < diary->n_missed_days; i++) {
            const Zhurnal__V1__MissedDay *day = diary->missed_days[i];
            snprintf(text + strlen(text), sizeof text - strlen(text), "%u: %u%s, reason %d%s;",
                day->day % 100, day->lessons, day->whole_day ? " all" : "",
                (int)day->absence_reason, day->reported ? ", reported" : "");
        }
        assert_string_equal(text, expected);
    }
}

static void call_roll(struct rules_fixture *f, int slot, int pupil, int code)
{
    rules_hold_lesson(f, (uint64_t)LESSON + (uint64_t)slot, MONDAY, (uint32_t)slot);
    STORY(f, TEACHER, MONDAY, ROLL, LESSON + slot, pupil, code);
}

static void test_a_day_is_whole_when_no_lesson_is_left(void **state)
{
    struct rules_fixture *f = *state;
    report_set_timetable(f, PAGE, SET_UP_DAY, 3);
    expect(f, "");
    call_roll(f, 1, ANNA, ABSENT);
    call_roll(f, 2, ANNA, ABSENT);
    expect(f, "23: 2, reason 0;");
    STORY(f, DEPUTY, MONDAY, "{'lesson_cancelled': {'page': 130, 'slot': 3}}");
    expect(f, "23: 2 all, reason 0;");
    assert_false(read_days(f, MONDAY, false)->missed_days[0]->whole_day);
    call_roll(f, 4, ANNA, LATE);
    call_roll(f, 5, BORIS, ABSENT);
    expect(f, "23: 2, reason 0;");

    const Zhurnal__V1__GetDiaryResponse *diary = read_days(f, MONDAY, true);
    assert_int_equal(diary->n_hours, 5);
    for (size_t i = 0; i < diary->n_hours; i++) {
        assert_int_equal(diary->hours[i]->teacher_name[0] != '\0', i < 2);
    }
}

static void test_a_day_has_the_newest_reason_and_the_report_of_the_family(void **state)
{
    struct rules_fixture *f = *state;
    call_roll(f, 1, ANNA, ABSENT);
    rules_hold_lesson(f, LESSON, TUESDAY, 1);
    STORY(f, TEACHER, TUESDAY, ROLL, LESSON, ANNA, ABSENT);
    expect(f, "23: 1, reason 0;24: 1, reason 0;");
    STORY(f, GUARDIAN, TUESDAY, "{'absence_reported': " DAYS "}", TUESDAY, WEDNESDAY, ILLNESS);
    expect(f, "23: 1, reason 0;24: 1, reason 0, reported;");
    STORY(f, CLASS_TEACHER, TUESDAY, EXCUSED, MONDAY, 0, ILLNESS);
    const struct rules_event newer =
        STORY(f, CLASS_TEACHER, TUESDAY, EXCUSED, TUESDAY, TUESDAY, VALID);
    expect(f, "23: 1, reason 2;24: 1, reason 1, reported;");
    assert_int_equal(story_void(f, CLASS_TEACHER, TUESDAY, newer), 0);
    expect(f, "23: 1, reason 2;24: 1, reason 2, reported;");
}

static void test_a_club_neither_is_missed_nor_saves_the_day(void **state)
{
    enum { CLUB_PAGE = 132, CLUB_LESSON = LESSON + 10 };
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, SET_UP_DAY,
        "{'subject_defined': {'subject': 122, 'name': 'Хор', 'subject_kind': 2}},"
        "{'page_opened': {'page': 132, 'class_id': 110, 'subject': 122, 'year': 100}},"
        "{'teaching_assigned': {'teacher': 21, 'page': 132, 'from_day': 20260901}},"
        "{'timetable_set': {'page': 132, 'hours': [{'weekday': 1, 'slot': 8}]}}");
    call_roll(f, 1, ANNA, ABSENT);
    call_roll(f, 2, ANNA, ABSENT);
    expect(f, "23: 2 all, reason 0;");
    rules_wait_until(f, TUESDAY, AT(15, 0));
    STORY(f, TEACHER, TUESDAY, STORY_LESSON "," ROLL, CLUB_LESSON, CLUB_PAGE, 8, CLUB_LESSON, ANNA,
        ABSENT);
    expect(f, "23: 2 all, reason 0;");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(
            test_a_day_is_whole_when_no_lesson_is_left, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            test_a_day_has_the_newest_reason_and_the_report_of_the_family, rules_set_up,
            rules_tear_down),
        cmocka_unit_test_setup_teardown(
            test_a_club_neither_is_missed_nor_saves_the_day, rules_set_up, rules_tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
