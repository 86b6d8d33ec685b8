/* How the office controls the journal: inspections, sign-offs, unlocks, the end of the year. */
#include "proto/short_names.h"
#include "tests/lib/rules_fixture.h"
#include "tests/lib/test.h"

#define IN_TIME(name) ZHURNAL__V1__TIMELINESS__TIMELINESS_##name
#define REASON(name)  ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_##name

enum {
    LAST_DAY = 20261230, /* Of QUARTER. */
    DAY_AFTER = 20261231,
    JANUARY = 20270111,
    WHOLE_YEAR = 3000,
    REMARK = 3100,
};

static struct school_draft *begin(struct rules_fixture *f, uint32_t day)
{
    return rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), day);
}

static struct school_draft *begin_office(struct rules_fixture *f, uint32_t day)
{
    return rules_begin(f, DEPUTY, ROLE(DEPUTY), day);
}

static uint32_t add_reason(struct school_draft *draft)
{
    return draft_part(draft, DEPUTY, ZHURNAL__V1__BASIS__BASIS_SERVICE, "По докладной записке");
}

/* ---- sign-offs ---- */

static enum rule sign_off(struct rules_fixture *f, uint32_t day, int64_t ms, uint64_t seen_index)
{
    struct school_draft *draft = begin_office(f, day);
    Zhurnal__V1__PageSignedOff *signed_off = DRAFT_ADD(draft, page_signed_off, PAGE_SIGNED_OFF);
    signed_off->page = PAGE;
    signed_off->period = QUARTER;
    signed_off->seen_index = seen_index;
    return rules_end_at(f, day, ms);
}

static enum rule unlock(struct rules_fixture *f, uint64_t period, uint32_t to_day)
{
    struct school_draft *draft = begin_office(f, JANUARY);
    Zhurnal__V1__UnlockGranted *granted = DRAFT_ADD(draft, unlock_granted, UNLOCK_GRANTED);
    granted->page = PAGE;
    granted->period = period;
    granted->to_day = to_day;
    granted->reason_part = add_reason(draft);
    return rules_end(f);
}

static void define_year_period(struct rules_fixture *f, uint32_t day)
{
    rules_define_period(begin_office(f, day), WHOLE_YEAR,
        ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_YEAR, SET_UP_DAY, 20270531);
    assert_int_equal(rules_end(f), 0);
}

static enum rule sign_year(struct rules_fixture *f, uint64_t person, int role, uint64_t page)
{
    struct school_draft *draft = rules_begin(f, person, (Zhurnal__V1__Role)role, JANUARY);
    Zhurnal__V1__PageSignedOff *signed_off = DRAFT_ADD(draft, page_signed_off, PAGE_SIGNED_OFF);
    signed_off->page = page;
    signed_off->period = WHOLE_YEAR;
    signed_off->seen_index = f->ledger.last;
    return rules_end(f);
}

/* The quarter begins on 5 November. */
static void a_period_is_signed_off_once_it_has_begun(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(sign_off(f, 20261104, AT(24, 0) - 1, f->ledger.last), RULE_IN_FUTURE);
    assert_int_equal(sign_off(f, 20261105, 0, f->ledger.last), 0);
}

static void what_was_signed_is_what_was_seen(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    uint64_t seen = f->ledger.last;
    rules_add_mark(begin(f, MONDAY), ANNA, 4);
    assert_int_equal(rules_end(f), 0);
    struct rules_event mark = rules_event(f, 1);
    assert_int_equal(sign_off(f, JANUARY, AT(9, 0), seen), RULE_PAGE_CHANGED);
    seen = f->ledger.last;
    rules_void(begin(f, MONDAY), &mark, REASON(SLIP));
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(sign_off(f, JANUARY, AT(9, 1), seen), RULE_PAGE_CHANGED);
    seen = f->ledger.last;
    rules_add_final(begin(f, LAST_DAY), ANNA, 4);
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(sign_off(f, JANUARY, AT(9, 2), seen), RULE_PAGE_CHANGED);
    assert_int_equal(sign_off(f, JANUARY, AT(9, 3), f->ledger.last), 0);
}

