#include "rpc/status_details.h"

#include "base/status.h"
#include "proto/codec/field_bytes.h"

#include <assert.h>
#include <google/rpc/error_details.pb-c.h>
#include <google/rpc/status.pb-c.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { NUMBER_SIZE = 21, TYPE_URL_SIZE = 128, DECIMAL = 10 };

typedef Google__Rpc__ErrorInfo__MetadataEntry metadata_entry;

static const char *type_url_of(const ProtobufCMessageDescriptor *type, char url[TYPE_URL_SIZE])
{
    (void)snprintf(url, TYPE_URL_SIZE, "type.googleapis.com/%s", type->name);
    return url;
}

/* ---- encoding ---- */

/* protobuf-c has no const in its messages, but it does not change them when it encodes. */
static char *borrow(const char *text)
{
    return (char *)(uintptr_t)text;
}

static int append(struct buffer *out, const ProtobufCMessage *message)
{
    uint8_t *room = buffer_reserve(out, protobuf_c_message_get_packed_size(message) + 1);
    if (room == NULL) {
        return STATUS_NO_MEMORY;
    }
    buffer_commit(out, protobuf_c_message_pack(message, room));
    return STATUS_OK;
}

int status_details_begin(struct buffer *out, enum grpc_code code, const char *sentence)
{
    Google__Rpc__Status status = GOOGLE__RPC__STATUS__INIT;
    status.code = (int32_t)code;
    status.message = borrow(sentence != NULL ? sentence : "");
    return append(out, &status.base);
}

/* Two encoded messages in a row are read as one, so a Status with one detail adds that detail. */
int status_details_add(struct buffer *out, const char *type_url, struct bytes value)
{
    Google__Rpc__Status status = GOOGLE__RPC__STATUS__INIT;
    Google__Protobuf__Any any = GOOGLE__PROTOBUF__ANY__INIT;
    Google__Protobuf__Any *details = &any;
    any.type_url = borrow(type_url);
    any.value = (ProtobufCBinaryData){.data = (uint8_t *)(uintptr_t)value.data, .len = value.size};
    status.details = &details;
    status.n_details = 1;
    return append(out, &status.base);
}

int status_details_add_message(struct buffer *out, const ProtobufCMessage *message)
{
    char url[TYPE_URL_SIZE];
    struct buffer value = {0};
    int status = append(&value, message);
    if (status == STATUS_OK) {
        status =
            status_details_add(out, type_url_of(message->descriptor, url), buffer_bytes(&value));
    }
    buffer_deinit(&value);
    return status;
}

int status_details_add_text(struct buffer *out, const char *locale, const char *text)
{
    Google__Rpc__LocalizedMessage message = GOOGLE__RPC__LOCALIZED_MESSAGE__INIT;
    message.locale = borrow(locale);
    message.message = borrow(text);
    return status_details_add_message(out, &message.base);
}

int status_details_add_violation(struct buffer *out, const char *field, const char *sentence)
{
    Google__Rpc__BadRequest request = GOOGLE__RPC__BAD_REQUEST__INIT;
    Google__Rpc__BadRequest__FieldViolation violation =
        GOOGLE__RPC__BAD_REQUEST__FIELD_VIOLATION__INIT;
    Google__Rpc__BadRequest__FieldViolation *violations = &violation;
    violation.field = borrow(field);
    violation.description = borrow(sentence);
    request.field_violations = &violations;
    request.n_field_violations = 1;
    return status_details_add_message(out, &request.base);
}

