/* How much space is left on the disk of the data directory, so that Status can warn before it is
 * full. A thread of the pool asks every ten seconds, because a disk may not answer.
 *
 * Threads: the loop's. */
#ifndef NODE_COMMON_DISK_SPACE_H
#define NODE_COMMON_DISK_SPACE_H

#include "node/threads/pool.h"

#include <stdbool.h>
#include <stdint.h>

/* A disk with fewer free bytes than this counts as nearly full. */
#define DISK_SPACE_LITTLE (UINT64_C(1) << 30)

/* The last measurement of the disk. Zero it before its first use. */
struct disk_space {
    struct pool_job job; /* Private. */
    uint64_t size;       /* In bytes. 0: not known yet. */
    uint64_t left;
    bool lacks_inodes;
    const char *path; /* The directory to measure. It and the fields below are private. */
    uint64_t next_ms;
    bool asking;
    uint64_t asked_size, asked_left; /* The pool's thread writes these results. */
    bool asked_lacks_inodes;
};

/* Call it often: it measures the disk every ten seconds. path is borrowed while jobs run. */
void disk_space_poll(
    struct disk_space *space, struct pool *pool, const char *path, uint64_t now_ms);

#endif
