#include "tests/lib/sim/sim_school.h"

#include "base/civil_day.h"
#include "base/integer.h"

#include <assert.h>

enum { HEAD = 11, SECRETARY, TEACHER, PUPIL, YEAR, CLASS, SUBJECT, PAGE, FIRST_LESSON = 1000 };
enum { FIRST_DAY = 20250901, LAST_DAY = 20260831, DAYS = 365 };
enum { ROUND = 40, DISMISSAL = 9, DECISION = 13 }; /* Their places in each round of entries. */
enum { FIRST_DISMISSED = 1000000 };

const int64_t sim_school_begun_ms = 1790000000000; /* In September 2026. */

/* ---- the set-up ---- */

static void grant(struct school_draft *draft, uint64_t person, Zhurnal__V1__Role role)
{
    Zhurnal__V1__RoleGranted *granted = DRAFT_ADD(draft, role_granted, ROLE_GRANTED);
    granted->person = person;
    granted->role = role;
}

static void register_school(struct school_draft *draft)
{
    Zhurnal__V1__SchoolRegistered *school = DRAFT_ADD(draft, school_registered, SCHOOL_REGISTERED);
    draft->draft.school = 0;
    school->school = SIM_SCHOOL;
    school->name = draft_text(draft, "Школа");
}

static void appoint_head(struct school_draft *draft)
{
    grant(draft, HEAD, ZHURNAL__V1__ROLE__ROLE_HEAD);
}

static void appoint_secretary(struct school_draft *draft)
{
    draft_set_actor(draft, HEAD, ZHURNAL__V1__ROLE__ROLE_HEAD);
    grant(draft, SECRETARY, ZHURNAL__V1__ROLE__ROLE_SECRETARY);
}

static void register_persons(struct school_draft *draft)
{
    draft_set_actor(draft, SECRETARY, ZHURNAL__V1__ROLE__ROLE_SECRETARY);
    for (uint64_t person = TEACHER; person <= PUPIL; person++) {
        Zhurnal__V1__PersonRegistered *e = DRAFT_ADD(draft, person_registered, PERSON_REGISTERED);
        e->person = person;
    }
}

static void assign(struct school_draft *draft, uint64_t teacher)
{
    Zhurnal__V1__TeachingAssigned *assigned =
        DRAFT_ADD(draft, teaching_assigned, TEACHING_ASSIGNED);
    assigned->teacher = teacher;
    assigned->page = PAGE;
    assigned->from_day = FIRST_DAY;
}

static void open_page(struct school_draft *draft)
{
    draft_set_actor(draft, HEAD, ZHURNAL__V1__ROLE__ROLE_HEAD);
    Zhurnal__V1__SchoolYearOpened *year = DRAFT_ADD(draft, school_year_opened, SCHOOL_YEAR_OPENED);
    year->year = YEAR;
    year->first_day = FIRST_DAY;
    year->last_day = LAST_DAY;
    year->week_days = 6;
    Zhurnal__V1__ClassFormed *formed = DRAFT_ADD(draft, class_formed, CLASS_FORMED);
    formed->class_id = CLASS;
    formed->year = YEAR;
    formed->grade = 5;
    Zhurnal__V1__SubjectDefined *subject = DRAFT_ADD(draft, subject_defined, SUBJECT_DEFINED);
    subject->subject = SUBJECT;
    subject->name = draft_text(draft, "Математика");
    subject->marked = true;
    subject->scale = ZHURNAL__V1__SCALE__SCALE_FIVE;
    Zhurnal__V1__PageOpened *page = DRAFT_ADD(draft, page_opened, PAGE_OPENED);
    page->page = PAGE;
    page->owner_case = ZHURNAL__V1__PAGE_OPENED__OWNER_CLASS_ID;
    page->class_id = CLASS;
    page->subject = SUBJECT;
    page->year = YEAR;
    assign(draft, TEACHER);
}

static void enrol(struct school_draft *draft)
{
    draft_set_actor(draft, SECRETARY, ZHURNAL__V1__ROLE__ROLE_SECRETARY);
    Zhurnal__V1__PupilEnrolled *enrolled = DRAFT_ADD(draft, pupil_enrolled, PUPIL_ENROLLED);
    enrolled->pupil = PUPIL;
    enrolled->class_id = CLASS;
}

/* ---- lessons ---- */

