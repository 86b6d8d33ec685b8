/* What stands in the journal is never erased: who may correct or void it, until when without a
 * reason, and what a correction keeps. */
#include "proto/short_names.h"
#include "tests/lib/rules_fixture.h"
#include "tests/lib/test.h"

#define IN_TIME(name) ZHURNAL__V1__TIMELINESS__TIMELINESS_##name
#define REASON(name)  ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_##name

#define NO_REASON     REASON(UNSPECIFIED)

enum { NEW_TEACHER = OTHER_TEACHER, WORK = LESSON + 1 };

static struct school_draft *begin(struct rules_fixture *f)
{
    return rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
}

/* ANNA's mark for LESSON, by TEACHER. */
static struct rules_event set_mark(struct rules_fixture *f, uint32_t number)
{
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    rules_add_mark(begin(f), ANNA, number);
    assert_int_equal(rules_end(f), 0);
    return rules_event(f, 1);
}

static struct school_draft *begin_correction(struct rules_fixture *f,
    const struct rules_event *event, uint32_t number, Zhurnal__V1__CorrectionReason reason)
{
    struct school_draft *draft = begin(f);
    rules_add_mark(draft, ANNA, number);
    rules_replace(draft, event, reason);
    return draft;
}

static void hand_over_the_page(struct rules_fixture *f, uint32_t day)
{
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), day);
    Zhurnal__V1__TeachingEnded *ended = DRAFT_ADD(draft, teaching_ended, TEACHING_ENDED);
    ended->teacher = TEACHER;
    ended->page = PAGE;
    ended->last_day = MONDAY;
    rules_assign(draft, NEW_TEACHER, PAGE, day);
    assert_int_equal(rules_end_at(f, day, AT(8, 0)), 0);
}

/* R14, and worked case 3: a slip needs no reason until the limit has passed. */
static void after_the_limit_a_correction_needs_a_reason(void **state)
{
    struct rules_fixture *f = *state;
    struct rules_event first = set_mark(f, 3);
    begin_correction(f, &first, 4, NO_REASON);
    assert_int_equal(rules_end_at(f, TUESDAY, AT(12, 0) - 1), 0);
    assert_int_equal(f->verdict.events[0].timeliness, IN_TIME(NA));
    assert_int_equal(f->verdict.events[0].due_at_ms, 0);
    struct rules_event second = rules_event(f, 1);
    begin_correction(f, &second, 5, NO_REASON);
    assert_int_equal(rules_end_at(f, TUESDAY, AT(12, 0)), RULE_REASON_MISSING);
    begin_correction(f, &second, 5, REASON(REASSESSED));
    assert_int_equal(rules_end(f), 0);
}

/* Worked case 4. */
static void the_second_of_two_corrections_is_stale(void **state)
{
    struct rules_fixture *f = *state;
    struct rules_event first = set_mark(f, 3);
    begin_correction(f, &first, 4, NO_REASON);
    assert_int_equal(rules_end(f), 0);
    begin_correction(f, &first, 5, NO_REASON);
    assert_int_equal(rules_end(f), RULE_STALE);
    assert_int_equal(verdict_grpc_code(&f->verdict), 10); /* ABORTED */
}

static void a_correction_names_what_stands(void **state)
{
    struct rules_fixture *f = *state;
    struct rules_event first = set_mark(f, 3);
    struct rules_event unknown = first;
    unknown.entry_id[15] ^= 1;
    begin_correction(f, &unknown, 4, NO_REASON);
    assert_int_equal(rules_end(f), RULE_EVENT_UNKNOWN);
    struct rules_event beyond = first;
    beyond.number = 2;
    begin_correction(f, &beyond, 4, NO_REASON);
    assert_int_equal(rules_end(f), RULE_EVENT_UNKNOWN);
}

