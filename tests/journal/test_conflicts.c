/* GetTimetable with `conflicts`. */
#include "tests/lib/environment.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"
#include "tests/lib/tmpdir.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#define TIMETABLE VIEWS_CALL(get_timetable, reads_get_timetable)
#define HOUR      "{'timetable_set': {'page': %d, 'hours': [{'weekday': 1, 'slot': %d, 'room': '%s'}]}}"
#define AWAY      "'staff_away': {'person': 21, 'from_day': %d, 'to_day': %d}"
#define MOVE      "{'lesson_moved': {'page': 130, 'slot': %d, 'to_day': %d, 'to_slot': %d}}"
#define ROOM      "{'lesson_room_set': {'page': 130, 'slot': 1, 'room': '42'}}"
#define BELL      "{'slot': %d, 'from_minute': %d, 'to_minute': %d}"
#define BELLS     "{'bell_schedule_set': {'weekdays': [1], %s 'bells': [" BELL "," LATER_BELLS "]}}"
#define LATER_BELLS                                      \
    "{'slot': 2, 'from_minute': 610, 'to_minute': 650}," \
    "{'slot': 3, 'from_minute': 660, 'to_minute': 700}," \
    "{'slot': 4, 'from_minute': 710, 'to_minute': 750}," \
    "{'slot': 5, 'from_minute': 760, 'to_minute': 800}," \
    "{'slot': 6, 'from_minute': 810, 'to_minute': 850}," \
    "{'slot': 7, 'from_minute': 860, 'to_minute': 900}"
#define SUBSTITUTE                                                                   \
    "{'substitution_set': {'absent': 21, 'substitute': 22, 'page': %d, 'slot': %d, " \
    "'from_day': %d, 'to_day': %d}}"
#define GROUP                                                                 \
    "{'group_formed': {'group': %d, 'year': 100, 'name': '%d'}},"             \
    "{'page_opened': {'page': %d, 'group': %d, 'subject': %d, 'year': 100}}," \
    "{'group_joined': {'group': %d, 'pupil': %d}}"

enum { NEXT_MONDAY = 20261130, LAST_DAY = 20261206, LATER_MONDAY = 20261207, SIXTH_PAGE = 132 };

typedef Zhurnal__V1__GetTimetableResponse Timetable;

/* On Mondays 5А has PAGE in room 24, and then OTHER_PAGE. The other class has no lesson yet. */
static int set_up(void **state)
{
    (void)rules_set_up(state);
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, SET_UP_DAY, HOUR "," HOUR "," BELLS, PAGE, 1, "24", OTHER_PAGE, 2, "", "", 1,
        510, 550);
    STORY(f, DEPUTY, SET_UP_DAY,
        "{'page_opened': {'page': 132, 'class_id': 111, 'subject': 120, 'year': 100}},"
        "{'teaching_assigned': {'teacher': 21, 'page': 132, 'from_day': 20260901}}");
    rules_wait_until(f, MONDAY, AT(8, 0));
    return 0;
}

static Zhurnal__V1__GetTimetableRequest ask(uint32_t to_day)
{
    Zhurnal__V1__GetTimetableRequest request = ZHURNAL__V1__GET_TIMETABLE_REQUEST__INIT;
    request.of_case = ZHURNAL__V1__GET_TIMETABLE_REQUEST__OF_CONFLICTS;
    request.conflicts = true;
    request.from_day = MONDAY;
    request.to_day = to_day;
    return request;
}

static const Timetable *read_until(struct rules_fixture *f, uint32_t to_day)
{
    Zhurnal__V1__GetTimetableRequest request = ask(to_day);
    return views_read_as(f, DEPUTY, 0, TIMETABLE, &request);
}

/* Each conflict as "kind days: pages +changes;". The days have no year. */
static const char *conflicts_until(struct rules_fixture *f, uint32_t to_day)
{
    static const char *const kinds[] = {"", "teacher", "room", "pupils", "back", "gone", "bells"};
    static char text[1000];
    const Timetable *answer = read_until(f, to_day);
    FILE *out = fmemopen(text, sizeof text, "w");
    assert_non_null(out);
    text[0] = '\0';
    for (size_t i = 0; i < answer->n_conflicts; i++) {
        const Zhurnal__V1__Conflict *c = answer->conflicts[i];
        (void)fprintf(out, "%s %u-%u:", kinds[c->kind], c->from_day % 10000, c->to_day % 10000);
        for (size_t k = 0; k < c->n_lessons; k++) {
            (void)fprintf(out, " %" PRIu64, c->lessons[k]->page->page);
        }
        (void)fprintf(out, " +%zu;", c->n_changes);
    }
    assert_int_equal(fclose(out), 0);
    return text;
}

