/* What a front end reads first: GetAccess, GetSchool, ListPages, ListPersons, GetPerson. */
#include "proto/short_names.h"
#include "tests/lib/test.h"
#include "tests/lib/views_fixture.h"

#include <assert.h>
#include <stdio.h>

#define PERSONS VIEWS_CALL(list_persons, reads_list_persons)
#define PERSON  VIEWS_CALL(get_person, reads_get_person)

/* R35: a teacher's own cabinet lists the pages that are assigned today, and no others. */
static void a_teacher_lists_the_pages_of_today(void **state)
{
    struct rules_fixture *f = *state;
    const struct reading_call *call = VIEWS_CALL(list_pages, reads_list_pages);
    Zhurnal__V1__ListPagesRequest request = ZHURNAL__V1__LIST_PAGES_REQUEST__INIT;
    const Zhurnal__V1__ListPagesResponse *list = views_read_as(f, TEACHER, 0, call, &request);
    assert_int_equal(list->n_pages, 1);
    assert_int_equal(list->pages[0]->page, PAGE);
    assert_string_equal(list->pages[0]->class_name, "5А");
    assert_string_equal(list->pages[0]->teachers[0]->name, "Магомадов");

    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY);
    Zhurnal__V1__TeachingEnded *ended = DRAFT_ADD(draft, teaching_ended, TEACHING_ENDED);
    ended->teacher = TEACHER;
    ended->page = PAGE;
    ended->last_day = MONDAY;
    assert_int_equal(rules_end_at(f, MONDAY, AT(8, 0)), 0);
    request.day = MONDAY;
    list = views_read_as(f, TEACHER, 0, call, &request);
    assert_int_equal(list->n_pages, 1);
    request.day = TUESDAY;
    list = views_read_as(f, TEACHER, 0, call, &request);
    assert_int_equal(list->n_pages, 0);
}

/* The head asks for a teacher's pages, and a family for those of the child. */
static void pages_are_listed_by_teacher_and_by_pupil(void **state)
{
    struct rules_fixture *f = *state;
    const struct reading_call *call = VIEWS_CALL(list_pages, reads_list_pages);
    Zhurnal__V1__ListPagesRequest request = ZHURNAL__V1__LIST_PAGES_REQUEST__INIT;
    request.of_case = ZHURNAL__V1__LIST_PAGES_REQUEST__OF_TEACHER;
    request.teacher = OTHER_TEACHER;
    const Zhurnal__V1__ListPagesResponse *list = views_read_as(f, HEAD, 0, call, &request);
    assert_int_equal(list->n_pages, 1);
    assert_int_equal(list->pages[0]->page, OTHER_PAGE);
    assert_int_equal(views_try_as(f, GUARDIAN, 0, call, &request), STATUS_DENIED);
    request.of_case = ZHURNAL__V1__LIST_PAGES_REQUEST__OF_PUPIL;
    request.pupil = ANNA;
    list = views_read_as(f, GUARDIAN, 0, call, &request);
    assert_int_equal(list->n_pages, 2);
    request.pupil = BORIS;
    assert_int_equal(views_try_as(f, GUARDIAN, 0, call, &request), STATUS_DENIED);
}

/* Also one whose post begins months later. */
static void the_class_teachers_of_a_day_stand_beside_the_pages_of_the_class(void **state)
{
    enum { LAST_OF_AUGUST = 20270831, NEXT_YEAR = 20270901 };
    struct rules_fixture *f = *state;
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY);
    Zhurnal__V1__ClassTeacherEnded *ended =
        DRAFT_ADD(draft, class_teacher_ended, CLASS_TEACHER_ENDED);
    ended->teacher = CLASS_TEACHER;
    ended->class_id = CLASS;
    ended->last_day = TUESDAY;
    Zhurnal__V1__ClassTeacherAssigned *assigned =
        DRAFT_ADD(draft, class_teacher_assigned, CLASS_TEACHER_ASSIGNED);
    assigned->teacher = OTHER_TEACHER;
    assigned->class_id = CLASS;
    assigned->from_day = NEXT_YEAR;
    assert_int_equal(rules_end_at(f, MONDAY, AT(8, 0)), 0);

    const struct reading_call *call = VIEWS_CALL(list_pages, reads_list_pages);
    Zhurnal__V1__ListPagesRequest request = ZHURNAL__V1__LIST_PAGES_REQUEST__INIT;
    request.of_case = ZHURNAL__V1__LIST_PAGES_REQUEST__OF_CLASS_ID;
    request.class_id = CLASS;
    request.day = TUESDAY;
    const Zhurnal__V1__ListPagesResponse *list = views_read_as(f, HEAD, 0, call, &request);
    assert_int_equal(list->n_class_teachers, 1);
    assert_int_equal(list->class_teachers[0]->person, CLASS_TEACHER);
    request.day = LAST_OF_AUGUST;
    list = views_read_as(f, HEAD, 0, call, &request);
    assert_int_equal(list->n_class_teachers, 0);
    request.day = NEXT_YEAR;
    list = views_read_as(f, HEAD, 0, call, &request);
    assert_int_equal(list->n_class_teachers, 1);
    assert_int_equal(list->class_teachers[0]->person, OTHER_TEACHER);
}

