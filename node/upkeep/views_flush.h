/* Flushes the views on the pool, when the group asks for it (node/group/commits.c).
 *
 * Threads: the loop's. */
#ifndef NODE_UPKEEP_VIEWS_FLUSH_H
#define NODE_UPKEEP_VIEWS_FLUSH_H

#include "node/group/group.h"
#include "node/threads/pool.h"

/* The state of the background flush. Set it to zeros at first. */
struct views_flush {
    struct pool_job job; /* Private, like all fields. */
    struct group *group;
    struct journal *journal;
    bool flushes;       /* A flush is running on the pool. */
    bool has_failed;    /* A flush has failed, and that was logged. */
    int status;         /* The pool's thread writes the result here. */
    const char *reason; /* The status in words. Static text. */
};

/* Calls views_make_flushed(), and then group_views_flushed(). A flush that fails also shows in
 * journal_is_damaged(). */
void views_flush_begin(struct views_flush *views_flush, struct pool *pool, struct group *group);

/* Call it when the node stops: a long flush ends early, and closing the views flushes the rest. */
void views_flush_stop(struct views_flush *views_flush);

#endif
