#include "proto/codec/encode.h"

#include "base/integer.h"
#include "proto/codec/field.h"
#include "proto/codec/wire.h"

#include <assert.h>

enum { ROOM_FIRST = 4 << 10 };

/* The output grows backwards: the bytes written so far are at the end of `room`. */
struct output {
    struct arena *arena;
    uint8_t *room; /* NULL: there is no memory. */
    size_t size;   /* The size of `room`. */
    size_t left;   /* The number of free bytes at the start of `room`. */
};

/* ---- bytes ---- */

/* Enlarges the output. Returns false without memory, and then at each later call too. */
static bool grow(struct output *out, size_t size)
{
    size_t written = out->size - out->left;
    size_t wanted = 2 * out->size + size;
    uint8_t *room = out->room != NULL ? arena_take(out->arena, wanted) : NULL;
    if (room == NULL) {
        *out = (struct output){.arena = out->arena};
        return false;
    }
    memcpy(room + wanted - written, out->room + out->left, written);
    out->room = room;
    out->size = wanted;
    out->left = wanted - written;
    return true;
}

static inline bool has_room(struct output *out, size_t size)
{
    return size <= out->left || grow(out, size);
}

/* Puts the data in front of the bytes written so far. */
static void put_bytes(struct output *out, const void *data, size_t size)
{
    if (size > 0 && has_room(out, size)) {
        out->left -= size;
        memcpy(out->room + out->left, data, size);
    }
}

static inline void put_varint(struct output *out, uint64_t value)
{
    size_t size = 1;
    for (uint64_t rest = value >> 7; rest != 0; rest >>= 7) {
        size++;
    }
    if (has_room(out, size)) {
        out->left -= size;
        (void)wire_put_varint(out->room + out->left, value);
    }
}

static void put_fixed64(struct output *out, uint64_t value)
{
    if (has_room(out, sizeof value)) {
        out->left -= sizeof value;
        put_u64_le(out->room + out->left, value);
    }
}

static void put_tag(struct output *out, uint32_t number, enum wire_type type)
{
    put_varint(out, (uint64_t)number << 3 | type);
}

/* ---- values: only the types that the API uses ---- */

static void put_message(struct output *out, const ProtobufCMessage *message);

static uint64_t varint_at(ProtobufCType type, const void *at)
{
    switch ((int)type) {
    case PROTOBUF_C_TYPE_INT64:
    case PROTOBUF_C_TYPE_UINT64:
        return *(const uint64_t *)at;
    case PROTOBUF_C_TYPE_INT32:
    case PROTOBUF_C_TYPE_ENUM:
        return (uint64_t) * (const int32_t *)at; /* A negative number takes ten bytes. */
    default:
        assert(type == PROTOBUF_C_TYPE_UINT32 || type == PROTOBUF_C_TYPE_BOOL);
        return *(const uint32_t *)at;
    }
}

static enum wire_type put_value(struct output *out, ProtobufCType type, const void *at)
{
    size_t before = out->size - out->left;
    switch ((int)type) {
    case PROTOBUF_C_TYPE_FIXED64:
        put_fixed64(out, *(const uint64_t *)at);
        return WIRE_FIXED64;
    case PROTOBUF_C_TYPE_STRING: {
        const char *text = *(const char *const *)at;
        put_bytes(out, text, text != NULL ? strlen(text) : 0);
        break;
    }
    case PROTOBUF_C_TYPE_BYTES: {
        const ProtobufCBinaryData *bytes = at;
        put_bytes(out, bytes->data, bytes->len);
        break;
    }
    case PROTOBUF_C_TYPE_MESSAGE:
        put_message(out, *(const ProtobufCMessage *const *)at);
        break;
    default:
        put_varint(out, varint_at(type, at));
        return WIRE_VARINT;
    }
    put_varint(out, out->size - out->left - before);
    return WIRE_BYTES;
}

/* ---- fields ---- */

