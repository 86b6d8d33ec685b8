/* Writes and reads the fields of keys and values. Integers are big-endian, so that keys sort as
 * numbers do. A `number` takes as many bytes as it needs, seven bits in each: LEB128.
 *
 * row_put_…() returns where the next field goes. row_get_…() past the end of the row gives zeros
 * and sets `malformed`. Pure. */
#ifndef JOURNAL_FACTS_ROW_H
#define JOURNAL_FACTS_ROW_H

#include "base/bytes.h"
#include "base/integer.h"
#include "proto/codec/wire.h"

static inline uint8_t *row_put_u8(uint8_t *at, uint8_t value)
{
    *at = value;
    return at + 1;
}

static inline uint8_t *row_put_u32(uint8_t *at, uint32_t value)
{
    put_u32_be(at, value);
    return at + 4;
}

static inline uint8_t *row_put_u64(uint8_t *at, uint64_t value)
{
    put_u64_be(at, value);
    return at + 8;
}

enum { ROW_NUMBER_MAX = WIRE_VARINT_MAX };

static inline uint8_t *row_put_number(uint8_t *at, uint64_t value)
{
    return wire_put_varint(at, value);
}

static inline uint8_t *row_put(uint8_t *at, const void *data, size_t size)
{
    if (size > 0) {
        memcpy(at, data, size);
    }
    return at + size;
}

struct row_reader {
    struct bytes rest;
    bool malformed;
};

static inline struct row_reader row_reader_of(struct bytes row)
{
    return (struct row_reader){.rest = row};
}

static inline uint64_t row_get(struct row_reader *reader, size_t size)
{
    if (reader->rest.size < size) {
        reader->malformed = true;
        reader->rest.size = 0;
        return 0;
    }
    uint64_t value = 0;
    for (size_t i = 0; i < size; i++) {
        value = value << 8 | reader->rest.data[i];
    }
    reader->rest.data += size;
    reader->rest.size -= size;
    return value;
}

static inline uint8_t row_get_u8(struct row_reader *reader)
{
    return (uint8_t)row_get(reader, 1);
}

static inline uint32_t row_get_u32(struct row_reader *reader)
{
    return (uint32_t)row_get(reader, 4);
}

static inline uint64_t row_get_u64(struct row_reader *reader)
{
    return row_get(reader, 8);
}

static inline uint64_t row_get_number(struct row_reader *reader)
{
    uint64_t value = 0;
    uint8_t byte = 0x80;
    for (unsigned shift = 0; byte >= 0x80 && shift < 64; shift += 7) {
        byte = row_get_u8(reader);
        value |= (uint64_t)(byte & 0x7f) << shift;
    }
    return value;
}

static inline void row_get_bytes(struct row_reader *reader, void *out, size_t size)
{
    if (reader->rest.size < size) {
        reader->malformed = true;
        reader->rest.size = 0;
        memset(out, 0, size);
        return;
    }
    memcpy(out, reader->rest.data, size);
    reader->rest.data += size;
    reader->rest.size -= size;
}

/* The next size bytes, borrowed from the row. */
static inline struct bytes row_get_slice(struct row_reader *reader, uint64_t size)
{
    reader->malformed |= reader->rest.size < size;
    struct bytes slice = bytes_of(reader->rest.data, reader->malformed ? 0 : (size_t)size);
    reader->rest.data += slice.size;
    reader->rest.size -= slice.size;
    return slice;
}

#endif
