/* Scans the views for damage on a thread of the pool (journal/scan.h). After a start it checks all
 * parts as fast as it can, so that few callers have to wait for the check of the part that they
 * read. Then it repeats for ever, at the pace of views_check_pace(), and at most once a second.
 * daemon_check_views() acts on what it finds.
 *
 * Threads: the loop's. */
#ifndef NODE_UPKEEP_VIEWS_CHECK_H
#define NODE_UPKEEP_VIEWS_CHECK_H

#include "journal/scan.h"
#include "node/threads/pool.h"

/* Set journal at first, and the rest to zeros. */
struct views_check {
    struct pool_job job; /* Private, like all fields except `journal`. */
    struct journal *journal;
    bool reads;
    uint64_t began_ms, next_ms;
    uint64_t logged_ms; /* When the first scan began, to log its end. 0: do not log that. */
    size_t unchecked;
    uint64_t progress_ms; /* When `unchecked` has last changed. */
    /* The pool's thread writes the fields below. */
    struct scan scan;
    uint64_t pause_ms;
};

/* Returns the bytes a second for views of this size: a round in ten minutes, within 1 to 16 MiB. */
uint64_t views_check_pace(uint64_t size);

/* Call it often: it scans the next part when that is due. */
void views_check_poll(struct views_check *check, struct pool *pool, uint64_t now_ms);

/* True while the check after the start makes progress, and shortly after its end. A job that reads
 * all schools waits for that check. With years of data this takes a minute on a healthy disk. */
bool views_check_delays_jobs(const struct views_check *check, uint64_t now_ms);

#endif
