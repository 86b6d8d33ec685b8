/* Takes the pauses of a busy machine out of the monotonic clock, for tests with short time-outs.
 * Between two readings it goes on by a millisecond at most, unless a loop has waited for its next
 * timer. One file of a program may include this, because it replaces functions of the C library.
 *
 * Threads: any. */
#ifndef TESTS_LIB_STEADY_CLOCK_H
#define TESTS_LIB_STEADY_CLOCK_H

#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdint.h>
#include <sys/epoll.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static struct {
    pthread_mutex_t lock;
    int64_t real_ns, shown_ns; /* At the last reading. */
    atomic_long waited_ms;     /* Since then. */
} steady_clock = {.lock = PTHREAD_MUTEX_INITIALIZER};

int clock_gettime(clockid_t id, struct timespec *now) // NOLINT(readability-inconsistent-*)
{
    const int64_t ns_in_ms = 1000000;
    const int64_t ns_in_s = 1000000000;
    if (id != CLOCK_MONOTONIC && id != CLOCK_MONOTONIC_COARSE) {
        return (int)syscall(SYS_clock_gettime, id, now);
    }
    (void)pthread_mutex_lock(&steady_clock.lock);
    (void)syscall(SYS_clock_gettime, CLOCK_MONOTONIC, now);
    int64_t passed_ns = now->tv_sec * ns_in_s + now->tv_nsec - steady_clock.real_ns;
    int64_t most_ns = (1 + atomic_exchange(&steady_clock.waited_ms, 0)) * ns_in_ms;
    steady_clock.shown_ns += steady_clock.real_ns == 0 || passed_ns < most_ns ? passed_ns : most_ns;
    steady_clock.real_ns += passed_ns;
    now->tv_sec = steady_clock.shown_ns / ns_in_s;
    now->tv_nsec = steady_clock.shown_ns % ns_in_s;
    (void)pthread_mutex_unlock(&steady_clock.lock);
    return 0;
}

// NOLINTNEXTLINE(readability-inconsistent-*)
int epoll_pwait(int fd, struct epoll_event *events, int most, int timeout_ms, const sigset_t *mask)
{
    int count = (int)syscall(SYS_epoll_pwait, fd, events, most, timeout_ms, mask, sizeof(uint64_t));
    if (count == 0) {
        steady_clock.waited_ms += timeout_ms;
    }
    return count;
}

// NOLINTNEXTLINE(readability-inconsistent-*)
int epoll_wait(int fd, struct epoll_event *events, int most, int timeout_ms)
{
    return epoll_pwait(fd, events, most, timeout_ms, NULL);
}

#endif
