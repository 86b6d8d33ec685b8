/* What was recorded can still be set right where somebody has left, and who has left does not stay
 * by other means. Each test runs at the newest feature level, and at one before level 8. */
#include "journal/facts/accounts.h"
#include "proto/short_names.h"
#include "tests/lib/rules_fixture.h"
#include "tests/lib/test.h"

#define REASON(name)     ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_##name
#define ATTENDANCE(name) ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_##name

enum {
    WORK = LESSON + 1,
    HALF_YEAR = LESSON + 2,
    FRIDAY = 20261120,      /* Before MONDAY. */
    NEXT_MONDAY = 20261130, /* Seven days after it. */
    DECEMBER = 20261201,    /* The day after NEXT_MONDAY. */
};

static int by_level(struct rules_fixture *f, int now, int before)
{
    return ledger_state(&f->journal).level >= LEVEL_OF_LEAVERS ? now : before;
}

static struct school_draft *begin(struct rules_fixture *f)
{
    return rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
}

/* ---- pupils ---- */

static void leave(struct rules_fixture *f, uint64_t pupil)
{
    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), FRIDAY);
    Zhurnal__V1__PupilLeft *left = DRAFT_ADD(draft, pupil_left, PUPIL_LEFT);
    left->pupil = pupil;
    left->class_id = CLASS;
    assert_int_equal(rules_end(f), 0);
}

/* ANNA and the other pupil were absent. */
static struct school_draft *begin_roll_call(struct rules_fixture *f, uint64_t other)
{
    const uint64_t pupils[] = {ANNA, other};
    struct school_draft *draft = begin(f);
    Zhurnal__V1__AttendanceTaken *taken = DRAFT_ADD(draft, attendance_taken, ATTENDANCE_TAKEN);
    taken->lesson = LESSON;
    taken->exceptions = draft_alloc(draft, sizeof pupils);
    for (size_t i = 0; i < sizeof pupils / sizeof *pupils; i++) {
        Zhurnal__V1__AttendanceException *exception =
            draft_message(draft, &zhurnal__v1__attendance_exception__descriptor);
        exception->pupil = pupils[i];
        exception->code = ATTENDANCE(ABSENT);
        taken->exceptions[taken->n_exceptions++] = exception;
    }
    return draft;
}

static void a_corrected_roll_call_keeps_who_has_left(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    begin_roll_call(f, BORIS);
    assert_int_equal(rules_end(f), 0);
    struct rules_event first = rules_event(f, 1);
    leave(f, ANNA);
    leave(f, VERA);
    rules_replace(begin_roll_call(f, VERA), &first, REASON(SLIP));
    assert_int_equal(rules_end(f), RULE_PUPIL_NOT_ON_PAGE);
    assert_int_equal(f->verdict.about, by_level(f, VERA, ANNA));
    rules_replace(begin_roll_call(f, BORIS), &first, REASON(SLIP));
    assert_int_equal(rules_end(f), by_level(f, 0, RULE_PUPIL_NOT_ON_PAGE));
}

static void marks_of_who_has_left_are_corrected(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    rules_add_mark(begin(f), ANNA, 3);
    assert_int_equal(rules_end(f), 0);
    struct rules_event first = rules_event(f, 1);
    leave(f, ANNA);
    struct school_draft *draft = begin(f);
    rules_add_mark(draft, ANNA, 4);
    rules_replace(draft, &first, REASON(SLIP));
    assert_int_equal(rules_end(f), by_level(f, 0, RULE_PUPIL_NOT_ON_PAGE));
}

/* Of a period for her grade. */
static void final_marks_of_who_has_left_are_corrected(void **state)
{
    struct rules_fixture *f = *state;
    Zhurnal__V1__PeriodDefined *half =
        rules_define_period(rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY), HALF_YEAR,
            ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_HALF_YEAR, SET_UP_DAY, DECEMBER);
    half->first_grade = half->last_grade = 5;
    assert_int_equal(rules_end_at(f, MONDAY, AT(9, 0)), 0);
    rules_add_final(begin(f), ANNA, 3)->period = HALF_YEAR;
    assert_int_equal(rules_end(f), 0);
    struct rules_event first = rules_event(f, 1);
    leave(f, ANNA);
    struct school_draft *draft = begin(f);
    rules_add_final(draft, ANNA, 4)->period = HALF_YEAR;
    rules_replace(draft, &first, REASON(SLIP));
    assert_int_equal(rules_end(f), by_level(f, 0, RULE_PUPIL_NOT_ON_PAGE));
}

