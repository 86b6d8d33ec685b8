/* The newest records of a log in memory, as they are stored. Several versions of a log share them:
 * what readers see, and what is being written.
 *
 * Threads: one thread changes a tail, behind the records that others know of. Any thread may read
 * and release it. */
#ifndef STORAGE_LOG_TAIL_H
#define STORAGE_LOG_TAIL_H

#include "base/arena.h"
#include "storage/record.h"

#include <stdatomic.h>

/* A stored record: header and payload. */
struct log_item {
    struct arena_mark before; /* The arena's position before this item was allocated. */
    size_t size;
    uint8_t data[];
};

struct log_tail {
    atomic_uint refs;
    struct arena arena; /* Holds the items, one behind the other. */
    size_t count, room;
    struct log_item *items[];
};

/* Returns a new tail with copies of the first `count` items of `tail`, which may be NULL, and space
 * for `more` items. Returns NULL if there is no memory. */
struct log_tail *log_tail_copy(const struct log_tail *tail, size_t count, size_t more);
void log_tail_ref(struct log_tail *tail);   /* Both functions accept NULL. */
void log_tail_unref(struct log_tail *tail); /* Frees the tail with its last reference. */

/* Adds an item, for which there must be room. The caller writes its data. NULL: out of memory. */
struct log_item *log_tail_push(struct log_tail *tail, size_t size);
/* Keeps the first `count` items. */
void log_tail_cut(struct log_tail *tail, size_t count);

#endif
