#include "journal/erasure/text_uses.h"

#include "journal/entry/form.h"
#include "journal/facts/entries.h"
#include "journal/facts/homework.h"
#include "journal/rules/event_table.h"
#include "journal/rules/validator.h"
#include "journal/verdicts.h"
#include "proto/codec/values.h"
#include "proto/codec/wire.h"
#include "proto/short_names.h"

#define CATEGORY(name) ZHURNAL__V1__TEXT_CATEGORY__TEXT_CATEGORY_##name

enum { DRAFT_ACTOR = 3, ACTOR_PERSON = 1, ACTOR_ROLE = 2 };

struct search {
    const struct text_event *of;
    text_use_cb each;
    void *arg;
    enum event_texts texts;
    /* The persons were looked up. That waits for the first personal text: most events have none. */
    bool has_persons;
    uint64_t person; /* If the event is about one person: his id. use.persons points here. */
    struct text_use use;
};

/* The oneof is a union of pointers, so any member gives the message. NULL: there is no kind. */
static const ProtobufCMessage *kind_of(const Zhurnal__V1__Event *event)
{
    return event->kind_case != ZHURNAL__V1__EVENT__KIND__NOT_SET ? &event->school_registered->base
                                                                 : NULL;
}

/* ---- whom an event is about ---- */

static uint64_t of_actor(const struct text_event *of, uint32_t field)
{
    struct bytes actor;
    return wire_first(of->draft, DRAFT_ACTOR, &actor) ? wire_scalar(actor, field, 0) : 0;
}

/* Finds the fact that `ref` names. The result must never change, so this ignores a later entry with
 * the same id, and rows that keep only their newest fact. */
static const struct fact *find_named(const struct text_event *of, const Zhurnal__V1__EventRef *ref)
{
    struct facts *facts = of->facts;
    struct verdicts_draft draft;
    struct fact_row row;
    if (ref == NULL || ref->entry_id.len != ENTRY_ID_SIZE) {
        return NULL;
    }
    uint64_t index =
        entries_find(facts->txn, of->journal->entries, facts->school, ref->entry_id.data);
    bool is_found = index != 0 && index <= of->index &&
        verdicts_get_draft(facts->txn, of->journal->verdicts, index, &draft) &&
        verdicts_next_place(&draft.places, facts->school, ref->event, &row) &&
        !fact_row_is_single(row.kind);
    return is_found ? facts_find(facts, &row, index, ref->event) : NULL;
}

/* The newest fact of this kind up to the event's entry, even if it was voided later. So a lesson or
 * a page that gets the same id afterwards does not count. */
static const struct fact *find_then(
    const struct text_event *of, enum fact_row_kind row_kind, uint64_t id, uint16_t kind)
{
    const struct fact_row row = {.school = of->facts->school, .kind = row_kind, .a = id};
    const struct fact_list list = id != 0 ? facts_stored(of->facts, &row) : (struct fact_list){0};
    const struct fact *found = NULL;
    FOR_EACH_FACT_WITH_HISTORY (fact, list) {
        if (fact->kind == kind && fact->index <= of->index &&
            (found == NULL || fact->index >= found->index)) {
            found = fact;
        }
    }
    return found;
}

/* Returns the pupil who owns the page, or 0 if it is not the page of a single pupil. */
static uint64_t pupil_of_page(const struct text_event *of, uint64_t page)
{
    const struct fact *opened = find_then(of, ROW_PAGE, page, KIND(PAGE_OPENED));
    return opened != NULL && opened->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL
        ? opened->page.owner
        : 0;
}

static uint64_t pupil_of_lesson(const struct text_event *of, uint64_t lesson)
{
    const struct fact *held = find_then(of, ROW_LESSON, lesson, KIND(LESSON_HELD));
    return held != NULL ? pupil_of_page(of, held->lesson.page) : 0;
}

/* Returns the fact that a correction or a void names. NULL: it is neither, or names nothing. */
static const struct fact *find_changed(const struct text_event *of)
{
    const Zhurnal__V1__Event *event = of->event;
    if (event->kind_case == KIND(ENTRY_CORRECTED)) {
        return find_named(of, event->entry_corrected->ref);
    }
    return event->kind_case == KIND(ENTRY_VOIDED) ? find_named(of, event->entry_voided->ref) : NULL;
}

