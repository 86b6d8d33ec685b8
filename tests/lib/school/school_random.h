/* Random choices of the realistic school. To get the same result on every machine, use only
 * integers, and never draw twice from one stream in the same expression or initializer: C does not
 * define the order. */
#ifndef TESTS_LIB_SCHOOL_SCHOOL_RANDOM_H
#define TESTS_LIB_SCHOOL_SCHOOL_RANDOM_H

#include "base/civil_day.h"
#include "tests/lib/random.h"

#include <stdbool.h>

/* Makes a separate stream for a purpose. Further draws for one purpose then do not change the
 * others. */
static inline struct random_stream draw_stream(uint64_t seed, uint64_t purpose)
{
    struct random_stream mixer = {.state = seed ^ (purpose * 0xd6e8feb86659fd93U)};
    return (struct random_stream){.state = random_next(&mixer)};
}

/* Returns a number from 0 to bound - 1. bound must be at least 1. */
static inline unsigned draw_below(struct random_stream *stream, unsigned bound)
{
    return (unsigned)(((random_next(stream) >> 32) * bound) >> 32);
}

/* Returns a number from low to high. */
static inline unsigned draw_between(struct random_stream *stream, unsigned low, unsigned high)
{
    return low + draw_below(stream, high - low + 1);
}

static inline bool draw_chance(struct random_stream *stream, unsigned per_mille)
{
    return draw_below(stream, 1000) < per_mille;
}

/* Returns an approximately normal number. `mean` and `deviation` have the same unit. (The sum of
 * four uniform numbers has a deviation of 37,837.) */
static inline int64_t draw_normal(struct random_stream *stream, int64_t mean, int64_t deviation)
{
    uint64_t r = random_next(stream);
    int64_t sum = (int64_t)(r & 0xffff) + (int64_t)(r >> 16 & 0xffff) +
        (int64_t)(r >> 32 & 0xffff) + (int64_t)(r >> 48);
    return mean + (sum - 131070) * deviation / 37837;
}

/* Returns an id as clients choose it: 1 to 2^53 - 1. */
static inline uint64_t draw_id(struct random_stream *stream)
{
    uint64_t id;
    do {
        id = random_next(stream) >> 11;
    } while (id == 0);
    return id;
}

/* The same, and greater than the ids of earlier days (docs/api/writing.md). */
static inline uint64_t draw_id_of_day(struct random_stream *stream, uint32_t day)
{
    enum { DAY_SHIFT = 38, DAYS_TO_2020 = 18262, DAYS = 1 << (53 - DAY_SHIFT) };
    /* Days before 2020 get the highest ids. */
    uint64_t days = ((uint64_t)civil_day_number(day) - DAYS_TO_2020) % DAYS;
    return days << DAY_SHIFT | draw_id(stream) >> (53 - DAY_SHIFT);
}

#endif
