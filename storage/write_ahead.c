#include "storage/write_ahead.h"

#include "base/directory.h"
#include "base/integer.h"
#include "storage/disk/crc32c.h"
#include "storage/write_ahead_private.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static_assert(BUFFER_BLOCKS % WRITE_AHEAD_PAGE_BLOCKS == 0, "a frame ends with whole pages");

/* ---- blocks ---- */

static void seal(uint8_t *block, uint64_t number)
{
    put_u64_le(block + AT_NUMBER, number);
    put_u32_le(block + AT_CRC, crc32c(0, block + AT_NUMBER, WRITE_AHEAD_BLOCK_SIZE - AT_NUMBER));
}

/* Fills the buffer with blocks that belong to no frame. */
static void seal_blanks(struct write_ahead *ahead)
{
    memset(ahead->buffer, 0, (size_t)BUFFER_BLOCKS * WRITE_AHEAD_BLOCK_SIZE);
    for (uint64_t i = 0; i < BUFFER_BLOCKS; i++) {
        seal(ahead->buffer + i * WRITE_AHEAD_BLOCK_SIZE, 0);
    }
}

/* Writes both copies of the first blocks of the buffer. */
static int write_blocks(struct write_ahead *ahead, uint64_t number, uint64_t count)
{
    assert(ahead->copies == WRITE_AHEAD_COPIES);

    int status = STATUS_OK;
    for (uint64_t done = 0, part = 0; done < count && status == STATUS_OK; done += part) {
        const uint64_t offsets[WRITE_AHEAD_COPIES] = {write_ahead_offset(ahead, number + done, 0),
            write_ahead_offset(ahead, number + done, 1)};
        part = write_ahead_before_end(ahead, number + done, count - done);
        status = write_twice(&ahead->twice, &ahead->io, offsets,
            ahead->buffer + done * WRITE_AHEAD_BLOCK_SIZE, part * WRITE_AHEAD_BLOCK_SIZE);
    }
    return status;
}

/* ---- opening ---- */

static int open_any(struct write_ahead *ahead, uint64_t size)
{
    assert(size > 0 && size % ((uint64_t)WRITE_AHEAD_COPIES * PAGE_SIZE) == 0);

    ahead->blocks = size / WRITE_AHEAD_BLOCK_SIZE;
    ahead->copies = WRITE_AHEAD_COPIES;
    ahead->spoiled = calloc(size / PAGE_SIZE, sizeof *ahead->spoiled);
    if (ahead->spoiled != NULL) {
        ahead->buffer = aligned_alloc(PAGE_SIZE, (size_t)BUFFER_BLOCKS * WRITE_AHEAD_BLOCK_SIZE);
    }
    return ahead->buffer != NULL ? STATUS_OK : STATUS_NO_MEMORY;
}

int write_ahead_open_io(struct write_ahead *ahead, const struct file_io *io, uint64_t size)
{
    *ahead = (struct write_ahead){.io = *io, .fd = -1};
    int status = open_any(ahead, size);
    return status == STATUS_OK ? ahead->io.flush(ahead->io.arg) : status;
}

static int skip_flush(void *arg)
{
    (void)arg;
    return STATUS_OK;
}

static int open_file(
    struct write_ahead *ahead, const char *path, int flags, uint64_t size, bool no_flush)
{
    *ahead = (struct write_ahead){.io = file_io_of(&ahead->fd)};
    if (no_flush) {
        ahead->io.flush = skip_flush;
    }
    ahead->fd = open(path, O_RDWR | O_CLOEXEC | flags, 0600);
    if (ahead->fd < 0 && errno == EACCES) {
        return STATUS_DENIED;
    }
    if (ahead->fd < 0) {
        return errno == ENOSPC || errno == EDQUOT ? STATUS_FULL : STATUS_IO;
    }
    return open_any(ahead, size);
}

/* Allocates the file. After a failure it frees the space again, so a full disk gets no fuller. */
static int allocate(int fd, uint64_t size)
{
    int rc = posix_fallocate(fd, 0, (off_t)size);
    if (rc == 0) {
        return STATUS_OK;
    }
    return ftruncate(fd, 0) == 0 && (rc == ENOSPC || rc == EDQUOT) ? STATUS_FULL : STATUS_IO;
}

int write_ahead_create(struct write_ahead *ahead, const char *path, uint64_t size, bool no_flush)
{
    int status = open_file(ahead, path, O_CREAT, size, no_flush);
    if (status == STATUS_OK) {
        status = allocate(ahead->fd, size);
    }
    if (status == STATUS_OK && !no_flush) {
        status = directory_sync_parent(path);
    }
    return status;
}

int write_ahead_open(struct write_ahead *ahead, const char *path, uint64_t size, bool no_flush)
{
    struct stat st;
    if (stat(path, &st) != 0) {
        *ahead = (struct write_ahead){.fd = -1};
        return errno == ENOENT ? STATUS_NOT_FOUND : errno == EACCES ? STATUS_DENIED : STATUS_IO;
    }
    if ((uint64_t)st.st_size != size) {
        *ahead = (struct write_ahead){.fd = -1};
        return STATUS_CORRUPT;
    }
    int status = open_file(ahead, path, 0, size, no_flush);
    if (status == STATUS_OK) {
        status = ahead->io.flush(ahead->io.arg);
    }
    if (status == STATUS_OK) {
        (void)posix_fadvise(ahead->fd, 0, 0, POSIX_FADV_DONTNEED);
    }
    return status;
}

void write_ahead_close(struct write_ahead *ahead)
{
    write_twice_close(&ahead->twice);
    free(ahead->buffer);
    free(ahead->spoiled);
    if (ahead->io.arg == &ahead->fd && ahead->fd >= 0) {
        (void)close(ahead->fd);
    }
    *ahead = (struct write_ahead){.fd = -1};
}