#define EXPECT_TODAY(text) assert_string_equal(conflicts_until(f, MONDAY), text)
#define EXPECT(text)       assert_string_equal(conflicts_until(f, LAST_DAY), text)

/* Voids the changes of the first conflict, in one entry. */
static void take_back(struct rules_fixture *f)
{
    const Zhurnal__V1__Conflict *conflict = read_until(f, LAST_DAY)->conflicts[0];
    char events[2000] = "";
    for (size_t i = 0; i < conflict->n_changes; i++) {
        const Zhurnal__V1__EventRef *ref = conflict->changes[i]->ref;
        struct rules_event event = {.number = ref->event};
        memcpy(event.entry_id, ref->entry_id.data, sizeof event.entry_id);
        const size_t used = strlen(events);
        (void)snprintf(events + used, sizeof events - used,
            "%s{'day': %u, 'entry_voided': {'ref': %s, 'reason': 'CORRECTION_REASON_OTHER'}}",
            i > 0 ? "," : "", conflict->changes[i]->event->day, story_ref(event));
    }
    STORY(f, DEPUTY, MONDAY, "%s", events);
}

static void only_the_office_reads_conflicts_of_two_weeks(void **state)
{
    struct rules_fixture *f = *state;
    Zhurnal__V1__GetTimetableRequest request = ask(LAST_DAY);
    assert_int_equal(views_try_as(f, SECRETARY, 0, TIMETABLE, &request), STATUS_OK);
    assert_int_equal(views_try_as(f, TEACHER, 0, TIMETABLE, &request), STATUS_DENIED);
    assert_int_equal(views_try_as(f, GUARDIAN, 0, TIMETABLE, &request), STATUS_DENIED);
    request.to_day = LATER_MONDAY;
    assert_int_equal(views_try_as(f, HEAD, 0, TIMETABLE, &request), STATUS_INVALID);
    assert_int_equal(read_until(f, LAST_DAY)->n_lessons, 0);
    EXPECT("");
}

static void a_teacher_has_two_lessons_unless_they_are_joined(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, MONDAY, HOUR, SIXTH_PAGE, 1, "31");
    EXPECT("teacher 1123-1123: 130 132 +0;teacher 1130-1130: 130 132 +0;");
    assert_int_equal(read_until(f, MONDAY)->conflicts[0]->teacher->person, TEACHER);
    STORY(f, DEPUTY, MONDAY, "{" AWAY "}", MONDAY, MONDAY);
    STORY(f, DEPUTY, NEXT_MONDAY, "{'lesson_cancelled': {'page': 130, 'slot': 1}}");
    EXPECT("");
    assert_int_equal(story_void(f, DEPUTY, NEXT_MONDAY, rules_event(f, 1)), 0);
    STORY(f, DEPUTY, MONDAY, HOUR, SIXTH_PAGE, 1, "24");
    EXPECT("");
    STORY(f, DEPUTY, MONDAY, BELLS, "'class_ids': [111],", 1, 545, 585);
    EXPECT("room 1123-1123: 130 132 +0;teacher 1130-1130: 130 132 +0;room 1130-1130: 130 132 +0;");
    STORY(f, DEPUTY, MONDAY, BELLS, "'class_ids': [111],", 1, 550, 590);
    EXPECT("");
}

static void a_room_is_free_on_a_distance_day(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, MONDAY, HOUR "," HOUR, PAGE, 1, "Спортзал", SIXTH_PAGE, 1, "спортзал");
    EXPECT_TODAY("");
    STORY(f, DEPUTY, MONDAY, SUBSTITUTE, PAGE, 1, MONDAY, MONDAY);
    EXPECT_TODAY("room 1123-1123: 130 132 +0;");
    STORY(f, DEPUTY, MONDAY,
        "{'calendar_day_set': {'as_weekday': 1, 'remote': true, 'class_ids': [111]}}");
    EXPECT_TODAY("");
}

static void add_group(struct rules_fixture *f, int page, int subject, int pupil, int slot)
{
    const int id = page + 100;
    STORY(f, DEPUTY, MONDAY, GROUP "," HOUR, id, id, page, id, subject, id, pupil, page, slot, "");
}

