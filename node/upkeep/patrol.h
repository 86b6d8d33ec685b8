/* Calls the other members every patrol_ms (base/links.h), and at once after a new signed item.
 *
 * It exchanges signed settings with each. So an item that only a follower has reaches the leader,
 * which records it. Items also spread while there is no leader or the feature level is too low.
 *
 * While portals ask, it also checks the cluster as `zhurnalctl check` does, and sets
 * service->needs_attention and service->alerts.result for them.
 *
 * Threads: the loop's. */
#ifndef NODE_UPKEEP_PATROL_H
#define NODE_UPKEEP_PATROL_H

#include "node/service/service.h"
#include "rpc/cluster/signed_settings/exchange.h"

/* The calls to one member. Private. */
struct patrol_visit {
    struct patrol *patrol;
    uint64_t node;
    char address[FOUNDING_ADDRESS_SIZE];
    struct settings_exchange exchange;
    bool is_taken;        /* The member's last answer with signed settings was accepted. */
    struct buffer status; /* The member's encoded answer to Status. Empty: there is none. */
};

/* Zeroed at first, except for service. It must stay until the peers have stopped. */
struct patrol {
    struct service *service;

    /* Private. */
    struct patrol_visit visits[DRIVER_MEMBERS_MAX];
    unsigned count, open_calls;
    bool checks_health, was_bad;
    bool has_missed;   /* The last calls did not reach every member, or found worse health. */
    uint64_t began_ms; /* When the last regular round began. 0: there was none. */
    uint64_t pause_until_ms;
    uint64_t confirm_ms; /* When an extra check confirms a worse result. 0: none is planned. */
    bool confirms;       /* The running check is the extra one of confirm_ms. */
    size_t told_count;   /* The number of signed items when the last round began. */
};

/* Call it in each turn of the loop while the node runs. */
void patrol_turn(struct patrol *patrol, uint64_t now_ms);

#endif
