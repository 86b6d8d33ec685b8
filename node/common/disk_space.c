#include "node/common/disk_space.h"

#include <sys/statvfs.h>

enum { PAUSE_MS = 10000, SHORT_PAUSE_MS = 1000, INODES_MIN = 16 };

static void run(struct pool_job *job)
{
    struct disk_space *space = (struct disk_space *)job;
    struct statvfs found;
    if (statvfs(space->path, &found) == 0) {
        space->asked_size = (uint64_t)found.f_blocks * found.f_frsize;
        space->asked_left = (uint64_t)found.f_bavail * found.f_frsize;
        /* A file system without a limit of inodes, such as btrfs, reports f_files as 0. */
        space->asked_lacks_inodes = found.f_files != 0 && found.f_favail < INODES_MIN;
    }
}

static void done(struct pool_job *job)
{
    struct disk_space *space = (struct disk_space *)job;
    space->size = space->asked_size;
    space->left = space->asked_left;
    space->lacks_inodes = space->asked_lacks_inodes;
    space->asking = false;
}

void disk_space_poll(struct disk_space *space, struct pool *pool, const char *path, uint64_t now_ms)
{
    if (space->asking || now_ms < space->next_ms) {
        return;
    }
    space->asking = true;
    /* A nearly full disk is checked more often, because somebody may be freeing space. */
    space->next_ms = now_ms + (space->left < 2 * DISK_SPACE_LITTLE ? SHORT_PAUSE_MS : PAUSE_MS);
    space->path = path;
    space->job = (struct pool_job){.run = run, .done = done, .kind = "the check of disk space"};
    pool_give(pool, &space->job);
}
