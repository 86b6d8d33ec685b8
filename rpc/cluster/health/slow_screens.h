/* Decides whether a portal's answers to people are too slow, or fail too often. Pure. */
#ifndef RPC_CLUSTER_HEALTH_SLOW_SCREENS_H
#define RPC_CLUSTER_HEALTH_SLOW_SCREENS_H

#include <zhurnal/v1/order.pb-c.h>

#include <stdbool.h>

enum {
    SLOW_SCREENS_MS = 2000,
    SLOW_SCREENS_FAILED_PERCENT = 10,
    /* Report only after trouble at this many moments: at night one may be all the traffic. */
    SLOW_SCREENS_MOMENTS_MIN = 5,
};

/* Both functions accept NULL. */
static inline bool screens_are_slow(const Zhurnal__V1__PortalRequests *requests)
{
    return requests != NULL && requests->took_ms > SLOW_SCREENS_MS &&
        requests->slow_moments >= SLOW_SCREENS_MOMENTS_MIN;
}

static inline bool screens_fail(const Zhurnal__V1__PortalRequests *requests)
{
    const uint64_t all_percent = 100;
    return requests != NULL && requests->failed_moments >= SLOW_SCREENS_MOMENTS_MIN &&
        requests->failed * all_percent >=
        requests->signed_in * (uint64_t)SLOW_SCREENS_FAILED_PERCENT;
}

#endif
