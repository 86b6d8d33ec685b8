/* Teachers who are away: what the rules make of it, and who reads it. refusals.txt, corrections.txt
 * and voids.txt have the values. */
#include "proto/short_names.h"
#include "tests/lib/test.h"
#include "tests/lib/views_fixture.h"

static void record_away(struct rules_fixture *f, uint64_t person, uint32_t day)
{
    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), day);
    Zhurnal__V1__StaffAway *away = DRAFT_ADD(draft, staff_away, STAFF_AWAY);
    away->person = person;
    away->from_day = away->to_day = day;
    assert_int_equal(rules_end(f), 0);
}

/* The deputy sends `by`, in place of what `before` says; NULL: of nothing. */
static enum rule substitute(struct rules_fixture *f, uint64_t by, const struct rules_event *before)
{
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY);
    rules_substitute(draft, TEACHER, by, MONDAY);
    if (before != NULL) {
        rules_replace(draft, before, ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP);
    }
    return rules_end(f);
}

static void who_is_away_is_no_substitute(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, MONDAY, AT(8, 0));
    assert_int_equal(substitute(f, OTHER_TEACHER, NULL), 0);
    const struct rules_event sent = rules_event(f, 1);
    record_away(f, OTHER_TEACHER, MONDAY);
    assert_int_equal(substitute(f, OTHER_TEACHER, NULL), RULE_SUBSTITUTE_AWAY);
    assert_int_equal(f->verdict.about, OTHER_TEACHER);
    assert_int_equal(substitute(f, OTHER_TEACHER, &sent), 0); /* She has fallen ill since. */
}

/* Who is away longer than was thought has another event for the rest. */
static void absences_that_follow_each_other_are_one(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, MONDAY, AT(8, 0));
    record_away(f, OTHER_TEACHER, TUESDAY);
    for (unsigned i = 0; i < 2; i++) {
        struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY);
        rules_substitute(draft, TEACHER, OTHER_TEACHER, MONDAY)->to_day = TUESDAY;
        assert_int_equal(rules_end(f), i == 0 ? 0 : RULE_SUBSTITUTE_AWAY);
        record_away(f, OTHER_TEACHER, MONDAY);
    }
}

static void who_comes_back_early_holds_his_lessons(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, MONDAY, AT(8, 0));
    record_away(f, TEACHER, MONDAY);
    rules_hold_lesson(f, LESSON, MONDAY, 2);
}

/* ---- the office's morning ---- */

enum { BUSY_PAGE = 5000, SUBJECT_PAGE, HOME_PAGE };

/* On Mondays; slot 0: none. */
static void add_page(
    struct rules_fixture *f, uint64_t page, uint64_t subject, uint64_t teacher, uint32_t slot)
{
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), SET_UP_DAY);
    if (page != PAGE && page != OTHER_PAGE) {
        Zhurnal__V1__ClassFormed *formed = DRAFT_ADD(draft, class_formed, CLASS_FORMED);
        formed->class_id = page + 100;
        formed->year = YEAR;
        formed->grade = 6;
        rules_open_page(draft, page, formed->class_id, subject);
        rules_assign(draft, teacher, page, SET_UP_DAY);
    }
    Zhurnal__V1__TimetableSet *set = DRAFT_ADD(draft, timetable_set, TIMETABLE_SET);
    set->page = page;
    set->n_hours = slot != 0;
    set->hours = draft_alloc(draft, sizeof *set->hours);
    set->hours[0] = draft_message(draft, &zhurnal__v1__timetable_hour__descriptor);
    set->hours[0]->weekday = 1;
    set->hours[0]->slot = slot;
    assert_int_equal(rules_end(f), 0);
}

static void add_pages(struct rules_fixture *f)
{
    add_page(f, PAGE, SUBJECT, TEACHER, 2);
    add_page(f, OTHER_PAGE, OTHER_SUBJECT, OTHER_TEACHER, 3);
    add_page(f, BUSY_PAGE, SUBJECT, SECRETARY, 2);
    add_page(f, HOME_PAGE, OTHER_SUBJECT, HEAD, 0);
    add_page(f, SUBJECT_PAGE, SUBJECT, CLASS_TEACHER, 0);
    rules_wait_until(f, MONDAY, AT(8, 0));
}

static Zhurnal__V1__GetTimetableRequest ask(void)
{
    Zhurnal__V1__GetTimetableRequest request = ZHURNAL__V1__GET_TIMETABLE_REQUEST__INIT;
    request.of_case = ZHURNAL__V1__GET_TIMETABLE_REQUEST__OF_AWAY;
    request.away = true;
    request.from_day = MONDAY;
    request.to_day = TUESDAY;
    return request;
}

static const Zhurnal__V1__GetTimetableResponse *read_away(struct rules_fixture *f, uint64_t person)
{
    Zhurnal__V1__GetTimetableRequest request = ask();
    return views_read_as(f, person, 0, VIEWS_CALL(get_timetable, reads_get_timetable), &request);
}

