/* Loaded into a node by LD_PRELOAD: a directory whose disk hangs. While the file HANG_WHILE exists,
 * open() does not return for a path that begins with HANG_IN. */
#undef _FORTIFY_SOURCE /* It would define open() itself. */
#include <fcntl.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

int open(const char *path, int flags, ...) // NOLINT(readability-inconsistent-declaration-*)
{
    const char *directory = getenv("HANG_IN"); // NOLINT(concurrency-mt-unsafe): nothing sets it
    const char *sign = getenv("HANG_WHILE");   // NOLINT(concurrency-mt-unsafe): the same
    va_list more;
    va_start(more, flags);
    const mode_t mode =
        (flags & O_CREAT) != 0 || (flags & O_TMPFILE) == O_TMPFILE ? va_arg(more, mode_t) : 0;
    va_end(more);
    while (directory != NULL && sign != NULL && strncmp(path, directory, strlen(directory)) == 0 &&
        access(sign, F_OK) == 0) {
        (void)usleep(50000);
    }
    return openat(AT_FDCWD, path, flags, mode);
}
