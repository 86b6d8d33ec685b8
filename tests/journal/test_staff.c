/* Staff who leave and return, and the hours of substitutes. refusals.txt, corrections.txt and
 * voids.txt have the values of a dismissal. */
#include "proto/short_names.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

#define SLIP ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP

enum { NEXT_MONDAY = 20261130 };

static struct school_draft *begin_as(struct rules_fixture *f, uint64_t by)
{
    return rules_begin(f, by, by == HEAD ? ROLE(HEAD) : ROLE(DEPUTY), MONDAY);
}

static Zhurnal__V1__StaffDismissed *add_dismissal(
    struct school_draft *draft, uint64_t person, uint32_t last_day)
{
    Zhurnal__V1__StaffDismissed *e = DRAFT_ADD(draft, staff_dismissed, STAFF_DISMISSED);
    e->person = person;
    e->last_day = last_day;
    return e;
}

static enum rule try_dismiss(
    struct rules_fixture *f, uint64_t by, uint64_t person, uint32_t last_day)
{
    add_dismissal(begin_as(f, by), person, last_day);
    return rules_end(f);
}

static struct rules_event dismiss(struct rules_fixture *f, uint64_t person, uint32_t last_day)
{
    assert_int_equal(try_dismiss(f, HEAD, person, last_day), 0);
    return rules_event(f, 1);
}

static enum rule take_back(struct rules_fixture *f, uint64_t by, const struct rules_event *event)
{
    rules_void(begin_as(f, by), event, SLIP);
    return rules_end(f);
}

static enum rule assign(struct rules_fixture *f, uint64_t teacher, uint64_t page, uint32_t day)
{
    rules_assign(begin_as(f, DEPUTY), teacher, page, day);
    return rules_end(f);
}

static enum rule hold(struct rules_fixture *f, uint64_t teacher, Zhurnal__V1__Role role,
    uint64_t page, uint32_t day, uint32_t slot)
{
    static uint64_t lesson = LESSON;
    Zhurnal__V1__LessonHeld *held =
        DRAFT_ADD(rules_begin(f, teacher, role, day), lesson_held, LESSON_HELD);
    held->lesson = lesson++;
    held->page = page;
    held->slot = slot;
    return rules_end(f);
}

/* As bits of enum event_by. */
static unsigned roles_of(struct rules_fixture *f, uint64_t person)
{
    Zhurnal__V1__GetAccessRequest request = ZHURNAL__V1__GET_ACCESS_REQUEST__INIT;
    const Zhurnal__V1__GetAccessResponse *access =
        views_read_as(f, person, 0, VIEWS_CALL(get_access, reads_get_access), &request);
    unsigned roles = 0;
    for (size_t i = 0; i < access->n_grants; i++) {
        roles |= 1U << access->grants[i]->role;
    }
    return roles;
}

static int read_page(struct rules_fixture *f, uint64_t person, uint64_t page)
{
    Zhurnal__V1__GetPageRequest request = ZHURNAL__V1__GET_PAGE_REQUEST__INIT;
    request.page = page;
    return views_try_as(f, person, 0, VIEWS_CALL(get_page, reads_get_page), &request);
}

static const Zhurnal__V1__PlannedLesson *planned_on(struct rules_fixture *f, uint32_t day)
{
    Zhurnal__V1__GetTimetableRequest request = ZHURNAL__V1__GET_TIMETABLE_REQUEST__INIT;
    request.of_case = ZHURNAL__V1__GET_TIMETABLE_REQUEST__OF_CLASS_ID;
    request.class_id = CLASS;
    request.from_day = request.to_day = day;
    const Zhurnal__V1__GetTimetableResponse *week =
        views_read_as(f, HEAD, 0, VIEWS_CALL(get_timetable, reads_get_timetable), &request);
    assert_int_equal(week->n_lessons, 1);
    return week->lessons[0];
}

static void grant(struct school_draft *draft, uint64_t person, Zhurnal__V1__Role role)
{
    Zhurnal__V1__RoleGranted *granted = DRAFT_ADD(draft, role_granted, ROLE_GRANTED);
    granted->person = person;
    granted->role = role;
}