static void pupils_have_two_lessons_but_may_leave_a_club(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, MONDAY,
        "{'subject_defined': {'subject': 122, 'name': 'Шахматы', 'scale': 1, 'subject_kind': "
        "'SUBJECT_KIND_CLUB'}}");
    add_group(f, 140, 122, ANNA, 1);
    add_group(f, 141, OTHER_SUBJECT, ANNA, 3);
    add_group(f, 142, OTHER_SUBJECT, BORIS, 3);
    EXPECT_TODAY("");
    STORY(f, DEPUTY, NEXT_MONDAY, "{'group_joined': {'group': 242, 'pupil': 41}}");
    EXPECT("pupils 1130-1130: 141 142 +0;");
    STORY(f, DEPUTY, MONDAY, HOUR "," HOUR, OTHER_PAGE, 1, "", 141, 1, "");
    EXPECT_TODAY(
        "pupils 1123-1123: 130 131 +0;pupils 1123-1123: 130 141 +0;pupils 1123-1123: 131 141 +0;");
}

static void a_second_shift_without_bells_is_not_booked_twice(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, MONDAY, HOUR ", {'class_shift_set': {'class_id': 111, 'shift': 2}}",
        SIXTH_PAGE, 1, "24");
    EXPECT("bells 1123-1130: 132 +0;");
    STORY(f, DEPUTY, NEXT_MONDAY, BELLS, "'shift': 2,", 1, 540, 580);
    EXPECT("bells 1123-1123: 132 +0;teacher 1130-1130: 130 132 +0;room 1130-1130: 130 132 +0;");
}

static void a_lesson_after_the_last_bell_has_no_time(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, MONDAY, HOUR, SIXTH_PAGE, 7, "24");
    EXPECT("");
    STORY(f, DEPUTY, NEXT_MONDAY, HOUR, SIXTH_PAGE, 8, "24");
    EXPECT("bells 1130-1130: 132 +0;");
}

static void bells_may_count_on_through_both_shifts(void **state)
{
    struct rules_fixture *f = *state;
    char bells[1000] = "";
    for (int slot = 1; slot <= 9; slot++) {
        const size_t used = strlen(bells);
        (void)snprintf(bells + used, sizeof bells - used, "%s" BELL, slot > 1 ? "," : "", slot,
            450 + 50 * slot, 490 + 50 * slot);
    }
    STORY(f, DEPUTY, MONDAY,
        HOUR ", {'class_shift_set': {'class_id': 111, 'shift': 2}},"
             "{'bell_schedule_set': {'weekdays': [1], 'bells': [%s]}}",
        SIXTH_PAGE, 9, "24", bells);
    EXPECT("");
}

static void a_group_lacks_bells_if_none_of_its_classes_has_its_time(void **state)
{
    struct rules_fixture *f = *state;
    rules_move_pupil(f, VERA, CLASS, OTHER_CLASS, MONDAY);
    add_group(f, 140, OTHER_SUBJECT, ANNA, 1);
    STORY(f, DEPUTY, MONDAY, "{'group_joined': {'group': 240, 'pupil': 43}}," HOUR "," BELLS, PAGE,
        3, "", "'class_ids': [110],", 1, 560, 600);
    EXPECT_TODAY("");
    STORY(f, DEPUTY, MONDAY, BELLS, "'class_ids': [111],", 1, 560, 600);
    EXPECT_TODAY("bells 1123-1123: 140 +0;");
}

static struct rules_event correct_absence(
    struct rules_fixture *f, struct rules_event away, int from_day, int to_day)
{
    return STORY(f, DEPUTY, MONDAY,
        "{'replaces': %s, 'correction_reason': 'CORRECTION_REASON_OTHER', " AWAY "}",
        story_ref(away), from_day, to_day);
}