static void a_correction_keeps_pupil_day_and_kind(void **state)
{
    struct rules_fixture *f = *state;
    struct rules_event first = set_mark(f, 3);
    struct school_draft *draft = begin(f);
    rules_add_mark(draft, BORIS, 4);
    rules_replace(draft, &first, NO_REASON);
    assert_int_equal(rules_end(f), RULE_OTHER_KEY);
    draft = begin(f);
    Zhurnal__V1__NoteAdded *note = DRAFT_ADD(draft, note_added, NOTE_ADDED);
    note->lesson = LESSON;
    note->text = draft_text(draft, "Дистанционно");
    rules_replace(draft, &first, NO_REASON);
    assert_int_equal(rules_end(f), RULE_OTHER_KEY);
    draft = begin_correction(f, &first, 4, NO_REASON);
    draft->events[0]->day = TUESDAY;
    assert_int_equal(rules_end(f), RULE_OTHER_KEY);
}

/* TEACHER wrote the event. */
static enum rule correct_as_new_teacher(struct rules_fixture *f, const struct rules_event *event,
    uint64_t on_behalf_of, Zhurnal__V1__CorrectionReason reason)
{
    struct school_draft *draft = begin_correction(f, event, 4, reason);
    draft_set_actor(draft, NEW_TEACHER, ROLE(SUBJECT_TEACHER));
    draft->actor.on_behalf_of = on_behalf_of;
    return rules_end(f);
}

/* R39 */
static void the_pages_teacher_corrects_what_others_wrote(void **state)
{
    struct rules_fixture *f = *state;
    struct rules_event first = set_mark(f, 3);
    hand_over_the_page(f, TUESDAY);
    assert_int_equal(correct_as_new_teacher(f, &first, 0, NO_REASON), RULE_REASON_MISSING);
    assert_int_equal(correct_as_new_teacher(f, &first, DEPUTY, REASON(SLIP)), RULE_NOT_AUTHOR);
    assert_int_equal(correct_as_new_teacher(f, &first, 0, REASON(SLIP)), 0);
}

static void until_level_8_the_author_had_to_be_named(void **state)
{
    struct rules_fixture *f = *state;
    struct rules_event first = set_mark(f, 3);
    hand_over_the_page(f, TUESDAY);
    assert_int_equal(correct_as_new_teacher(f, &first, 0, REASON(SLIP)), RULE_NOT_AUTHOR);
    assert_int_equal(correct_as_new_teacher(f, &first, TEACHER, NO_REASON), RULE_REASON_MISSING);
    assert_int_equal(correct_as_new_teacher(f, &first, TEACHER, REASON(SLIP)), 0);
}

static void write_lesson_as_other_teacher(struct rules_fixture *f)
{
    struct school_draft *draft = rules_begin(f, OTHER_TEACHER, ROLE(SUBJECT_TEACHER), WEDNESDAY);
    Zhurnal__V1__LessonHeld *held = DRAFT_ADD(draft, lesson_held, LESSON_HELD);
    held->page = PAGE;
    held->lesson = LESSON;
    held->slot = 1;
}

/* Assigns OTHER_TEACHER to PAGE until TUESDAY, and then corrects the first day. He goes on to write
 * on WEDNESDAY. */
static enum rule write_after_the_end(struct rules_fixture *f)
{
    rules_assign(rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY), OTHER_TEACHER, PAGE, MONDAY);
    assert_int_equal(rules_end_at(f, MONDAY, AT(8, 0)), 0);
    struct rules_event assigned = rules_event(f, 1);
    Zhurnal__V1__TeachingEnded *ended =
        DRAFT_ADD(rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY), teaching_ended, TEACHING_ENDED);
    ended->teacher = OTHER_TEACHER;
    ended->page = PAGE;
    ended->last_day = TUESDAY;
    assert_int_equal(rules_end(f), 0);
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY);
    rules_assign(draft, OTHER_TEACHER, PAGE, MONDAY - 3);
    rules_replace(draft, &assigned, REASON(SLIP));
    assert_int_equal(rules_end(f), 0);
    write_lesson_as_other_teacher(f);
    return rules_end_at(f, WEDNESDAY, AT(9, 0));
}

static void a_corrected_assignment_does_not_begin_anew(void **state)
{
    assert_int_equal(write_after_the_end(*state), RULE_NOT_OWN_PAGE);
}

