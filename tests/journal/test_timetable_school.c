/* What the office reads of the whole school: its timetable, its distance days, and the reports
 * `programme` and `journals`. */
#include "tests/lib/environment.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"
#include "tests/lib/tmpdir.h"

#include <string.h>
#include <time.h>

#define TIMETABLE VIEWS_CALL(get_timetable, reads_get_timetable)
#define AWAY      "{'staff_away': {'person': %d, 'from_day': 20261123, 'to_day': 20261123}}"
#define MOVE      "{'lesson_moved': {'page': 130, 'slot': %d, 'to_day': 20261123, 'to_slot': %d}}"
#define REMOTE \
    "{'calendar_day_set': {'as_weekday': 1, 'remote': true, 'class_ids': [%d], 'reason': '%s'}}"

typedef Zhurnal__V1__GetTimetableResponse Timetable;

static void set_mondays(struct rules_fixture *f)
{
    STORY(f, DEPUTY, SET_UP_DAY,
        "{'timetable_set': {'page': 130, 'hours': [{'weekday': 1, 'slot': 1, 'room': '24'}]}},"
        "{'timetable_set': {'page': 131, 'hours': [{'weekday': 1, 'slot': 2}]}}");
    rules_wait_until(f, MONDAY, AT(8, 0));
}

static int set_up(void **state)
{
    (void)rules_set_up(state);
    set_mondays(*state);
    return 0;
}

static Zhurnal__V1__GetTimetableRequest ask_school(void)
{
    Zhurnal__V1__GetTimetableRequest request = ZHURNAL__V1__GET_TIMETABLE_REQUEST__INIT;
    request.of_case = ZHURNAL__V1__GET_TIMETABLE_REQUEST__OF_WHOLE_SCHOOL;
    request.whole_school = true;
    request.from_day = request.to_day = MONDAY;
    return request;
}

static const Timetable *read_school(struct rules_fixture *f, uint64_t reader)
{
    Zhurnal__V1__GetTimetableRequest request = ask_school();
    return views_read_as(f, reader, 0, TIMETABLE, &request);
}

static const Timetable *read_teacher(struct rules_fixture *f, uint64_t reader, uint64_t teacher)
{
    Zhurnal__V1__GetTimetableRequest request = ask_school();
    request.of_case = ZHURNAL__V1__GET_TIMETABLE_REQUEST__OF_TEACHER;
    request.teacher = teacher;
    return views_read_as(f, reader, 0, TIMETABLE, &request);
}

static void expect_row(struct rules_fixture *f, const char *name, const char *row)
{
    const struct report_call of_day = {
        .name = name, .arguments = {{"from", MONDAY}, {"to", MONDAY}}};
    const struct report_call of_period = {.name = name, .arguments = {{"period", QUARTER}}};
    const char *rows = report_run(f, strcmp(name, "hours") == 0 ? &of_day : &of_period);
    if (strstr(rows, row) == NULL) {
        fail_msg("expected %s in %s", row, rows);
    }
}

static void hold_history_instead(struct rules_fixture *f)
{
    STORY(f, DEPUTY, MONDAY,
        "{'substitution_set': {'absent': 21, 'substitute': 22, 'page': 130, 'held_page': 131,"
        "'slot': 1, 'from_day': 20261123, 'to_day': 20261123}}");
    STORY(f, OTHER_TEACHER, MONDAY, STORY_LESSON, LESSON, OTHER_PAGE, 1);
}

/* ---- the timetable ---- */

static void only_the_office_learns_who_is_away_or_free(void **state)
{
    struct rules_fixture *f = *state;
    Zhurnal__V1__GetTimetableRequest request = ask_school();
    request.free_for_page = OTHER_PAGE;
    const Timetable *day = views_read_as(f, DEPUTY, 0, TIMETABLE, &request);
    assert_int_equal(day->lessons[0]->n_free_teachers, 0);
    assert_int_equal(day->lessons[1]->n_free_teachers, 1);
    STORY(f, DEPUTY, MONDAY, AWAY, TEACHER);
    day = read_school(f, DEPUTY);
    assert_int_equal(day->n_absences, 1);
    assert_int_equal(day->lessons[0]->absent, TEACHER);
    assert_int_equal(day->lessons[0]->free_teachers[0], OTHER_TEACHER);

    request.free_for_page = PAGE;
    day = views_read_as(f, OTHER_TEACHER, 0, TIMETABLE, &request);
    assert_int_equal(day->n_lessons, 2);
    assert_int_equal(
        day->n_absences + day->lessons[0]->absent + day->lessons[0]->n_free_teachers, 0);
    assert_int_equal(views_try_as(f, GUARDIAN, 0, TIMETABLE, &request), STATUS_DENIED);
    assert_int_equal(views_try_as(f, ANNA, 0, TIMETABLE, &request), STATUS_DENIED);
    request.to_day = MONDAY + 7;
    assert_int_equal(views_try_as(f, DEPUTY, 0, TIMETABLE, &request), STATUS_INVALID);
}