static void substitutions_stay_when_a_teacher_returns_early(void **state)
{
    struct rules_fixture *f = *state;
    struct rules_event away = STORY(f, DEPUTY, MONDAY, "{" AWAY "}", MONDAY, LATER_MONDAY);
    STORY(f, DEPUTY, MONDAY, SUBSTITUTE "," SUBSTITUTE, PAGE, 1, MONDAY, MONDAY, PAGE, 1,
        LATER_MONDAY, LATER_MONDAY);
    STORY(f, DEPUTY, NEXT_MONDAY, SUBSTITUTE "," ROOM, PAGE, 1, NEXT_MONDAY, NEXT_MONDAY);
    EXPECT("");
    away = correct_absence(f, away, MONDAY, NEXT_MONDAY);
    EXPECT("");
    away = correct_absence(f, away, MONDAY, TUESDAY);
    EXPECT("back 1125-1207: 130 +3;");
    assert_int_equal(read_until(f, LAST_DAY)->conflicts[0]->teacher->person, TEACHER);
    take_back(f);
    EXPECT("");
    assert_int_equal(story_void(f, DEPUTY, MONDAY, away), 0);
    EXPECT("back 1123-1207: 130 +1;");
    STORY(f, TEACHER, MONDAY, STORY_LESSON, LESSON, PAGE, 1);
    EXPECT("");
}

static void the_office_reads_the_coming_substitutions_of_a_teacher(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, MONDAY, SUBSTITUTE "," SUBSTITUTE, 0, 0, SET_UP_DAY, MONDAY - 1, PAGE, 1,
        LATER_MONDAY, LATER_MONDAY);
    Zhurnal__V1__GetTimetableRequest request = ask(MONDAY);
    request.of_case = ZHURNAL__V1__GET_TIMETABLE_REQUEST__OF_TEACHER;
    request.teacher = TEACHER;
    const Timetable *answer = views_read_as(f, DEPUTY, 0, TIMETABLE, &request);
    assert_int_equal(answer->n_substitutions, 1);
    assert_int_equal(answer->substitutions[0]->event->substitution_set->to_day, LATER_MONDAY);
    answer = views_read_as(f, OTHER_TEACHER, 0, TIMETABLE, &request);
    assert_int_equal(answer->n_substitutions, 0);
}

static void a_substitution_with_another_cause_is_no_conflict(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, MONDAY, SUBSTITUTE, PAGE, 0, SET_UP_DAY, 0);
    const struct rules_event away = STORY(f, DEPUTY, MONDAY, "{" AWAY "}", MONDAY, LAST_DAY);
    assert_int_equal(story_void(f, DEPUTY, MONDAY, away), 0);
    STORY(f, DEPUTY, MONDAY, SUBSTITUTE, PAGE, 1, NEXT_MONDAY, NEXT_MONDAY);
    EXPECT("");
}

static void a_second_absence_keeps_its_substitutions(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event away = STORY(f, DEPUTY, MONDAY, "{" AWAY "}", MONDAY, LAST_DAY);
    const struct rules_event set =
        STORY(f, DEPUTY, MONDAY, SUBSTITUTE "," SUBSTITUTE ", {" AWAY "}", 0, 0, MONDAY, LAST_DAY,
            PAGE, 1, NEXT_MONDAY, NEXT_MONDAY, NEXT_MONDAY, LAST_DAY);
    assert_int_equal(story_void(f, DEPUTY, MONDAY, away), 0);
    EXPECT("back 1123-1129: 130 +1;");
    STORY(f, DEPUTY, MONDAY,
        "{'replaces': %s, 'correction_reason': 'CORRECTION_REASON_OTHER', 'substitution_set': "
        "{'absent': 21, 'substitute': 22, 'from_day': 20261123, 'to_day': 20261130}}",
        story_ref(set));
    EXPECT("back 1123-1129: 130 +1;");
}

static void each_change_of_a_lesson_that_is_gone_is_found(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, MONDAY, ROOM "," SUBSTITUTE, PAGE, 1, MONDAY, MONDAY);
    STORY(f, DEPUTY, MONDAY,
        "{'substitution_set': {'absent': 22, 'substitute': 23, 'page': 130, 'slot': 1, "
        "'from_day': 20261123, 'to_day': 20261123}}");
    STORY(f, DEPUTY, NEXT_MONDAY, ROOM ", {'lesson_cancelled': {'page': 130, 'slot': 1}}");
    EXPECT("");
    STORY(f, DEPUTY, MONDAY, HOUR, PAGE, 3, "24");
    EXPECT("gone 1123-1123: 130 +3;gone 1130-1130: 130 +2;");
    take_back(f);
    take_back(f);
    EXPECT("");
}

