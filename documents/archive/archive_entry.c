#include "documents/archive/archive_entry.h"

#include "base/numbers.h"
#include "base/status.h"
#include "base/uuid.h"
#include "proto/codec/wire.h"
#include "proto/proof/merkle.h"
#include "proto/proof/tree_leaf.h"
#include "proto/short_names.h"

#include <stdlib.h>

enum {
    GROUP = 1, /* The id of the Raft group. A cluster has only one. */

    /* The offsets of the fields in the hashed bytes of a verdict. */
    AT_RULE = 1,
    AT_EVENT = 5,
    AT_SCHOOL = 9,
    AT_SCHOOL_INDEX = 17,
    AT_CHAIN = 25,
    AT_FIRST_INDEX = 57,
    AT_COUNT = 65,
    VERDICT_HEAD = 69,
    VERDICT_EVENT = 13,

    /* Protobuf field numbers. */
    ENTRY_DRAFT = 1,
    ENTRY_SEALED = 3,
    DRAFT_EVENTS = 4,
    SEALED_ALG = 3,
    YEAR_OPENED_YEAR = 1,
    PAGE_OPENED_YEAR = 6,
    EVENT_PERSON = 1,
    MERGED_DROPPED = 2,
    DRAFT_ENTRY_ID = 1,
    VOIDED_REF = 1,
    REF_ENTRY_ID = 1,
    FIRST_NAME_PART = 2,
    LAST_NAME_PART = 5,
};

/* ---- the format ---- */

static bool take_sized(struct bytes *rest, struct bytes *piece)
{
    uint32_t size;
    if (rest->size < sizeof size) {
        return false;
    }
    memcpy(&size, rest->data, sizeof size);
    *piece = bytes_of(rest->data + sizeof size, be32toh(size));
    if (piece->size > rest->size - sizeof size) {
        return false;
    }
    *rest = bytes_of(piece->data + piece->size, rest->size - sizeof size - piece->size);
    return true;
}

bool archive_entry_take(struct bytes *rest, struct archive_entry *entry)
{
    if (rest->size < sizeof entry->index) {
        return false;
    }
    entry->index = get_u64_be(rest->data);
    *rest = bytes_of(rest->data + sizeof entry->index, rest->size - sizeof entry->index);
    return take_sized(rest, &entry->payload) && take_sized(rest, &entry->verdict) &&
        entry->verdict.size >= VERDICT_HEAD &&
        (entry->verdict.size - VERDICT_HEAD) % VERDICT_EVENT == 0;
}

int archive_entry_put(const struct archive_entry *entry, struct buffer *out)
{
    const struct bytes pieces[] = {entry->payload, entry->verdict};
    const size_t size =
        sizeof entry->index + 2 * sizeof(uint32_t) + entry->payload.size + entry->verdict.size;
    uint8_t *at = buffer_reserve(out, size);
    if (at == NULL) {
        return STATUS_NO_MEMORY;
    }
    put_u64_be(at, entry->index);
    at += sizeof entry->index;
    for (size_t i = 0; i < sizeof pieces / sizeof *pieces; i++) {
        put_u32_be(at, (uint32_t)pieces[i].size);
        memcpy(at + sizeof(uint32_t), pieces[i].data, pieces[i].size);
        at += sizeof(uint32_t) + pieces[i].size;
    }
    buffer_commit(out, size);
    return STATUS_OK;
}

int archive_entry_put_verdict(const Zhurnal__V1__Verdict *verdict, struct buffer *out)
{
    const size_t size = VERDICT_HEAD + verdict->n_events * VERDICT_EVENT;
    uint8_t *at = buffer_reserve(out, size);
    if (at == NULL) {
        return STATUS_NO_MEMORY;
    }
    memset(at, 0, VERDICT_HEAD);
    at[0] = (uint8_t)verdict->outcome;
    put_u32_be(at + AT_RULE, (uint32_t)verdict->rule);
    put_u32_be(at + AT_EVENT, verdict->event);
    put_u64_be(at + AT_SCHOOL, verdict->school);
    put_u64_be(at + AT_SCHOOL_INDEX, verdict->school_index);
    if (verdict->school_chain.len == SHA256_SIZE) {
        memcpy(at + AT_CHAIN, verdict->school_chain.data, SHA256_SIZE);
    }
    put_u64_be(at + AT_FIRST_INDEX, verdict->first_index);
    put_u32_be(at + AT_COUNT, (uint32_t)verdict->n_events);
    at += VERDICT_HEAD;
    for (size_t i = 0; i < verdict->n_events; i++, at += VERDICT_EVENT) {
        at[0] = (uint8_t)verdict->events[i]->timeliness;
        put_u64_be(at + 1, (uint64_t)verdict->events[i]->due_at_ms);
        put_u32_be(at + 1 + sizeof(uint64_t), verdict->events[i]->warnings);
    }
    buffer_commit(out, size);
    return STATUS_OK;
}

