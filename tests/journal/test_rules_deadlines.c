/* When an entry is late: each limit is tested a millisecond before it and at it, in the school's
 * own time. */
#include "base/civil_day.h"
#include "journal/rules/deadlines.h"
#include "proto/short_names.h"
#include "tests/lib/rules_fixture.h"
#include "tests/lib/test.h"

#define IN_TIME(name) ZHURNAL__V1__TIMELINESS__TIMELINESS_##name
#define NO_REASON     ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_UNSPECIFIED

enum {
    FRIDAY = 20261120,
    SATURDAY = 20261121,
    SUNDAY = 20261122,
    THURSDAY = 20261126,
    NEXT_FRIDAY = 20261127,
    WORK = 2000,
    NEW_PUPIL = 44,
};

static struct school_draft *begin(struct rules_fixture *f, uint32_t day)
{
    return rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), day);
}

/* Records the draft, and returns the timeliness of its last event. */
static int end_at(struct rules_fixture *f, uint32_t day, int64_t ms)
{
    assert_int_equal(rules_end_at(f, day, ms), 0);
    return f->verdict.events[f->verdict.count - 1].timeliness;
}

static void add_homework(struct rules_fixture *f, uint32_t day)
{
    struct school_draft *draft = begin(f, day);
    Zhurnal__V1__HomeworkSet *set = DRAFT_ADD(draft, homework_set, HOMEWORK_SET);
    set->lesson = LESSON;
    set->text = draft_text(draft, "§ 14, упр. 233");
}

/* ---- the regulation's limits ---- */

/* R06, R21, R22 */
static void homework_is_due_at_noon_of_the_next_day(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, SATURDAY, 1);
    add_homework(f, SATURDAY);
    assert_int_equal(end_at(f, SUNDAY, AT(12, 0) - 1), IN_TIME(ON_TIME));
    int64_t due_at_ms = f->verdict.events[0].due_at_ms;
    add_homework(f, SATURDAY);
    assert_int_equal(end_at(f, SUNDAY, AT(12, 0)), IN_TIME(LATE));
    assert_int_equal(f->verdict.events[0].due_at_ms, due_at_ms);
}

/* R22: and so are a note and a comment. */
static void a_topic_is_due_at_noon_of_the_next_day(void **state)
{
    struct rules_fixture *f = *state;
    const struct {
        int64_t ms;
        int timeliness;
    } cases[] = {{AT(12, 0) - 1, IN_TIME(ON_TIME)}, {AT(12, 0), IN_TIME(LATE)}};
    for (size_t i = 0; i < 2; i++) {
        struct school_draft *draft = begin(f, MONDAY);
        Zhurnal__V1__LessonHeld *held = DRAFT_ADD(draft, lesson_held, LESSON_HELD);
        held->lesson = LESSON + i;
        held->page = PAGE;
        held->slot = 1 + (uint32_t)i;
        Zhurnal__V1__NoteAdded *note = DRAFT_ADD(draft, note_added, NOTE_ADDED);
        note->lesson = held->lesson;
        note->text = draft_text(draft, "Дистанционно");
        Zhurnal__V1__CommentAdded *comment = DRAFT_ADD(draft, comment_added, COMMENT_ADDED);
        comment->lesson = held->lesson;
        comment->pupil = ANNA;
        comment->text_part = draft_part(draft, ANNA, ZHURNAL__V1__BASIS__BASIS_SERVICE, "Молодец");
        assert_int_equal(end_at(f, TUESDAY, cases[i].ms), cases[i].timeliness);
        assert_int_equal(f->verdict.events[1].timeliness, cases[i].timeliness);
        assert_int_equal(f->verdict.events[2].timeliness, cases[i].timeliness);
    }
}

