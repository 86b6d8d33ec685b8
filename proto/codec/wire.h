/* Reads protobuf's wire format (https://protobuf.dev/programming-guides/encoding) without decoding
 * whole messages. It is for code that needs the bytes exactly as they were received. It accepts any
 * input and allocates no memory.
 *
 *     struct wire_reader r = wire_reader_of(message);
 *     struct wire_field f;
 *     while (wire_next(&r, &f)) { … }
 *     if (r.malformed) … */
#ifndef PROTO_CODEC_WIRE_H
#define PROTO_CODEC_WIRE_H

#include "base/bytes.h"
#include "base/integer.h"

struct wire_reader {
    struct bytes rest;
    bool malformed;
};

enum wire_type { WIRE_VARINT = 0, WIRE_FIXED64 = 1, WIRE_BYTES = 2, WIRE_FIXED32 = 5 };

struct wire_field {
    uint32_t number;
    enum wire_type type;
    uint64_t value;     /* The value for WIRE_VARINT, WIRE_FIXED64 and WIRE_FIXED32. */
    struct bytes bytes; /* The value for WIRE_BYTES. It points into the message. */
    struct bytes whole; /* The tag and the value, as in the message. */
};

static inline struct wire_reader wire_reader_of(struct bytes message)
{
    return (struct wire_reader){.rest = message};
}

/* ---- single steps, for code with its own loop. They return false for invalid bytes ---- */

enum {
    WIRE_VARINT_MAX = 10, /* The longest encoding of a 64-bit number. */
    WIRE_TAG_MAX = 5,     /* The longest encoding of a tag or a length, which have 32 bits. */
    WIRE_NUMBER_MAX = (1 << 29) - 1,
};

/* Without forced inlining, the compiler would call these functions. The reader would then be in
 * memory, not in registers, and each step would wait for the one before. */
#define WIRE_INLINE static inline __attribute__((always_inline))

/* The varint at the start of some bytes. size is 0 if it is incomplete, or exceeds 64 bits. */
struct wire_number {
    uint64_t value;
    size_t size;
};
struct wire_number wire_number_of(struct bytes bytes);

static inline void wire_skip(struct wire_reader *r, size_t size)
{
    r->rest = bytes_of(r->rest.data + size, r->rest.size - size);
}

/* Reads a number of at most size_max bytes. A number that exceeds 64 bits is invalid. */
WIRE_INLINE bool wire_varint(struct wire_reader *r, size_t size_max, uint64_t *value)
{
    const uint8_t *bytes = r->rest.data;
    if (r->rest.size > 0 && bytes[0] < 0x80) {
        *value = bytes[0];
        wire_skip(r, 1);
        return true;
    }
    const struct wire_number number = wire_number_of(r->rest);
    *value = number.value;
    wire_skip(r, number.size);
    return number.size > 0 && number.size <= size_max;
}

WIRE_INLINE bool wire_bytes(struct wire_reader *r, struct bytes *bytes)
{
    uint64_t size;
    if (!wire_varint(r, WIRE_TAG_MAX, &size) || size > r->rest.size) {
        return false;
    }
    *bytes = bytes_of(r->rest.data, (size_t)size);
    wire_skip(r, (size_t)size);
    return true;
}

/* Reads the value of a field whose type is known. */
WIRE_INLINE bool wire_value(struct wire_reader *r, struct wire_field *field)
{
    size_t size = field->type == WIRE_FIXED64 ? sizeof(uint64_t) : sizeof(uint32_t);
    switch (field->type) {
    case WIRE_VARINT:
        return wire_varint(r, WIRE_VARINT_MAX, &field->value);
    case WIRE_BYTES:
        return wire_bytes(r, &field->bytes);
    case WIRE_FIXED64:
    case WIRE_FIXED32:
        if (r->rest.size < size) {
            return false;
        }
        field->value =
            size == sizeof(uint64_t) ? get_u64_le(r->rest.data) : get_u32_le(r->rest.data);
        wire_skip(r, size);
        return true;
    default:
        return false; /* The wire type is a group (3 or 4), or does not exist. */
    }
}

/* ---- fields ---- */

/* Reads the next field. Returns false at the end, and at an invalid byte, which also sets
 * r->malformed. Groups (wire types 3 and 4) are invalid, because proto3 has none. */
WIRE_INLINE bool wire_next(struct wire_reader *r, struct wire_field *field)
{
    if (r->malformed || r->rest.size == 0) {
        return false;
    }
    const uint8_t *start = r->rest.data;
    uint64_t tag;
    *field = (struct wire_field){0};
    r->malformed =
        !wire_varint(r, WIRE_TAG_MAX, &tag) || tag >> 3 == 0 || tag >> 3 > WIRE_NUMBER_MAX;
    if (!r->malformed) {
        field->number = (uint32_t)(tag >> 3);
        field->type = (enum wire_type)(tag & 7);
        r->malformed = !wire_value(r, field);
    }
    field->whole = bytes_of(start, (size_t)(r->rest.data - start));
    return !r->malformed;
}

/* Finds the only occurrence of a length-delimited field. Returns STATUS_NOT_FOUND, or
 * STATUS_MALFORMED if the field occurs twice, has another type, or the message is invalid. */
int wire_slice(struct bytes message, uint32_t number, struct bytes *slice);

/* Like wire_slice(), for a message that was checked before. Stops at the first occurrence. */
bool wire_first(struct bytes message, uint32_t number, struct bytes *slice);

/* Returns the last occurrence of a scalar field, or `otherwise` if there is none. */
uint64_t wire_scalar(struct bytes message, uint32_t number, uint64_t otherwise);

/* Writes a varint, and returns the position after it. */
static inline uint8_t *wire_put_varint(uint8_t *at, uint64_t value)
{
    for (; value > 0x7F; value >>= 7) {
        *at++ = (uint8_t)(value | 0x80);
    }
    *at = (uint8_t)value;
    return at + 1;
}

/* Writes the tag and the length of a length-delimited field, in at most WIRE_HEAD_MAX bytes.
 * Returns the position for the field's bytes. */
enum { WIRE_HEAD_MAX = 10 };
uint8_t *wire_put_head(uint8_t *at, uint32_t number, size_t size);

#endif
