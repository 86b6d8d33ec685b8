#include "proto/codec/values.h"

#include "proto/codec/field.h"

#include <string.h>

struct values values_of(const ProtobufCMessage *message, const ProtobufCFieldDescriptor *field)
{
    const uint8_t *base = (const uint8_t *)message;
    struct values values = {
        .at = base + field->offset, .count = 1, .size = field_value_size(field->type)};
    if (field->label == PROTOBUF_C_LABEL_REPEATED) {
        memcpy(&values.count, base + field->quantifier_offset, sizeof values.count);
        memcpy((void *)&values.at, base + field->offset, sizeof values.at);
    } else if ((field->flags & PROTOBUF_C_FIELD_FLAG_ONEOF) != 0) {
        uint32_t chosen;
        memcpy(&chosen, base + field->quantifier_offset, sizeof chosen);
        values.count = chosen == field->id;
    }
    if (field->label != PROTOBUF_C_LABEL_REPEATED && field->type == PROTOBUF_C_TYPE_MESSAGE &&
        values.count == 1 && values_pointer(values, 0) == NULL) {
        values.count = 0;
    }
    return values;
}

uint64_t values_number(struct values values, size_t i)
{
    uint64_t wide;
    uint32_t narrow;
    if (values.size == sizeof wide) {
        memcpy(&wide, values.at + i * values.size, sizeof wide);
        return wide;
    }
    memcpy(&narrow, values.at + i * values.size, sizeof narrow);
    return narrow;
}

const void *values_pointer(struct values values, size_t i)
{
    const void *pointer;
    memcpy((void *)&pointer, values.at + i * values.size, sizeof pointer);
    return pointer;
}

uint64_t values_named(const ProtobufCMessage *message, const char *name)
{
    const ProtobufCFieldDescriptor *field =
        protobuf_c_message_descriptor_get_field_by_name(message->descriptor, name);
    if (field == NULL || field->type >= PROTOBUF_C_TYPE_STRING) {
        return 0;
    }
    const struct values values = values_of(message, field);
    return values.count == 1 ? values_number(values, 0) : 0;
}

void *values_place(const ProtobufCMessage *message, const char *name)
{
    const ProtobufCFieldDescriptor *field =
        protobuf_c_message_descriptor_get_field_by_name(message->descriptor, name);
    return field != NULL ? (char *)(uintptr_t)message + field->offset : NULL;
}

const void *values_message(const ProtobufCMessage *message, const char *name)
{
    const void *const *place = values_place(message, name);
    return place != NULL ? *place : NULL;
}
