#include "documents/import/model/holdings.h"

#include "base/civil_day.h"
#include "documents/import/model/import_id.h"
#include "documents/tables/person_name.h"
#include "documents/tables/values.h"
#include "proto/feature_levels.h"
#include "proto/words/promotion.h"

#include <inttypes.h>
#include <string.h>

#define SPAN_OF(name) ZHURNAL__V1__SPAN__OF_##name

/* The kinds of lookup keys that are not kinds of events. */
enum {
    PERSONS = 1 << 16,
    PAGES_OF,
    TAUGHT,
    RECORDS,
    EVER_GRANTED,
    KEPT_AS,
    CHILDREN,
    FINISHED,
    MARKED,
    OFFICE,
};

/* ---- keys ---- */

static struct lookup_key key_of_people(const struct lists *l, const Zhurnal__V1__Event *e)
{
#define KEY(kind, a, b) LOOKUP_KEY(KIND(kind), a, b)
#define KEPT(id)        holdings_kept_id(l, id)
    switch ((int)e->kind_case) {
    case KIND(PERSON_REGISTERED):
        return KEY(PERSON_REGISTERED, e->person_registered->person, 0);
    case KIND(PERSON_UPDATED):
        return KEY(PERSON_REGISTERED, e->person_updated->person, 0);
    case KIND(ROLE_GRANTED):
        return KEY(ROLE_GRANTED, e->role_granted->person, e->role_granted->role);
    case KIND(ROLE_REVOKED):
        return KEY(ROLE_GRANTED, e->role_revoked->person, e->role_revoked->role);
    case KIND(STAFF_DISMISSED):
        return KEY(STAFF_DISMISSED, e->staff_dismissed->person, 0);
    case KIND(PUPIL_ENROLLED):
        return KEY(PUPIL_ENROLLED, KEPT(e->pupil_enrolled->pupil), 0);
    case KIND(PUPIL_MOVED):
        return KEY(PUPIL_ENROLLED, KEPT(e->pupil_moved->pupil), 0);
    case KIND(PUPIL_LEFT):
        return KEY(PUPIL_ENROLLED, KEPT(e->pupil_left->pupil), 0);
    case KIND(GUARDIAN_LINKED):
        return KEY(
            GUARDIAN_LINKED, KEPT(e->guardian_linked->pupil), KEPT(e->guardian_linked->guardian));
    case KIND(GUARDIAN_UNLINKED):
        return KEY(GUARDIAN_LINKED, KEPT(e->guardian_unlinked->pupil),
            KEPT(e->guardian_unlinked->guardian));
    case KIND(GROUP_JOINED):
        return KEY(GROUP_JOINED, KEPT(e->group_joined->pupil), e->group_joined->group);
    case KIND(GROUP_LEFT):
        return KEY(GROUP_JOINED, KEPT(e->group_left->pupil), e->group_left->group);
    case KIND(YEAR_DECIDED):
        return KEY(YEAR_DECIDED, KEPT(e->year_decided->pupil), e->year_decided->year);
    case KIND(INDIVIDUAL_PLAN_SET):
        return KEY(INDIVIDUAL_PLAN_SET, KEPT(e->individual_plan_set->pupil),
            e->individual_plan_set->subject);
    default:
        return LOOKUP_KEY(e->kind_case, 0, 0);
    }
#undef KEPT
}

