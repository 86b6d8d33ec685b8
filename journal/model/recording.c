#include "journal/model/recording.h"

#include "journal/entry/entry.h"
#include "journal/facts/merges.h"
#include "journal/model/long_texts.h"
#include "journal/rules/deadlines.h"
#include "proto/codec/wire.h"

bool recording_is_for_operator(const struct journal_reader *reader)
{
    return reader->caller->kind == ZHURNAL__V1__PRINCIPAL_KIND__PRINCIPAL_KIND_OPERATOR;
}

bool recording_may_list(const struct reading *reading)
{
    return recording_is_for_operator(reading->source.reader) ||
        read_rights_to_report(&reading->access, BY_HEAD, 0);
}

char *recording_name(struct source *source, uint64_t person)
{
    return person == 0 || recording_is_for_operator(source->reader)
        ? source_copy(source, "")
        : source_person_name(source, merges_kept(&source->facts, person));
}

char *recording_beginning(struct source *source, struct bytes text)
{
    enum { TEXT_MAX = 8000 };
    const size_t most = source->reader->text_max;
    return long_texts_shorten(source->arena, text, most != 0 && most < TEXT_MAX ? most : TEXT_MAX);
}

Zhurnal__V1__Recording *recording_of(struct source *source, const struct fact *fact)
{
    Zhurnal__V1__Recording *recording = source_new(source, &zhurnal__v1__recording__descriptor);
    if (recording == NULL) {
        return NULL;
    }
    recording->ref = source_ref(source, fact);
    recording->index = fact->index;
    recording->recorded_at_ms = fact->recorded_at_ms;
    recording->day = deadlines_day_at(&source->facts, fact->recorded_at_ms);
    recording->author = fact->author;
    recording->author_name = recording_name(source, fact->author);
    recording->event_day = fact->day;
    return recording->ref != NULL && recording->author_name != NULL ? recording : NULL;
}

uint64_t recording_role(struct source *source, uint64_t index)
{
    enum { ENTRY_DRAFT = 1, DRAFT_ACTOR = 3, ACTOR_ROLE = 2 };
    struct bytes draft;
    struct bytes actor;
    return wire_slice(source_payload(source, index), ENTRY_DRAFT, &draft) == STATUS_OK &&
            wire_slice(draft, DRAFT_ACTOR, &actor) == STATUS_OK
        ? wire_scalar(actor, ACTOR_ROLE, 0)
        : 0;
}

uint64_t recording_session(struct source *source, uint64_t index)
{
    return entry_session(source_payload(source, index));
}

char *recording_front_end(struct source *source, uint64_t index)
{
    enum { ENTRY_PRINCIPAL = 5, PRINCIPAL_NAME = 2 };
    struct bytes principal;
    struct bytes name;
    const bool has_name = wire_first(source_payload(source, index), ENTRY_PRINCIPAL, &principal) &&
        wire_first(principal, PRINCIPAL_NAME, &name);
    return source_text(source, has_name ? name : bytes_of("", 0));
}
