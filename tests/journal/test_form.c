/* The form of a request: what is broken is refused before the log, and the field is named. */
#include "base/hex.h"
#include "journal/entry/form.h"
#include "tests/lib/ledger.h"
#include "tests/lib/test.h"

#include <stdlib.h>

enum { SCHOOL = 77, DAY = 20261123, TEACHER = 5, PUPIL = 701, OTHER = 702, LESSON = 601 };

struct fixture {
    struct school_draft draft;
    struct arena arena;
    struct submission submission;
    struct error err;
};

static int set_up(void **state)
{
    struct fixture *f = calloc(1, sizeof *f);
    assert_non_null(f);
    arena_init(&f->arena, SUBMISSION_ARENA_LIMIT);
    draft_begin(&f->draft, SCHOOL, 1795467600000, 1);
    draft_set_actor(&f->draft, TEACHER, ZHURNAL__V1__ROLE__ROLE_SUBJECT_TEACHER);
    f->draft.day = DAY;
    *state = f;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;
    arena_reset(&f->arena);
    free(f);
    return 0;
}

static Zhurnal__V1__MarkSet *add_mark(struct fixture *f)
{
    Zhurnal__V1__MarkSet *set = DRAFT_ADD(&f->draft, mark_set, MARK_SET);
    set->pupil = PUPIL;
    set->given_for_case = ZHURNAL__V1__MARK_SET__GIVEN_FOR_LESSON;
    set->lesson = LESSON;
    set->mark = draft_message(&f->draft, &zhurnal__v1__mark__descriptor);
    set->mark->mark_kind = ZHURNAL__V1__MARK_KIND__MARK_KIND_NUMBER;
    set->mark->number = 5;
    return set;
}

static uint32_t add_part(struct fixture *f, uint64_t subject)
{
    return draft_part(&f->draft, subject, ZHURNAL__V1__BASIS__BASIS_SERVICE, "Текст");
}

static int parse(struct fixture *f)
{
    struct school_entry entry = {0};
    draft_end(&f->draft, &entry);
    return submission_parse(entry.request, &f->arena, &f->submission, &f->err);
}

static void assert_taken(struct fixture *f)
{
    if (parse(f) != STATUS_OK) {
        fail_msg("%s", f->err.text);
    }
    assert_string_equal(f->submission.field, "");
}

static void assert_at_fault(struct fixture *f, const char *field)
{
    assert_int_equal(parse(f), STATUS_INVALID);
    assert_string_equal(f->submission.field, field);
    assert_memory_equal(f->err.text, field, strlen(field));
}

/* ---- the tests ---- */

static void an_event_of_a_school_has_a_day(void **state)
{
    struct fixture *f = *state;
    add_mark(f);
    assert_taken(f);
    add_mark(f);
    f->draft.events[1]->day = 0;
    assert_at_fault(f, "draft.events[2].day");
    f->draft.draft.school = 0;
    assert_taken(f);
}

static void an_id_is_not_0(void **state)
{
    struct fixture *f = *state;
    add_mark(f);
    Zhurnal__V1__MarkSet *set = add_mark(f);
    set->pupil = 0;
    assert_at_fault(f, "draft.events[2].mark_set.pupil");
    set->pupil = PUPIL;
    set->lesson = 0;
    assert_at_fault(f, "draft.events[2].mark_set.lesson");
    set->lesson = LESSON;
    f->draft.actor.person = 0;
    assert_at_fault(f, "draft.actor.person");
}

static void an_id_in_a_list_is_not_0(void **state)
{
    struct fixture *f = *state;
    static uint64_t pupils[] = {PUPIL, 0};
    Zhurnal__V1__HomeworkSet *set = DRAFT_ADD(&f->draft, homework_set, HOMEWORK_SET);
    set->lesson = LESSON;
    set->pupils = pupils;
    set->n_pupils = 2;
    assert_at_fault(f, "draft.events[1].homework_set.pupils[2]");
    set->n_pupils = 1;
    assert_taken(f);
}

static void an_id_may_be_0_where_the_contract_says_so(void **state)
{
    struct fixture *f = *state;
    Zhurnal__V1__SubstitutionSet *set = DRAFT_ADD(&f->draft, substitution_set, SUBSTITUTION_SET);
    set->absent = TEACHER;
    set->substitute = OTHER;
    assert_taken(f);
    set->substitute = 0;
    assert_at_fault(f, "draft.events[1].substitution_set.substitute");
}

static void a_mark_has_a_lesson_and_a_value(void **state)
{
    struct fixture *f = *state;
    Zhurnal__V1__MarkSet *set = add_mark(f);
    set->given_for_case = ZHURNAL__V1__MARK_SET__GIVEN_FOR__NOT_SET;
    assert_at_fault(f, "draft.events[1].mark_set.lesson");
    set->given_for_case = ZHURNAL__V1__MARK_SET__GIVEN_FOR_LESSON;
    set->mark->number = 0;
    assert_at_fault(f, "draft.events[1].mark_set.mark.number");
    set->mark->mark_kind = ZHURNAL__V1__MARK_KIND__MARK_KIND_UNSPECIFIED;
    assert_at_fault(f, "draft.events[1].mark_set.mark.mark_kind");
    set->mark->mark_kind = ZHURNAL__V1__MARK_KIND__MARK_KIND_PASSED;
    assert_taken(f);
    set->mark = NULL;
    assert_at_fault(f, "draft.events[1].mark_set.mark");
}