size_t archive_entry_event_count(const struct archive_entry *entry)
{
    return (entry->verdict.size - VERDICT_HEAD) / VERDICT_EVENT;
}

uint8_t archive_entry_timeliness(const struct archive_entry *entry, size_t i, int64_t *due_at_ms)
{
    const uint8_t *at = entry->verdict.data + VERDICT_HEAD + i * VERDICT_EVENT;
    *due_at_ms = (int64_t)get_u64_be(at + 1);
    return at[0];
}

uint64_t archive_entry_school_index(const struct archive_entry *entry)
{
    return get_u64_be(entry->verdict.data + AT_SCHOOL_INDEX);
}

/* ---- hashes ---- */

enum { AT_BARE = TREE_LEAF_DATA_SIZE - 2 * SHA256_SIZE };

static void leaf_data_of(
    const struct archive_entry *entry, struct bytes payload, uint8_t data[TREE_LEAF_DATA_SIZE])
{
    uint8_t of_verdict[SHA256_SIZE];
    sha256_of(entry->verdict, of_verdict);
    tree_leaf_data(&(struct tree_entry){GROUP, entry->index, payload, of_verdict}, data);
}

void archive_entry_bare_hash(const struct archive_entry *entry, uint8_t hash[SHA256_SIZE])
{
    uint8_t data[TREE_LEAF_DATA_SIZE];
    leaf_data_of(entry, entry->payload, data);
    memcpy(hash, data + AT_BARE, SHA256_SIZE);
}

void archive_entry_leaf(
    const struct archive_entry *entry, const uint8_t bare[SHA256_SIZE], uint8_t leaf[SHA256_SIZE])
{
    uint8_t data[TREE_LEAF_DATA_SIZE];
    leaf_data_of(entry, bytes_of("", 0), data);
    memcpy(data + AT_BARE, bare, SHA256_SIZE);
    merkle_leaf(bytes_of(data, sizeof data), leaf);
}

/* ---- the contents of an entry ---- */

bool archive_entry_is_accepted(const struct archive_entry *entry)
{
    return entry->verdict.data[0] == ZHURNAL__V1__OUTCOME__OUTCOME_ACCEPTED;
}

bool archive_entry_may_be_omitted(const struct archive_entry *entry)
{
    bool all_have_limits = true;
    for (size_t at = VERDICT_HEAD; at < entry->verdict.size; at += VERDICT_EVENT) {
        all_have_limits &= entry->verdict.data[at] > ZHURNAL__V1__TIMELINESS__TIMELINESS_NA;
    }
    return !archive_entry_is_accepted(entry) || all_have_limits;
}

/* Iterates over the events of an accepted entry. An event's kind is its protobuf field number. */
struct kinds {
    struct wire_reader draft, event;
};

static struct kinds kinds_of(const struct archive_entry *entry)
{
    struct bytes draft = {0};
    if (!archive_entry_is_accepted(entry) || !wire_first(entry->payload, ENTRY_DRAFT, &draft)) {
        draft.size = 0;
    }
    return (struct kinds){.draft = wire_reader_of(draft)};
}

static bool next_kind(struct kinds *kinds, struct wire_field *kind)
{
    struct wire_field field;
    for (;;) {
        while (wire_next(&kinds->event, kind)) {
            if (kind->type == WIRE_BYTES) {
                return true;
            }
        }
        if (!wire_next(&kinds->draft, &field)) {
            return false;
        }
        if (field.number == DRAFT_EVENTS && field.type == WIRE_BYTES) {
            kinds->event = wire_reader_of(field.bytes);
        }
    }
}

bool archive_entry_opens(const struct archive_entry *entry, uint64_t year, struct bytes *opened)
{
    struct kinds kinds = kinds_of(entry);
    struct wire_field kind;
    bool opens = false;
    while (next_kind(&kinds, &kind)) {
        if (kind.number == KIND(SCHOOL_YEAR_OPENED) &&
            wire_scalar(kind.bytes, YEAR_OPENED_YEAR, 0) == year) {
            *opened = kind.bytes;
            opens = true;
        }
        opens |= kind.number == KIND(PAGE_OPENED) &&
            wire_scalar(kind.bytes, PAGE_OPENED_YEAR, 0) == year;
    }
    return opens;
}

static bool has_id(const struct buffer *ids, struct bytes id)
{
    for (size_t at = 0; id.size == UUID_SIZE && at < ids->size; at += UUID_SIZE) {
        if (memcmp(ids->bytes + at, id.data, UUID_SIZE) == 0) {
            return true;
        }
    }
    return false;
}

