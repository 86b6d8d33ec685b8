/* Who is where: the stays and posts that GetPage, GetPerson and GetRoster give. */
#include "proto/short_names.h"
#include "tests/lib/test.h"
#include "tests/lib/views_fixture.h"

#include <inttypes.h>
#include <stdio.h>

enum { GROUP = LESSON + 1, GROUP_PAGE, OWN_PAGE, TEXT_SIZE = 512 };

/* ---- writing ---- */

static struct school_draft *by_deputy(struct rules_fixture *f, uint32_t day)
{
    return rules_begin(f, DEPUTY, ROLE(DEPUTY), day);
}

static struct rules_event accepted(struct rules_fixture *f)
{
    assert_int_equal(rules_end(f), 0);
    return rules_event(f, 1);
}

static struct rules_event leave(struct rules_fixture *f, uint32_t day)
{
    Zhurnal__V1__PupilLeft *left = DRAFT_ADD(by_deputy(f, day), pupil_left, PUPIL_LEFT);
    left->pupil = ANNA;
    left->class_id = CLASS;
    return accepted(f);
}

static struct rules_event enrol(struct rules_fixture *f, uint32_t day)
{
    Zhurnal__V1__PupilEnrolled *e = DRAFT_ADD(by_deputy(f, day), pupil_enrolled, PUPIL_ENROLLED);
    e->pupil = ANNA;
    e->class_id = CLASS;
    return accepted(f);
}

static void move(struct rules_fixture *f, uint32_t day)
{
    Zhurnal__V1__PupilMoved *moved = DRAFT_ADD(by_deputy(f, day), pupil_moved, PUPIL_MOVED);
    moved->pupil = ANNA;
    moved->from_class = CLASS;
    moved->to_class = OTHER_CLASS;
    accepted(f);
}

static void join(struct school_draft *draft, uint64_t pupil)
{
    Zhurnal__V1__GroupJoined *joined = DRAFT_ADD(draft, group_joined, GROUP_JOINED);
    joined->group = GROUP;
    joined->pupil = pupil;
}

static void form_group(struct rules_fixture *f, uint64_t pupil)
{
    struct school_draft *draft = by_deputy(f, 20260902);
    rules_form_group(draft, GROUP, GROUP_PAGE);
    join(draft, pupil);
    accepted(f);
}

static void teach_at_home(struct rules_fixture *f, uint32_t from_day, uint32_t to_day)
{
    Zhurnal__V1__IndividualPlanSet *set =
        DRAFT_ADD(by_deputy(f, from_day), individual_plan_set, INDIVIDUAL_PLAN_SET);
    set->pupil = ANNA;
    set->subject = SUBJECT;
    set->from_day = from_day;
    set->to_day = to_day;
    accepted(f);
}

static struct rules_event end_teaching(struct rules_fixture *f, uint32_t last_day)
{
    Zhurnal__V1__TeachingEnded *e = DRAFT_ADD(by_deputy(f, MONDAY), teaching_ended, TEACHING_ENDED);
    e->teacher = TEACHER;
    e->page = PAGE;
    e->last_day = last_day;
    return accepted(f);
}

/* ---- reading ---- */

/* Each as "of:from-to/ends". person 0: of anybody. */
static const char *told(Zhurnal__V1__Span *const *spans, size_t count, uint64_t person)
{
    static char text[TEXT_SIZE];
    size_t size = 0;
    text[0] = '\0';
    for (size_t i = 0; i < count; i++) {
        const Zhurnal__V1__Span *s = spans[i];
        if (person == 0 || s->person == person) {
            size += (size_t)snprintf(text + size, sizeof text - size,
                "%s%" PRIu64 ":%" PRIu32 "-%" PRIu32 "/%zu", size > 0 ? " " : "",
                s->of_case == ZHURNAL__V1__SPAN__OF_ROLE ? (uint64_t)s->role : s->class_id,
                s->from_day, s->to_day, s->n_ended_by);
            assert_true(size < sizeof text);
        }
    }
    return text;
}

static void assert_ref(const Zhurnal__V1__EventRef *ref, const struct rules_event *event)
{
    assert_memory_equal(ref->entry_id.data, event->entry_id, sizeof event->entry_id);
    assert_int_equal(ref->event, event->number);
}