static void until_level_7_it_did(void **state)
{
    assert_int_equal(write_after_the_end(*state), 0);
}

/* Moved on the day on which he was enrolled. */
static void a_corrected_enrolment_does_not_undo_a_move(void **state)
{
    enum { PUPIL = 44 };
    struct rules_fixture *f = *state;
    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), MONDAY);
    Zhurnal__V1__PersonRegistered *registered =
        DRAFT_ADD(draft, person_registered, PERSON_REGISTERED);
    registered->person = PUPIL;
    Zhurnal__V1__PupilEnrolled *enrolled = DRAFT_ADD(draft, pupil_enrolled, PUPIL_ENROLLED);
    enrolled->pupil = PUPIL;
    enrolled->class_id = OTHER_CLASS;
    assert_int_equal(rules_end_at(f, MONDAY, AT(7, 0)), 0);
    struct rules_event first = rules_event(f, 2);
    rules_move_pupil(f, PUPIL, OTHER_CLASS, CLASS, MONDAY);
    draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), MONDAY);
    enrolled = DRAFT_ADD(draft, pupil_enrolled, PUPIL_ENROLLED);
    enrolled->pupil = PUPIL;
    enrolled->class_id = OTHER_CLASS;
    enrolled->order_number = draft_text(draft, "17-у");
    rules_replace(draft, &first, REASON(SLIP));
    assert_int_equal(rules_end(f), 0);
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    rules_add_mark(begin(f), PUPIL, 4);
    assert_int_equal(rules_end(f), 0);
}

/* A substitute has no say in what the page's teacher wrote. */
static void a_substitute_corrects_only_himself(void **state)
{
    struct rules_fixture *f = *state;
    struct rules_event first = set_mark(f, 3);
    rules_substitute(rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY), TEACHER, OTHER_TEACHER, MONDAY);
    assert_int_equal(rules_end(f), 0);
    struct school_draft *draft = begin_correction(f, &first, 4, REASON(SLIP));
    draft_set_actor(draft, OTHER_TEACHER, ROLE(SUBSTITUTE));
    draft->actor.on_behalf_of = TEACHER;
    assert_int_equal(rules_end(f), RULE_NOT_AUTHOR);
}

static void a_void_has_the_day_of_what_it_voids(void **state)
{
    struct rules_fixture *f = *state;
    struct rules_event first = set_mark(f, 3);
    rules_void(rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY - 1), &first, REASON(SLIP));
    assert_int_equal(rules_end(f), RULE_OTHER_DAY);
}

/* Edge fixture: a chain of 20 corrections. */
static void twenty_corrections_in_a_row_stand(void **state)
{
    struct rules_fixture *f = *state;
    struct rules_event last = set_mark(f, 3);
    for (uint32_t i = 0; i < 20; i++) {
        begin_correction(f, &last, 2 + i % 4, NO_REASON);
        assert_int_equal(rules_end(f), 0);
        last = rules_event(f, 1);
    }
}

static void a_voided_mark_may_be_set_anew(void **state)
{
    struct rules_fixture *f = *state;
    struct rules_event first = set_mark(f, 3);
    rules_void(begin(f), &first, NO_REASON);
    assert_int_equal(rules_end(f), 0);
    struct rules_event voided = rules_event(f, 1);
    rules_void(begin(f), &first, NO_REASON);
    assert_int_equal(rules_end(f), RULE_STALE);
    rules_void(begin(f), &voided, NO_REASON);
    assert_int_equal(rules_end(f), RULE_EVENT_UNKNOWN);
    rules_add_mark(begin(f), ANNA, 4);
    assert_int_equal(rules_end(f), 0);
}

static void a_voided_lesson_takes_its_marks_along(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    struct rules_event lesson = rules_event(f, 1);
    rules_add_mark(begin(f), ANNA, 3);
    assert_int_equal(rules_end(f), 0);
    struct rules_event mark = rules_event(f, 1);
    rules_void(begin(f), &lesson, NO_REASON);
    assert_int_equal(rules_end(f), 0);
    begin_correction(f, &mark, 4, NO_REASON);
    assert_int_equal(rules_end(f), RULE_STALE);
    rules_hold_lesson(f, LESSON + 1, MONDAY, 1);
}