/* Worked case 3, its end: after the sign-off a correction needs an unlock. */
static void a_signed_off_page_is_locked_until_it_is_unlocked(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    rules_add_mark(begin(f, MONDAY), ANNA, 4);
    assert_int_equal(rules_end(f), 0);
    struct rules_event mark = rules_event(f, 1);
    assert_int_equal(sign_off(f, JANUARY, AT(9, 0), f->ledger.last), 0);
    struct school_draft *draft = begin(f, MONDAY);
    rules_add_mark(draft, ANNA, 5);
    rules_replace(draft, &mark, REASON(REASSESSED));
    assert_int_equal(rules_end(f), RULE_PAGE_LOCKED);
    rules_add_final(begin(f, LAST_DAY), ANNA, 4);
    assert_int_equal(rules_end(f), RULE_PAGE_LOCKED);
    assert_int_equal(unlock(f, QUARTER, JANUARY + 4), RULE_UNLOCK_TOO_LONG);
    assert_int_equal(unlock(f, QUARTER, JANUARY + 3), 0);
    draft = begin(f, MONDAY);
    rules_add_mark(draft, ANNA, 5);
    rules_replace(draft, &mark, REASON(REASSESSED));
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(f->verdict.events[0].timeliness, IN_TIME(NA));
    rules_add_mark(begin(f, MONDAY), BORIS, 5);
    assert_int_equal(rules_end_at(f, JANUARY + 3, AT(24, 0) - 1), 0);
    assert_int_equal(f->verdict.events[0].timeliness, IN_TIME(AFTER_SIGNOFF));
    rules_add_mark(begin(f, MONDAY), VERA, 5);
    assert_int_equal(rules_end_at(f, JANUARY + 4, 0), RULE_PAGE_LOCKED);
}

static enum rule hold_lesson_on(struct rules_fixture *f, uint32_t day, uint32_t slot)
{
    Zhurnal__V1__LessonHeld *held = DRAFT_ADD(begin(f, day), lesson_held, LESSON_HELD);
    held->lesson = LESSON + day % 10000 + slot;
    held->page = PAGE;
    held->slot = slot;
    return rules_end(f);
}

static enum rule take_back(
    struct rules_fixture *f, uint64_t teacher, const struct rules_event *event)
{
    rules_void(rules_begin(f, teacher, ROLE(SUBJECT_TEACHER), LAST_DAY), event, REASON(SLIP));
    return rules_end(f);
}

static void a_final_mark_is_taken_back_by_the_pages_teacher_until_the_sign_off(void **state)
{
    struct rules_fixture *f = *state;
    rules_add_final(begin(f, LAST_DAY), ANNA, 4);
    assert_int_equal(rules_end_at(f, LAST_DAY, AT(9, 0)), 0);
    struct rules_event final = rules_event(f, 1);
    assert_int_equal(take_back(f, OTHER_TEACHER, &final), RULE_NOT_OWN_PAGE);
    assert_int_equal(sign_off(f, JANUARY, AT(9, 0), f->ledger.last), 0);
    assert_int_equal(take_back(f, TEACHER, &final), RULE_PAGE_LOCKED);
    assert_int_equal(unlock(f, QUARTER, JANUARY), 0);
    assert_int_equal(take_back(f, TEACHER, &final), 0);
}

/* From 5 November to 30 December. Exams have no lessons of their own. */
static void a_sign_off_locks_the_days_of_its_period(void **state)
{
    enum { EXAM = 3001 };
    struct rules_fixture *f = *state;
    assert_int_equal(sign_off(f, JANUARY, AT(9, 0), f->ledger.last), 0);
    assert_int_equal(hold_lesson_on(f, 20261104, 1), 0);
    assert_int_equal(hold_lesson_on(f, 20261105, 1), RULE_PAGE_LOCKED);
    assert_int_equal(hold_lesson_on(f, LAST_DAY, 1), RULE_PAGE_LOCKED);
    assert_int_equal(hold_lesson_on(f, DAY_AFTER, 1), 0);
    struct school_draft *draft = begin_office(f, JANUARY);
    rules_define_period(draft, EXAM, ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_EXAM, JANUARY, JANUARY);
    Zhurnal__V1__PageSignedOff *signed_off = DRAFT_ADD(draft, page_signed_off, PAGE_SIGNED_OFF);
    signed_off->page = PAGE;
    signed_off->period = EXAM;
    signed_off->seen_index = f->ledger.last;
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(hold_lesson_on(f, JANUARY, 1), 0);
}

