/* Who is there on which day, where something was recorded for later. Each test runs at the newest
 * feature level, and at one before level 9. */
#include "journal/facts/people.h"
#include "proto/short_names.h"
#include "tests/lib/rules_fixture.h"
#include "tests/lib/test.h"

static int by_level(struct rules_fixture *f, int now, int before)
{
    return ledger_state(&f->journal).level >= LEVEL_OF_PRESENCE ? now : before;
}

/* ---- roles ---- */

static void grant_deputy(struct rules_fixture *f, uint32_t from_day)
{
    Zhurnal__V1__RoleGranted *granted =
        DRAFT_ADD(rules_begin(f, HEAD, ROLE(HEAD), MONDAY), role_granted, ROLE_GRANTED);
    granted->person = OTHER_TEACHER;
    granted->role = ROLE(DEPUTY);
    granted->from_day = from_day;
    assert_int_equal(rules_end_at(f, MONDAY, AT(9, 0)), 0);
}

static void end_deputy(struct rules_fixture *f)
{
    Zhurnal__V1__RoleRevoked *revoked =
        DRAFT_ADD(rules_begin(f, HEAD, ROLE(HEAD), MONDAY), role_revoked, ROLE_REVOKED);
    revoked->person = OTHER_TEACHER;
    revoked->role = ROLE(DEPUTY);
    revoked->last_day = MONDAY;
    assert_int_equal(rules_end(f), 0);
}

/* OTHER_TEACHER is the deputy on MONDAY, and again from WEDNESDAY on. */
static void the_end_of_a_role_leaves_what_begins_later(void **state)
{
    struct rules_fixture *f = *state;
    grant_deputy(f, WEDNESDAY);
    struct rules_event later = rules_event(f, 1);
    grant_deputy(f, MONDAY);
    end_deputy(f);

    rules_assign(
        rules_begin(f, OTHER_TEACHER, ROLE(DEPUTY), TUESDAY), TEACHER, OTHER_PAGE, TUESDAY);
    assert_int_equal(rules_end_at(f, TUESDAY, AT(9, 0)), RULE_ROLE_NOT_HELD);
    rules_assign(
        rules_begin(f, OTHER_TEACHER, ROLE(DEPUTY), WEDNESDAY), TEACHER, OTHER_PAGE, WEDNESDAY);
    assert_int_equal(rules_end_at(f, WEDNESDAY, AT(9, 0)), by_level(f, 0, RULE_ROLE_NOT_HELD));
    rules_void(rules_begin(f, HEAD, ROLE(HEAD), MONDAY), &later,
        ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP);
    assert_int_equal(rules_end(f), by_level(f, 0, RULE_REFERRED_TO));
}

/* What was said before stays as it was meant. */
static void a_role_that_ended_before_level_9_stays_ended(void **state)
{
    struct rules_fixture *f = *state;
    grant_deputy(f, WEDNESDAY);
    grant_deputy(f, MONDAY);
    end_deputy(f);
    while (ledger_state(&f->journal).level < LEVEL_OF_PRESENCE) {
        struct school_draft *draft = ledger_begin(&f->ledger, MONDAY);
        draft->draft.school = 0;
        Zhurnal__V1__FeatureLevelRaised *raised =
            DRAFT_ADD(draft, feature_level_raised, FEATURE_LEVEL_RAISED);
        raised->level = ledger_state(&f->journal).level + 1;
        assert_int_equal(rules_end_as(f, &ledger_operator), 0);
    }
    rules_assign(
        rules_begin(f, OTHER_TEACHER, ROLE(DEPUTY), WEDNESDAY), TEACHER, OTHER_PAGE, WEDNESDAY);
    assert_int_equal(rules_end_at(f, WEDNESDAY, AT(9, 0)), RULE_ROLE_NOT_HELD);
}

/* ---- the next school year ---- */

enum {
    NEXT_YEAR = LESSON + 1,
    SIXTH_CLASS,
    SIXTH_PAGE,
    GROUP,
    GROUP_PAGE,
    MIXED_GROUP,
    MIXED_PAGE,
    JULY = 20270705,
    AUGUST_20 = 20270820,
    AUGUST_25 = 20270825,
    NEXT_SEPTEMBER = 20270901,
    SEPTEMBER_3 = 20270903,
};

static struct school_draft *by_deputy(struct rules_fixture *f, uint32_t day)
{
    return rules_begin(f, DEPUTY, ROLE(DEPUTY), day);
}