static void unlock(struct rules_fixture *f, uint32_t day)
{
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), day);
    Zhurnal__V1__UnlockGranted *granted = DRAFT_ADD(draft, unlock_granted, UNLOCK_GRANTED);
    granted->page = PAGE;
    granted->period = QUARTER;
    granted->to_day = day;
    granted->reason_part =
        draft_part(draft, DEPUTY, ZHURNAL__V1__BASIS__BASIS_SERVICE, "Урок записан дважды");
    assert_int_equal(rules_end(f), 0);
}

static void a_lesson_with_marks_of_others_stays(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    struct rules_event lesson = rules_event(f, 1);
    hand_over_the_page(f, TUESDAY);
    rules_add_mark(rules_begin(f, NEW_TEACHER, ROLE(SUBJECT_TEACHER), MONDAY), ANNA, 3);
    assert_int_equal(rules_end(f), 0);
    rules_void(begin(f), &lesson, REASON(SLIP));
    assert_int_equal(rules_end(f), RULE_REFERRED_TO);
    unlock(f, TUESDAY);
    struct rules_event granted = rules_event(f, 1);
    rules_void(rules_begin(f, DEPUTY, ROLE(DEPUTY), TUESDAY), &granted, REASON(SLIP));
    assert_int_equal(rules_end(f), 0);
    rules_void(begin(f), &lesson, REASON(SLIP));
    assert_int_equal(rules_end(f), RULE_REFERRED_TO);
    unlock(f, TUESDAY);
    rules_void(begin(f), &lesson, REASON(SLIP));
    assert_int_equal(rules_end(f), 0);
}

/* R39: who held the page on that day writes until the limit, and who holds it now also later. */
static void a_page_passes_from_hand_to_hand(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    hand_over_the_page(f, TUESDAY);
    rules_add_mark(begin(f), ANNA, 3);
    assert_int_equal(rules_end_at(f, TUESDAY, AT(12, 0) - 1), 0);
    rules_add_mark(begin(f), BORIS, 3);
    assert_int_equal(rules_end_at(f, TUESDAY, AT(12, 0)), RULE_RIGHT_ENDED);
    rules_add_mark(rules_begin(f, NEW_TEACHER, ROLE(SUBJECT_TEACHER), MONDAY), BORIS, 3);
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(f->verdict.events[0].timeliness, IN_TIME(LATE));
}

