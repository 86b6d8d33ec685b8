#include "journal/entry/submission.h"

#include "base/integer.h"
#include "journal/entry/day_fields.h"
#include "journal/entry/form.h"
#include "proto/codec/decode.h"
#include "proto/codec/field_bytes.h"
#include "proto/codec/guard.h"
#include "proto/codec/wire.h"
#include <zhurnal/v1/journal.pb-c.h>

#include <assert.h>
#include <inttypes.h>

enum {
    FIELD_DRAFT = 1,
    FIELD_PERSONAL = 2,
    FIELD_SIGNATURE = 3,
    FIELD_CHECK_ONLY = 4,
    FIELD_SESSION = 5,
};

void submission_part_hash(
    const Zhurnal__V1__Personal *part, struct bytes salt, uint8_t out[SHA256_SIZE])
{
    assert(part->text != NULL);

    struct sha256 sha;
    sha256_init(&sha);
    sha256_update(&sha, salt.data, salt.size);
    sha256_update_u64(&sha, part->subject);
    sha256_update_u8(&sha, (uint8_t)part->basis);
    sha256_update(&sha, part->text, strlen(part->text));
    sha256_final(&sha, out);
}

/* ---- ids and days ---- */

/* Ids of nodes have 64 random bits, so the limit for clients' ids does not apply to them. */
static bool names_a_node(const ProtobufCMessageDescriptor *type)
{
    return type == &zhurnal__v1__node_added__descriptor ||
        type == &zhurnal__v1__node_removed__descriptor ||
        type == &zhurnal__v1__clock_skew_seen__descriptor;
}

/* The value of a number field, or the largest of a packed list. */
static uint64_t largest(const struct wire_field *wire)
{
    uint64_t most = wire->value;
    for (size_t i = 0; i + sizeof most <= wire->bytes.size; i += sizeof most) {
        uint64_t value = get_u64_le(wire->bytes.data + i);
        most = value > most ? value : most;
    }
    return most;
}

/* In the .proto files every fixed64 is an id. */
static int check_value(const ProtobufCMessageDescriptor *type,
    const ProtobufCFieldDescriptor *field, const struct wire_field *wire, struct error *err)
{
    if (field->type == PROTOBUF_C_TYPE_FIXED64 && largest(wire) > SUBMISSION_ID_MAX) {
        return error_set(err, STATUS_INVALID, "%s.%s is %" PRIu64 ": ids lie in 1 … 2^53 - 1",
            type->short_name, field->name, largest(wire));
    }
    if (day_field_is_impossible(field, wire)) {
        return error_set(err, STATUS_INVALID,
            "%s.%s is %" PRIu64
            ", which is not a date: write the 23rd of November 2026 as 20261123",
            type->short_name, field->name, wire->value);
    }
    return STATUS_OK;
}

/* This function is recursive. The draft was decoded, and the decoder limits the depth. */
static int check_values(
    const ProtobufCMessageDescriptor *type, struct bytes encoded, struct error *err)
{
    int status = STATUS_OK;
    struct wire_reader reader = wire_reader_of(encoded);
    struct wire_field wire;
    while (status == STATUS_OK && wire_next(&reader, &wire)) {
        const ProtobufCFieldDescriptor *field = decode_find_field(type, wire.number);
        if (field == NULL) {
            continue; /* The field is from a newer schema. */
        }
        if (field->type != PROTOBUF_C_TYPE_MESSAGE) {
            status = check_value(type, field, &wire, err);
        } else if (!names_a_node(field->descriptor)) {
            status = check_values(field->descriptor, wire.bytes, err);
        }
    }
    return status;
}

/* ---- the request's fields ---- */

/* Returns the length of the event's list of pupils, which a correction copies, or 0. */
static size_t pupils_of(const Zhurnal__V1__Event *event)
{
    switch ((int)event->kind_case) {
    case ZHURNAL__V1__EVENT__KIND_ATTENDANCE_TAKEN:
        return event->attendance_taken->n_exceptions;
    case ZHURNAL__V1__EVENT__KIND_HOMEWORK_SET:
        return event->homework_set->n_pupils;
    default:
        return 0;
    }
}

