#include "journal/text_uses.h"

#include "journal/entry/form.h"
#include "journal/entry/kind.h"
#include "journal/facts/entries.h"
#include "journal/facts/homework.h"
#include "journal/rules/event_table.h"
#include "journal/rules/judge.h"
#include "journal/verdicts.h"
#include "proto/codec/wire.h"

#define CATEGORY(name) ZHURNAL__V1__TEXT_CATEGORY__TEXT_CATEGORY_##name

enum { DRAFT_ACTOR = 3, ACTOR_PERSON = 1, ACTOR_ROLE = 2 };

struct search {
    const struct text_event *of;
    text_use_cb each;
    void *arg;
    bool has_persons; /* They are looked up for the first part: most events have none. */
    uint64_t person;  /* Where there is only one, `use` points here. */
    struct text_use use;
};

/* ---- fields of a decoded message ---- */

static bool is_set(const ProtobufCMessage *message, const ProtobufCFieldDescriptor *field)
{
    uint32_t chosen = field->id;
    if ((field->flags & PROTOBUF_C_FIELD_FLAG_ONEOF) != 0) {
        memcpy(&chosen, (const char *)message + field->quantifier_offset, sizeof chosen);
    }
    return chosen == field->id;
}

/* 0: the message has no such field. */
static uint64_t id_in(const ProtobufCMessage *message, const char *name)
{
    const ProtobufCFieldDescriptor *field =
        protobuf_c_message_descriptor_get_field_by_name(message->descriptor, name);
    uint64_t id = 0;
    if (field != NULL && field->type == PROTOBUF_C_TYPE_FIXED64 && is_set(message, field)) {
        memcpy(&id, (const char *)message + field->offset, sizeof id);
    }
    return id;
}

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

/* The answer must stay the same for ever. So a later entry under the same id does not count, and
 * neither does a fact that its row may forget. */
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
    const struct fact_list list = facts_stored(of->facts, &row);
    const struct fact *found = NULL;
    for (size_t i = 0; i < list.count; i++) {
        const struct fact *fact = &list.at[i];
        if (fact->kind == kind && fact->index <= of->index &&
            (found == NULL || fact->index >= found->index)) {
            found = fact;
        }
    }
    return found;
}

/* 0: the page is not one pupil's own. */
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

/* What a correction or a void names. NULL: the event is neither, or names nothing. */
static const struct fact *find_changed(const struct text_event *of)
{
    const Zhurnal__V1__Event *event = of->event;
    if (event->kind_case == KIND(ENTRY_CORRECTED)) {
        return find_named(of, event->entry_corrected->ref);
    }
    return event->kind_case == KIND(ENTRY_VOIDED) ? find_named(of, event->entry_voided->ref) : NULL;
}

/* On whose own page the event stands, or what it changes. 0: on nobody's. */
static uint64_t owner_of_place(const struct text_event *of)
{
    const ProtobufCMessage *kind = kind_of(of->event);
    const struct fact *changed = find_changed(of);
    struct event_scope place = {0};
    if (changed != NULL) {
        place = event_table_find(changed->kind)->scope(changed);
    } else if (kind != NULL) {
        place = (struct event_scope){.page = id_in(kind, "page"), .lesson = id_in(kind, "lesson")};
    }
    if (place.page != 0) {
        return pupil_of_page(of, place.page);
    }
    return place.lesson != 0 ? pupil_of_lesson(of, place.lesson) : 0;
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

/* 0: the event is about nobody, or about several. */
static uint64_t only_person(const struct text_event *of)
{
    const Zhurnal__V1__Event *event = of->event;
    const ProtobufCMessage *kind = kind_of(event);
    switch ((int)event->kind_case) {
    case ZHURNAL__V1__EVENT__KIND__NOT_SET:
        return 0;
    case KIND(SUBSCRIPTION_SET):
        return of_actor(of, ACTOR_PERSON);
    case KIND(MESSAGE_SENT):
        return person_of_reply(of);
    case KIND(ENTRY_CORRECTED):
        return event->entry_corrected->value_case == ZHURNAL__V1__ENTRY_CORRECTED__VALUE_ATTENDANCE
            ? event->entry_corrected->attendance->pupil
            : person_of_named(of, event->entry_corrected->ref);
    case KIND(ENTRY_VOIDED):
        return person_of_named(of, event->entry_voided->ref);
    case KIND(REQUEST_ANSWERED):
        return person_of_named(of, event->request_answered->request);
    default:
        return id_in(kind, "pupil") != 0 ? id_in(kind, "pupil") : id_in(kind, "person");
    }
}

/* The pupils of the homework that the event gives or changes, or else the owner of its page. */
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
    s->person = set.n_pupils == 0 ? owner_of_place(s->of) : 0;
    s->use.persons[0].at = s->person != 0 ? &s->person : set.pupils;
    s->use.persons[0].count = s->person != 0 ? 1 : set.n_pupils;
}