/* ---- dismissals ---- */

static void all_rights_of_the_staff_end_and_a_void_restores_them(void **state)
{
    struct rules_fixture *f = *state;
    const unsigned all = BY_GUARDIAN | BY_TEACHER | BY_CLASS_TEACHER | BY_SECRETARY;
    rules_wait_until(f, MONDAY, AT(9, 0));
    struct school_draft *draft = begin_as(f, HEAD);
    grant(draft, GUARDIAN, ROLE(SECRETARY));
    rules_assign(draft, GUARDIAN, PAGE, SET_UP_DAY);
    rules_assign(draft, GUARDIAN, OTHER_PAGE, NEXT_MONDAY);
    rules_substitute(draft, OTHER_TEACHER, GUARDIAN, MONDAY)->to_day = 0;
    Zhurnal__V1__ClassTeacherAssigned *assignment =
        DRAFT_ADD(draft, class_teacher_assigned, CLASS_TEACHER_ASSIGNED);
    assignment->teacher = GUARDIAN;
    assignment->class_id = CLASS;
    assert_int_equal(rules_end(f), 0);
    const struct rules_event dismissal = dismiss(f, GUARDIAN, MONDAY);
    assert_int_equal(roles_of(f, GUARDIAN), all);
    assert_int_equal(hold(f, GUARDIAN, ROLE(SUBJECT_TEACHER), PAGE, MONDAY, 1), 0);

    rules_wait_until(f, TUESDAY, AT(0, 1));
    assert_int_equal(
        hold(f, GUARDIAN, ROLE(SUBJECT_TEACHER), PAGE, MONDAY, 2), RULE_ACTOR_DISMISSED);
    assert_int_equal(
        hold(f, GUARDIAN, ROLE(SUBSTITUTE), OTHER_PAGE, MONDAY, 3), RULE_ACTOR_DISMISSED);
    rules_excuse(rules_begin(f, GUARDIAN, ROLE(CLASS_TEACHER), MONDAY), BORIS, MONDAY, MONDAY);
    assert_int_equal(rules_end(f), RULE_ACTOR_DISMISSED);
    rules_excuse(rules_begin(f, GUARDIAN, ROLE(SECRETARY), MONDAY), BORIS, MONDAY, MONDAY);
    assert_int_equal(rules_end(f), RULE_ACTOR_DISMISSED);
    STORY(f, GUARDIAN, MONDAY, "{'diary_acknowledged': {'pupil': 41}}");
    assert_int_equal(roles_of(f, GUARDIAN), BY_GUARDIAN);
    assert_int_equal(read_page(f, GUARDIAN, PAGE), STATUS_DENIED);
    const struct report_call report = {
        .name = "movements", .person = GUARDIAN, .arguments = {{"from", MONDAY}, {"to", MONDAY}}};
    assert_int_equal(report_refusal(f, &report), STATUS_DENIED);
    Zhurnal__V1__GetDiaryRequest diary = ZHURNAL__V1__GET_DIARY_REQUEST__INIT;
    diary.pupil = ANNA;
    assert_int_equal(
        views_try_as(f, GUARDIAN, 0, VIEWS_CALL(get_diary, reads_get_diary), &diary), 0);

    assert_int_equal(take_back(f, HEAD, &dismissal), 0);
    assert_int_equal(roles_of(f, GUARDIAN), all);
    assert_int_equal(hold(f, GUARDIAN, ROLE(SUBSTITUTE), OTHER_PAGE, MONDAY, 3), 0);
}

