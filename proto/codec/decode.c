#include "proto/codec/decode.h"

#include "base/integer.h"
#include "proto/codec/field.h"
#include "proto/codec/frozen.h"
#include "proto/codec/guard.h"
#include "proto/codec/wire.h"

#include <assert.h>
#include <string.h>

enum {
    TAG_MAX = 2, /* The maximum size of a tag in the plain form, in bytes. */
    /* protobuf-c keeps a record ("note") for each field that it finds: the first 16 on its stack,
     * then 32 in allocated memory, then 64, and so on. These constants mirror its memory use. */
    NOTES_FIRST = 16,
    NOTE_SIZE = 32,
    LOW_NUMBERS = 64,
    FIELDS_MAX = 128, /* decode_plain() stops at more: protobuf-c then allocates a bitmap. */
};

struct decoder {
    struct arena *arena;
    unsigned messages, depth;
    bool is_frozen; /* Each descriptor is inside a struct frozen_type, which gives its size. */
};

static ProtobufCMessage *take_message(
    struct decoder *d, const ProtobufCMessageDescriptor *type, struct bytes encoded);

/* ---- values: only the types that the API uses ---- */

static bool put_text(struct decoder *d, struct bytes text, char **member)
{
    *member = guard_is_text(text) ? arena_copy(d->arena, text.data, text.size) : NULL;
    return *member != NULL;
}

static bool put_bytes(struct decoder *d, struct bytes bytes, ProtobufCBinaryData *member)
{
    member->len = bytes.size;
    member->data = member->len > 0 ? arena_take(d->arena, member->len) : NULL;
    if (member->data != NULL) {
        memcpy(member->data, bytes.data, member->len);
    }
    return member->len == 0 || member->data != NULL;
}

WIRE_INLINE bool put_delimited(
    struct decoder *d, const ProtobufCFieldDescriptor *field, struct bytes bytes, void *member)
{
    if (field->type == PROTOBUF_C_TYPE_MESSAGE) {
        ProtobufCMessage *message = take_message(d, field->descriptor, bytes);
        *(ProtobufCMessage **)member = message;
        return message != NULL;
    }
    return field->type == PROTOBUF_C_TYPE_STRING
        ? put_text(d, bytes, member)
        : field->type == PROTOBUF_C_TYPE_BYTES && put_bytes(d, bytes, member);
}

WIRE_INLINE bool put_number(ProtobufCType type, uint64_t number, void *member)
{
    switch ((int)type) {
    case PROTOBUF_C_TYPE_INT32:
    case PROTOBUF_C_TYPE_UINT32:
    case PROTOBUF_C_TYPE_ENUM:
        *(uint32_t *)member = (uint32_t)number;
        return true;
    case PROTOBUF_C_TYPE_INT64:
    case PROTOBUF_C_TYPE_UINT64:
        *(uint64_t *)member = number;
        return true;
    case PROTOBUF_C_TYPE_BOOL:
        *(protobuf_c_boolean *)member = number != 0;
        return true;
    default:
        return false;
    }
}

/* Decodes one value. Also returns false if the wire type does not match the field's type. */
WIRE_INLINE bool take_value(struct decoder *d, const ProtobufCFieldDescriptor *field,
    enum wire_type wire, struct wire_reader *in, void *member)
{
    uint64_t number;
    struct bytes bytes;
    if (wire == WIRE_VARINT) {
        return wire_varint(in, WIRE_VARINT_MAX, &number) && put_number(field->type, number, member);
    }
    if (wire == WIRE_BYTES) {
        return wire_bytes(in, &bytes) && put_delimited(d, field, bytes, member);
    }
    if (wire != WIRE_FIXED64 || field->type != PROTOBUF_C_TYPE_FIXED64 ||
        in->rest.size < sizeof number) {
        return false;
    }
    *(uint64_t *)member = get_u64_le(in->rest.data);
    wire_skip(in, sizeof number);
    return true;
}

/* ---- lists ---- */

static_assert(sizeof(void *) == 8 && sizeof(ProtobufCBinaryData) == 16,
    "zhurnal needs a machine with 64 bits: the items of lists count as frozen.h says");

size_t decode_item_size(ProtobufCType type)
{
    return field_value_size(type);
}

