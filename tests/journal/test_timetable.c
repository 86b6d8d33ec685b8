/* GetTimetable: what is planned, what changed it, and what was held. */
#include "proto/short_names.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"
#include "tests/lib/views_fixture.h"

enum { PLAN_TOPICS = 2, MINUTE = 60 };

/* Mondays at the second bell, Tuesdays at the third in odd weeks; 23 November 2026 is in an odd
 * one. */
static void set_timetable(struct school_draft *draft)
{
    Zhurnal__V1__TimetableSet *set = DRAFT_ADD(draft, timetable_set, TIMETABLE_SET);
    set->page = PAGE;
    set->n_hours = 3;
    set->hours = draft_alloc(draft, set->n_hours * sizeof *set->hours);
    for (uint32_t i = 0; i < set->n_hours; i++) {
        set->hours[i] = draft_message(draft, &zhurnal__v1__timetable_hour__descriptor);
        set->hours[i]->weekday = i == 0 ? 1 : 2;
        set->hours[i]->slot = i + 2;
        set->hours[i]->week = i;
        set->hours[i]->room = draft_text(draft, "12");
    }
}

static void set_bells(struct school_draft *draft)
{
    Zhurnal__V1__BellScheduleSet *set = DRAFT_ADD(draft, bell_schedule_set, BELL_SCHEDULE_SET);
    set->n_weekdays = 5;
    set->weekdays = draft_alloc(draft, set->n_weekdays * sizeof *set->weekdays);
    set->n_bells = 4;
    set->bells = draft_alloc(draft, set->n_bells * sizeof *set->bells);
    for (uint32_t i = 0; i < set->n_weekdays; i++) {
        set->weekdays[i] = i + 1;
    }
    for (uint32_t i = 0; i < set->n_bells; i++) {
        set->bells[i] = draft_message(draft, &zhurnal__v1__bell__descriptor);
        set->bells[i]->slot = i + 1;
        set->bells[i]->from_minute = (8 + i) * MINUTE;
        set->bells[i]->to_minute = set->bells[i]->from_minute + 40;
    }
}

static void set_plan(struct rules_fixture *f)
{
    struct school_draft *draft = rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), SET_UP_DAY);
    Zhurnal__V1__PlanSet *set = DRAFT_ADD(draft, plan_set, PLAN_SET);
    set->page = PAGE;
    set->n_topics = PLAN_TOPICS;
    set->topics = draft_alloc(draft, set->n_topics * sizeof *set->topics);
    for (uint32_t i = 0; i < PLAN_TOPICS; i++) {
        set->topics[i] = draft_message(draft, &zhurnal__v1__plan_topic__descriptor);
        set->topics[i]->number = i + 1;
        set->topics[i]->hours = 1;
        set->topics[i]->topic = draft_text(draft, i == 0 ? "Дроби" : "Проценты");
    }
    assert_int_equal(rules_end(f), 0);
}

static int set_up(void **state)
{
    (void)rules_set_up(state);
    struct rules_fixture *f = *state;
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), SET_UP_DAY);
    set_timetable(draft);
    set_bells(draft);
    assert_int_equal(rules_end(f), 0);
    set_plan(f);
    return 0;
}

static const Zhurnal__V1__GetTimetableResponse *read_week_of(
    struct rules_fixture *f, uint64_t person, uint64_t as_of)
{
    Zhurnal__V1__GetTimetableRequest request = ZHURNAL__V1__GET_TIMETABLE_REQUEST__INIT;
    request.from_day = MONDAY;
    request.to_day = MONDAY + 6;
    request.as_of_index = as_of;
    return views_read_as(f, person, 0, VIEWS_CALL(get_timetable, reads_get_timetable), &request);
}

static const Zhurnal__V1__GetTimetableResponse *read_week(struct rules_fixture *f, uint64_t person)
{
    return read_week_of(f, person, 0);
}

