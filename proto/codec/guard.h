/* Decodes messages from untrusted senders. protobuf-c 1.4 alone is not safe for them: it accepts
 * invalid UTF-8, cuts strings at a NUL, recurses without limit, keeps unknown fields at many times
 * their size, and turns an empty submessage of two bytes into a hundred. So most messages are
 * decoded without it (decode.h), and each of the others is checked first. The arena has a limit.
 * Any thread. */
#ifndef PROTO_CODEC_GUARD_H
#define PROTO_CODEC_GUARD_H

#include "base/arena.h"
#include "base/bytes.h"
#include "base/status.h"
#include "proto/codec/wire.h"

#include <stdbool.h>

enum {
    GUARD_DEPTH_MAX = 16,
    GUARD_MESSAGES_MAX = 65536, /* Maximum number of submessages in one message. */
    /* The limit for a decoded message is GUARD_ARENA_FACTOR times the encoded size, plus
     * GUARD_ARENA_BASE. */
    GUARD_ARENA_FACTOR = 8,
    GUARD_ARENA_BASE = 64 << 10,
};

/* Returns the arena's limit for messages of up to `encoded` bytes. Pass the largest size that the
 * caller accepts, not the size of one message: a small message with many submessages grows by more
 * than the factor. */
static inline size_t guard_arena_limit(size_t encoded)
{
    return encoded * GUARD_ARENA_FACTOR + GUARD_ARENA_BASE;
}

/* Whether the text is valid UTF-8 without NUL characters. */
bool guard_is_text(struct bytes text);

/* The wire type of a field in the schema. Repeated numbers may also be packed into one WIRE_BYTES.
 */
enum wire_type guard_wire_type(const ProtobufCFieldDescriptor *field);

/* Checks an encoded message. Returns STATUS_OK, or STATUS_MALFORMED and sets err (may be NULL). */
int guard_check(const ProtobufCMessageDescriptor *type, struct bytes encoded, struct error *err);

/* Checks and unpacks a message. It is valid as long as the arena and needs no free. Returns NULL
 * with a sentence on failure. */
ProtobufCMessage *guard_decode(const ProtobufCMessageDescriptor *type, struct bytes encoded,
    struct arena *arena, struct error *err);

#endif
