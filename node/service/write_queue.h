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
    /* Of one caller, under way. With more, a write leaves the processor's cache between one step
     * and the next, and all take longer. */
    QUEUE_WRITES_MAX = 256,
    QUEUE_ALONE_BYTES = 2 << 20,   /* The same in bytes. A single write may be larger. */
    QUEUE_SHARED_BYTES = 16 << 10, /* While others write too: one to three milliseconds of work. */
    QUEUE_SHARED_MS = 1000,        /* How long that limit lasts after another caller's write. */
    QUEUE_WRITE = 512,             /* Bytes that are counted for a write in addition to its own. */
    QUEUE_CALLERS = 256,           /* If more write at the same time, some share a place. */
};

struct queue_caller;

struct queued_write {
    uint64_t caller; /* The first bytes of the certificate's hash. */
    size_t size;     /* Of the write. */
    struct queue_caller *place;
    struct queued_write *next;
};

struct write_queue {
    struct queue_caller {
        uint64_t caller;                   /* Whose place it is, while it is in use. */
        size_t writes, bytes;              /* Under way. */
        struct queued_write *first, *last; /* They wait. */
    } each[QUEUE_CALLERS];
    size_t waiting;       /* Of all callers. */
    unsigned places_used; /* No write has ever waited in the places from this one on. */
    unsigned next;        /* Whose turn it is. */
    uint64_t newest;      /* Who has sent the newest write. */
    uint64_t shared_ms;   /* When a write last came from another caller than the one before. */
};

/* True: this write is under way. False: it waits, and write_queue_next() will return it. */
bool write_queue_take(struct write_queue *queue, struct queued_write *write, uint64_t now_ms);
/* A write that was under way has its answer. */
void write_queue_end(const struct queued_write *write);
/* Returns a write that has waited and is under way from now on, of each caller in turn. NULL: none
 * is. */
struct queued_write *write_queue_next(struct write_queue *queue, uint64_t now_ms);

#endif
