/* Combines the nodes' answers to an AlertReport, and chooses one node's check result. Pure. */
#ifndef PORTAL_NOTIFICATIONS_ALERT_HEARD_H
#define PORTAL_NOTIFICATIONS_ALERT_HEARD_H

#include "rpc/cluster/signed_settings/alert_record.h"

/* The answer of one node, or of all nodes that answer. All zeros: no node answers. */
struct alert_heard {
    uint64_t node; /* The node from which `result` comes. */
    struct check_result result;
    bool has_details; /* The node sent an AlertAnswer. An older node does not; others may refuse. */
    struct alert_record record;
    unsigned rank, senders;
};

/* `response` is NULL if the node answers, but the exchange has failed. */
void alert_heard_take(struct alert_heard *heard, uint64_t node,
    const Zhurnal__V1__ExchangeOrdersResponse *response, int64_t now_ms);

/* Adds one node. Portals that reach the same nodes get the same result, in whatever order. */
void alert_heard_join(struct alert_heard *all, const struct alert_heard *one);

#endif