struct lookup_key holdings_key(const struct lists *l, const Zhurnal__V1__Event *e)
{
    switch ((int)e->kind_case) {
    case KIND(SCHOOL_YEAR_OPENED):
        return KEY(SCHOOL_YEAR_OPENED, e->school_year_opened->year, 0);
    case KIND(PERIOD_DEFINED):
        return KEY(PERIOD_DEFINED, e->period_defined->period, 0);
    case KIND(HALF_YEAR_MARKS_SET):
        return KEY(
            HALF_YEAR_MARKS_SET, e->half_year_marks_set->year, e->half_year_marks_set->grade);
    case KIND(CALENDAR_DAY_SET):
        return KEY(CALENDAR_DAY_SET, e->day, 0);
    case KIND(SUBJECT_DEFINED):
        return KEY(SUBJECT_DEFINED, e->subject_defined->subject, 0);
    case KIND(CLASS_FORMED):
        return KEY(CLASS_FORMED, e->class_formed->class_id, 0);
    case KIND(CLASS_SHIFT_SET):
        return KEY(CLASS_SHIFT_SET, e->class_shift_set->class_id, 0);
    case KIND(CLASS_CLOSED):
        return KEY(CLASS_CLOSED, e->class_closed->class_id, 0);
    case KIND(CLASS_TEACHER_ASSIGNED):
        return KEY(CLASS_TEACHER_ASSIGNED, e->class_teacher_assigned->class_id,
            e->class_teacher_assigned->teacher);
    case KIND(CLASS_TEACHER_ENDED):
        return KEY(CLASS_TEACHER_ASSIGNED, e->class_teacher_ended->class_id,
            e->class_teacher_ended->teacher);
    case KIND(GROUP_FORMED):
        return KEY(GROUP_FORMED, e->group_formed->group, 0);
    case KIND(PAGE_OPENED):
        return KEY(PAGE_OPENED, e->page_opened->page, 0);
    case KIND(TEACHING_ASSIGNED):
        return KEY(TEACHING_ASSIGNED, e->teaching_assigned->page, e->teaching_assigned->teacher);
    case KIND(TEACHING_ENDED):
        return KEY(TEACHING_ASSIGNED, e->teaching_ended->page, e->teaching_ended->teacher);
    case KIND(TIMETABLE_SET):
        return KEY(TIMETABLE_SET, e->timetable_set->page, 0);
    case KIND(PAGE_SIGNED_OFF):
        return KEY(PAGE_SIGNED_OFF, e->page_signed_off->period, 0);
    default:
        return key_of_people(l, e);
    }
#undef KEY
}

struct lookup_key holdings_key_of_ref(const Zhurnal__V1__EventRef *ref)
{
    uint64_t halves[2] = {0, 0};
    if (ref->entry_id.len == sizeof halves) {
        memcpy(halves, ref->entry_id.data, sizeof halves);
    }
    return LOOKUP_KEY(ref->event, halves[0], halves[1]);
}

/* ---- filling ---- */

static void list_fact(struct lists *l, const held_fact *fact)
{
    struct lookup *lookup = &l->holdings->lookup;
    const Zhurnal__V1__Event *event = held_event(fact);
    const struct lookup_key key = holdings_key(l, event);
    lookup_add(l, lookup, LOOKUP_KEY(key.kind, 0, 0), fact);
    if (key.a != 0) {
        lookup_add(l, lookup, LOOKUP_KEY(key.kind, key.a, 0), fact);
    }
    if (key.b != 0) {
        lookup_add(l, lookup, key, fact);
    }
    if (key.kind == KIND(GUARDIAN_LINKED)) {
        lookup_add(l, lookup, LOOKUP_KEY(CHILDREN, key.b, 0), fact);
    }
    if (event->kind_case == KIND(PAGE_OPENED) && held_is_in_force(fact)) {
        const uint64_t owner = event->page_opened->class_id; /* A union: class, group or pupil. */
        lookup_add(l, lookup, LOOKUP_KEY(PAGES_OF, owner, 0), fact);
        lookup_add(l, lookup, LOOKUP_KEY(PAGES_OF, owner, event->page_opened->subject), fact);
    }
}

static void take_fact(struct lists *l, const held_fact *fact)
{
    struct holdings *h = l->holdings;
    if (fact->fact == NULL || fact->fact->event == NULL || fact->fact->ref == NULL) {
        return;
    }
    const Zhurnal__V1__Event *event = held_event(fact);
    const struct import_id import = import_id_read(fact->fact->ref);
    if (import.is_last) {
        (void)lookup_claim(l, &h->lookup, LOOKUP_KEY(FINISHED, import.import, 0), fact);
    }
    if (event->kind_case == KIND(ROLE_GRANTED)) {
        lookup_add(l, &h->lookup, LOOKUP_KEY(EVER_GRANTED, event->role_granted->person, 0), fact);
    }
    if (event->kind_case == KIND(PERSONS_MERGED) && held_is_in_force(fact)) {
        lookup_add(l, &h->lookup, LOOKUP_KEY(KEPT_AS, event->persons_merged->dropped, 0), fact);
    }
    if (held_is_in_force(fact) || !import_id_read(fact->gone_by).takes_back) {
        h->facts = job_grow(l, h->facts, h->fact_count, sizeof *h->facts, &h->fact_room);
        h->facts[h->fact_count++] = fact;
    }
}

