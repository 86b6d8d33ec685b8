#include "journal/entry/entry.h"

#include "journal/levels.h"
#include "proto/codec/field_bytes.h"
#include "proto/codec/frozen.h"
#include "proto/codec/guard.h"
#include "proto/codec/wire.h"
#include "proto/feature_levels.h"
#include "proto/proof/tree_leaf.h"

#include <assert.h>
#include <stdlib.h>

enum {
    FIELD_DRAFT = 1,
    FIELD_SEALED = 3,
    FIELD_RECORDED_AT = 4,
    FIELD_PRINCIPAL = 5,
    FIELD_LEVEL = 8,
    FIELD_SESSION = 13,
    DRAFT_FIELD_SCHOOL = 2,

    SEALED_SUBJECT = 1,
    SEALED_BASIS = 2,
    SEALED_ALG = 3,
    SEALED_BYTES = 5,

    ALG_CLEAR = 0,
    ALG_ERASED = 1,
};

/* ---- messages ---- */

static int status_of(const void *decoded, const struct arena *arena)
{
    if (decoded != NULL) {
        return STATUS_OK;
    }
    return arena->status != STATUS_OK ? arena->status : STATUS_MALFORMED;
}

/* ---- encoding ---- */

/* The salt of personal text number k is the first 16 bytes of SHA-256(key ‖ k u32). So one random
 * key serves all texts of an entry. */
static void choose_salt(const uint8_t key[ENTRY_SALT_KEY_SIZE], uint32_t k, uint8_t salt[SALT_SIZE])
{
    uint8_t hash[SHA256_SIZE];
    struct sha256 sha;
    sha256_init(&sha);
    sha256_update(&sha, key, ENTRY_SALT_KEY_SIZE);
    sha256_update_u32(&sha, k);
    sha256_final(&sha, hash);
    memcpy(salt, hash, SALT_SIZE);
}

static Zhurnal__V1__Sealed *seal(const Zhurnal__V1__Personal *part, uint32_t k,
    const uint8_t key[ENTRY_SALT_KEY_SIZE], struct arena *arena)
{
    size_t text = strlen(part->text);
    Zhurnal__V1__Sealed *sealed = arena_alloc(arena, sizeof *sealed);
    uint8_t *data = arena_alloc(arena, SALT_SIZE + text);
    if (sealed == NULL || data == NULL) {
        return NULL;
    }
    if (part->salt.len == SALT_SIZE) {
        memcpy(data, part->salt.data, SALT_SIZE);
    } else {
        choose_salt(key, k, data);
    }
    memcpy(data + SALT_SIZE, part->text, text);
    zhurnal__v1__sealed__init(sealed);
    sealed->subject = part->subject;
    sealed->basis = part->basis;
    sealed->alg = ALG_CLEAR;
    sealed->sealed = (ProtobufCBinaryData){.data = data, .len = SALT_SIZE + text};
    return sealed;
}

static bool seal_all(const struct submission *submission, const uint8_t key[ENTRY_SALT_KEY_SIZE],
    struct arena *arena, Zhurnal__V1__Entry *message)
{
    message->n_sealed = submission->personal_count;
    message->sealed = arena_alloc(arena, message->n_sealed * sizeof(struct Zhurnal__V1__Sealed *));
    if (message->sealed == NULL) {
        return false;
    }
    for (size_t i = 0; i < message->n_sealed; i++) {
        message->sealed[i] = seal(submission->personal[i], (uint32_t)i + 1, key, arena);
        if (message->sealed[i] == NULL) {
            return false;
        }
    }
    return true;
}

/* protobuf-c declares this pointer writable, but only reads through it when it packs. */
static ProtobufCBinaryData binary(struct bytes bytes)
{
    return (ProtobufCBinaryData){.data = (uint8_t *)(uintptr_t)bytes.data, .len = bytes.size};
}

/* Every node must be able to decode the entry. The draft was already decoded within
 * SUBMISSION_ARENA_LIMIT, so the principal must fit into the rest of ENTRY_ARENA_LIMIT. */