/* R43 */
static void a_roll_call_is_due_on_the_lessons_day(void **state)
{
    struct rules_fixture *f = *state;
    const struct {
        uint32_t day;
        int64_t ms;
        int timeliness;
    } cases[] = {{MONDAY, AT(24, 0) - 1, IN_TIME(ON_TIME)}, {TUESDAY, 0, IN_TIME(GRACE)},
        {TUESDAY, AT(12, 0) - 1, IN_TIME(GRACE)}, {TUESDAY, AT(12, 0), IN_TIME(LATE)}};
    enum { CASES = sizeof cases / sizeof *cases };
    for (uint32_t i = 0; i < CASES; i++) {
        rules_hold_lesson(f, LESSON + i, MONDAY, 1 + i);
    }
    for (uint32_t i = 0; i < CASES; i++) {
        Zhurnal__V1__AttendanceTaken *taken =
            DRAFT_ADD(begin(f, MONDAY), attendance_taken, ATTENDANCE_TAKEN);
        taken->lesson = LESSON + i;
        assert_int_equal(end_at(f, cases[i].day, cases[i].ms), cases[i].timeliness);
    }
}

/* R06: the school's own offset from UTC, here two hours more from Wednesday on. */
static void the_schools_own_offset_moves_its_noon(void **state)
{
    struct rules_fixture *f = *state;
    struct school_draft *draft = rules_begin(f, HEAD, ROLE(HEAD), TUESDAY);
    Zhurnal__V1__UtcOffsetSet *set = DRAFT_ADD(draft, utc_offset_set, UTC_OFFSET_SET);
    rules_wait_until(f, WEDNESDAY, 0);
    set->from_ms = f->ledger.clock_ms + AT(1, 0);
    set->minutes = 5 * 60;
    assert_int_equal(rules_end(f), 0);
    rules_hold_lesson(f, LESSON, WEDNESDAY, 1);
    add_homework(f, WEDNESDAY);
    assert_int_equal(end_at(f, THURSDAY, AT(10, 0) - 1), IN_TIME(ON_TIME));
    add_homework(f, WEDNESDAY);
    assert_int_equal(end_at(f, THURSDAY, AT(10, 0)), IN_TIME(LATE));
}

/* Clocks go forward at 11:00 of Wednesday, which is noon then. The offset that begins last holds,
 * and of two that begin at one moment the later one. */
static void an_offset_holds_from_its_first_millisecond(void **state)
{
    static const struct {
        int64_t from_ms; /* On Wednesday. */
        int32_t hours;
    } offsets[] = {{AT(11, 0), 3}, {AT(11, 0), 4}, {AT(10, 30), 3}};
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, TUESDAY, 1);
    rules_wait_until(f, WEDNESDAY, 0);
    int64_t midnight_ms = f->ledger.clock_ms + 1000; /* The ledger's step. */
    for (size_t i = 0; i < sizeof offsets / sizeof *offsets; i++) {
        struct school_draft *draft = rules_begin(f, HEAD, ROLE(HEAD), TUESDAY);
        Zhurnal__V1__UtcOffsetSet *set = DRAFT_ADD(draft, utc_offset_set, UTC_OFFSET_SET);
        set->from_ms = midnight_ms + offsets[i].from_ms;
        set->minutes = offsets[i].hours * 60;
        assert_int_equal(rules_end(f), 0);
    }
    add_homework(f, TUESDAY);
    assert_int_equal(end_at(f, WEDNESDAY, AT(11, 0) - 1), IN_TIME(ON_TIME));
    add_homework(f, TUESDAY);
    assert_int_equal(end_at(f, WEDNESDAY, AT(11, 0)), IN_TIME(LATE));
}

/* It begins so long after the beginning of WEDNESDAY, by the first zone. */
static enum rule set_zone(struct rules_fixture *f, int64_t after_ms, int32_t hours)
{
    struct school_draft *draft = rules_begin(f, HEAD, ROLE(HEAD), TUESDAY);
    Zhurnal__V1__UtcOffsetSet *set = DRAFT_ADD(draft, utc_offset_set, UTC_OFFSET_SET);
    set->from_ms = civil_day_number(WEDNESDAY) * AT(24, 0) - AT(3, 0) + after_ms;
    set->minutes = hours * 60;
    return rules_end(f);
}

