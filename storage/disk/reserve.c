#include "storage/disk/reserve.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/statvfs.h>
#include <unistd.h>

int reserve_open(struct reserve *reserve, const char *path, uint64_t ahead, struct error *err)
{
    *reserve = (struct reserve){.ahead = ahead > 0 ? ahead : RESERVE_AHEAD};
    reserve->fd = open(path, O_WRONLY | O_CLOEXEC);
    return reserve->fd >= 0
        ? STATUS_OK
        : error_set(err, STATUS_IO, "cannot open %s: %s", path, strerrordesc_np(errno));
}

void reserve_close(struct reserve *reserve)
{
    if (reserve->fd >= 0) {
        (void)close(reserve->fd);
        reserve->fd = -1;
    }
}

/* Checks that the reserve is free on the disk, for filesystems that cannot allocate ahead. */
static int check_free(const struct reserve *reserve)
{
    struct statvfs fs;
    if (fstatvfs(reserve->fd, &fs) != 0) {
        return STATUS_IO;
    }
    return (uint64_t)fs.f_bavail * fs.f_frsize >= reserve->ahead ? STATUS_OK : STATUS_FULL;
}

static int allocate(struct reserve *reserve, uint64_t from, uint64_t to)
{
    int mode = reserve->is_mapped ? 0 : FALLOC_FL_KEEP_SIZE;
    int rc;
    do {
        rc = fallocate(reserve->fd, mode, (off_t)from, (off_t)(to - from));
    } while (rc != 0 && errno == EINTR);
    if (rc == 0) {
        reserve->reserved = to;
        return STATUS_OK;
    }
    switch (errno) {
    case ENOSPC:
    case EDQUOT:
    case EFBIG:
        return STATUS_FULL;
    case EOPNOTSUPP:
    case ENOSYS:
        return check_free(reserve);
    default:
        return STATUS_IO;
    }
}

int reserve_extend(struct reserve *reserve, uint64_t used)
{
    assert(reserve->fd >= 0);

    if (reserve->reserved >= used + reserve->ahead / 2) {
        return STATUS_OK;
    }
    bool follows = reserve->is_mapped || reserve->reserved > used;
    uint64_t from = follows ? reserve->reserved : used;
    return allocate(reserve, from, used + reserve->ahead);
}

void reserve_warm(struct reserve *reserve, uint64_t used)
{
    /* Write small pieces: the kernel may cache each as a unit, and write all of it back at once. */
    enum { PIECE = 32 << 10, DISTANCE = 256 << 10 };
    static const uint8_t zeros[PIECE];
    if (reserve->warm < used) {
        reserve->warm = (used + PIECE - 1) / PIECE * PIECE;
    }
    while (reserve->is_mapped && reserve->warm < used + DISTANCE &&
        reserve->warm + PIECE <= reserve->reserved &&
        pwrite(reserve->fd, zeros, PIECE, (off_t)reserve->warm) == PIECE) {
        reserve->warm += PIECE;
    }
}