static void put_repeated(struct output *out, const ProtobufCFieldDescriptor *field,
    const uint8_t *elements, size_t count)
{
    size_t size = field_value_size(field->type);
    bool is_packed = (field->flags & PROTOBUF_C_FIELD_FLAG_PACKED) != 0;
    size_t before = out->size - out->left;
    for (size_t i = count; i > 0; i--) {
        enum wire_type type = put_value(out, field->type, elements + (i - 1) * size);
        if (!is_packed) {
            put_tag(out, field->id, type);
        }
    }
    if (is_packed && count > 0) {
        put_varint(out, out->size - out->left - before);
        put_tag(out, field->id, WIRE_BYTES);
    }
}

/* Whether the field is written. proto3 leaves out values that are zero or empty. */
static bool is_set(const ProtobufCFieldDescriptor *field, const void *at)
{
    switch ((int)field->type) {
    case PROTOBUF_C_TYPE_STRING:
        return *(const char *const *)at != NULL && **(const char *const *)at != 0;
    case PROTOBUF_C_TYPE_MESSAGE:
        return *(const void *const *)at != NULL;
    case PROTOBUF_C_TYPE_BYTES:
        return ((const ProtobufCBinaryData *)at)->len > 0;
    default:
        return field_value_size(field->type) == sizeof(uint64_t) ? *(const uint64_t *)at != 0
                                                                 : *(const uint32_t *)at != 0;
    }
}

/* The chosen field of a oneof is written even if it is zero, but not if its pointer is unset. */
static bool is_chosen(const ProtobufCFieldDescriptor *field, uint32_t chosen, const void *at)
{
    bool is_pointer =
        field->type == PROTOBUF_C_TYPE_STRING || field->type == PROTOBUF_C_TYPE_MESSAGE;
    return chosen == field->id &&
        (!is_pointer ||
            (*(const void *const *)at != NULL && *(const void *const *)at != field->default_value));
}

static void put_field(
    struct output *out, const ProtobufCMessage *message, const ProtobufCFieldDescriptor *field)
{
    const uint8_t *at = (const uint8_t *)message + field->offset;
    const void *quantifier = (const uint8_t *)message + field->quantifier_offset;
    if (field->label == PROTOBUF_C_LABEL_REPEATED) {
        put_repeated(
            out, field, *(const uint8_t *const *)(const void *)at, *(const size_t *)quantifier);
        return;
    }
    assert(field->label == PROTOBUF_C_LABEL_NONE);
    bool is_there = (field->flags & PROTOBUF_C_FIELD_FLAG_ONEOF) != 0
        ? is_chosen(field, *(const uint32_t *)quantifier, at)
        : is_set(field, at);
    if (is_there) {
        enum wire_type type = put_value(out, field->type, at);
        put_tag(out, field->id, type);
    }
}

/* Writes a message. Its unknown fields come last in the result, unchanged. */
static void put_message(struct output *out, const ProtobufCMessage *message)
{
    for (unsigned i = message->n_unknown_fields; i > 0; i--) {
        const ProtobufCMessageUnknownField *field = &message->unknown_fields[i - 1];
        put_bytes(out, field->data, field->len);
        put_tag(out, field->tag, (enum wire_type)field->wire_type);
    }
    for (unsigned i = message->descriptor->n_fields; i > 0; i--) {
        put_field(out, message, &message->descriptor->fields[i - 1]);
    }
}

bool encode_message(const ProtobufCMessage *message, struct arena *arena, struct bytes *encoded)
{
    struct output out = {.arena = arena,
        .room = arena_take(arena, ROOM_FIRST),
        .size = ROOM_FIRST,
        .left = ROOM_FIRST};
    if (out.room != NULL) {
        put_message(&out, message);
    }
    *encoded =
        out.room != NULL ? bytes_of(out.room + out.left, out.size - out.left) : bytes_of(NULL, 0);
    return out.room != NULL;
}
