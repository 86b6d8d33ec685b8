#include "documents/import/model/plan.h"

#include "base/uuid.h"

#include <assert.h>

enum { ID_BITS = 53 };

/* The rules in journal/events/ decide who may record what. This predicts them for the preview. */
enum plan_rank plan_rank_of(uint32_t kind)
{
    switch (kind) {
    case KIND(SCHOOL_REGISTERED):
        return RANK_FOUNDER;
    case KIND(ROLE_GRANTED):
    case KIND(UTC_OFFSET_SET):
        return RANK_HEAD;
    case KIND(PERSON_REGISTERED):
    case KIND(PERSON_UPDATED):
    case KIND(PERSON_REMOVED):
    case KIND(PUPIL_ENROLLED):
    case KIND(PUPIL_MOVED):
    case KIND(PUPIL_LEFT):
    case KIND(GUARDIAN_LINKED):
    case KIND(GUARDIAN_UNLINKED):
        return RANK_OFFICE;
    default:
        return RANK_DEPUTY;
    }
}

struct planned *plan_make(
    struct lists *l, enum plan_thing thing, struct place place, uint32_t day, uint32_t kind)
{
    /* The kind of an event is the number of its field. */
    const ProtobufCMessageDescriptor *type =
        protobuf_c_message_descriptor_get_field(&zhurnal__v1__event__descriptor, kind)->descriptor;
    struct planned *item = job_array(l, 1, sizeof *item);
    item->thing = thing;
    item->rank = plan_rank_of(kind);
    item->place = place;
    item->event = JOB_MESSAGE(l, event);
    item->event->day = day;
    item->event->kind_case = (Zhurnal__V1__Event__KindCase)kind;
    item->event->mark_set = job_message(l, type); /* All members of the union are such pointers. */
    return item;
}

uint32_t plan_part(struct lists *l, struct planned *item, uint64_t person, const char *text)
{
    if (text[0] == '\0') {
        return 0;
    }
    assert(item->part_count < PLANNED_PARTS_MAX);
    Zhurnal__V1__Personal *part = JOB_MESSAGE(l, personal);
    part->subject = person;
    part->basis = ZHURNAL__V1__BASIS__BASIS_LAW;
    part->text = plan_text(text);
    item->parts[item->part_count++] = part;
    return (uint32_t)item->part_count;
}

void plan_replace(struct planned *item, const held_fact *fact)
{
    item->event->day = held_event(fact)->day;
    item->event->replaces = fact->fact->ref;
    item->event->correction_reason = ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP;
}

struct planned *plan_void(
    struct lists *l, enum plan_thing thing, struct place place, const held_fact *fact)
{
    struct planned *item = plan_make(l, thing, place, held_event(fact)->day, KIND(ENTRY_VOIDED));
    item->event->entry_voided->ref = fact->fact->ref;
    item->event->entry_voided->reason = ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP;
    return item;
}

struct planned *plan_opposite(
    struct lists *l, enum plan_thing thing, const held_fact *fact, const held_fact *former)
{
    if (former == NULL) {
        return plan_void(l, thing, NOWHERE, fact);
    }
    struct planned *item = plan_make(l, thing, NOWHERE, 0, (uint32_t)held_event(fact)->kind_case);
    item->event->mark_set = held_event(former)->mark_set; /* A union: this copies any kind. */
    plan_replace(item, fact);
    return item;
}

bool plan_may(const struct lists *l, enum plan_rank rank)
{
    if (rank == RANK_HEAD_HERSELF) {
        return l->options.person == 0
            ? holdings_is_head(l, holdings_holder(l, ROLE(HEAD), l->plan->head))
            : l->options.role == ROLE(HEAD) && holdings_is_head(l, l->options.person);
    }
    if (l->options.person == 0) {
        return l->options.founds || rank != RANK_FOUNDER;
    }
    return l->options.role == ROLE(HEAD)  ? rank <= RANK_HEAD
        : l->options.role == ROLE(DEPUTY) ? rank <= RANK_DEPUTY
                                          : rank == RANK_OFFICE;
}

bool plan_add(struct lists *l, struct planned *item)
{
    struct list_plan *plan = l->plan;
    if (item->rank != RANK_FOUNDER && holdings_is_left_to_head(l, item->event)) {
        item->rank = RANK_HEAD_HERSELF;
    }
    if (!plan_may(l, item->rank)) {
        plan->withheld[item->thing]++;
        return false;
    }
    if (item->event->kind_case == KIND(ROLE_GRANTED)) {
        holdings_note_office(l, item->event->role_granted->person);
    }
    if (l->options.founds && item->rank != RANK_FOUNDER) {
        return true; /* While a school is created, its other events are checked but not planned. */
    }
    item->joins = plan->is_joining && plan->has_joined;
    plan->has_joined = plan->is_joining;
    *(plan->last != NULL ? &plan->last->next : &plan->first) = item;
    plan->last = item;
    plan->count++;
    plan->added[item->thing]++;
    return true;
}

void plan_count_stored(struct lists *l, enum plan_thing thing)
{
    l->plan->stored[thing]++;
}

