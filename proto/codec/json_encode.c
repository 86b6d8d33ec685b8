#include "base/array.h"
#include "base/base64.h"
#include "base/control_chars.h"
#include "proto/codec/field.h"
#include "proto/codec/json.h"

#include <jansson.h>

#include <stdlib.h>
#include <string.h>

enum { NUMBER_SIZE = 24 };

/* ---- text that grows ---- */

/* After a failure nothing more is written. */
struct text {
    char *at;
    size_t size, room;
    bool failed;
};

/* Returns space for `size` more characters, or NULL after a failure. */
static inline char *reserve(struct text *text, size_t size)
{
    if (!text->failed && (text->at == NULL || size > text->room - text->size)) {
        char *grown = array_grow(text->at, text->size + size, 1, &text->room);
        text->failed = grown == NULL;
        text->at = grown != NULL ? grown : text->at;
    }
    return text->failed ? NULL : text->at + text->size;
}

static inline void put(struct text *text, const char *data, size_t size)
{
    char *out = reserve(text, size);
    if (out != NULL) {
        memcpy(out, data, size);
        text->size += size;
    }
}

static void put_char(struct text *text, char c)
{
    put(text, &c, 1);
}

static void put_words(struct text *text, const char *words)
{
    put(text, words, strlen(words));
}

/* Returns the finished text, which the caller frees, or NULL after a failure. */
static char *end(struct text *text)
{
    put_char(text, '\0');
    if (text->failed) {
        free(text->at);
        return NULL;
    }
    return text->at;
}

/* ---- strings ---- */

/* Returns true if this byte cannot begin a character that needs escaping, as most bytes cannot. */
static bool is_plain(uint8_t c)
{
    bool may_be_control = c < ' ' || c == 0x7F || c == 0xC2 || c == 0xE2;
    return !may_be_control && c != '"' && c != '\\';
}

static void put_control(struct text *text, uint32_t character)
{
    static const char letters[] = {
        ['\b'] = 'b', ['\t'] = 't', ['\n'] = 'n', ['\f'] = 'f', ['\r'] = 'r'};
    char escaped[NUMBER_SIZE];
    if (character < sizeof letters && letters[character] != '\0') {
        snprintf(escaped, sizeof escaped, "\\%c", letters[character]);
    } else {
        snprintf(escaped, sizeof escaped, "\\u%04X", character);
    }
    put_words(text, escaped);
}

/* Writes a string with escapes. is_json: its quotes and backslashes are escaped already. */
static void put_escaped(struct text *text, const char *string, size_t size, bool is_json)
{
    size_t begin = 0; /* The start of the part that is not written yet. */
    for (size_t i = 0; i < size; i++) {
        uint32_t character;
        if (is_plain((uint8_t)string[i])) {
            continue;
        }
        size_t control = control_chars_at(string + i, size - i, &character);
        bool is_special = !is_json && (string[i] == '"' || string[i] == '\\');
        if (control == 0 && !is_special) {
            continue;
        }
        put(text, string + begin, i - begin);
        if (control > 0) {
            put_control(text, character);
            i += control - 1;
            begin = i + 1;
        } else {
            put_char(text, '\\');
            begin = i;
        }
    }
    put(text, string + begin, size - begin);
}

static void put_string(struct text *text, const char *string)
{
    put_char(text, '"');
    put_escaped(text, string, strlen(string), false);
    put_char(text, '"');
}

/* ---- values ---- */

static void put_message(struct text *text, const ProtobufCMessage *message, unsigned depth);

static void put_bytes(struct text *text, const ProtobufCBinaryData *data)
{
    put_char(text, '"');
    char *out = reserve(text, BASE64_SIZE(data->len));
    if (out != NULL) {
        size_t size = base64_encode(bytes_of(data->data, data->len), out);
        while (size % 4 != 0) {
            out[size++] = '=';
        }
        text->size += size;
    }
    put_char(text, '"');
}

/* Does not use snprintf(): for a diary's thousands of numbers it would take most of the time. */
static void put_unsigned(struct text *text, uint64_t number)
{
    enum { DECIMAL = 10 };
    char digits[NUMBER_SIZE];
    size_t first = sizeof digits;
    do {
        digits[--first] = (char)('0' + number % DECIMAL);
        number /= DECIMAL;
    } while (number != 0);
    put(text, digits + first, sizeof digits - first);
}

static void put_signed(struct text *text, int64_t number)
{
    if (number < 0) {
        put_char(text, '-');
    }
    put_unsigned(text, number < 0 ? 0 - (uint64_t)number : (uint64_t)number);
}

static void put_enum(struct text *text, const ProtobufCEnumDescriptor *type, int number)
{
    const ProtobufCEnumValue *value = protobuf_c_enum_descriptor_get_value(type, number);
    if (value != NULL) {
        put_char(text, '"');
        put_words(text, value->name);
        put_char(text, '"');
    } else {
        put_signed(text, number);
    }
}

/* Writes an integer. The API has no floating-point fields. */
static void put_number(struct text *text, ProtobufCType type, const void *at)
{
    switch ((int)type) {
    case PROTOBUF_C_TYPE_INT32:
    case PROTOBUF_C_TYPE_SINT32:
    case PROTOBUF_C_TYPE_SFIXED32:
        put_signed(text, *(const int32_t *)at);
        break;
    case PROTOBUF_C_TYPE_UINT32:
    case PROTOBUF_C_TYPE_FIXED32:
        put_unsigned(text, *(const uint32_t *)at);
        break;
    case PROTOBUF_C_TYPE_INT64:
    case PROTOBUF_C_TYPE_SINT64:
    case PROTOBUF_C_TYPE_SFIXED64:
        put_char(text, '"');
        put_signed(text, *(const int64_t *)at);
        put_char(text, '"');
        break;
    case PROTOBUF_C_TYPE_UINT64:
    case PROTOBUF_C_TYPE_FIXED64:
        put_char(text, '"');
        put_unsigned(text, *(const uint64_t *)at);
        put_char(text, '"');
        break;
    default:
        text->failed = true;
    }
}