static void list_enrolment(struct lists *l, const Zhurnal__V1__Span *s)
{
    struct lookup *spans = &l->holdings->spans;
    if (s->of_case == SPAN_OF(CLASS_ID)) {
        lookup_add(l, spans, LOOKUP_KEY(KIND(PUPIL_ENROLLED), s->person, 0), s);
    } else if (s->of_case == SPAN_OF(GROUP)) {
        lookup_add(l, spans, LOOKUP_KEY(KIND(GROUP_JOINED), s->person, s->group), s);
    }
}

static void list_assignment(struct lists *l, const Zhurnal__V1__Span *s)
{
    struct lookup *spans = &l->holdings->spans;
    if (s->of_case == SPAN_OF(ROLE)) {
        const uint32_t kind = s->is_acting ? KIND(ACTING_HEAD_APPOINTED) : KIND(ROLE_GRANTED);
        lookup_add(l, spans, LOOKUP_KEY(kind, 0, s->role), s);
    } else {
        const uint32_t kind =
            s->of_case == SPAN_OF(PAGE) ? KIND(TEACHING_ASSIGNED) : KIND(CLASS_TEACHER_ASSIGNED);
        /* `page` and `class_id` share a union, so s->page is either. */
        lookup_add(l, spans, LOOKUP_KEY(kind, s->page, s->person), s);
    }
}

static void note_left_to_head(struct lists *l, const Zhurnal__V1__LeftToHead *left)
{
    struct holdings *h = l->holdings;
    if (left == NULL) {
        return;
    }
    h->is_protected = true;
    for (size_t i = 0; i < left->n_pupils_with_marks; i++) {
        lookup_add(l, &h->lookup, LOOKUP_KEY(MARKED, left->pupils_with_marks[i], 0), left);
    }
    for (size_t i = 0; i < left->n_office; i++) {
        holdings_note_office(l, left->office[i]);
    }
}

void holdings_take(struct lists *l, const Zhurnal__V1__GetRosterResponse *response)
{
    struct holdings *h = l->holdings;
    const Zhurnal__V1__GetRosterResponse *copy = job_copy(l, &response->base);
    for (size_t i = 0; i < copy->n_facts; i++) {
        take_fact(l, copy->facts[i]);
    }
    for (size_t i = 0; i < copy->n_persons; i++) {
        h->persons = job_grow(l, h->persons, h->person_count, sizeof *h->persons, &h->person_room);
        h->persons[h->person_count++] = copy->persons[i];
        lookup_add(
            l, &h->lookup, LOOKUP_KEY(PERSONS, copy->persons[i]->person, 0), copy->persons[i]);
    }
    for (size_t i = 0; i < copy->n_taught_pages; i++) {
        lookup_add(l, &h->lookup, LOOKUP_KEY(TAUGHT, copy->taught_pages[i], 0), copy);
    }
    for (size_t i = 0; i < copy->n_records; i++) {
        lookup_add(
            l, &h->lookup, LOOKUP_KEY(RECORDS, copy->records[i]->person, 0), copy->records[i]);
    }
    for (size_t i = 0; i < copy->n_stays; i++) {
        if (copy->stays[i]->begun_by != NULL) {
            list_enrolment(l, copy->stays[i]);
        }
    }
    for (size_t i = 0; i < copy->n_posts; i++) {
        list_assignment(l, copy->posts[i]);
    }
    note_left_to_head(l, copy->left_to_head);
    l->today = civil_day_exists(copy->today) ? copy->today : l->today;
    h->last_load = h->index == 0 ? copy->last_load : h->last_load;
    h->index = copy->index;
    h->level = copy->level;
    h->request.token = copy->next_token;
    h->request.min_index = copy->index;
    h->is_whole = copy->next_token[0] == '\0';
    /* Index the facts only after the last answer: it may have merges, which change persons' ids. */
    for (size_t i = 0; h->is_whole && i < h->fact_count; i++) {
        list_fact(l, h->facts[i]);
    }
}

