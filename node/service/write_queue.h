/* Callers take turns at writing. A write is under way from leaving this queue until it is answered,
 * and waits for all that is under way before it. So each caller may have only a few under way while
 * others write too. The rest of its writes wait here, and keep nobody else waiting.
 *
 * Memory: fixed; a place in the queue is part of its write. Zeroed at first. Threads: the loop. */
#ifndef NODE_SERVICE_WRITE_QUEUE_H
#define NODE_SERVICE_WRITE_QUEUE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum {
    /* The most writes of one caller that are under way. With more, a write leaves the processor's
     * cache between one step and the next, and all take longer. */
    QUEUE_WRITES_MAX = 256,
    QUEUE_ALONE_BYTES = 2 << 20, /* The most bytes of a caller under way. One write may be more. */
    QUEUE_SHARED_BYTES = 16 << 10, /* A caller's limit while others write too: 1 to 3 ms of work. */
    QUEUE_SHARED_MS = 1000, /* How long QUEUE_SHARED_BYTES holds after another caller's write. */
    QUEUE_WRITE = 512,      /* Bytes that are counted for a write in addition to its own. */
    QUEUE_CALLERS = 256,    /* If more callers write at the same time, some share a slot. */
};

struct queue_caller;

struct queued_write {
    uint64_t caller; /* The first bytes of the certificate's hash. */
    size_t size;     /* The size of the write. */
    struct queue_caller *place;
    struct queued_write *next;
};

struct write_queue {
    struct queue_caller {
        uint64_t caller;                   /* The owner of this slot, while it is in use. */
        size_t writes, bytes;              /* Its writes that are under way, and their size. */
        struct queued_write *first, *last; /* Its waiting writes. */
    } each[QUEUE_CALLERS];
    size_t waiting;       /* The number of waiting writes of all callers. */
    unsigned places_used; /* No write has ever waited in the slots from this one on. */
    unsigned next;        /* The slot whose turn is next. */
    uint64_t newest;      /* The caller that has sent the newest write. */
    uint64_t shared_ms;   /* When a write last came from another caller than the one before. */
};

/* Returns true if the write is now under way. Otherwise it waits for write_queue_next(). */
bool write_queue_take(struct write_queue *queue, struct queued_write *write, uint64_t now_ms);
/* Call it when a write that was under way has its answer. */
void write_queue_end(const struct queued_write *write);
/* Returns a waiting write, which is under way from now on. The callers take turns. Returns NULL if
 * no write may go on. */
struct queued_write *write_queue_next(struct write_queue *queue, uint64_t now_ms);

#endif
