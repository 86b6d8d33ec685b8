/* Decodes messages in one pass, if they have the "plain" form that all encoders write: all fields
 * are known, each occurs only once, lists of numbers are packed, and the items of other lists
 * follow each other.
 *
 * Threads: the arena's. */
#ifndef PROTO_CODEC_DECODE_H
#define PROTO_CODEC_DECODE_H

#include "base/arena.h"
#include "base/bytes.h"

struct frozen_type;

/* Returns NULL if the message has another form, is damaged, or exceeds a limit of guard.h or of the
 * arena. The arena is then unchanged. Use guard_decode(), which tries this function first.
 *
 * Otherwise it returns the same message that guard_decode() would get from protobuf-c, and counts
 * the same number of bytes against the arena's limit. */
ProtobufCMessage *decode_plain(
    const ProtobufCMessageDescriptor *type, struct bytes encoded, struct arena *arena);

/* For frozen.h. The first is decode_plain() with the type's fixed sizes. The others return the
 * bytes charged to the arena for one item of a list, and for so many fields on the wire. */
ProtobufCMessage *decode_plain_frozen(
    const struct frozen_type *type, struct bytes encoded, struct arena *arena);
size_t decode_item_size(ProtobufCType type);
size_t decode_notes_size(size_t members);

/* Like protobuf_c_message_descriptor_get_field(), but faster. Most messages number their fields
 * from 1 without gaps, and then it takes one comparison. */
static inline const ProtobufCFieldDescriptor *decode_find_field(
    const ProtobufCMessageDescriptor *type, uint32_t number)
{
    const ProtobufCIntRange *ranges = type->field_ranges; /* One extra range marks the end. */
    for (unsigned i = 0; i < type->n_field_ranges; i++) {
        uint32_t place = number - (uint32_t)ranges[i].start_value;
        if (place < ranges[i + 1].orig_index - ranges[i].orig_index) {
            return &type->fields[ranges[i].orig_index + place];
        }
    }
    return NULL;
}

#endif
