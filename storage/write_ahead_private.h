/* Declarations that write_ahead.c and write_ahead_read.c share. */
#ifndef STORAGE_WRITE_AHEAD_PRIVATE_H
#define STORAGE_WRITE_AHEAD_PRIVATE_H

#include "storage/write_ahead.h"

enum {
    FORMAT = 1,
    AT_CRC = 0,
    AT_NUMBER = 4,
    AT_CONTENT = 12,
    CONTENT_SIZE = WRITE_AHEAD_BLOCK_SIZE - AT_CONTENT,
    /* The sizes of the two fields before the data of a frame. */
    SIZE_SIZE = 4,
    FORMAT_SIZE = 4,
    /* The number of blocks that are written at once. */
    BUFFER_BLOCKS = 256,
    PAGE_SIZE = WRITE_AHEAD_PAGE_BLOCKS * WRITE_AHEAD_BLOCK_SIZE,
};

/* This bit is set in the number of a frame's first block. */
#define WRITE_AHEAD_FIRST_MARK (UINT64_C(1) << 63)

/* Returns how many of `count` blocks fit before the end of the ring. The rest are at its start. */
static inline uint64_t write_ahead_before_end(
    const struct write_ahead *ahead, uint64_t number, uint64_t count)
{
    uint64_t left = write_ahead_ring(ahead) - number % write_ahead_ring(ahead);
    return count < left ? count : left;
}

static inline uint64_t write_ahead_offset(
    const struct write_ahead *ahead, uint64_t number, unsigned copy)
{
    return (copy * write_ahead_ring(ahead) + number % write_ahead_ring(ahead)) *
        WRITE_AHEAD_BLOCK_SIZE;
}

static inline uint64_t write_ahead_blocks_of(uint64_t content)
{
    return (content + CONTENT_SIZE - 1) / CONTENT_SIZE;
}

#endif