/* What a read says of homework for LESSON that was recorded a minute after the move below. */
static void expect_read(struct rules_fixture *f, uint32_t day, int64_t due_after_ms)
{
    const int64_t midnight_ms = civil_day_number(WEDNESDAY) * AT(24, 0) - AT(3, 0);
    const struct deadline_question question = {
        .limit = LIMIT_NEXT_DAY, .day = TUESDAY, .recorded_at_ms = midnight_ms + AT(13, 1)};
    struct event_verdict verdict = {0};
    struct facts facts;
    struct txn views;
    txn_begin_read(&views, &f->journal.views.env);
    facts_init(&facts, &views, f->journal.facts, &f->arena, LEDGER_SCHOOL);
    deadlines_validate(&facts, &question, &verdict);
    const uint32_t read_day = deadlines_day_at(&facts, question.recorded_at_ms);
    txn_abort(&views);
    assert_int_equal(read_day, day);
    assert_int_equal(verdict.due_at_ms, midnight_ms + due_after_ms);
}

/* An hour after the limit, the clocks go back from 13:00 to 22:00 of the day before. */
static void miss_limit_and_move_west(struct rules_fixture *f, bool reopens)
{
    rules_hold_lesson(f, LESSON, TUESDAY, 1);
    add_homework(f, TUESDAY);
    assert_int_equal(end_at(f, WEDNESDAY, AT(12, 30)), IN_TIME(LATE));
    const int64_t due_at_ms = f->verdict.events[0].due_at_ms;
    assert_int_equal(set_zone(f, AT(13, 0), -12), 0);
    add_homework(f, TUESDAY);
    assert_int_equal(end_at(f, WEDNESDAY, AT(13, 1)), reopens ? IN_TIME(ON_TIME) : IN_TIME(LATE));
    assert_int_equal(f->verdict.events[0].due_at_ms, due_at_ms + (reopens ? AT(15, 0) : 0));
    struct school_draft *draft = rules_begin(f, HEAD, ROLE(HEAD), TUESDAY);
    Zhurnal__V1__PolicyAdopted *policy = DRAFT_ADD(draft, policy_adopted, POLICY_ADOPTED);
    policy->next_day_minutes = 12 * 60;
    assert_int_equal(rules_end(f), reopens ? 0 : RULE_IN_PAST);
}

static void a_new_zone_reopens_neither_a_limit_nor_a_day(void **state)
{
    miss_limit_and_move_west(*state, false);
    expect_read(*state, WEDNESDAY, AT(12, 0));
}

static void until_level_11_a_new_zone_reopens_both(void **state)
{
    rules_raise_level(*state, 11);
    miss_limit_and_move_west(*state, true);
    expect_read(*state, TUESDAY, AT(27, 0));
    rules_raise_level(*state, 12);
    assert_int_equal(set_zone(*state, AT(48, 0), 3), 0);
    expect_read(*state, TUESDAY, AT(27, 0));
}

static void a_day_has_few_changes_of_zone(void **state)
{
    for (int i = 0; i <= 20; i++) {
        assert_int_equal(set_zone(*state, AT(12, i), 4), i < 20 ? 0 : RULE_ROW_FULL);
    }
    assert_int_equal(set_zone(*state, AT(36, 0), 4), 0);
}

/* ---- written works ---- */

static void add_work(struct rules_fixture *f, Zhurnal__V1__WorkKind kind, uint32_t marks)
{
    rules_hold_lesson(f, LESSON, TUESDAY, 1);
    struct school_draft *draft = begin(f, TUESDAY);
    Zhurnal__V1__WorkSet *work = DRAFT_ADD(draft, work_set, WORK_SET);
    work->work = WORK;
    work->lesson = LESSON;
    work->work_kind = kind;
    work->marks = marks;
    assert_int_equal(rules_end(f), 0);
}

static Zhurnal__V1__MarkSet *add_work_mark(struct rules_fixture *f, uint64_t pupil)
{
    Zhurnal__V1__MarkSet *set = rules_add_mark(begin(f, TUESDAY), pupil, 4);
    set->given_for_case = ZHURNAL__V1__MARK_SET__GIVEN_FOR_WORK;
    set->work = WORK;
    return set;
}

static void add_checked(struct rules_fixture *f, uint32_t finished_day)
{
    struct school_draft *draft = begin(f, TUESDAY);
    Zhurnal__V1__WrittenWorkChecked *checked =
        DRAFT_ADD(draft, written_work_checked, WRITTEN_WORK_CHECKED);
    checked->work = WORK;
    checked->finished_day = finished_day;
}

