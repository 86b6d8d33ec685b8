/* A cache for parts of answers that many readers share, such as the lessons of a page in a week.
 *
 * A part is used only while none of its source rows has changed. Each read notes its row, and each
 * write too, with the number of its transaction (checked.h). For lessons both note their page
 * instead, because a part is made from hundreds of them (facts/facts.c). Rows are identified by a
 * hash, so a part may be dropped too early, but a stale part is never used.
 *
 * A text about a person is never cached: it is read from the log each time, so that erasing it
 * there erases it everywhere.
 *
 * Memory: at most CACHE_BYTES of parts. Existing parts are evicted to make room for new ones.
 *
 * Threads: any. Nobody waits: if two threads need the same part at once, one does without it. */
#ifndef JOURNAL_FACTS_CACHE_H
#define JOURNAL_FACTS_CACHE_H

#include "base/arena.h"
#include "base/bytes.h"

#include <stdbool.h>

enum {
    CACHE_BYTES = 32 << 20,
    CACHE_ROWS_MAX = 200, /* A value that is computed from more rows is not cached. */
    /* The size of the last id in a row's key, in bytes. A search over all keys that differ only in
     * this id is tracked as one row. A value that needs a wider search is not cached. */
    CACHE_LAST_ID = 8,
};

struct cache;

/* `txn` is the last transaction before the first one that writes. Returns NULL if memory is
 * lacking. All functions do nothing if the cache is NULL. */
struct cache *cache_create(uint64_t txn);
void cache_destroy(struct cache *cache);

/* Notes that the transaction with this number writes the row. */
void cache_note_change(struct cache *cache, struct bytes key, uint64_t txn);

/* The rows from which a cached value was computed, as hashes. The cache_note_*() functions below
 * accept NULL for `rows`, and then do nothing. */
struct cache_rows {
    size_t count; /* The number of rows. Above CACHE_ROWS_MAX, the value is not cached. */
    uint32_t at[CACHE_ROWS_MAX];
};
void cache_note_row(struct cache_rows *rows, struct bytes key);
/* Notes a search through all rows that begin with the key's first prefix_size bytes. */
void cache_note_search(struct cache_rows *rows, struct bytes from, size_t prefix_size);
/* Adds `more` to `rows`, for a cached value that is computed from another one. */
void cache_note_rows(struct cache_rows *rows, const struct cache_rows *more);

enum cache_kind {
    CACHE_SHEET = 1,    /* (page, first day, last day): its lines for diaries (diary_cache.h). */
    CACHE_ENTRY_ID = 2, /* (index): the id of an entry, for references. */
    CACHE_WORKS = 3,    /* (page): the facts of its corrected works. */
    CACHE_RESULTS = 4,  /* (pupil, periods): means and final marks for a diary. */
    CACHE_CLASS = 5,    /* (class): its grade and name. */
    CACHE_PAGES = 6,    /* (class, group or pupil): the facts of its pages. */
    CACHE_TALLIES = 7,  /* (page, first day, last day): each pupil's totals, from tally_page(). */
    CACHE_TEXTS = 8,    /* (tree position, count): which entries there have personal texts. */
};
/* The comments of enum cache_kind list the ids in parentheses. An unused id is 0. */
struct cache_key {
    uint64_t kind, school, id, from, to;
};

/* The caller of cache_find(). */
struct cache_reader {
    struct arena *arena; /* The cached value is copied into this arena. */
    /* If the reader is computing a value to cache, this collects its source rows. Else NULL. */
    struct cache_rows *rows;
    uint64_t txn; /* The number of the reader's transaction. */
};
bool cache_find(struct cache *cache, const struct cache_key *key, const struct cache_reader *reader,
    struct bytes *part);
/* Caches the value `part`, which was computed from `rows` in the transaction `txn`. */
void cache_put(struct cache *cache, const struct cache_key *key, uint64_t txn,
    const struct cache_rows *rows, struct bytes part);

#endif
