/* Rows of a table as they are stored, kept in memory for the judge of a log: entry after entry asks
 * for the same pupils and pages. A row takes a third of the memory here that its facts take.
 *
 * The rows lie one behind the other in one block of KEPT_BYTES. When it is full, all are forgotten.
 * Threads: one at a time. */
#ifndef NODE_JOURNAL_STATE_KEPT_H
#define NODE_JOURNAL_STATE_KEPT_H

#include "node/journal/state/fact.h"
#include "proto/arena.h"
#include "proto/bytes.h"
#include <zhurnal/v1/entry.pb-c.h>

#include <stdbool.h>

enum { KEPT_BYTES = 8 << 20, KEPT_WANTED_MAX = 64 };

struct kept {
    struct arena unpacked;      /* For the user: rows that the present entry has unpacked. */
    struct kept_memory *memory; /* NULL: nothing is kept. */
    size_t used, count;         /* Bytes and keys, with those that were dropped. */
    bool is_full;
    uint64_t wanted[KEPT_WANTED_MAX]; /* Hashes of the rows that are being prefetched. */
    size_t wanted_count;
};

void kept_init(struct kept *kept);
void kept_deinit(struct kept *kept);
void kept_forget(struct kept *kept);
/* Between two entries: empties `unpacked`, and forgets the rows if there is no room for more. */
void kept_next(struct kept *kept);

/* Keys have one id. *value is borrowed until kept_next() or kept_forget(). */
bool kept_find(const struct kept *kept, const struct fact_row *key, struct bytes *value);
/* Copies a row that is not kept yet. Without room it does nothing. */
void kept_put(struct kept *kept, const struct fact_row *key, struct bytes value);
/* For a row that has changed. Does nothing if it is not kept. */
void kept_drop(struct kept *kept, const struct fact_row *key);

/* The rows that an entry will ask for lie anywhere in memory. These let the processor fetch them
 * side by side, in two steps. The caller does other work after each. They can only save time. */
void kept_prefetch_slots(struct kept *kept, const Zhurnal__V1__Draft *draft);
void kept_prefetch_rows(struct kept *kept);

#endif
