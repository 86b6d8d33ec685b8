#include "proto/codec/frozen.h"

#include "proto/codec/decode.h"
#include "proto/codec/guard.h"
#include "proto/codec/wire.h"

#include <assert.h>
#include <string.h>

enum { UNKNOWN_FIELD_SIZE = 24 };

/* ---- making types ---- */

struct making {
    struct frozen_list list;
    uint32_t level;
    struct arena *arena;
    struct frozen_type *made; /* The types so far. A message may occur in others, and in itself. */
};

static bool row_applies(
    const struct making *m, const struct frozen_row *row, const ProtobufCMessageDescriptor *type)
{
    return row->level <= m->level && row->message[0] == type->short_name[0] &&
        strcmp(row->message, type->short_name) == 0;
}

/* Returns the frozen size of the message, or 0 if the feature level does not know it. */
static size_t size_of(const struct making *m, const ProtobufCMessageDescriptor *type)
{
    size_t size = 0;
    for (size_t i = 0; i < m->list.count; i++) {
        size += row_applies(m, &m->list.rows[i], type) ? m->list.rows[i].size : 0;
    }
    return size;
}

static bool is_known(const struct making *m, const ProtobufCMessageDescriptor *type,
    const ProtobufCFieldDescriptor *field)
{
    for (size_t i = 0; i < m->list.count; i++) {
        const struct frozen_row *row = &m->list.rows[i];
        if (!row_applies(m, row, type)) {
            continue;
        }
        for (const uint32_t *number = row->fields; *number != 0; number++) {
            if (*number == field->id) {
                return field->type != PROTOBUF_C_TYPE_MESSAGE || size_of(m, field->descriptor) > 0;
            }
        }
    }
    return false;
}

/* protobuf-c finds fields by ranges of consecutive numbers. One extra range marks the end. */
static bool add_ranges(ProtobufCMessageDescriptor *type, struct arena *arena)
{
    ProtobufCIntRange *ranges = arena_alloc(arena, (type->n_fields + 1) * sizeof *ranges);
    if (ranges == NULL) {
        return false;
    }
    type->n_field_ranges = 0;
    for (unsigned i = 0; i < type->n_fields; i++) {
        if (i == 0 || type->fields[i].id != type->fields[i - 1].id + 1) {
            ranges[type->n_field_ranges++] =
                (ProtobufCIntRange){.start_value = (int)type->fields[i].id, .orig_index = i};
        }
    }
    ranges[type->n_field_ranges].orig_index = type->n_fields;
    type->field_ranges = ranges;
    return true;
}

static struct frozen_type *make(struct making *m, const ProtobufCMessageDescriptor *type)
{
    struct frozen_type *made = m->made;
    while (made != NULL && made->descriptor.name != type->name) {
        made = made->next;
    }
    if (made != NULL) {
        return made;
    }
    made = arena_take(m->arena, sizeof *made);
    ProtobufCFieldDescriptor *fields = arena_take(m->arena, type->n_fields * sizeof *fields);
    if (made == NULL || fields == NULL) {
        return NULL;
    }
    *made = (struct frozen_type){.descriptor = *type, .size = size_of(m, type), .next = m->made};
    m->made = made;
    unsigned count = 0;
    for (unsigned i = 0; i < type->n_fields; i++) {
        if (!is_known(m, type, &type->fields[i])) {
            continue;
        }
        ProtobufCFieldDescriptor *field = &fields[count++];
        *field = type->fields[i];
        if (field->type == PROTOBUF_C_TYPE_MESSAGE) {
            field->descriptor = make(m, field->descriptor);
            if (field->descriptor == NULL) {
                return NULL;
            }
        }
    }
    made->descriptor.n_fields = count;
    made->descriptor.fields = count > 0 ? fields : NULL;
    made->descriptor.fields_sorted_by_name = NULL;
    return add_ranges(&made->descriptor, m->arena) ? made : NULL;
}

