#include "proto/codec/wire.h"

#include "base/status.h"

#include <assert.h>

static struct wire_number read_bytewise(struct bytes bytes)
{
    uint64_t value = 0;
    for (size_t i = 0; i < bytes.size && (i < WIRE_VARINT_MAX - 1 || bytes.data[i] <= 1); i++) {
        value |= (uint64_t)(bytes.data[i] & 0x7F) << (7 * i);
        if (bytes.data[i] < 0x80) {
            return (struct wire_number){.value = value, .size = i + 1};
        }
    }
    return (struct wire_number){0};
}

/* Reads up to eight bytes at once, because the processor cannot predict where a loop would end. */
struct wire_number wire_number_of(struct bytes bytes)
{
    uint64_t word = bytes.size >= sizeof word ? get_u64_le(bytes.data) : UINT64_MAX;
    uint64_t ends = ~word & 0x8080808080808080;
    if (ends == 0) {
        return read_bytewise(bytes);
    }
    word &= ends ^ (ends - 1); /* Keep the first varint's bytes, then join their 7-bit groups. */
    word = (word & 0x007F007F007F007F) | (word & 0x7F007F007F007F00) >> 1;
    word = (word & 0x00003FFF00003FFF) | (word & 0x3FFF00003FFF0000) >> 2;
    word = (word & 0x000000000FFFFFFF) | (word & 0x0FFFFFFF00000000) >> 4;
    return (struct wire_number){.value = word, .size = (size_t)__builtin_ctzll(ends) / 8 + 1};
}

int wire_slice(struct bytes message, uint32_t number, struct bytes *slice)
{
    bool found = false;
    struct wire_reader r = wire_reader_of(message);
    struct wire_field field;
    while (wire_next(&r, &field)) {
        if (field.number != number) {
            continue;
        }
        if (found || field.type != WIRE_BYTES) {
            return STATUS_MALFORMED;
        }
        found = true;
        *slice = field.bytes;
    }
    if (r.malformed) {
        return STATUS_MALFORMED;
    }
    return found ? STATUS_OK : STATUS_NOT_FOUND;
}

bool wire_first(struct bytes message, uint32_t number, struct bytes *slice)
{
    struct wire_reader r = wire_reader_of(message);
    struct wire_field field;
    while (wire_next(&r, &field)) {
        if (field.number == number) {
            *slice = field.bytes;
            return field.type == WIRE_BYTES;
        }
    }
    return false;
}

uint64_t wire_scalar(struct bytes message, uint32_t number, uint64_t otherwise)
{
    uint64_t value = otherwise;
    struct wire_reader r = wire_reader_of(message);
    struct wire_field field;
    while (wire_next(&r, &field)) {
        if (field.number == number && field.type != WIRE_BYTES) {
            value = field.value;
        }
    }
    return value;
}

uint8_t *wire_put_head(uint8_t *at, uint32_t number, size_t size)
{
    assert(number <= WIRE_NUMBER_MAX && size <= UINT32_MAX);

    return wire_put_varint(wire_put_varint(at, (uint64_t)number << 3 | WIRE_BYTES), size);
}