/* R45, and worked case 2: a test on Tuesday, checked on Thursday at 19:40. */
static void a_written_works_marks_are_due_when_it_is_checked(void **state)
{
    struct rules_fixture *f = *state;
    add_work(f, ZHURNAL__V1__WORK_KIND__WORK_KIND_TEST, 1);
    add_checked(f, NEXT_FRIDAY);
    assert_int_equal(rules_end_at(f, THURSDAY, AT(19, 39)), RULE_IN_FUTURE);
    add_checked(f, MONDAY);
    assert_int_equal(rules_end(f), RULE_BEFORE_LESSON);
    add_checked(f, THURSDAY);
    assert_int_equal(end_at(f, THURSDAY, AT(19, 40)), IN_TIME(NA));
    add_work_mark(f, ANNA);
    assert_int_equal(end_at(f, THURSDAY, AT(24, 0) - 1), IN_TIME(ON_TIME));
    add_work_mark(f, BORIS);
    assert_int_equal(end_at(f, NEXT_FRIDAY, 0), IN_TIME(LATE));
}

static void a_work_is_set_and_checked_once(void **state)
{
    struct rules_fixture *f = *state;
    add_work(f, ZHURNAL__V1__WORK_KIND__WORK_KIND_TEST, 1);
    uint64_t first = f->ledger.last;
    for (uint32_t marks = 1; marks <= 3; marks += 2) {
        Zhurnal__V1__WorkSet *work = DRAFT_ADD(begin(f, TUESDAY), work_set, WORK_SET);
        work->work = marks == 1 ? WORK : WORK + 1;
        work->lesson = LESSON;
        work->marks = marks;
        assert_int_equal(rules_end(f), marks == 1 ? RULE_STANDS_ALREADY : RULE_MARKS_TOO_MANY);
        assert_int_equal(f->verdict.first_index, marks == 1 ? first : 0);
    }
    add_checked(f, TUESDAY);
    f->ledger.draft->events[0]->written_work_checked->work = WORK + 1;
    assert_int_equal(rules_end(f), RULE_WORK_UNKNOWN);
    add_checked(f, TUESDAY);
    assert_int_equal(rules_end(f), 0);
    add_checked(f, TUESDAY);
    assert_int_equal(rules_end(f), RULE_STANDS_ALREADY);
}

static void until_a_work_is_checked_its_marks_are_on_time(void **state)
{
    struct rules_fixture *f = *state;
    add_work(f, ZHURNAL__V1__WORK_KIND__WORK_KIND_TEST, 1);
    add_work_mark(f, ANNA);
    assert_int_equal(end_at(f, NEXT_FRIDAY, AT(15, 0)), IN_TIME(ON_TIME));
}

static void an_answer_has_a_lesson_marks_limits(void **state)
{
    struct rules_fixture *f = *state;
    add_work(f, ZHURNAL__V1__WORK_KIND__WORK_KIND_ANSWER, 1);
    add_work_mark(f, ANNA);
    assert_int_equal(end_at(f, TUESDAY, AT(24, 0) - 1), IN_TIME(ON_TIME));
    add_work_mark(f, BORIS);
    assert_int_equal(end_at(f, WEDNESDAY, 0), IN_TIME(GRACE));
    add_work_mark(f, VERA);
    assert_int_equal(end_at(f, WEDNESDAY, AT(12, 0)), IN_TIME(LATE));
}

/* R46: one for its content, and one for its spelling. */
static void a_composition_has_two_marks(void **state)
{
    struct rules_fixture *f = *state;
    add_work(f, ZHURNAL__V1__WORK_KIND__WORK_KIND_COMPOSITION, 2);
    add_work_mark(f, ANNA);
    assert_int_equal(rules_end(f), 0);
    add_work_mark(f, ANNA)->slot = 2;
    assert_int_equal(rules_end(f), 0);
    add_work_mark(f, ANNA)->slot = 3;
    assert_int_equal(rules_end(f), RULE_MARKS_TOO_MANY);
}

/* ---- nobody is late before he could write ---- */