static void a_week_is_planned_by_weekday_bell_and_plan(void **state)
{
    struct rules_fixture *f = *state;
    const Zhurnal__V1__GetTimetableResponse *week = read_week(f, TEACHER);
    assert_int_equal(week->n_lessons, 2);
    const Zhurnal__V1__PlannedLesson *lesson = week->lessons[0];
    assert_int_equal(lesson->day, MONDAY);
    assert_int_equal(lesson->slot, 2);
    assert_int_equal(lesson->from_minute, 9 * MINUTE);
    assert_int_equal(lesson->to_minute, 9 * MINUTE + 40);
    assert_string_equal(lesson->room, "12");
    assert_string_equal(lesson->page->class_name, "5А");
    assert_int_equal(lesson->plan_number, 1);
    assert_string_equal(lesson->plan_topic, "Дроби");
    assert_int_equal(lesson->lesson, 0);
    assert_int_equal(week->lessons[1]->day, TUESDAY);
    assert_int_equal(week->lessons[1]->slot, 3);
    assert_string_equal(week->lessons[1]->plan_topic, "Проценты");
    /* Noon of the next day, in the school's time. */
    assert_true(week->lessons[0]->due_at_ms > 0);
    assert_int_equal(week->lessons[1]->due_at_ms - week->lessons[0]->due_at_ms, AT(24, 0));
    assert_int_equal(read_week(f, OTHER_TEACHER)->n_lessons, 0);
    Zhurnal__V1__GetTimetableRequest request = ZHURNAL__V1__GET_TIMETABLE_REQUEST__INIT;
    request.of_case = ZHURNAL__V1__GET_TIMETABLE_REQUEST__OF_TEACHER;
    request.teacher = TEACHER;
    request.from_day = request.to_day = MONDAY;
    week = views_read_as(f, HEAD, 0, VIEWS_CALL(get_timetable, reads_get_timetable), &request);
    assert_int_equal(week->n_lessons, 1);
}

/* The plan's number that is offered for this day, by a request that begins on an earlier one. */
static uint32_t offered_topic(struct rules_fixture *f, uint32_t from_day, uint32_t day)
{
    Zhurnal__V1__GetTimetableRequest request = ZHURNAL__V1__GET_TIMETABLE_REQUEST__INIT;
    request.from_day = from_day;
    request.to_day = day;
    const Zhurnal__V1__GetTimetableResponse *days =
        views_read_as(f, TEACHER, 0, VIEWS_CALL(get_timetable, reads_get_timetable), &request);
    assert_true(days->n_lessons > 0);
    return days->lessons[days->n_lessons - 1]->plan_number;
}

static void a_topic_does_not_depend_on_the_days_that_are_asked(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 2);
    assert_int_equal(offered_topic(f, TUESDAY, TUESDAY), 1);
    /* The lessons of the week before were never recorded. */
    assert_int_equal(offered_topic(f, MONDAY - 7, TUESDAY), 1);
    assert_int_equal(offered_topic(f, TUESDAY, MONDAY + 7), 2);
    assert_int_equal(offered_topic(f, MONDAY + 7, MONDAY + 7), 2);
}

static void what_was_held_is_named(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 2);
    struct school_draft *draft = rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
    views_call_roll(draft, 0);
    assert_int_equal(rules_end(f), 0);
    const Zhurnal__V1__GetTimetableResponse *week = read_week(f, TEACHER);
    assert_int_equal(week->n_lessons, 2);
    assert_int_equal(week->lessons[0]->lesson, LESSON);
    assert_int_equal(week->lessons[0]->due_at_ms, 0); /* Nothing is missing. */
}

