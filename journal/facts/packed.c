#include "journal/facts/packed.h"

#include "base/integer.h"

#include <string.h>

enum {
    WORD = 8,
    WORDS = sizeof(struct fact) / WORD,
    OFFSET_WORD = offsetof(struct fact, offset) / WORD,
    EVENT_WORD = offsetof(struct fact, event) / WORD,
    HEAD_SIZE = 2,
    /* The fields of the byte that precedes each word. */
    NUMBER = 0x0f,
    SIZE_SHIFT = 4,
    SIZE_MASK = 0x07,
    LAST = 0x80,
};

static_assert(sizeof(struct fact) % WORD == 0 && WORDS <= NUMBER + 1, "each word has a number");
static_assert(offsetof(struct fact, offset) % WORD == 0 && offsetof(struct fact, event) % WORD == 0,
    "expect() changes the beginnings of their words");

typedef uint64_t __attribute__((may_alias)) fact_word;

/* Makes the fact with which the first fact of a row is compared. */
static void make_first(const struct fact_row *row, struct fact *first)
{
    fact_clear(first);
    first->ids[0] = row->a;
    first->ids[1] = row->b;
}

/* Returns the word with its first bytes replaced. The processor would stall if these bytes were
 * written to memory, and the whole word were then read from there. */
static inline uint64_t begin_with(uint64_t word, const void *bytes, size_t size)
{
    memcpy(&word, bytes, size);
    return word;
}

/* Predicts the next fact in `words`, which hold the last one. Events of an entry often have one
 * size, so the offset and the event number are expected to grow as much as they did last time. */
static inline void expect(uint64_t words[WORDS], const struct fact *last, const struct fact *before)
{
    const struct fact *from = last->index == before->index ? before : last;
    uint32_t offset = 2 * last->offset - from->offset;
    uint16_t event = (uint16_t)(2 * last->event - from->event);
    words[OFFSET_WORD] = begin_with(words[OFFSET_WORD], &offset, sizeof offset);
    words[EVENT_WORD] = begin_with(words[EVENT_WORD], &event, sizeof event);
}

/* ---- writing ---- */

size_t packed_room(size_t count)
{
    return HEAD_SIZE + count * WORDS * (1 + WORD);
}

/* Writes all 8 bytes. The bytes beyond `size` are overwritten by whatever is written next. */
static uint8_t *put_word(uint8_t *at, unsigned number, uint64_t difference)
{
    unsigned size = WORD - (unsigned)__builtin_clzll(difference | 1) / 8;
    *at = (uint8_t)(number | (size - 1) << SIZE_SHIFT);
    put_u64_le(at + 1, difference);
    return at + 1 + size;
}

static uint8_t *put_fact(uint8_t *at, const struct fact *fact, uint64_t expected[WORDS])
{
    const fact_word *words = (const fact_word *)fact;
    unsigned differing =
        0; /* A bit for each word that differs. This avoids mispredicted branches. */
#pragma GCC unroll 16
    for (unsigned i = 0; i < WORDS; i++) {
        differing |= (unsigned)(words[i] != expected[i]) << i;
    }
    differing |= differing == 0; /* The format needs one word, even if none differs. */
    uint8_t *last;
    do {
        unsigned i = (unsigned)__builtin_ctz(differing);
        last = at;
        at = put_word(at, i, words[i] ^ expected[i]);
        expected[i] = words[i];
        differing &= differing - 1;
    } while (differing != 0);
    *last |= LAST;
    return at;
}

size_t packed_write(
    const struct fact_row *row, const struct fact *facts, size_t count, uint8_t *out)
{
    assert(count <= UINT16_MAX);

    struct fact first;
    uint64_t expected[WORDS];
    const struct fact *before = &first;
    uint8_t *at = out;
    make_first(row, &first);
    memcpy(expected, &first, sizeof first);
    *at++ = (uint8_t)count;
    *at++ = (uint8_t)(count >> 8);
    for (size_t i = 0; i < count; i++) {
        at = put_fact(at, &facts[i], expected);
        expect(expected, &facts[i], before);
        before = &facts[i];
    }
    return (size_t)(at - out);
}

/* ---- reading ---- */

size_t packed_count(struct bytes packed)
{
    return packed.size >= HEAD_SIZE ? (size_t)(packed.data[0] | packed.data[1] << 8) : 0;
}

/* Reads a word at the end of the row, where fewer than 8 bytes are left. */
static uint64_t get_last_word(const uint8_t *at, const uint8_t *end)
{
    uint64_t word = 0;
    while (end > at) {
        word = word << 8 | *--end;
    }
    return word;
}

/* Applies the stored differences to the expected fact in `words`. Returns where the next fact
 * begins, or NULL if the row is malformed. From `near_end` on, fewer than 8 bytes follow. */
static const uint8_t *read_fact(
    const uint8_t *at, const uint8_t *near_end, const uint8_t *end, uint64_t words[WORDS])
{
    static const uint64_t masks[WORD] = {0xff, 0xffff, 0xffffff, 0xffffffff, 0xffffffffff,
        0xffffffffffff, 0xffffffffffffff, UINT64_MAX};
    size_t head;
    do {
        uint64_t word;
        if (at < near_end) {
            word = get_u64_le(at + 1);
        } else if (at < end && 1 + (*at >> SIZE_SHIFT & SIZE_MASK) < end - at) {
            word = get_last_word(at + 1, end);
        } else {
            return NULL;
        }
        head = *at;
        size_t number = head & NUMBER;
        size_t more = head >> SIZE_SHIFT & SIZE_MASK; /* Bytes after the first one. */
        if (number >= WORDS) {
            return NULL;
        }
        words[number] ^= word & masks[more];
        at += 2 + more;
    } while ((head & LAST) == 0);
    return at;
}

struct bytes packed_facts(struct bytes packed)
{
    size_t head = packed.size >= HEAD_SIZE ? HEAD_SIZE : packed.size;
    return bytes_of(packed.data + head, packed.size - head);
}

bool packed_read_some(
    const struct fact_row *row, struct bytes *rest, struct fact *facts, size_t from, size_t to)
{
    struct fact first;
    const struct fact *last = from > 0 ? &facts[from - 1] : &first;
    const struct fact *before = from > 1 ? &facts[from - 2] : &first;
    const uint8_t *at = rest->data;
    const uint8_t *end = at + rest->size;
    const uint8_t *near_end = rest->size > WORD ? end - WORD : at;
    make_first(row, &first);
    uint64_t words[WORDS];
    memcpy(words, last, sizeof words);
    for (size_t i = from; i < to; i++) {
        expect(words, last, before);
        at = read_fact(at, near_end, end, words);
        if (at == NULL) {
            return false;
        }
        memcpy(&facts[i], words, sizeof words);
        before = last;
        last = &facts[i];
    }
    *rest = bytes_of(at, (size_t)(end - at));
    return true;
}

bool packed_read(const struct fact_row *row, struct bytes packed, struct fact *facts)
{
    struct bytes rest = packed_facts(packed);
    return packed.size >= HEAD_SIZE &&
        packed_read_some(row, &rest, facts, 0, packed_count(packed)) && rest.size == 0;
}