static enum rule leave(struct rules_fixture *f, uint64_t pupil, uint64_t class_id, uint32_t day)
{
    Zhurnal__V1__PupilLeft *left =
        DRAFT_ADD(rules_begin(f, SECRETARY, ROLE(SECRETARY), day), pupil_left, PUPIL_LEFT);
    left->pupil = pupil;
    left->class_id = class_id;
    return rules_end(f);
}

static enum rule enrol(struct rules_fixture *f, uint64_t pupil, uint64_t class_id, uint32_t day)
{
    Zhurnal__V1__PupilEnrolled *enrolled =
        DRAFT_ADD(rules_begin(f, SECRETARY, ROLE(SECRETARY), day), pupil_enrolled, PUPIL_ENROLLED);
    enrolled->pupil = pupil;
    enrolled->class_id = class_id;
    return rules_end(f);
}

static bool is_on_page(struct rules_fixture *f, uint64_t page, uint64_t pupil, uint32_t day)
{
    struct txn txn;
    struct facts facts;
    txn_begin_read(&txn, &f->journal.views.env);
    facts_init(&facts, &txn, f->journal.facts, &f->arena, LEDGER_SCHOOL);
    const struct fact *opened = facts_newest(&facts, ROW_PAGE, page, KIND(PAGE_OPENED));
    assert_non_null(opened);
    bool is_there = people_on_page(&facts, opened, pupil, day) != NULL;
    txn_abort(&txn);
    return is_there;
}

/* 6А of the next year, with a page in SUBJECT. */
static void open_next_year(struct rules_fixture *f)
{
    struct school_draft *draft = by_deputy(f, AUGUST_20);
    Zhurnal__V1__SchoolYearOpened *year = DRAFT_ADD(draft, school_year_opened, SCHOOL_YEAR_OPENED);
    year->year = NEXT_YEAR;
    year->label = draft_text(draft, "2027/28");
    year->first_day = NEXT_SEPTEMBER;
    year->last_day = 20280531;
    year->week_days = 5;
    Zhurnal__V1__ClassFormed *formed = DRAFT_ADD(draft, class_formed, CLASS_FORMED);
    formed->class_id = SIXTH_CLASS;
    formed->year = NEXT_YEAR;
    formed->grade = 6;
    formed->letter = draft_text(draft, "А");
    rules_open_page(draft, SIXTH_PAGE, SIXTH_CLASS, SUBJECT)->year = NEXT_YEAR;
    assert_int_equal(rules_end_at(f, AUGUST_20, AT(9, 0)), 0);
}

/* As an import does it in August. */
static void move_up(struct rules_fixture *f, uint64_t pupil)
{
    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), NEXT_SEPTEMBER);
    Zhurnal__V1__PupilMoved *moved = DRAFT_ADD(draft, pupil_moved, PUPIL_MOVED);
    moved->pupil = pupil;
    moved->from_class = CLASS;
    moved->to_class = SIXTH_CLASS;
    assert_int_equal(rules_end(f), 0);
}

static void a_pupil_leaves_before_the_year_for_which_he_was_moved(void **state)
{
    struct rules_fixture *f = *state;
    open_next_year(f);
    move_up(f, ANNA);
    move_up(f, BORIS);
    rules_wait_until(f, AUGUST_25, AT(9, 0));
    assert_int_equal(leave(f, ANNA, CLASS, AUGUST_25), by_level(f, 0, RULE_STANDS_ALREADY));
    struct rules_event left = rules_event(f, 1);
    assert_int_equal(is_on_page(f, SIXTH_PAGE, ANNA, SEPTEMBER_3), by_level(f, false, true));
    assert_true(is_on_page(f, SIXTH_PAGE, BORIS, SEPTEMBER_3));
    if (by_level(f, false, true)) {
        return;
    }
    /* She comes back to her old class, and her leaving was a mistake after all. */
    assert_int_equal(enrol(f, ANNA, CLASS, 20270827), 0);
    assert_true(is_on_page(f, PAGE, ANNA, 20270831));
    assert_false(is_on_page(f, SIXTH_PAGE, ANNA, SEPTEMBER_3));
    struct rules_event back = rules_event(f, 1);
    rules_void(rules_begin(f, SECRETARY, ROLE(SECRETARY), 20270827), &back,
        ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP);
    assert_int_equal(rules_end(f), 0);
    rules_void(rules_begin(f, SECRETARY, ROLE(SECRETARY), AUGUST_25), &left,
        ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP);
    assert_int_equal(rules_end(f), 0);
    assert_true(is_on_page(f, SIXTH_PAGE, ANNA, SEPTEMBER_3));
}

