/* A file may bring a school and its marks at once. So marks are checked against the journal with
 * the planned events in it. */
#include "documents/import/marks/old_marks.h"

/* ---- the journal's old marks ---- */

static void file_fact(
    struct old_marks *m, uint32_t kind, uint64_t a, uint64_t b, const held_fact *fact)
{
    lookup_add(m->l, &m->lookup, LOOKUP_KEY(kind, a, b), fact);
}

bool school_file_old_fact(struct old_marks *m, const held_fact *fact)
{
    const Zhurnal__V1__Event *e = held_event(fact);
    switch ((int)e->kind_case) {
    case KIND(LESSON_HELD):
        file_fact(m, HELD_AT_SLOT, e->lesson_held->page,
            (uint64_t)e->day << 8 | e->lesson_held->slot, fact);
        if (!fact->imported && held_is_in_force(fact)) {
            file_fact(m, HELD_TAUGHT, e->lesson_held->page, 0, fact);
            file_fact(m, HELD_TAUGHT, 0, 0, fact);
        }
        return true;
    case KIND(WORK_SET):
        file_fact(m, HELD_AT_LESSON, e->work_set->work, e->kind_case, fact);
        return true;
    case KIND(ATTENDANCE_TAKEN):
        file_fact(m, HELD_AT_LESSON, e->attendance_taken->lesson, e->kind_case, fact);
        return true;
    case KIND(HOMEWORK_SET):
        file_fact(m, HELD_AT_LESSON, e->homework_set->lesson, e->kind_case, fact);
        return true;
    case KIND(MARK_SET): /* Its lesson and its work share a union in the message. */
        file_fact(m, HELD_MARK, e->mark_set->lesson, e->mark_set->pupil, fact);
        file_fact(m, HELD_AT_LESSON, e->mark_set->lesson, e->kind_case, fact);
        return true;
    case KIND(FINAL_MARK_SET):
        file_fact(m, HELD_FINAL, e->final_mark_set->pupil, e->final_mark_set->period, fact);
        return true;
    case KIND(MARKS_BROUGHT):
        file_fact(m, HELD_FINAL, e->marks_brought->pupil, e->marks_brought->period, fact);
        return true;
    case KIND(ABSENCE_EXCUSED):
        file_fact(m, HELD_EXCUSE, e->absence_excused->pupil, 0, fact);
        return true;
    default:
        return marks_has_kind(e);
    }
}

/* ---- the other facts, with the plan ---- */

struct assumed {
    struct lists *l;
    Zhurnal__V1__GetRosterResponse *roster;
    size_t fact_room, person_room;
};

static void assume_fact(struct assumed *a, const held_fact *fact)
{
    Zhurnal__V1__GetRosterResponse *roster = a->roster;
    roster->facts =
        job_grow(a->l, roster->facts, roster->n_facts, sizeof *roster->facts, &a->fact_room);
    roster->facts[roster->n_facts++] = (held_fact *)(uintptr_t)fact; /* It is only read. */
}

static void assume_event(struct assumed *a, Zhurnal__V1__Event *event)
{
    held_fact *fact = JOB_MESSAGE(a->l, roster_fact);
    fact->fact = JOB_MESSAGE(a->l, fact);
    fact->fact->ref = JOB_MESSAGE(a->l, event_ref);
    fact->fact->event = event;
    fact->index = UINT64_MAX; /* So a planned event sorts after every recorded one. */
    assume_fact(a, fact);
}

/* Assumes that a move ends all the pupil's groups, though it ends only the former class's. */
static void assume_groups_end(struct assumed *a, const Zhurnal__V1__Event *move)
{
    HOLDINGS_EACH (at, a->l, GROUP_JOINED, move->pupil_moved->pupil, 0) {
        struct planned *left =
            PLAN_MAKE(a->l, GROUPS, NOWHERE, holdings_day_after(move->day, -1), GROUP_LEFT);
        left->event->group_left->pupil = move->pupil_moved->pupil;
        left->event->group_left->group = holdings_key(a->l, held_event(at->thing)).b;
        assume_event(a, left->event);
    }
}

static void assume_person(struct assumed *a, const Zhurnal__V1__Person *person)
{
    Zhurnal__V1__GetRosterResponse *roster = a->roster;
    roster->persons = job_grow(
        a->l, roster->persons, roster->n_persons, sizeof *roster->persons, &a->person_room);
    roster->persons[roster->n_persons++] =
        (Zhurnal__V1__Person *)(uintptr_t)person; /* The person is never modified. */
}