/* Whoever changes the timetable says it anew, and needs it whole: also the hours of other weeks. */
static void a_class_has_the_hours_that_hold(void **state)
{
    Zhurnal__V1__GetTimetableRequest request = ZHURNAL__V1__GET_TIMETABLE_REQUEST__INIT;
    request.of_case = ZHURNAL__V1__GET_TIMETABLE_REQUEST__OF_CLASS_ID;
    request.class_id = CLASS;
    request.from_day = request.to_day = MONDAY;
    const Zhurnal__V1__GetTimetableResponse *monday =
        views_read_as(*state, DEPUTY, 0, VIEWS_CALL(get_timetable, reads_get_timetable), &request);
    assert_int_equal(monday->n_lessons, 1);
    assert_int_equal(monday->n_hours, 1);
    assert_int_equal(monday->hours[0]->event->timetable_set->page, PAGE);
    assert_int_equal(monday->hours[0]->event->timetable_set->n_hours, 3);
}

/* Monday is moved to Wednesday, and Tuesday has a substitute. */
static void changes_are_shown_with_the_events_that_made_them(void **state)
{
    struct rules_fixture *f = *state;
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY);
    Zhurnal__V1__LessonMoved *moved = DRAFT_ADD(draft, lesson_moved, LESSON_MOVED);
    moved->page = PAGE;
    moved->slot = 2;
    moved->to_day = WEDNESDAY;
    moved->to_slot = 4;
    rules_substitute(draft, TEACHER, OTHER_TEACHER, TUESDAY);
    assert_int_equal(rules_end_at(f, MONDAY, AT(8, 0)), 0);

    const Zhurnal__V1__GetTimetableResponse *week = read_week(f, TEACHER);
    assert_int_equal(week->n_lessons, 3);
    assert_true(week->lessons[0]->cancelled);
    assert_int_equal(week->lessons[0]->n_changes, 1);
    assert_int_equal(week->lessons[1]->substitute, OTHER_TEACHER);
    assert_int_equal(week->lessons[1]->changes[0]->event, 2);
    assert_int_equal(week->lessons[2]->day, WEDNESDAY);
    assert_int_equal(week->lessons[2]->slot, 4);
    assert_int_equal(week->lessons[2]->changes[0]->event, 1);

    week = read_week(f, OTHER_TEACHER);
    assert_int_equal(week->n_lessons, 1);
    assert_int_equal(week->lessons[0]->day, TUESDAY);
    assert_int_equal(week->lessons[0]->page->page, PAGE);

    week = read_week_of(f, TEACHER, f->ledger.last - 1); /* Before all that. */
    assert_int_equal(week->n_lessons, 2);
    assert_false(week->lessons[0]->cancelled);
    assert_int_equal(week->lessons[1]->substitute, 0);
    assert_int_equal(read_week_of(f, OTHER_TEACHER, f->ledger.last - 1)->n_lessons, 0);
}

/* Monday is free, and Wednesday goes by Monday's timetable. */
static void the_calendar_changes_what_is_planned(void **state)
{
    struct rules_fixture *f = *state;
    DRAFT_ADD(rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY), calendar_day_set, CALENDAR_DAY_SET);
    f->ledger.draft->events[0]->calendar_day_set->no_lessons = true;
    assert_int_equal(rules_end(f), 0);
    DRAFT_ADD(rules_begin(f, DEPUTY, ROLE(DEPUTY), WEDNESDAY), calendar_day_set, CALENDAR_DAY_SET);
    f->ledger.draft->events[0]->calendar_day_set->as_weekday = 1;
    assert_int_equal(rules_end(f), 0);
    const Zhurnal__V1__GetTimetableResponse *week = read_week(f, TEACHER);
    assert_int_equal(week->n_lessons, 2);
    assert_int_equal(week->lessons[0]->day, TUESDAY);
    assert_int_equal(week->lessons[1]->day, WEDNESDAY);
    assert_int_equal(week->lessons[1]->slot, 2);
}

/* The deputy sends somebody for that day. The caller may say more, and records it. */
static Zhurnal__V1__SubstitutionSet *substitute(
    struct rules_fixture *f, uint64_t absent, uint64_t by, uint32_t day)
{
    return rules_substitute(rules_begin(f, DEPUTY, ROLE(DEPUTY), day), absent, by, day);
}

