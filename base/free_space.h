/* How many bytes a disk has left for a user who is not root.
 *
 * A filesystem that does not tell gives FREE_SPACE_UNKNOWN, which is enough for everything: the
 * write will show it then. Threads: any. A call may wait for the disk. */
#ifndef BASE_FREE_SPACE_H
#define BASE_FREE_SPACE_H

#include <stdint.h>

#define FREE_SPACE_UNKNOWN UINT64_MAX

uint64_t free_space_at_path(const char *path);
uint64_t free_space_at_file(int fd);

#endif