/* Adds the file's names before the journal's, because for each id only the first one is used. */
static void assume_persons(struct assumed *a)
{
    struct lists *l = a->l;
    for (const struct list_person *at = l->school->persons; at != NULL; at = at->next) {
        if (at->id != 0 && !at->is_skipped && at->same_as == NULL &&
            (at->held == NULL || at->takes_name)) {
            Zhurnal__V1__Person *person = JOB_MESSAGE(l, person);
            person->person = at->id;
            person->surname = plan_text(at->name.surname);
            person->given_name = plan_text(at->name.given);
            person->patronymic = plan_text(at->name.patronymic);
            person->birth_date = plan_text(at->born != 0 ? job_day(l, at->born) : "");
            assume_person(a, person);
        }
    }
    for (size_t i = 0; i < l->holdings->person_count; i++) {
        assume_person(a, l->holdings->persons[i]);
    }
}

struct holdings *school_after_import(struct old_marks *m)
{
    struct lists *l = m->l;
    struct holdings *before = l->holdings;
    struct assumed a = {.l = l, .roster = JOB_MESSAGE(l, get_roster_response)};
    for (const struct planned *item = l->plan->first; item != NULL; item = item->next) {
        const Zhurnal__V1__Event *e = item->event;
        const Zhurnal__V1__EventRef *ref =
            e->kind_case == KIND(ENTRY_VOIDED) ? e->entry_voided->ref : e->replaces;
        if (ref != NULL) {
            lookup_add(l, &m->ended, holdings_key_of_ref(ref), item);
        }
    }
    for (size_t i = 0; i < before->fact_count; i++) {
        const held_fact *fact = before->facts[i];
        if (!school_file_old_fact(m, fact) && held_is_in_force(fact) &&
            lookup_first(&m->ended, holdings_key_of_ref(fact->fact->ref)) == NULL) {
            assume_fact(&a, fact);
        }
    }
    for (const struct planned *item = l->plan->first; item != NULL; item = item->next) {
        assume_event(&a, item->event);
        if (item->event->kind_case == KIND(PUPIL_MOVED)) {
            assume_groups_end(&a, item->event);
        }
    }
    assume_persons(&a);
    a.roster->index = before->index;
    a.roster->level = before->level;
    struct holdings *after = job_array(l, 1, sizeof *after);
    l->holdings = after;
    holdings_take(l, a.roster);
    after->spans = before->spans; /* Recorded periods only: the queries below add planned ones. */
    l->holdings = before;
    return after;
}

/* ---- queries ---- */

static bool is_planned(const held_fact *fact)
{
    return fact->index == UINT64_MAX;
}

const struct held_spans *school_enrolments(struct old_marks *m, uint64_t pupil)
{
    struct held_spans *enrolments = lookup_first(&m->lookup, LOOKUP_KEY(OLD_ENROLMENTS, pupil, 0));
    if (enrolments == NULL) {
        enrolments = job_array(m->l, 1, sizeof *enrolments);
        *enrolments = holdings_enrolments(m->l, pupil);
        HOLDINGS_EACH (at, m->l, PUPIL_ENROLLED, pupil, 0) {
            if (is_planned(at->thing)) {
                holdings_add_move(m->l, enrolments, held_event(at->thing));
            }
        }
        lookup_add(m->l, &m->lookup, LOOKUP_KEY(OLD_ENROLMENTS, pupil, 0), enrolments);
    }
    return enrolments;
}

static const struct held_span *span_on(const struct held_spans *spans, uint32_t day)
{
    for (size_t i = spans->count; i-- > 0;) {
        if (spans->at[i].from <= day && (spans->at[i].to == 0 || day <= spans->at[i].to)) {
            return &spans->at[i];
        }
    }
    return NULL;
}

const Zhurnal__V1__ClassFormed *school_class_on(struct old_marks *m, uint64_t pupil, uint32_t day)
{
    const struct held_span *enrolment = span_on(school_enrolments(m, pupil), day);
    return enrolment != NULL ? holdings_class(m->l, enrolment->of) : NULL;
}

/* A pupil who leaves the school leaves its groups too, also those recorded for later days, and is
 * not in them after a return. */
