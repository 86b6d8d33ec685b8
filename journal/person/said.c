#include "journal/person/said.h"

#include "journal/model/recording.h"
#include "journal/person/wording.h"
#include "journal/verdicts.h"
#include "proto/codec/wire.h"
#include "proto/short_names.h"

enum { ENTRY_SEALED = 3, SEALED_SUBJECT = 1 };

/* ---- fields ---- */

const ProtobufCMessage *said_message(const Zhurnal__V1__Event *event)
{
    /* All members of the union are pointers to messages. */
    return event->kind_case != 0 && event->school_registered != NULL
        ? &event->school_registered->base
        : NULL;
}

/* ---- around the event ---- */

const Zhurnal__V1__EventRef *said_reference(const Zhurnal__V1__Event *event)
{
    const ProtobufCMessage *message = said_message(event);
    for (unsigned i = 0; message != NULL && i < message->descriptor->n_fields; i++) {
        const ProtobufCFieldDescriptor *field = &message->descriptor->fields[i];
        if (field->descriptor != &zhurnal__v1__event_ref__descriptor) {
            continue;
        }
        const struct wording_field *row = wording_of_field(message->descriptor, field);
        const struct values values = values_of(message, field);
        if (row != NULL && row->form == WORDING_REFERENCE && values.count > 0) {
            return values_pointer(values, 0);
        }
    }
    return event->replaces;
}

void said_find_fact(struct source *source, struct said *said)
{
    struct facts *facts = &source->facts;
    struct verdicts_draft draft;
    struct fact_row place;
    if (!said->is_accepted || said->fact != NULL ||
        !verdicts_get_draft(facts->txn, source->reader->journal->verdicts, said->index, &draft) ||
        !verdicts_next_place(&draft.places, facts->school, said->number, &place)) {
        return;
    }
    said->row = facts_stored(facts, &place);
    said->fact = facts_find_in(said->row, said->index, said->number);
    if (said->fact != NULL && said->recorded->kind_case == KIND(ENTRY_CORRECTED)) {
        said->event = source_event(source, said->fact);
    }
}

bool said_find_target(struct source *source, const struct said *said, struct said *target)
{
    const Zhurnal__V1__EventRef *ref = said_reference(said->recorded);
    struct bytes places;
    struct verdict verdict;
    struct fact at;
    uint64_t index = ref != NULL ? source_find_entry(source, ref->entry_id, &places) : 0;
    /* A refused event may name itself, or a later one. */
    bool is_earlier =
        index != 0 && (index < said->index || (index == said->index && ref->event < said->number));
    if (!is_earlier ||
        !journal_verdict(
            source->facts.txn, source->reader->journal, index, source->arena, &verdict) ||
        !source_find_event(source, index, ref->event, &at)) {
        return false;
    }
    *target = (struct said){.index = index,
        .number = ref->event,
        .payload = source->entry->payload,
        .author = at.author,
        .role = (uint32_t)recording_role(source, index),
        .is_accepted = verdict.outcome == VERDICT_ACCEPTED};
    target->recorded = target->event = source_event(source, &at);
    said_find_fact(source, target);
    return true;
}

uint64_t said_subject(const struct said *said, uint32_t part)
{
    struct wire_reader reader = wire_reader_of(said->payload);
    struct wire_field field;
    for (uint32_t count = 0; part != 0 && wire_next(&reader, &field);) {
        if (field.number == ENTRY_SEALED && field.type == WIRE_BYTES && ++count == part) {
            return wire_scalar(field.bytes, SEALED_SUBJECT, 0);
        }
    }
    return 0;
}