/* The marks are of the same author as the lesson, so both go on his behalf. */
static void a_new_teacher_voids_a_lesson_with_its_marks(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    struct rules_event lesson = rules_event(f, 1);
    rules_add_mark(begin(f), ANNA, 3);
    assert_int_equal(rules_end(f), 0);
    hand_over_the_page(f, TUESDAY);
    struct school_draft *draft = rules_begin(f, NEW_TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
    draft->actor.on_behalf_of = TEACHER;
    rules_void(draft, &lesson, REASON(SLIP));
    assert_int_equal(rules_end(f), 0);
}

static void set_test(struct rules_fixture *f)
{
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    Zhurnal__V1__WorkSet *set = DRAFT_ADD(begin(f), work_set, WORK_SET);
    set->work = WORK;
    set->lesson = LESSON;
    set->work_kind = ZHURNAL__V1__WORK_KIND__WORK_KIND_TEST;
    assert_int_equal(rules_end(f), 0);
}

/* One event of each kind that a teacher records at a lesson. */
static void record_all_of_a_lesson(struct rules_fixture *f)
{
    set_test(f);
    struct school_draft *draft = begin(f);
    rules_add_mark(draft, ANNA, 3);
    Zhurnal__V1__WrittenWorkChecked *checked =
        DRAFT_ADD(draft, written_work_checked, WRITTEN_WORK_CHECKED);
    checked->work = WORK;
    checked->finished_day = MONDAY;
    Zhurnal__V1__AttendanceTaken *taken = DRAFT_ADD(draft, attendance_taken, ATTENDANCE_TAKEN);
    taken->lesson = LESSON;
    Zhurnal__V1__HomeworkSet *homework = DRAFT_ADD(draft, homework_set, HOMEWORK_SET);
    homework->lesson = LESSON;
    homework->text = draft_text(draft, "№ 412");
    Zhurnal__V1__NoteAdded *note = DRAFT_ADD(draft, note_added, NOTE_ADDED);
    note->lesson = LESSON;
    note->text = draft_text(draft, "Дистанционно");
    Zhurnal__V1__CommentAdded *comment = DRAFT_ADD(draft, comment_added, COMMENT_ADDED);
    comment->lesson = LESSON;
    comment->pupil = ANNA;
    comment->text_part = draft_part(draft, ANNA, ZHURNAL__V1__BASIS__BASIS_SERVICE, "Молодец");
    assert_int_equal(rules_end(f), 0);
}

static void mark_test(struct rules_fixture *f, uint64_t teacher, uint64_t pupil)
{
    Zhurnal__V1__MarkSet *mark =
        rules_add_mark(rules_begin(f, teacher, ROLE(SUBJECT_TEACHER), MONDAY), pupil, 3);
    mark->given_for_case = ZHURNAL__V1__MARK_SET__GIVEN_FOR_WORK;
    mark->work = WORK;
    assert_int_equal(rules_end(f), 0);
}

static enum rule void_as(struct rules_fixture *f, uint64_t teacher, const struct rules_event *event,
    Zhurnal__V1__CorrectionReason reason)
{
    rules_void(rules_begin(f, teacher, ROLE(SUBJECT_TEACHER), MONDAY), event, reason);
    return rules_end(f);
}

/* Marks of others for the lesson itself do not hold it. */
static void a_work_with_marks_of_others_stays(void **state)
{
    struct rules_fixture *f = *state;
    set_test(f);
    struct rules_event work = rules_event(f, 1);
    rules_assign(rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY), NEW_TEACHER, PAGE, MONDAY);
    assert_int_equal(rules_end(f), 0);
    rules_add_mark(rules_begin(f, NEW_TEACHER, ROLE(SUBJECT_TEACHER), MONDAY), ANNA, 5);
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(void_as(f, TEACHER, &work, NO_REASON), 0);
    Zhurnal__V1__WorkSet *again = DRAFT_ADD(begin(f), work_set, WORK_SET);
    again->work = WORK;
    again->lesson = LESSON;
    assert_int_equal(rules_end(f), 0);
    work = rules_event(f, 1);
    mark_test(f, NEW_TEACHER, BORIS);
    assert_int_equal(void_as(f, TEACHER, &work, NO_REASON), RULE_REFERRED_TO);
}

/* Two teachers hold the page. */
static void a_void_is_validated_as_a_correction_is(void **state)
{
    enum { KINDS = 6 };
    struct rules_fixture *f = *state;
    record_all_of_a_lesson(f);
    struct rules_event event = rules_event(f, 1);
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY);
    rules_assign(draft, OTHER_TEACHER, PAGE, MONDAY);
    assert_int_equal(rules_end(f), 0);
    for (event.number = 1; event.number <= KINDS; event.number++) {
        assert_int_equal(void_as(f, OTHER_TEACHER, &event, NO_REASON), RULE_REASON_MISSING);
    }
    rules_wait_until(f, TUESDAY, AT(12, 0));
    for (event.number = 1; event.number <= KINDS; event.number++) {
        assert_int_equal(void_as(f, TEACHER, &event, NO_REASON), RULE_REASON_MISSING);
        assert_int_equal(void_as(f, TEACHER, &event, REASON(SLIP)), 0);
        assert_int_equal(f->verdict.events[0].timeliness, IN_TIME(NA));
    }
}