/* Allocates the items of a repeated field. Returns NULL if count is 0, or there is no memory. */
static uint8_t *make_list(
    struct decoder *d, uint8_t *message, const ProtobufCFieldDescriptor *field, size_t count)
{
    uint8_t *list = count > 0 ? arena_take(d->arena, count * field_value_size(field->type)) : NULL;
    memcpy(message + field->offset, &list, sizeof list);
    memcpy(message + field->quantifier_offset, &count, sizeof count);
    return list;
}

static bool put_ids(
    struct decoder *d, uint8_t *message, const ProtobufCFieldDescriptor *field, struct bytes packed)
{
    size_t count = packed.size / sizeof(uint64_t);
    uint64_t *ids = (void *)make_list(d, message, field, count);
    for (size_t i = 0; ids != NULL && i < count; i++) {
        ids[i] = get_u64_le(packed.data + i * sizeof *ids);
    }
    return ids != NULL && packed.size % sizeof *ids == 0;
}

static bool put_numbers(
    struct decoder *d, uint8_t *message, const ProtobufCFieldDescriptor *field, struct bytes packed)
{
    struct wire_reader in = wire_reader_of(packed);
    size_t size = field_value_size(field->type);
    size_t count = 0;
    for (size_t i = 0; i < packed.size; i++) {
        count += packed.data[i] < 0x80;
    }
    uint8_t *list = make_list(d, message, field, count);
    /* For booleans protobuf-c allocates an item per byte. To match it, each must be one byte. */
    bool ok = list != NULL && (field->type != PROTOBUF_C_TYPE_BOOL || count == packed.size);
    for (size_t i = 0; ok && i < count; i++) {
        ok = take_value(d, field, WIRE_VARINT, &in, list + i * size);
    }
    return ok && in.rest.size == 0;
}

/* Reads the next field tag. Returns 0 unless it is a shortest varint of one or two bytes. */
WIRE_INLINE uint32_t take_tag(struct wire_reader *in)
{
    const uint8_t *at = in->rest.data;
    if (in->rest.size > 0 && at[0] < 0x80) {
        wire_skip(in, 1);
        return at[0];
    }
    if (in->rest.size < TAG_MAX || at[1] == 0 || at[1] >= 0x80) {
        return 0;
    }
    wire_skip(in, TAG_MAX);
    return (at[0] & 0x7FU) | (uint32_t)at[1] << 7;
}

/* A list's number of wire fields, and its bytes after the first tag. members 0: decoding failed. */
struct extent {
    size_t members, size;
};

/* Decodes a list of texts, byte strings or messages. Each item has a tag of its own. */
static struct extent take_items(
    struct decoder *d, uint8_t *message, const ProtobufCFieldDescriptor *field, struct bytes rest)
{
    struct wire_reader in = wire_reader_of(rest);
    struct bytes item;
    size_t size = field_value_size(field->type);
    size_t count = 1;
    while (wire_bytes(&in, &item) && take_tag(&in) == (field->id << 3 | WIRE_BYTES)) {
        count++;
    }
    in = wire_reader_of(rest);
    uint8_t *list = make_list(d, message, field, count);
    bool ok = list != NULL;
    for (size_t i = 0; ok && i < count; i++) {
        ok = (i == 0 || take_tag(&in) != 0) &&
            take_value(d, field, WIRE_BYTES, &in, list + i * size);
    }
    return (struct extent){.members = ok ? count : 0, .size = rest.size - in.rest.size};
}

static struct extent take_list(
    struct decoder *d, uint8_t *message, const ProtobufCFieldDescriptor *field, struct bytes rest)
{
    struct wire_reader in = wire_reader_of(rest);
    struct bytes packed;
    if ((field->flags & PROTOBUF_C_FIELD_FLAG_PACKED) == 0) {
        return take_items(d, message, field, rest);
    }
    bool ok = wire_bytes(&in, &packed) &&
        (field->type == PROTOBUF_C_TYPE_FIXED64 ? put_ids(d, message, field, packed)
                                                : put_numbers(d, message, field, packed));
    return (struct extent){.members = ok, .size = rest.size - in.rest.size};
}

/* ---- messages ---- */