static void grants_name_what_they_are_for(void **state)
{
    struct rules_fixture *f = *state;
    const struct reading_call *call = VIEWS_CALL(get_access, reads_get_access);
    Zhurnal__V1__GetAccessRequest request = ZHURNAL__V1__GET_ACCESS_REQUEST__INIT;
    const Zhurnal__V1__GetAccessResponse *access = views_read_as(f, TEACHER, 0, call, &request);
    assert_int_equal(access->n_grants, 1);
    assert_int_equal(access->grants[0]->role, ROLE(SUBJECT_TEACHER));
    assert_int_equal(access->grants[0]->page, PAGE);
    assert_int_equal(access->grants[0]->from_day, SET_UP_DAY);
    assert_string_equal(access->principal->name, "portal");
    access = views_read_as(f, GUARDIAN, 0, call, &request);
    assert_int_equal(access->n_grants, 1);
    assert_int_equal(access->grants[0]->pupil, ANNA);
}

static size_t count_kind(const Zhurnal__V1__GetSchoolResponse *school, int kind)
{
    size_t count = 0;
    for (size_t i = 0; i < school->n_facts; i++) {
        count += (int)school->facts[i]->event->kind_case == kind;
    }
    return count;
}

static void a_school_is_described_by_its_events(void **state)
{
    struct rules_fixture *f = *state;
    const struct reading_call *call = VIEWS_CALL(get_school, reads_get_school);
    Zhurnal__V1__GetSchoolRequest request = ZHURNAL__V1__GET_SCHOOL_REQUEST__INIT;
    const Zhurnal__V1__GetSchoolResponse *school = views_read_as(f, GUARDIAN, 0, call, &request);
    assert_string_equal(school->facts[0]->event->school_registered->name, "СОШ № 1");
    assert_int_equal(count_kind(school, KIND(SCHOOL_YEAR_OPENED)), 1);
    assert_int_equal(count_kind(school, KIND(PERIOD_DEFINED)), 1);
    assert_int_equal(count_kind(school, KIND(CLASS_FORMED)), 2);
    assert_int_equal(count_kind(school, KIND(SUBJECT_DEFINED)), 2);
    request.year = 999;
    assert_int_equal(views_try_as(f, HEAD, 0, call, &request), STATUS_NOT_FOUND);
}

/* ---- persons ---- */

static void persons_come_by_name_role_and_class(void **state)
{
    struct rules_fixture *f = *state;
    Zhurnal__V1__ListPersonsRequest request = ZHURNAL__V1__LIST_PERSONS_REQUEST__INIT;
    request.role = ROLE(PUPIL);
    const Zhurnal__V1__ListPersonsResponse *list =
        views_read_as(f, SECRETARY, 0, PERSONS, &request);
    assert_int_equal(list->n_persons, 3);
    assert_string_equal(list->persons[0]->surname, "Алиева");
    assert_string_equal(list->persons[2]->surname, "Висаитова");

    char surname[] = "aлиe"; /* With Latin twins. */
    request = (Zhurnal__V1__ListPersonsRequest)ZHURNAL__V1__LIST_PERSONS_REQUEST__INIT;
    request.surname = surname;
    list = views_read_as(f, SECRETARY, 0, PERSONS, &request);
    assert_int_equal(list->n_persons, 2); /* Anna and her mother. */

    request = (Zhurnal__V1__ListPersonsRequest)ZHURNAL__V1__LIST_PERSONS_REQUEST__INIT;
    request.class_id = CLASS;
    list = views_read_as(f, CLASS_TEACHER, 0, PERSONS, &request);
    assert_int_equal(list->n_persons, 5); /* With the guardian and the class teacher. */
}

