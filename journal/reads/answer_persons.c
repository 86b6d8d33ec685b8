#include "journal/reads/answer_persons.h"

#include "journal/facts/guardians.h"
#include "journal/facts/merges.h"
#include "journal/facts/messages.h"
#include "journal/facts/notifications.h"
#include "journal/model/pages.h"
#include "journal/model/recorded.h"
#include "journal/reads/object_list.h"
#include "journal/reads/unusual_actions.h"
#include "journal/verdicts.h"
#include "proto/codec/values.h"
#include "proto/short_names.h"

uint64_t answer_persons_of_own_page(struct source *source, uint64_t page)
{
    const struct fact *opened = pages_find(source, page);
    return opened != NULL && opened->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL
        ? opened->page.owner
        : 0;
}

uint64_t answer_persons_of_letter(const struct fact *fact)
{
    const bool is_of_person =
        fact->kind == KIND(MESSAGE_SENT) && (fact->message.audience & AUDIENCE_OF_CLASS) == 0;
    return is_of_person && !(fact->message.of == fact->author && fact->message.is_of_work)
        ? fact->message.of
        : 0;
}

const struct fact *answer_persons_find_event(
    struct source *source, const Zhurnal__V1__EventRef *ref)
{
    struct bytes places;
    struct fact_row place;
    uint64_t index = ref != NULL ? source_find_entry(source, ref->entry_id, &places) : 0;
    return index != 0 && verdicts_next_place(&places, source->facts.school, ref->event, &place)
        ? facts_find(&source->facts, &place, index, ref->event)
        : NULL;
}

/* ---- the walk through an answer ---- */

/* One value of a field: a message, or an id that is not 0. */
struct answer_value {
    const ProtobufCMessage *parent;
    const char *name;
    const ProtobufCMessage *message;
    uint64_t id;
};

/* Returns whether the walk goes into the value's message. */
typedef bool (*value_cb)(void *arg, struct answer_value value);

static void walk(const ProtobufCMessage *parent, value_cb each, void *arg)
{
    for (unsigned i = 0; i < parent->descriptor->n_fields; i++) {
        const ProtobufCFieldDescriptor *field = &parent->descriptor->fields[i];
        const bool is_nested = field->type == PROTOBUF_C_TYPE_MESSAGE;
        if (!is_nested && field->type != PROTOBUF_C_TYPE_FIXED64) {
            continue;
        }
        const struct values values = values_of(parent, field);
        for (size_t k = 0; k < values.count; k++) {
            const struct answer_value value = {.parent = parent,
                .name = field->name,
                .message = is_nested ? values_pointer(values, k) : NULL,
                .id = is_nested ? 0 : values_number(values, k)};
            if ((value.message != NULL || value.id != 0) && each(arg, value) &&
                value.message != NULL) {
                walk(value.message, each, arg);
            }
        }
    }
}

/* ---- pupils ---- */

struct asker {
    uint64_t person; /* The person who reads. 0: the call has no actor. */
    struct facts *facts;
    struct read_objects *objects;
};

static bool is_of_family(const struct asker *asker, uint64_t pupil)
{
    if (asker->person == 0) {
        return false;
    }
    FOR_EACH_CHILD_EVER (link, asker->facts, asker->person, 0) {
        if (link.pupil == pupil) {
            return true;
        }
    }
    return asker->person == pupil;
}

static bool add_pupil(void *arg, struct answer_value value)
{
    const struct asker *asker = arg;
    if (value.message != NULL) {
        /* The receipts or answers of a whole class go to the access log as that one class. */
        const bool is_of_author = value.message->descriptor == &zhurnal__v1__receipts__descriptor ||
            (value.message->descriptor == &zhurnal__v1__question__descriptor &&
                values_message(value.parent, "receipts") != NULL);
        const uint64_t class_id = is_of_author ? values_named(value.parent, "class_id") : 0;
        object_list_add_id(asker->objects, READ_OBJECT_CLASS, class_id);
        return class_id == 0;
    }
    if (strncmp(value.name, "pupil", strlen("pupil")) == 0) {
        const uint64_t page = values_named(value.parent, "page");
        const bool is_page = page != 0 && !is_of_family(asker, value.id);
        object_list_add_id(asker->objects, is_page ? READ_OBJECT_PAGE : READ_OBJECT_PERSON,
            is_page ? page : value.id);
    }
    return true;
}

void answer_persons_add_pupils(struct source *source, uint64_t asker,
    const ProtobufCMessage *message, struct read_objects *objects)
{
    walk(message, add_pupil, &(struct asker){asker, &source->facts, objects});
}