static const Zhurnal__V1__GetPageResponse *page_of(
    struct rules_fixture *f, uint64_t page, uint64_t as_of)
{
    Zhurnal__V1__GetPageRequest request = ZHURNAL__V1__GET_PAGE_REQUEST__INIT;
    request.page = page;
    request.as_of_index = as_of;
    return views_read_as(f, DEPUTY, 0, VIEWS_CALL(get_page, reads_get_page), &request);
}

static const Zhurnal__V1__PagePupil *anna_on(struct rules_fixture *f, uint64_t id, uint64_t as_of)
{
    const Zhurnal__V1__GetPageResponse *page = page_of(f, id, as_of);
    for (size_t i = 0; i < page->n_pupils; i++) {
        if (page->pupils[i]->person == ANNA) {
            return page->pupils[i];
        }
    }
    fail_msg("she is not on the page");
    return NULL;
}

static const Zhurnal__V1__GetPersonResponse *card(
    struct rules_fixture *f, uint64_t reader, uint64_t person, uint64_t as_of)
{
    Zhurnal__V1__GetPersonRequest request = ZHURNAL__V1__GET_PERSON_REQUEST__INIT;
    request.person = person;
    request.as_of_index = as_of;
    return views_read_as(f, reader, 0, VIEWS_CALL(get_person, reads_get_person), &request);
}

/* GetPerson and GetRoster say the same. */
static void assert_spans(struct rules_fixture *f, uint64_t person, uint64_t as_of,
    const char *enrolments, const char *assignments)
{
    const Zhurnal__V1__GetPersonResponse *own = card(f, DEPUTY, person, as_of);
    assert_string_equal(told(own->stays, own->n_stays, 0), enrolments);
    assert_string_equal(told(own->posts, own->n_posts, 0), assignments);
    Zhurnal__V1__GetRosterRequest request = ZHURNAL__V1__GET_ROSTER_REQUEST__INIT;
    request.as_of_index = as_of;
    const Zhurnal__V1__GetRosterResponse *roster =
        views_read_as(f, DEPUTY, 0, VIEWS_CALL(get_roster, reads_get_roster), &request);
    assert_string_equal(told(roster->stays, roster->n_stays, person), enrolments);
    assert_string_equal(told(roster->posts, roster->n_posts, person), assignments);
}

/* ---- stays ---- */

static void a_pupil_who_returns_has_two_stays_and_no_group(void **state)
{
    struct rules_fixture *f = *state;
    form_group(f, ANNA);
    const struct rules_event left = leave(f, 20261013);
    const uint64_t before = page_of(f, PAGE, 0)->index;
    const struct rules_event back = enrol(f, 20261116);

    const Zhurnal__V1__PagePupil *anna = anna_on(f, PAGE, 0);
    assert_string_equal(told(anna->stays, anna->n_stays, 0), "0:0-20261013/0 0:20261116-0/0");
    assert_int_equal(anna->from_day, 0);
    assert_int_equal(anna->to_day, 0);
    assert_spans(
        f, ANNA, 0, "110:20260901-20261013/1 1001:20260902-20261013/1 110:20261116-0/0", "");
    const Zhurnal__V1__GetPersonResponse *own = card(f, DEPUTY, ANNA, 0);
    assert_int_equal(own->stays[1]->of_case, ZHURNAL__V1__SPAN__OF_GROUP);
    assert_ref(own->stays[1]->ended_by[0], &left);
    assert_ref(own->stays[2]->begun_by, &back);

    anna = anna_on(f, PAGE, before);
    assert_string_equal(told(anna->stays, anna->n_stays, 0), "0:0-20261013/0");
    assert_int_equal(anna->to_day, 20261013);
    assert_spans(f, ANNA, before, "110:20260901-20261013/1 1001:20260902-20261013/1", "");
}

static void a_plan_takes_its_days_from_the_page(void **state)
{
    struct rules_fixture *f = *state;
    teach_at_home(f, 20261014, 20261230);
    const Zhurnal__V1__PagePupil *anna = anna_on(f, PAGE, 0);
    assert_string_equal(told(anna->stays, anna->n_stays, 0), "0:0-20261013/0 0:20261231-0/0");
    assert_string_equal(told(anna->plans, anna->n_plans, 0), "120:20261014-20261230/0");
    assert_spans(f, ANNA, 0, "110:20260901-0/0 120:20261014-20261230/0", "");
}