bool plan_open_page(struct lists *l, const struct new_page *page)
{
    if (page->group != 0) {
        struct planned *item = PLAN_MAKE(l, GROUPS, page->place, l->today, GROUP_FORMED);
        Zhurnal__V1__GroupFormed *formed = item->event->group_formed;
        formed->group = page->group;
        formed->year = page->year;
        formed->name = plan_text(page->group_name);
        if (page->division != 0 && holdings_is_of_level(l, 11)) {
            formed->division = page->division;
            formed->division_name = plan_text(page->division_name);
            formed->class_ids = job_array(l, 1, sizeof *formed->class_ids);
            formed->class_ids[formed->n_class_ids++] = page->class_id;
        }
        (void)plan_add(l, item);
    }
    struct planned *item = PLAN_MAKE(l, PAGES, page->place, l->today, PAGE_OPENED);
    Zhurnal__V1__PageOpened *opened = item->event->page_opened;
    opened->page = page->id;
    opened->subject = page->subject;
    opened->year = page->year;
    opened->two_week_hours = page->two_week_hours;
    opened->owner_case = page->group != 0 ? ZHURNAL__V1__PAGE_OPENED__OWNER_GROUP
                                          : ZHURNAL__V1__PAGE_OPENED__OWNER_CLASS_ID;
    opened->class_id = page->group != 0 ? page->group : page->class_id; /* One union holds both. */
    return plan_add(l, item);
}

void plan_join(struct lists *l, bool is_joining)
{
    l->plan->is_joining = is_joining;
    l->plan->has_joined = false;
}

static struct bytes packed(struct lists *l, const Zhurnal__V1__Event *event)
{
    const ProtobufCMessage *message = &event->mark_set->base; /* A union: this reads any kind. */
    uint8_t *bytes = job_array(l, protobuf_c_message_get_packed_size(message), 1);
    return bytes_of(bytes, protobuf_c_message_pack(message, bytes));
}

bool plan_says_same(struct lists *l, const Zhurnal__V1__Event *a, const Zhurnal__V1__Event *b)
{
    return a->kind_case == b->kind_case && bytes_equal(packed(l, a), packed(l, b));
}

static bool was_corrected(struct lists *l, const Zhurnal__V1__Event *event)
{
    const struct lookup_key key = holdings_key(l, event);
    LOOKUP_EACH (at, holdings_all(l, key.kind, key.a, key.b)) {
        if (plan_says_same(l, held_event(at->thing), event)) {
            return true;
        }
    }
    return false;
}

static bool goes_back(struct lists *l, const struct planned *item, const char *is, const char *was)
{
    struct job_note *note = job_note(l, SECTION_QUESTIONS, item->place,
        SAY(l, "the file has %s, which the journal has corrected to %s",
            "В файле — %s, но в журнале это уже исправили: %s"),
        is, was);
    job_choice(l, note, "journal", SAY(l, "as in the journal", "Оставить как в журнале"));
    job_choice(l, note, "file", SAY(l, "as in the file", "Записать как в файле"));
    return strcmp(job_ask(l, note, job_key(l, "old", item->place, is), "journal"), "file") == 0;
}

bool plan_define(
    struct lists *l, struct planned *item, const held_fact *held, const char *is, const char *was)
{
    if (held != NULL && plan_says_same(l, held_event(held), item->event)) {
        plan_count_stored(l, item->thing);
        return true;
    }
    if (held != NULL && was_corrected(l, item->event) && !goes_back(l, item, is, was)) {
        plan_count_stored(l, item->thing);
        return false;
    }
    if (held != NULL) {
        plan_replace(item, held);
    }
    const bool is_added = plan_add(l, item);
    if (held != NULL) {
        (void)job_note(
            l, is_added ? SECTION_CHANGED : SECTION_DEPUTY, item->place, "%s → %s", was, is);
    } else if (!is_added) {
        (void)job_note(l, SECTION_DEPUTY, item->place,
            SAY(l, "the journal does not have %s", "В журнале ещё нет: %s"), is);
    }
    return is_added;
}

bool plan_needs_level(struct lists *l, struct place place, const char *what)
{
    if (l->options.founds || holdings_is_of_level(l, 10)) {
        return true;
    }
    job_fault(l, place,
        SAY(l, "%s needs feature level 10: ask the operator for 'zhurnalctl level raise'",
            "%s: для этого нужен уровень возможностей 10. Попросите администратора поднять его"),
        what);
    return false;
}

bool plan_can_keep(struct lists *l, uint32_t level, struct place place, const char *what)
{
    if (l->options.founds || holdings_is_of_level(l, level)) {
        return true;
    }
    job_warn(l, place,
        SAY(l,
            "%s is left out, because it needs feature level %u: ask the operator for "
            "'zhurnalctl level raise', and load the file again",
            "%s не запишется: нужен уровень возможностей %u. Попросите администратора поднять его "
            "и загрузите файл ещё раз"),
        what, (unsigned)level);
    return false;
}

const char *plan_thing_name(const struct lists *l, enum plan_thing thing)
{
#define NAMES(name, english, russian) {english, russian},
    static const char *const names[][2] = {PLAN_THINGS(NAMES)};
#undef NAMES
    return names[thing][l->options.is_russian ? 1 : 0];
}

uint64_t plan_new_id(const struct lists *l)
{
    for (;;) {
        const uint64_t id = random_id() >> (64 - ID_BITS);
        if (id != 0 && holdings_all(l, KIND(PERSON_REGISTERED), id, 0) == NULL &&
            holdings_all(l, KIND(CLASS_FORMED), id, 0) == NULL &&
            holdings_all(l, KIND(GROUP_FORMED), id, 0) == NULL) {
            return id;
        }
    }
}