/* Who left is found by the surname alone, so that he comes back under his own id. */
static void who_left_is_found_by_surname(void **state)
{
    struct rules_fixture *f = *state;
    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), SET_UP_DAY);
    Zhurnal__V1__PupilLeft *left = DRAFT_ADD(draft, pupil_left, PUPIL_LEFT);
    left->pupil = BORIS;
    left->class_id = CLASS;
    left->order_number = draft_text(draft, "14 от 01.09.2026");
    assert_int_equal(rules_end(f), 0);
    f->ledger.clock_ms += AT(24, 0);
    Zhurnal__V1__ListPersonsRequest request = ZHURNAL__V1__LIST_PERSONS_REQUEST__INIT;
    const Zhurnal__V1__ListPersonsResponse *list =
        views_read_as(f, SECRETARY, 0, PERSONS, &request);
    for (size_t i = 0; i < list->n_persons; i++) {
        assert_int_not_equal(list->persons[i]->person, BORIS);
    }
    char surname[] = "Бакаев";
    request.surname = surname;
    list = views_read_as(f, SECRETARY, 0, PERSONS, &request);
    assert_int_equal(list->n_persons, 1);
    assert_int_equal(list->persons[0]->person, BORIS);
}

static size_t count_called(struct rules_fixture *f, const char *name)
{
    Zhurnal__V1__ListPersonsRequest request = ZHURNAL__V1__LIST_PERSONS_REQUEST__INIT;
    request.surname = (char *)(uintptr_t)name;
    const Zhurnal__V1__ListPersonsResponse *list =
        views_read_as(f, SECRETARY, 0, PERSONS, &request);
    return list->n_persons;
}

/* Otherwise an office that does not find somebody writes him down twice. */
static void a_person_is_found_by_surname_and_given_name(void **state)
{
    struct rules_fixture *f = *state;
    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), SET_UP_DAY);
    Zhurnal__V1__PersonRegistered *person = DRAFT_ADD(draft, person_registered, PERSON_REGISTERED);
    person->person = 999;
    person->surname_part = draft_part(draft, 999, ZHURNAL__V1__BASIS__BASIS_LAW, "Юсупова");
    person->given_name_part = draft_part(draft, 999, ZHURNAL__V1__BASIS__BASIS_LAW, "Хадижат");
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(count_called(f, "юсупова хад"), 1);
    assert_int_equal(count_called(f, "Хадижат"), 1);
    assert_int_equal(count_called(f, "Юсупова Амина"), 0);
}

/* A wrong link that was taken back. */
static void who_is_no_guardian_any_more_is_not_listed_with_the_class(void **state)
{
    struct rules_fixture *f = *state;
    Zhurnal__V1__ListPersonsRequest request = ZHURNAL__V1__LIST_PERSONS_REQUEST__INIT;
    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), SET_UP_DAY);
    Zhurnal__V1__GuardianLinked *linked = DRAFT_ADD(draft, guardian_linked, GUARDIAN_LINKED);
    linked->guardian = OTHER_TEACHER;
    linked->pupil = BORIS;
    linked->guardian_kind = ZHURNAL__V1__GUARDIAN_KIND__GUARDIAN_KIND_PARENT;
    assert_int_equal(rules_end(f), 0);
    request.class_id = CLASS;
    const Zhurnal__V1__ListPersonsResponse *list =
        views_read_as(f, SECRETARY, 0, PERSONS, &request);
    assert_int_equal(list->n_persons, 6);
    draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), SET_UP_DAY);
    Zhurnal__V1__GuardianUnlinked *unlinked =
        DRAFT_ADD(draft, guardian_unlinked, GUARDIAN_UNLINKED);
    unlinked->guardian = OTHER_TEACHER;
    unlinked->pupil = BORIS;
    assert_int_equal(rules_end(f), 0);
    list = views_read_as(f, SECRETARY, 0, PERSONS, &request);
    assert_int_equal(list->n_persons, 5);
}

static void persons_come_in_portions(void **state)
{
    struct rules_fixture *f = *state;
    enum { PEOPLE = 10, LIMIT = 3 };
    char token[32] = "";
    size_t seen = 0;
    do {
        Zhurnal__V1__ListPersonsRequest request = ZHURNAL__V1__LIST_PERSONS_REQUEST__INIT;
        request.limit = LIMIT;
        request.token = token;
        const Zhurnal__V1__ListPersonsResponse *part = views_read_as(f, HEAD, 0, PERSONS, &request);
        seen += part->n_persons;
        (void)snprintf(token, sizeof token, "%s", part->next_token);
    } while (token[0] != 0 && seen <= PEOPLE);
    assert_int_equal(seen, PEOPLE);
}