static void stays_that_touch_are_one_on_the_page(void **state)
{
    struct rules_fixture *f = *state;
    leave(f, 20261031);
    enrol(f, 20261101);
    const Zhurnal__V1__PagePupil *anna = anna_on(f, PAGE, 0);
    assert_string_equal(told(anna->stays, anna->n_stays, 0), "0:0-0/0");
}

static void a_move_after_the_leaving_has_no_days(void **state)
{
    struct rules_fixture *f = *state;
    move(f, MONDAY);
    assert_spans(f, ANNA, 0, "110:20260901-20261122/1 111:20261123-0/0", "");
    const struct rules_event left = leave(f, 20261013);
    assert_spans(f, ANNA, 0, "110:20260901-20261013/1 111:20261123-20261013/1", "");
    rules_void(
        by_deputy(f, 20261013), &left, ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP);
    accepted(f);
    assert_spans(f, ANNA, 0, "110:20260901-20261122/1 111:20261123-0/0", "");
}

static void who_gets_no_facts_of_a_person_gets_no_stays(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(card(f, GUARDIAN, ANNA, 0)->n_stays, 1);
    assert_int_equal(card(f, TEACHER, ANNA, 0)->n_facts, 0);
    assert_int_equal(card(f, TEACHER, ANNA, 0)->n_stays, 0);
}

/* ---- posts ---- */

static void an_assignment_names_each_end_that_was_brought_forward(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event first = end_teaching(f, 20261230);
    const uint64_t before = page_of(f, PAGE, 0)->index;
    const struct rules_event second = end_teaching(f, MONDAY);
    assert_spans(f, TEACHER, 0, "", "130:20260901-20261123/2");
    assert_spans(f, TEACHER, before, "", "130:20260901-20261230/1");
    const Zhurnal__V1__PageTeacher *teacher = page_of(f, PAGE, 0)->teachers[0];
    assert_string_equal(told(teacher->posts, teacher->n_posts, 0), "130:20260901-20261123/2");
    assert_ref(teacher->posts[0]->ended_by[0], &first);
    assert_ref(teacher->posts[0]->ended_by[1], &second);
}

static void a_dismissal_ends_pages_and_roles(void **state)
{
    struct rules_fixture *f = *state;
    char expected[TEXT_SIZE];
    Zhurnal__V1__RoleGranted *granted =
        DRAFT_ADD(rules_begin(f, HEAD, ROLE(HEAD), MONDAY), role_granted, ROLE_GRANTED);
    granted->person = TEACHER;
    granted->role = ROLE(SECRETARY);
    granted->from_day = WEDNESDAY;
    accepted(f);
    Zhurnal__V1__StaffDismissed *dismissed =
        DRAFT_ADD(rules_begin(f, HEAD, ROLE(HEAD), MONDAY), staff_dismissed, STAFF_DISMISSED);
    dismissed->person = TEACHER;
    dismissed->last_day = MONDAY;
    const struct rules_event dismissal = accepted(f);
    (void)snprintf(expected, sizeof expected, "130:20260901-20261123/1 %d:20261125-20261123/1",
        (int)ROLE(SECRETARY));
    assert_spans(f, TEACHER, 0, "", expected);
    assert_ref(card(f, DEPUTY, TEACHER, 0)->posts[1]->ended_by[0], &dismissal);
}

static void a_page_says_the_level_of_its_index(void **state)
{
    struct rules_fixture *f = *state;
    const uint64_t before = page_of(f, PAGE, 0)->index;
    rules_raise_level(f, JOURNAL_LEVEL_MAX);
    assert_int_equal(page_of(f, PAGE, 0)->level, JOURNAL_LEVEL_MAX);
    assert_int_equal(page_of(f, PAGE, before)->level, 4);
}

/* ---- after an individual plan ---- */