static void a_group_names_the_classes_of_its_pupils(void **state)
{
    struct rules_fixture *f = *state;
    rules_move_pupil(f, VERA, CLASS, OTHER_CLASS, MONDAY);
    STORY(f, DEPUTY, MONDAY,
        "{'group_formed': {'group': 140, 'year': 100, 'name': 'Кружок'}},"
        "{'page_opened': {'page': '132', 'group': 140, 'subject': 120, 'year': "
        "100}},"
        "{'group_joined': {'group': 140, 'pupil': 41}},"
        "{'group_joined': {'group': 140, 'pupil': 42}},"
        "{'group_joined': {'group': 140, 'pupil': 43}}");
    const Timetable *day = read_school(f, DEPUTY);
    assert_int_equal(day->lessons[0]->page->class_ids[0], CLASS);
    assert_int_equal(day->pages[2]->n_class_ids, 2);
    assert_int_equal(day->pages[2]->class_ids[1], OTHER_CLASS);
    expect_row(f, "journals", "| 132 | 120 |  |  | 110,111\n");
}

static void set_other_hour(struct rules_fixture *f, int slot, const char *room)
{
    STORY(f, DEPUTY, MONDAY,
        "{'timetable_set': {'page': 131, 'hours': [{'weekday': 1, 'slot': %d, 'room': '%s'}]}}",
        slot, room);
}

static void one_teacher_in_one_room_holds_joined_lessons(void **state)
{
    struct rules_fixture *f = *state;
    set_other_hour(f, 1, "24");
    assert_int_equal(read_school(f, DEPUTY)->lessons[0]->n_joined_pages, 0);
    STORY(f, DEPUTY, MONDAY,
        "{'substitution_set': {'absent': 22, 'substitute': 21, 'from_day': 20261123}}");
    const Timetable *day = read_school(f, DEPUTY);
    assert_int_equal(day->lessons[0]->n_joined_pages, 1);
    assert_int_equal(day->lessons[0]->joined_pages[0], OTHER_PAGE);
    assert_int_equal(day->lessons[1]->joined_pages[0], PAGE);
    set_other_hour(f, 1, "25");
    assert_int_equal(read_school(f, DEPUTY)->lessons[0]->n_joined_pages, 0);
    set_other_hour(f, 2, "24");
    assert_int_equal(read_school(f, DEPUTY)->lessons[0]->n_joined_pages, 0);
}

static void each_of_two_teachers_has_his_substitute(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, MONDAY,
        "{'teaching_assigned': {'teacher': 22, 'page': 130, 'from_day': 20261123}},"
        "{'substitution_set': {'absent': 21, 'substitute': 23, 'from_day': 20261123}},"
        "{'substitution_set': {'absent': 22, 'substitute': 12, 'from_day': 20261123}}");
    const Zhurnal__V1__PlannedLesson *lesson = read_teacher(f, DEPUTY, DEPUTY)->lessons[0];
    assert_int_equal(lesson->page->page, PAGE);
    assert_int_equal(lesson->n_holders, 2);
    assert_int_equal(lesson->substitution->event, 3);
    lesson = read_school(f, DEPUTY)->lessons[0];
    assert_int_equal(lesson->changes[lesson->n_changes - 1]->event, lesson->substitution->event);
    STORY(f, TEACHER, MONDAY, STORY_LESSON, LESSON, PAGE, 1); /* He has come after all. */
    assert_string_equal(read_school(f, DEPUTY)->lessons[0]->holders[0]->name, "Магомадов");
}