static void find_persons(struct search *s)
{
    const Zhurnal__V1__Event *event = s->of->event;
    const Zhurnal__V1__MessageSent *sent =
        event->kind_case == KIND(MESSAGE_SENT) ? event->message_sent : NULL;
    s->has_persons = true;
    s->person = only_person(s->of);
    if (s->person != 0) {
        s->use.persons[0].at = &s->person;
        s->use.persons[0].count = 1;
    } else if (sent != NULL && sent->class_id == 0 && sent->n_staff == 0) {
        s->use.persons[0].at = sent->pupils;
        s->use.persons[0].count = sent->n_pupils;
        s->use.persons[1].at = sent->guardians;
        s->use.persons[1].count = sent->n_guardians;
    } else if (event->kind_case == KIND(HOMEWORK_SET) ||
        entry_stamped_level(s->of->payload) >= LEVEL_OF_SECOND_YEAR) {
        find_pupils(s); /* Older entries stay as they were: their acts are carried out. */
    }
}

/* ---- parts ---- */

static Zhurnal__V1__TextCategory category_of(const Zhurnal__V1__Event *event)
{
    switch ((int)event->kind_case) {
    case KIND(PERSON_REGISTERED):
    case KIND(PERSON_UPDATED):
        return CATEGORY(NAME);
    case KIND(SUBSCRIPTION_SET):
    case KIND(CREDENTIAL_SET):
        return CATEGORY(CONTACT);
    default:
        return CATEGORY(NOTE);
    }
}

static void add_use(struct search *s, uint32_t part)
{
    if (part == 0) {
        return;
    }
    if (!s->has_persons) {
        find_persons(s);
    }
    s->use.part = part;
    s->each(s->arg, &s->use);
}

/* The parts that the message names, and those in its lists, such as the remarks of an inspection.
 */
static void search_in(struct search *s, const ProtobufCMessage *message)
{
    for (unsigned i = 0; i < message->descriptor->n_fields; i++) {
        const ProtobufCFieldDescriptor *field = &message->descriptor->fields[i];
        const char *place = (const char *)message + field->offset;
        if (field->label != PROTOBUF_C_LABEL_REPEATED) {
            if (field->type == PROTOBUF_C_TYPE_UINT32 && is_set(message, field) &&
                form_names_a_part(field)) {
                uint32_t part;
                memcpy(&part, place, sizeof part);
                add_use(s, part);
            }
        } else if (field->type == PROTOBUF_C_TYPE_MESSAGE) {
            size_t count;
            ProtobufCMessage *const *list;
            memcpy(&count, (const char *)message + field->quantifier_offset, sizeof count);
            memcpy(&list, place, sizeof list);
            for (size_t k = 0; k < count; k++) {
                search_in(s, list[k]);
            }
        }
    }
}

/* The reason of a correction has the category of its event: that of a corrected name often repeats
 * the name. */
void text_uses_each(const struct text_event *event, text_use_cb each, void *arg)
{
    const ProtobufCMessage *kind = kind_of(event->event);
    struct search s = {.of = event,
        .each = each,
        .arg = arg,
        .use = {.kind = (uint32_t)event->event->kind_case, .category = category_of(event->event)}};
    add_use(&s, event->event->correction_reason_part);
    if (kind != NULL) {
        search_in(&s, kind);
    }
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