int archive_entry_note_blocks(
    const struct archive_entry *entry, struct buffer *blocks, bool *changes_them)
{
    struct kinds kinds = kinds_of(entry);
    struct wire_field kind;
    struct bytes outer;
    struct bytes id;
    bool is_block = false;
    *changes_them = false;
    while (next_kind(&kinds, &kind)) {
        is_block |= kind.number == KIND(TEXTS_BLOCKED);
        *changes_them |= is_block || kind.number == KIND(TEXTS_ERASED) ||
            (kind.number == KIND(ENTRY_VOIDED) && wire_first(kind.bytes, VOIDED_REF, &outer) &&
                wire_first(outer, REF_ENTRY_ID, &id) && has_id(blocks, id));
    }
    return is_block && wire_first(entry->payload, ENTRY_DRAFT, &outer) &&
            wire_first(outer, DRAFT_ENTRY_ID, &id) && id.size == UUID_SIZE
        ? buffer_append(blocks, id.data, id.size)
        : STATUS_OK;
}

void archive_names_add(struct archive_names *names, uint64_t part)
{
    if (part == 0 || part >= ARCHIVE_PARTS_MAX) {
        return;
    }
    for (; names->end <= part; names->end++) {
        names->is_name[names->end] = false;
    }
    names->is_name[part] = true;
}

void archive_entry_names(const struct archive_entry *entry, struct archive_names *names)
{
    struct kinds kinds = kinds_of(entry);
    struct wire_field kind;
    names->end = 0;
    while (next_kind(&kinds, &kind)) {
        const bool is_person =
            kind.number == KIND(PERSON_REGISTERED) || kind.number == KIND(PERSON_UPDATED);
        for (uint32_t field = FIRST_NAME_PART; is_person && field <= LAST_NAME_PART; field++) {
            archive_names_add(names, wire_scalar(kind.bytes, field, 0));
        }
    }
}

bool archive_entry_is_name(void *names, size_t part)
{
    const struct archive_names *own = names;
    return part < own->end && own->is_name[part];
}

/* Sets *parts to the numbers of the entry's personal texts that are erased. */
static void find_erased(const struct archive_entry *entry, struct archive_names *parts)
{
    struct wire_reader reader = wire_reader_of(entry->payload);
    struct wire_field field;
    parts->end = 0;
    for (size_t part = 1; wire_next(&reader, &field);) {
        if (field.number == ENTRY_SEALED && field.type == WIRE_BYTES) {
            archive_names_add(parts, wire_scalar(field.bytes, SEALED_ALG, 0) != 0 ? part : 0);
            part++;
        }
    }
}

int archive_entry_note_erased(const struct archive_entry *entry, struct archive_names *room,
    struct archive_erasures *erasures)
{
    struct kinds kinds = kinds_of(entry);
    struct wire_field kind;
    int status = STATUS_OK;
    find_erased(entry, room);
    while (status == STATUS_OK && next_kind(&kinds, &kind)) {
        const uint64_t ids[] = {
            wire_scalar(kind.bytes, EVENT_PERSON, 0), wire_scalar(kind.bytes, MERGED_DROPPED, 0)};
        const struct archive_erased_name name = {ids[0], archive_entry_school_index(entry)};
        bool is_erased = false;
        for (uint32_t field = FIRST_NAME_PART; field <= LAST_NAME_PART; field++) {
            is_erased |= archive_entry_is_name(room, wire_scalar(kind.bytes, field, 0));
        }
        if (kind.number == KIND(TEXTS_BLOCKED) || kind.number == KIND(PERSONS_MERGED)) {
            status = buffer_append(&erasures->blocked, ids,
                kind.number == KIND(TEXTS_BLOCKED) ? sizeof *ids : sizeof ids);
        } else if (is_erased &&
            (kind.number == KIND(PERSON_REGISTERED) || kind.number == KIND(PERSON_UPDATED))) {
            status = buffer_append(&erasures->names, &name, sizeof name);
        }
    }
    return status;
}

uint64_t archive_erasures_find_unblocked(struct archive_erasures *erasures)
{
    const struct archive_erased_name *names = (const void *)erasures->names.bytes;
    const size_t count = erasures->blocked.size / sizeof(uint64_t);
    if (count > 0) {
        qsort(erasures->blocked.bytes, count, sizeof(uint64_t), numbers_compare_at);
    }
    for (size_t i = 0; i < erasures->names.size / sizeof *names; i++) {
        if (count == 0 ||
            bsearch(&names[i].person, erasures->blocked.bytes, count, sizeof(uint64_t),
                numbers_compare_at) == NULL) {
            return names[i].entry;
        }
    }
    return 0;
}

void archive_erasures_deinit(struct archive_erasures *erasures)
{
    buffer_deinit(&erasures->names);
    buffer_deinit(&erasures->blocked);
}