static void a_lesson_that_is_recorded_anew_belongs_to_its_new_author(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, MONDAY,
        "{'substitution_set': {'absent': 21, 'substitute': 22, 'from_day': 20261123}}");
    const struct rules_event slip = STORY(f, TEACHER, MONDAY, STORY_LESSON, LESSON, PAGE, 1);
    assert_int_equal(story_void(f, TEACHER, MONDAY, slip), 0);
    Zhurnal__V1__LessonHeld *held =
        DRAFT_ADD(rules_begin(f, OTHER_TEACHER, ZHURNAL__V1__ROLE__ROLE_SUBSTITUTE, MONDAY),
            lesson_held, LESSON_HELD);
    held->lesson = LESSON;
    held->page = PAGE;
    held->slot = 1;
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(read_school(f, DEPUTY)->lessons[0]->holders[0]->person, OTHER_TEACHER);
}

static void a_work_is_shown_at_its_lesson_to_the_readers_of_the_page(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, TEACHER, MONDAY,
        "{'work_planned': {'page': 130, 'due_day': 20261123, 'work_kind': 2, 'title': 'Дроби'}}");
    STORY(f, DEPUTY, MONDAY, MOVE, 1, 5);
    const Timetable *day = read_teacher(f, TEACHER, TEACHER);
    assert_int_equal(day->lessons[0]->moved_to_slot, 5);
    assert_int_equal(day->lessons[0]->n_planned_works, 0);
    assert_int_equal(day->lessons[1]->moved_from_slot, 1);
    assert_string_equal(day->lessons[1]->planned_works[0]->title, "Дроби");
    assert_int_equal(read_teacher(f, OTHER_TEACHER, TEACHER)->lessons[1]->n_planned_works, 0);
}

static void a_move_is_not_corrected_after_the_next_one(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event first = STORY(f, DEPUTY, MONDAY, MOVE, 1, 5);
    STORY(f, DEPUTY, MONDAY, MOVE, 5, 6);
    assert_int_equal(
        story_try(f, DEPUTY, MONDAY,
            "{'replaces': %s, 'correction_reason': 1,"
            "'lesson_moved': {'page': 130, 'slot': 1, 'to_day': 20261123, 'to_slot': 7}}",
            story_ref(first)),
        RULE_REFERRED_TO);
}

static void another_subject_is_a_substitution(void **state)
{
    hold_history_instead(*state);
    expect_row(
        *state, "hours", "Исаева | История | 0 | 1 | 0\nМагомадов | Математика | 0 | 0 | 1\n");
}

static void a_lesson_stays_if_its_substitution_replaces_nobody(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, MONDAY,
        "{'substitution_set': {'absent': 23, 'substitute': 22, 'page': 130, 'held_page': 131,"
        "'slot': 1, 'from_day': 20261123, 'to_day': 20261123}}");
    STORY(f, OTHER_TEACHER, MONDAY, STORY_LESSON, LESSON, OTHER_PAGE, 1);
    assert_int_equal(read_school(f, DEPUTY)->lessons[1]->lesson, LESSON);
}

static void level_11_keeps_its_verdicts_and_answers(void **state)
{
    struct rules_fixture *f = *state;
    rules_raise_level(f, LEVEL_OF_SECOND_YEAR);
    set_mondays(f);
    const struct rules_event first = STORY(f, DEPUTY, MONDAY, MOVE, 1, 5);
    assert_string_equal(read_teacher(f, TEACHER, TEACHER)->lessons[1]->room, "");
    STORY(f, DEPUTY, MONDAY, MOVE, 5, 1);
    assert_int_equal(story_try(f, DEPUTY, MONDAY, MOVE, 1, 6), RULE_STANDS_ALREADY);
    assert_int_equal(story_void(f, DEPUTY, MONDAY, first), 0);
    hold_history_instead(f);
    rules_raise_level(f, LEVEL_OF_SIGNATURES);
    expect_row(f, "hours", "Исаева | История | 1 | 0 | 0\n");
}

/* ---- distance days ---- */

static void expect_label(const Zhurnal__V1__RemoteDay *remote, const char *reason)
{
    assert_string_equal(remote != NULL && remote->day == MONDAY ? remote->reason : "none", reason);
}