/* ---- facts ---- */

struct school_history holdings_history(struct lists *l)
{
    static const uint32_t kinds[] = {
        KIND(SCHOOL_REGISTERED), KIND(SCHOOL_RENAMED), KIND(UTC_OFFSET_SET)};
    Zhurnal__V1__Fact **facts = NULL;
    size_t count = 0, room = 0;
    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++) {
        LOOKUP_EACH (at, holdings_all(l, kinds[i], 0, 0)) {
            const held_fact *held = at->thing;
            if (held_is_in_force(held)) {
                facts = job_grow(l, facts, count, sizeof *facts, &room);
                facts[count++] = held->fact;
            }
        }
    }
    return (struct school_history){.facts = facts, .count = count};
}

const struct lookup_item *holdings_all(const struct lists *l, uint32_t kind, uint64_t a, uint64_t b)
{
    return lookup_all(&l->holdings->lookup, LOOKUP_KEY(kind, a, b));
}

const struct lookup_item *holdings_skip_gone(const struct lookup_item *at)
{
    while (at != NULL && !held_is_in_force(at->thing)) {
        at = at->next;
    }
    return at;
}

const held_fact *holdings_find(const struct lists *l, uint32_t kind, uint64_t a, uint64_t b)
{
    const held_fact *found = NULL;
    LOOKUP_EACH (at, holdings_all(l, kind, a, b)) {
        if (held_is_in_force(at->thing) && (uint32_t)held_event(at->thing)->kind_case == kind) {
            found = at->thing;
        }
    }
    return found;
}

const struct lookup_item *holdings_pages_of(const struct lists *l, uint64_t owner, uint64_t subject)
{
    return holdings_all(l, PAGES_OF, owner, subject);
}

bool holdings_is_taught(const struct lists *l, uint64_t page)
{
    return holdings_all(l, TAUGHT, page, 0) != NULL;
}

bool holdings_has_lessons(const struct lists *l, uint64_t owner)
{
    LOOKUP_EACH (at, holdings_pages_of(l, owner, 0)) {
        if (holdings_is_taught(l, held_event(at->thing)->page_opened->page)) {
            return true;
        }
    }
    return false;
}

const held_fact *holdings_shift_change(const struct lists *l, uint64_t class_id, uint32_t day)
{
    const held_fact *found = NULL;
    IN_FORCE_EACH (at, l, CLASS_SHIFT_SET, class_id, 0) {
        const uint32_t from = held_event(at->thing)->day;
        if (from <= day && (found == NULL || from >= held_event(found)->day)) {
            found = at->thing;
        }
    }
    return found;
}

uint32_t holdings_shift(const struct lists *l, const Zhurnal__V1__ClassFormed *class, uint32_t day)
{
    const held_fact *change = holdings_shift_change(l, class->class_id, day);
    return change != NULL ? held_event(change)->class_shift_set->shift : class->shift;
}

bool holdings_was_finished(const struct lists *l, uint64_t import)
{
    return holdings_all(l, FINISHED, import, 0) != NULL;
}

bool holdings_gives_spans(const Zhurnal__V1__GetRosterResponse *response)
{
    return response->known_level >= LEVEL_OF_SIGNATURES;
}

bool holdings_is_of_level(const struct lists *l, uint32_t level)
{
    return l->holdings->level >= level;
}

/* ---- people ---- */

const Zhurnal__V1__Person *holdings_person(const struct lists *l, uint64_t id)
{
    return lookup_first(&l->holdings->lookup, LOOKUP_KEY(PERSONS, id, 0));
}