/* Four marks for ANNA, from the school that she has left. */
static struct school_draft *begin_brought(struct rules_fixture *f, uint32_t number)
{
    enum { MARKS = 4 };
    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), MONDAY);
    Zhurnal__V1__MarksBrought *brought = DRAFT_ADD(draft, marks_brought, MARKS_BROUGHT);
    brought->pupil = ANNA;
    brought->subject = SUBJECT;
    brought->period = QUARTER;
    brought->marks = draft_alloc(draft, MARKS * sizeof(void *));
    while (brought->n_marks < MARKS) {
        brought->marks[brought->n_marks++] = rules_number(draft, number);
    }
    return draft;
}

static void equal_marks_go_with_their_sheet(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, MONDAY, AT(9, 0));
    begin_brought(f, 5);
    assert_int_equal(rules_end(f), 0);
    struct rules_event first = rules_event(f, 1);
    rules_replace(begin_brought(f, 2), &first, REASON(SLIP));
    assert_int_equal(rules_end(f), 0);
    rules_add_final(begin(f), ANNA, 2);
    assert_int_equal(rules_end(f), 0);
    bool is_far = ledger_state(&f->journal).level < LEVEL_OF_LEAVERS;
    assert_int_equal(f->verdict.events[0].warnings, is_far ? WARNING_FAR_FROM_MEAN : 0);
}

/* ---- teachers ---- */

static void end_teaching(struct school_draft *draft, uint64_t teacher, uint32_t last_day)
{
    Zhurnal__V1__TeachingEnded *ended = DRAFT_ADD(draft, teaching_ended, TEACHING_ENDED);
    ended->teacher = teacher;
    ended->page = PAGE;
    ended->last_day = last_day;
}

static enum rule mark_work(struct rules_fixture *f, uint64_t teacher, uint64_t pupil)
{
    struct school_draft *draft = rules_begin(f, teacher, ROLE(SUBJECT_TEACHER), MONDAY);
    Zhurnal__V1__MarkSet *mark = rules_add_mark(draft, pupil, 4);
    mark->given_for_case = ZHURNAL__V1__MARK_SET__GIVEN_FOR_WORK;
    mark->work = WORK;
    return rules_end(f);
}

/* The work is of TEACHER's last day, and may be checked for seven days. */
static void a_former_teacher_marks_works_while_they_are_checked(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    Zhurnal__V1__WorkSet *work = DRAFT_ADD(begin(f), work_set, WORK_SET);
    work->work = WORK;
    work->lesson = LESSON;
    work->work_kind = ZHURNAL__V1__WORK_KIND__WORK_KIND_TEST;
    assert_int_equal(rules_end(f), 0);
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY);
    end_teaching(draft, TEACHER, MONDAY);
    rules_assign(draft, OTHER_TEACHER, PAGE, TUESDAY);
    assert_int_equal(rules_end(f), 0);

    rules_wait_until(f, NEXT_MONDAY, AT(24, 0) - 1);
    assert_int_equal(mark_work(f, TEACHER, ANNA), 0);
    assert_int_equal(mark_work(f, TEACHER, BORIS), by_level(f, RULE_RIGHT_ENDED, 0));
    assert_int_equal(mark_work(f, OTHER_TEACHER, VERA), 0);
    Zhurnal__V1__WrittenWorkChecked *checked =
        DRAFT_ADD(begin(f), written_work_checked, WRITTEN_WORK_CHECKED);
    checked->work = WORK;
    checked->finished_day = DECEMBER;
    assert_int_equal(rules_end(f), by_level(f, RULE_RIGHT_ENDED, 0));
}