static void add_substitution(struct rules_fixture *f, uint32_t day)
{
    rules_substitute(rules_begin(f, DEPUTY, ROLE(DEPUTY), day), TEACHER, OTHER_TEACHER, day);
}

/* Worked case 5, and a substitution that is dated back. To correct it extends nothing. */
static void a_substitutes_limits_run_from_when_he_was_named(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    add_substitution(f, MONDAY);
    assert_int_equal(rules_end_at(f, WEDNESDAY, AT(8, 25)), 0);
    struct rules_event named = rules_event(f, 1);
    add_substitution(f, MONDAY);
    f->ledger.draft->events[0]->substitution_set->to_day = TUESDAY;
    rules_replace(f->ledger.draft, &named, NO_REASON);
    assert_int_equal(rules_end_at(f, THURSDAY, AT(9, 0)), 0);
    rules_add_mark(rules_begin(f, OTHER_TEACHER, ROLE(SUBSTITUTE), MONDAY), ANNA, 4);
    assert_int_equal(end_at(f, THURSDAY, AT(12, 0) - 1), IN_TIME(EXTENDED));
    rules_add_mark(rules_begin(f, OTHER_TEACHER, ROLE(SUBSTITUTE), MONDAY), BORIS, 4);
    assert_int_equal(rules_end_at(f, THURSDAY, AT(12, 0)), RULE_RIGHT_ENDED);
}

/* Level 1 took a work of any day. A substitute's right ends with the time for checking it, which
 * here lies beyond the last day that exists. */
static void the_time_for_checking_may_end_after_the_year_9999(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, TUESDAY, 1);
    Zhurnal__V1__WorkSet *work = DRAFT_ADD(begin(f, 99991230), work_set, WORK_SET);
    work->work = WORK;
    work->lesson = LESSON;
    work->work_kind = ZHURNAL__V1__WORK_KIND__WORK_KIND_TEST;
    assert_int_equal(rules_end(f), 0);
    rules_raise_level(f, JOURNAL_LEVEL_MAX);
    add_substitution(f, TUESDAY);
    assert_int_equal(rules_end(f), 0);
    struct school_draft *draft = rules_begin(f, OTHER_TEACHER, ROLE(SUBSTITUTE), TUESDAY);
    Zhurnal__V1__WrittenWorkChecked *checked =
        DRAFT_ADD(draft, written_work_checked, WRITTEN_WORK_CHECKED);
    checked->work = WORK;
    checked->finished_day = 20261224;
    assert_int_equal(rules_end_at(f, checked->finished_day, AT(9, 0)), 0);
}

static void enrol(struct rules_fixture *f, uint32_t day)
{
    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), day);
    Zhurnal__V1__PersonRegistered *person = DRAFT_ADD(draft, person_registered, PERSON_REGISTERED);
    person->person = NEW_PUPIL;
    person->surname_part = draft_part(draft, NEW_PUPIL, ZHURNAL__V1__BASIS__BASIS_LAW, "Тутаева");
    Zhurnal__V1__PupilEnrolled *enrolled = DRAFT_ADD(draft, pupil_enrolled, PUPIL_ENROLLED);
    enrolled->pupil = NEW_PUPIL;
    enrolled->class_id = CLASS;
    enrolled->order_number = draft_text(draft, "31 от 25.11.2026");
}

static void marks_of_a_pupil_enrolled_late_are_not_late(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    enrol(f, MONDAY);
    assert_int_equal(rules_end_at(f, WEDNESDAY, AT(15, 0)), 0);
    rules_add_mark(begin(f, MONDAY), ANNA, 4);
    assert_int_equal(end_at(f, THURSDAY, AT(12, 0) - 1001), IN_TIME(LATE));
    rules_add_mark(begin(f, MONDAY), NEW_PUPIL, 4);
    assert_int_equal(end_at(f, THURSDAY, AT(12, 0) - 1), IN_TIME(EXTENDED));
}

static struct school_draft *assign(struct rules_fixture *f, uint32_t to_day)
{
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY);
    rules_assign(draft, OTHER_TEACHER, PAGE, MONDAY)->to_day = to_day;
    return draft;
}