int submission_check_draft(const Zhurnal__V1__Draft *draft, struct error *err)
{
    if (draft->entry_id.len != ENTRY_ID_SIZE) {
        return error_set(err, STATUS_INVALID,
            "Draft.entry_id has %zu bytes: make it the 16 bytes of a UUIDv7", draft->entry_id.len);
    }
    if (draft->n_events < 1 || draft->n_events > SUBMISSION_EVENTS_MAX) {
        return error_set(err, STATUS_INVALID, "the draft has %zu events: send 1 to %d in one entry",
            draft->n_events, SUBMISSION_EVENTS_MAX);
    }
    for (size_t i = 0; i < draft->n_events; i++) {
        size_t pupils = pupils_of(draft->events[i]);
        if (pupils > SUBMISSION_LESSON_PUPILS_MAX) {
            return error_set(err, STATUS_INVALID,
                "event %zu lists %zu pupils: at most %d belong to one lesson", i + 1, pupils,
                SUBMISSION_LESSON_PUPILS_MAX);
        }
    }
    return STATUS_OK;
}

/* Counts recursively, and stops above SUBMISSION_FIELDS_MAX. The schema limits the depth. */
static size_t count_fields(
    const ProtobufCMessageDescriptor *type, struct bytes encoded, size_t count)
{
    struct wire_reader reader = wire_reader_of(encoded);
    struct wire_field wire;
    while (count <= SUBMISSION_FIELDS_MAX && wire_next(&reader, &wire)) {
        const ProtobufCFieldDescriptor *field = decode_find_field(type, wire.number);
        count++;
        if (field != NULL && field->type == PROTOBUF_C_TYPE_MESSAGE && wire.type == WIRE_BYTES) {
            count = count_fields(field->descriptor, wire.bytes, count);
        }
    }
    return count;
}

static int take_draft(
    struct bytes raw, struct arena *arena, struct submission *submission, struct error *err)
{
    int status = wire_slice(raw, FIELD_DRAFT, &submission->slice);
    if (status == STATUS_NOT_FOUND) {
        return error_set(err, STATUS_INVALID, "the request has no draft: send AppendRequest.draft");
    }
    if (status != STATUS_OK) {
        return error_set(err, STATUS_MALFORMED,
            "the request does not decode, or has its draft (field 1) more than once: it is kept "
            "byte for byte, so send it exactly once");
    }
    if (submission->slice.size > SUBMISSION_DRAFT_MAX) {
        return error_set(err, STATUS_TOO_LARGE,
            "the draft has %zu bytes, %d are allowed: send its events in several entries",
            submission->slice.size, SUBMISSION_DRAFT_MAX);
    }
    submission->draft = (const Zhurnal__V1__Draft *)guard_decode(
        &zhurnal__v1__draft__descriptor, submission->slice, arena, err);
    if (submission->draft == NULL) {
        return STATUS_MALFORMED;
    }
    status = submission_check_draft(submission->draft, err);
    submission->entry_id = submission->draft->entry_id.data;
    return status == STATUS_OK
        ? check_values(&zhurnal__v1__draft__descriptor, submission->slice, err)
        : status;
}

static int add_personal(
    struct bytes encoded, struct arena *arena, struct submission *submission, struct error *err)
{
    Zhurnal__V1__Personal *part = (Zhurnal__V1__Personal *)guard_decode(
        &zhurnal__v1__personal__descriptor, encoded, arena, err);
    if (part == NULL) {
        return STATUS_MALFORMED;
    }
    size_t number = submission->personal_count + 1;
    if (part->salt.len != 0 && part->salt.len != SALT_SIZE) {
        return error_set(err, STATUS_INVALID,
            "the salt of part %zu has %zu bytes: make it %d random bytes, or leave it out", number,
            part->salt.len, SALT_SIZE);
    }
    if (part->subject == 0) {
        return error_set(err, STATUS_INVALID,
            "part %zu is about nobody: set its subject to the id of the person it is about",
            number);
    }
    if (part->basis < ZHURNAL__V1__BASIS__BASIS_LAW ||
        part->basis > ZHURNAL__V1__BASIS__BASIS_CONSENT) {
        return error_set(err, STATUS_INVALID,
            "part %zu has no basis: specify the legal basis for storing its text", number);
    }
    submission->personal[submission->personal_count++] = part;
    return check_values(&zhurnal__v1__personal__descriptor, encoded, err);
}