static void a_later_lesson_does_not_concern_the_sign_off(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, JANUARY, AT(9, 0));
    uint64_t seen = f->ledger.last;
    assert_int_equal(hold_lesson_on(f, DAY_AFTER, 1), 0);
    assert_int_equal(sign_off(f, JANUARY, AT(9, 30), seen), 0);
}

static void a_voided_unlock_opens_nothing(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(sign_off(f, JANUARY, AT(9, 0), f->ledger.last), 0);
    assert_int_equal(unlock(f, QUARTER, JANUARY), 0);
    struct rules_event granted = rules_event(f, 1);
    assert_int_equal(hold_lesson_on(f, MONDAY, 1), 0);
    rules_void(begin_office(f, JANUARY), &granted, REASON(SLIP));
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(hold_lesson_on(f, MONDAY, 2), RULE_PAGE_LOCKED);
}

/* Not for another period, and not for a teacher who comes later. */
static void an_unlock_opens_its_own_period(void **state)
{
    enum { EXAM = 3001 };
    struct rules_fixture *f = *state;
    rules_define_period(begin_office(f, JANUARY), EXAM, ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_EXAM,
        SET_UP_DAY, JANUARY);
    assert_int_equal(rules_end_at(f, JANUARY, AT(9, 0)), 0);
    assert_int_equal(unlock(f, QUARTER, JANUARY), 0);
    assert_int_equal(hold_lesson_on(f, MONDAY, 1), 0); /* Nothing is signed off yet. */
    assert_int_equal(f->verdict.events[0].timeliness, IN_TIME(LATE));
    assert_int_equal(sign_off(f, JANUARY, AT(9, 30), f->ledger.last), 0);
    assert_int_equal(unlock(f, EXAM, JANUARY), 0);
    rules_assign(begin_office(f, JANUARY), OTHER_TEACHER, PAGE, SET_UP_DAY);
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(hold_lesson_on(f, MONDAY, 2), RULE_PAGE_LOCKED);
    assert_int_equal(unlock(f, QUARTER, JANUARY), 0);
    assert_int_equal(hold_lesson_on(f, MONDAY, 2), 0);
}

/* Also on the lesson's own day, when a slip needs none otherwise. */
static void after_a_sign_off_a_correction_needs_a_reason(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, JANUARY, 1);
    rules_add_mark(begin(f, JANUARY), ANNA, 4);
    assert_int_equal(rules_end(f), 0);
    struct rules_event mark = rules_event(f, 1);
    define_year_period(f, JANUARY);
    assert_int_equal(sign_year(f, HEAD, ROLE(HEAD), PAGE), 0);
    assert_int_equal(unlock(f, WHOLE_YEAR, JANUARY), 0);
    struct school_draft *draft = begin(f, JANUARY);
    rules_add_mark(draft, ANNA, 5);
    rules_replace(draft, &mark, REASON(UNSPECIFIED));
    assert_int_equal(rules_end(f), RULE_REASON_MISSING);
}

/* ---- inspections ---- */

static enum rule inspect(struct rules_fixture *f)
{
    struct school_draft *draft = begin_office(f, MONDAY);
    Zhurnal__V1__InspectionRecorded *inspection =
        DRAFT_ADD(draft, inspection_recorded, INSPECTION_RECORDED);
    inspection->pages = draft_alloc(draft, sizeof *inspection->pages);
    inspection->pages[inspection->n_pages++] = PAGE;
    Zhurnal__V1__Remark *remark = draft_message(draft, &zhurnal__v1__remark__descriptor);
    remark->remark = REMARK;
    remark->page = PAGE;
    remark->due_day = TUESDAY;
    remark->text_part = add_reason(draft);
    inspection->remarks = draft_alloc(draft, sizeof(void *));
    inspection->remarks[inspection->n_remarks++] = remark;
    return rules_end_at(f, MONDAY, AT(15, 0));
}