/* As it is set: the limit is the end of the day on which the checking ended. */
static void a_mark_of_a_test_is_voided_by_the_limit_of_the_test(void **state)
{
    struct rules_fixture *f = *state;
    set_test(f);
    for (uint64_t pupil = ANNA; pupil <= BORIS; pupil++) {
        Zhurnal__V1__MarkSet *mark = rules_add_mark(begin(f), pupil, 3);
        mark->given_for_case = ZHURNAL__V1__MARK_SET__GIVEN_FOR_WORK;
        mark->work = WORK;
        assert_int_equal(rules_end_at(f, TUESDAY, AT(pupil == ANNA ? 14 : 16, 0)), 0);
        struct rules_event event = rules_event(f, 1);
        rules_wait_until(f, pupil == ANNA ? TUESDAY : WEDNESDAY, AT(15, 0));
        assert_int_equal(
            void_as(f, TEACHER, &event, NO_REASON), pupil == ANNA ? 0 : RULE_REASON_MISSING);
    }
}

static void the_office_corrects_what_the_office_recorded(void **state)
{
    struct rules_fixture *f = *state;
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), TUESDAY);
    Zhurnal__V1__SubjectDefined *subject = DRAFT_ADD(draft, subject_defined, SUBJECT_DEFINED);
    subject->subject = LESSON;
    subject->name = draft_text(draft, "Химя");
    subject->scale = ZHURNAL__V1__SCALE__SCALE_FIVE;
    assert_int_equal(rules_end_at(f, TUESDAY, AT(9, 0)), 0);
    struct rules_event first = rules_event(f, 1);
    draft = rules_begin(f, HEAD, ROLE(HEAD), TUESDAY);
    subject = DRAFT_ADD(draft, subject_defined, SUBJECT_DEFINED);
    subject->subject = LESSON;
    subject->name = draft_text(draft, "Химия");
    subject->scale = ZHURNAL__V1__SCALE__SCALE_FIVE;
    rules_replace(draft, &first, NO_REASON);
    assert_int_equal(rules_end(f), 0);
    struct rules_event second = rules_event(f, 1);
    rules_void(rules_begin(f, SECRETARY, ROLE(SECRETARY), TUESDAY), &second, NO_REASON);
    assert_int_equal(rules_end(f), RULE_ROLE_MAY_NOT);
    rules_void(rules_begin(f, DEPUTY, ROLE(DEPUTY), TUESDAY), &second, NO_REASON);
    assert_int_equal(rules_end(f), 0);
}

static void a_head_does_not_undo_the_founder(void **state)
{
    struct rules_fixture *f = *state;
    struct school_draft *draft = ledger_begin(&f->ledger, TUESDAY);
    Zhurnal__V1__RoleRevoked *revoked = DRAFT_ADD(draft, role_revoked, ROLE_REVOKED);
    revoked->person = HEAD;
    revoked->role = ROLE(HEAD);
    revoked->last_day = TUESDAY;
    rules_wait_until(f, TUESDAY, AT(9, 0));
    assert_int_equal(rules_end_as(f, &ledger_founder), 0);
    struct rules_event dismissal = rules_event(f, 1);
    rules_void(rules_begin(f, HEAD, ROLE(HEAD), TUESDAY), &dismissal, NO_REASON);
    assert_int_equal(rules_end(f), RULE_FOUNDER_ONLY);
}

static enum rule void_by_head(
    struct rules_fixture *f, uint32_t day, const struct rules_event *event)
{
    rules_void(rules_begin(f, HEAD, ROLE(HEAD), day), event, NO_REASON);
    return rules_end(f);
}

/* Anything else of the office may be taken back for past days too. */
static void a_policy_that_was_in_force_stays(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, MONDAY, AT(9, 0));
    for (uint32_t day = TUESDAY; day <= WEDNESDAY; day++) {
        struct school_draft *draft = rules_begin(f, HEAD, ROLE(HEAD), day);
        Zhurnal__V1__PolicyAdopted *policy = DRAFT_ADD(draft, policy_adopted, POLICY_ADOPTED);
        policy->order_number = draft_text(draft, "45 от 20.11.2026");
        Zhurnal__V1__CalendarDaySet *holiday = DRAFT_ADD(draft, calendar_day_set, CALENDAR_DAY_SET);
        holiday->no_lessons = true;
        assert_int_equal(rules_end(f), 0);
        struct rules_event adopted = rules_event(f, 1);
        struct rules_event set = rules_event(f, 2);
        rules_wait_until(f, WEDNESDAY, AT(9, day == TUESDAY ? 0 : 30));
        assert_int_equal(void_by_head(f, day, &adopted), day == TUESDAY ? RULE_IN_PAST : 0);
        assert_int_equal(void_by_head(f, day, &set), 0);
    }
}