static void expect_remote(struct rules_fixture *f, const char *reason)
{
    expect_label(read_school(f, DEPUTY)->lessons[0]->remote, reason);
    Zhurnal__V1__GetPageRequest of_page = ZHURNAL__V1__GET_PAGE_REQUEST__INIT;
    of_page.page = PAGE;
    const Zhurnal__V1__GetPageResponse *page =
        views_read_as(f, TEACHER, 0, VIEWS_CALL(get_page, reads_get_page), &of_page);
    expect_label(page->n_remote_days == 1 ? page->remote_days[0] : NULL, reason);
    Zhurnal__V1__GetDiaryRequest of_diary = ZHURNAL__V1__GET_DIARY_REQUEST__INIT;
    of_diary.pupil = ANNA;
    of_diary.from_day = of_diary.to_day = MONDAY;
    of_diary.with_hours = true;
    const Zhurnal__V1__GetDiaryResponse *diary =
        views_read_as(f, GUARDIAN, 0, VIEWS_CALL(get_diary, reads_get_diary), &of_diary);
    expect_label(diary->hours[0]->remote, reason);
}

static void a_distance_day_is_labelled_for_its_classes(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, MONDAY, REMOTE, OTHER_CLASS, "");
    expect_remote(f, "none");
    const struct rules_event set = STORY(f, DEPUTY, MONDAY, REMOTE, CLASS, "карантин");
    expect_remote(f, "карантин");
    Zhurnal__V1__GetSchoolRequest request = ZHURNAL__V1__GET_SCHOOL_REQUEST__INIT;
    const Zhurnal__V1__GetSchoolResponse *school =
        views_read_as(f, GUARDIAN, 0, VIEWS_CALL(get_school, reads_get_school), &request);
    const char *reason = "";
    for (size_t i = 0; i < school->n_facts; i++) {
        const Zhurnal__V1__Event *event = school->facts[i]->event;
        if (event->kind_case == ZHURNAL__V1__EVENT__KIND_CALENDAR_DAY_SET &&
            event->calendar_day_set->remote) {
            reason = event->calendar_day_set->reason;
        }
    }
    assert_string_equal(reason, "карантин");
    assert_int_equal(story_void(f, DEPUTY, MONDAY, set), 0);
    expect_remote(f, "none");

    char text[402] = "";
    memset(text, 'a', sizeof text - 1);
    assert_int_equal(story_try(f, DEPUTY, MONDAY, REMOTE, CLASS, text), RULE_VALUE_MISSING);
    STORY(f, DEPUTY, MONDAY, REMOTE, CLASS, text + 1);
}

/* ---- the pages ---- */

/* Before 23 November the year has eleven Mondays, and the quarter two. */
static void the_programme_counts_the_timetable_before_its_changes(void **state)
{
    struct rules_fixture *f = *state;
    hold_history_instead(f);
    expect_row(f, "programme", "5А | История | Исаева | 3 | 1 | 2 | 12 | 1\n");
    expect_row(f, "programme", "5А | Математика | Магомадов | 2 | 0 | 2 | 11 | 0\n");
    STORY(f, DEPUTY, MONDAY,
        "{'day': 20261130, 'lesson_cancelled': {'page': 130, 'slot': 1}},"
        "{'day': 20261207, 'calendar_day_set': {'no_lessons': true, 'class_ids': [110]}},"
        "{'day': 20261214, 'calendar_day_set': {'no_lessons': true, 'grades': [5]}},"
        "{'day': 20261221, 'calendar_day_set': {'no_lessons': true}}");
    rules_hold_lesson(f, LESSON + 1, 20261228, 1);
    rules_hold_lesson(f, LESSON + 2, 20270111, 1);
    expect_row(f, "programme", "5А | Математика | Магомадов | 6 | 1 | 5 | 15 | 1\n");
}

static void one_report_has_the_state_of_each_page(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, MONDAY,
        "{'inspection_recorded': {'pages': [130], 'remarks': [{'remark': 7, 'page': 130, "
        "'due_day': 20261230, 'text_part': 1}]}}");
    expect_row(f, "journals", "| 27 | 2 | 3 | 1 | 0 | 0 |  | 130 | 120 | 21 |  | 110\n");
    story_sign_off(f, PAGE, QUARTER);
    expect_row(f, "journals", "| 1 | 0 |  | 130 |");
    story_unlock(f, PAGE, QUARTER, TUESDAY);
    expect_row(f, "journals", "| 0 | 0 | 24.11.2026 | 130 |");
    story_sign_off(f, PAGE, QUARTER);
    rules_move_pupil(f, VERA, CLASS, OTHER_CLASS, MONDAY);
    expect_row(f, "journals", "| 1 | 1 |  | 130 |");
}

