/* How old this node's data may be. No two clocks are compared: a node only gets its own stamps
 * back.
 *
 * Each frame carries a stamp of its sender's clock, and echoes the newest stamp of the receiver.
 * The leader confirms a stamp when most voters were still in its term after the stamp was made.
 * Then no newer leader can have committed anything before it, so the leader's commit index covers
 * all. A voter is known to have been in the term:
 *  - after a stamp of the leader, if it echoes that stamp or a later one;
 *  - after a stamp of its own, because its frame names its term;
 *  - after a stamp of a third node, if it echoes a stamp that the leader made when that had come.
 *
 * Heartbeats and their answers carry all this. For a reader that waits, they are sent at once. */
#include "node/consensus/driver_private.h"

uint64_t driver_stamp(struct driver *d)
{
    uint64_t now = d->hooks->boot_us(d->arg);
    d->fresh.last_stamp = now > d->fresh.last_stamp ? now : d->fresh.last_stamp + 1;
    return d->fresh.last_stamp;
}

/* False until the others have answered after a start: the term may be from an old copy of data. */
static bool has_a_term(const struct driver *d)
{
    return d->loss == 0 && !d->failed && driver_takes_part(d);
}

static bool leads(const struct driver *d)
{
    return d->raft.state == RAFT_LEADER && !d->failed;
}

/* ---- this node's own stamps ---- */

/* Advances fresh.applied. Under load, apply never reaches the newest confirmed index, so an older
 * one is kept in fresh.awaited. */
static void note_applied(struct driver *d)
{
    if (d->fresh.newest.index <= d->applied_index) {
        d->fresh.awaited = d->fresh.newest;
    }
    if (d->fresh.awaited.index <= d->applied_index) {
        d->fresh.applied = d->fresh.awaited.stamp;
        d->fresh.awaited = d->fresh.newest;
    }
}

/* Stores a confirmed stamp. Returns false if it is not newer than the known one. */
static bool take(struct driver *d, struct driver_confirmed confirmed)
{
    if (confirmed.stamp <= d->fresh.newest.stamp) {
        return false;
    }
    d->fresh.newest = confirmed;
    note_applied(d);
    return true;
}

/* ---- the leader ---- */

/* Whether the commit index covers all that was acknowledged before this timestamp of the leader.
 * Most voters must have seen it; `asker` counts as one of them. A new leader must also have
 * committed the log that it had when elected. */
static bool may_confirm(const struct driver *d, uint64_t stamp, const struct driver_peer *asker)
{
    unsigned count = driver_is_voter(d, d->options.node);
    for (unsigned i = 0; i < d->peer_count; i++) {
        const struct driver_peer *peer = &d->peers[i];
        bool saw = peer == asker || peer->stamps.echoed >= stamp;
        count += saw && peer->stamps.term == d->raft.current_term && driver_is_voter(d, peer->node);
    }
    bool knows_commit = d->raft.commit_index >= d->found_index;
    return knows_commit && count > membership_voters(&d->raft.configuration) / 2;
}

static bool confirm_own(struct driver *d, uint64_t stamp)
{
    return may_confirm(d, stamp, NULL) &&
        take(d, (struct driver_confirmed){.stamp = stamp, .index = d->raft.commit_index});
}

/* The only voter has nobody to ask, so it confirms its own stamp. */
static void confirm_alone(struct driver *d)
{
    if (leads(d) && driver_is_sole_voter(&d->raft.configuration, d->options.node)) {
        (void)confirm_own(d, driver_stamp(d));
    }
}

static void send_stamps(struct driver *d, struct driver_peer *peer, bool hurry)
{
    Zhurnal__Peer__V1__Frame frame = driver_new_frame(d);
    frame.hurry = hurry;
    driver_put_carrier(d, peer, frame);
}

static void confirm_arrival(
    struct driver *d, struct driver_peer *peer, struct driver_arrival arrival)
{
    if (arrival.stamp > peer->stamps.confirmed.stamp && may_confirm(d, arrival.came, peer)) {
        peer->stamps.confirmed =
            (struct driver_confirmed){.stamp = arrival.stamp, .index = d->raft.commit_index};
    }
}

/* Confirms a peer's timestamps. With five voters the newest one is seldom confirmed before the next
 * one comes, so an older one stays in `kept` until it is confirmed. */
static void confirm_peer(struct driver *d, struct driver_peer *peer)
{
    struct driver_peer_stamps *s = &peer->stamps;
    confirm_arrival(d, peer, s->newest);
    confirm_arrival(d, peer, s->hurried);
    confirm_arrival(d, peer, s->kept);
    if (s->kept.stamp <= s->confirmed.stamp) {
        s->kept = s->newest;
    }
}