static int check_principal(struct bytes payload)
{
    struct arena arena;
    struct bytes encoded;
    struct arena_start start;
    arena_init_in(&arena, ENTRY_ARENA_LIMIT - SUBMISSION_ARENA_LIMIT, &start);
    int status = wire_slice(payload, FIELD_PRINCIPAL, &encoded);
    if (status == STATUS_OK) {
        status = status_of(
            guard_decode(&zhurnal__v1__principal__descriptor, encoded, &arena, NULL), &arena);
    }
    arena_reset(&arena);
    return status;
}

int entry_encode(const struct submission *submission, const struct entry_stamp *stamp,
    uint8_t **payload, size_t *size)
{
    assert(stamp->principal != NULL && stamp->level > 0);

    struct arena arena;
    struct arena_start start;
    arena_init_in(&arena, guard_arena_limit(SUBMISSION_REQUEST_MAX), &start);
    Zhurnal__V1__Entry message = ZHURNAL__V1__ENTRY__INIT;
    message.draft = binary(submission->slice);
    message.signature = binary(submission->signature);
    message.recorded_at_ms = stamp->recorded_at_ms;
    Zhurnal__V1__Principal principal = *stamp->principal;
    principal.limited_roles = stamp->level >= LEVEL_OF_FAMILIES ? principal.limited_roles : 0;
    message.principal = &principal;
    message.received_by = stamp->received_by;
    message.leader = stamp->leader;
    message.level = stamp->level;
    message.clock_epoch = stamp->clock_epoch;
    message.clock_untrusted = stamp->clock_untrusted;
    message.session = stamp->level >= LEVEL_OF_SECOND_YEAR ? submission->session : 0;

    int status = STATUS_NO_MEMORY;
    *payload = NULL;
    *size = 0;
    if (seal_all(submission, stamp->salt_key, &arena, &message)) {
        *size = zhurnal__v1__entry__get_packed_size(&message);
        *payload = malloc(*size);
    }
    if (*payload != NULL) {
        size_t packed = zhurnal__v1__entry__pack(&message, *payload);
        assert(packed == *size);
        status = check_principal(bytes_of(*payload, *size));
    }
    if (status != STATUS_OK) {
        free(*payload);
        *payload = NULL;
    }
    arena_reset(&arena);
    return status;
}

/* ---- decoding ---- */

int64_t entry_recorded_at(struct bytes payload)
{
    return (int64_t)wire_scalar(payload, FIELD_RECORDED_AT, 0);
}

uint64_t entry_session(struct bytes payload)
{
    return wire_scalar(payload, FIELD_SESSION, 0);
}

uint64_t entry_school(struct bytes payload)
{
    struct bytes draft;
    return wire_first(payload, FIELD_DRAFT, &draft) ? wire_scalar(draft, DRAFT_FIELD_SCHOOL, 0) : 0;
}

uint32_t entry_stamped_level(struct bytes payload)
{
    return (uint32_t)wire_scalar(payload, FIELD_LEVEL, 1);
}

bool entry_is_of_level_1(struct bytes payload)
{
    return wire_scalar(payload, FIELD_LEVEL, 1) <= 1;
}

/* Returns false unless the payload has exactly one draft and one principal. */
static bool split(struct entry *entry, struct bytes *principal)
{
    struct wire_reader reader = wire_reader_of(entry->payload);
    struct wire_field field;
    bool ok = true;
    while (wire_next(&reader, &field)) {
        if (field.number == FIELD_DRAFT || field.number == FIELD_PRINCIPAL) {
            struct bytes *slice = field.number == FIELD_DRAFT ? &entry->slice : principal;
            ok = ok && slice->data == NULL && field.type == WIRE_BYTES;
            *slice = field.bytes;
        } else if (field.number == FIELD_RECORDED_AT && field.type != WIRE_BYTES) {
            entry->recorded_at_ms = (int64_t)field.value;
        }
    }
    return ok && !reader.malformed && entry->slice.data != NULL && principal->data != NULL;
}

static void clear_newer_fields(const struct entry *entry)
{
    const uint32_t level = entry_stamped_level(entry->payload);
    levels_clear_newer_fields(entry->draft, level);
    levels_clear_newer_fields(entry->principal, level);
}

