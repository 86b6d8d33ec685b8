/* Rows of a table as they are stored, kept in memory for the validator of a log: entry after entry
 * asks for the same pupils and pages. A row takes a third of the memory here that its facts take.
 *
 * The rows lie one behind the other in one block of ROW_CACHE_BYTES. When it is full, all are
 * forgotten. Threads: one at a time. */
#ifndef JOURNAL_FACTS_ROW_CACHE_H
#define JOURNAL_FACTS_ROW_CACHE_H

#include "base/arena.h"
#include "base/bytes.h"
#include "journal/facts/fact.h"

#include <stdbool.h>

enum { ROW_CACHE_BYTES = 8 << 20 };

struct row_cache {
    struct arena unpacked;           /* The caller unpacks the current entry's rows here. */
    struct row_cache_memory *memory; /* NULL: nothing is kept. */
    size_t used, count;              /* Bytes and keys in use, including dropped rows. */
    bool is_full;
};

void row_cache_init(struct row_cache *cache);
void row_cache_deinit(struct row_cache *cache);
void row_cache_forget(struct row_cache *cache);
/* Call it between two entries. It empties `unpacked`, and forgets all rows if the cache is full. */
void row_cache_next(struct row_cache *cache);

/* A key must have only one id. *value is borrowed until row_cache_next() or row_cache_forget(). */
bool row_cache_find(const struct row_cache *cache, const struct fact_row *key, struct bytes *value);
/* Copies a row that is not kept yet. Without room it does nothing. */
void row_cache_put(struct row_cache *cache, const struct fact_row *key, struct bytes value);
/* Drops a row that has changed. Does nothing if the row is not cached. */
void row_cache_drop(struct row_cache *cache, const struct fact_row *key);

#endif
