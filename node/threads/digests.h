/* Keeps the running digest of some earlier indexes, so that nodes can be compared that have not
 * applied equally far. It keeps the two newest multiples of 16, of 256, of 4,096 and of 65,536. Two
 * nodes that are at most 65,536 entries apart have one of them in common, as soon as the log is
 * that long.
 *
 * Threads: one. */
#ifndef NODE_THREADS_DIGESTS_H
#define NODE_THREADS_DIGESTS_H

#include "base/sha256.h"

#include <stddef.h>
#include <stdint.h>

enum { DIGESTS_STEP = 16, DIGESTS_LEVELS = 4, DIGESTS_MAX = 2 * DIGESTS_LEVELS };

struct digest_at {
    uint64_t index;
    uint8_t digest[SHA256_SIZE];
};

struct digests {
    struct digest_at at[DIGESTS_MAX]; /* Ascending. */
    size_t count;
};

/* index must be a multiple of DIGESTS_STEP, and greater than all before it. */
void digests_add(struct digests *digests, uint64_t index, const uint8_t digest[SHA256_SIZE]);

#endif