/* A subject teacher knows a pupil's name, and neither the birth date nor the family. */
static void a_teacher_sees_the_name_and_no_more(void **state)
{
    struct rules_fixture *f = *state;
    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), SET_UP_DAY);
    Zhurnal__V1__PersonUpdated *updated = DRAFT_ADD(draft, person_updated, PERSON_UPDATED);
    updated->person = ANNA;
    updated->birth_date_part = draft_part(draft, ANNA, ZHURNAL__V1__BASIS__BASIS_LAW, "2015-03-07");
    assert_int_equal(rules_end(f), 0);
    Zhurnal__V1__GetPersonRequest request = ZHURNAL__V1__GET_PERSON_REQUEST__INIT;
    request.person = ANNA;
    const Zhurnal__V1__GetPersonResponse *anna = views_read_as(f, TEACHER, 0, PERSON, &request);
    assert_string_equal(anna->person->surname, "Алиева");
    assert_string_equal(anna->person->birth_date, "");
    assert_int_equal(anna->n_facts, 0);
    anna = views_read_as(f, CLASS_TEACHER, 0, PERSON, &request);
    assert_string_equal(anna->person->birth_date, "2015-03-07");
    assert_int_equal(anna->n_facts, 3); /* The enrolment, the guardian and the class teacher. */
}

/* By these a post or a role is ended, or taken back. */
static void the_office_reads_the_assignments_of_a_teacher(void **state)
{
    struct rules_fixture *f = *state;
    Zhurnal__V1__GetPersonRequest request = ZHURNAL__V1__GET_PERSON_REQUEST__INIT;
    request.person = TEACHER;
    const Zhurnal__V1__GetPersonResponse *teacher = views_read_as(f, HEAD, 0, PERSON, &request);
    assert_true(teacher->n_facts > 0);
    for (size_t i = 0; i < teacher->n_facts; i++) {
        assert_int_equal(teacher->facts[i]->event->kind_case, KIND(TEACHING_ASSIGNED));
    }
    teacher = views_read_as(f, CLASS_TEACHER, 0, PERSON, &request);
    assert_int_equal(teacher->n_facts, 0);
}

/* GROUP is one of 5А. ANNA goes to 5Б, and takes no page of it along. */
static void who_has_moved_is_in_no_group_of_the_former_class(void **state)
{
    enum { GROUP = LESSON, GROUP_PAGE };
    struct rules_fixture *f = *state;
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), SET_UP_DAY);
    rules_form_group(draft, GROUP, GROUP_PAGE);
    Zhurnal__V1__GroupJoined *joined = DRAFT_ADD(draft, group_joined, GROUP_JOINED);
    joined->group = GROUP;
    joined->pupil = ANNA;
    assert_int_equal(rules_end(f), 0);
    rules_move_pupil(f, ANNA, CLASS, OTHER_CLASS, MONDAY);

    Zhurnal__V1__ListPagesRequest pages = ZHURNAL__V1__LIST_PAGES_REQUEST__INIT;
    pages.of_case = ZHURNAL__V1__LIST_PAGES_REQUEST__OF_CLASS_ID;
    pages.class_id = OTHER_CLASS;
    pages.day = MONDAY;
    const Zhurnal__V1__ListPagesResponse *list =
        views_read_as(f, HEAD, 0, VIEWS_CALL(list_pages, reads_list_pages), &pages);
    assert_int_equal(list->n_pages, 0);

    Zhurnal__V1__GetPersonRequest request = ZHURNAL__V1__GET_PERSON_REQUEST__INIT;
    request.person = ANNA;
    const Zhurnal__V1__GetPersonResponse *anna = views_read_as(f, HEAD, 0, PERSON, &request);
    const Zhurnal__V1__Fact *left = NULL;
    for (size_t i = 0; i < anna->n_facts; i++) {
        left = anna->facts[i]->event->kind_case == KIND(GROUP_LEFT) ? anna->facts[i] : left;
    }
    assert(left != NULL); /* gcc does not know that assert_non_null() ends the test. */
    assert_int_equal(left->event->group_left->group, GROUP);
    assert_int_equal(left->event->day, 20261122);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(
            a_teacher_lists_the_pages_of_today, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            pages_are_listed_by_teacher_and_by_pupil, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            the_class_teachers_of_a_day_stand_beside_the_pages_of_the_class, rules_set_up,
            rules_tear_down),
        cmocka_unit_test_setup_teardown(
            grants_name_what_they_are_for, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            a_school_is_described_by_its_events, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            persons_come_by_name_role_and_class, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            who_left_is_found_by_surname, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            a_person_is_found_by_surname_and_given_name, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(who_is_no_guardian_any_more_is_not_listed_with_the_class,
            rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(persons_come_in_portions, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            a_teacher_sees_the_name_and_no_more, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            the_office_reads_the_assignments_of_a_teacher, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            who_has_moved_is_in_no_group_of_the_former_class, rules_set_up, rules_tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
