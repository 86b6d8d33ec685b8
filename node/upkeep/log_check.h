/* Reads the whole log over and over, slowly, so that damage on the disk is found while the other
 * members still have the entries. A thread of the pool reads about a megabyte each second.
 *
 * Threads: the loop's. */
#ifndef NODE_UPKEEP_LOG_CHECK_H
#define NODE_UPKEEP_LOG_CHECK_H

#include "node/threads/pool.h"
#include "storage/log.h"

/* Set log, damaged and arg at first, and the rest to zeros. */
struct log_check {
    struct pool_job job; /* Private. */
    struct log *log;
    /* The record at index cannot be read. status is that of log_read_from(). */
    void (*damaged)(void *arg, uint64_t index, int status);
    void *arg;
    uint64_t lost_index;    /* A record that nobody has put back for ten seconds. 0: none. */
    uint64_t mended;        /* So many records were damaged, and were stored once more. */
    uint64_t damaged_index; /* Private, like the next fields. It is tried again each second. */
    unsigned tries;
    uint64_t next;
    uint64_t next_ms;
    bool reads;
    /* The thread writes them. */
    int status, status_again;
    uint64_t mended_now;
};

/* Call it often: it reads on when a second has passed. */
void log_check_look(struct log_check *check, struct pool *pool, uint64_t now_ms);

#endif
