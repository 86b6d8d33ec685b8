/* The off-site copies of the backups. Each node keeps the last report of each copy. This module
 * combines the reports for `check`, for `copy list`, and to decide whether an erasure is complete.
 *
 * Pure. */
#ifndef RPC_CLUSTER_HEALTH_HEALTH_COPIES_H
#define RPC_CLUSTER_HEALTH_HEALTH_COPIES_H

#include "rpc/cluster/health/health.h"

enum {
    COPIES_MAX = 8,
    COPY_OLD_HOURS = 48, /* A copy's backup is too old after this. A copy runs twice a day. */
};

/* What the nodes know of one off-site backup copy. It points into the nodes' answers. */
struct health_copy {
    const char *name;
    const Zhurnal__V1__CallerStatus *certificate;
    const Zhurnal__V1__CopyReport *report; /* The newest report. NULL if no node has one. */
    int64_t silent_ms;                     /* The age of `report`. */
    int64_t saved_ms;                      /* When the copy's newest whole backup was made, or 0. */
    uint64_t last_index;                   /* The last log index in that backup. */
    uint64_t clean_index; /* Its last finished erasure in this epoch, as a log index, or 0. */
};

struct health_copies {
    struct health_copy at[COPIES_MAX];
    unsigned count;
    bool has_more;
};

/* Lists the copies, except the retired ones. `is_old` of the nodes must be set. */
void health_find_copies(
    struct health_copies *copies, const struct health_node *nodes, unsigned count);

#endif
