/* Finds the scrubbed index (how far erased texts are gone) of a log that a new node has copied from
 * the others. The log's files have never held anything but the copied records, so it is enough to
 * read them.
 *
 * Threads: the loop's. The log is read on the pool, a piece at a time. */
#ifndef NODE_ERASURE_COPIED_LOG_H
#define NODE_ERASURE_COPIED_LOG_H

#include "journal/erasure/scrub.h"
#include "node/service/service.h"

/* Set is_pending at first if the node is new, and the rest to zeros. */
struct copied_log {
    struct pool_job job; /* Private, like all fields except is_pending. */
    bool is_pending;     /* The scrubbed index of the log is not known yet. */
    bool reads;
    const struct log *log;
    struct journal *journal;
    /* The pool's thread owns these while the job runs. */
    struct scrub_search search;
    int status;
};

/* Call it in each turn of the loop while the node runs. */
void copied_log_turn(struct copied_log *copied, const struct service *service);

#endif