static void whoever_is_hired_again_has_only_new_assignments(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, TUESDAY, AT(9, 0));
    assert_int_equal(assign(f, TEACHER, OTHER_PAGE, NEXT_MONDAY), 0);
    const struct rules_event dismissal = dismiss(f, TEACHER, MONDAY);
    assert_int_equal(assign(f, TEACHER, PAGE, WEDNESDAY), RULE_PERSON_DISMISSED);
    rules_substitute(begin_as(f, DEPUTY), OTHER_TEACHER, TEACHER, WEDNESDAY);
    assert_int_equal(rules_end(f), RULE_PERSON_DISMISSED);
    grant(begin_as(f, HEAD), TEACHER, ROLE(DEPUTY));
    assert_int_equal(rules_end(f), RULE_PERSON_DISMISSED);

    struct school_draft *draft = begin_as(f, DEPUTY);
    add_dismissal(draft, TEACHER, MONDAY)->back_day = WEDNESDAY;
    rules_replace(draft, &dismissal, SLIP);
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(assign(f, TEACHER, PAGE, TUESDAY), RULE_PERSON_DISMISSED);
    assert_int_equal(assign(f, TEACHER, PAGE, WEDNESDAY), 0);
    assert_int_equal(roles_of(f, TEACHER), 0);

    rules_wait_until(f, NEXT_MONDAY, AT(9, 0));
    assert_int_equal(hold(f, TEACHER, ROLE(SUBJECT_TEACHER), PAGE, NEXT_MONDAY, 1), 0);
    assert_int_equal(
        hold(f, TEACHER, ROLE(SUBJECT_TEACHER), OTHER_PAGE, NEXT_MONDAY, 2), RULE_NOT_OWN_PAGE);
    assert_int_equal(read_page(f, TEACHER, OTHER_PAGE), STATUS_DENIED);
    assert_int_equal(try_dismiss(f, DEPUTY, TEACHER, TUESDAY), RULE_PERSON_DISMISSED);
    (void)dismiss(f, TEACHER, WEDNESDAY);
    assert_int_equal(roles_of(f, TEACHER), 0);
}

/* A new post and a new substitution give him both roles again, but open none of the old lessons. */
static void whoever_is_hired_again_writes_by_no_old_assignment(void **state)
{
    struct rules_fixture *f = *state;
    rules_substitute(begin_as(f, DEPUTY), OTHER_TEACHER, TEACHER, MONDAY)->to_day = 0;
    assert_int_equal(rules_end_at(f, MONDAY, AT(9, 0)), 0);
    STORY(f, DEPUTY, MONDAY, "{'staff_dismissed': {'person': 21, 'last_day': %d, 'back_day': %d}}",
        MONDAY, TUESDAY);
    rules_wait_until(f, TUESDAY, AT(9, 0));
    struct school_draft *draft = begin_as(f, DEPUTY);
    rules_open_page(draft, 5000, OTHER_CLASS, SUBJECT);
    rules_assign(draft, TEACHER, 5000, TUESDAY);
    rules_substitute(draft, CLASS_TEACHER, TEACHER, TUESDAY);
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(hold(f, TEACHER, ROLE(SUBJECT_TEACHER), PAGE, MONDAY, 1), RULE_NOT_OWN_PAGE);
    for (uint32_t day = MONDAY; day <= TUESDAY; day++) {
        assert_int_equal(hold(f, TEACHER, ROLE(SUBSTITUTE), OTHER_PAGE, day, 1), RULE_NOT_OWN_PAGE);
    }
    rules_substitute(begin_as(f, DEPUTY), OTHER_TEACHER, TEACHER, TUESDAY);
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(hold(f, TEACHER, ROLE(SUBSTITUTE), OTHER_PAGE, TUESDAY, 1), 0);
}

static size_t letters_of(struct rules_fixture *f, uint64_t person)
{
    Zhurnal__V1__ListMessagesRequest request = ZHURNAL__V1__LIST_MESSAGES_REQUEST__INIT;
    const Zhurnal__V1__ListMessagesResponse *list =
        views_read_as(f, person, 0, VIEWS_CALL(list_messages, reads_list_messages), &request);
    return list->n_messages;
}

static void a_dismissed_parent_reads_no_letters_of_his_work(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, MONDAY, AT(9, 0));
    assert_int_equal(assign(f, GUARDIAN, PAGE, SET_UP_DAY), 0);
    STORY(f, DEPUTY, MONDAY, "{'message_sent': {'staff': [%d], 'text_part': 1}}", GUARDIAN);
    (void)dismiss(f, GUARDIAN, MONDAY);
    assert_int_equal(letters_of(f, GUARDIAN), 1);
    rules_wait_until(f, TUESDAY, AT(9, 0));
    assert_int_equal(letters_of(f, GUARDIAN), 0);
}

