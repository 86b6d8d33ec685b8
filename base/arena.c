#include "base/arena.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

enum { BLOCK_SIZE = 16 << 10, KEPT_MAX = 256 << 10, ROOM_FIRST = 16 };

static_assert(ARENA_ALIGNMENT % alignof(max_align_t) == 0, "memory is aligned for any type");

struct arena_block {
    struct arena_block *next;
    size_t size;
    alignas(max_align_t) uint8_t data[];
};

static void *allocator_alloc(void *data, size_t size)
{
    return arena_alloc(data, size);
}

static void allocator_free(void *data, void *pointer)
{
    /* Single allocations are not freed: arena_reset() frees everything at once. */
    (void)data;
    (void)pointer;
}

void arena_init(struct arena *arena, size_t limit)
{
    *arena = (struct arena){.limit = limit};
    arena->allocator = (ProtobufCAllocator){
        .alloc = allocator_alloc, .free = allocator_free, .allocator_data = arena};
}

void arena_init_in(struct arena *arena, size_t limit, struct arena_start *start)
{
    arena_init(arena, limit);
    arena->next = (uint8_t *)start;
    arena->room = sizeof *start;
}

static void free_blocks(struct arena_block *block)
{
    while (block != NULL) {
        struct arena_block *next = block->next;
        free(block);
        block = next;
    }
}

void arena_reset(struct arena *arena)
{
    free_blocks(arena->blocks);
    free_blocks(arena->spare);
    arena->blocks = arena->spare = NULL;
    arena->used = arena->held = arena->room = 0;
    arena->status = STATUS_OK;
}

void arena_reuse(struct arena *arena)
{
    if (arena->held > KEPT_MAX) {
        arena_reset(arena);
        return;
    }
    while (arena->blocks != NULL) {
        struct arena_block *block = arena->blocks;
        arena->blocks = block->next;
        block->next = arena->spare;
        arena->spare = block;
    }
    arena->used = arena->room = 0;
    arena->status = STATUS_OK;
}

struct arena_mark arena_mark(const struct arena *arena)
{
    return (struct arena_mark){.block = arena->blocks,
        .next = arena->next,
        .room = arena->room,
        .used = arena->used,
        .status = arena->status};
}

void arena_return(struct arena *arena, const struct arena_mark *mark)
{
    while (arena->blocks != mark->block) {
        struct arena_block *block = arena->blocks;
        arena->blocks = block->next;
        arena->held -= sizeof *block + block->size;
        free(block);
    }
    arena->next = mark->next;
    arena->room = mark->room;
    arena->used = mark->used;
    arena->status = mark->status;
}

static struct arena_block *add_block(struct arena *arena, size_t size)
{
    struct arena_block *spare = arena->spare;
    if (spare != NULL && spare->size >= size) {
        arena->spare = spare->next;
        spare->next = arena->blocks;
        arena->blocks = spare;
        return spare;
    }
    size_t room = size > BLOCK_SIZE ? size : BLOCK_SIZE;
    struct arena_block *block = malloc(sizeof *block + room);
    if (block == NULL) {
        return NULL;
    }
    *block = (struct arena_block){.next = arena->blocks, .size = room};
    arena->blocks = block;
    arena->held += sizeof *block + room;
    return block;
}

static bool fail(struct arena *arena, int status)
{
    arena->status = arena->status == STATUS_OK ? status : arena->status;
    return false;
}

bool arena_charge(struct arena *arena, size_t size)
{
    if (!arena_allows(arena, size)) {
        return fail(arena, STATUS_TOO_LARGE);
    }
    arena->used += size;
    return true;
}

bool arena_make_room(struct arena *arena, size_t size, size_t counted)
{
    assert(arena->allocator.allocator_data == arena);

    if (!arena_allows(arena, counted)) {
        return fail(arena, STATUS_TOO_LARGE);
    }
    struct arena_block *block = size < SIZE_MAX / 2 ? add_block(arena, arena_aligned(size)) : NULL;
    if (block == NULL) {
        return fail(arena, STATUS_NO_MEMORY);
    }
    arena->next = block->data;
    arena->room = block->size;
    return true;
}

void *arena_alloc_as(struct arena *arena, size_t size, size_t counted)
{
    void *result = arena_take_as(arena, size, counted);
    return result != NULL ? memset(result, 0, size) : NULL;
}

void *arena_alloc(struct arena *arena, size_t size)
{
    return arena_alloc_as(arena, size, size);
}

char *arena_copy(struct arena *arena, const void *data, size_t size)
{
    char *copy = arena_take(arena, size + 1);
    if (copy == NULL) {
        return NULL;
    }
    if (size > 0) {
        memcpy(copy, data, size);
    }
    copy[size] = '\0';
    return copy;
}

void *arena_grow(struct arena *arena, void *items, size_t count, size_t item_size, size_t *room)
{
    return arena_grow_as(arena, items, count, item_size, item_size, room);
}

void *arena_grow_as(struct arena *arena, void *items, size_t count, size_t item_size,
    size_t item_counted, size_t *room)
{
    if (count < *room) {
        return items;
    }
    size_t wanted = *room > 0 ? 2 * *room : ROOM_FIRST;
    void *grown = arena_alloc_as(arena, wanted * item_size, wanted * item_counted);
    if (grown == NULL) {
        return NULL;
    }
    if (count > 0) {
        memcpy(grown, items, count * item_size);
    }
    *room = wanted;
    return grown;
}
