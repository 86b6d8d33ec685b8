/* How long something took: a count for each range of durations, and their sum. Pure; any thread,
 * one at a time. */
#ifndef BASE_HISTOGRAM_H
#define BASE_HISTOGRAM_H

#include <stdint.h>

enum { HISTOGRAM_BOUNDS = 16 };

/* The upper bounds of the ranges, in microseconds and in ascending order. */
extern const uint64_t histogram_bounds_us[HISTOGRAM_BOUNDS];

struct histogram {
    /* counts[i]: durations above bound i - 1, up to bound i. The last: above all bounds. */
    uint64_t counts[HISTOGRAM_BOUNDS + 1];
    uint64_t sum_us;
};

void histogram_add(struct histogram *histogram, uint64_t us);

#endif
