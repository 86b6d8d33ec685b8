#include "tests/lib/rules_fixture.h"

#include "base/civil_day.h"
#include "proto/short_names.h"
#include "tests/lib/test.h"

#include <stdlib.h>
#include <string.h>

enum { WHOLE = 1000, UTC_OFFSET_MINUTES = 180 };

/* ---- writing ---- */

struct school_draft *rules_begin(
    struct rules_fixture *f, uint64_t person, Zhurnal__V1__Role role, uint32_t day)
{
    struct school_draft *draft = ledger_begin(&f->ledger, day);
    draft_set_actor(draft, person, role);
    return draft;
}

enum rule rules_end_as(struct rules_fixture *f, const Zhurnal__V1__Principal *principal)
{
    struct school_entry entry = {0};
    struct txn txn;
    draft_end(f->ledger.draft, &entry);
    uint64_t index = ledger_append(&f->ledger, entry.request, principal);
    assert_int_equal(ledger_apply(&f->ledger, &f->journal, index, WHOLE), STATUS_OK);
    arena_reset(&f->arena);
    txn_begin_read(&txn, &f->journal.views.env);
    assert_true(journal_verdict(&txn, &f->journal, index, &f->arena, &f->verdict));
    txn_abort(&txn);
    assert_int_equal(f->verdict.outcome == VERDICT_ACCEPTED, f->verdict.rule == 0);
    (void)verdict_sentence(&f->verdict, VERDICT_ENGLISH, f->sentence);
    return (enum rule)f->verdict.rule;
}

enum rule rules_end(struct rules_fixture *f)
{
    return rules_end_as(f, &ledger_front_end);
}

static int64_t moment(uint32_t day, int64_t ms)
{
    return civil_day_number(day) * AT(24, 0) + ms - AT(0, UTC_OFFSET_MINUTES);
}

void rules_wait_until(struct rules_fixture *f, uint32_t day, int64_t ms)
{
    enum { STEP_MS = 1000 }; /* The ledger's, for each entry. */
    assert_true(moment(day, ms) >= f->ledger.clock_ms);
    f->ledger.clock_ms = moment(day, ms) - STEP_MS;
}

enum rule rules_end_at(struct rules_fixture *f, uint32_t day, int64_t ms)
{
    rules_wait_until(f, day, ms);
    return rules_end(f);
}

/* Or now, where that is past. */
static void record_at(struct rules_fixture *f, uint32_t day, int64_t ms)
{
    bool is_past = moment(day, ms) < f->ledger.clock_ms;
    assert_int_equal(is_past ? rules_end(f) : rules_end_at(f, day, ms), 0);
}

static void record(struct rules_fixture *f)
{
    enum rule rule = rules_end(f);
    if (rule != 0) {
        fail_msg("the set-up was refused at event %u: %s", (unsigned)f->verdict.event, f->sentence);
    }
}

void rules_move_pupil(
    struct rules_fixture *f, uint64_t pupil, uint64_t from, uint64_t to, uint32_t day)
{
    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), day);
    Zhurnal__V1__PupilMoved *moved = DRAFT_ADD(draft, pupil_moved, PUPIL_MOVED);
    moved->pupil = pupil;
    moved->from_class = from;
    moved->to_class = to;
    moved->order_number = draft_text(draft, "33");
    record_at(f, day, AT(8, 0));
}

void rules_hold_lesson(struct rules_fixture *f, uint64_t lesson, uint32_t day, uint32_t slot)
{
    struct school_draft *draft = rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), day);
    Zhurnal__V1__LessonHeld *held = DRAFT_ADD(draft, lesson_held, LESSON_HELD);
    held->lesson = lesson;
    held->page = PAGE;
    held->slot = slot;
    held->topic = draft_text(draft, "Проценты");
    record_at(f, day, AT(9, 0));
}

struct rules_event rules_event(const struct rules_fixture *f, uint32_t number)
{
    struct rules_event event = {.number = number};
    memcpy(event.entry_id, f->ledger.draft->entry_id, sizeof event.entry_id);
    return event;
}

Zhurnal__V1__EventRef *rules_ref(struct school_draft *draft, const struct rules_event *event)
{
    Zhurnal__V1__EventRef *ref = draft_message(draft, &zhurnal__v1__event_ref__descriptor);
    ref->entry_id.len = sizeof event->entry_id;
    ref->entry_id.data = draft_alloc(draft, sizeof event->entry_id);
    memcpy(ref->entry_id.data, event->entry_id, sizeof event->entry_id);
    ref->event = event->number;
    return ref;
}

