/* The write-ahead file. Each batch of the log is written here and flushed once, before LMDB gets
 * it. This module knows blocks and frames. storage/log_frame.c knows what is in a frame.
 *
 * Each half of the file is the same ring of blocks of 512 bytes, little-endian:
 *
 *     offset  size  field
 *          0     4  CRC-32C over the rest of the block
 *          4     8  number. Its top bit marks the first block of a frame
 *         12   500  content
 *
 * Blocks have increasing numbers. Block N is at place N modulo the size of the ring. It counts if
 * either copy has the right checksum and number. With one copy, a write that the disk has lost
 * would look exactly like a power cut. A new file is filled with blocks numbered 0.
 *
 * A frame is the content of consecutive blocks: u32 size of what follows, u32 format 1, the data,
 * and zeros up to a multiple of 8 blocks, one page of 4 KiB. So every frame begins at such a
 * multiple. It may run on from the end of the ring to its start.
 *
 * A frame is begun only after the one before it was flushed, and numbers are never used twice
 * (write_ahead_skip()). So the first frame that is not whole means one of three things:
 *
 *     Damage     The file has a sound, marked block with a higher number.
 *     The end    Or else a missing block has a sound copy with another number: it was not written.
 *     Uncertain  Or else all copies of the missing blocks are garbage. A power cut can do that to a
 *                frame that nobody has acknowledged, and a bad disk to one that was acknowledged.
 *
 * An older layout has one ring over the whole file, and no marks. There garbage is damage. Such a
 * file is only read, and has today's layout from write_ahead_skip() on.
 *
 * Threads: one at a time. */
#ifndef STORAGE_WRITE_AHEAD_H
#define STORAGE_WRITE_AHEAD_H

#include "base/bytes.h"
#include "base/status.h"
#include "storage/disk/write_twice.h"

enum {
    WRITE_AHEAD_BLOCK_SIZE = 512,
    WRITE_AHEAD_PAGE_BLOCKS = 8,
    WRITE_AHEAD_COPIES = 2,
    WRITE_AHEAD_SIZE = 64 << 20
};

struct write_ahead {
    struct file_io io;
    int fd;
    struct write_twice twice;
    uint64_t blocks; /* The number of blocks in the file. */
    unsigned copies; /* How often each block is stored. The caller sets 1 for the older layout. */
    uint64_t next;   /* The number of the next frame's first block. */
    /* The blocks that are being filled. The first one gets the number `next`. */
    uint8_t *buffer;
    uint64_t first; /* The number of this frame's first block. */
    size_t used;    /* Bytes of content in the buffer. */
    int status;     /* The first failure of this frame. */
    /* The next fields are the results of write_ahead_read(). */
    bool is_uncertain;
    uint64_t bad_copies;      /* Bad copies in the frames before the last, which were flushed. */
    uint64_t bad_copies_last; /* Bad copies in the last frame. A power cut may be their cause. */
    bool *spoiled;            /* For each page of the file: whether it has garbage. */
};

/* The number of blocks in the ring. */
static inline uint64_t write_ahead_ring(const struct write_ahead *ahead)
{
    return ahead->blocks / ahead->copies;
}

/* Opens an existing file, flushes it, and drops it from the page cache: a killed process may have
 * left a frame that is not on the disk yet. `size` must be the size that the file was made with.
 * Fails with STATUS_NOT_FOUND, or with STATUS_CORRUPT if the file has another size. */
int write_ahead_open(struct write_ahead *ahead, const char *path, uint64_t size, bool no_flush);
/* Like write_ahead_open(), over any io. */
int write_ahead_open_io(struct write_ahead *ahead, const struct file_io *io, uint64_t size);
/* Closes the file. Does nothing if `ahead` is closed or all zeros. */
void write_ahead_close(struct write_ahead *ahead);
bool write_ahead_is_open(const struct write_ahead *ahead);

/* Creates the file if it is missing. write_ahead_format() must follow. */
int write_ahead_create(struct write_ahead *ahead, const char *path, uint64_t size, bool no_flush);
/* Fills the file with blocks numbered 0 and flushes it. Call write_ahead_skip() before writing. */
int write_ahead_format(struct write_ahead *ahead);

/* Advances the block number by the size of the file. Call it before a process writes its first
 * frame, so that a torn frame's numbers are not reused. No frame in the file may still be
 * needed. */
void write_ahead_skip(struct write_ahead *ahead);

/* Overwrites the garbage that write_ahead_read() has found, so that no later start takes it for a
 * lost frame. Call it only when no frame is needed any more, and a possible loss is noted
 * elsewhere. It flushes before it returns. */
int write_ahead_blank(struct write_ahead *ahead);

/* Returns the number of blocks for a frame with `size` bytes of data. */
uint64_t write_ahead_blocks(size_t size);

/* These three write one frame. `size` is the size of all data that write_ahead_put() will get. If
 * write_ahead_end() returns STATUS_OK, the frame is on stable storage. Otherwise the contents of
 * the file are unknown, and the process must end. */
void write_ahead_begin(struct write_ahead *ahead, size_t size);
void write_ahead_put(struct write_ahead *ahead, const void *data, size_t size);
int write_ahead_end(struct write_ahead *ahead);

/* Reads the frame at ahead->next and goes on to the next one. The caller frees *data; bytes are its
 * contents. STATUS_NOT_FOUND: the log ends here, and is_uncertain is set or cleared.
 * STATUS_CORRUPT: the frame is damaged. STATUS_UNIMPLEMENTED: a newer version wrote it. */
int write_ahead_read(struct write_ahead *ahead, uint8_t **data, struct bytes *bytes);

#endif
