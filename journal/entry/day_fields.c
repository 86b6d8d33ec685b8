#include "journal/entry/day_fields.h"

#include "base/civil_day.h"
#include "proto/codec/decode.h"

#include <string.h>

/* In the .proto files every field that holds a day is named `day` or `*_day`. */
static bool is_day(const ProtobufCFieldDescriptor *field)
{
    const char *gap = strrchr(field->name, '_');
    return strcmp(gap != NULL ? gap + 1 : field->name, "day") == 0;
}

/* The name is compared last, because that takes longest. */
bool day_field_is_impossible(const ProtobufCFieldDescriptor *field, const struct wire_field *wire)
{
    return field->type == PROTOBUF_C_TYPE_UINT32 && wire->value != 0 &&
        !civil_day_exists((uint32_t)wire->value) && is_day(field);
}

/* This function is recursive. The schema limits how deep messages nest. */
bool day_fields_have_impossible(const ProtobufCMessageDescriptor *type, struct bytes encoded)
{
    struct wire_reader reader = wire_reader_of(encoded);
    struct wire_field wire;
    bool has = false;
    while (!has && wire_next(&reader, &wire)) {
        const ProtobufCFieldDescriptor *field = decode_find_field(type, wire.number);
        if (field != NULL) {
            has = field->type == PROTOBUF_C_TYPE_MESSAGE
                ? day_fields_have_impossible(field->descriptor, wire.bytes)
                : day_field_is_impossible(field, &wire);
        }
    }
    return has;
}
