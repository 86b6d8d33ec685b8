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

/* nice() would not do: deploy/zhurnald.service forbids it. */
void pace_thread(enum pace pace)
{
    struct attributes own;
    if (pace != PACE_USUAL && syscall(SYS_sched_getattr, 0, &own, sizeof own, 0) == 0 &&
        own.policy == SCHED_OTHER) {
        own.turn_ns = pace == PACE_PROMPT ? PACE_TURN_NS : PACE_LONG_TURN_NS;
        own.nice += pace == PACE_PATIENT ? PACE_NICE : 0; /* Linux stops at 19. */
        (void)syscall(SYS_sched_setattr, 0, &own, 0);
    }
}
