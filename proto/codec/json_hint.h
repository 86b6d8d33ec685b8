/* Suggests what an unknown name of a field or an enum value in JSON may have meant. Pure. */
#ifndef PROTO_CODEC_JSON_HINT_H
#define PROTO_CODEC_JSON_HINT_H

#include <protobuf-c/protobuf-c.h>

enum { JSON_HINT_SIZE = 240 };

/* Both write a part of an error message, and return out. */
const char *json_hint_field(
    const ProtobufCMessageDescriptor *type, const char *name, char out[JSON_HINT_SIZE]);
const char *json_hint_value(
    const ProtobufCEnumDescriptor *type, const char *name, char out[JSON_HINT_SIZE]);

#endif
