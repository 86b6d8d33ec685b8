/* Whether an erasure is complete, and who has not finished it. The rule is only here: `zhurnalctl
 * erasures` uses it, and so does a node for the portal.
 *
 * An erasure is complete when every member reports that its log, backups, other copies and homework
 * files are clean up to the index of the erasure record. A member that does not answer has not
 * finished. Each off-site backup copy must have reported the same of its disk.
 *
 * Pure. */
#ifndef RPC_CLUSTER_HEALTH_ERASURE_H
#define RPC_CLUSTER_HEALTH_ERASURE_H

#include "rpc/cluster/health/health_copies.h"
#include <zhurnal/v1/act.pb-c.h>

enum {
    ERASURE_MEMBERS_MAX = 16,
    ERASURE_OBSTACLES_MAX = 4,
    ERASURE_WARN_DAYS = 20, /* `check` warns of an incomplete erasure of this age. */
    ERASURE_DUE_DAYS = 30,  /* The time limit set by law. */
};

struct erasure_member {
    uint64_t node;
    const char *address;
    const Zhurnal__V1__StatusResponse *status; /* NULL if the member does not answer. */
    Zhurnal__V1__ActObstacle obstacles[ERASURE_OBSTACLES_MAX];
    unsigned obstacle_count; /* The number of obstacles. 0: the member has finished the erasure. */
};

/* How far each member and backup copy is with one erasure. It points into the nodes' answers. */
struct cluster_erasure {
    struct erasure_member members[ERASURE_MEMBERS_MAX];
    unsigned count; /* 0: no node has named the members. */
    struct health_copies copies;
    /* What keeps each backup copy from finishing the erasure. UNSPECIFIED: it has finished. */
    Zhurnal__V1__ActObstacle copy_obstacles[COPIES_MAX];
    bool is_complete;
};

/* Fills *progress for the erasure record at record_index (not 0). Also calls health_find_old(). */
void erasure_assess(struct cluster_erasure *progress, struct health_node *nodes, unsigned count,
    uint64_t record_index);

#endif
