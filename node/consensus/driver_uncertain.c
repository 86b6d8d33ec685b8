/* A node whose log ends in a block of which no copy can be read.
 *
 * Mostly a power cut has destroyed a write that was never acknowledged. But the disk may also have
 * destroyed one that was. The node cannot tell, and after a power cut all nodes may be in this
 * state. So it keeps its log, and is careful with its vote.
 *
 * The start has raised the term, and a member enters that term before it answers. From then on it
 * commits nothing with an acknowledgement that this node has forgotten. What was committed before
 * is on the disk of another voter. So when all voters have said where their logs end, this node
 * votes only for a log that is behind none of them, as after any start (driver_promises.c). Unlike
 * any start, it waits for all of them, however long that takes.
 *
 * A leader has all that is committed, so a log that equals the leader's is certain too. */
#include "node/consensus/driver_private.h"

bool driver_asks_again(const struct driver *d, const struct driver_peer *peer)
{
    return d->is_uncertain && peer->newest.last_term == 0;
}

bool driver_lacks_answer(const struct driver *d, const struct driver_peer *peer)
{
    bool answered = peer->hearing == DRIVER_HEARD ||
        (peer->hearing == DRIVER_AHEAD && !driver_asks_again(d, peer));
    return !answered && driver_is_voter(d, peer->node);
}

bool driver_abstains(const struct driver *d)
{
    for (unsigned i = 0; d->is_uncertain && i < d->peer_count; i++) {
        if (driver_lacks_answer(d, &d->peers[i])) {
            return true;
        }
    }
    return false;
}

void driver_resolve_uncertainty(struct driver *d)
{
    if (!d->is_uncertain || d->loss != 0) {
        return;
    }
    for (unsigned i = 0; i < d->peer_count; i++) {
        if (d->peers[i].hearing != DRIVER_HEARD && driver_is_voter(d, d->peers[i].node)) {
            return;
        }
    }
    driver_end_uncertainty(d);
}

void driver_end_uncertainty(struct driver *d)
{
    if (!d->is_uncertain || d->failed) {
        return;
    }
    d->is_uncertain = false;
    if (d->hooks->end_uncertainty(d->arg) != STATUS_OK) {
        driver_fail(d, STATUS_IO, "cannot record on disk that the end of the log is certain again");
    }
}
