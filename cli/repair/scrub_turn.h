/* Decides when a node may be restarted for a scrub. The commands on different machines do not talk
 * to each other. Instead, time is divided into turns, which the members take in the order of their
 * ids. A node is restarted only in the first third of its own turn, and only if all members are
 * healthy then. So the next member finds that node either stopped or healthy again.
 *
 * Pure. */
#ifndef CLI_REPAIR_SCRUB_TURN_H
#define CLI_REPAIR_SCRUB_TURN_H

#include "base/status.h"
#include "rpc/cluster/health/health.h"

/* One round of answers to Status. */
struct scrub_view {
    const struct health_node
        *nodes; /* [0] is this machine's node. Its status is there, and has a Raft group. */
    unsigned count;
    const struct health *health;
    int64_t began_ms, ended_ms; /* By the clock of this machine, since 1970 UTC. */
};

/* Returns the index of the newest erasure record that any member has applied. 0: there is none. */
uint64_t scrub_turn_erasure_record(const struct scrub_view *view);

/* Returns when the next turn of this machine's node begins, after now_ms. */
int64_t scrub_turn_next(const struct scrub_view *view, int64_t turn_ms, int64_t now_ms);

/* STATUS_OK: this machine's node may be restarted at once. STATUS_BUSY: all are healthy, but the
 * poll was not in the first third of its turn. STATUS_UNAVAILABLE: err names the faulty member. */
int scrub_turn_check(const struct scrub_view *view, int64_t turn_ms, struct error *err);

#endif