/* OTHER_TEACHER teaches ANNA at home until that day. The plan ends with QUARTER. It is February. */
static void forget_a_final_mark(struct rules_fixture *f, uint32_t teaches_to)
{
    teach_at_home(f, 20261014, 20261230);
    struct school_draft *draft = by_deputy(f, 20261014);
    rules_open_page(draft, OWN_PAGE, ANNA, SUBJECT)->owner_case =
        ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL;
    rules_assign(draft, OTHER_TEACHER, OWN_PAGE, 20261014)->to_day = teaches_to;
    accepted(f);
    rules_wait_until(f, 20270201, AT(9, 0));
    rules_assign(by_deputy(f, 20270201), TEACHER, OTHER_PAGE, 20270201);
    accepted(f); /* Reads take their day from the last entry. */
}

static enum rule set_final_mark(struct rules_fixture *f)
{
    rules_add_final(rules_begin(f, OTHER_TEACHER, ROLE(SUBJECT_TEACHER), 20270201), ANNA, 4)->page =
        OWN_PAGE;
    return rules_end(f);
}

static bool has_own_page(struct rules_fixture *f)
{
    Zhurnal__V1__ListPagesRequest list = ZHURNAL__V1__LIST_PAGES_REQUEST__INIT;
    Zhurnal__V1__GetPageRequest read = ZHURNAL__V1__GET_PAGE_REQUEST__INIT;
    const Zhurnal__V1__ListPagesResponse *own =
        views_read_as(f, OTHER_TEACHER, 0, VIEWS_CALL(list_pages, reads_list_pages), &list);
    bool is_listed = false;
    for (size_t i = 0; i < own->n_pages; i++) {
        is_listed = is_listed || own->pages[i]->page == OWN_PAGE;
    }
    read.page = OWN_PAGE;
    assert_int_equal(views_try_as(f, OTHER_TEACHER, 0, VIEWS_CALL(get_page, reads_get_page), &read),
        is_listed ? STATUS_OK : STATUS_DENIED);
    return is_listed;
}

static void the_teacher_keeps_the_page_when_the_plan_has_ended(void **state)
{
    struct rules_fixture *f = *state;
    forget_a_final_mark(f, 20261230);
    assert_true(has_own_page(f));
    assert_int_equal(set_final_mark(f), 0);

    Zhurnal__V1__GetControlRequest request = ZHURNAL__V1__GET_CONTROL_REQUEST__INIT;
    request.page = OWN_PAGE;
    const Zhurnal__V1__GetControlResponse *control =
        views_read_as(f, DEPUTY, 0, VIEWS_CALL(get_control, reads_get_control), &request);
    assert_int_equal(control->pages[0]->page->n_teachers, 1);
    assert_int_equal(control->pages[0]->page->teachers[0]->person, OTHER_TEACHER);

    rules_wait_until(f, 20270801, AT(9, 0));
    assert_int_equal(set_final_mark(f), RULE_STANDS_ALREADY);
    assert_false(has_own_page(f));
}

static void who_stopped_before_the_plan_ended_keeps_nothing(void **state)
{
    struct rules_fixture *f = *state;
    forget_a_final_mark(f, 20261215);
    assert_false(has_own_page(f));
    assert_int_equal(set_final_mark(f), RULE_NOT_OWN_PAGE);
}

static void until_level_11_the_right_ends_with_the_time_limit(void **state)
{
    struct rules_fixture *f = *state;
    rules_raise_level(f, LEVEL_OF_SECOND_YEAR);
    forget_a_final_mark(f, 20261230);
    assert_int_equal(set_final_mark(f), RULE_RIGHT_ENDED);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_pupil_who_returns_has_two_stays_and_no_group),
        TEST(a_plan_takes_its_days_from_the_page),
        TEST(stays_that_touch_are_one_on_the_page),
        TEST(a_move_after_the_leaving_has_no_days),
        TEST(who_gets_no_facts_of_a_person_gets_no_stays),
        TEST(an_assignment_names_each_end_that_was_brought_forward),
        TEST(a_dismissal_ends_pages_and_roles),
        TEST(the_teacher_keeps_the_page_when_the_plan_has_ended),
        TEST(who_stopped_before_the_plan_ended_keeps_nothing),
        cmocka_unit_test_setup_teardown(until_level_11_the_right_ends_with_the_time_limit,
            rules_set_up_at_level_4, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            a_page_says_the_level_of_its_index, rules_set_up_at_level_4, rules_tear_down),
    };
    return cmocka_run_group_tests_name("journal/reads/spans", tests, NULL, NULL);
}