/* OTHER_TEACHER falls ill too. */
static void a_substitute_can_have_a_substitute(void **state)
{
    struct rules_fixture *f = *state;
    (void)substitute(f, TEACHER, OTHER_TEACHER, TUESDAY);
    assert_int_equal(rules_end_at(f, MONDAY, AT(8, 0)), 0);
    assert_int_equal(read_week(f, OTHER_TEACHER)->n_lessons, 1);
    substitute(f, OTHER_TEACHER, CLASS_TEACHER, TUESDAY)->page = PAGE;
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(read_week(f, TEACHER)->lessons[1]->substitute, CLASS_TEACHER);
    assert_int_equal(read_week(f, OTHER_TEACHER)->n_lessons, 0);
    const Zhurnal__V1__GetTimetableResponse *week = read_week(f, CLASS_TEACHER);
    assert_int_equal(week->n_lessons, 1);
    assert_int_equal(week->lessons[0]->day, TUESDAY);
    assert_int_equal(week->lessons[0]->substitute, CLASS_TEACHER);
    /* She comes back. */
    substitute(f, CLASS_TEACHER, OTHER_TEACHER, TUESDAY)->page = PAGE;
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(read_week(f, OTHER_TEACHER)->n_lessons, 1);
    assert_int_equal(read_week(f, CLASS_TEACHER)->n_lessons, 0);
}

/* The lesson of Monday, which nobody has recorded yet, and then its teacher does. */
static void expect_limit_of_validator(
    struct rules_fixture *f, uint64_t teacher, Zhurnal__V1__Role role)
{
    const Zhurnal__V1__PlannedLesson *lesson = read_week(f, teacher)->lessons[0];
    int64_t due_at_ms = lesson->due_at_ms;
    assert_int_equal(lesson->day, MONDAY);
    Zhurnal__V1__LessonHeld *held =
        DRAFT_ADD(rules_begin(f, teacher, role, MONDAY), lesson_held, LESSON_HELD);
    held->lesson = LESSON;
    held->page = PAGE;
    held->slot = 2;
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(due_at_ms, f->verdict.events[0].due_at_ms);
}

static void a_substitute_who_was_recorded_late_has_time(void **state)
{
    struct rules_fixture *f = *state;
    (void)substitute(f, TEACHER, OTHER_TEACHER, MONDAY);
    assert_int_equal(rules_end_at(f, WEDNESDAY, AT(9, 0)), 0);
    expect_limit_of_validator(f, OTHER_TEACHER, ROLE(SUBSTITUTE));
}

static void a_later_limit_for_one_teacher_is_hers(void **state)
{
    struct rules_fixture *f = *state;
    const uint64_t before = f->ledger.last;
    const int64_t first_ms = read_week(f, TEACHER)->lessons[0]->due_at_ms;
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), TUESDAY);
    Zhurnal__V1__DeadlineExtended *extended =
        DRAFT_ADD(draft, deadline_extended, DEADLINE_EXTENDED);
    extended->from_day = extended->to_day = TUESDAY;
    extended->due_day = WEDNESDAY;
    extended->teacher = TEACHER;
    extended->reason_part =
        draft_part(draft, DEPUTY, ZHURNAL__V1__BASIS__BASIS_SERVICE, "Не было связи");
    assert_int_equal(rules_end_at(f, TUESDAY, AT(9, 0)), 0);
    assert_true(read_week(f, TEACHER)->lessons[0]->due_at_ms > first_ms);
    assert_int_equal(read_week_of(f, TEACHER, before)->lessons[0]->due_at_ms, first_ms);
    expect_limit_of_validator(f, TEACHER, ROLE(SUBJECT_TEACHER));
}

