/* Messages as one version of the contract knows them, with a frozen size for each.
 *
 * A verdict may depend on how much memory an entry takes, and on which of its fields are known. The
 * generated code changes both whenever a .proto file grows. So the validator decodes by copies of
 * the descriptors. They have only the fields of its feature level, and sizes that come from a list.
 *
 * What a message counts in its arena, each part rounded up to ARENA_ALIGNMENT:
 *
 *     the message                     its size in the list
 *     a text; a byte string           its length and 1; its length
 *     a list                          4 for each number of 32 bits, 16 for a byte string, else 8
 *     more than 16 values in it       1 KiB; above 48 another 2 KiB; above 112 another 4 KiB …
 *     unknown fields                  24 for each; and each one's bytes without its tag
 *
 * This is what protobuf-c 1.4.1 allocates on a machine with 64 bits. What the installed one
 * allocates does not count. Threads: a type that is made never changes, so any thread. */
#ifndef PROTO_CODEC_FROZEN_H
#define PROTO_CODEC_FROZEN_H

#include "base/arena.h"
#include "base/bytes.h"

/* From this feature level on, the message has these fields and counts `size` more bytes. */
struct frozen_row {
    const char *message; /* The message's name, without its package. */
    uint32_t level;
    uint32_t size;
    const uint32_t *fields; /* The numbers of the fields. The list ends with 0. */
};

struct frozen_list {
    const struct frozen_row *rows;
    size_t count;
};

struct frozen_type {
    /* Use this descriptor only for decoding. Its message fields point to frozen types too. */
    ProtobufCMessageDescriptor descriptor;
    size_t size;
    struct frozen_type *next; /* Private. */
};

/* Returns the type as this feature level knows it, in the arena, or NULL without memory. A field is
 * unknown if no row up to that level names it, or if its message has no such row. */
const struct frozen_type *frozen_make(const ProtobufCMessageDescriptor *type,
    struct frozen_list list, uint32_t level, struct arena *arena);

/* Like guard_decode(), but fields unknown to the feature level stay empty. *is_plain: decode.h
 * could decode it. After NULL, arena->status says why; STATUS_OK means invalid bytes. */
ProtobufCMessage *frozen_decode(
    const struct frozen_type *type, struct bytes encoded, struct arena *arena, bool *is_plain);

#endif
