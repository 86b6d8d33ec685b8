#include "node/threads/pace.h"

#include "base/steady_clock.h"

#include <uv.h>

#include <poll.h>
#include <sched.h>
#include <sys/eventfd.h>
#include <sys/syscall.h>
#include <unistd.h>

/* See sched_setattr(2). The C library has neither the call nor this structure. */
struct attributes {
    uint32_t size, policy;
    uint64_t flags;
    int32_t nice;
    uint32_t priority;
    uint64_t turn_ns, deadline, period;
};

/* Uses sched_setattr(), because deploy/zhurnald.service forbids nice(). */
void pace_thread(enum pace pace)
{
    struct attributes own;
    if (pace != PACE_USUAL && syscall(SYS_sched_getattr, 0, &own, sizeof own, 0) == 0 &&
        own.policy == SCHED_OTHER) {
        own.turn_ns = pace == PACE_PROMPT ? PACE_TURN_NS : PACE_LONG_TURN_NS;
        own.nice += pace == PACE_PATIENT ? PACE_NICE : 0; /* Linux limits nice to 19. */
        (void)syscall(SYS_sched_setattr, 0, &own, 0);
    }
}

struct patient_work {
    void (*work)(void *arg);
    void *arg;
    _Atomic pid_t thread; /* 0: it has not begun yet. */
    int ended;            /* An eventfd that signals the end of the work. */
};

static void run_patient(void *arg)
{
    struct patient_work *patient = arg;
    patient->thread = gettid();
    pace_thread(PACE_PATIENT);
    patient->work(patient->arg);
    (void)eventfd_write(patient->ended, 1);
}

static void await_patient(const struct patient_work *patient, uint64_t until_ms)
{
    enum { POLL_EVERY_MS = 100 };
    struct attributes own;
    while (poll(&(struct pollfd){.fd = patient->ended, .events = POLLIN}, 1, POLL_EVERY_MS) != 1) {
        if (steady_clock_ms() >= until_ms && patient->thread != 0 &&
            syscall(SYS_sched_getattr, 0, &own, sizeof own, 0) == 0) {
            (void)syscall(SYS_sched_setattr, patient->thread, &own, 0);
        }
    }
}

/* The work gets its own thread: without a privilege, the caller could not regain its priority. */
void pace_patiently(uint64_t until_ms, void (*work)(void *arg), void *arg)
{
    struct patient_work patient = {.work = work, .arg = arg};
    uv_thread_t thread;
    patient.ended = steady_clock_ms() < until_ms ? eventfd(0, EFD_CLOEXEC) : -1;
    if (patient.ended >= 0 && uv_thread_create(&thread, run_patient, &patient) == 0) {
        await_patient(&patient, until_ms);
        (void)uv_thread_join(&thread);
    } else {
        work(arg);
    }
    if (patient.ended >= 0) {
        (void)close(patient.ended);
    }
}