/* OTHER_TEACHER comes with her own subject. */
static void a_lesson_in_another_subject_is_recorded_there(void **state)
{
    struct rules_fixture *f = *state;
    substitute(f, TEACHER, OTHER_TEACHER, MONDAY)->held_page = OTHER_PAGE;
    assert_int_equal(rules_end_at(f, MONDAY, AT(8, 0)), 0);
    assert_int_equal(read_week(f, OTHER_TEACHER)->lessons[0]->lesson, 0);
    Zhurnal__V1__LessonHeld *held = DRAFT_ADD(
        rules_begin(f, OTHER_TEACHER, ROLE(SUBSTITUTE), MONDAY), lesson_held, LESSON_HELD);
    held->lesson = LESSON;
    held->page = OTHER_PAGE;
    held->slot = 2;
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(read_week(f, TEACHER)->lessons[0]->lesson, LESSON);
    const Zhurnal__V1__GetTimetableResponse *week = read_week(f, OTHER_TEACHER);
    assert_int_equal(week->n_lessons, 1);
    assert_int_equal(week->lessons[0]->lesson, LESSON);
    assert_int_equal(week->lessons[0]->substitute, OTHER_TEACHER);
}

static void a_lesson_in_another_subject_takes_no_topic_of_the_plan(void **state)
{
    struct rules_fixture *f = *state;
    substitute(f, TEACHER, OTHER_TEACHER, MONDAY)->held_page = OTHER_PAGE;
    assert_int_equal(rules_end_at(f, MONDAY, AT(8, 0)), 0);
    assert_string_equal(read_week(f, OTHER_TEACHER)->lessons[0]->plan_topic, "");
    assert_string_equal(read_week(f, TEACHER)->lessons[1]->plan_topic, "Дроби");
}

static void the_newest_room_of_a_day_applies(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, MONDAY, "{'lesson_room_set': {'page': 130, 'slot': 2, 'room': '41'}}");
    const struct rules_event newer = STORY(f, DEPUTY, MONDAY,
        "{'lesson_room_set': {'page': 130, 'slot': 2, 'room': '42'}},"
        "{'lesson_room_set': {'page': 130, 'slot': 1, 'room': '43'}}");
    const Zhurnal__V1__GetTimetableResponse *week = read_week(f, TEACHER);
    assert_int_equal(week->n_lessons, 2);
    assert_string_equal(week->lessons[0]->room, "42");
    assert_string_equal(week->lessons[0]->usual_room, "12");
    assert_int_equal(week->lessons[0]->n_changes, 0);
    assert_null(week->lessons[1]->room_change);
    assert_int_equal(story_void(f, DEPUTY, MONDAY, newer), 0);
    assert_string_equal(read_week(f, TEACHER)->lessons[0]->room, "41");
}

static void a_shift_begins_on_its_day_and_ends_the_own_bells(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, MONDAY,
        "{'bell_schedule_set': {'weekdays': [1, 2], 'class_ids': [110], 'bells': ["
        "{'slot': 2, 'from_minute': 560, 'to_minute': 600},"
        "{'slot': 3, 'from_minute': 610, 'to_minute': 650}]}},"
        "{'bell_schedule_set': {'weekdays': [1, 2], 'shift': 2, 'bells': ["
        "{'slot': 3, 'from_minute': 900, 'to_minute': 940}]}},"
        "{'day': 20261124, 'class_shift_set': {'class_id': 110, 'shift': 2}}");
    const Zhurnal__V1__GetTimetableResponse *week = read_week(f, TEACHER);
    assert_int_equal(week->lessons[0]->shift, 1);
    assert_int_equal(week->lessons[0]->from_minute, 560);
    assert_int_equal(week->lessons[1]->shift, 2);
    assert_int_equal(week->lessons[1]->from_minute, 900);
}