void rules_replace(struct school_draft *draft, const struct rules_event *event,
    Zhurnal__V1__CorrectionReason reason)
{
    Zhurnal__V1__Event *last = draft->events[draft_last_event(draft) - 1];
    last->replaces = rules_ref(draft, event);
    last->correction_reason = reason;
}

void rules_void(struct school_draft *draft, const struct rules_event *event,
    Zhurnal__V1__CorrectionReason reason)
{
    Zhurnal__V1__EntryVoided *voided = DRAFT_ADD(draft, entry_voided, ENTRY_VOIDED);
    voided->ref = rules_ref(draft, event);
    voided->reason = reason;
}

Zhurnal__V1__Mark *rules_number(struct school_draft *draft, uint32_t number)
{
    Zhurnal__V1__Mark *mark = draft_message(draft, &zhurnal__v1__mark__descriptor);
    mark->mark_kind = ZHURNAL__V1__MARK_KIND__MARK_KIND_NUMBER;
    mark->number = number;
    return mark;
}

Zhurnal__V1__MarkSet *rules_add_mark(struct school_draft *draft, uint64_t pupil, uint32_t number)
{
    Zhurnal__V1__MarkSet *set = DRAFT_ADD(draft, mark_set, MARK_SET);
    set->pupil = pupil;
    set->given_for_case = ZHURNAL__V1__MARK_SET__GIVEN_FOR_LESSON;
    set->lesson = LESSON;
    set->slot = 1;
    set->mark = rules_number(draft, number);
    return set;
}

Zhurnal__V1__FinalMarkSet *rules_add_final(
    struct school_draft *draft, uint64_t pupil, uint32_t number)
{
    Zhurnal__V1__FinalMarkSet *set = DRAFT_ADD(draft, final_mark_set, FINAL_MARK_SET);
    set->pupil = pupil;
    set->page = PAGE;
    set->period = QUARTER;
    set->mark = rules_number(draft, number);
    return set;
}

Zhurnal__V1__AbsenceExcused *rules_excuse(
    struct school_draft *draft, uint64_t pupil, uint32_t from_day, uint32_t to_day)
{
    Zhurnal__V1__AbsenceExcused *excused = DRAFT_ADD(draft, absence_excused, ABSENCE_EXCUSED);
    excused->pupil = pupil;
    excused->from_day = from_day;
    excused->to_day = to_day;
    excused->absence_reason = ZHURNAL__V1__ABSENCE_REASON__ABSENCE_REASON_ILLNESS;
    return excused;
}

Zhurnal__V1__PageOpened *rules_form_group(struct school_draft *draft, uint64_t group, uint64_t page)
{
    Zhurnal__V1__GroupFormed *formed = DRAFT_ADD(draft, group_formed, GROUP_FORMED);
    formed->group = group;
    formed->year = YEAR;
    formed->name = draft_text(draft, "5А, группа 1");
    Zhurnal__V1__PageOpened *opened = rules_open_page(draft, page, 0, SUBJECT);
    opened->owner_case = ZHURNAL__V1__PAGE_OPENED__OWNER_GROUP;
    opened->group = group;
    return opened;
}

Zhurnal__V1__SubstitutionSet *rules_substitute(
    struct school_draft *draft, uint64_t absent, uint64_t substitute, uint32_t day)
{
    Zhurnal__V1__SubstitutionSet *set = DRAFT_ADD(draft, substitution_set, SUBSTITUTION_SET);
    set->absent = absent;
    set->substitute = substitute;
    set->from_day = set->to_day = day;
    return set;
}

Zhurnal__V1__PeriodDefined *rules_define_period(struct school_draft *draft, uint64_t period,
    Zhurnal__V1__PeriodKind kind, uint32_t first_day, uint32_t last_day)
{
    Zhurnal__V1__PeriodDefined *defined = DRAFT_ADD(draft, period_defined, PERIOD_DEFINED);
    defined->period = period;
    defined->year = YEAR;
    defined->period_kind = kind;
    defined->number = 1;
    defined->first_day = first_day;
    defined->last_day = last_day;
    return defined;
}

/* ---- the set-up ---- */

