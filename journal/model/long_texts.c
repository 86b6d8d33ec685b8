#include "journal/model/long_texts.h"

#include "proto/codec/guard.h"
#include "proto/words/words.h"

#include <assert.h>
#include <stdlib.h>

static const char more[] = WORDS_SHORTENED;

/* Returns the end of what it has written. */
static uint8_t *put_beginning(uint8_t *at, struct bytes text, size_t most)
{
    enum { CONTINUATION_MASK = 0xc0, CONTINUATION = 0x80 };
    assert(most >= sizeof more);

    most -= sizeof more - 1;
    while (most > 0 && (text.data[most] & CONTINUATION_MASK) == CONTINUATION) {
        most--;
    }
    memcpy(at, text.data, most);
    memcpy(at + most, more, sizeof more - 1);
    return at + most + sizeof more - 1;
}

char *long_texts_shorten(struct arena *arena, struct bytes text, size_t most)
{
    if (text.size <= most) {
        return arena_copy(arena, text.data, text.size);
    }
    uint8_t *copy = arena_alloc(arena, most + 1);
    if (copy != NULL) {
        (void)put_beginning(copy, text, most);
    }
    return (char *)copy;
}

static uint8_t *put_message(
    uint8_t *at, const ProtobufCMessageDescriptor *type, struct bytes message, size_t most)
{
    struct wire_reader reader = wire_reader_of(message);
    struct wire_field field;
    while (wire_next(&reader, &field)) {
        const ProtobufCFieldDescriptor *known = field.bytes.size > most
            ? protobuf_c_message_descriptor_get_field(type, field.number)
            : NULL;
        struct bytes kept = field.whole;
        if (known != NULL &&
            (known->type == PROTOBUF_C_TYPE_STRING || known->type == PROTOBUF_C_TYPE_MESSAGE)) {
            uint8_t *value = at + WIRE_HEAD_MAX; /* Leave room for the size. */
            const uint8_t *end = known->type == PROTOBUF_C_TYPE_STRING
                ? put_beginning(value, field.bytes, most)
                : put_message(value, known->descriptor, field.bytes, most);
            kept = bytes_of(value, (size_t)(end - value));
            at = wire_put_head(at, field.number, kept.size);
        }
        memmove(at, kept.data, kept.size);
        at += kept.size;
    }
    return at;
}

ProtobufCMessage *long_texts_decode(
    const ProtobufCMessageDescriptor *type, struct bytes encoded, size_t most, struct arena *arena)
{
    uint8_t *room = malloc(encoded.size + (size_t)(GUARD_DEPTH_MAX + 1) * WIRE_HEAD_MAX);
    if (room == NULL) {
        arena->status = STATUS_NO_MEMORY;
        return NULL;
    }
    const uint8_t *end = put_message(room, type, encoded, most);
    ProtobufCMessage *message =
        guard_decode(type, bytes_of(room, (size_t)(end - room)), arena, NULL);
    free(room);
    return message;
}