static void move(struct rules_fixture *f, uint32_t day, uint32_t slot, uint32_t to_day)
{
    Zhurnal__V1__LessonMoved *moved =
        DRAFT_ADD(rules_begin(f, DEPUTY, ROLE(DEPUTY), day), lesson_moved, LESSON_MOVED);
    moved->page = PAGE;
    moved->slot = slot;
    moved->to_day = to_day;
    moved->to_slot = 2;
    assert_int_equal(rules_end(f), 0);
}

static void a_lesson_can_be_moved_where_another_one_was(void **state)
{
    struct rules_fixture *f = *state;
    move(f, MONDAY, 2, WEDNESDAY);
    assert_true(read_week(f, TEACHER)->lessons[0]->cancelled);
    move(f, TUESDAY, 3, MONDAY);
    const Zhurnal__V1__GetTimetableResponse *week = read_week(f, TEACHER);
    assert_int_equal(week->n_lessons, 3);
    assert_false(week->lessons[0]->cancelled);
    assert_true(week->lessons[1]->cancelled);
    assert_false(week->lessons[2]->cancelled);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, rules_tear_down)

static const Zhurnal__V1__PlannedLesson *read_gaps(struct rules_fixture *f, uint64_t reader)
{
    Zhurnal__V1__GetTimetableRequest request = ZHURNAL__V1__GET_TIMETABLE_REQUEST__INIT;
    request.from_day = request.to_day = MONDAY;
    request.with_gaps = true;
    if (reader != TEACHER) {
        request.of_case = ZHURNAL__V1__GET_TIMETABLE_REQUEST__OF_TEACHER;
        request.teacher = TEACHER;
    }
    const Zhurnal__V1__GetTimetableResponse *day =
        views_read_as(f, reader, 0, VIEWS_CALL(get_timetable, reads_get_timetable), &request);
    return day->lessons[0];
}

static void a_teacher_learns_what_a_lesson_lacks(void **state)
{
    struct rules_fixture *f = *state;
    const Zhurnal__V1__PlannedLesson *lesson = read_gaps(f, TEACHER);
    assert_int_equal(lesson->n_gaps, 3);
    assert_int_equal(lesson->gaps[0]->gap_kind, ZHURNAL__V1__GAP_KIND__GAP_KIND_ROLL_CALL);
    assert_int_equal(lesson->gaps[1]->gap_kind, ZHURNAL__V1__GAP_KIND__GAP_KIND_TOPIC);
    assert_int_equal(lesson->gaps[2]->gap_kind, ZHURNAL__V1__GAP_KIND__GAP_KIND_HOMEWORK);
    assert_int_equal(lesson->gaps[1]->due_at_ms, lesson->due_at_ms);
    assert_true(lesson->gaps[0]->due_at_ms > 0);

    rules_wait_until(f, MONDAY, AT(10, 0));
    struct school_draft *draft = rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
    Zhurnal__V1__LessonHeld *held = DRAFT_ADD(draft, lesson_held, LESSON_HELD);
    held->lesson = LESSON;
    held->page = PAGE;
    held->slot = 2;
    held->topic = draft_text(draft, "Доли");
    views_call_roll(draft, BORIS);
    rules_set_homework(draft, "§ 5", 0);
    Zhurnal__V1__WorkSet *work = DRAFT_ADD(draft, work_set, WORK_SET);
    work->work = LESSON + 1;
    work->lesson = LESSON;
    work->work_kind = ZHURNAL__V1__WORK_KIND__WORK_KIND_TEST;
    work->weight = 1;
    rules_add_mark(draft, ANNA, 5); /* For an answer, and not for the work. */
    assert_int_equal(rules_end(f), 0);
    lesson = read_gaps(f, TEACHER);
    assert_string_equal(lesson->topic, "Доли");
    assert_int_equal(lesson->n_gaps, 1);
    assert_int_equal(lesson->gaps[0]->pupils, 2); /* Boris was absent. */
    assert_int_equal(lesson->gaps[0]->last_day, MONDAY + 7);
    assert_int_equal(read_gaps(f, OTHER_TEACHER)->n_gaps, 0);
    assert_string_equal(read_gaps(f, OTHER_TEACHER)->topic, "");

    draft = rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
    for (size_t i = 0; i < 2; i++) {
        Zhurnal__V1__MarkSet *mark = rules_add_mark(draft, i == 0 ? ANNA : VERA, 4);
        mark->given_for_case = ZHURNAL__V1__MARK_SET__GIVEN_FOR_WORK;
        mark->work = LESSON + 1;
    }
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(read_gaps(f, TEACHER)->n_gaps, 0);
}

