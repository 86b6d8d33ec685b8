/* Reads the write-ahead file at a start, and finds where the log ends. */
#include "base/integer.h"
#include "storage/disk/crc32c.h"
#include "storage/write_ahead_private.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

/* The number of blocks that are read at once. The buffer holds all copies of them. */
enum { PIECE_BLOCKS = BUFFER_BLOCKS / WRITE_AHEAD_COPIES };

/* The result of checking a block or a frame. */
enum finding {
    RIGHT,
    GARBAGE, /* No copy verifies. */
    STALE,   /* A copy verifies, but has another number: it was never overwritten. */
};

/* ---- blocks ---- */

static bool is_sound(const uint8_t *block)
{
    return get_u32_le(block + AT_CRC) ==
        crc32c(0, block + AT_NUMBER, WRITE_AHEAD_BLOCK_SIZE - AT_NUMBER);
}

static uint64_t number_of(const uint8_t *block)
{
    return get_u64_le(block + AT_NUMBER) & ~WRITE_AHEAD_FIRST_MARK;
}

/* Returns the block at this position of the piece that was read last. */
static uint8_t *block_at(const struct write_ahead *ahead, unsigned copy, uint64_t position)
{
    return ahead->buffer + ((uint64_t)copy * PIECE_BLOCKS + position) * WRITE_AHEAD_BLOCK_SIZE;
}

static void note_garbage(struct write_ahead *ahead, uint64_t number, unsigned copy)
{
    ahead->spoiled[write_ahead_offset(ahead, number, copy) / PAGE_SIZE] = true;
}

/* Reads pages, and fills each unreadable one with zeros, which do not verify. Returns false if it
 * could read no page. */
static bool read_pages(const struct file_io *io, uint64_t offset, uint8_t *data, size_t size)
{
    if (io->read(io->arg, offset, data, size) == STATUS_OK) {
        return true;
    }
    bool some = false;
    for (size_t at = 0; at < size; at += PAGE_SIZE) {
        if (io->read(io->arg, offset + at, data + at, PAGE_SIZE) == STATUS_OK) {
            some = true;
        } else {
            memset(data + at, 0, PAGE_SIZE);
        }
    }
    return some;
}

/* Reads all copies of the blocks from `number` on into the buffer, in whole pages. It reads at most
 * *count blocks, and sets *count to the number that it has read. */
static int read_piece(const struct write_ahead *ahead, uint64_t number, uint64_t *count)
{
    const struct file_io *io = &ahead->io;
    *count = write_ahead_before_end(ahead, number, *count < PIECE_BLOCKS ? *count : PIECE_BLOCKS);
    size_t size = (*count + WRITE_AHEAD_PAGE_BLOCKS - 1) / WRITE_AHEAD_PAGE_BLOCKS * PAGE_SIZE;
    if (ahead->copies == 1) {
        return io->read(io->arg, write_ahead_offset(ahead, number, 0), ahead->buffer, size);
    }
    bool some = false;
    for (unsigned copy = 0; copy < ahead->copies; copy++) {
        some |=
            read_pages(io, write_ahead_offset(ahead, number, copy), block_at(ahead, copy, 0), size);
    }
    /* If a whole piece fails in both copies, the disk is unavailable. The log may be intact. */
    return some || *count < PIECE_BLOCKS ? STATUS_OK : STATUS_IO;
}

/* ---- frames ---- */

struct frame {
    uint8_t *content;
    uint64_t count;       /* The number of its blocks, without the padding at its end. */
    enum finding finding; /* The result for the frame. STALE if any of its blocks is STALE. */
    uint64_t bad_copies;
};

/* Takes block i of the frame from any copy that is right. */
static void take_block(
    struct write_ahead *ahead, struct frame *frame, uint64_t i, uint64_t position)
{
    enum finding best = GARBAGE;
    for (unsigned copy = 0; copy < ahead->copies; copy++) {
        const uint8_t *block = block_at(ahead, copy, position);
        if (!is_sound(block)) {
            note_garbage(ahead, ahead->next + i, copy);
            frame->bad_copies++;
        } else if (number_of(block) != ahead->next + i) {
            best = best == RIGHT ? RIGHT : STALE;
            frame->bad_copies++;
        } else {
            best = RIGHT;
            memcpy(frame->content + i * CONTENT_SIZE, block + AT_CONTENT, CONTENT_SIZE);
        }
    }
    frame->finding = best > frame->finding ? best : frame->finding;
}