static void the_office_is_the_heads_and_the_head_is_the_founders(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, TUESDAY, AT(9, 0));
    assert_int_equal(try_dismiss(f, DEPUTY, HEAD, MONDAY), RULE_MAY_NOT_DISMISS);
    assert_int_equal(try_dismiss(f, DEPUTY, SECRETARY, MONDAY), RULE_MAY_NOT_DISMISS);
    const struct rules_event other = dismiss(f, SECRETARY, MONDAY);
    const struct rules_event own = dismiss(f, DEPUTY, WEDNESDAY);
    assert_int_equal(take_back(f, DEPUTY, &other), RULE_MAY_NOT_DISMISS);
    assert_int_equal(take_back(f, DEPUTY, &own), RULE_MAY_NOT_DISMISS);

    struct school_draft *draft = begin_as(f, HEAD);
    draft->draft.actor = NULL;
    grant(draft, SECRETARY, ROLE(HEAD));
    assert_int_equal(rules_end_as(f, &ledger_founder), 0);
    assert_int_equal(roles_of(f, SECRETARY), BY_HEAD);
    assert_int_equal(try_dismiss(f, HEAD, SECRETARY, NEXT_MONDAY), RULE_MAY_NOT_DISMISS);
}

static void timetables_and_reports_follow_a_dismissal(void **state)
{
    struct rules_fixture *f = *state;
    const struct report_call gaps = {
        .name = "gaps", .arguments = {{"from", MONDAY}, {"to", NEXT_MONDAY}}};
    report_set_timetable(f, PAGE, SET_UP_DAY, 1);
    rules_substitute(begin_as(f, DEPUTY), TEACHER, OTHER_TEACHER, NEXT_MONDAY);
    assert_int_equal(rules_end_at(f, 20261203, AT(9, 0)), 0);
    assert_int_equal(report_count(report_run(f, &gaps), "Магомадов"), 1);
    (void)dismiss(f, OTHER_TEACHER, MONDAY);
    assert_int_equal(planned_on(f, NEXT_MONDAY)->substitute, 0);
    assert_int_equal(report_count(report_run(f, &gaps), "Магомадов"), 2);
    const struct rules_event dismissal = dismiss(f, TEACHER, MONDAY);
    assert_int_equal(planned_on(f, MONDAY)->page->n_teachers, 1);
    assert_int_equal(planned_on(f, NEXT_MONDAY)->page->n_teachers, 0);
    assert_int_equal(report_count(report_run(f, &gaps), "Магомадов"), 1);
    const struct report_call readiness = {.name = "readiness", .arguments = {{"day", TUESDAY}}};
    assert_non_null(strstr(report_run(f, &readiness), "Учителя страниц | 2 | 2 |"));
    report_check_export(f);
    assert_int_equal(take_back(f, DEPUTY, &dismissal), 0);
    assert_int_equal(report_count(report_run(f, &gaps), "Магомадов"), 2);
}

/* The lesson goes back to whom the substitute stood in for, and stays there if he is hired again.
 */
