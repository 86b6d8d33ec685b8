#include "node/threads/pace.h"

#include <sched.h>
#include <stdint.h>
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

static void take_turns_of(uint64_t turn_ns)
{
    struct attributes own;
    if (syscall(SYS_sched_getattr, 0, &own, sizeof own, 0) == 0 && own.policy == SCHED_OTHER) {
        own.turn_ns = turn_ns;
        (void)syscall(SYS_sched_setattr, 0, &own, 0);
    }
}

void pace_thread(enum pace pace)
{
    if (pace == PACE_PROMPT) {
        take_turns_of(PACE_TURN_NS);
    } else if (pace == PACE_PATIENT) {
        int now = nice(PACE_NICE); /* Linux changes the calling thread alone. */
        (void)now;
        take_turns_of(PACE_LONG_TURN_NS);
    }
}