static void a_corrected_assignment_extends_nothing(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    assign(f, 0);
    assert_int_equal(rules_end(f), 0);
    struct rules_event assigned = rules_event(f, 1);
    rules_replace(assign(f, NEXT_FRIDAY), &assigned, NO_REASON);
    assert_int_equal(rules_end_at(f, WEDNESDAY, AT(8, 0)), 0);
    rules_add_mark(rules_begin(f, OTHER_TEACHER, ROLE(SUBJECT_TEACHER), MONDAY), ANNA, 4);
    assert_int_equal(end_at(f, WEDNESDAY, AT(9, 0)), IN_TIME(LATE));
}

/* ---- what the school itself says ---- */

static Zhurnal__V1__DeadlineExtended *extend(
    struct rules_fixture *f, uint32_t from_day, uint32_t to_day, uint32_t due_day)
{
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), from_day);
    Zhurnal__V1__DeadlineExtended *extended =
        DRAFT_ADD(draft, deadline_extended, DEADLINE_EXTENDED);
    extended->from_day = from_day;
    extended->to_day = to_day;
    extended->due_day = due_day;
    extended->reason_part =
        draft_part(draft, DEPUTY, ZHURNAL__V1__BASIS__BASIS_SERVICE, "Нет связи с 13:00 до 16:00");
    return extended;
}

/* Worked case 9: the midnight that ends Monday belongs to Monday, noon of Tuesday does not. */
static void an_outage_moves_the_limits_of_its_days(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    extend(f, MONDAY, MONDAY, TUESDAY);
    assert_int_equal(rules_end_at(f, MONDAY, AT(16, 5)), 0);
    rules_add_mark(begin(f, MONDAY), ANNA, 4);
    assert_int_equal(end_at(f, MONDAY, AT(24, 0) - 1), IN_TIME(ON_TIME));
    DRAFT_ADD(begin(f, MONDAY), attendance_taken, ATTENDANCE_TAKEN);
    f->ledger.draft->events[0]->attendance_taken->lesson = LESSON;
    assert_int_equal(end_at(f, TUESDAY, AT(9, 0)), IN_TIME(EXTENDED)); /* And not GRACE. */
    rules_add_mark(begin(f, MONDAY), BORIS, 4);
    assert_int_equal(end_at(f, TUESDAY, AT(24, 0) - 1), IN_TIME(EXTENDED));
    rules_add_mark(begin(f, MONDAY), VERA, 4);
    assert_int_equal(end_at(f, WEDNESDAY, 0), IN_TIME(LATE));
}

static void an_extension_may_be_for_one_teacher(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    extend(f, TUESDAY, TUESDAY, WEDNESDAY)->teacher = OTHER_TEACHER;
    assert_int_equal(rules_end(f), 0);
    rules_add_mark(begin(f, MONDAY), ANNA, 4);
    assert_int_equal(end_at(f, WEDNESDAY, AT(9, 0)), IN_TIME(LATE));
    extend(f, TUESDAY, TUESDAY, WEDNESDAY)->teacher = TEACHER;
    assert_int_equal(rules_end(f), 0);
    rules_add_mark(begin(f, MONDAY), BORIS, 4);
    assert_int_equal(end_at(f, WEDNESDAY, AT(24, 0) - 1), IN_TIME(EXTENDED));
}

/* Monday's lesson is late from noon of Tuesday on, whatever is extended for other days, for another
 * page, or was taken back. */
static void an_extension_is_for_its_days_and_its_page(void **state)
{
    struct rules_fixture *f = *state;
    const struct {
        uint32_t day;
        uint64_t page;
    } others[] = {{SUNDAY, 0}, {WEDNESDAY, 0}, {TUESDAY, OTHER_PAGE}, {TUESDAY, PAGE}};
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    for (size_t i = 0; i < sizeof others / sizeof *others; i++) {
        extend(f, others[i].day, others[i].day, NEXT_FRIDAY)->page = others[i].page;
        assert_int_equal(rules_end(f), 0);
    }
    struct rules_event last = rules_event(f, 1);
    rules_void(rules_begin(f, DEPUTY, ROLE(DEPUTY), TUESDAY), &last, NO_REASON);
    assert_int_equal(rules_end(f), 0);
    rules_add_mark(begin(f, MONDAY), ANNA, 4);
    assert_int_equal(end_at(f, TUESDAY, AT(12, 0)), IN_TIME(LATE));
    extend(f, MONDAY, WEDNESDAY, WEDNESDAY)->page = PAGE;
    assert_int_equal(rules_end(f), 0);
    rules_add_mark(begin(f, MONDAY), BORIS, 4);
    assert_int_equal(end_at(f, WEDNESDAY, AT(24, 0) - 1), IN_TIME(EXTENDED));
}