static void a_dismissed_substitute_holds_lessons_until_his_last_day(void **state)
{
    enum { THIRD_MONDAY = 20261207 };
    struct rules_fixture *f = *state;
    report_set_timetable(f, PAGE, SET_UP_DAY, 1);
    struct school_draft *draft = begin_as(f, DEPUTY);
    rules_substitute(draft, TEACHER, CLASS_TEACHER, MONDAY)->to_day = 0;
    Zhurnal__V1__SubstitutionSet *second =
        rules_substitute(draft, CLASS_TEACHER, OTHER_TEACHER, MONDAY);
    second->to_day = 0;
    second->page = PAGE;
    assert_int_equal(rules_end_at(f, MONDAY, AT(7, 0)), 0);
    assert_int_equal(planned_on(f, NEXT_MONDAY)->substitute, OTHER_TEACHER);

    const struct rules_event dismissal = dismiss(f, OTHER_TEACHER, MONDAY);
    assert_int_equal(planned_on(f, MONDAY)->substitute, OTHER_TEACHER);
    assert_int_equal(planned_on(f, NEXT_MONDAY)->substitute, CLASS_TEACHER);
    assert_int_equal(take_back(f, HEAD, &dismissal), 0);
    assert_int_equal(planned_on(f, NEXT_MONDAY)->substitute, OTHER_TEACHER);

    add_dismissal(begin_as(f, HEAD), CLASS_TEACHER, MONDAY)->back_day = THIRD_MONDAY;
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(planned_on(f, NEXT_MONDAY)->substitute, 0);
    assert_int_equal(planned_on(f, THIRD_MONDAY)->substitute, 0);
}

static void only_the_office_lists_the_staff(void **state)
{
    struct rules_fixture *f = *state;
    Zhurnal__V1__ListPersonsRequest request = ZHURNAL__V1__LIST_PERSONS_REQUEST__INIT;
    const struct reading_call *call = VIEWS_CALL(list_persons, reads_list_persons);
    rules_wait_until(f, TUESDAY, AT(9, 0));
    (void)dismiss(f, TEACHER, MONDAY);
    request.staff = true;
    const Zhurnal__V1__ListPersonsResponse *list = views_read_as(f, SECRETARY, 0, call, &request);
    assert_int_equal(list->n_persons, 6);
    for (size_t i = 0; i < list->n_persons; i++) {
        assert_int_equal(list->persons[i]->dismissal != NULL, list->persons[i]->person == TEACHER);
    }
    assert_int_equal(views_try_as(f, OTHER_TEACHER, 0, call, &request), STATUS_DENIED);
}

static void level_10_knows_no_dismissal(void **state)
{
    struct rules_fixture *f = *state;
    rules_raise_level(f, LEVEL_OF_SECOND_YEAR - 1);
    rules_wait_until(f, TUESDAY, AT(9, 0));
    assert_int_equal(try_dismiss(f, HEAD, TEACHER, MONDAY), RULE_KIND_UNKNOWN);
    rules_raise_level(f, LEVEL_OF_SECOND_YEAR);
    (void)dismiss(f, TEACHER, MONDAY);
    assert_int_equal(roles_of(f, TEACHER), 0);
}

/* ---- hours ---- */

static const char *rows_of(struct rules_fixture *f, const char *name)
{
    const struct report_call call = {.name = name, .arguments = {{"from", MONDAY}, {"to", MONDAY}}};
    return strchr(report_run(f, &call), '\n') + 1;
}

static void two_lessons_at_one_bell_are_one_hour(void **state)
{
    struct rules_fixture *f = *state;
    report_set_timetable(f, PAGE, SET_UP_DAY, 2);
    rules_substitute(begin_as(f, DEPUTY), TEACHER, OTHER_TEACHER, MONDAY);
    assert_int_equal(rules_end_at(f, MONDAY, AT(9, 0)), 0);
    assert_int_equal(hold(f, OTHER_TEACHER, ROLE(SUBSTITUTE), PAGE, MONDAY, 1), 0);
    assert_int_equal(hold(f, OTHER_TEACHER, ROLE(SUBSTITUTE), PAGE, MONDAY, 2), 0);
    assert_int_equal(hold(f, OTHER_TEACHER, ROLE(SUBJECT_TEACHER), OTHER_PAGE, MONDAY, 2), 0);
    assert_string_equal(rows_of(f, "substitutions"),
        "Исаева | 23.11.2026 | 1 | 5А | Математика | Магомадов | 1 | 0\n"
        "Исаева | 23.11.2026 | 2 | 5А | Математика | Магомадов | 0 | 1\n");
    assert_non_null(strstr(rows_of(f, "workload"), "Исаева | 1 | 1 | 1 | 0 | 0 | 0 | 0\n"));
}