static void what_a_page_refers_to_is_not_voided(void **state)
{
    struct rules_fixture *f = *state;
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), TUESDAY);
    Zhurnal__V1__SubjectDefined *subject = DRAFT_ADD(draft, subject_defined, SUBJECT_DEFINED);
    subject->subject = LESSON;
    subject->name = draft_text(draft, "Химия");
    subject->scale = ZHURNAL__V1__SCALE__SCALE_FIVE;
    rules_open_page(draft, LESSON + 1, CLASS, LESSON);
    assert_int_equal(rules_end_at(f, TUESDAY, AT(9, 0)), 0);
    struct rules_event defined = rules_event(f, 1);
    struct rules_event opened = rules_event(f, 2);
    rules_void(rules_begin(f, DEPUTY, ROLE(DEPUTY), TUESDAY), &defined, NO_REASON);
    assert_int_equal(rules_end(f), RULE_REFERRED_TO);
    draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), TUESDAY);
    rules_void(draft, &opened, NO_REASON);
    rules_void(draft, &defined, NO_REASON);
    assert_int_equal(rules_end(f), 0);
}

static enum rule void_by_deputy(struct rules_fixture *f, const struct rules_event *event)
{
    rules_void(rules_begin(f, DEPUTY, ROLE(DEPUTY), TUESDAY), event, NO_REASON);
    return rules_end(f);
}

static struct rules_event open_year(struct rules_fixture *f, uint64_t id, uint32_t first_day)
{
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), TUESDAY);
    Zhurnal__V1__SchoolYearOpened *year = DRAFT_ADD(draft, school_year_opened, SCHOOL_YEAR_OPENED);
    year->year = id;
    year->first_day = first_day;
    year->last_day = first_day + 3;
    year->week_days = 5;
    assert_int_equal(rules_end(f), 0);
    return rules_event(f, 1);
}

static void a_year_with_a_period_is_not_voided(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, TUESDAY, AT(9, 0));
    struct rules_event empty = open_year(f, LESSON, 20270901);
    struct rules_event used = open_year(f, LESSON + 1, 20280901);
    rules_define_period(rules_begin(f, DEPUTY, ROLE(DEPUTY), TUESDAY), LESSON + 1,
        ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_YEAR, 20280901, 20280901)
        ->year = LESSON + 1;
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(void_by_deputy(f, &used), RULE_REFERRED_TO);
    assert_int_equal(void_by_deputy(f, &empty), 0);
}

/* Its teacher was voided, so that the lesson alone keeps it. */
static void a_page_with_a_lesson_is_not_voided(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, TUESDAY, AT(9, 0));
    for (uint64_t page = LESSON; page <= LESSON + 1; page++) {
        bool is_kept = page == LESSON;
        struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), TUESDAY);
        rules_open_page(draft, page, OTHER_CLASS, is_kept ? SUBJECT : OTHER_SUBJECT);
        rules_assign(draft, TEACHER, page, TUESDAY);
        assert_int_equal(rules_end(f), 0);
        struct rules_event of_page = rules_event(f, 1);
        struct rules_event of_teacher = rules_event(f, 2);
        draft = rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), TUESDAY);
        Zhurnal__V1__LessonHeld *held = DRAFT_ADD(draft, lesson_held, LESSON_HELD);
        held->lesson = page;
        held->page = page;
        held->slot = 1;
        assert_int_equal(rules_end(f), 0);
        struct rules_event lesson = rules_event(f, 1);
        if (!is_kept) {
            rules_void(rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), TUESDAY), &lesson, NO_REASON);
            assert_int_equal(rules_end(f), 0);
        }
        assert_int_equal(void_by_deputy(f, &of_teacher), 0);
        assert_int_equal(void_by_deputy(f, &of_page), is_kept ? RULE_REFERRED_TO : 0);
    }
}