int entry_decode(struct bytes payload, struct arena *arena, struct entry *entry)
{
    *entry = (struct entry){.payload = payload};
    struct bytes principal = {0};
    if (!split(entry, &principal)) {
        return STATUS_MALFORMED;
    }
    entry->draft =
        (const void *)guard_decode(&zhurnal__v1__draft__descriptor, entry->slice, arena, NULL);
    if (entry->draft != NULL) {
        entry->principal =
            (const void *)guard_decode(&zhurnal__v1__principal__descriptor, principal, arena, NULL);
    }
    clear_newer_fields(entry);
    return status_of(entry->principal, arena);
}

int entry_decode_as(
    const struct entry_types *types, struct bytes payload, struct arena *arena, struct entry *entry)
{
    *entry = (struct entry){.payload = payload};
    struct bytes principal = {0};
    bool is_plain;
    if (!split(entry, &principal)) {
        return STATUS_MALFORMED;
    }
    entry->draft = (const void *)frozen_decode(types->draft, entry->slice, arena, &entry->is_plain);
    if (entry->draft != NULL) {
        entry->principal =
            (const void *)frozen_decode(types->principal, principal, arena, &is_plain);
    }
    /* The level may have been raised after the leader stamped this entry. */
    if (types->level >= LEVEL_OF_FAMILIES) {
        clear_newer_fields(entry);
    }
    return status_of(entry->principal, arena);
}

/* ---- hashes ---- */

static struct bytes head_of(struct bytes draft, uint8_t room[WIRE_HEAD_MAX])
{
    return bytes_of(room, (size_t)(wire_put_head(room, FIELD_DRAFT, draft.size) - room));
}

void entry_hash_draft(struct bytes draft, uint8_t hash[SHA256_SIZE])
{
    struct sha256 sha;
    uint8_t room[WIRE_HEAD_MAX];
    const struct bytes head = head_of(draft, room);
    sha256_init(&sha);
    sha256_update(&sha, head.data, head.size);
    sha256_update(&sha, draft.data, draft.size);
    sha256_final(&sha, hash);
}

void entry_hash(const struct entry *entry, uint8_t of_draft[SHA256_SIZE],
    uint8_t of_payload[SHA256_SIZE], struct tree_head *head)
{
    uint8_t room[WIRE_HEAD_MAX];
    const struct bytes payload = entry->payload;
    const struct bytes before = bytes_of(payload.data, (size_t)(entry->slice.data - payload.data));
    sha256_init(&head->sha);
    if (bytes_equal(before, head_of(entry->slice, room))) {
        head->size = before.size + entry->slice.size;
        sha256_update(&head->sha, payload.data, head->size);
        sha256_so_far(&head->sha, of_draft);
    } else {
        head->size = 0;
        entry_hash_draft(entry->slice, of_draft); /* A rare but valid protobuf layout. */
    }
    struct sha256 sha = head->sha;
    sha256_update(&sha, payload.data + head->size, payload.size - head->size);
    sha256_final(&sha, of_payload);
}

/* ---- parts ---- */

struct sealed_part {
    uint64_t subject;
    uint64_t basis;
    struct bytes salt;
    struct bytes text;
    struct bytes hash; /* Only an erased part has this hash. */
};

/* The salt and the text of a part; empty if it is encrypted or malformed. */
static struct bytes salted_text(struct bytes sealed)
{
    struct wire_reader reader = wire_reader_of(sealed);
    struct wire_field field;
    struct bytes data = bytes_of("", 0);
    uint64_t alg = ALG_CLEAR;
    while (wire_next(&reader, &field)) {
        if (field.number == SEALED_ALG) {
            alg = field.value;
        } else if (field.number == SEALED_BYTES) {
            data = field.bytes;
        }
    }
    return alg == ALG_CLEAR && data.size >= SALT_SIZE ? data : bytes_of("", 0);
}

