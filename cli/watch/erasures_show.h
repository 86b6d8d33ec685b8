/* What `zhurnalctl erasures` prints. Each function returns an exit code.
 *
 * Threads: one. */
#ifndef CLI_WATCH_ERASURES_SHOW_H
#define CLI_WATCH_ERASURES_SHOW_H

#include "rpc/cluster_health/erasure.h"
#include <zhurnal/v1/erasure_lists.pb-c.h>

struct erasures {
    const Zhurnal__V1__Erasure **at; /* The oldest block is first. */
    size_t count;
    struct health_node *nodes; /* The members' answers to Status. */
    unsigned node_count;
};

/* A table, and then who is missing and what to do. */
int erasures_show(const struct erasures *erasures);
/* A line for each block. */
int erasures_show_json(const struct erasures *erasures);
/* The act and its extract from the log, as plain text. */
int erasures_show_act(const Zhurnal__V1__GetActResponse *act);

#endif
