/* The interface for reading and writing the files `state` and `log/ahead`. The simulation supplies
 * its own disk, which loses, tears and reorders the writes that were not flushed.
 *
 * Threads: one at a time. */
#ifndef STORAGE_DISK_FILE_IO_H
#define STORAGE_DISK_FILE_IO_H

#include <stddef.h>
#include <stdint.h>

/* Each function returns a STATUS_*. On success it has read or written all `size` bytes. */
struct file_io {
    int (*read)(void *arg, uint64_t offset, void *data, size_t size);
    int (*write)(void *arg, uint64_t offset, const void *data, size_t size);
    int (*flush)(void *arg);
    void *arg;
};

/* Returns the io of a real file. *fd must not move. STATUS_CORRUPT: the file ends before the bytes
 * to read. STATUS_FULL: the disk has no room. STATUS_IO. */
struct file_io file_io_of(int *fd);

#endif
