/* Chooses whether the views are calm, and so survive a power cut, or busy (storage/views.h).
 *
 * Each commit adds to a load, which falls by one each millisecond. Above VIEWS_FLUSH_LOAD_MAX the
 * views become busy. So a short burst leaves them calm, and so do 25 small commits a second. A
 * commit also counts by the time that it took, because a slow disk never comes to that number. Busy
 * views become calm after VIEWS_FLUSH_AFTER_MS in which the load was at most half of the limit.
 *
 * Threads: the loop's. */
#ifndef NODE_UPKEEP_VIEWS_FLUSH_H
#define NODE_UPKEEP_VIEWS_FLUSH_H

#include "node/threads/apply.h"
#include "node/threads/pool.h"

enum {
    VIEWS_FLUSH_AFTER_MS = 2000,
    VIEWS_FLUSH_LOAD_MAX = 500,
    VIEWS_FLUSH_LOAD_OF_COMMIT = 30,
    VIEWS_FLUSH_LOAD_OF_ENTRY = 2,
    VIEWS_FLUSH_LOAD_OF_MS = 4, /* Flushes may take a quarter of the time. */
    /* One slow flush says nothing about the next, so its time counts only up to here. */
    VIEWS_FLUSH_SLOWEST_MS = 40,
};

/* Set journal at first, and the rest to zeros. */
struct views_flush {
    struct pool_job job; /* Private, like all fields but the next. */
    struct journal *journal;
    uint64_t load, load_ms; /* As it was at that time. */
    uint64_t loud_ms;       /* When it was last too high to become calm. */
    bool flushes;           /* The job is under way. */
    bool has_failed;        /* This was logged. */
    int status;             /* The thread writes it. */
};

/* Call it for each piece that was applied. */
void views_flush_note(
    struct views_flush *views_flush, const struct apply_piece *piece, uint64_t now_ms);

/* Call it often: it makes the views calm when that is due. A flush that fails shows in
 * journal_is_damaged(). */
void views_flush_look(struct views_flush *views_flush, struct pool *pool, uint64_t now_ms);

/* The node stops: a long flush on the pool ends early. Closing the views does the rest. */
void views_flush_stop(struct views_flush *views_flush);

#endif