static void answer(struct rules_fixture *f, uint64_t teacher)
{
    struct school_draft *draft = rules_begin(f, teacher, ROLE(SUBJECT_TEACHER), MONDAY);
    Zhurnal__V1__RemarkAnswered *answered = DRAFT_ADD(draft, remark_answered, REMARK_ANSWERED);
    answered->remark = REMARK;
    answered->text_part = add_reason(draft);
}

/* R34 */
static void a_remark_is_answered_until_it_is_closed(void **state)
{
    struct rules_fixture *f = *state;
    answer(f, TEACHER);
    assert_int_equal(rules_end_at(f, MONDAY, AT(14, 0)), RULE_REMARK_UNKNOWN);
    assert_int_equal(inspect(f), 0);
    answer(f, OTHER_TEACHER);
    assert_int_equal(rules_end(f), RULE_NOT_OWN_PAGE);
    answer(f, TEACHER);
    assert_int_equal(rules_end_at(f, TUESDAY, AT(24, 0) - 1), 0);
    assert_int_equal(f->verdict.events[0].timeliness, IN_TIME(ON_TIME));
    answer(f, TEACHER);
    assert_int_equal(rules_end_at(f, WEDNESDAY, 0), 0);
    assert_int_equal(f->verdict.events[0].timeliness, IN_TIME(LATE));
    Zhurnal__V1__RemarkClosed *closed =
        DRAFT_ADD(begin_office(f, WEDNESDAY), remark_closed, REMARK_CLOSED);
    closed->remark = REMARK;
    assert_int_equal(rules_end(f), 0);
    answer(f, TEACHER);
    assert_int_equal(rules_end(f), RULE_REMARK_UNKNOWN);
}

/* ---- the end of the year ---- */

static enum rule close_year(struct rules_fixture *f)
{
    Zhurnal__V1__YearClosed *closed =
        DRAFT_ADD(rules_begin(f, HEAD, ROLE(HEAD), JANUARY), year_closed, YEAR_CLOSED);
    closed->year = YEAR;
    return rules_end(f);
}

static void a_year_is_closed_when_all_its_pages_are_signed_off(void **state)
{
    struct rules_fixture *f = *state;
    define_year_period(f, MONDAY);
    assert_int_equal(sign_year(f, DEPUTY, ROLE(DEPUTY), PAGE), RULE_ROLE_MAY_NOT);
    assert_int_equal(sign_year(f, HEAD, ROLE(HEAD), PAGE), 0);
    assert_int_equal(close_year(f), RULE_NOT_SIGNED_OFF);
    assert_int_equal(sign_year(f, HEAD, ROLE(HEAD), OTHER_PAGE), 0);
    rules_wait_until(f, JANUARY, AT(9, 0));
    assert_int_equal(unlock(f, QUARTER, JANUARY), 0);
    assert_int_equal(close_year(f), RULE_NOT_SIGNED_OFF);
    assert_int_equal(sign_year(f, HEAD, ROLE(HEAD), PAGE), 0);
    assert_int_equal(close_year(f), 0);
    struct rules_event closed = rules_event(f, 1);
    rules_void(rules_begin(f, HEAD, ROLE(HEAD), JANUARY), &closed, REASON(SLIP));
    assert_int_equal(rules_end(f), RULE_NOT_VOIDED);
    assert_int_equal(close_year(f), RULE_STANDS_ALREADY);
    assert_int_equal(unlock(f, QUARTER, JANUARY), RULE_ROLE_MAY_NOT);
}

static void close_whole_year(struct rules_fixture *f)
{
    rules_wait_until(f, JANUARY, AT(9, 0));
    define_year_period(f, JANUARY);
    assert_int_equal(sign_year(f, HEAD, ROLE(HEAD), PAGE), 0);
    assert_int_equal(sign_year(f, HEAD, ROLE(HEAD), OTHER_PAGE), 0);
    assert_int_equal(close_year(f), 0);
}