/* Each has a place of its own in the timetable of the past. */
static void hold_lesson(struct school_draft *draft, uint64_t number, uint32_t mark)
{
    uint64_t lesson = number - SIM_SCHOOL_SET_UP;
    draft->day = civil_day_of_number(civil_day_number(LAST_DAY) - (int64_t)(lesson % DAYS));
    assert(lesson / DAYS < UINT8_MAX);
    draft_set_actor(draft, TEACHER, ZHURNAL__V1__ROLE__ROLE_SUBJECT_TEACHER);
    Zhurnal__V1__LessonHeld *held = DRAFT_ADD(draft, lesson_held, LESSON_HELD);
    held->lesson = FIRST_LESSON + lesson;
    held->page = PAGE;
    held->slot = (uint32_t)(lesson / DAYS) + 1;
    Zhurnal__V1__MarkSet *set = DRAFT_ADD(draft, mark_set, MARK_SET);
    set->pupil = PUPIL;
    set->given_for_case = ZHURNAL__V1__MARK_SET__GIVEN_FOR_LESSON;
    set->lesson = held->lesson;
    set->slot = 1;
    set->mark = draft_message(draft, &zhurnal__v1__mark__descriptor);
    set->mark->mark_kind = ZHURNAL__V1__MARK_KIND__MARK_KIND_NUMBER;
    set->mark->number = mark;
}

/* ---- the head's entries ---- */

static void decide(struct school_draft *draft, uint32_t mark)
{
    draft_set_actor(draft, HEAD, ZHURNAL__V1__ROLE__ROLE_HEAD);
    Zhurnal__V1__YearDecided *decided = DRAFT_ADD(draft, year_decided, YEAR_DECIDED);
    decided->pupil = PUPIL;
    decided->year = YEAR;
    decided->decision = (Zhurnal__V1__YearDecision)mark;
}

/* Each dismissal has a teacher of its own, because clients expect all entries to be accepted. */
static void dismiss(struct school_draft *draft, uint64_t person, uint32_t mark)
{
    draft_set_actor(draft, HEAD, ZHURNAL__V1__ROLE__ROLE_HEAD);
    Zhurnal__V1__PersonRegistered *e = DRAFT_ADD(draft, person_registered, PERSON_REGISTERED);
    e->person = person;
    assign(draft, person);
    Zhurnal__V1__StaffDismissed *dismissed = DRAFT_ADD(draft, staff_dismissed, STAFF_DISMISSED);
    dismissed->person = person;
    dismissed->last_day = FIRST_DAY + mark;
}

/* ---- requests ---- */

struct bytes sim_school_request(
    struct school_draft *draft, uint64_t school, uint64_t number, uint32_t mark)
{
    static void (*const set_up[SIM_SCHOOL_SET_UP])(struct school_draft *) = {
        register_school, appoint_head, appoint_secretary, register_persons, open_page, enrol};
    struct school_entry entry = {0};
    draft->day = FIRST_DAY;
    draft_begin(draft, school, sim_school_begun_ms, 1);
    put_u64_be(draft->entry_id, number);
    put_u64_be(draft->entry_id + 8, number);
    if (number < SIM_SCHOOL_SET_UP) {
        set_up[number](draft);
    } else if (number % ROUND == DISMISSAL) {
        dismiss(draft, FIRST_DISMISSED + number, mark);
    } else if (number % ROUND == DECISION) {
        decide(draft, mark);
    } else {
        hold_lesson(draft, number, mark);
    }
    draft_end(draft, &entry);
    return entry.request;
}

const Zhurnal__V1__Principal *sim_school_sender(uint64_t number)
{
    static uint64_t schools[] = {SIM_SCHOOL};
    static char names[2][9] = {"district", "portal"};
    static Zhurnal__V1__Principal founder = ZHURNAL__V1__PRINCIPAL__INIT;
    static Zhurnal__V1__Principal front_end = ZHURNAL__V1__PRINCIPAL__INIT;
    founder.kind = ZHURNAL__V1__PRINCIPAL_KIND__PRINCIPAL_KIND_FOUNDER;
    founder.name = names[0];
    front_end.kind = ZHURNAL__V1__PRINCIPAL_KIND__PRINCIPAL_KIND_FRONTEND;
    front_end.name = names[1];
    front_end.schools = schools;
    front_end.n_schools = 1;
    return number < 2 ? &founder : &front_end;
}

uint64_t sim_school_next(
    struct sim_school_writer *writer, uint64_t node, uint64_t term, uint64_t accepted)
{
    if (writer->node != node || writer->term != term) {
        *writer = (struct sim_school_writer){.node = node, .term = term};
    }
    writer->next = writer->next > accepted ? writer->next : accepted;
    return writer->next < SIM_SCHOOL_SET_UP ? writer->next++ : SIM_SCHOOL_SET_UP;
}

/* ---- reading ---- */

uint64_t sim_school_number(const uint8_t *entry_id)
{
    return get_u64_be(entry_id);
}

uint32_t sim_school_mark(const Zhurnal__V1__Draft *draft)
{
    const Zhurnal__V1__Event *last = draft->events[draft->n_events - 1];
    switch ((int)last->kind_case) {
    case ZHURNAL__V1__EVENT__KIND_MARK_SET:
        return last->mark_set->mark->number;
    case ZHURNAL__V1__EVENT__KIND_YEAR_DECIDED:
        return (uint32_t)last->year_decided->decision;
    case ZHURNAL__V1__EVENT__KIND_STAFF_DISMISSED:
        return last->staff_dismissed->last_day - FIRST_DAY;
    default:
        return SIM_SCHOOL_MARK;
    }
}
