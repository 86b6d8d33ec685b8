#include "rpc/status_details.h"

#include "proto/base/status.h"
#include "proto/codec/wire.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum {
    STATUS_CODE = 1,
    STATUS_MESSAGE = 2,
    STATUS_DETAILS = 3,
    ANY_TYPE_URL = 1,
    ANY_VALUE = 2,
    TEXT_LOCALE = 1,
    TEXT_MESSAGE = 2,
    BAD_REQUEST_VIOLATIONS = 1,
    VIOLATION_FIELD = 1,
    VIOLATION_DESCRIPTION = 2,
    INFO_REASON = 1,
    INFO_DOMAIN = 2,
    INFO_METADATA = 3,
    PAIR_KEY = 1,
    PAIR_VALUE = 2,
    VARINT_MAX = 10,
    NUMBER_SIZE = 21,
};

static struct bytes text_of(const char *text)
{
    return bytes_of(text, strlen(text));
}

static size_t varint(uint64_t value, uint8_t out[VARINT_MAX])
{
    size_t size = 0;
    while (value >= 0x80) {
        out[size++] = (uint8_t)(value | 0x80);
        value >>= 7;
    }
    out[size++] = (uint8_t)value;
    return size;
}

static int put_varint(struct buffer *out, uint64_t value)
{
    uint8_t bytes[VARINT_MAX];
    return buffer_append(out, bytes, varint(value, bytes));
}

static int put_header(struct buffer *out, uint32_t number, enum wire_type type)
{
    return put_varint(out, number << 3 | (uint32_t)type);
}

static int put_bytes(struct buffer *out, uint32_t number, struct bytes bytes)
{
    int status = put_header(out, number, WIRE_BYTES);
    if (status == STATUS_OK) {
        status = put_varint(out, bytes.size);
    }
    return status == STATUS_OK ? buffer_append(out, bytes.data, bytes.size) : status;
}

static size_t bytes_field_size(size_t size)
{
    uint8_t bytes[VARINT_MAX];
    return 1 + varint(size, bytes) + size;
}

int status_details_add(struct buffer *out, const char *type_url, struct bytes value)
{
    struct bytes url = text_of(type_url);
    int status = put_header(out, STATUS_DETAILS, WIRE_BYTES);
    if (status == STATUS_OK) {
        status = put_varint(out, bytes_field_size(url.size) + bytes_field_size(value.size));
    }
    if (status == STATUS_OK) {
        status = put_bytes(out, ANY_TYPE_URL, url);
    }
    return status == STATUS_OK ? put_bytes(out, ANY_VALUE, value) : status;
}

int status_details_add_text(struct buffer *out, const char *locale, const char *text)
{
    struct buffer message;
    buffer_init(&message);
    int status = put_bytes(&message, TEXT_LOCALE, text_of(locale));
    if (status == STATUS_OK) {
        status = put_bytes(&message, TEXT_MESSAGE, text_of(text));
    }
    if (status == STATUS_OK) {
        status = status_details_add(out, STATUS_DETAILS_TEXT, buffer_bytes(&message));
    }
    buffer_deinit(&message);
    return status;
}

int status_details_add_violation(struct buffer *out, const char *field, const char *sentence)
{
    struct buffer violation;
    struct buffer request;
    buffer_init(&violation);
    buffer_init(&request);
    int status = put_bytes(&violation, VIOLATION_FIELD, text_of(field));
    if (status == STATUS_OK) {
        status = put_bytes(&violation, VIOLATION_DESCRIPTION, text_of(sentence));
    }
    if (status == STATUS_OK) {
        status = put_bytes(&request, BAD_REQUEST_VIOLATIONS, buffer_bytes(&violation));
    }
    if (status == STATUS_OK) {
        status = status_details_add(out, STATUS_DETAILS_BAD, buffer_bytes(&request));
    }
    buffer_deinit(&violation);
    buffer_deinit(&request);
    return status;
}

static int put_number(struct buffer *out, const struct status_number *number)
{
    char digits[NUMBER_SIZE];
    (void)snprintf(digits, sizeof digits, "%" PRIu64, number->value);
    int status = put_header(out, INFO_METADATA, WIRE_BYTES);
    if (status == STATUS_OK) {
        status = put_varint(
            out, bytes_field_size(strlen(number->name)) + bytes_field_size(strlen(digits)));
    }
    if (status == STATUS_OK) {
        status = put_bytes(out, PAIR_KEY, text_of(number->name));
    }
    return status == STATUS_OK ? put_bytes(out, PAIR_VALUE, text_of(digits)) : status;
}