const struct frozen_type *frozen_make(const ProtobufCMessageDescriptor *type,
    struct frozen_list list, uint32_t level, struct arena *arena)
{
    struct making m = {.list = list, .level = level, .arena = arena};
    assert(size_of(&m, type) > 0);
    return make(&m, type);
}

/* ---- counting a message that is not in plain form; guard_check() has accepted it ---- */

static size_t items_in(const ProtobufCFieldDescriptor *field, const struct wire_field *wire)
{
    size_t count = 0;
    switch (wire->type == WIRE_BYTES ? (int)guard_wire_type(field) : WIRE_BYTES) {
    case WIRE_FIXED32:
        return wire->bytes.size / sizeof(uint32_t);
    case WIRE_FIXED64:
        return wire->bytes.size / sizeof(uint64_t);
    case WIRE_VARINT:
        for (size_t i = 0; i < wire->bytes.size; i++) {
            count += wire->bytes.data[i] < 0x80 || field->type == PROTOBUF_C_TYPE_BOOL;
        }
        return count;
    default:
        return 1; /* The field is not packed, so it has one item. */
    }
}

static size_t count_list(const ProtobufCFieldDescriptor *field, struct bytes encoded)
{
    struct wire_reader reader = wire_reader_of(encoded);
    struct wire_field wire;
    size_t items = 0;
    while (wire_next(&reader, &wire)) {
        items += wire.number == field->id ? items_in(field, &wire) : 0;
    }
    return arena_aligned(items * decode_item_size(field->type));
}

static size_t count_message(const struct frozen_type *type, struct bytes encoded);

/* Returns how many bytes of the arena a value is charged. field is NULL for an unknown field. */
static size_t count_value(const ProtobufCFieldDescriptor *field, const struct wire_field *wire)
{
    if (field == NULL) {
        return arena_aligned(wire->whole.size - wire_number_of(wire->whole).size);
    }
    switch ((int)field->type) {
    case PROTOBUF_C_TYPE_MESSAGE:
        return count_message(field->descriptor, wire->bytes);
    case PROTOBUF_C_TYPE_STRING:
        return arena_aligned(wire->bytes.size + 1);
    case PROTOBUF_C_TYPE_BYTES:
        return arena_aligned(wire->bytes.size);
    default:
        return 0;
    }
}

/* Returns the bytes that a message counts in the arena, including values that are overwritten. */
static size_t count_message(const struct frozen_type *type, struct bytes encoded)
{
    const ProtobufCMessageDescriptor *descriptor = &type->descriptor;
    struct wire_reader reader = wire_reader_of(encoded);
    struct wire_field wire;
    size_t count = arena_aligned(type->size);
    size_t members = 0;
    size_t unknown = 0;
    while (wire_next(&reader, &wire)) {
        const ProtobufCFieldDescriptor *field = decode_find_field(descriptor, wire.number);
        count += count_value(field, &wire);
        members++;
        unknown += field == NULL;
    }
    for (unsigned i = 0; i < descriptor->n_fields; i++) {
        if (descriptor->fields[i].label == PROTOBUF_C_LABEL_REPEATED) {
            count += count_list(&descriptor->fields[i], encoded);
        }
    }
    return count + decode_notes_size(members) + arena_aligned(unknown * UNKNOWN_FIELD_SIZE);
}

/* ---- decoding ---- */

static void *alloc_uncounted(void *arena, size_t size)
{
    return arena_alloc_as(arena, size, 0);
}

ProtobufCMessage *frozen_decode(
    const struct frozen_type *type, struct bytes encoded, struct arena *arena, bool *is_plain)
{
    ProtobufCMessage *message = decode_plain_frozen(type, encoded, arena);
    *is_plain = message != NULL;
    if (*is_plain || guard_check(&type->descriptor, encoded, NULL) != STATUS_OK ||
        !arena_charge(arena, count_message(type, encoded))) {
        return message;
    }
    ProtobufCAllocator allocator = arena->allocator;
    allocator.alloc = alloc_uncounted;
    return protobuf_c_message_unpack(&type->descriptor, &allocator, encoded.size, encoded.data);
}