/* ---- persons whom no page and no class covers ---- */

struct adding {
    struct source *source;
    struct read_objects *objects;
};

static bool has_text(const char *text)
{
    return text != NULL && text[0] != '\0';
}

static void add_person(struct adding *a, uint64_t person)
{
    if (person != 0) {
        a->objects = object_list_add_unbounded(
            a->source, a->objects, (struct read_object){.kind = READ_OBJECT_PERSON, .id = person});
    }
}

static void add_if_guardian(struct adding *a, uint64_t person)
{
    FOR_EACH_CHILD_EVER (link, &a->source->facts, person, 0) {
        add_person(a, person);
        break;
    }
}

static bool add_subject_of_letter(void *arg, uint32_t k, const struct fact *fact)
{
    (void)k;
    add_person(arg, answer_persons_of_letter(fact));
    return true;
}

static void add_addressee(struct adding *a, const Zhurnal__V1__Message *letter)
{
    const struct fact *sent = letter->announcement || letter->text_withheld
        ? NULL
        : answer_persons_find_event(a->source, letter->ref);
    if (sent != NULL) {
        (void)recorded_each_of_event(a->source, sent, add_subject_of_letter, a);
    }
}

/* Logs the person for a telephone or an adult's birth date. A pupil's is covered by his class. */
static void add_card(struct adding *a, const Zhurnal__V1__Person *card)
{
    const bool is_pupil =
        facts_with_history(&a->source->facts, ROW_PUPIL, card->person, 0).count > 0;
    if (has_text(card->phone) || (has_text(card->birth_date) && !is_pupil)) {
        add_person(a, card->person);
    }
}

static void add_asker_of_printout(struct adding *a, const Zhurnal__V1__Printout *printout)
{
    const struct fact *asked = notifications_printout(&a->source->facts, printout->pupil);
    if (asked != NULL && has_text(printout->author_name)) {
        add_if_guardian(a, merges_kept(&a->source->facts, asked->author));
    }
}

/* The reason for a change of the teacher of a pupil's own page is a text about that pupil. */
static void add_pupil_of_assignment(struct adding *a, const Zhurnal__V1__Fact *quote)
{
    if (quote->n_parts > 0 && quote->event != NULL &&
        quote->event->kind_case == KIND(TEACHING_ASSIGNED)) {
        add_person(a, answer_persons_of_own_page(a->source, quote->event->teaching_assigned->page));
    }
}

struct noting {
    struct adding *adding;
    int64_t recorded_at_ms;
};

static void add_other_of_action(void *arg, const struct unusual_action *action)
{
    const struct noting *noting = arg;
    add_person(
        noting->adding, action->recorded_at_ms == noting->recorded_at_ms ? action->other : 0);
}

/* A note about a new guardian link shows that parent's name, so he goes to the access log. */
static void add_other_of_note(struct adding *a, const Zhurnal__V1__AccessNote *note)
{
    struct noting noting = {a, note->recorded_at_ms};
    const struct unusual_search search = {
        .source = a->source, .each = add_other_of_action, .arg = &noting};
    unusual_actions_find(&search, note->person);
}

/* Adds the persons whose texts are in this message without a guardian's id. */
static void add_subjects(struct adding *a, const ProtobufCMessage *message)
{
    if (message->descriptor == &zhurnal__v1__person__descriptor) {
        add_card(a, (const void *)message);
    } else if (message->descriptor == &zhurnal__v1__message__descriptor) {
        add_addressee(a, (const void *)message);
    } else if (message->descriptor == &zhurnal__v1__printout__descriptor) {
        add_asker_of_printout(a, (const void *)message);
    } else if (message->descriptor == &zhurnal__v1__fact__descriptor) {
        add_pupil_of_assignment(a, (const void *)message);
    } else if (message->descriptor == &zhurnal__v1__access_note__descriptor) {
        add_other_of_note(a, (const void *)message);
    }
}

static bool may_name_guardian(const char *field)
{
    static const char *const names[] = {"person", "author", "reader", "requester"};
    bool may = false;
    for (size_t i = 0; !may && i < sizeof names / sizeof *names; i++) {
        may = strcmp(field, names[i]) == 0;
    }
    return may;
}

static bool add_adult(void *arg, struct answer_value value)
{
    if (value.message != NULL) {
        add_subjects(arg, value.message);
    } else if (may_name_guardian(value.name)) {
        add_if_guardian(arg, value.id);
    }
    return true;
}

void answer_persons_add_adults(
    struct source *source, const ProtobufCMessage *reply, struct read_objects *objects)
{
    walk(reply, add_adult, &(struct adding){source, objects});
}
