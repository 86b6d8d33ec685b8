/* How soon a thread runs on a busy machine.
 *
 * Linux lets a thread run for some milliseconds before another one that has just woken. A thread
 * that asks for short turns waits less, but gets no more time. Kernels before 6.12 ignore this.
 *
 * A "patient" (low-priority) thread mostly runs when no other wants the processor. It has long
 * turns, so any thread that wakes interrupts it. Raising its priority again needs a privilege. */
#ifndef NODE_THREADS_PACE_H
#define NODE_THREADS_PACE_H

#include <stdint.h>

enum pace {
    PACE_USUAL,
    PACE_PROMPT, /* Its work is short, and others wait for it. */
    PACE_PATIENT,
};

enum {
    PACE_TURN_NS = 100000,
    PACE_LONG_TURN_NS = 20000000,
    /* The nice value of a low-priority thread. It still gets a tenth of the time beside a busy
     * thread, because it may hold a lock, or somebody may have begun to wait for its work. */
    PACE_NICE = 10,
};

/* Sets the pace of the calling thread. */
void pace_thread(enum pace pace);

/* Runs `work`, and waits for it. The work has a low priority until steady_clock_ms() reaches
 * until_ms, so it must take no lock that others need. Work that has begun by then gets the caller's
 * priority, if the process has that privilege: deploy/zhurnald.service gives it. */
void pace_patiently(uint64_t until_ms, void (*work)(void *arg), void *arg);

#endif
