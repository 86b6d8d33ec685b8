/* How a node gets back what it has lost: entries that were flushed, or its terms and votes too.
 *
 * The state file says what was lost, so a crash meanwhile changes nothing. The core does not run.
 * The node asks all members, as after any start, and answers their questions.
 *
 * Which log to copy: one that is certain to hold every entry that this node ever acknowledged. This
 * is the log of a member that leads a term not older than any that this node was in. A leader keeps
 * all committed entries of older terms, and those of its own term since it began to lead: it has
 * not restarted since. Entries that are not committed yet are copied too, because this node may
 * have acknowledged them.
 *  - If only the log was lost, the state file knows the newest term.
 *  - If the state file was lost, or an old copy of the directory was put back, only the others know
 *    it. Each of the other voters must answer, and most voters must still have their own terms and
 *    votes. The questions carry that term. A leader of an older term then steps down, and the next
 *    one will do.
 *
 * What was copied is the leader's log at one moment. It does not matter that the leader goes on
 * meanwhile: this node might as well have been off since. Any member may send the entries, because
 * logs that are equal at one index are equal up to there.
 *
 * Then the node goes on in the leader's term, with its vote spent, and starts again. */
#include "base/numbers.h"
#include "node/consensus/driver_private.h"
#include "storage/state.h"

#include <stdlib.h>

void driver_lose(struct driver *d, unsigned loss, const char *why)
{
    if (d->hooks->mark(d->arg, loss) != STATUS_OK) {
        driver_fail(d, STATUS_IO, "the loss of data cannot be recorded on disk");
        return;
    }
    d->failed = true;
    d->hooks->restart(d->arg, why);
}

/* ---- who the members are ---- */

/* Sets the core's membership directly. That is allowed, because the core does not run. */
static int take_members(struct driver *d, struct bytes payload)
{
    struct raft_configuration members;
    int status = membership_decode(payload, &members);
    if (status != STATUS_OK) {
        return status;
    }
    raft_configuration_close(&d->raft.configuration);
    d->raft.configuration = members;
    zhurnal__peer__v1__membership__free_unpacked(d->present, NULL);
    d->present = zhurnal__peer__v1__membership__unpack(NULL, payload.size, payload.data);
    driver_meet_members(d);
    return STATUS_OK;
}

/* The members may have changed while this node was off. */
static void learn_members(struct driver *d, const Zhurnal__Peer__V1__Remembered *answer)
{
    if (answer->membership == NULL || answer->membership_index <= d->resync_members) {
        return;
    }
    size_t size = zhurnal__peer__v1__membership__get_packed_size(answer->membership);
    uint8_t *payload = malloc(size);
    if (payload != NULL) { /* Without memory, the next answer brings the membership again. */
        zhurnal__peer__v1__membership__pack(answer->membership, payload);
        if (take_members(d, bytes_of(payload, size)) == STATUS_OK) {
            d->resync_members = answer->membership_index;
            driver_ask_all(d);
            d->hooks->moved(d->arg);
        }
    }
    free(payload);
}

/* ---- which term ---- */

/* Enters a term and votes for itself, because this node may have voted in it and forgotten that. */
static bool enter(struct driver *d, uint64_t term)
{
    if (term == d->raft.current_term && d->raft.voted_for != 0) {
        return true;
    }
    if (driver_save_vote(d, term, d->options.node) != STATUS_OK) {
        driver_fail(d, STATUS_IO, "term and vote cannot be written");
        return false;
    }
    d->raft.current_term = term;
    d->raft.voted_for = d->options.node;
    return true;
}

/* ---- beginning ---- */

