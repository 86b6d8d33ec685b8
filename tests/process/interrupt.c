/* Loaded into zhurnalctl by LD_PRELOAD. It kills the process at its step number INTERRUPT_AT. A
 * step lies before and after each file that is put in place, and after each piece that pairing
 * sends.
 *
 * With FULL_AT it prints the path of each flush, and the flush of that number finds the disk full.
 */
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <unistd.h>

static void step(void)
{
    static long steps;
    const char *at = getenv("INTERRUPT_AT"); // NOLINT(concurrency-mt-unsafe): nothing sets it
    if (at != NULL && ++steps == strtol(at, NULL, 10)) {
        (void)raise(SIGKILL);
    }
}

int rename(const char *old, const char *new) // NOLINT(readability-inconsistent-declaration-*)
{
    step();
    int result = renameat(AT_FDCWD, old, AT_FDCWD, new);
    step();
    return result;
}

ssize_t send(int fd, const void *buf, size_t n, int flags) // NOLINT(readability-inconsistent-*)
{
    ssize_t result = sendto(fd, buf, n, flags, (const struct sockaddr *)NULL, 0);
    step();
    return result;
}

int fsync(int fd)
{
    static long flushes;
    const char *at = getenv("FULL_AT"); // NOLINT(concurrency-mt-unsafe): nothing sets it
    char link[64];
    char flushed[PATH_MAX] = "";
    (void)snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    if (at != NULL && readlink(link, flushed, sizeof flushed - 1) > 0) {
        (void)fprintf(stderr, "flush %s\n", flushed);
        if (++flushes == strtol(at, NULL, 10)) {
            errno = ENOSPC;
            return -1;
        }
    }
    return fdatasync(fd);
}