/* Also what nobody signed off by itself: marks of a quarter, and a page that is opened later. */
static void a_closed_year_is_locked_as_a_whole(void **state)
{
    enum { NEW_PAGE = 3300 };
    struct rules_fixture *f = *state;
    close_whole_year(f);
    rules_add_final(begin(f, LAST_DAY), ANNA, 5);
    assert_int_equal(rules_end(f), RULE_PAGE_LOCKED);
    struct school_draft *draft = begin_office(f, JANUARY);
    rules_open_page(draft, NEW_PAGE, OTHER_CLASS, SUBJECT);
    rules_assign(draft, TEACHER, NEW_PAGE, SET_UP_DAY);
    assert_int_equal(rules_end(f), 0);
    Zhurnal__V1__LessonHeld *held = DRAFT_ADD(begin(f, JANUARY), lesson_held, LESSON_HELD);
    held->lesson = LESSON;
    held->page = NEW_PAGE;
    held->slot = 1;
    assert_int_equal(rules_end(f), RULE_PAGE_LOCKED);
}

/* What was unlocked before is locked again; and the next year goes on. */
static void a_closed_year_locks_no_other(void **state)
{
    enum { NEXT = 3400, SEPTEMBER = 20270901 };
    struct rules_fixture *f = *state;
    rules_wait_until(f, JANUARY, AT(9, 0));
    assert_int_equal(unlock(f, QUARTER, JANUARY), 0);
    close_whole_year(f);
    rules_add_final(begin(f, LAST_DAY), ANNA, 5);
    assert_int_equal(rules_end(f), RULE_PAGE_LOCKED);
    struct school_draft *draft = begin_office(f, JANUARY);
    Zhurnal__V1__SchoolYearOpened *year = DRAFT_ADD(draft, school_year_opened, SCHOOL_YEAR_OPENED);
    year->year = NEXT;
    year->first_day = SEPTEMBER;
    year->last_day = 20280526;
    year->week_days = 5;
    Zhurnal__V1__ClassFormed *formed = DRAFT_ADD(draft, class_formed, CLASS_FORMED);
    formed->class_id = NEXT;
    formed->year = NEXT;
    formed->grade = 6;
    rules_open_page(draft, NEXT, NEXT, SUBJECT)->year = NEXT;
    rules_assign(draft, TEACHER, NEXT, SEPTEMBER);
    assert_int_equal(rules_end(f), 0);
    Zhurnal__V1__LessonHeld *held = DRAFT_ADD(begin(f, SEPTEMBER), lesson_held, LESSON_HELD);
    held->lesson = NEXT;
    held->page = NEXT;
    held->slot = 1;
    assert_int_equal(rules_end_at(f, SEPTEMBER, AT(9, 0)), 0);
}

static void the_head_unlocks_a_closed_year(void **state)
{
    struct rules_fixture *f = *state;
    close_whole_year(f);
    struct school_draft *draft = rules_begin(f, HEAD, ROLE(HEAD), JANUARY);
    Zhurnal__V1__UnlockGranted *granted = DRAFT_ADD(draft, unlock_granted, UNLOCK_GRANTED);
    granted->page = PAGE;
    granted->period = QUARTER;
    granted->to_day = JANUARY;
    granted->reason_part = add_reason(draft);
    assert_int_equal(rules_end(f), 0);
    rules_add_final(begin(f, LAST_DAY), ANNA, 5);
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(f->verdict.events[0].timeliness, IN_TIME(AFTER_SIGNOFF));
    rules_add_final(begin(f, LAST_DAY), BORIS, 5);
    assert_int_equal(rules_end_at(f, JANUARY + 1, 0), RULE_PAGE_LOCKED);
}

/* Verdicts of older logs stay as they were. */
static void level_4_locked_what_was_signed_off(void **state)
{
    struct rules_fixture *f = *state;
    close_whole_year(f);
    rules_add_final(begin(f, LAST_DAY), ANNA, 5);
    assert_int_equal(rules_end(f), 0);
}

static enum rule issue_sheet(struct rules_fixture *f, uint32_t revision)
{
    static uint8_t hash[32];
    struct school_draft *draft = begin_office(f, JANUARY);
    Zhurnal__V1__SummarySheetIssued *issued =
        DRAFT_ADD(draft, summary_sheet_issued, SUMMARY_SHEET_ISSUED);
    issued->class_id = CLASS;
    issued->period = QUARTER;
    issued->revision = revision;
    issued->sha256.data = hash;
    issued->sha256.len = sizeof hash;
    return rules_end(f);
}

