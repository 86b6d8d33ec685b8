/* How many bytes a disk has left for a user who is not root.
 *
 * If the filesystem does not report it, the result is FREE_SPACE_UNKNOWN, which passes every check:
 * the write itself then detects a full disk. Threads: any. A call may wait for the disk. */
#ifndef BASE_FREE_SPACE_H
#define BASE_FREE_SPACE_H

#include <stdint.h>

#define FREE_SPACE_UNKNOWN UINT64_MAX

uint64_t free_space_at_path(const char *path);
uint64_t free_space_at_file(int fd);

#endif