static int take_field(const struct wire_field *field, struct arena *arena,
    struct submission *submission, struct error *err)
{
    switch (field->number) {
    case FIELD_PERSONAL:
        return field->type == WIRE_BYTES
            ? add_personal(field->bytes, arena, submission, err)
            : error_set(err, STATUS_MALFORMED, "AppendRequest.personal has the wrong type");
    case FIELD_SIGNATURE:
        submission->signature = field->bytes;
        return field->type == WIRE_BYTES
            ? STATUS_OK
            : error_set(err, STATUS_MALFORMED, "AppendRequest.signature has the wrong type");
    case FIELD_CHECK_ONLY:
        submission->check_only = field->value != 0;
        return field->type == WIRE_VARINT
            ? STATUS_OK
            : error_set(err, STATUS_MALFORMED, "AppendRequest.check_only has the wrong type");
    case FIELD_SESSION:
        submission->session = field->value;
        return field->type == WIRE_FIXED64 && field->value <= SUBMISSION_ID_MAX
            ? STATUS_OK
            : error_set(err, STATUS_INVALID,
                  "AppendRequest.session is not an id: send a fixed64 in 1 … 2^53 - 1, or none");
    default:
        return STATUS_OK; /* Skip the draft, which was read before, and unknown fields. */
    }
}

static size_t count_personal(struct bytes raw)
{
    size_t count = 0;
    struct wire_reader reader = wire_reader_of(raw);
    struct wire_field field;
    while (wire_next(&reader, &field)) {
        count += field.number == FIELD_PERSONAL;
    }
    return count;
}

static int take_rest(
    struct bytes raw, struct arena *arena, struct submission *submission, struct error *err)
{
    size_t count = count_personal(raw);
    if (count > SUBMISSION_PARTS_MAX) {
        return error_set(err, STATUS_INVALID, "%zu personal parts, %d are allowed in one entry",
            count, SUBMISSION_PARTS_MAX);
    }
    submission->personal = arena_alloc(arena, count * sizeof(struct Zhurnal__V1__Personal *));
    if (submission->personal == NULL) {
        return error_no_memory(err);
    }
    struct wire_reader reader = wire_reader_of(raw);
    struct wire_field field;
    while (wire_next(&reader, &field)) {
        int status = take_field(&field, arena, submission, err);
        if (status != STATUS_OK) {
            return status;
        }
    }
    assert(!reader.malformed && submission->personal_count == count);
    return STATUS_OK;
}

/* A client that signs its draft puts the hash of each part into Draft.parts. */
static int check_bound_parts(const struct submission *submission, struct error *err)
{
    const Zhurnal__V1__Draft *draft = submission->draft;
    if (draft->n_parts == 0) {
        return STATUS_OK;
    }
    if (draft->n_parts != submission->personal_count) {
        return error_set(err, STATUS_INVALID,
            "Draft.parts has %zu hashes for %zu personal parts: one for each, or none",
            draft->n_parts, submission->personal_count);
    }
    for (size_t i = 0; i < draft->n_parts; i++) {
        const Zhurnal__V1__Personal *part = submission->personal[i];
        if (part->salt.len != SALT_SIZE) {
            return error_set(err, STATUS_INVALID,
                "part %zu is bound by Draft.parts but has no salt: send its %d bytes", i + 1,
                SALT_SIZE);
        }
        uint8_t hash[SHA256_SIZE];
        submission_part_hash(part, field_bytes(part->salt), hash);
        if (!bytes_equal(bytes_of(hash, sizeof hash), field_bytes(draft->parts[i]))) {
            return error_set(err, STATUS_INVALID,
                "part %zu does not match its hash in Draft.parts: it is SHA-256(salt, subject as 8 "
                "bytes big-endian, basis as 1 byte, text)",
                i + 1);
        }
    }
    return STATUS_OK;
}

int submission_decode(
    struct bytes raw, struct arena *arena, struct submission *submission, struct error *err)
{
    *submission = (struct submission){0};
    if (raw.size > SUBMISSION_REQUEST_MAX) {
        return error_set(err, STATUS_TOO_LARGE,
            "the request has %zu bytes, %d are allowed: send its events in several entries",
            raw.size, SUBMISSION_REQUEST_MAX);
    }
    /* A field takes at least two bytes, so most requests are too small to have too many. */
    if (raw.size / 2 > SUBMISSION_FIELDS_MAX &&
        count_fields(&zhurnal__v1__append_request__descriptor, raw, 0) > SUBMISSION_FIELDS_MAX) {
        return error_set(err, STATUS_TOO_LARGE,
            "the request has more than %d fields: send its events in several entries",
            SUBMISSION_FIELDS_MAX);
    }
    int status = take_draft(raw, arena, submission, err);
    if (status == STATUS_OK) {
        status = take_rest(raw, arena, submission, err);
    }
    if (status == STATUS_OK) {
        status = check_bound_parts(submission, err);
    }
    return status;
}

int submission_parse(
    struct bytes raw, struct arena *arena, struct submission *submission, struct error *err)
{
    int status = submission_decode(raw, arena, submission, err);
    return status == STATUS_OK ? form_check(submission, arena, err) : status;
}
