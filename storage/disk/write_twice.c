#include "storage/disk/write_twice.h"

#include "base/status.h"

#include <errno.h>
#include <stdbool.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

enum { PLACES = 2 };

void write_twice_open(struct write_twice *twice, int fd)
{
    struct io_event event;
    struct timespec at_once = {0};
    *twice = (struct write_twice){.fd = fd};
    if (syscall(SYS_io_setup, (long)PLACES, &twice->context) != 0) {
        twice->context = 0;
    } else if (syscall(SYS_io_getevents, twice->context, 0L, 1L, &event, &at_once) != 0) {
        write_twice_close(twice); /* A write must not begin if its end cannot be awaited. */
    }
}

void write_twice_close(struct write_twice *twice)
{
    if (twice->context != 0) {
        (void)syscall(SYS_io_destroy, twice->context);
    }
    *twice = (struct write_twice){0};
}

/* Submits both writes, and returns how many of them the kernel has accepted. */
static long submit(
    struct write_twice *twice, const uint64_t offsets[PLACES], const void *data, size_t size)
{
    struct iocb writes[PLACES];
    struct iocb *list[PLACES];
    for (unsigned i = 0; i < PLACES; i++) {
        writes[i] = (struct iocb){.aio_data = i,
            .aio_lio_opcode = IOCB_CMD_PWRITE,
            .aio_fildes = (uint32_t)twice->fd,
            .aio_buf = (uintptr_t)data,
            .aio_nbytes = size,
            .aio_offset = (int64_t)offsets[i]};
        list[i] = &writes[i];
    }
    long taken = syscall(SYS_io_submit, twice->context, (long)PLACES, list);
    if (taken < 0 && errno != EAGAIN && errno != EINTR) {
        write_twice_close(twice); /* The kernel would refuse the next call too. */
    }
    return taken > 0 ? taken : 0;
}

/* Waits for all submitted writes, even after a failure: the kernel still reads their data. */
static int await(struct write_twice *twice, long taken, size_t size, bool done[PLACES])
{
    int status = STATUS_OK;
    while (taken > 0) {
        struct io_event events[PLACES];
        long count = syscall(SYS_io_getevents, twice->context, taken, taken, events, NULL);
        if (count < 0 && errno != EINTR) {
            write_twice_close(twice);
            return STATUS_IO;
        }
        for (long i = 0; i < count; i++, taken--) {
            done[events[i].data] = events[i].res == (int64_t)size;
            status = events[i].res == -EIO ? STATUS_IO : status;
        }
    }
    return status;
}

int write_twice(struct write_twice *twice, const struct file_io *io, const uint64_t offsets[2],
    const void *data, size_t size)
{
    bool done[PLACES] = {false, false};
    long taken = twice->context != 0 ? submit(twice, offsets, data, size) : 0;
    int status = await(twice, taken, size, done);
    for (unsigned i = 0; i < PLACES && status == STATUS_OK; i++) {
        status = done[i] ? STATUS_OK : io->write(io->arg, offsets[i], data, size);
    }
    return status;
}
