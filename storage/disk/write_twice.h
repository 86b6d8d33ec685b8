/* Writes the same data at two places of a file, with one io_submit(2). The disk then works on both
 * at once. Two direct writes in turn cost a single writer a third of its rate.
 *
 * Threads: one at a time. */
#ifndef STORAGE_DISK_WRITE_TWICE_H
#define STORAGE_DISK_WRITE_TWICE_H

#include "storage/disk/file_io.h"

#include <linux/aio_abi.h>

/* The kernel's context for parallel writes. If zeroed, the two writes run one after the other. */
struct write_twice {
    aio_context_t context;
    int fd;
};

/* fd must have O_DIRECT, or the kernel writes the places one after the other anyway. That also
 * happens if the system refuses the calls, for example by a filter or by fs.aio-max-nr. */
void write_twice_open(struct write_twice *twice, int fd);
/* Closing takes some milliseconds if `twice` was open. */
void write_twice_close(struct write_twice *twice);

/* Writes the data at both offsets. io is the same file, and is used for whatever the kernel has not
 * accepted or not finished. Nothing is flushed. Fails as io does. */
int write_twice(struct write_twice *twice, const struct file_io *io, const uint64_t offsets[2],
    const void *data, size_t size);

#endif