static void the_same_bell_of_two_shifts_is_two_hours(void **state)
{
    struct rules_fixture *f = *state;
    struct school_draft *draft = begin_as(f, DEPUTY);
    Zhurnal__V1__ClassFormed *formed = DRAFT_ADD(draft, class_formed, CLASS_FORMED);
    formed->class_id = 5000;
    formed->year = YEAR;
    formed->grade = 6;
    formed->shift = 2;
    rules_open_page(draft, 5001, 5000, SUBJECT);
    rules_assign(draft, TEACHER, 5001, MONDAY);
    assert_int_equal(rules_end_at(f, MONDAY, AT(9, 0)), 0);
    assert_int_equal(hold(f, TEACHER, ROLE(SUBJECT_TEACHER), PAGE, MONDAY, 1), 0);
    assert_int_equal(hold(f, TEACHER, ROLE(SUBJECT_TEACHER), 5001, MONDAY, 1), 0);
    assert_string_equal(rows_of(f, "workload"), "Магомадов | 2 | 0 | 0 | 0 | 0 | 0 | 0\n");
}

static void whoever_has_the_page_of_an_absent_teacher_for_a_time_substitutes(void **state)
{
    struct rules_fixture *f = *state;
    struct school_draft *draft = begin_as(f, DEPUTY);
    Zhurnal__V1__StaffAway *away = DRAFT_ADD(draft, staff_away, STAFF_AWAY);
    away->person = TEACHER;
    away->from_day = MONDAY;
    away->to_day = rules_assign(draft, OTHER_TEACHER, PAGE, MONDAY)->to_day = 20261230;
    assert_int_equal(rules_end_at(f, MONDAY, AT(9, 0)), 0);
    assert_int_equal(hold(f, OTHER_TEACHER, ROLE(SUBJECT_TEACHER), PAGE, MONDAY, 1), 0);
    assert_string_equal(rows_of(f, "substitutions"),
        "Исаева | 23.11.2026 | 1 | 5А | Математика | Магомадов | 1 | 0\n");
    assert_string_equal(rows_of(f, "workload"), "Исаева | 0 | 1 | 0 | 0 | 0 | 0 | 0\n");
}

static void from_level_13_a_voided_assignment_makes_nobody_staff(void **state)
{
    struct rules_fixture *f = *state;
    static const uint64_t persons[] = {GUARDIAN, ANNA};
    for (uint32_t i = 0; i < 2; i++) {
        rules_raise_level(f, LEVEL_OF_SIGNATURES + i);
        assert_int_equal(assign(f, persons[i], PAGE, MONDAY), 0);
        const struct rules_event slip = rules_event(f, 1);
        assert_int_equal(take_back(f, DEPUTY, &slip), 0);
        assert_int_equal(
            try_dismiss(f, HEAD, persons[i], MONDAY), i == 0 ? 0 : RULE_NOTHING_TO_END);
    }
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(all_rights_of_the_staff_end_and_a_void_restores_them),
        TEST(whoever_is_hired_again_has_only_new_assignments),
        TEST(whoever_is_hired_again_writes_by_no_old_assignment),
        TEST(a_dismissed_parent_reads_no_letters_of_his_work),
        TEST(the_office_is_the_heads_and_the_head_is_the_founders),
        TEST(timetables_and_reports_follow_a_dismissal),
        TEST(a_dismissed_substitute_holds_lessons_until_his_last_day),
        TEST(only_the_office_lists_the_staff),
        cmocka_unit_test_setup_teardown(
            level_10_knows_no_dismissal, rules_set_up_at_level_4, rules_tear_down),
        cmocka_unit_test_setup_teardown(from_level_13_a_voided_assignment_makes_nobody_staff,
            rules_set_up_at_level_4, rules_tear_down),
        TEST(two_lessons_at_one_bell_are_one_hour),
        TEST(the_same_bell_of_two_shifts_is_two_hours),
        TEST(whoever_has_the_page_of_an_absent_teacher_for_a_time_substitutes),
    };
    return cmocka_run_group_tests_name("journal/staff", tests, NULL, NULL);
}
