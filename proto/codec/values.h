/* Reads the values of a field of a decoded message by the field's descriptor. Pure. */
#ifndef PROTO_CODEC_VALUES_H
#define PROTO_CODEC_VALUES_H

#include <protobuf-c/protobuf-c.h>

/* An array of values. A field that is not repeated has one value, unless it is a missing message,
 * or another member of its oneof is set. */
struct values {
    const uint8_t *at;
    size_t count, size;
};
struct values values_of(const ProtobufCMessage *message, const ProtobufCFieldDescriptor *field);
/* Returns value i of a field with ids, numbers, flags or an enum. */
uint64_t values_number(struct values values, size_t i);
/* Returns value i of a field with messages or strings. */
const void *values_pointer(struct values values, size_t i);

/* Returns the number in the field of this name. Returns 0 if there is no such field, or if it does
 * not have exactly one value. */
uint64_t values_named(const ProtobufCMessage *message, const char *name);
/* Returns the address of the field of this name, or NULL if the message has no such field. */
void *values_place(const ProtobufCMessage *message, const char *name);
/* Returns the message in the field of this name, or NULL if the field is missing or not set. */
const void *values_message(const ProtobufCMessage *message, const char *name);

#endif
