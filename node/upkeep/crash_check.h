/* After a crash at an entry, finds out whether this node's views are the cause.
 *
 * The node has stopped before the entry and serves reads. It asks the other members for their
 * Status until one of them has reached that index. If one has crashed there too, the views are
 * kept. If one has applied the entry, they may be damaged, and are rebuilt. A member of 0.4.0 gives
 * its answer only after its own rebuild.
 *
 * Threads: the loop's. */
#ifndef NODE_UPKEEP_CRASH_CHECK_H
#define NODE_UPKEEP_CRASH_CHECK_H

#include "node/service/service.h"

/* Zeroed at first. All fields are private. It must not be freed before the peers have stopped. */
struct crash_check {
    const struct service *service;
    uint64_t index; /* The index about which the members were last asked. */
    uint64_t next_ms;
    unsigned open_calls;
    bool is_applied_elsewhere;
};

/* Call it in each turn of the loop while the node runs. True: the views must be rebuilt. */
bool crash_check_turn(struct crash_check *check, const struct service *service, uint64_t now_ms);

#endif
