/* Fields as protobuf-c lays them out and JSON names them. Pure. */
#ifndef PROTO_CODEC_FIELD_H
#define PROTO_CODEC_FIELD_H

#include <protobuf-c/protobuf-c.h>

enum { FIELD_JSON_NAME_SIZE = 64 };

/* Converts a name such as "entry_id" to "entryId". Returns the length, and writes no NUL. */
static inline unsigned field_write_json_name(const char *name, char out[FIELD_JSON_NAME_SIZE])
{
    unsigned size = 0;
    for (; *name != '\0' && size + 1 < FIELD_JSON_NAME_SIZE; name++) {
        if (*name == '_' && name[1] >= 'a' && name[1] <= 'z') {
            name++;
            out[size++] = (char)(*name - 'a' + 'A');
        } else {
            out[size++] = *name;
        }
    }
    return size;
}

static inline const char *field_json_name(const char *name, char out[FIELD_JSON_NAME_SIZE])
{
    out[field_write_json_name(name, out)] = '\0';
    return out;
}

/* Returns the size in bytes of one value of this type, in a message's struct or in a list. */
static inline size_t field_value_size(ProtobufCType type)
{
    switch ((int)type) {
    case PROTOBUF_C_TYPE_INT64:
    case PROTOBUF_C_TYPE_SINT64:
    case PROTOBUF_C_TYPE_SFIXED64:
    case PROTOBUF_C_TYPE_UINT64:
    case PROTOBUF_C_TYPE_FIXED64:
    case PROTOBUF_C_TYPE_DOUBLE:
        return sizeof(uint64_t);
    case PROTOBUF_C_TYPE_STRING:
    case PROTOBUF_C_TYPE_MESSAGE:
        return sizeof(void *);
    case PROTOBUF_C_TYPE_BYTES:
        return sizeof(ProtobufCBinaryData);
    default:
        return sizeof(uint32_t);
    }
}

#endif