static void put_value(
    struct text *text, const ProtobufCFieldDescriptor *field, const void *at, unsigned depth)
{
    switch ((int)field->type) {
    case PROTOBUF_C_TYPE_BOOL:
        put_words(text, *(const protobuf_c_boolean *)at ? "true" : "false");
        break;
    case PROTOBUF_C_TYPE_ENUM:
        put_enum(text, field->descriptor, *(const int *)at);
        break;
    case PROTOBUF_C_TYPE_STRING:
        put_string(text, *(char *const *)at);
        break;
    case PROTOBUF_C_TYPE_BYTES:
        put_bytes(text, at);
        break;
    case PROTOBUF_C_TYPE_MESSAGE:
        put_message(text, *(ProtobufCMessage *const *)at, depth + 1);
        break;
    default:
        put_number(text, field->type, at);
    }
}

/* ---- fields ---- */

static size_t count_of(const ProtobufCMessage *message, const ProtobufCFieldDescriptor *field)
{
    return *(const size_t *)(const void *)((const uint8_t *)message + field->quantifier_offset);
}

/* Whether the field has a value to write. Fields with their default value are left out. */
static bool is_set(const ProtobufCMessage *message, const ProtobufCFieldDescriptor *field)
{
    static const uint8_t zeros[sizeof(uint64_t)];
    const uint8_t *base = (const uint8_t *)message;
    const void *at = base + field->offset;
    if (field->label == PROTOBUF_C_LABEL_REPEATED) {
        return count_of(message, field) > 0;
    }
    if ((field->flags & PROTOBUF_C_FIELD_FLAG_ONEOF) != 0) {
        return *(const uint32_t *)(const void *)(base + field->quantifier_offset) == field->id;
    }
    switch ((int)field->type) {
    case PROTOBUF_C_TYPE_MESSAGE:
        return *(ProtobufCMessage *const *)at != NULL;
    case PROTOBUF_C_TYPE_STRING:
        return *(char *const *)at != NULL && **(char *const *)at != '\0';
    case PROTOBUF_C_TYPE_BYTES:
        return ((const ProtobufCBinaryData *)at)->len > 0;
    default:
        return memcmp(at, zeros, field_value_size(field->type)) != 0;
    }
}

static void put_name(struct text *text, const char *name)
{
    put_char(text, '"');
    char *out = reserve(text, FIELD_JSON_NAME_SIZE);
    if (out != NULL) {
        text->size += field_write_json_name(name, out);
    }
    put_words(text, "\":");
}

static void put_list(struct text *text, const ProtobufCMessage *message,
    const ProtobufCFieldDescriptor *field, unsigned depth)
{
    const uint8_t *elements =
        *(uint8_t *const *)(const void *)((const uint8_t *)message + field->offset);
    size_t count = count_of(message, field);
    for (size_t i = 0; i < count; i++) {
        put_char(text, i == 0 ? '[' : ',');
        put_value(text, field, elements + i * field_value_size(field->type), depth);
    }
    put_char(text, ']');
}

static void put_message(struct text *text, const ProtobufCMessage *message, unsigned depth)
{
    const ProtobufCMessageDescriptor *type = message->descriptor;
    bool is_first = true;
    if (depth >= JSON_NESTING_MAX) {
        text->failed = true;
        return;
    }
    put_char(text, '{');
    for (unsigned i = 0; i < type->n_fields; i++) {
        const ProtobufCFieldDescriptor *field = &type->fields[i];
        if (!is_set(message, field)) {
            continue;
        }
        if (!is_first) {
            put_char(text, ',');
        }
        put_name(text, field->name);
        if (field->label == PROTOBUF_C_LABEL_REPEATED) {
            put_list(text, message, field, depth);
        } else {
            put_value(text, field, (const uint8_t *)message + field->offset, depth);
        }
        is_first = false;
    }
    put_char(text, '}');
}

/* ---- results ---- */

int json_encode(const ProtobufCMessage *message, char **text, struct error *err)
{
    struct text out = {0};
    put_message(&out, message, 0);
    *text = end(&out);
    return *text != NULL ? STATUS_OK
                         : error_set(err, STATUS_NO_MEMORY, "the answer cannot be shown as JSON");
}

json_t *json_of(const ProtobufCMessage *message)
{
    char *text;
    json_t *json =
        json_encode(message, &text, NULL) == STATUS_OK ? json_loads(text, 0, NULL) : NULL;
    free(text);
    return json;
}

/* jansson escapes only the C0 control characters, so the others are escaped here. */
char *json_line(const json_t *json)
{
    enum { DIGITS = 15 }; /* With more digits, 9.8 would be written 9.8000000000000007. */
    char *dumped =
        json != NULL ? json_dumps(json, JSON_COMPACT | JSON_REAL_PRECISION(DIGITS)) : NULL;
    struct text text = {.failed = dumped == NULL};
    if (dumped != NULL) {
        put_escaped(&text, dumped, strlen(dumped), true);
    }
    free(dumped);
    return end(&text);
}