/* Reads the next part, or returns false. An encrypted or malformed part has no salt or text. */
static bool next_part(struct wire_reader *reader, struct sealed_part *part)
{
    struct wire_field field;
    while (wire_next(reader, &field)) {
        if (field.number != FIELD_SEALED || field.type != WIRE_BYTES) {
            continue;
        }
        *part = (struct sealed_part){
            .subject = wire_scalar(field.bytes, SEALED_SUBJECT, 0),
            .basis = wire_scalar(field.bytes, SEALED_BASIS, 0),
        };
        struct bytes salted = salted_text(field.bytes);
        if (salted.size > 0) {
            part->salt = bytes_of(salted.data, SALT_SIZE);
            part->text = bytes_of(salted.data + SALT_SIZE, salted.size - SALT_SIZE);
        } else if (wire_scalar(field.bytes, SEALED_ALG, ALG_CLEAR) == ALG_ERASED) {
            (void)wire_first(field.bytes, SEALED_BYTES, &part->hash);
        }
        return true;
    }
    return false;
}

static bool has_hash(const Zhurnal__V1__Personal *sent, struct bytes hash)
{
    uint8_t own[SHA256_SIZE];
    submission_part_hash(sent, field_bytes(sent->salt), own);
    return bytes_equal(bytes_of(own, sizeof own), hash);
}

static bool same_part(const Zhurnal__V1__Personal *sent, const struct sealed_part *stored)
{
    if (stored->subject != sent->subject || stored->basis != (uint64_t)sent->basis) {
        return false;
    }
    if (stored->hash.size > 0) {
        return sent->salt.len == 0 || has_hash(sent, stored->hash);
    }
    return bytes_equal(stored->text, bytes_of_text(sent->text)) &&
        (sent->salt.len == 0 || bytes_equal(stored->salt, field_bytes(sent->salt)));
}

bool entry_same(const struct submission *submission, struct bytes payload)
{
    struct bytes slice;
    if (wire_slice(payload, FIELD_DRAFT, &slice) != STATUS_OK ||
        !bytes_equal(slice, submission->slice)) {
        return false;
    }
    struct wire_reader reader = wire_reader_of(payload);
    struct sealed_part stored;
    for (size_t i = 0; i < submission->personal_count; i++) {
        if (!next_part(&reader, &stored) || !same_part(submission->personal[i], &stored)) {
            return false;
        }
    }
    return !next_part(&reader, &stored);
}

bool entry_has_parts(struct bytes payload)
{
    struct bytes sealed;
    return wire_first(payload, FIELD_SEALED, &sealed);
}

bool entry_lacks_text(struct bytes sealed)
{
    return wire_scalar(sealed, SEALED_ALG, ALG_CLEAR) != ALG_CLEAR;
}

size_t entry_count_lacking(struct bytes payload)
{
    struct wire_reader reader = wire_reader_of(payload);
    struct wire_field field;
    size_t count = 0;
    while (wire_next(&reader, &field)) {
        count += field.number == FIELD_SEALED && field.type == WIRE_BYTES &&
            entry_lacks_text(field.bytes);
    }
    return count;
}

struct bytes entry_text(struct bytes sealed)
{
    struct bytes salted = salted_text(sealed);
    return salted.size > 0 ? bytes_of(salted.data + SALT_SIZE, salted.size - SALT_SIZE) : salted;
}

struct bytes *entry_sealed(struct bytes payload, struct arena *arena, size_t *count)
{
    struct wire_field field;
    struct wire_reader reader = wire_reader_of(payload);
    *count = 0;
    while (wire_next(&reader, &field)) {
        *count += field.number == FIELD_SEALED && field.type == WIRE_BYTES;
    }
    struct bytes *parts = arena_alloc(arena, *count * sizeof *parts);
    reader = wire_reader_of(payload);
    for (size_t i = 0; parts != NULL && i < *count && wire_next(&reader, &field);) {
        if (field.number == FIELD_SEALED && field.type == WIRE_BYTES) {
            parts[i++] = field.bytes;
        }
    }
    return parts;
}

struct bytes *entry_parts(struct bytes payload, struct arena *arena, size_t *count)
{
    struct bytes *parts = entry_sealed(payload, arena, count);
    for (size_t i = 0; parts != NULL && i < *count; i++) {
        parts[i] = entry_text(parts[i]);
    }
    return parts;
}