static void register_school(struct rules_fixture *f)
{
    struct school_draft *draft = ledger_begin(&f->ledger, SET_UP_DAY);
    draft->draft.school = 0;
    Zhurnal__V1__SchoolRegistered *school = DRAFT_ADD(draft, school_registered, SCHOOL_REGISTERED);
    school->school = LEDGER_SCHOOL;
    school->name = draft_text(draft, "СОШ № 1");
    school->utc_offset_minutes = UTC_OFFSET_MINUTES;
    school->country = draft_text(draft, "RU");
    assert_int_equal(rules_end_as(f, &ledger_founder), 0);
}

static void grant(struct school_draft *draft, uint64_t person, Zhurnal__V1__Role role)
{
    Zhurnal__V1__RoleGranted *granted = DRAFT_ADD(draft, role_granted, ROLE_GRANTED);
    granted->person = person;
    granted->role = role;
}

static void grant_roles(struct rules_fixture *f)
{
    grant(ledger_begin(&f->ledger, SET_UP_DAY), HEAD, ROLE(HEAD));
    assert_int_equal(rules_end_as(f, &ledger_founder), 0);
    struct school_draft *draft = rules_begin(f, HEAD, ROLE(HEAD), SET_UP_DAY);
    grant(draft, DEPUTY, ROLE(DEPUTY));
    grant(draft, SECRETARY, ROLE(SECRETARY));
    record(f);
}

static void register_people(struct rules_fixture *f)
{
    static const struct {
        uint64_t id;
        const char *surname;
    } people[] = {{HEAD, "Дадаева"}, {DEPUTY, "Юсупова"}, {SECRETARY, "Иванова"},
        {TEACHER, "Магомадов"}, {OTHER_TEACHER, "Исаева"}, {CLASS_TEACHER, "Попова"},
        {GUARDIAN, "Алиева"}, {ANNA, "Алиева"}, {BORIS, "Бакаев"}, {VERA, "Висаитова"}};
    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), SET_UP_DAY);
    for (size_t i = 0; i < sizeof people / sizeof *people; i++) {
        Zhurnal__V1__PersonRegistered *person =
            DRAFT_ADD(draft, person_registered, PERSON_REGISTERED);
        person->person = people[i].id;
        person->surname_part =
            draft_part(draft, people[i].id, ZHURNAL__V1__BASIS__BASIS_LAW, people[i].surname);
    }
    record(f);
}

static void open_year(struct school_draft *draft)
{
    Zhurnal__V1__SchoolYearOpened *year = DRAFT_ADD(draft, school_year_opened, SCHOOL_YEAR_OPENED);
    year->year = YEAR;
    year->label = draft_text(draft, "2026/27");
    year->first_day = SET_UP_DAY;
    year->last_day = 20270531;
    year->week_days = 5;
}

static void define_quarter(struct school_draft *draft)
{
    rules_define_period(
        draft, QUARTER, ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_QUARTER, 20261105, 20261230)
        ->number = 2;
}

static void form_class(struct school_draft *draft, uint64_t id, const char *letter)
{
    Zhurnal__V1__ClassFormed *formed = DRAFT_ADD(draft, class_formed, CLASS_FORMED);
    formed->class_id = id;
    formed->year = YEAR;
    formed->grade = 5;
    formed->letter = draft_text(draft, letter);
    formed->shift = 1;
}

Zhurnal__V1__PageOpened *rules_open_page(
    struct school_draft *draft, uint64_t page, uint64_t class_id, uint64_t subject)
{
    Zhurnal__V1__PageOpened *opened = DRAFT_ADD(draft, page_opened, PAGE_OPENED);
    opened->page = page;
    opened->owner_case = ZHURNAL__V1__PAGE_OPENED__OWNER_CLASS_ID;
    opened->class_id = class_id;
    opened->subject = subject;
    opened->year = YEAR;
    return opened;
}

Zhurnal__V1__TeachingAssigned *rules_assign(
    struct school_draft *draft, uint64_t teacher, uint64_t page, uint32_t from_day)
{
    Zhurnal__V1__TeachingAssigned *assigned =
        DRAFT_ADD(draft, teaching_assigned, TEACHING_ASSIGNED);
    assigned->teacher = teacher;
    assigned->page = page;
    assigned->from_day = from_day;
    return assigned;
}

static void open_page(struct school_draft *draft, uint64_t page, uint64_t subject, uint64_t teacher)
{
    Zhurnal__V1__SubjectDefined *defined = DRAFT_ADD(draft, subject_defined, SUBJECT_DEFINED);
    defined->subject = subject;
    defined->name = draft_text(draft, subject == SUBJECT ? "Математика" : "История");
    defined->scale = ZHURNAL__V1__SCALE__SCALE_FIVE;
    defined->marked = true;
    defined->homework = true;
    rules_open_page(draft, page, CLASS, subject);
    rules_assign(draft, teacher, page, SET_UP_DAY);
}