int status_details_add_reason(
    struct buffer *out, const char *reason, const struct status_number *numbers, size_t count)
{
    struct buffer info;
    buffer_init(&info);
    int status = put_bytes(&info, INFO_REASON, text_of(reason));
    if (status == STATUS_OK) {
        status = put_bytes(&info, INFO_DOMAIN, text_of("zhurnal"));
    }
    for (size_t i = 0; i < count && status == STATUS_OK; i++) {
        status = put_number(&info, &numbers[i]);
    }
    if (status == STATUS_OK) {
        status = status_details_add(out, STATUS_DETAILS_INFO, buffer_bytes(&info));
    }
    buffer_deinit(&info);
    return status;
}

int status_details_begin(struct buffer *out, enum grpc_code code, const char *sentence)
{
    int status = put_header(out, STATUS_CODE, WIRE_VARINT);
    if (status == STATUS_OK) {
        status = put_varint(out, (uint64_t)code);
    }
    return status == STATUS_OK && sentence != NULL
        ? put_bytes(out, STATUS_MESSAGE, text_of(sentence))
        : status;
}

static bool any_is(struct bytes any, struct bytes type_url, bool *malformed)
{
    struct bytes url;
    int status = wire_slice(any, ANY_TYPE_URL, &url);
    *malformed = status == STATUS_MALFORMED;
    return status == STATUS_OK && bytes_equal(url, type_url);
}

int status_details_find(struct bytes details, const char *type_url, struct bytes *value)
{
    struct bytes url = text_of(type_url);
    struct wire_reader reader = wire_reader_of(details);
    struct wire_field field;
    bool malformed = false;
    while (!malformed && wire_next(&reader, &field)) {
        if (field.number != STATUS_DETAILS || field.type != WIRE_BYTES ||
            !any_is(field.bytes, url, &malformed)) {
            continue;
        }
        int status = wire_slice(field.bytes, ANY_VALUE, value);
        if (status == STATUS_NOT_FOUND) { /* proto3 omits empty fields. */
            *value = bytes_of(NULL, 0);
            return STATUS_OK;
        }
        return status;
    }
    return malformed || reader.malformed ? STATUS_MALFORMED : STATUS_NOT_FOUND;
}

int status_details_find_text(struct bytes details, const char *locale, struct bytes *text)
{
    struct bytes url = text_of(STATUS_DETAILS_TEXT);
    struct bytes wanted = text_of(locale);
    struct wire_reader reader = wire_reader_of(details);
    struct wire_field field;
    bool malformed = false;
    while (!malformed && wire_next(&reader, &field)) {
        struct bytes value;
        struct bytes found;
        if (field.number == STATUS_DETAILS && field.type == WIRE_BYTES &&
            any_is(field.bytes, url, &malformed) &&
            wire_slice(field.bytes, ANY_VALUE, &value) == STATUS_OK &&
            wire_slice(value, TEXT_LOCALE, &found) == STATUS_OK && bytes_equal(found, wanted)) {
            return wire_slice(value, TEXT_MESSAGE, text);
        }
    }
    return malformed || reader.malformed ? STATUS_MALFORMED : STATUS_NOT_FOUND;
}

/* Sets the number if pair, an element of the metadata, has its name. */
static void take_number(struct bytes pair, struct status_number *number)
{
    struct bytes key;
    struct bytes value;
    char digits[NUMBER_SIZE] = "";
    if (wire_slice(pair, PAIR_KEY, &key) == STATUS_OK && bytes_equal(key, text_of(number->name)) &&
        wire_slice(pair, PAIR_VALUE, &value) == STATUS_OK && value.size < sizeof digits) {
        memcpy(digits, value.data, value.size);
        number->value = strtoull(digits, NULL, 10);
    }
}

bool status_details_find_reason(
    struct bytes details, const char *reason, struct status_number *numbers, size_t count)
{
    struct bytes info;
    struct bytes found;
    struct wire_field field;
    if (status_details_find(details, STATUS_DETAILS_INFO, &info) != STATUS_OK ||
        wire_slice(info, INFO_REASON, &found) != STATUS_OK ||
        !bytes_equal(found, text_of(reason))) {
        return false;
    }
    struct wire_reader reader = wire_reader_of(info);
    while (wire_next(&reader, &field)) {
        bool is_pair = field.number == INFO_METADATA && field.type == WIRE_BYTES;
        for (size_t i = 0; is_pair && i < count; i++) {
            take_number(field.bytes, &numbers[i]);
        }
    }
    return true;
}