static bool waits_in_a_hurry(const struct driver_peer *peer)
{
    return peer->stamps.hurried.stamp > peer->stamps.confirmed.stamp;
}

/* Answers the followers whose reads wait for a confirmed timestamp. A heartbeat tells them the
 * commit index too, because they cannot apply up to the confirmed index without it. */
static void answer_the_hurried(struct driver *d)
{
    bool untold = false;
    for (unsigned i = 0; i < d->peer_count; i++) {
        struct driver_peer *peer = &d->peers[i];
        if (peer->stamps.hurried.stamp != 0 && !waits_in_a_hurry(peer)) {
            peer->stamps.hurried.stamp = 0;
            untold |= peer->commit_told < peer->stamps.confirmed.index;
            send_stamps(d, peer, false);
        }
    }
    if (untold) {
        driver_heartbeat(d);
    }
}

static void hear_follower(struct driver *d, struct driver_peer *peer, bool hurry)
{
    bool moved = false;
    if (hurry) {
        peer->stamps.hurried = peer->stamps.newest;
    }
    for (unsigned i = 0; i < d->peer_count; i++) {
        moved |= confirm_own(d, d->peers[i].stamps.echoed);
        confirm_peer(d, &d->peers[i]);
    }
    if (hurry && waits_in_a_hurry(peer)) {
        driver_hurry(d);
    }
    answer_the_hurried(d);
    if (moved) {
        d->hooks->moved(d->arg);
    }
}

/* ---- frames ---- */

void driver_stamp_frame(
    struct driver *d, const struct driver_peer *peer, Zhurnal__Peer__V1__Frame *frame)
{
    if (!has_a_term(d)) {
        return;
    }
    frame->stamp = driver_stamp(d);
    frame->start = d->question;
    if (peer->stamps.term == d->raft.current_term) {
        frame->receiver_start = peer->stamps.start;
        frame->echo = peer->stamps.newest.stamp;
        frame->confirmed_stamp = peer->stamps.confirmed.stamp;
        frame->confirmed_index = peer->stamps.confirmed.index;
    }
}

/* Returns an echoed timestamp, or 0 if it is of an earlier start, whose clock may be ahead. */
static uint64_t own_stamp(
    const struct driver *d, const Zhurnal__Peer__V1__Frame *frame, uint64_t stamp)
{
    bool this_start = frame->receiver_start == d->question;
    return this_start && stamp <= d->fresh.last_stamp ? stamp : 0;
}

void driver_hear_stamps(
    struct driver *d, struct driver_peer *peer, const Zhurnal__Peer__V1__Frame *frame)
{
    struct driver_peer_stamps *s = &peer->stamps;
    if (frame->stamp == 0 || frame->promised_term != d->raft.current_term || !has_a_term(d)) {
        return;
    }
    if (s->start != frame->start || s->term != frame->promised_term) {
        *s = (struct driver_peer_stamps){.start = frame->start, .term = frame->promised_term};
    }
    s->newest = (struct driver_arrival){.stamp = frame->stamp, .came = driver_stamp(d)};
    s->echoed = own_stamp(d, frame, frame->echo);
    if (leads(d)) {
        hear_follower(d, peer, frame->hurry);
        return;
    }
    const struct driver_confirmed confirmed = {
        .stamp = own_stamp(d, frame, frame->confirmed_stamp), .index = frame->confirmed_index};
    if (take(d, confirmed)) {
        d->hooks->moved(d->arg);
    }
    if (frame->hurry) {
        send_stamps(d, peer, false);
    }
}

/* ---- for readers ---- */

void driver_hurry(struct driver *d)
{
    uint64_t leader = driver_status(d).leader;
    for (unsigned i = 0; i < d->peer_count; i++) {
        struct driver_peer *peer = &d->peers[i];
        if (leads(d) ? driver_is_voter(d, peer->node) : peer->node == leader) {
            send_stamps(d, peer, true);
        }
    }
}

void driver_tell_applied(struct driver *d, uint64_t index)
{
    d->applied_index = index;
    confirm_alone(d);
    note_applied(d);
}

void driver_tell_fresh(struct driver *d, uint64_t stamp)
{
    d->fresh.told = stamp;
}

struct driver_fresh driver_fresh(struct driver *d)
{
    confirm_alone(d);
    return (struct driver_fresh){.stamp = d->fresh.newest.stamp,
        .index = d->fresh.newest.index,
        .applied = d->fresh.applied != 0 ? d->fresh.applied : d->fresh.told};
}