static void a_missed_lesson_names_who_can_take_it(void **state)
{
    struct rules_fixture *f = *state;
    add_pages(f);
    assert_int_equal(read_away(f, DEPUTY)->n_lessons, 0);
    record_away(f, TEACHER, MONDAY);
    const Zhurnal__V1__GetTimetableResponse *away = read_away(f, SECRETARY);
    assert_int_equal(away->n_absences, 1);
    assert_int_equal(away->absences[0]->event->staff_away->person, TEACHER);
    assert_int_equal(away->n_lessons, 1);
    const Zhurnal__V1__PlannedLesson *lesson = away->lessons[0];
    assert_int_equal(lesson->page->page, PAGE);
    assert_int_equal(lesson->absent, TEACHER);
    assert_int_equal(lesson->n_free_teachers, 3);
    assert_int_equal(lesson->free_teachers[0], CLASS_TEACHER); /* Of the subject. */
    assert_int_equal(lesson->free_teachers[1], OTHER_TEACHER); /* At school that day. */
    assert_int_equal(lesson->free_teachers[2], HEAD);
    record_away(f, CLASS_TEACHER, MONDAY);
    assert_int_equal(read_away(f, DEPUTY)->lessons[0]->n_free_teachers, 2);
}

/* The office may take back an absence that lies ahead. */
static void an_absence_is_named_until_it_has_ended(void **state)
{
    struct rules_fixture *f = *state;
    add_pages(f);
    record_away(f, TEACHER, MONDAY);
    record_away(f, TEACHER, WEDNESDAY);
    assert_int_equal(read_away(f, DEPUTY)->n_absences, 2);
    Zhurnal__V1__GetTimetableRequest request = ask();
    request.from_day = TUESDAY;
    const Zhurnal__V1__GetTimetableResponse *away =
        views_read_as(f, DEPUTY, 0, VIEWS_CALL(get_timetable, reads_get_timetable), &request);
    assert_int_equal(away->n_absences, 1);
    assert_int_equal(away->absences[0]->event->staff_away->from_day, WEDNESDAY);
}

static void a_lesson_needs_a_substitute_who_is_there(void **state)
{
    struct rules_fixture *f = *state;
    add_pages(f);
    record_away(f, TEACHER, MONDAY);
    assert_int_equal(substitute(f, OTHER_TEACHER, NULL), 0);
    const Zhurnal__V1__PlannedLesson *lesson = read_away(f, DEPUTY)->lessons[0];
    assert_int_equal(lesson->substitute, OTHER_TEACHER);
    assert_int_equal(lesson->absent, 0);
    record_away(f, OTHER_TEACHER, MONDAY);
    const Zhurnal__V1__GetTimetableResponse *away = read_away(f, DEPUTY);
    assert_int_equal(away->n_lessons, 2);
    assert_int_equal(away->lessons[0]->absent, OTHER_TEACHER);
    assert_int_equal(away->lessons[1]->absent, OTHER_TEACHER);
    rules_hold_lesson(f, LESSON, MONDAY, 2); /* TEACHER has come after all. */
    assert_int_equal(read_away(f, DEPUTY)->lessons[0]->absent, 0);
}

static void a_lesson_of_two_teachers_is_held_by_who_is_there(void **state)
{
    struct rules_fixture *f = *state;
    add_pages(f);
    rules_assign(rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY), HEAD, PAGE, MONDAY);
    assert_int_equal(rules_end(f), 0);
    record_away(f, TEACHER, MONDAY);
    assert_int_equal(read_away(f, DEPUTY)->n_lessons, 0);
    record_away(f, HEAD, MONDAY);
    assert_int_equal(read_away(f, DEPUTY)->n_lessons, 1);
}

/* Their timetables show the lesson as ever. */
static void who_is_away_is_for_the_office(void **state)
{
    static const uint64_t others[] = {OTHER_TEACHER, CLASS_TEACHER, ANNA, GUARDIAN};
    struct rules_fixture *f = *state;
    add_pages(f);
    record_away(f, TEACHER, MONDAY);
    struct rules_event away = rules_event(f, 1);
    for (size_t i = 0; i < sizeof others / sizeof *others; i++) {
        Zhurnal__V1__GetTimetableRequest request = ask();
        const struct reading_call *call = VIEWS_CALL(get_timetable, reads_get_timetable);
        assert_int_equal(views_try_as(f, others[i], 0, call, &request), STATUS_DENIED);
        request.of_case = ZHURNAL__V1__GET_TIMETABLE_REQUEST__OF_PUPIL;
        request.pupil = ANNA;
        const Zhurnal__V1__GetTimetableResponse *week =
            views_read_as(f, others[i], 0, call, &request);
        assert_int_equal(week->lessons[0]->page->page, PAGE);
        assert_int_equal(week->lessons[0]->absent, 0);
        Zhurnal__V1__GetHistoryRequest history = ZHURNAL__V1__GET_HISTORY_REQUEST__INIT;
        Zhurnal__V1__EventRef ref = ZHURNAL__V1__EVENT_REF__INIT;
        ref.entry_id = (ProtobufCBinaryData){sizeof away.entry_id, away.entry_id};
        ref.event = away.number;
        history.ref = &ref;
        assert_int_equal(
            views_try_as(f, others[i], 0, VIEWS_CALL(get_history, reads_get_history), &history),
            STATUS_DENIED);
    }
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(who_is_away_is_no_substitute),
        TEST(absences_that_follow_each_other_are_one),
        TEST(who_comes_back_early_holds_his_lessons),
        TEST(a_missed_lesson_names_who_can_take_it),
        TEST(an_absence_is_named_until_it_has_ended),
        TEST(a_lesson_needs_a_substitute_who_is_there),
        TEST(a_lesson_of_two_teachers_is_held_by_who_is_there),
        TEST(who_is_away_is_for_the_office),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
