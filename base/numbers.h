/* Compares numbers. Any thread. */
#ifndef BASE_NUMBERS_H
#define BASE_NUMBERS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

static inline uint64_t min_u64(uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

static inline uint64_t max_u64(uint64_t a, uint64_t b)
{
    return a > b ? a : b;
}

static inline uint32_t max_u32(uint32_t a, uint32_t b)
{
    return a > b ? a : b;
}

static inline int64_t min_i64(int64_t a, int64_t b)
{
    return a < b ? a : b;
}

static inline int64_t max_i64(int64_t a, int64_t b)
{
    return a > b ? a : b;
}

static inline int numbers_compare(uint64_t a, uint64_t b)
{
    return (a > b) - (a < b);
}

/* Compares two items of an array of uint64_t, for qsort() and bsearch(). */
static inline int numbers_compare_at(const void *a, const void *b)
{
    return numbers_compare(*(const uint64_t *)a, *(const uint64_t *)b);
}

/* Returns whether the array contains `wanted`. The array need not be sorted. */
static inline bool numbers_have(const uint64_t *numbers, size_t count, uint64_t wanted)
{
    for (size_t i = 0; i < count; i++) {
        if (numbers[i] == wanted) {
            return true;
        }
    }
    return false;
}

#endif