static void sheets_are_numbered_without_a_gap(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(issue_sheet(f, 1), 0);
    assert_int_equal(issue_sheet(f, 1), RULE_STANDS_ALREADY);
    assert_int_equal(issue_sheet(f, 3), RULE_VALUE_MISSING);
    assert_int_equal(issue_sheet(f, 2), 0);
}

static enum rule print_diary(
    struct rules_fixture *f, uint64_t by, Zhurnal__V1__Role role, uint64_t pupil, size_t hash_size)
{
    static uint8_t hash[32];
    struct school_draft *draft = rules_begin(f, by, role, JANUARY);
    Zhurnal__V1__PrintoutIssued *issued = DRAFT_ADD(draft, printout_issued, PRINTOUT_ISSUED);
    issued->printout_kind = ZHURNAL__V1__PRINTOUT_KIND__PRINTOUT_KIND_DIARY;
    issued->of_case = ZHURNAL__V1__PRINTOUT_ISSUED__OF_PUPIL;
    issued->pupil = pupil;
    issued->sha256.data = hash;
    issued->sha256.len = hash_size;
    return rules_end(f);
}

/* R27 */
static void what_is_printed_is_registered_with_its_hash(void **state)
{
    enum { STRANGER = 999 };
    struct rules_fixture *f = *state;
    assert_int_equal(print_diary(f, SECRETARY, ROLE(SECRETARY), ANNA, 32), 0);
    assert_int_equal(print_diary(f, CLASS_TEACHER, ROLE(CLASS_TEACHER), ANNA, 32), 0);
    assert_int_equal(print_diary(f, SECRETARY, ROLE(SECRETARY), STRANGER, 32), RULE_PERSON_UNKNOWN);
    assert_int_equal(print_diary(f, SECRETARY, ROLE(SECRETARY), ANNA, 31), RULE_VALUE_MISSING);
}

/* CLASS_TEACHER has CLASS. */
static void a_class_teacher_prints_the_own_class(void **state)
{
    static uint8_t hash[32];
    static const struct {
        uint64_t class_id;
        enum rule rule;
    } cases[] = {{CLASS, 0}, {OTHER_CLASS, RULE_ROLE_MAY_NOT}};
    struct rules_fixture *f = *state;
    for (size_t i = 0; i < 2; i++) {
        struct school_draft *draft = rules_begin(f, CLASS_TEACHER, ROLE(CLASS_TEACHER), JANUARY);
        Zhurnal__V1__PrintoutIssued *issued = DRAFT_ADD(draft, printout_issued, PRINTOUT_ISSUED);
        issued->printout_kind = ZHURNAL__V1__PRINTOUT_KIND__PRINTOUT_KIND_LIST;
        issued->of_case = ZHURNAL__V1__PRINTOUT_ISSUED__OF_CLASS_ID;
        issued->class_id = cases[i].class_id;
        issued->sha256.data = hash;
        issued->sha256.len = sizeof hash;
        assert_int_equal(rules_end(f), cases[i].rule);
    }
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_period_is_signed_off_once_it_has_begun),
        TEST(what_was_signed_is_what_was_seen),
        TEST(a_signed_off_page_is_locked_until_it_is_unlocked),
        TEST(a_final_mark_is_taken_back_by_the_pages_teacher_until_the_sign_off),
        TEST(a_sign_off_locks_the_days_of_its_period),
        TEST(a_later_lesson_does_not_concern_the_sign_off),
        TEST(a_voided_unlock_opens_nothing),
        TEST(an_unlock_opens_its_own_period),
        TEST(after_a_sign_off_a_correction_needs_a_reason),
        TEST(a_remark_is_answered_until_it_is_closed),
        TEST(a_year_is_closed_when_all_its_pages_are_signed_off),
        TEST(a_closed_year_is_locked_as_a_whole),
        TEST(a_closed_year_locks_no_other),
        TEST(the_head_unlocks_a_closed_year),
        cmocka_unit_test_setup_teardown(
            level_4_locked_what_was_signed_off, rules_set_up_at_level_4, rules_tear_down),
        TEST(sheets_are_numbered_without_a_gap),
        TEST(what_is_printed_is_registered_with_its_hash),
        TEST(a_class_teacher_prints_the_own_class),
    };
    return cmocka_run_group_tests_name("journal/rules/control", tests, NULL, NULL);
}