static void an_event_names_each_part(void **state)
{
    struct fixture *f = *state;
    add_mark(f);
    add_part(f, PUPIL);
    assert_at_fault(f, "personal[1]");
    f->draft.events[0]->correction_reason_part = 2;
    assert_at_fault(f, "draft.events[1].correction_reason_part");
    f->draft.events[0]->correction_reason_part = 1;
    assert_taken(f);
}

static void a_part_of_a_list_is_looked_at(void **state)
{
    struct fixture *f = *state;
    static Zhurnal__V1__Remark remark;
    static Zhurnal__V1__Remark *remarks[] = {&remark};
    Zhurnal__V1__InspectionRecorded *recorded =
        DRAFT_ADD(&f->draft, inspection_recorded, INSPECTION_RECORDED);
    zhurnal__v1__remark__init(&remark);
    remark.remark = 1;
    remark.page = 2;
    remark.text_part = add_part(f, OTHER); /* The teacher of the page. */
    recorded->remarks = remarks;
    recorded->n_remarks = 1;
    assert_taken(f);
    remark.text_part = 2;
    assert_at_fault(f, "draft.events[1].inspection_recorded.remarks[1].text_part");
}

/* An import that mixed up two pupils. */
static void swapped_surnames_are_refused(void **state)
{
    struct fixture *f = *state;
    Zhurnal__V1__PersonRegistered *one = DRAFT_ADD(&f->draft, person_registered, PERSON_REGISTERED);
    Zhurnal__V1__PersonRegistered *two = DRAFT_ADD(&f->draft, person_registered, PERSON_REGISTERED);
    one->person = PUPIL;
    two->person = OTHER;
    one->surname_part = add_part(f, PUPIL);
    two->surname_part = add_part(f, OTHER);
    assert_taken(f);
    one->surname_part = 2;
    two->surname_part = 1;
    assert_at_fault(f, "draft.events[1].person_registered.surname_part");
}

static void a_text_about_nobody_is_the_actors(void **state)
{
    struct fixture *f = *state;
    Zhurnal__V1__LessonCancelled *cancelled =
        DRAFT_ADD(&f->draft, lesson_cancelled, LESSON_CANCELLED);
    cancelled->page = 1;
    cancelled->reason_part = add_part(f, TEACHER);
    assert_taken(f);
    f->draft.parts[0]->subject = PUPIL;
    assert_at_fault(f, "draft.events[1].lesson_cancelled.reason_part");
}

/* A parent writes to the class teacher, and not about him. */
static void a_message_may_be_its_authors(void **state)
{
    struct fixture *f = *state;
    static uint64_t staff = OTHER;
    Zhurnal__V1__MessageSent *sent = DRAFT_ADD(&f->draft, message_sent, MESSAGE_SENT);
    sent->staff = &staff;
    sent->n_staff = 1;
    sent->text_part = add_part(f, TEACHER);
    assert_taken(f);
    f->draft.parts[0]->subject = PUPIL;
    assert_at_fault(f, "draft.events[1].message_sent.text_part");
}

/* The persons of the event that is voided stand in the log, not in the request. */
static void a_reason_may_be_about_a_person_of_the_voided_event(void **state)
{
    struct fixture *f = *state;
    Zhurnal__V1__EntryVoided *voided = DRAFT_ADD(&f->draft, entry_voided, ENTRY_VOIDED);
    assert_at_fault(f, "draft.events[1].entry_voided.ref");
    voided->ref = draft_message(&f->draft, &zhurnal__v1__event_ref__descriptor);
    voided->reason_part = add_part(f, PUPIL);
    assert_taken(f);
}

/* The log holds entries that are older than these checks: they are judged as they were. Computed by
 * the version before them. */
static void an_old_log_keeps_its_digest(void **state)
{
    static struct ledger ledger;
    static struct journal journal;
    (void)state;
    ledger_open(&ledger);
    (void)ledger_open_journal(&ledger, &journal, "views");
    struct school_draft *draft = ledger_begin(&ledger, 0);
    (void)DRAFT_ADD(draft, mark_set, MARK_SET);
    (void)draft_part(draft, PUPIL, ZHURNAL__V1__BASIS__BASIS_LAW, "Абдулаев");
    uint64_t index = ledger_end(&ledger);
    assert_int_equal(ledger_apply(&ledger, &journal, index, 1), STATUS_OK);
    assert_int_equal(ledger_verdict(&journal, index).outcome, VERDICT_ACCEPTED);
    const struct journal_progress now = ledger_state(&journal);
    char hex[2 * SHA256_SIZE + 1];
    assert_string_equal(hex_encode(now.digest, SHA256_SIZE, hex),
        "502edd44f21fac763556dd02bab2c25735641ed49464fcf108e7d79a9ab9b078");
    journal_close(&journal, false);
    ledger_close(&ledger);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(an_event_of_a_school_has_a_day),
        TEST_WITH_FIXTURE(an_id_is_not_0),
        TEST_WITH_FIXTURE(an_id_in_a_list_is_not_0),
        TEST_WITH_FIXTURE(an_id_may_be_0_where_the_contract_says_so),
        TEST_WITH_FIXTURE(a_mark_has_a_lesson_and_a_value),
        TEST_WITH_FIXTURE(an_event_names_each_part),
        TEST_WITH_FIXTURE(a_part_of_a_list_is_looked_at),
        TEST_WITH_FIXTURE(swapped_surnames_are_refused),
        TEST_WITH_FIXTURE(a_text_about_nobody_is_the_actors),
        TEST_WITH_FIXTURE(a_message_may_be_its_authors),
        TEST_WITH_FIXTURE(a_reason_may_be_about_a_person_of_the_voided_event),
        cmocka_unit_test(an_old_log_keeps_its_digest),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