/* Returns the pupil who owns this page, or else the page of this lesson. 0: no pupil does. */
static uint64_t pupil_of_place(const struct text_event *of, uint64_t page, uint64_t lesson)
{
    return page != 0 ? pupil_of_page(of, page) : lesson != 0 ? pupil_of_lesson(of, lesson) : 0;
}

/* Finds the page by the message's page, work, remark or lesson. Returns its only pupil, or 0. */
static uint64_t pupil_of_fields(const struct text_event *of, const ProtobufCMessage *message)
{
    const struct fact *work =
        find_then(of, ROW_WORK, values_named(message, "work"), KIND(WORK_SET));
    const struct fact *remark =
        find_then(of, ROW_REMARK, values_named(message, "remark"), KIND(INSPECTION_RECORDED));
    uint64_t page = values_named(message, "page");
    page = page != 0     ? page
        : work != NULL   ? work->work.page
        : remark != NULL ? remark->remark.page
                         : values_named(message, "pages");
    return pupil_of_place(of, page, values_named(message, "lesson"));
}

static uint64_t person_of_named(const struct text_event *of, const Zhurnal__V1__EventRef *ref)
{
    const struct fact *fact = find_named(of, ref);
    if (fact != NULL && fact->kind == KIND(HOMEWORK_SET)) {
        return pupil_of_page(of, fact->text.page);
    }
    return fact != NULL ? event_table_find(fact->kind)->scope(fact).person : 0;
}

/* The staff's answer to a family's message is about whoever has written that message. */
static uint64_t person_of_reply(const struct text_event *of)
{
    uint64_t role = of_actor(of, ACTOR_ROLE);
    const struct fact *fact =
        role != ZHURNAL__V1__ROLE__ROLE_GUARDIAN && role != ZHURNAL__V1__ROLE__ROLE_PUPIL
        ? find_named(of, of->event->message_sent->reply_to)
        : NULL;
    return fact != NULL ? fact->author : 0;
}

/* Returns the person whom the event is about, or 0 if it is about nobody or about several. */
static uint64_t only_person(const struct search *s)
{
    const Zhurnal__V1__Event *event = s->of->event;
    switch ((int)s->texts) {
    case TEXTS_OF_AUTHOR:
        return of_actor(s->of, ACTOR_PERSON);
    case TEXTS_OF_RECIPIENTS:
        return person_of_reply(s->of);
    case TEXTS_OF_TARGET:
        return event->kind_case == KIND(ENTRY_CORRECTED) &&
                event->entry_corrected->value_case == ZHURNAL__V1__ENTRY_CORRECTED__VALUE_ATTENDANCE
            ? event->entry_corrected->attendance->pupil
            : person_of_named(s->of, event_table_find(s->use.kind)->refers_to(event));
    case TEXTS_OF_NAME:
    case TEXTS_OF_PERSON:
        return values_named(kind_of(event), "pupil") != 0 ? values_named(kind_of(event), "pupil")
                                                          : values_named(kind_of(event), "person");
    default:
        return 0;
    }
}

static void set_person(struct search *s, uint64_t person)
{
    s->person = person;
    s->use.persons[0].at = &s->person;
    s->use.persons[0].count = person != 0;
}

/* Finds the pupils of the homework that the event sets or changes, or else the page's owner. */
static void find_pupils(struct search *s)
{
    const Zhurnal__V1__Event *event = s->of->event;
    const struct fact *changed = find_changed(s->of);
    Zhurnal__V1__HomeworkSet set = ZHURNAL__V1__HOMEWORK_SET__INIT;
    if (event->kind_case == KIND(HOMEWORK_SET)) {
        set = *event->homework_set;
    } else if (changed != NULL && changed->kind == KIND(HOMEWORK_SET)) {
        homework_get_pupils(s->of->facts, changed, &set);
    }
    if (set.n_pupils > 0) {
        s->use.persons[0].at = set.pupils;
        s->use.persons[0].count = set.n_pupils;
    } else if (changed != NULL) {
        const struct event_scope place = event_table_find(changed->kind)->scope(changed);
        set_person(s, pupil_of_place(s->of, place.page, place.lesson));
    } else if (kind_of(event) != NULL) {
        set_person(s,
            pupil_of_place(s->of, values_named(kind_of(event), "page"),
                values_named(kind_of(event), "lesson")));
    }
}