uint64_t holdings_kept_id(const struct lists *l, uint64_t id)
{
    enum { MERGES_MAX = 64 }; /* Ends a cycle, which answers of different times may form. */
    for (unsigned i = 0; i < MERGES_MAX; i++) {
        const held_fact *merge = lookup_first(&l->holdings->lookup, LOOKUP_KEY(KEPT_AS, id, 0));
        if (merge == NULL) {
            break;
        }
        id = held_event(merge)->persons_merged->person;
    }
    return id;
}

uint64_t holdings_last_record(const struct lists *l, uint64_t person)
{
    const Zhurnal__V1__PersonRecords *records =
        lookup_first(&l->holdings->lookup, LOOKUP_KEY(RECORDS, person, 0));
    return records != NULL ? records->last_index : 0;
}

bool holdings_has_acted(const struct lists *l, uint64_t person)
{
    const Zhurnal__V1__PersonRecords *records =
        lookup_first(&l->holdings->lookup, LOOKUP_KEY(RECORDS, person, 0));
    return records != NULL && records->has_acted;
}

const struct lookup_item *holdings_links_of(const struct lists *l, uint64_t guardian)
{
    return lookup_all(&l->holdings->lookup, LOOKUP_KEY(CHILDREN, guardian, 0));
}

uint64_t holdings_child_of(const struct lists *l, uint64_t guardian)
{
    const struct lookup_item *link = holdings_links_of(l, guardian);
    return link != NULL ? holdings_key(l, held_event(link->thing)).a : 0;
}

/* Computed here, because the node reports the days only of recorded assignments, not planned. */
bool holdings_is_dismissed(const struct lists *l, uint64_t person, uint32_t from_day)
{
    IN_FORCE_EACH (at, l, STAFF_DISMISSED, person, 0) {
        const Zhurnal__V1__StaffDismissed *e = held_event(at->thing)->staff_dismissed;
        if (e->person == person && (e->back_day == 0 || from_day < e->back_day) &&
            (e->last_day < from_day || e->last_day < l->today)) {
            return true;
        }
    }
    return false;
}

/* Finds somebody whose role begins by `latest`, and has a day from today on. wanted 0: anybody. */
static uint64_t find_holder(
    const struct lists *l, uint32_t kind, Zhurnal__V1__Role role, uint64_t wanted, uint32_t latest)
{
    LOOKUP_EACH (at, holdings_given(l, kind, 0, (uint64_t)role)) {
        const Zhurnal__V1__Span *s = at->thing;
        if ((wanted == 0 || s->person == wanted) && s->from_day <= latest &&
            (s->to_day == 0 || (s->to_day >= l->today && s->to_day >= s->from_day))) {
            return s->person;
        }
    }
    return 0;
}

bool holdings_has_role(const struct lists *l, uint64_t person, Zhurnal__V1__Role role)
{
    return person != 0 && find_holder(l, KIND(ROLE_GRANTED), role, person, UINT32_MAX) != 0;
}

bool holdings_is_head(const struct lists *l, uint64_t person)
{
    return person != 0 && find_holder(l, KIND(ROLE_GRANTED), ROLE(HEAD), person, l->today) != 0;
}

void holdings_note_office(struct lists *l, uint64_t person)
{
    lookup_add(l, &l->holdings->lookup, LOOKUP_KEY(OFFICE, person, 0), l->holdings);
}

bool holdings_is_left_to_head(const struct lists *l, const Zhurnal__V1__Event *e)
{
    switch (l->holdings->is_protected ? (int)e->kind_case : 0) {
    case KIND(ROLE_GRANTED):
        return true;
    case KIND(PERSON_UPDATED):
        return (e->person_updated->surname_part | e->person_updated->given_name_part |
                   e->person_updated->patronymic_part) != 0 &&
            holdings_all(l, MARKED, holdings_kept_id(l, e->person_updated->person), 0) != NULL;
    case KIND(GUARDIAN_LINKED):
        return holdings_all(l, OFFICE, holdings_kept_id(l, e->guardian_linked->guardian), 0) !=
            NULL;
    default:
        return false;
    }
}

