/* Reads what Status says of each school: its two-factor sign-in, and its overdue notifications. The
 * node does this itself, because the fault may be that no portal sends them.
 *
 * Threads: the loop's. It reads on the pool. */
#ifndef NODE_UPKEEP_SCHOOLS_CHECK_H
#define NODE_UPKEEP_SCHOOLS_CHECK_H

#include "node/service/service.h"

/* Zeroed at first. All fields are private. */
struct schools_check {
    struct pool_job job;
    struct service *service;
    bool works;
    uint64_t next_ms;
    int64_t clock_ms;
    /* Two results: the service points to one, while the pool's thread fills the other. */
    struct checked_schools {
        Zhurnal__V1__SchoolsStatus status;
        struct arena arena;
    } both[2];
    unsigned shown;
    bool is_whole;
    uint64_t took_ms;
};

/* Call it often: it reads when that is due, and sets service->schools. */
void schools_check_poll(struct schools_check *check, struct service *service);
/* Call it when no job of the pool runs. */
void schools_check_deinit(struct schools_check *check);

#endif
