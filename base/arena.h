/* Memory for one call: many small allocations with a common limit, freed together. protobuf-c can
 * use it as its allocator. When the limit is reached, unpacking a message fails cleanly.
 *
 * Threads: one at a time. */
#ifndef BASE_ARENA_H
#define BASE_ARENA_H

#include "base/status.h"

#include <protobuf-c/protobuf-c.h>

#include <stdalign.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Allocation sizes are rounded up to a multiple of this. It must be the same on every machine,
 * because the verdict on an entry depends on how much of the arena's limit is used. */
enum { ARENA_ALIGNMENT = 16 };

struct arena_block;

struct arena {
    size_t limit;
    size_t used; /* Bytes that count against the limit. */
    size_t held; /* Bytes that the arena has allocated from the system. */
    /* Why the first allocation failed: STATUS_TOO_LARGE, because of the limit, or STATUS_NO_MEMORY,
     * because the system has none. STATUS_OK if none failed. */
    int status;
    uint8_t *next; /* The newest block has `room` free bytes here. */
    size_t room;
    struct arena_block *blocks;
    struct arena_block *spare; /* Blocks that arena_reuse() has kept for the next use. */
    ProtobufCAllocator
        allocator; /* For protobuf-c. It points to the arena, so do not move the arena. */
};

/* Makes an empty arena with a limit in bytes. No memory is allocated yet. */
void arena_init(struct arena *arena, size_t limit);

/* Like arena_init(), but the first allocations use the caller's memory, usually on its stack. So a
 * short use needs no malloc(). `start` is borrowed until arena_reset(). */
struct arena_start {
    alignas(max_align_t) uint8_t bytes[8 << 10];
};
void arena_init_in(struct arena *arena, size_t limit, struct arena_start *start);

/* Frees everything. The arena can be used again. */
void arena_reset(struct arena *arena);

/* Like arena_reset(), but keeps up to 256 KiB of allocated memory for the next use, until
 * arena_reset(). This suits a loop in which every iteration needs about the same amount. */
void arena_reuse(struct arena *arena);

/* Returns zeroed memory that is aligned for any type and valid until arena_reset(). Returns NULL if
 * the limit or the system's memory is used up. */
void *arena_alloc(struct arena *arena, size_t size);
/* Like arena_alloc(), but the memory is not zeroed: for a caller that fills all of it. */
static inline void *arena_take(struct arena *arena, size_t size);

/* Returns an array with space for count + 1 items: `items` itself, or a larger copy. *room is the
 * capacity in items, 0 at first. Returns NULL without memory, and then changes nothing. */
void *arena_grow(struct arena *arena, void *items, size_t count, size_t item_size, size_t *room);

/* Like the three functions above, but `counted` bytes count against the limit, not the real size.
 * So the limit is reached at the same allocation even after a struct has grown. */
void *arena_alloc_as(struct arena *arena, size_t size, size_t counted);
static inline void *arena_take_as(struct arena *arena, size_t size, size_t counted);
void *arena_grow_as(struct arena *arena, void *items, size_t count, size_t item_size,
    size_t item_counted, size_t *room);

/* A saved position. arena_return() undoes all allocations and arena_charge() calls after it. */
struct arena_mark {
    struct arena_block *block;
    uint8_t *next;
    size_t room, used;
    int status;
};
struct arena_mark arena_mark(const struct arena *arena);
void arena_return(struct arena *arena, const struct arena_mark *mark);

/* Counts memory outside the arena against its limit. Returns false if the limit is reached. */
bool arena_charge(struct arena *arena, size_t size);

/* Returns a copy of data with a NUL after it, or NULL. */
char *arena_copy(struct arena *arena, const void *data, size_t size);

/* ---- private: decoding an entry allocates dozens of times, so arena_take() is inline ---- */

/* Adds a block of memory. If it returns false, arena->status has the reason. */
bool arena_make_room(struct arena *arena, size_t size, size_t counted);

static inline bool arena_allows(const struct arena *arena, size_t size)
{
    return size <= arena->limit && arena->limit - size >= arena->used;
}

static inline size_t arena_aligned(size_t size)
{
    return (size + ARENA_ALIGNMENT - 1) / ARENA_ALIGNMENT * ARENA_ALIGNMENT;
}

static inline void *arena_take_as(struct arena *arena, size_t size, size_t counted)
{
    if ((size >= arena->room || !arena_allows(arena, counted)) &&
        !arena_make_room(arena, size, counted)) {
        return NULL;
    }
    uint8_t *taken = arena->next;
    arena->next += arena_aligned(size);
    arena->room -= arena_aligned(size);
    arena->used += arena_aligned(counted);
    return taken;
}

static inline void *arena_take(struct arena *arena, size_t size)
{
    return arena_take_as(arena, size, size);
}

#endif