int status_details_add_reason(
    struct buffer *out, const char *reason, const struct status_number *numbers, size_t count)
{
    char digits[STATUS_NUMBERS_MAX][NUMBER_SIZE];
    metadata_entry entries[STATUS_NUMBERS_MAX];
    metadata_entry *metadata[STATUS_NUMBERS_MAX];
    assert(count <= STATUS_NUMBERS_MAX);
    for (size_t i = 0; i < count; i++) {
        (void)snprintf(digits[i], NUMBER_SIZE, "%" PRIu64, numbers[i].value);
        entries[i] = (metadata_entry)GOOGLE__RPC__ERROR_INFO__METADATA_ENTRY__INIT;
        entries[i].key = borrow(numbers[i].name);
        entries[i].value = digits[i];
        metadata[i] = &entries[i];
    }
    Google__Rpc__ErrorInfo info = GOOGLE__RPC__ERROR_INFO__INIT;
    info.reason = borrow(reason);
    info.domain = borrow("zhurnal");
    info.metadata = metadata;
    info.n_metadata = count;
    return status_details_add_message(out, &info.base);
}

/* ---- decoding ---- */

/* Does not use guard_decode(), which refuses a text that was cut inside a UTF-8 character, and
 * would so lose the verdict too. Plain protobuf-c is safe here: no message contains itself, and the
 * arena has a limit. */
static const void *unpack(
    const ProtobufCMessageDescriptor *type, struct bytes encoded, struct arena *arena)
{
    return encoded.size > 0
        ? protobuf_c_message_unpack(type, &arena->allocator, encoded.size, encoded.data)
        : NULL;
}

/* Finds the next detail of this type from *at on, and moves *at behind it. status may be NULL. */
static bool next(
    const Google__Rpc__Status *status, const char *type_url, size_t *at, struct bytes *value)
{
    while (status != NULL && *at < status->n_details) {
        const Google__Protobuf__Any *any = status->details[(*at)++];
        if (strcmp(any->type_url, type_url) == 0) {
            *value = field_bytes(any->value);
            return true;
        }
    }
    return false;
}

bool status_details_find(
    struct bytes details, const char *type_url, struct arena *arena, struct bytes *value)
{
    size_t at = 0;
    return next(unpack(&google__rpc__status__descriptor, details, arena), type_url, &at, value);
}

bool status_details_has(struct bytes details, const char *type_url)
{
    struct arena_start start;
    struct arena arena;
    struct bytes value;
    arena_init_in(&arena, STATUS_DETAILS_ARENA, &start);
    bool has = status_details_find(details, type_url, &arena, &value);
    arena_reset(&arena);
    return has;
}

const void *status_details_find_message(
    struct bytes details, const ProtobufCMessageDescriptor *type, struct arena *arena)
{
    char url[TYPE_URL_SIZE];
    struct bytes value;
    return status_details_find(details, type_url_of(type, url), arena, &value)
        ? unpack(type, value, arena)
        : NULL;
}

const char *status_details_find_text(struct bytes details, const char *locale, struct arena *arena)
{
    const ProtobufCMessageDescriptor *type = &google__rpc__localized_message__descriptor;
    const Google__Rpc__Status *status = unpack(&google__rpc__status__descriptor, details, arena);
    char url[TYPE_URL_SIZE];
    struct bytes value;
    for (size_t at = 0; next(status, type_url_of(type, url), &at, &value);) {
        const Google__Rpc__LocalizedMessage *text = unpack(type, value, arena);
        if (text != NULL && strcmp(text->locale, locale) == 0 && text->message[0] != '\0') {
            return text->message;
        }
    }
    return NULL;
}

bool status_details_find_reason(
    struct bytes details, const char *reason, struct status_number *numbers, size_t count)
{
    struct arena_start start;
    struct arena arena;
    arena_init_in(&arena, STATUS_DETAILS_ARENA, &start);
    const Google__Rpc__ErrorInfo *info =
        status_details_find_message(details, &google__rpc__error_info__descriptor, &arena);
    bool is_given = info != NULL && strcmp(info->reason, reason) == 0;
    for (size_t at = 0; is_given && at < info->n_metadata; at++) {
        for (size_t i = 0; i < count; i++) {
            if (strcmp(info->metadata[at]->key, numbers[i].name) == 0) {
                numbers[i].value = strtoull(info->metadata[at]->value, NULL, DECIMAL);
            }
        }
    }
    arena_reset(&arena);
    return is_given;
}