/* The order is of August, and comes in September. */
static void an_order_of_august_is_recorded_in_september(void **state)
{
    struct rules_fixture *f = *state;
    open_next_year(f);
    move_up(f, ANNA);
    rules_wait_until(f, SEPTEMBER_3, AT(9, 0));
    assert_int_equal(leave(f, ANNA, OTHER_CLASS, 20270831), RULE_NOT_IN_CLASS);
    assert_int_equal(leave(f, ANNA, SIXTH_CLASS, 20270831), RULE_NOT_IN_CLASS);
    assert_int_equal(leave(f, ANNA, CLASS, 20270831), by_level(f, 0, RULE_STANDS_ALREADY));
    assert_int_equal(is_on_page(f, SIXTH_PAGE, ANNA, NEXT_SEPTEMBER), by_level(f, false, true));
}

static void until_level_11_a_late_order_may_name_the_class_of_today(void **state)
{
    struct rules_fixture *f = *state;
    rules_raise_level(f, LEVEL_OF_SECOND_YEAR);
    open_next_year(f);
    move_up(f, ANNA);
    rules_wait_until(f, SEPTEMBER_3, AT(9, 0));
    assert_int_equal(leave(f, ANNA, SIXTH_CLASS, 20270831), 0);
    assert_false(is_on_page(f, SIXTH_PAGE, ANNA, NEXT_SEPTEMBER));
}

/* He who has come back since has not left in between. */
static void a_leaving_is_not_dated_back_before_a_return(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, WEDNESDAY, AT(9, 0));
    assert_int_equal(leave(f, ANNA, CLASS, MONDAY), 0);
    assert_int_equal(enrol(f, ANNA, OTHER_CLASS, WEDNESDAY), 0);
    assert_int_equal(leave(f, ANNA, CLASS, 20261120), RULE_STANDS_ALREADY);
}

static void a_plan_without_an_end_is_for_its_school_year(void **state)
{
    struct rules_fixture *f = *state;
    Zhurnal__V1__IndividualPlanSet *set =
        DRAFT_ADD(by_deputy(f, MONDAY), individual_plan_set, INDIVIDUAL_PLAN_SET);
    set->pupil = ANNA;
    set->subject = SUBJECT;
    set->from_day = MONDAY;
    assert_int_equal(rules_end_at(f, MONDAY, AT(9, 0)), 0);
    open_next_year(f);
    move_up(f, ANNA);
    assert_false(is_on_page(f, PAGE, ANNA, TUESDAY));
    assert_false(is_on_page(f, PAGE, ANNA, JULY));
    assert_true(is_on_page(f, SIXTH_PAGE, ANNA, NEXT_SEPTEMBER));

    struct school_draft *draft = by_deputy(f, AUGUST_20);
    rules_assign(draft, TEACHER, SIXTH_PAGE, NEXT_SEPTEMBER);
    assert_int_equal(rules_end(f), 0);
    draft = rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), SEPTEMBER_3);
    Zhurnal__V1__LessonHeld *held = DRAFT_ADD(draft, lesson_held, LESSON_HELD);
    held->lesson = LESSON;
    held->page = SIXTH_PAGE;
    held->slot = 1;
    held->topic = draft_text(draft, "Проценты");
    rules_add_mark(draft, ANNA, 4);
    assert_int_equal(
        rules_end_at(f, SEPTEMBER_3, AT(9, 0)), by_level(f, 0, RULE_PUPIL_NOT_ON_PAGE));
}

/* ---- groups ---- */

static void join(struct school_draft *draft, uint64_t group, uint64_t pupil)
{
    Zhurnal__V1__GroupJoined *joined = DRAFT_ADD(draft, group_joined, GROUP_JOINED);
    joined->group = group;
    joined->pupil = pupil;
}

/* ANNA and BORIS are in a group of their class, and with VERA of the other class in a second one.
 */
