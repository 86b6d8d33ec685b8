/* Whether an act of erasure is complete, and who is missing. This is the one home of that rule:
 * `zhurnalctl erasures` asks here, and so does a node for the portal.
 *
 * An act is complete when every member says that its log, its backups, its other copies and its
 * files of homework are clean up to the act's index. A member that does not answer is missing.
 * Each copy in another building must have reported the same of its disk.
 *
 * Pure. */
#ifndef RPC_CLUSTER_HEALTH_ERASURE_H
#define RPC_CLUSTER_HEALTH_ERASURE_H

#include "rpc/cluster/health/health_copies.h"
#include <zhurnal/v1/act.pb-c.h>

enum {
    ERASURE_MEMBERS_MAX = 16,
    ERASURE_OBSTACLES_MAX = 4,
    ERASURE_WARN_DAYS = 20, /* `check` warns of an act that is so old and not complete. */
    ERASURE_DUE_DAYS = 30,  /* The law gives so many. */
};

struct erasure_member {
    uint64_t node;
    const char *address;
    const Zhurnal__V1__StatusResponse *status; /* NULL: it does not answer. */
    Zhurnal__V1__ActObstacle obstacles[ERASURE_OBSTACLES_MAX];
    unsigned obstacle_count; /* 0: it is done. */
};

/* It borrows from the answers. */
struct cluster_erasure {
    struct erasure_member members[ERASURE_MEMBERS_MAX];
    unsigned count; /* 0: no node has named the members. */
    struct health_copies copies;
    Zhurnal__V1__ActObstacle copy_obstacles[COPIES_MAX]; /* Of each. UNSPECIFIED: it is done. */
    bool is_complete;
};

/* It sets is_old of the nodes, as health_check() does. act_index is above 0. */
void erasure_assess(struct cluster_erasure *progress, struct health_node *nodes, unsigned count,
    uint64_t act_index);

#endif