static Zhurnal__V1__PolicyAdopted *adopt(struct rules_fixture *f, uint32_t day)
{
    struct school_draft *draft = rules_begin(f, HEAD, ROLE(HEAD), day);
    Zhurnal__V1__PolicyAdopted *policy = DRAFT_ADD(draft, policy_adopted, POLICY_ADOPTED);
    policy->order_number = draft_text(draft, "45 от 20.11.2026");
    return policy;
}

/* The policy of the latest day holds, whichever was recorded last; one that was voided never does.
 */
static void a_lesson_has_one_policy(void **state)
{
    static const struct {
        uint32_t day, next_day_minutes;
    } policies[] = {{WEDNESDAY, 600}, {TUESDAY, 660}, {WEDNESDAY, 540}};
    struct rules_fixture *f = *state;
    rules_wait_until(f, MONDAY, AT(8, 0));
    for (size_t i = 0; i < sizeof policies / sizeof *policies; i++) {
        adopt(f, policies[i].day)->next_day_minutes = policies[i].next_day_minutes;
        assert_int_equal(rules_end(f), 0);
    }
    struct rules_event last = rules_event(f, 1);
    rules_void(rules_begin(f, HEAD, ROLE(HEAD), WEDNESDAY), &last, NO_REASON);
    assert_int_equal(rules_end(f), 0);
    rules_hold_lesson(f, LESSON, WEDNESDAY, 1);
    add_homework(f, WEDNESDAY);
    assert_int_equal(end_at(f, THURSDAY, AT(10, 0) - 1), IN_TIME(ON_TIME));
    add_homework(f, WEDNESDAY);
    assert_int_equal(end_at(f, THURSDAY, AT(10, 0)), IN_TIME(LATE));
}

/* A Friday's homework is due at noon of Monday, in a week of five days. */
static void the_next_day_may_be_the_next_school_day(void **state)
{
    struct rules_fixture *f = *state;
    adopt(f, FRIDAY)->next_school_day = true;
    assert_int_equal(rules_end_at(f, FRIDAY, AT(8, 0)), 0);
    rules_hold_lesson(f, LESSON, FRIDAY, 1);
    add_homework(f, FRIDAY);
    assert_int_equal(end_at(f, MONDAY, AT(12, 0) - 1), IN_TIME(ON_TIME));
    add_homework(f, FRIDAY);
    assert_int_equal(end_at(f, MONDAY, AT(12, 0)), IN_TIME(LATE));
}

static void set_day(struct rules_fixture *f, uint32_t day, uint32_t as_weekday, uint64_t class_id)
{
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), day);
    Zhurnal__V1__CalendarDaySet *set = DRAFT_ADD(draft, calendar_day_set, CALENDAR_DAY_SET);
    set->as_weekday = as_weekday;
    set->no_lessons = as_weekday == 0;
    if (class_id != 0) {
        set->class_ids = draft_alloc(draft, sizeof *set->class_ids);
        set->class_ids[set->n_class_ids++] = class_id;
    }
    assert_int_equal(rules_end(f), 0);
}

/* Monday is a holiday, and on Tuesday one class is in quarantine. The Saturday after it has
 * lessons. Next year's weeks have six days. */