static void moves_of_a_lesson_that_is_gone_are_taken_back_from_the_last(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, MONDAY, MOVE, 1, TUESDAY, 4);
    STORY(f, DEPUTY, TUESDAY, MOVE, 4, WEDNESDAY, 5);
    STORY(f, DEPUTY, LATER_MONDAY, MOVE, 1, NEXT_MONDAY, 6);
    EXPECT("");
    STORY(f, DEPUTY, MONDAY, HOUR, PAGE, 3, "24");
    EXPECT("gone 1123-1124: 130 +2;gone 1130-1207: 130 +1;");
    take_back(f);
    take_back(f);
    EXPECT("");
}

/* Each class has seven lessons on six days. With one teacher for all, everything clashes. */
static void add_classes(struct rules_fixture *f, bool has_one_teacher)
{
    for (int id = 10000; id < 10600; id += 10) {
        STORY(f, DEPUTY, MONDAY,
            "{'class_formed': {'class_id': %d, 'year': 100, 'grade': 6, 'letter': '%d'}}", id, id);
        STORY(f, SECRETARY, MONDAY, STORY_PERSON, id + 9);
        for (int i = 1; i <= 7; i++) {
            char hours[600] = "";
            for (int weekday = 1; weekday <= 6; weekday++) {
                const size_t used = strlen(hours);
                (void)snprintf(hours + used, sizeof hours - used,
                    "%s{'weekday': %d, 'slot': %d, 'room': '%d'}", weekday > 1 ? "," : "", weekday,
                    i, id);
            }
            STORY(f, DEPUTY, MONDAY,
                "{'page_opened': {'page': %d, 'class_id': %d, 'subject': %d, 'year': 100}},"
                "{'teaching_assigned': {'teacher': %d, 'page': %d, 'from_day': 20260901}},"
                "{'timetable_set': {'page': %d, 'hours': [%s]}}",
                id + i, id, 200 + i, has_one_teacher ? 10009 : id + 9, id + i, id + i, hours);
        }
    }
}

/* ZHURNAL_ROUNDS=n prints the times. */
static const Timetable *read_large_school(struct rules_fixture *f, bool has_one_teacher)
{
    for (int id = 201; id <= 207; id++) {
        STORY(f, DEPUTY, MONDAY,
            "{'subject_defined': {'subject': %d, 'name': '%d', 'scale': 1, 'marked': true}}", id,
            id);
    }
    add_classes(f, has_one_teacher);
    for (uint64_t i = 0; i < from_environment("ZHURNAL_ROUNDS", 0); i++) {
        const clock_t begun = clock();
        (void)read_until(f, LAST_DAY);
        print_message("%ld µs, %zu bytes\n", clock() - begun, f->arena.used);
    }
    return read_until(f, LAST_DAY);
}

static void a_large_school_needs_a_small_part_of_the_memory(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(read_large_school(f, false)->n_conflicts, 0);
    assert_in_range(f->arena.used, 1, READING_ARENA_LIMIT / 4);
}

static void a_school_in_which_all_clashes_gets_the_first_conflicts(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, NEXT_MONDAY, "{'lesson_cancelled': {'page': 130, 'slot': 5}}");
    assert_false(read_until(f, LAST_DAY)->has_more_conflicts);
    const Timetable *answer = read_large_school(f, true);
    assert_true(answer->has_more_conflicts);
    assert_int_equal(answer->n_conflicts, 500);
    assert_int_equal(answer->conflicts[499]->n_changes, 1);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(only_the_office_reads_conflicts_of_two_weeks),
        TEST(a_teacher_has_two_lessons_unless_they_are_joined),
        TEST(a_room_is_free_on_a_distance_day),
        TEST(pupils_have_two_lessons_but_may_leave_a_club),
        TEST(a_second_shift_without_bells_is_not_booked_twice),
        TEST(a_lesson_after_the_last_bell_has_no_time),
        TEST(bells_may_count_on_through_both_shifts),
        TEST(a_group_lacks_bells_if_none_of_its_classes_has_its_time),
        TEST(substitutions_stay_when_a_teacher_returns_early),
        TEST(the_office_reads_the_coming_substitutions_of_a_teacher),
        TEST(a_substitution_with_another_cause_is_no_conflict),
        TEST(a_second_absence_keeps_its_substitutions),
        TEST(each_change_of_a_lesson_that_is_gone_is_found),
        TEST(moves_of_a_lesson_that_is_gone_are_taken_back_from_the_last),
        TEST(a_large_school_needs_a_small_part_of_the_memory),
        TEST(a_school_in_which_all_clashes_gets_the_first_conflicts),
    };
    tmpdir_use_memory();
    return cmocka_run_group_tests(tests, NULL, NULL);
}
