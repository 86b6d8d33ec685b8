/* Makes sure that the next read from a node includes all entries that exist now. Only then can the
 * reader later claim that a further entry did not exist at this time.
 *
 * Threads: one. */
#ifndef CLI_AUDIT_CURRENT_TIME_H
#define CLI_AUDIT_CURRENT_TIME_H

#include "cli/client/session.h"

/* Seconds since 1970. Both are 0 if no majority has confirmed the node. */
struct current_time {
    int64_t own_s, cluster_s;
};

/* The caller must be allowed to get proofs of the school. */
struct current_time current_time_ask(
    struct cli_session *session, unsigned endpoint, uint64_t school);

/* Returns the earlier time, so that a clock that is ahead makes no entry seem backdated. */
static inline int64_t current_time_s(struct current_time time)
{
    return time.own_s < time.cluster_s ? time.own_s : time.cluster_s;
}

#endif
