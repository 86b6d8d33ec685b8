/* Makes sure that the next read from a node includes all entries that exist now. Only then can the
 * reader later claim that a further entry did not exist at this time.
 *
 * Threads: one. */
#ifndef CLI_AUDIT_CURRENT_TIME_H
#define CLI_AUDIT_CURRENT_TIME_H

#include "cli/client/session.h"

/* Our clock and the cluster's, in seconds since 1970. Both 0: no majority confirmed the node. */
struct current_time {
    int64_t own_s, cluster_s;
};

/* Waits until the node is up to date, and returns the time. The caller's certificate must be
 * allowed to get proofs of the school. */
struct current_time current_time_ask(
    struct cli_session *session, unsigned endpoint, uint64_t school);

/* Returns the earlier of the two clocks, so that a fast clock makes no entry seem backdated. */
static inline int64_t current_time_s(struct current_time time)
{
    return time.own_s < time.cluster_s ? time.own_s : time.cluster_s;
}

#endif