bool holdings_had_role(const struct lists *l, uint64_t person)
{
    return holdings_all(l, EVER_GRANTED, person, 0) != NULL;
}

uint64_t holdings_holder(const struct lists *l, Zhurnal__V1__Role role, uint64_t wanted)
{
    uint64_t found = find_holder(l, KIND(ROLE_GRANTED), role, wanted, l->today);
    if (found == 0) {
        found = find_holder(l, KIND(ROLE_GRANTED), role, 0, l->today);
    }
    return found != 0 ? found : find_holder(l, KIND(ACTING_HEAD_APPOINTED), role, 0, l->today);
}

/* ---- spans ---- */

uint32_t holdings_day_after(uint32_t day, int days)
{
    return civil_day_exists(day) ? civil_day_add(day, days) : day;
}

void holdings_add_span(struct lists *l, struct held_spans *spans, struct held_span span)
{
    spans->at = job_grow(l, spans->at, spans->count, sizeof *spans->at, &spans->room);
    spans->at[spans->count++] = span;
}

uint64_t holdings_class_in(const Zhurnal__V1__Event *e)
{
    return e->kind_case == KIND(PUPIL_MOVED) ? e->pupil_moved->to_class
        : e->kind_case == KIND(PUPIL_LEFT)   ? e->pupil_left->class_id
                                             : e->pupil_enrolled->class_id;
}

void holdings_add_move(struct lists *l, struct held_spans *enrolments, const Zhurnal__V1__Event *e)
{
    const bool leaves = e->kind_case == KIND(PUPIL_LEFT);
    /* A pupil who leaves before the day of a planned move never joins that class. */
    while (leaves && enrolments->count > 1 && enrolments->at[enrolments->count - 1].from > e->day) {
        enrolments->count--;
    }
    struct held_span *last = enrolments->count > 0 ? &enrolments->at[enrolments->count - 1] : NULL;
    if (last != NULL && (leaves || last->to == 0)) {
        last->to = leaves ? e->day : holdings_day_after(e->day, -1);
        last->has_left = leaves;
    }
    if (!leaves) {
        holdings_add_span(
            l, enrolments, (struct held_span){.of = holdings_class_in(e), .from = e->day});
    }
}

const struct lookup_item *holdings_given(
    const struct lists *l, uint32_t kind, uint64_t a, uint64_t b)
{
    return lookup_all(&l->holdings->spans, LOOKUP_KEY(kind, a, b));
}

/* Whether the enrolment ends by leaving school. A move would also begin another one in `all`. */
static bool ends_by_leaving(const Zhurnal__V1__Span *enrolment, const struct lookup_item *all)
{
    if (enrolment->n_ended_by == 0) {
        return false;
    }
    const struct lookup_key end =
        holdings_key_of_ref(enrolment->ended_by[enrolment->n_ended_by - 1]);
    LOOKUP_EACH (at, all) {
        const Zhurnal__V1__Span *other = at->thing;
        const struct lookup_key begin = holdings_key_of_ref(other->begun_by);
        if (begin.kind == end.kind && begin.a == end.a && begin.b == end.b) {
            return false;
        }
    }
    return true;
}

struct held_spans holdings_enrolments(struct lists *l, uint64_t pupil)
{
    const struct lookup_item *all = holdings_given(l, KIND(PUPIL_ENROLLED), pupil, 0);
    struct held_spans enrolments = {0};
    LOOKUP_EACH (at, all) {
        const Zhurnal__V1__Span *s = at->thing;
        const struct held_span enrolment = {
            s->class_id, s->from_day, s->to_day, ends_by_leaving(s, all)};
        if (enrolment.has_left && enrolment.to < enrolment.from) {
            continue; /* The pupil has left before the day of this move. */
        }
        holdings_add_span(l, &enrolments, enrolment);
        /* Keep the list sorted by day: the node gives the enrolments of a merged person last. */
        for (size_t i = enrolments.count - 1; i > 0 && enrolments.at[i - 1].from > enrolment.from;
             i--) {
            enrolments.at[i] = enrolments.at[i - 1];
            enrolments.at[i - 1] = enrolment;
        }
    }
    return enrolments;
}