static void groups_of_a_class_end_with_a_move(void **state)
{
    struct rules_fixture *f = *state;
    rules_move_pupil(f, VERA, CLASS, OTHER_CLASS, SET_UP_DAY);
    struct school_draft *draft = by_deputy(f, 20260902);
    rules_form_group(draft, GROUP, GROUP_PAGE);
    rules_form_group(draft, MIXED_GROUP, MIXED_PAGE);
    join(draft, GROUP, ANNA);
    join(draft, GROUP, BORIS);
    join(draft, MIXED_GROUP, ANNA);
    join(draft, MIXED_GROUP, VERA);
    assert_int_equal(rules_end(f), 0);
    rules_move_pupil(f, ANNA, CLASS, OTHER_CLASS, MONDAY);
    struct rules_event moved = rules_event(f, 1);

    assert_true(is_on_page(f, GROUP_PAGE, ANNA, 20261122));
    assert_int_equal(is_on_page(f, GROUP_PAGE, ANNA, MONDAY), by_level(f, false, true));
    assert_true(is_on_page(f, GROUP_PAGE, BORIS, MONDAY));
    assert_true(is_on_page(f, MIXED_PAGE, ANNA, MONDAY));

    /* A deputy may put her back, and a move that is taken back has ended nothing. */
    join(by_deputy(f, TUESDAY), GROUP, ANNA);
    assert_int_equal(rules_end(f), by_level(f, 0, RULE_STANDS_ALREADY));
    struct rules_event back = rules_event(f, 1);
    assert_true(is_on_page(f, GROUP_PAGE, ANNA, TUESDAY));
    rules_void(
        by_deputy(f, TUESDAY), &back, ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP);
    assert_int_equal(rules_end(f), by_level(f, 0, RULE_EVENT_UNKNOWN));
    rules_void(
        by_deputy(f, MONDAY), &moved, ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP);
    assert_int_equal(rules_end(f), 0);
    assert_true(is_on_page(f, GROUP_PAGE, ANNA, MONDAY));
}

/* ANNA was to join the group on Tuesday. She leaves before, returns, and joins it for Monday. */
static void a_plan_from_before_a_leaving_does_not_end_a_group(void **state)
{
    struct rules_fixture *f = *state;
    uint32_t level = ledger_state(&f->journal).level;
    rules_raise_level(f, level < LEVEL_OF_PRESENCE ? LEVEL_OF_PRESENCE : level);
    struct school_draft *draft = by_deputy(f, TUESDAY);
    rules_form_group(draft, GROUP, GROUP_PAGE);
    join(draft, GROUP, ANNA);
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(leave(f, ANNA, CLASS, 20261001), 0);
    assert_int_equal(enrol(f, ANNA, CLASS, MONDAY), 0);
    join(by_deputy(f, MONDAY), GROUP, ANNA);
    assert_int_equal(rules_end(f), 0);
    rules_assign(by_deputy(f, MONDAY), TEACHER, GROUP_PAGE, MONDAY);
    assert_int_equal(rules_end(f), 0);

    draft = rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), TUESDAY);
    Zhurnal__V1__LessonHeld *held = DRAFT_ADD(draft, lesson_held, LESSON_HELD);
    held->lesson = LESSON;
    held->page = GROUP_PAGE;
    held->slot = 1;
    rules_add_mark(draft, ANNA, 4);
    assert_int_equal(rules_end_at(f, TUESDAY, AT(9, 0)),
        level >= LEVEL_OF_PROMISES ? 0 : RULE_PUPIL_NOT_ON_PAGE);
}

#define TESTS(name)                                                                  \
    cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down),            \
    {                                                                                \
#name "_until_level_9", name, rules_set_up_at_level_4, rules_tear_down, NULL \
    }

int main(void)
{
    const struct CMUnitTest tests[] = {
        TESTS(the_end_of_a_role_leaves_what_begins_later),
        cmocka_unit_test_setup_teardown(
            a_role_that_ended_before_level_9_stays_ended, rules_set_up_at_level_4, rules_tear_down),
        TESTS(a_pupil_leaves_before_the_year_for_which_he_was_moved),
        TESTS(an_order_of_august_is_recorded_in_september),
        cmocka_unit_test_setup_teardown(until_level_11_a_late_order_may_name_the_class_of_today,
            rules_set_up_at_level_4, rules_tear_down),
        TESTS(a_leaving_is_not_dated_back_before_a_return),
        TESTS(a_plan_without_an_end_is_for_its_school_year),
        TESTS(groups_of_a_class_end_with_a_move),
        TESTS(a_plan_from_before_a_leaving_does_not_end_a_group),
    };
    return cmocka_run_group_tests_name("journal/rules/presence", tests, NULL, NULL);
}
