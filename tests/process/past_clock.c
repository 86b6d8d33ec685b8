/* Loaded by LD_PRELOAD while `make run` founds its school in the past. The wall clock is behind by
 * the seconds in the variable PAST_CLOCK. libfaketime can do that too, but `make run` installs no
 * package for tests. */
#include <stdlib.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

int clock_gettime(clockid_t clock, struct timespec *now) // NOLINT(readability-inconsistent-*)
{
    const char *behind = getenv("PAST_CLOCK"); // NOLINT(concurrency-mt-unsafe): nothing sets it
    int result = (int)syscall(SYS_clock_gettime, clock, now);
    if (result == 0 && clock == CLOCK_REALTIME && behind != NULL) {
        now->tv_sec -= strtoll(behind, NULL, 10);
    }
    return result;
}

time_t time(time_t *copy) // NOLINT(readability-inconsistent-*)
{
    struct timespec now = {0};
    (void)clock_gettime(CLOCK_REALTIME, &now);
    if (copy != NULL) {
        *copy = now.tv_sec;
    }
    return now.tv_sec;
}