static bool is_in_group(const struct old_marks *m, uint64_t pupil, uint64_t group, uint32_t day)
{
    bool is_in = false;
    uint32_t since = 0;
    uint32_t planned_day = 0;
    LOOKUP_EACH (at, holdings_given(m->l, KIND(GROUP_JOINED), pupil, group)) {
        const Zhurnal__V1__Span *s = at->thing;
        if (s->from_day <= day && (s->to_day == 0 || day <= s->to_day) &&
            lookup_first(&m->ended, holdings_key_of_ref(s->begun_by)) == NULL) {
            is_in = true;
            since = s->from_day;
        }
    }
    HOLDINGS_EACH (at, m->l, GROUP_JOINED, pupil, group) {
        const Zhurnal__V1__Event *e = held_event(at->thing);
        const bool joins = e->kind_case == KIND(GROUP_JOINED);
        if (is_planned(at->thing) && e->day >= since && (joins ? e->day <= day : e->day < day)) {
            is_in = joins;
            since = planned_day = e->day;
        }
    }
    HOLDINGS_EACH (at, m->l, PUPIL_ENROLLED, pupil, 0) {
        const Zhurnal__V1__Event *e = held_event(at->thing);
        const bool is_in_spans = planned_day == 0 && !is_planned(at->thing);
        if (e->kind_case == KIND(PUPIL_LEFT) && !is_in_spans && planned_day <= e->day &&
            e->day < day) {
            return false;
        }
    }
    return is_in;
}

/* Whether the day is of a year before the page's. A summer day belongs to the year that follows. */
static bool is_of_earlier_year(
    const struct lists *l, uint32_t day, const Zhurnal__V1__PageOpened *page)
{
    const Zhurnal__V1__SchoolYearOpened *own = holdings_year(l, page->year);
    HOLDINGS_EACH (at, l, SCHOOL_YEAR_OPENED, 0, 0) {
        const uint32_t last_day = held_event(at->thing)->school_year_opened->last_day;
        if (own != NULL && day <= last_day && last_day < own->first_day) {
            return true;
        }
    }
    return false;
}

/* An individual plan without a last day ends when the next year begins. That year may be only
 * planned, so the node's span does not show this end. */
static bool has_own_plan(
    const struct old_marks *m, uint64_t pupil, const Zhurnal__V1__PageOpened *page, uint32_t day)
{
    HOLDINGS_EACH (at, m->l, INDIVIDUAL_PLAN_SET, pupil, page->subject) {
        const Zhurnal__V1__IndividualPlanSet *plan = held_event(at->thing)->individual_plan_set;
        const uint32_t begun = plan->from_day != 0 ? plan->from_day : held_event(at->thing)->day;
        if (plan->from_day <= day &&
            (plan->to_day != 0 ? day <= plan->to_day : !is_of_earlier_year(m->l, begun, page))) {
            return true;
        }
    }
    return false;
}

bool school_is_on_page(
    struct old_marks *m, uint64_t pupil, const Zhurnal__V1__PageOpened *page, uint32_t day)
{
    const struct held_span *enrolment = span_on(school_enrolments(m, pupil), day);
    if (enrolment == NULL || page->owner_case == ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL) {
        return enrolment != NULL && page->pupil == pupil;
    }
    const bool is_member = page->owner_case == ZHURNAL__V1__PAGE_OPENED__OWNER_GROUP
        ? is_in_group(m, pupil, page->group, day)
        : enrolment->of == page->class_id;
    return is_member && !has_own_plan(m, pupil, page, day);
}

bool school_is_taught(const struct old_marks *m, uint64_t page, uint32_t from, uint32_t to)
{
    LOOKUP_EACH (at, lookup_all(&m->lookup, LOOKUP_KEY(HELD_TAUGHT, page, 0))) {
        if (held_event(at->thing)->day >= from && held_event(at->thing)->day <= to) {
            return true;
        }
    }
    return false;
}

bool school_is_locked(const struct old_marks *m, uint64_t page, uint32_t day)
{
    if (page == 0 || !school_is_taught(m, page, 0, UINT32_MAX)) {
        return false;
    }
    IN_FORCE_EACH (at, m->l, PAGE_SIGNED_OFF, 0, 0) {
        const Zhurnal__V1__PageSignedOff *signed_off = held_event(at->thing)->page_signed_off;
        const Zhurnal__V1__PeriodDefined *period =
            signed_off->page == page ? holdings_period(m->l, signed_off->period) : NULL;
        if (period != NULL && period->first_day <= day && day <= period->last_day &&
            school_is_taught(m, page, period->first_day, period->last_day)) {
            return true;
        }
    }
    return false;
}
