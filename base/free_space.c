#include "base/free_space.h"

#include <sys/statvfs.h>

/* Some network and FUSE filesystems report zeros. Their free space is then unknown. */
static uint64_t bytes_left(const struct statvfs *disk)
{
    return disk->f_blocks > 0 ? (uint64_t)disk->f_bavail * disk->f_frsize : FREE_SPACE_UNKNOWN;
}

uint64_t free_space_at_path(const char *path)
{
    struct statvfs disk;
    return statvfs(path, &disk) == 0 ? bytes_left(&disk) : FREE_SPACE_UNKNOWN;
}

uint64_t free_space_at_file(int fd)
{
    struct statvfs disk;
    return fstatvfs(fd, &disk) == 0 ? bytes_left(&disk) : FREE_SPACE_UNKNOWN;
}
