/* Keeps disk space allocated ahead of a growing file (fallocate(2)). LMDB reports a full disk like
 * any other I/O error, in the middle of a write. With the reserve a full disk is noticed before the
 * write. One write may take at most half of the reserve. If the filesystem cannot allocate
 * ahead, that much space must be free.
 *
 * Threads: the one that writes the file. */
#ifndef STORAGE_DISK_RESERVE_H
#define STORAGE_DISK_RESERVE_H

#include "base/status.h"

#include <stdbool.h>
#include <stdint.h>

enum { RESERVE_AHEAD = 64 << 20 };

struct reserve {
    int fd;
    uint64_t ahead;    /* Bytes to keep allocated behind the used part. */
    uint64_t reserved; /* The file has space up to this offset. */
    /* The file is written through a memory map. So it has no holes, and its size is what is
     * reserved. Otherwise its size does not change. */
    bool is_mapped;
    uint64_t warm; /* The offset up to which reserve_warm() has loaded pages. */
};

/* Opens the file, which must exist, and allocates nothing yet. ahead 0 means RESERVE_AHEAD. */
int reserve_open(struct reserve *reserve, const char *path, uint64_t ahead, struct error *err);
void reserve_close(struct reserve *reserve);

/* Call it before each write. `used` is the end of the used part of the file. After STATUS_OK at
 * least half of the reserve is allocated after `used`. STATUS_FULL: there is no space now, so call
 * again later. It may also return STATUS_IO. */
int reserve_extend(struct reserve *reserve, uint64_t used);

/* Loads the next pages after `used` of a mapped file into memory, by writing zeros to them. This
 * only saves time: the kernel makes many pages at once, with half the work of one fault for each.
 * It overwrites what is after `used`, so no transaction may have written there yet. */
void reserve_warm(struct reserve *reserve, uint64_t used);

#endif
