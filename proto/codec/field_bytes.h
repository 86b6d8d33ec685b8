/* A `bytes` field of a protobuf message as struct bytes. Nothing is copied. Any thread. */
#ifndef PROTO_CODEC_FIELD_BYTES_H
#define PROTO_CODEC_FIELD_BYTES_H

#include "base/bytes.h"

#include <protobuf-c/protobuf-c.h>

static inline struct bytes field_bytes(ProtobufCBinaryData field)
{
    return bytes_of(field.data, field.len);
}

static inline bool field_bytes_equal(ProtobufCBinaryData a, ProtobufCBinaryData b)
{
    return bytes_equal(field_bytes(a), field_bytes(b));
}

#endif