int driver_begin_resync(struct driver *d, const struct driver_world *world,
    const struct log_bounds *bounds, struct error *err)
{
    int status = take_members(d, world->members);
    if (status != STATUS_OK) {
        return error_set(err, status, "it is not known who the other members are");
    }
    /* libraft does not run now. These fields are set for the checks of incoming messages. */
    d->raft.current_term = world->term;
    d->raft.voted_for = world->vote;
    d->loss = world->loss;
    d->marker = d->marker_given = bounds->committed;
    d->memberships.marked = bounds->membership_index;
    tail_init(&d->tail, bounds->last_index + 1);
    driver_begin_asking(d, bounds);
    /* The state file may be older than the log. If so, enter the log's newest term. */
    bool entered = d->flushed.write_term <= world->term || enter(d, d->flushed.write_term);
    return entered ? STATUS_OK : error_set(err, STATUS_IO, "term and vote cannot be written");
}

/* ---- what the others know ---- */

bool driver_awaits(const struct driver *d, uint64_t node)
{
    const struct driver_peer *peer = driver_find_peer((struct driver *)d, node);
    if (d->loss == 0) {
        return d->is_uncertain && peer != NULL && driver_lacks_answer(d, peer);
    }
    return (d->loss & STATE_PROMISES_LOST) && peer != NULL && !peer->answered &&
        driver_is_voter(d, node);
}

/* Finds the newest term in which this node may have promised anything. False: not known yet. */
static bool find_term(const struct driver *d, uint64_t *term)
{
    *term = d->raft.current_term;
    if (!(d->loss & STATE_PROMISES_LOST)) {
        return true;
    }
    unsigned others = 0;
    unsigned whole = 0;
    for (unsigned i = 0; i < d->peer_count; i++) {
        const struct driver_peer *peer = &d->peers[i];
        if (!driver_is_voter(d, peer->node)) {
            continue;
        }
        if (!peer->answered) {
            return false;
        }
        others++;
        *term = max_u64(*term, peer->remembers_term);
        if (!(peer->loss & STATE_PROMISES_LOST)) {
            whole++;
            *term = max_u64(*term, peer->newest.term);
        }
    }
    return whole > (others + 1) / 2;
}

/* ---- copying ---- */

/* Starts to copy the leader's log. Its last entry is always fetched, to cut off what follows. */
static void copy_from(struct driver *d, const Zhurnal__Peer__V1__Remembered *log)
{
    d->resync_committed = log->committed;
    d->install.committed = d->marker;
    d->install.compared = false;
    d->install.active = true;
    d->install.metadata.index = log->last_index;
    d->install.metadata.term = log->last_term;
    d->install.position = d->marker < log->last_index ? d->marker : log->last_index - 1;
    d->install.retry_ms = d->hooks->now_ms(d->arg);
    driver_pursue_install(d);
}

void driver_resync_answered(
    struct driver *d, struct driver_peer *peer, const Zhurnal__Peer__V1__Remembered *answer)
{
    uint64_t term;
    learn_members(d, answer);
    peer->answered = true;
    peer->remembers_term = max_u64(peer->remembers_term, answer->promised_term);
    if (peer->remembers_term > d->raft.current_term && !(d->loss & STATE_PROMISES_LOST)) {
        d->loss |= STATE_PROMISES_LOST;
        if (d->hooks->mark(d->arg, d->loss) != STATUS_OK) {
            driver_fail(d, STATUS_IO, "the loss of data cannot be recorded on disk");
            return;
        }
    }
    bool busy = d->install.asked || d->queue_head != NULL;
    if (busy || !find_term(d, &term) || !enter(d, term)) {
        return;
    }
    /* Copy only from a leader whose log reaches the commit index saved here. A shorter log lacks
     * committed entries, so this node waits until it grows. */
    bool leads =
        answer->last_index > 0 && answer->last_index >= d->marker && peer->newest.term >= term;
    if (leads && enter(d, peer->newest.term)) {
        copy_from(d, answer);
    }
}

void driver_finish_resync(struct driver *d)
{
    d->install.active = false;
    driver_end_uncertainty(d);
    if (d->failed) {
        return;
    }
    if (d->hooks->mark(d->arg, STATE_WHOLE) != STATUS_OK) {
        driver_fail(d, STATUS_IO, "cannot record on disk that the log is complete");
        return;
    }
    d->failed = true;
    d->hooks->restart(d->arg, "the log is complete again");
}
