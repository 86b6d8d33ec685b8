/* The off-site copies of the backups. Each node keeps the last report of each copy. This module
 * combines the reports for `check`, for `copy list`, and to decide whether an erasure is complete.
 *
 * Pure. */
#ifndef RPC_CLUSTER_HEALTH_HEALTH_COPIES_H
#define RPC_CLUSTER_HEALTH_HEALTH_COPIES_H

#include "rpc/cluster/health/health.h"

enum {
    COPIES_MAX = 8,
    COPY_OLD_HOURS = 48, /* A copy's timer runs twice a day. */
};

/* This struct points into the nodes' answers. */
struct health_copy {
    const char *name;
    const Zhurnal__V1__CallerStatus *certificate;
    const Zhurnal__V1__CopyReport *report; /* The newest report. NULL if no node has one. */
    int64_t silent_ms;                     /* The time since that report. */
    int64_t saved_ms;                      /* From the newest report that has it, or 0. */
    uint64_t last_index;                   /* From the same report as saved_ms. */
    uint64_t clean_index;                  /* 0 also if the report is about another epoch. */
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