static int take_blocks(struct write_ahead *ahead, struct frame *frame)
{
    for (uint64_t first = 0, count = 0; first < frame->count; first += count) {
        count = frame->count - first;
        int status = read_piece(ahead, ahead->next + first, &count);
        if (status != STATUS_OK) {
            return status;
        }
        for (uint64_t i = 0; i < count; i++) {
            take_block(ahead, frame, first + i, i);
        }
    }
    return STATUS_OK;
}

/* Reads the frame at ahead->next. The caller frees frame->content. */
static int take_frame(struct write_ahead *ahead, struct frame *frame)
{
    uint8_t content[CONTENT_SIZE] = {0};
    struct frame head = {.content = content, .count = 1};
    int status = take_blocks(ahead, &head);
    *frame = (struct frame){.finding = head.finding};
    if (status != STATUS_OK || head.finding != RIGHT) {
        return status;
    }
    uint32_t size = get_u32_le(content);
    frame->count = write_ahead_blocks_of((uint64_t)SIZE_SIZE + size);
    if (size < FORMAT_SIZE || frame->count > write_ahead_ring(ahead)) {
        return STATUS_CORRUPT;
    }
    frame->content = malloc(frame->count * CONTENT_SIZE);
    status = frame->content != NULL ? take_blocks(ahead, frame) : STATUS_NO_MEMORY;
    if (status != STATUS_OK || frame->finding != RIGHT) {
        return status;
    }
    if (get_u32_le(frame->content) != size) {
        return STATUS_IO; /* The disk has answered two reads of one block differently. */
    }
    return get_u32_le(frame->content + SIZE_SIZE) == FORMAT ? STATUS_OK : STATUS_UNIMPLEMENTED;
}

/* ---- the end ---- */

static bool begins_later_frame(const struct write_ahead *ahead, const uint8_t *block)
{
    return (get_u64_le(block + AT_NUMBER) & WRITE_AHEAD_FIRST_MARK) != 0 &&
        number_of(block) > ahead->next && is_sound(block);
}

/* Whether a later frame begins in this piece. It also notes garbage where a frame may begin,
 * because a later start could find the end of the log there. */
static bool search_piece(struct write_ahead *ahead, uint64_t first, uint64_t count)
{
    for (unsigned copy = 0; copy < ahead->copies; copy++) {
        for (uint64_t i = 0; i < count; i++) {
            const uint8_t *block = block_at(ahead, copy, i);
            if (begins_later_frame(ahead, block)) {
                return true;
            }
            if (i % WRITE_AHEAD_PAGE_BLOCKS == 0 && !is_sound(block)) {
                note_garbage(ahead, first + i, copy);
            }
        }
    }
    return false;
}

/* Returns STATUS_CORRUPT if a later frame was begun, so the one at ahead->next had been flushed. */
static int search_later_frame(struct write_ahead *ahead)
{
    for (uint64_t first = 0, count = 0; first < write_ahead_ring(ahead); first += count) {
        count = PIECE_BLOCKS;
        int status = read_piece(ahead, first, &count);
        if (status != STATUS_OK) {
            return status;
        }
        if (search_piece(ahead, first, count)) {
            return STATUS_CORRUPT;
        }
    }
    return STATUS_OK;
}

/* The next frame is not whole. Decides between damage, the log's end and a possibly lost write. */
static int check_end(struct write_ahead *ahead, enum finding finding)
{
    if (ahead->copies == 1) {
        return finding == STALE ? STATUS_NOT_FOUND : STATUS_CORRUPT;
    }
    int status = search_later_frame(ahead);
    if (status != STATUS_OK) {
        return status;
    }
    ahead->is_uncertain = finding == GARBAGE;
    return STATUS_NOT_FOUND;
}

int write_ahead_read(struct write_ahead *ahead, uint8_t **data, struct bytes *bytes)
{
    assert(ahead->next % WRITE_AHEAD_PAGE_BLOCKS == 0);

    struct frame frame;
    *data = NULL;
    ahead->is_uncertain = false;
    int status = take_frame(ahead, &frame);
    if (status != STATUS_OK || frame.finding != RIGHT) {
        free(frame.content);
        return status != STATUS_OK ? status : check_end(ahead, frame.finding);
    }
    size_t size = get_u32_le(frame.content) - FORMAT_SIZE;
    *data = frame.content;
    *bytes = bytes_of(frame.content + SIZE_SIZE + FORMAT_SIZE, size);
    ahead->next += write_ahead_blocks(size);
    ahead->bad_copies += ahead->bad_copies_last;
    ahead->bad_copies_last = frame.bad_copies;
    return STATUS_OK;
}
