/* The leader hands over to the member that its configuration prefers (rule 36).
 *
 * Both must want it: a member offers to lead only if its own configuration names it. Such a member
 * prefers no other one, so the lead never goes round in a circle, whatever the files say.
 *
 * All is decided when a frame of the preferred member comes. Its silence shows in the next one. */
#include "node/consensus/driver_private.h"

void driver_tell_unwell(struct driver *d, bool unwell)
{
    d->unwell = unwell;
}

void driver_prefer(struct driver *d, uint64_t node)
{
    d->options.prefer = node;
    d->preferred = (struct driver_preferred){0};
}

uint32_t driver_offer(const struct driver *d)
{
    if (d->unwell || d->is_uncertain || d->install.active || d->repair.next != 0 ||
        !driver_could_lead(d) || !driver_may_stand(d)) {
        return 0;
    }
    uint32_t reached = 0;
    for (unsigned i = 0; i < d->peer_count; i++) {
        reached += d->peers[i].outbox.connected && driver_is_voter(d, d->peers[i].node);
    }
    return reached;
}

/* Whether the successor reaches as many voters as this leader. If not, one would get no entries. */
static bool reaches_enough(const struct driver *d, uint32_t offer, uint64_t now_ms)
{
    uint32_t answering = 0;
    for (unsigned i = 0; i < d->peer_count; i++) {
        const struct driver_peer *peer = &d->peers[i];
        answering += driver_answers(d, peer, now_ms) && driver_is_voter(d, peer->node);
    }
    return offer > 0 && offer >= answering;
}

static bool is_being_replaced(const struct driver *d, uint64_t node)
{
    for (unsigned i = 0; i < d->peer_count; i++) {
        if (driver_replaces(d, d->peers[i].node) == node) {
            return true;
        }
    }
    return driver_replaces(d, d->options.node) == node;
}

bool driver_could_succeed(
    const struct driver *d, const struct driver_peer *peer, uint32_t offer, uint64_t now_ms)
{
    return driver_answers(d, peer, now_ms) && driver_is_voter(d, peer->node) &&
        reaches_enough(d, offer, now_ms) && !is_being_replaced(d, peer->node);
}

/* Whether the member has applied all that was committed one or two election time-outs ago. */
static bool keeps_up(struct driver *d, const struct driver_peer *peer, uint64_t now_ms)
{
    struct driver_preferred *p = &d->preferred;
    if (now_ms - p->marked_ms >= d->options.election_timeout_ms) {
        p->due_index = p->marked_index;
        p->marked_index = d->raft.commit_index;
        p->marked_ms = now_ms;
    }
    return peer->applied_index >= p->due_index;
}

static bool is_fit(
    struct driver *d, const struct driver_peer *peer, uint32_t offer, uint64_t now_ms)
{
    return keeps_up(d, peer, now_ms) && driver_could_succeed(d, peer, offer, now_ms) &&
        !driver_is_slower_than_self(d, peer);
}

void driver_hear_preferred(struct driver *d, const struct driver_peer *peer, uint32_t offer)
{
    struct driver_preferred *p = &d->preferred;
    if (peer->node != d->options.prefer || d->loss != 0 || d->failed) {
        return;
    }
    const struct driver_status status = driver_status(d);
    uint64_t now_ms = d->hooks->now_ms(d->arg);
    bool leads = status.role == DRIVER_LEADER;
    bool holds = leads ? is_fit(d, peer, offer, now_ms) : status.leader == peer->node;
    if (!holds || p->term != status.term ||
        now_ms - p->heard_ms >= d->options.election_timeout_ms) {
        p->since_ms = now_ms;
    }
    p->term = status.term;
    p->heard_ms = now_ms;
    if (!leads && now_ms - p->since_ms >= d->options.prefer_after_ms) {
        p->attempts = 0; /* The preferred member has kept the lead. */
    }
    /* Writes wait during each attempt, so one that fails again and again must become rare. */
    if (status.accepts && now_ms - p->since_ms >= d->options.prefer_after_ms << p->attempts &&
        d->raft.configuration_uncommitted_index == 0) {
        p->attempts += p->attempts < DRIVER_PREFER_DOUBLINGS;
        p->since_ms = now_ms;
        driver_transfer(d, peer->node);
    }
}