/* Selects this field of its oneof. Returns false if a field of the oneof was selected before. */
static bool choose(uint8_t *message, const ProtobufCFieldDescriptor *field)
{
    uint32_t *chosen = (void *)(message + field->quantifier_offset);
    bool is_first = *chosen == 0;
    *chosen = field->id;
    return is_first;
}

/* Decodes a field. Returns its number of members on the wire, or 0 if it is not in plain form. */
WIRE_INLINE size_t take_field(struct decoder *d, uint8_t *message,
    const ProtobufCFieldDescriptor *field, enum wire_type wire, struct wire_reader *in)
{
    if (field->label == PROTOBUF_C_LABEL_NONE) {
        return ((field->flags & PROTOBUF_C_FIELD_FLAG_ONEOF) == 0 || choose(message, field)) &&
            take_value(d, field, wire, in, message + field->offset);
    }
    if (field->label != PROTOBUF_C_LABEL_REPEATED || wire != WIRE_BYTES) {
        return 0;
    }
    const struct extent list = take_list(d, message, field, in->rest);
    wire_skip(in, list.size);
    return list.members;
}

/* Returns the bytes that protobuf-c would allocate to note the positions of the members. */
size_t decode_notes_size(size_t members)
{
    size_t room = NOTES_FIRST;
    for (size_t more = 2 * (size_t)NOTES_FIRST; members > room; more *= 2) {
        room += more;
    }
    return (room - NOTES_FIRST) * NOTE_SIZE;
}

static bool take_fields(struct decoder *d, const ProtobufCMessageDescriptor *type, uint8_t *message,
    struct bytes encoded)
{
    struct wire_reader in = wire_reader_of(encoded);
    size_t members = 0;
    /* To detect repeats, `seen` has a bit for each low field number. Higher ones must ascend. */
    uint64_t seen = 0;
    uint32_t highest = 0;
    while (in.rest.size > 0) {
        uint32_t tag = take_tag(&in);
        uint32_t number = tag >> 3;
        uint64_t bit = number < LOW_NUMBERS ? UINT64_C(1) << number : 0;
        bool is_new = bit != 0 ? (seen & bit) == 0 : number > highest;
        const ProtobufCFieldDescriptor *field = decode_find_field(type, number);
        size_t taken = field != NULL && is_new
            ? take_field(d, message, field, (enum wire_type)(tag & 7), &in)
            : 0;
        if (taken == 0) {
            return false;
        }
        seen |= bit;
        highest = number > highest ? number : highest;
        members += taken;
    }
    return members <= NOTES_FIRST || arena_charge(d->arena, decode_notes_size(members));
}

static ProtobufCMessage *take_message(
    struct decoder *d, const ProtobufCMessageDescriptor *type, struct bytes encoded)
{
    if (d->depth > GUARD_DEPTH_MAX || ++d->messages > GUARD_MESSAGES_MAX ||
        (type->n_fields > FIELDS_MAX && !d->is_frozen)) {
        return NULL;
    }
    size_t size = type->sizeof_message;
    ProtobufCMessage *message = arena_take_as(
        d->arena, size, d->is_frozen ? ((const struct frozen_type *)type)->size : size);
    if (message == NULL) {
        return NULL;
    }
    type->message_init(message);
    d->depth++;
    bool ok = take_fields(d, type, (uint8_t *)message, encoded);
    d->depth--;
    return ok ? message : NULL;
}

static ProtobufCMessage *take_whole(
    struct decoder d, const ProtobufCMessageDescriptor *type, struct bytes encoded)
{
    struct arena_mark mark = arena_mark(d.arena);
    ProtobufCMessage *message = take_message(&d, type, encoded);
    if (message == NULL) {
        arena_return(d.arena, &mark);
    }
    return message;
}

ProtobufCMessage *decode_plain(
    const ProtobufCMessageDescriptor *type, struct bytes encoded, struct arena *arena)
{
    return take_whole((struct decoder){.arena = arena}, type, encoded);
}

ProtobufCMessage *decode_plain_frozen(
    const struct frozen_type *type, struct bytes encoded, struct arena *arena)
{
    return take_whole(
        (struct decoder){.arena = arena, .is_frozen = true}, &type->descriptor, encoded);
}