/* OTHER_TEACHER holds the page in autumn, and again from MONDAY on. */
static void an_end_leaves_what_begins_later(void **state)
{
    struct rules_fixture *f = *state;
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), SET_UP_DAY);
    rules_assign(draft, OTHER_TEACHER, PAGE, SET_UP_DAY)->to_day = 20261031;
    rules_assign(draft, OTHER_TEACHER, PAGE, MONDAY);
    assert_int_equal(rules_end(f), 0);
    struct rules_event later = rules_event(f, 2);
    end_teaching(rules_begin(f, DEPUTY, ROLE(DEPUTY), SET_UP_DAY), OTHER_TEACHER, 20261010);
    assert_int_equal(rules_end(f), 0);

    rules_hold_lesson(f, LESSON, MONDAY, 1);
    rules_add_mark(rules_begin(f, OTHER_TEACHER, ROLE(SUBJECT_TEACHER), MONDAY), ANNA, 4);
    assert_int_equal(rules_end(f), by_level(f, 0, RULE_NOT_OWN_PAGE));
    rules_void(rules_begin(f, DEPUTY, ROLE(DEPUTY), SET_UP_DAY), &later, REASON(SLIP));
    assert_int_equal(rules_end(f), by_level(f, 0, RULE_REFERRED_TO));
}

/* ---- heads ---- */

static enum rule appoint(struct rules_fixture *f, uint64_t person)
{
    struct school_draft *draft = rules_begin(f, HEAD, ROLE(HEAD), MONDAY);
    Zhurnal__V1__ActingHeadAppointed *appointed =
        DRAFT_ADD(draft, acting_head_appointed, ACTING_HEAD_APPOINTED);
    appointed->person = person;
    appointed->from_day = MONDAY;
    appointed->to_day = DECEMBER;
    return rules_end(f);
}

/* The founder has dismissed him from WEDNESDAY on. */
static void a_dismissed_head_does_not_appoint_himself(void **state)
{
    struct rules_fixture *f = *state;
    Zhurnal__V1__RoleRevoked *revoked =
        DRAFT_ADD(ledger_begin(&f->ledger, MONDAY), role_revoked, ROLE_REVOKED);
    revoked->person = HEAD;
    revoked->role = ROLE(HEAD);
    revoked->last_day = TUESDAY;
    rules_wait_until(f, MONDAY, AT(9, 0));
    assert_int_equal(rules_end_as(f, &ledger_founder), 0);
    assert_int_equal(appoint(f, HEAD), by_level(f, RULE_FOUNDER_ONLY, 0));
}

/* By somebody who acts as the head. */
static enum rule give_code(struct rules_fixture *f, uint64_t by, uint64_t person)
{
    struct school_draft *draft = rules_begin(f, by, ROLE(HEAD), MONDAY);
    Zhurnal__V1__CredentialSet *set = DRAFT_ADD(draft, credential_set, CREDENTIAL_SET);
    set->person = person;
    set->login_hmac.len = ACCOUNTS_HMAC_SIZE;
    set->login_hmac.data = draft_alloc(draft, ACCOUNTS_HMAC_SIZE);
    set->login_hmac.data[0] = (uint8_t)person;
    set->secret_part = draft_part(draft, person, ZHURNAL__V1__BASIS__BASIS_SERVICE, "sealed");
    set->one_time = true;
    return rules_end(f);
}

static void an_acting_head_does_not_sign_in_as_the_head(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, MONDAY, AT(9, 0));
    assert_int_equal(appoint(f, DEPUTY), 0);
    assert_int_equal(give_code(f, DEPUTY, HEAD), by_level(f, RULE_ROLE_MAY_NOT, 0));
    assert_int_equal(give_code(f, DEPUTY, SECRETARY), 0);
    assert_int_equal(give_code(f, HEAD, DEPUTY), 0);
}

#define TESTS(name)                                                                  \
    cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down),            \
    {                                                                                \
#name "_until_level_8", name, rules_set_up_at_level_4, rules_tear_down, NULL \
    }

int main(void)
{
    const struct CMUnitTest tests[] = {
        TESTS(a_corrected_roll_call_keeps_who_has_left),
        TESTS(marks_of_who_has_left_are_corrected),
        TESTS(final_marks_of_who_has_left_are_corrected),
        TESTS(equal_marks_go_with_their_sheet),
        TESTS(a_former_teacher_marks_works_while_they_are_checked),
        TESTS(an_end_leaves_what_begins_later),
        TESTS(a_dismissed_head_does_not_appoint_himself),
        TESTS(an_acting_head_does_not_sign_in_as_the_head),
    };
    return cmocka_run_group_tests_name("journal/rules/leavers", tests, NULL, NULL);
}