static void find_persons(struct search *s)
{
    const Zhurnal__V1__Event *event = s->of->event;
    set_person(s, only_person(s));
    if (s->person != 0 || s->texts == TEXTS_OF_NOBODY) {
        return;
    }
    if (s->texts == TEXTS_OF_RECIPIENTS) {
        const Zhurnal__V1__MessageSent *sent = event->message_sent;
        const bool is_for_families = sent->class_id == 0 && sent->n_staff == 0;
        s->use.persons[0].at = sent->pupils;
        s->use.persons[0].count = is_for_families ? sent->n_pupils : 0;
        s->use.persons[1].at = sent->guardians;
        s->use.persons[1].count = is_for_families ? sent->n_guardians : 0;
    } else if (event->kind_case == KIND(HOMEWORK_SET) ||
        entry_stamped_level(s->of->payload) >= LEVEL_OF_SECOND_YEAR) {
        find_pupils(s);
    }
}

/* Returns one more person whom the texts are about, for blocks from feature level 12 on; or 0. */
static uint64_t find_other_person(const struct search *s, const ProtobufCMessage *holder)
{
    if (s->texts == TEXTS_OF_RECIPIENTS) {
        return s->of->event->message_sent->about;
    }
    const struct fact *changed = find_changed(s->of);
    if (changed != NULL) {
        const struct event_scope scope = event_table_find(changed->kind)->scope(changed);
        const uint64_t page = scope.page != 0 ? scope.page : scope.also_page;
        return scope.also_person != 0 ? scope.also_person
                                      : pupil_of_place(s->of, page, scope.lesson);
    }
    return s->texts == TEXTS_OF_PAGE || s->texts == TEXTS_OF_PERSON
        ? pupil_of_fields(s->of, holder != &s->of->event->base ? holder : kind_of(s->of->event))
        : 0;
}

/* ---- parts ---- */

/* Passes one personal text of the event to the search's callback. A form_part_cb. */
static void add_use(
    void *arg, const ProtobufCMessage *holder, const ProtobufCFieldDescriptor *field, uint32_t part)
{
    struct search *s = arg;
    const bool is_phone = form_names_a_phone(field);
    /* Skip phones of older entries: older nodes do not know them, and all must erase the same. */
    if (is_phone && entry_stamped_level(s->of->payload) < LEVEL_OF_SIGNATURES) {
        return;
    }
    if (!s->has_persons) {
        s->has_persons = true;
        find_persons(s);
    }
    struct text_use use = s->use;
    use.since_level_12 = find_other_person(s, holder);
    use.part = part;
    if (is_phone) {
        use.category = CATEGORY(CONTACT);
    }
    s->each(s->arg, &use);
}

/* The reason of a correction has the category of its event, because the reason for correcting a
 * name often repeats the name. */
void text_uses_each(const struct text_event *event, text_use_cb each, void *arg)
{
    const struct event_row *row = event_table_find((uint32_t)event->event->kind_case);
    struct search s = {.of = event,
        .each = each,
        .arg = arg,
        .texts = row != NULL ? row->texts : TEXTS_OF_NOBODY,
        .use = {.kind = (uint32_t)event->event->kind_case, .category = CATEGORY(NOTE)}};
    if (s.texts == TEXTS_OF_NAME) {
        s.use.category = CATEGORY(NAME);
    } else if (row != NULL && (row->flags & EVENT_HAS_SECRET_PARTS) != 0) {
        s.use.category = CATEGORY(CONTACT);
    }
    form_each_part(&event->event->base, add_use, &s);
}

/* ---- texts in the draft ---- */

void text_uses_in_draft(const struct text_event *event, text_use_cb each, void *arg)
{
    struct search s = {.of = event,
        .use = {.kind = (uint32_t)event->event->kind_case, .category = CATEGORY(NOTE)}};
    find_pupils(&s);
    if (s.use.persons[0].count > 0) {
        each(arg, &s.use);
    }
}
