/* How often a leader on a slow network sends heartbeats (rule 34 of consensus.md). They are nearly
 * all that an idle cluster sends, so the interval is the longest that all members allow. */
#include "base/links.h"
#include "node/consensus/driver_private.h"

static unsigned needed_by(struct driver *d, const struct driver_peer *peer)
{
    raft_index match;
    if (raft_match_index(&d->raft, peer->node, &match) != 0) {
        return links_timers(true)->rest_ms; /* A non-member needs none: the longest interval. */
    }
    /* Use the short interval also if a read at the follower may be waiting to hear of a commit. */
    if (peer->has_fast_links || peer->commit_told < d->raft.commit_index) {
        return links_timers(false)->heartbeat_ms;
    }
    bool lacks = match < tail_last(&d->tail) || peer->loss != 0;
    return lacks ? d->options.heartbeat_ms : links_timers(true)->rest_ms;
}

void driver_set_pace(struct driver *d)
{
    unsigned pace_ms = d->options.heartbeat_ms;
    if (d->options.slow_links && d->raft.state == RAFT_LEADER) {
        bool rests = d->raft.commit_index == tail_last(&d->tail);
        pace_ms = rests ? links_timers(true)->rest_ms : pace_ms;
        for (unsigned i = 0; i < d->peer_count; i++) {
            const struct driver_peer *peer = &d->peers[i];
            unsigned needed_ms = peer->outbox.connected ? needed_by(d, peer) : pace_ms;
            pace_ms = needed_ms < pace_ms ? needed_ms : pace_ms;
        }
    }
    raft_set_heartbeat_timeout(&d->raft, pace_ms);
}
