/* malloc() and free() for the small blocks of calls.
 *
 * An event loop ends hundreds of calls at once, and then begins as many. glibc keeps seven free
 * blocks of a size at hand, and no function changes that number. It joins all others with their
 * neighbours under a lock, and splits them again. These functions keep more, newest first.
 *
 * Every block is one of malloc(). So free() may take a block from here, and spare_free() any block.
 *
 * Threads: any. Each has its own blocks, and keeps none before spare_keep(). */
#ifndef PROTO_BASE_SPARE_H
#define PROTO_BASE_SPARE_H

#include <stddef.h>

enum {
    SPARE_SIZE_MAX = 2048, /* Larger blocks are not kept. */
    SPARE_BYTES = 1 << 20, /* Enough for a busy loop. */
};

/* Frees what this thread has kept. From now on it keeps up to so many bytes. A thread that ends
 * calls it with 0 before. Under AddressSanitizer nothing is kept, so that it sees each free(). */
void spare_keep(size_t bytes);

/* NULL: out of memory. */
void *spare_malloc(size_t size);
void *spare_zeroed(size_t size);
/* NULL is allowed. */
void spare_free(void *block);

#endif