static void the_end_of_checking_closes_the_gap_of_its_work(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, MONDAY, AT(10, 0));
    rules_hold_lesson(f, LESSON, MONDAY, 2);
    const size_t others = read_gaps(f, TEACHER)->n_gaps;
    struct school_draft *draft = rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
    for (uint64_t id = LESSON + 1; id <= LESSON + 2; id++) {
        Zhurnal__V1__WorkSet *work = DRAFT_ADD(draft, work_set, WORK_SET);
        work->work = id;
        work->lesson = LESSON;
        work->work_kind = ZHURNAL__V1__WORK_KIND__WORK_KIND_TEST;
    }
    Zhurnal__V1__WrittenWorkChecked *checked =
        DRAFT_ADD(draft, written_work_checked, WRITTEN_WORK_CHECKED);
    checked->work = LESSON + 1;
    checked->finished_day = MONDAY;
    assert_int_equal(rules_end(f), 0);
    const Zhurnal__V1__PlannedLesson *lesson = read_gaps(f, TEACHER);
    assert_int_equal(lesson->n_gaps, others + 1);
    assert_int_equal(lesson->gaps[others]->work, LESSON + 2);
}

static const char *plan_topic_for(struct rules_fixture *f, uint64_t reader)
{
    Zhurnal__V1__GetTimetableRequest request = ZHURNAL__V1__GET_TIMETABLE_REQUEST__INIT;
    request.of_case = ZHURNAL__V1__GET_TIMETABLE_REQUEST__OF_TEACHER;
    request.teacher = TEACHER;
    request.from_day = request.to_day = WEDNESDAY;
    const Zhurnal__V1__GetTimetableResponse *day =
        views_read_as(f, reader, 0, VIEWS_CALL(get_timetable, reads_get_timetable), &request);
    assert_int_equal(day->n_lessons, 1);
    return day->lessons[0]->plan_topic;
}

static void the_plan_of_a_pupils_own_page_is_for_its_readers(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, SET_UP_DAY,
        "{'page_opened': {'page': 132, 'pupil': 42, 'subject': 121, 'year': 100}},"
        "{'teaching_assigned': {'teacher': 21, 'page': 132, 'from_day': 20260901}},"
        "{'timetable_set': {'page': 132, 'hours': [{'weekday': 3, 'slot': 1}]}}");
    STORY(f, TEACHER, SET_UP_DAY,
        "{'plan_set': {'page': 132, 'topics': [{'number': 1, 'topic': 'Коррекция речи'}]}}");
    assert_string_equal(plan_topic_for(f, TEACHER), "Коррекция речи");
    assert_string_equal(plan_topic_for(f, DEPUTY), "Коррекция речи");
    assert_string_equal(plan_topic_for(f, OTHER_TEACHER), "");
    assert_string_equal(plan_topic_for(f, SECRETARY), "");
}

static const char *report_of_monday(struct rules_fixture *f, const char *name)
{
    return report_run(
        f, &(struct report_call){.name = name, .arguments = {{"from", MONDAY}, {"to", MONDAY}}});
}

static size_t gaps_of_other_teacher(struct rules_fixture *f)
{
    Zhurnal__V1__GetTimetableRequest request = ZHURNAL__V1__GET_TIMETABLE_REQUEST__INIT;
    request.from_day = request.to_day = MONDAY;
    request.with_gaps = true;
    const Zhurnal__V1__GetTimetableResponse *day = views_read_as(
        f, OTHER_TEACHER, 0, VIEWS_CALL(get_timetable, reads_get_timetable), &request);
    return day->lessons[0]->n_gaps;
}