static void the_next_school_day_follows_the_calendar(void **state)
{
    enum { NEXT_SATURDAY = 20261128, NEXT_YEAR = 5000 };
    struct rules_fixture *f = *state;
    adopt(f, FRIDAY)->next_school_day = true;
    assert_int_equal(rules_end_at(f, FRIDAY, AT(8, 0)), 0);
    Zhurnal__V1__SchoolYearOpened *year = DRAFT_ADD(
        rules_begin(f, DEPUTY, ROLE(DEPUTY), FRIDAY), school_year_opened, SCHOOL_YEAR_OPENED);
    year->year = NEXT_YEAR;
    year->first_day = 20270901;
    year->last_day = 20280525;
    year->week_days = 6;
    assert_int_equal(rules_end(f), 0);
    set_day(f, MONDAY, 0, 0);
    set_day(f, TUESDAY, 0, CLASS);
    set_day(f, NEXT_SATURDAY, 1, 0);
    rules_hold_lesson(f, LESSON, FRIDAY, 1);
    add_homework(f, FRIDAY);
    assert_int_equal(end_at(f, TUESDAY, AT(12, 0) - 1), IN_TIME(ON_TIME));
    add_homework(f, FRIDAY);
    assert_int_equal(end_at(f, TUESDAY, AT(12, 0)), IN_TIME(LATE));
    rules_hold_lesson(f, LESSON + 1, NEXT_FRIDAY, 1);
    for (int i = 1; i >= 0; i--) {
        add_homework(f, NEXT_FRIDAY);
        f->ledger.draft->events[0]->homework_set->lesson = LESSON + 1;
        assert_int_equal(
            end_at(f, NEXT_SATURDAY, AT(12, 0) - i), i == 1 ? IN_TIME(ON_TIME) : IN_TIME(LATE));
    }
}

/* Of two policies of one day the later one holds. What is not late by a longer limit is taken. */
static void a_school_may_refuse_what_is_days_late(void **state)
{
    struct rules_fixture *f = *state;
    for (uint32_t days = 1; days <= 2; days++) {
        adopt(f, MONDAY)->refuse_after_days = days;
        assert_int_equal(rules_end_at(f, MONDAY, AT(8, days)), 0);
    }
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    rules_add_mark(begin(f, MONDAY), ANNA, 4);
    assert_int_equal(end_at(f, WEDNESDAY, AT(24, 0) - 1), IN_TIME(LATE));
    rules_add_mark(begin(f, MONDAY), BORIS, 4);
    assert_int_equal(rules_end_at(f, THURSDAY, 0), RULE_TOO_LATE);
    extend(f, TUESDAY, TUESDAY, THURSDAY);
    assert_int_equal(rules_end(f), 0);
    rules_add_mark(begin(f, MONDAY), BORIS, 4);
    assert_int_equal(end_at(f, THURSDAY, AT(9, 0)), IN_TIME(EXTENDED));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(homework_is_due_at_noon_of_the_next_day),
        TEST(a_topic_is_due_at_noon_of_the_next_day),
        TEST(a_roll_call_is_due_on_the_lessons_day),
        TEST(the_schools_own_offset_moves_its_noon),
        TEST(an_offset_holds_from_its_first_millisecond),
        TEST(a_new_zone_reopens_neither_a_limit_nor_a_day),
        cmocka_unit_test_setup_teardown(
            until_level_11_a_new_zone_reopens_both, rules_set_up_at_level_4, rules_tear_down),
        TEST(a_day_has_few_changes_of_zone),
        TEST(a_written_works_marks_are_due_when_it_is_checked),
        TEST(a_work_is_set_and_checked_once),
        TEST(until_a_work_is_checked_its_marks_are_on_time),
        TEST(an_answer_has_a_lesson_marks_limits),
        TEST(a_composition_has_two_marks),
        TEST(a_substitutes_limits_run_from_when_he_was_named),
        cmocka_unit_test_setup_teardown(the_time_for_checking_may_end_after_the_year_9999,
            rules_set_up_whole_at_level_1, rules_tear_down),
        TEST(marks_of_a_pupil_enrolled_late_are_not_late),
        TEST(a_corrected_assignment_extends_nothing),
        TEST(an_outage_moves_the_limits_of_its_days),
        TEST(an_extension_may_be_for_one_teacher),
        TEST(an_extension_is_for_its_days_and_its_page),
        TEST(a_lesson_has_one_policy),
        TEST(the_next_day_may_be_the_next_school_day),
        TEST(the_next_school_day_follows_the_calendar),
        TEST(a_school_may_refuse_what_is_days_late),
    };
    return cmocka_run_group_tests_name("journal/rules/deadlines", tests, NULL, NULL);
}
