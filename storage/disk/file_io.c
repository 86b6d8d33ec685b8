#include "storage/disk/file_io.h"

#include "base/status.h"

#include <errno.h>
#include <unistd.h>

static int read_file(void *arg, uint64_t offset, void *data, size_t size)
{
    const int *fd = arg;
    uint8_t *at = data;
    while (size > 0) {
        ssize_t n = pread(*fd, at, size, (off_t)offset);
        if (n < 0 && errno == EINTR) {
            continue;
        }
        if (n <= 0) {
            return n < 0 ? STATUS_IO : STATUS_CORRUPT;
        }
        at += n;
        offset += (uint64_t)n;
        size -= (size_t)n;
    }
    return STATUS_OK;
}

static int write_file(void *arg, uint64_t offset, const void *data, size_t size)
{
    const int *fd = arg;
    const uint8_t *at = data;
    while (size > 0) {
        ssize_t n = pwrite(*fd, at, size, (off_t)offset);
        if (n < 0 && errno == EINTR) {
            continue;
        }
        if (n <= 0) {
            return n < 0 && (errno == ENOSPC || errno == EDQUOT) ? STATUS_FULL : STATUS_IO;
        }
        at += n;
        offset += (uint64_t)n;
        size -= (size_t)n;
    }
    return STATUS_OK;
}

static int flush_file(void *arg)
{
    const int *fd = arg;
    return fdatasync(*fd) == 0 ? STATUS_OK : STATUS_IO;
}

struct file_io file_io_of(int *fd)
{
    return (struct file_io){.read = read_file, .write = write_file, .flush = flush_file, .arg = fd};
}