bool write_ahead_is_open(const struct write_ahead *ahead)
{
    return ahead->buffer != NULL;
}

int write_ahead_format(struct write_ahead *ahead)
{
    int status = STATUS_OK;
    seal_blanks(ahead);
    for (uint64_t i = 0; i < write_ahead_ring(ahead) && status == STATUS_OK; i += BUFFER_BLOCKS) {
        status = write_blocks(ahead, i, write_ahead_before_end(ahead, i, BUFFER_BLOCKS));
    }
    ahead->next = 0;
    return status == STATUS_OK ? ahead->io.flush(ahead->io.arg) : status;
}

/* Bypasses the page cache, which costs time and has no use here. Not every file system allows
 * O_DIRECT with pages of 4 KiB, so this tries it by reading one page. */
static void write_directly(struct write_ahead *ahead)
{
    /* Drop the pages that the start has read. Otherwise each direct write would have to do that. */
    (void)posix_fadvise(ahead->fd, 0, 0, POSIX_FADV_DONTNEED);
    bool can = fcntl(ahead->fd, F_SETFL, O_DIRECT) == 0 &&
        pread(ahead->fd, ahead->buffer, PAGE_SIZE, 0) == PAGE_SIZE;
    if (!can) {
        (void)fcntl(ahead->fd, F_SETFL, 0);
    } else if (ahead->io.flush != skip_flush && ahead->twice.context == 0) {
        write_twice_open(&ahead->twice, ahead->fd);
    }
}

void write_ahead_skip(struct write_ahead *ahead)
{
    ahead->next += ahead->blocks;
    ahead->copies = WRITE_AHEAD_COPIES;
    if (ahead->fd >= 0) {
        write_directly(ahead);
    }
}

int write_ahead_blank(struct write_ahead *ahead)
{
    const struct file_io *io = &ahead->io;
    uint64_t pages = ahead->blocks / WRITE_AHEAD_PAGE_BLOCKS;
    if (memchr(ahead->spoiled, 1, pages) == NULL) {
        return STATUS_OK;
    }
    int status = STATUS_OK;
    seal_blanks(ahead);
    for (uint64_t page = 0; page < pages && status == STATUS_OK; page++) {
        if (ahead->spoiled[page]) {
            status = io->write(io->arg, page * PAGE_SIZE, ahead->buffer, PAGE_SIZE);
        }
    }
    if (status == STATUS_OK) {
        status = io->flush(io->arg);
    }
    if (status == STATUS_OK) {
        memset(ahead->spoiled, false, pages);
    }
    return status;
}

/* ---- writing ---- */

uint64_t write_ahead_blocks(size_t size)
{
    uint64_t blocks = write_ahead_blocks_of((uint64_t)SIZE_SIZE + FORMAT_SIZE + size);
    return (blocks + WRITE_AHEAD_PAGE_BLOCKS - 1) / WRITE_AHEAD_PAGE_BLOCKS *
        WRITE_AHEAD_PAGE_BLOCKS;
}

/* Writes the buffer, which holds whole blocks. */
static void write_buffer(struct write_ahead *ahead)
{
    uint64_t count = ahead->used / CONTENT_SIZE;
    for (uint64_t i = 0; i < count; i++) {
        uint64_t number = ahead->next + i;
        uint64_t mark = number == ahead->first ? WRITE_AHEAD_FIRST_MARK : 0;
        seal(ahead->buffer + i * WRITE_AHEAD_BLOCK_SIZE, number | mark);
    }
    if (ahead->status == STATUS_OK) {
        ahead->status = write_blocks(ahead, ahead->next, count);
    }
    ahead->next += count;
    ahead->used = 0;
}

void write_ahead_begin(struct write_ahead *ahead, size_t size)
{
    assert(ahead->next > 0 && ahead->next % WRITE_AHEAD_PAGE_BLOCKS == 0);
    assert(size <= UINT32_MAX - FORMAT_SIZE);

    uint8_t head[SIZE_SIZE + FORMAT_SIZE];
    put_u32_le(head, (uint32_t)(FORMAT_SIZE + size));
    put_u32_le(head + SIZE_SIZE, FORMAT);
    ahead->first = ahead->next;
    ahead->used = 0;
    ahead->status = STATUS_OK;
    write_ahead_put(ahead, head, sizeof head);
}

void write_ahead_put(struct write_ahead *ahead, const void *data, size_t size)
{
    const uint8_t *at = data;
    while (size > 0) {
        size_t block = ahead->used / CONTENT_SIZE;
        size_t offset = ahead->used % CONTENT_SIZE;
        size_t part = CONTENT_SIZE - offset < size ? CONTENT_SIZE - offset : size;
        memcpy(ahead->buffer + block * WRITE_AHEAD_BLOCK_SIZE + AT_CONTENT + offset, at, part);
        ahead->used += part;
        at += part;
        size -= part;
        if (ahead->used == (size_t)BUFFER_BLOCKS * CONTENT_SIZE) {
            write_buffer(ahead);
        }
    }
}

int write_ahead_end(struct write_ahead *ahead)
{
    static const uint8_t zeros[CONTENT_SIZE];
    enum { PAGE_CONTENT = WRITE_AHEAD_PAGE_BLOCKS * CONTENT_SIZE };
    while (ahead->used % PAGE_CONTENT != 0) {
        size_t left = PAGE_CONTENT - ahead->used % PAGE_CONTENT;
        write_ahead_put(ahead, zeros, left < sizeof zeros ? left : sizeof zeros);
    }
    if (ahead->used > 0) {
        write_buffer(ahead);
    }
    return ahead->status == STATUS_OK ? ahead->io.flush(ahead->io.arg) : ahead->status;
}
