/* Decides when the machine of a silent leader counts as dead (rule 35 of
 * docs/internals/consensus.md). The leader is pinged in each tick. If its process is only busy or
 * stopped, its kernel still acknowledges the pings. Threads: any. */
#ifndef NODE_PEERS_PROBE_H
#define NODE_PEERS_PROBE_H

#include "base/time_units.h"
#include "rpc/liveness.h"

#include <stdbool.h>

enum {
    PROBE_SILENCE_MS = 150, /* A heartbeat is overdue, and the pings begin. */
    /* Within this time plus PROBE_ROUND_TRIPS round trips, TCP has repeated a lost segment, and a
     * delayed acknowledgement of it has come. */
    PROBE_WAIT_MS = 300,
    PROBE_ROUND_TRIPS = 4,
};

/* Call it with each ping. *pings counts the unacknowledged pings. The wait is measured in pings,
 * not in time, so that a pause of this node is not mistaken for silence of the leader. */
static inline bool probe_finds_dead(unsigned *pings, struct rpc_liveness seen, uint64_t tick_ms)
{
    uint64_t wait_ms = PROBE_WAIT_MS + PROBE_ROUND_TRIPS * seen.round_trip_us / US_IN_MS;
    unsigned unanswered = seen.unacknowledged_ms >= *pings * tick_ms ? *pings : 0;
    *pings = unanswered + 1;
    return unanswered >= wait_ms / tick_ms;
}

#endif
