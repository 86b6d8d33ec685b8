/* The pupils and pages that an entry names lie anywhere in the row cache. A validator that asks for
 * one after the other waits for the memory each time. These functions let the processor fetch them
 * side by side: first the slots, which say where the rows are, and then the rows. The caller does
 * other work after each step.
 *
 * They change nothing in the cache and allocate nothing, so no verdict depends on them.
 * tests/bench/README.md says what they save. The code is in row_cache.c.
 *
 * Threads: that of the cache. */
#ifndef JOURNAL_FACTS_ROW_PREFETCH_H
#define JOURNAL_FACTS_ROW_PREFETCH_H

#include "journal/facts/row_cache.h"
#include <zhurnal/v1/entry.pb-c.h>

enum { ROW_PREFETCH_MAX = 64 }; /* The most rows that are prefetched for one entry. */

struct row_prefetch {
    const struct row_cache *cache;
    size_t count;
    uint64_t hashes[ROW_PREFETCH_MAX];
};

/* Fills *prefetch. The draft need not be valid. */
void row_prefetch_slots(
    struct row_prefetch *prefetch, const struct row_cache *cache, const Zhurnal__V1__Draft *draft);
void row_prefetch_rows(const struct row_prefetch *prefetch);

#endif
