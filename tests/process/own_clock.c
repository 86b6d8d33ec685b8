/* Loaded beside libfaketime by LD_PRELOAD, so that each process keeps its moved clock to itself.
 *
 * libfaketime shares a named semaphore with a process's children, and names it by the process id. A
 * killed process leaves it behind, perhaps locked. Then its relatives hang, or a much later process
 * with the same id fails to start. Without named semaphores, libfaketime shares nothing.
 *
 * With the variable TIME_PASSES, a node's CLOCK_BOOTTIME is as far ahead as its calendar, so the
 * node sees time pass and no jump. The variable's seconds are added, for a story in the past. */
#include <dlfcn.h>
#include <errno.h>
#include <semaphore.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

typedef int (*clock_reader)(clockid_t clock, struct timespec *now);

static long seconds_ahead(clock_reader faked)
{
    const long ns_in_s = 1000000000;
    struct timespec shown = {0}, real = {0};
    (void)faked(CLOCK_REALTIME, &shown);
    (void)syscall(SYS_clock_gettime, CLOCK_REALTIME, &real);
    const long ns = shown.tv_nsec - real.tv_nsec;
    return shown.tv_sec - real.tv_sec + (ns > ns_in_s / 2) - (ns < -ns_in_s / 2);
}

int clock_gettime(clockid_t clock, struct timespec *now) // NOLINT(readability-inconsistent-*)
{
    static _Atomic(clock_reader) next;
    static _Atomic long most_s; /* This clock never goes back. */
    clock_reader faked = next;
    if (faked == NULL) {
        const void *found = dlsym(RTLD_NEXT, "clock_gettime");
        memcpy((void *)&faked, (const void *)&found, sizeof faked);
        next = faked;
    }
    const int result = faked(clock, now);
    const char *passes = clock == CLOCK_BOOTTIME ? secure_getenv("TIME_PASSES") : NULL;
    if (passes != NULL && strcmp(program_invocation_short_name, "zhurnald") == 0) {
        const long ahead_s = seconds_ahead(faked) + strtol(passes, NULL, 10);
        if (ahead_s > most_s) {
            most_s = ahead_s;
        }
        now->tv_sec += most_s;
    }
    return result;
}

sem_t *sem_open(const char *name, int flags, ...) // NOLINT(readability-inconsistent-declaration-*)
{
    (void)name;
    (void)flags;
    errno = ENOSYS;
    return SEM_FAILED;
}
