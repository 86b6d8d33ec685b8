#include "tests/lib/messages.h"

#include "proto/codec/field.h"
#include "tests/lib/contract.h"
#include "tests/lib/test.h"
#include <zhurnal/peer/v1/peer.pb-c.h>
#include <zhurnal/v1/entry.pb-c.h>

#include <stdbool.h>
#include <string.h>

enum { ELEMENTS = 2, DEPTH_MAX = 32 };

/* The messages that are being filled, from the outermost one on. */
static const ProtobufCMessageDescriptor *around[DEPTH_MAX];
static size_t depth;

/* Collects a type and the types of its fields. */
static void collect(struct message_types *types, const ProtobufCMessageDescriptor *type)
{
    for (size_t i = 0; i < types->count; i++) {
        if (types->list[i] == type) {
            return;
        }
    }
    assert_true(types->count < MESSAGES_MAX);
    types->list[types->count++] = type;
    for (unsigned i = 0; i < type->n_fields; i++) {
        if (type->fields[i].type == PROTOBUF_C_TYPE_MESSAGE) {
            collect(types, type->fields[i].descriptor);
        }
    }
}

static void collect_service(struct message_types *types, const ProtobufCServiceDescriptor *service)
{
    for (unsigned i = 0; i < service->n_methods; i++) {
        collect(types, service->methods[i].input);
        collect(types, service->methods[i].output);
    }
}

static void fill_number(ProtobufCType type, unsigned variant, void *at)
{
    static const uint64_t wide[] = {UINT64_MAX, 1, (uint64_t)INT64_MAX, (uint64_t)INT64_MIN};
    static const uint32_t narrow[] = {UINT32_MAX, 1, INT32_MAX, (uint32_t)INT32_MIN};
    bool is_wide = type == PROTOBUF_C_TYPE_INT64 || type == PROTOBUF_C_TYPE_SINT64 ||
        type == PROTOBUF_C_TYPE_SFIXED64 || type == PROTOBUF_C_TYPE_UINT64 ||
        type == PROTOBUF_C_TYPE_FIXED64;
    if (is_wide) {
        memcpy(at, &wide[variant % 4], sizeof *wide);
    } else {
        memcpy(at, &narrow[variant % 4], sizeof *narrow);
    }
}

static void fill_value(
    const ProtobufCFieldDescriptor *field, unsigned variant, struct arena *arena, void *at)
{
    static char text[] = "«5А» \"ё\"\\\n\t\x01 \xf0\x9f\x98\x80";
    static uint8_t bytes[] = {0, 0xff, 0x80, '"', 0xfb, 0xef};
    const ProtobufCEnumDescriptor *names = field->descriptor;
    switch ((int)field->type) {
    case PROTOBUF_C_TYPE_BOOL:
        *(protobuf_c_boolean *)at = 1;
        break;
    case PROTOBUF_C_TYPE_ENUM:
        /* The value after the last one has no name. */
        *(int *)at = variant % (names->n_values + 1) < names->n_values
            ? names->values[variant % (names->n_values + 1)].value
            : 9999;
        break;
    case PROTOBUF_C_TYPE_STRING:
        *(char **)at = text;
        break;
    case PROTOBUF_C_TYPE_BYTES:
        *(ProtobufCBinaryData *)at =
            (ProtobufCBinaryData){.data = bytes, .len = 1 + variant % sizeof bytes};
        break;
    case PROTOBUF_C_TYPE_MESSAGE:
        *(const ProtobufCMessage **)at = message_fill(field->descriptor, variant, arena);
        break;
    default:
        fill_number(field->type, variant, at);
        break;
    }
}

/* Of fields that exclude each other, each variant sets another one. */
static bool is_chosen(
    const ProtobufCMessageDescriptor *type, const ProtobufCFieldDescriptor *field, unsigned variant)
{
    unsigned rivals = 0;
    unsigned place = 0;
    for (unsigned i = 0; i < type->n_fields; i++) {
        if (type->fields[i].quantifier_offset == field->quantifier_offset) {
            place = &type->fields[i] == field ? rivals : place;
            rivals++;
        }
    }
    return variant % rivals == place;
}

static void fill_field(ProtobufCMessage *message, const ProtobufCFieldDescriptor *field,
    unsigned variant, struct arena *arena)
{
    uint8_t *base = (uint8_t *)message;
    if (field->label == PROTOBUF_C_LABEL_REPEATED) {
        size_t size = field_value_size(field->type);
        uint8_t *elements = arena_alloc(arena, ELEMENTS * size);
        assert_non_null(elements);
        for (unsigned i = 0; i < ELEMENTS; i++) {
            fill_value(field, variant + i, arena, elements + i * size);
        }
        memcpy(base + field->offset, &elements, sizeof elements);
        *(size_t *)(void *)(base + field->quantifier_offset) = ELEMENTS;
        return;
    }
    if ((field->flags & PROTOBUF_C_FIELD_FLAG_ONEOF) != 0) {
        if (!is_chosen(message->descriptor, field, variant)) {
            return;
        }
        *(uint32_t *)(void *)(base + field->quantifier_offset) = field->id;
    }
    fill_value(field, variant, arena, base + field->offset);
}

/* A message that can contain itself does so once. */
static bool would_repeat(const ProtobufCFieldDescriptor *field)
{
    size_t count = 0;
    for (size_t i = 0; i < depth; i++) {
        count += around[i] == field->descriptor;
    }
    return count > 1;
}

const ProtobufCMessage *message_fill(
    const ProtobufCMessageDescriptor *type, unsigned variant, struct arena *arena)
{
    ProtobufCMessage *message = arena_alloc(arena, type->sizeof_message);
    assert_non_null(message);
    protobuf_c_message_init(type, message);
    assert_true(depth < DEPTH_MAX);
    around[depth++] = type;
    for (unsigned i = 0; i < type->n_fields; i++) {
        if (!would_repeat(&type->fields[i])) {
            fill_field(message, &type->fields[i], variant, arena);
        }
    }
    depth--;
    return message;
}

void message_types(struct message_types *types)
{
    types->count = 0;
    for (size_t i = 0; i < CONTRACT_SERVICES; i++) {
        collect_service(types, contract_services[i]);
    }
    collect(types, &zhurnal__v1__entry__descriptor);
    collect(types, &zhurnal__peer__v1__membership__descriptor);
    assert_true(types->count > 60);
}