static void a_person_who_was_somebody_is_not_voided(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, TUESDAY, AT(9, 0));
    for (uint64_t person = LESSON; person <= LESSON + 1; person++) {
        struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), TUESDAY);
        Zhurnal__V1__PersonRegistered *registered =
            DRAFT_ADD(draft, person_registered, PERSON_REGISTERED);
        registered->person = person;
        Zhurnal__V1__PersonUpdated *updated = DRAFT_ADD(draft, person_updated, PERSON_UPDATED);
        updated->person = person;
        assert_int_equal(rules_end(f), 0);
        struct rules_event event = rules_event(f, 1);
        if (person == LESSON) {
            rules_assign(rules_begin(f, DEPUTY, ROLE(DEPUTY), TUESDAY), person, PAGE, TUESDAY);
            assert_int_equal(rules_end(f), 0);
        }
        assert_int_equal(void_by_deputy(f, &event), person == LESSON ? RULE_REFERRED_TO : 0);
    }
}

static void a_plan_is_voided_by_its_teacher(void **state)
{
    struct rules_fixture *f = *state;
    struct school_draft *draft = begin(f);
    Zhurnal__V1__PlanSet *plan = DRAFT_ADD(draft, plan_set, PLAN_SET);
    plan->page = PAGE;
    plan->topics = draft_alloc(draft, sizeof(void *));
    plan->topics[plan->n_topics++] = draft_message(draft, &zhurnal__v1__plan_topic__descriptor);
    plan->topics[0]->number = 1;
    plan->topics[0]->topic = draft_text(draft, "Проценты");
    assert_int_equal(rules_end_at(f, MONDAY, AT(9, 0)), 0);
    struct rules_event event = rules_event(f, 1);
    assert_int_equal(void_as(f, OTHER_TEACHER, &event, NO_REASON), RULE_NOT_OWN_PAGE);
    assert_int_equal(void_as(f, TEACHER, &event, NO_REASON), 0);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(after_the_limit_a_correction_needs_a_reason),
        TEST(the_second_of_two_corrections_is_stale),
        TEST(a_correction_names_what_stands),
        TEST(a_correction_keeps_pupil_day_and_kind),
        TEST(the_pages_teacher_corrects_what_others_wrote),
        cmocka_unit_test_setup_teardown(
            until_level_8_the_author_had_to_be_named, rules_set_up_at_level_4, rules_tear_down),
        TEST(a_substitute_corrects_only_himself),
        TEST(a_corrected_assignment_does_not_begin_anew),
        cmocka_unit_test_setup_teardown(
            until_level_7_it_did, rules_set_up_at_level_4, rules_tear_down),
        TEST(a_corrected_enrolment_does_not_undo_a_move),
        TEST(a_void_has_the_day_of_what_it_voids),
        TEST(twenty_corrections_in_a_row_stand),
        TEST(a_voided_mark_may_be_set_anew),
        TEST(a_voided_lesson_takes_its_marks_along),
        TEST(a_lesson_with_marks_of_others_stays),
        TEST(a_new_teacher_voids_a_lesson_with_its_marks),
        TEST(a_page_passes_from_hand_to_hand),
        TEST(a_work_with_marks_of_others_stays),
        TEST(a_void_is_validated_as_a_correction_is),
        TEST(a_mark_of_a_test_is_voided_by_the_limit_of_the_test),
        TEST(the_office_corrects_what_the_office_recorded),
        TEST(a_head_does_not_undo_the_founder),
        TEST(a_policy_that_was_in_force_stays),
        TEST(what_a_page_refers_to_is_not_voided),
        TEST(a_year_with_a_period_is_not_voided),
        TEST(a_page_with_a_lesson_is_not_voided),
        TEST(a_person_who_was_somebody_is_not_voided),
        TEST(a_plan_is_voided_by_its_teacher),
    };
    return cmocka_run_group_tests_name("journal/rules/corrections", tests, NULL, NULL);
}