/* ---- the cost ---- */

/* A class has one pupil, two teachers and six pages with a lesson on each Monday. */
static void add_classes(struct rules_fixture *f, int from, int to)
{
    for (int id = 10000 + 10 * from; id < 10000 + 10 * to; id += 10) {
        STORY(f, DEPUTY, SET_UP_DAY,
            "{'class_formed': {'class_id': %d, 'year': 100, 'grade': 6, 'letter': '%d'}}", id, id);
        STORY(f, SECRETARY, SET_UP_DAY,
            STORY_PERSON "," STORY_PERSON "," STORY_PERSON "," STORY_ENROL, id + 7, id + 8, id + 9,
            id + 9, id);
        for (int i = 1; i <= 6; i++) {
            STORY(f, DEPUTY, SET_UP_DAY,
                "{'page_opened': {'page': %d, 'class_id': %d, 'subject': %d, 'year': 100}},"
                "{'teaching_assigned': {'teacher': %d, 'page': %d, 'from_day': 20260901}},"
                "{'timetable_set': {'page': %d, 'hours': [{'weekday': 1, 'slot': %d}]}}",
                id + i, id, 200 + i, id + 7 + i % 2, id + i, id + i, i);
        }
    }
}

/* Returns the bytes that the school's day needs. Unlike time, they are the same in each run.
 * ZHURNAL_ROUNDS=n also prints the times. */
static size_t measure(struct rules_fixture *f)
{
    for (uint64_t i = 0; i < from_environment("ZHURNAL_ROUNDS", 0); i++) {
        const clock_t begun = clock();
        const size_t count = read_school(f, DEPUTY)->n_pages;
        const clock_t between = clock();
        assert_int_equal(
            report_try(f,
                &(struct report_call){.name = "journals", .arguments = {{"period", QUARTER}}},
                NULL),
            STATUS_OK);
        print_message("%zu pages: the day %ld µs, journals %ld µs\n", count, between - begun,
            clock() - between);
    }
    (void)read_school(f, DEPUTY);
    return f->arena.used;
}

static void the_day_costs_no_more_than_its_classes(void **state)
{
    struct rules_fixture *f = *state;
    for (int id = 201; id <= 206; id++) {
        STORY(f, DEPUTY, SET_UP_DAY,
            "{'subject_defined': {'subject': %d, 'name': '%d', 'scale': 1, 'marked': true}}", id,
            id);
    }
    add_classes(f, 0, 20);
    STORY(f, DEPUTY, MONDAY, AWAY "," AWAY, 10007, 10018);
    const size_t small = measure(f);
    add_classes(f, 20, 60);
    /* Lists and hash tables grow by doubling, so three times is not exact. */
    assert_in_range(measure(f), 2 * small, 3 * small + small / 4);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(only_the_office_learns_who_is_away_or_free),
        TEST(a_group_names_the_classes_of_its_pupils),
        TEST(one_teacher_in_one_room_holds_joined_lessons),
        TEST(each_of_two_teachers_has_his_substitute),
        TEST(a_lesson_that_is_recorded_anew_belongs_to_its_new_author),
        TEST(a_work_is_shown_at_its_lesson_to_the_readers_of_the_page),
        TEST(a_move_is_not_corrected_after_the_next_one),
        TEST(another_subject_is_a_substitution),
        TEST(a_lesson_stays_if_its_substitution_replaces_nobody),
        cmocka_unit_test_setup_teardown(
            level_11_keeps_its_verdicts_and_answers, rules_set_up_at_level_4, rules_tear_down),
        TEST(a_distance_day_is_labelled_for_its_classes),
        TEST(the_programme_counts_the_timetable_before_its_changes),
        TEST(one_report_has_the_state_of_each_page),
        TEST(the_day_costs_no_more_than_its_classes),
    };
    tmpdir_use_memory();
    return cmocka_run_group_tests(tests, NULL, NULL);
}
