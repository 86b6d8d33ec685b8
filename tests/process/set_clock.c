/* Loaded by LD_PRELOAD into all programs of a long life, whose test sets their clocks while they
 * run. Years that pass must move the timers too, and a wrong time must move only the calendar.
 * libfaketime has one offset for both.
 *
 * The variable PASSED_CLOCK names a file with the seconds that are added to all clocks, and
 * CALENDAR_CLOCK one with further seconds for the calendar. Each file holds one int64_t. */
#include <fcntl.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static _Atomic int64_t unset;
static _Atomic int64_t *passed_s = &unset;
static _Atomic int64_t *calendar_s = &unset;

static _Atomic int64_t *map_seconds(const char *variable)
{
    const char *path = getenv(variable); // NOLINT(concurrency-mt-unsafe): nothing sets it
    const int fd = path != NULL ? open(path, O_RDONLY | O_CLOEXEC) : -1;
    void *seconds = fd >= 0 ? mmap(NULL, sizeof unset, PROT_READ, MAP_SHARED, fd, 0) : MAP_FAILED;
    if (seconds == MAP_FAILED) {
        abort();
    }
    (void)close(fd);
    return seconds;
}

__attribute__((constructor)) static void map_clocks(void)
{
    passed_s = map_seconds("PASSED_CLOCK");
    calendar_s = map_seconds("CALENDAR_CLOCK");
}

static int64_t offset_s(clockid_t clock)
{
    switch (clock) {
    case CLOCK_REALTIME:
    case CLOCK_REALTIME_COARSE:
        return atomic_load(passed_s) + atomic_load(calendar_s);
    case CLOCK_MONOTONIC:
    case CLOCK_MONOTONIC_COARSE:
    case CLOCK_MONOTONIC_RAW:
    case CLOCK_BOOTTIME:
        return atomic_load(passed_s);
    default:
        return 0;
    }
}

// NOLINTBEGIN(readability-inconsistent-*)
int clock_gettime(clockid_t clock, struct timespec *now)
{
    const int result = (int)syscall(SYS_clock_gettime, clock, now);
    if (result == 0) {
        now->tv_sec += offset_s(clock);
    }
    return result;
}

time_t time(time_t *copy)
{
    struct timespec now = {0};
    (void)clock_gettime(CLOCK_REALTIME, &now);
    if (copy != NULL) {
        *copy = now.tv_sec;
    }
    return now.tv_sec;
}

/* The kernel waits by its own clock. The programs time all such waits by CLOCK_MONOTONIC. */
int pthread_cond_timedwait(
    pthread_cond_t *condition, pthread_mutex_t *mutex, const struct timespec *until)
{
    const struct timespec true_until = {
        .tv_sec = until->tv_sec - offset_s(CLOCK_MONOTONIC), .tv_nsec = until->tv_nsec};
    return pthread_cond_clockwait(condition, mutex, CLOCK_MONOTONIC, &true_until);
}

/* The kernel dates files by its own clock too, so a new upload would look years old. */
static void date_file(int fd)
{
    struct timespec times[2] = {{.tv_nsec = UTIME_OMIT}};
    (void)clock_gettime(CLOCK_REALTIME, &times[1]);
    (void)futimens(fd, times);
}

int fsync(int fd)
{
    date_file(fd);
    return (int)syscall(SYS_fsync, fd);
}

int fdatasync(int fd)
{
    date_file(fd);
    return (int)syscall(SYS_fdatasync, fd);
}
// NOLINTEND(readability-inconsistent-*)