static void a_class_without_pupils_has_no_gaps(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, SET_UP_DAY,
        "{'page_opened': {'page': 132, 'class_id': 111, 'subject': 120, 'year': 100}},"
        "{'teaching_assigned': {'teacher': 22, 'page': 132, 'from_day': 20260901}}");
    report_set_timetable(f, 132, SET_UP_DAY, 1);
    rules_hold_lesson(f, LESSON, WEDNESDAY, 1);
    assert_int_equal(gaps_of_other_teacher(f), 0);
    assert_int_equal(report_count(report_of_monday(f, "gaps"), "урок не записан"), 1);
    const unsigned teachers = report_count(report_of_monday(f, "timeliness"), " | ");

    rules_move_pupil(f, VERA, CLASS, OTHER_CLASS, MONDAY);
    assert_int_not_equal(gaps_of_other_teacher(f), 0);
    assert_int_equal(report_count(report_of_monday(f, "gaps"), "урок не записан"), 2);
    assert_int_equal(report_count(report_of_monday(f, "timeliness"), " | "), teachers + 1);
}

static void a_club_counts_who_came(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, SET_UP_DAY,
        "{'subject_defined': {'subject': 125, 'name': 'Chess', 'subject_kind': "
        "'SUBJECT_KIND_CLUB'}},"
        "{'page_opened': {'page': 132, 'class_id': 110, 'subject': 125, 'year': 100}},"
        "{'teaching_assigned': {'teacher': 21, 'page': 132, 'from_day': 20260901}},"
        "{'timetable_set': {'page': 130}},"
        "{'timetable_set': {'page': 132, 'hours': [{'weekday': 1, 'slot': 1}]}}");
    rules_hold_lesson(f, LESSON + 1, MONDAY, 2); /* The clock is then on that day. */
    STORY(f, TEACHER, MONDAY, STORY_LESSON, LESSON, 132, 1);
    assert_int_equal(read_gaps(f, TEACHER)->expected_pupils, 0);
    STORY(f, TEACHER, MONDAY,
        "{'attendance_taken': {'lesson': 1000, 'exceptions': ["
        "{'pupil': 41, 'code': 'ATTENDANCE_CODE_ABSENT'},"
        "{'pupil': 42, 'code': 'ATTENDANCE_CODE_LATE', 'late_minutes': 5}]}}");
    assert_int_equal(read_gaps(f, TEACHER)->expected_pupils, 3);
    assert_int_equal(read_gaps(f, TEACHER)->present_pupils, 2);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_week_is_planned_by_weekday_bell_and_plan),
        TEST(a_topic_does_not_depend_on_the_days_that_are_asked),
        TEST(what_was_held_is_named),
        TEST(a_teacher_learns_what_a_lesson_lacks),
        TEST(the_end_of_checking_closes_the_gap_of_its_work),
        TEST(a_class_has_the_hours_that_hold),
        TEST(changes_are_shown_with_the_events_that_made_them),
        TEST(the_calendar_changes_what_is_planned),
        TEST(a_substitute_can_have_a_substitute),
        TEST(a_substitute_who_was_recorded_late_has_time),
        TEST(a_later_limit_for_one_teacher_is_hers),
        TEST(a_lesson_in_another_subject_is_recorded_there),
        TEST(a_lesson_in_another_subject_takes_no_topic_of_the_plan),
        TEST(the_newest_room_of_a_day_applies),
        TEST(a_shift_begins_on_its_day_and_ends_the_own_bells),
        TEST(a_lesson_can_be_moved_where_another_one_was),
        TEST(the_plan_of_a_pupils_own_page_is_for_its_readers),
        TEST(a_class_without_pupils_has_no_gaps),
        TEST(a_club_counts_who_came),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
