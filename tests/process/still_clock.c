/* Loaded into nodes by LD_PRELOAD. All their clocks stand still while the file exists that the
 * variable STILL_CLOCK names. Then no timer ends, so what still happens has waited for none. */
#include <errno.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

enum { NS_IN_S = 1000000000 };

static _Atomic int64_t stopped_ns[CLOCK_BOOTTIME + 1]; /* 0: this clock goes. */

static int64_t true_ns(clockid_t clock)
{
    struct timespec now = {0};
    (void)syscall(SYS_clock_gettime, clock, &now);
    return (int64_t)now.tv_sec * NS_IN_S + now.tv_nsec;
}

/* A clock that goes is read before the look at the file, and one that stops after it. So no thread
 * sees it go back. */
int clock_gettime(clockid_t clock, struct timespec *time) // NOLINT(readability-inconsistent-*)
{
    const char *file = getenv("STILL_CLOCK"); // NOLINT(concurrency-mt-unsafe): nothing sets it
    if (file == NULL || clock < 0 || clock > CLOCK_BOOTTIME) {
        return (int)syscall(SYS_clock_gettime, clock, time);
    }
    int64_t ns = true_ns(clock);
    int64_t goes = 0;
    const int error = errno;
    if (access(file, F_OK) == 0) {
        ns = true_ns(clock);
        ns = atomic_compare_exchange_strong(&stopped_ns[clock], &goes, ns) ? ns : goes;
    } else {
        atomic_store(&stopped_ns[clock], 0);
    }
    errno = error;
    *time = (struct timespec){.tv_sec = ns / NS_IN_S, .tv_nsec = ns % NS_IN_S};
    return 0;
}