static void form_school(struct rules_fixture *f)
{
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), SET_UP_DAY);
    open_year(draft);
    if (f->ledger.level > 1) {
        define_quarter(draft);
    }
    form_class(draft, CLASS, "А");
    form_class(draft, OTHER_CLASS, "Б");
    open_page(draft, PAGE, SUBJECT, TEACHER);
    open_page(draft, OTHER_PAGE, OTHER_SUBJECT, OTHER_TEACHER);
    Zhurnal__V1__ClassTeacherAssigned *assigned =
        DRAFT_ADD(draft, class_teacher_assigned, CLASS_TEACHER_ASSIGNED);
    assigned->teacher = CLASS_TEACHER;
    assigned->class_id = CLASS;
    assigned->from_day = SET_UP_DAY;
    record(f);
    f->year_opened = rules_event(f, 1);
}

static void enrol_pupils(struct rules_fixture *f)
{
    static const uint64_t pupils[] = {ANNA, BORIS, VERA};
    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), SET_UP_DAY);
    for (size_t i = 0; i < sizeof pupils / sizeof *pupils; i++) {
        Zhurnal__V1__PupilEnrolled *enrolled = DRAFT_ADD(draft, pupil_enrolled, PUPIL_ENROLLED);
        enrolled->pupil = pupils[i];
        enrolled->class_id = CLASS;
        enrolled->order_number = draft_text(draft, "12 от 28.08.2026");
    }
    Zhurnal__V1__GuardianLinked *linked = DRAFT_ADD(draft, guardian_linked, GUARDIAN_LINKED);
    linked->guardian = GUARDIAN;
    linked->pupil = ANNA;
    linked->guardian_kind = ZHURNAL__V1__GUARDIAN_KIND__GUARDIAN_KIND_PARENT;
    record(f);
}

static struct rules_fixture *open_school(uint32_t level)
{
    struct rules_fixture *f = calloc(1, sizeof *f);
    assert_non_null(f);
    ledger_open(&f->ledger);
    (void)ledger_open_journal(&f->ledger, &f->journal, "views");
    arena_init(&f->arena, JOURNAL_ARENA_LIMIT);
    f->ledger.clock_ms = moment(SET_UP_DAY, AT(8, 0));
    ledger_found(&f->ledger, level);
    register_school(f);
    return f;
}

int rules_set_up_at(void **state, uint32_t level)
{
    struct rules_fixture *f = open_school(level);
    grant_roles(f);
    register_people(f);
    form_school(f);
    enrol_pupils(f);
    *state = f;
    return 0;
}

int rules_set_up(void **state)
{
    return rules_set_up_at(state, JOURNAL_LEVEL_MAX);
}

int rules_set_up_at_level_4(void **state)
{
    return rules_set_up_at(state, 4);
}

int rules_set_up_at_level_1(void **state)
{
    *state = open_school(1);
    return 0;
}

int rules_set_up_whole_at_level_1(void **state)
{
    return rules_set_up_at(state, 1);
}

void rules_raise_level(struct rules_fixture *f, uint32_t to)
{
    while (f->ledger.level < to) {
        struct school_draft *draft = ledger_begin(&f->ledger, 0);
        draft->draft.school = 0;
        Zhurnal__V1__FeatureLevelRaised *raised =
            DRAFT_ADD(draft, feature_level_raised, FEATURE_LEVEL_RAISED);
        raised->level = f->ledger.level + 1;
        assert_int_equal(rules_end_as(f, &ledger_operator), 0);
        f->ledger.level++;
    }
}

int rules_tear_down(void **state)
{
    struct rules_fixture *f = *state;
    arena_reset(&f->arena);
    journal_close(&f->journal, true);
    ledger_close(&f->ledger);
    free(f);
    return 0;
}

void rules_set_homework(struct school_draft *draft, const char *text, uint64_t only)
{
    Zhurnal__V1__HomeworkSet *set = DRAFT_ADD(draft, homework_set, HOMEWORK_SET);
    set->lesson = LESSON;
    set->due_day = WEDNESDAY;
    set->text = draft_text(draft, text);
    if (only != 0) {
        set->n_pupils = 1;
        set->pupils = draft_alloc(draft, sizeof *set->pupils);
        set->pupils[0] = only;
    }
}