struct held_spans holdings_spans(struct lists *l, uint32_t kind, uint64_t a, uint64_t b)
{
    struct held_spans spans = {0};
    LOOKUP_EACH (at, holdings_given(l, kind, a, b)) {
        const Zhurnal__V1__Span *s = at->thing;
        holdings_add_span(l, &spans, (struct held_span){s->page, s->from_day, s->to_day, false});
    }
    return spans;
}

uint64_t holdings_class_of(struct lists *l, uint64_t pupil)
{
    return held_open_span(holdings_enrolments(l, pupil)).of;
}

const void *holdings_thing(const struct lists *l, uint32_t kind, uint64_t id)
{
    const held_fact *fact = id != 0 ? holdings_find(l, kind, id, 0) : NULL;
    /* `class_formed` is a member of the event's union, so this works for any kind of event. */
    return fact != NULL ? held_event(fact)->class_formed : NULL;
}

const char *holdings_destination(const held_fact *left)
{
    const Zhurnal__V1__Fact *quote = left->fact;
    const uint32_t part = quote->event->pupil_left->destination_part;
    return part != 0 && part <= quote->n_parts &&
            (part > quote->n_part_states || quote->part_states[part - 1] == 0)
        ? quote->parts[part - 1]
        : "";
}

const Zhurnal__V1__Event *holdings_decision(
    const struct lists *l, uint64_t pupil, uint64_t year, bool is_admission)
{
    const held_fact *found = NULL;
    IN_FORCE_EACH (at, l, YEAR_DECIDED, pupil, year) {
        const Zhurnal__V1__Event *e = held_event(at->thing);
        if (promotion_is_admission(e->year_decided->decision) == is_admission &&
            (found == NULL || e->day > held_event(found)->day ||
                (e->day == held_event(found)->day && held_is_after(at->thing, found)))) {
            found = at->thing;
        }
    }
    return found != NULL ? held_event(found) : NULL;
}

uint32_t holdings_year_begins(const struct lists *l, uint64_t class_id)
{
    const Zhurnal__V1__ClassFormed *class = holdings_class(l, class_id);
    const Zhurnal__V1__SchoolYearOpened *year = holdings_year(l, class != NULL ? class->year : 0);
    return year != NULL ? year->first_day : 0;
}

/* ---- names ---- */

const char *holdings_person_name(struct lists *l, uint64_t id)
{
    const Zhurnal__V1__Person *person = holdings_person(l, id);
    return person == NULL
        ? ""
        : person_name_text(&l->notes,
              &(struct person_name){person->surname, person->given_name, person->patronymic});
}

const char *holdings_class_name(struct lists *l, uint64_t class_id)
{
    const Zhurnal__V1__ClassFormed *e = holdings_class(l, class_id);
    return e != NULL ? job_format(l, "%" PRIu32 "%s", e->grade, e->letter) : "";
}

const char *holdings_subject_name(const struct lists *l, uint64_t subject)
{
    const Zhurnal__V1__SubjectDefined *e = holdings_subject(l, subject);
    return e != NULL ? e->name : "";
}

const char *holdings_page_name(struct lists *l, uint64_t page)
{
    const Zhurnal__V1__PageOpened *e = holdings_page(l, page);
    if (e == NULL) {
        return "";
    }
    const Zhurnal__V1__GroupFormed *group = holdings_group(l, e->group);
    const char *owner = e->owner_case == ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL
        ? holdings_person_name(l, e->pupil)
        : e->owner_case == ZHURNAL__V1__PAGE_OPENED__OWNER_GROUP && group != NULL
        ? group->name
        : holdings_class_name(l, e->class_id);
    return job_format(l, "%s, %s", owner, holdings_subject_name(l, e->subject));
}

uint32_t holdings_born(const Zhurnal__V1__Person *person)
{
    uint32_t day = 0;
    return value_date(person->birth_date, &(struct value_dates){0}, &day) == VALUE_DATE_OK ? day
                                                                                           : 0;
}
