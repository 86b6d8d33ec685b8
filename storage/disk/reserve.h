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

/* The file must exist. ahead 0: RESERVE_AHEAD. Allocates nothing yet. */
int reserve_open(struct reserve *reserve, const char *path, uint64_t ahead, struct error *err);
void reserve_close(struct reserve *reserve);

/* To call before each write; used is where the used part of the file ends. STATUS_OK: at least half
 * of the reserve is allocated behind it. STATUS_FULL: there is no space now; call again later.
 * STATUS_IO. */
int reserve_extend(struct reserve *reserve, uint64_t used);

/* For a mapped file: brings the next pages behind `used` into memory, by writing zeros to them. The
 * kernel then makes many pages at once, with half of the work that a fault for each takes. Nothing
 * behind `used` may be needed, so no transaction may have written yet. It can only save time. */
void reserve_warm(struct reserve *reserve, uint64_t used);

#endif
