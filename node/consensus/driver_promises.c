/* What members remember of each other's promises, and what each start asks them.
 *
 * A disk may lose what it had flushed, and an administrator may put back an old copy of the data
 * directory. The node cannot see that by itself. So it tells with each message what it has flushed,
 * and the others remember the greatest. After each start it asks all members before it takes part:
 *  - if one remembers more than is here, the node has lost data and must not go on;
 *  - it goes on in the highest term that it heard of, and gives no vote up to that term, because it
 *    may have given one already;
 *  - while its log is behind that of a voter that it hears, it does not stand for election, and
 *    votes only for logs that are not behind either. It may have acknowledged what it lacks.
 *
 * The node compares its own present state with an answer, so a late answer does no harm. */
#include "base/numbers.h"
#include "node/consensus/driver_private.h"
#include "storage/state.h"

#include <inttypes.h>

/* ---- remembering ---- */

static bool log_is_less(const struct driver_promise *a, const struct driver_promise *b)
{
    return a->write_term != b->write_term ? a->write_term < b->write_term
                                          : a->last_index < b->last_index;
}

static void remember(struct driver_peer *peer, const struct driver_promise *told)
{
    peer->told.term = max_u64(peer->told.term, told->term);
    if (log_is_less(&peer->told, told)) {
        peer->told.write_term = told->write_term;
        peer->told.last_index = told->last_index;
    }
}

void driver_note_flushed(struct driver *d, const struct driver_write *write)
{
    const struct log_write *change = &write->change;
    if (change->count > 0) {
        const struct record *last = &change->records[change->count - 1];
        d->flushed.last_index = last->index;
        d->flushed.last_term = last->term;
    } else if (change->truncate_from > 0) {
        d->flushed.last_index = change->truncate_from - 1;
        d->flushed.last_term = driver_term_of(d, d->flushed.last_index);
    }
    d->flushed.write_term = max_u64(d->flushed.write_term, change->write_term);
}

/* ---- what this start knows of the members ---- */

bool driver_is_voter(const struct driver *d, uint64_t node)
{
    return membership_votes(&d->raft.configuration, node);
}

/* A node with a stuck write cannot be elected: libraft begins no election before all writes are
 * done, and on a full or hanging disk they may never be done. */
bool driver_could_lead(const struct driver *d)
{
    uint64_t patience_ms = 2 * (uint64_t)d->options.election_timeout_ms;
    bool stuck = d->queue_head != NULL && d->hooks->now_ms(d->arg) - d->wrote_ms >= patience_ms;
    return d->raft.state == RAFT_LEADER || (!stuck && driver_is_voter(d, d->options.node));
}

/* Compares where two logs end, as Raft does for a vote. */
static bool is_behind(uint64_t last_term, uint64_t last_index, const struct driver_promise *other)
{
    return last_term != other->last_term ? last_term < other->last_term
                                         : last_index < other->last_index;
}

/* Whether a log that ends at this term and index is at least as up to date as the log of each voter
 * that has answered this node. Members without a vote do not count: they cannot lead, so they might
 * keep entries for ever that nobody else gets. */
static bool is_newest(const struct driver *d, uint64_t last_term, uint64_t last_index)
{
    for (unsigned i = 0; i < d->peer_count; i++) {
        const struct driver_peer *peer = &d->peers[i];
        if (peer->hearing == DRIVER_AHEAD && is_behind(last_term, last_index, &peer->newest) &&
            driver_is_voter(d, peer->node)) {
            return false;
        }
    }
    return true;
}

bool driver_takes_part(const struct driver *d)
{
    uint64_t now_ms = d->hooks->now_ms(d->arg);
    for (unsigned i = 0; i < d->peer_count; i++) {
        if (d->peers[i].hearing == DRIVER_UNHEARD && now_ms < d->peers[i].wait_ms) {
            return false;
        }
    }
    return true;
}

static bool may_elect(const struct driver *d)
{
    return driver_takes_part(d) && !driver_abstains(d);
}

bool driver_may_stand(const struct driver *d)
{
    return may_elect(d) && is_newest(d, d->flushed.last_term, d->flushed.last_index);
}

bool driver_may_vote(
    const struct driver *d, uint64_t candidate, const Zhurnal__Peer__V1__RequestVote *request)
{
    bool again = request->term == d->raft.current_term && d->raft.voted_for == candidate;
    bool spent = !request->pre_vote && request->term <= d->spent_term && !again;
    /* A candidate refuses its rival's pre-vote, or the two nodes would split the vote. */
    bool is_rival = request->term == d->raft.current_term && driver_can_still_win(d);
    return !spent && !is_rival && may_elect(d) &&
        is_newest(d, request->last_log_term, request->last_log_index);
}

/* ---- asking ---- */

static void wait_for(struct driver *d, struct driver_peer *peer)
{
    peer->hearing = DRIVER_UNHEARD;
    peer->wait_ms = d->hooks->now_ms(d->arg) + d->options.election_timeout_ms;
    d->ask_ms = d->hooks->now_ms(d->arg);
}

void driver_ask_all(struct driver *d)
{
    for (unsigned i = 0; i < d->peer_count; i++) {
        d->peers[i].has_told_term = false;
        wait_for(d, &d->peers[i]);
    }
}

void driver_begin_asking(struct driver *d, const struct log_bounds *bounds)
{
    /* Older versions stored no write_term. last_term is used then, which is a lower bound. */
    d->flushed = (struct driver_promise){
        .write_term = bounds->write_term > 0 ? bounds->write_term : bounds->last_term,
        .last_index = bounds->last_index,
        .last_term = bounds->last_term};
    d->question = (uint64_t)d->options.seed + 1;
    if (!d->options.asks_nobody) {
        driver_ask_all(d);
    }
}

static void answer(struct driver *d, struct driver_peer *peer, uint64_t question);

void driver_note_connected(struct driver *d, struct driver_peer *peer, bool connected)
{
    if (connected && peer->lacks_answer) {
        answer(d, peer, peer->question);
    }
    if (connected && peer->hearing == DRIVER_UNHEARD) {
        wait_for(d, peer);
    } else if (!connected && peer->hearing == DRIVER_AHEAD) {
        peer->hearing = DRIVER_UNHEARD;
        peer->wait_ms = 0;
    }
}

/* Repeats the start-up question. A member whose log is ahead is asked all the time, to learn where
 * its log ends. If it does not answer for an election time-out, it does not count any more. */
void driver_pursue_asking(struct driver *d)
{
    uint64_t now_ms = d->hooks->now_ms(d->arg);
    if (d->ask_ms == 0 || now_ms < d->ask_ms) {
        return;
    }
    d->ask_ms = 0;
    for (unsigned i = 0; i < d->peer_count; i++) {
        struct driver_peer *peer = &d->peers[i];
        if (peer->hearing == DRIVER_AHEAD &&
            now_ms - peer->heard_ms >= d->options.election_timeout_ms) {
            driver_note_connected(d, peer, false);
        }
        bool asks = peer->hearing != DRIVER_HEARD && peer->outbox.connected;
        if (asks) {
            Zhurnal__Peer__V1__Frame frame = driver_new_frame(d);
            frame.question = d->question;
            frame.in_doubt = d->is_uncertain;
            driver_put_carrier(d, peer, frame);
        }
        if (asks || peer->hearing == DRIVER_AHEAD) {
            d->ask_ms = now_ms + d->options.heartbeat_ms;
        }
    }
}

/* Answers a member's start-up question. Without the answer that member takes no entries. So those
 * sent to it are lost, and those in its outbox are dropped, as they would only delay the answer. */
static void answer(struct driver *d, struct driver_peer *peer, uint64_t question)
{
    if (peer->loss != 0 || question != peer->question) {
        outbox_refused(&peer->outbox, 0);
        peer->is_starting = peer->loss == 0;
    }
    peer->lacks_answer = !peer->outbox.connected;
    peer->question = question;
    Zhurnal__Peer__V1__Frame frame = driver_new_frame(d);
    Zhurnal__Peer__V1__Remembered remembered = ZHURNAL__PEER__V1__REMEMBERED__INIT;
    remembered.question = question;
    remembered.promised_term = peer->told.term;
    remembered.write_term = peer->told.write_term;
    remembered.flushed_index = peer->told.last_index;
    if (d->raft.state == RAFT_LEADER) {
        remembered.last_index = tail_last(&d->tail);
        remembered.last_term = driver_term_of(d, remembered.last_index);
        remembered.committed = driver_present_commit(d);
    }
    if (peer->loss != 0) {
        const Zhurnal__Peer__V1__Membership *membership;
        remembered.membership_index = driver_membership(d, &membership);
        remembered.membership = (Zhurnal__Peer__V1__Membership *)membership;
    }
    frame.answer = &remembered;
    driver_put_carrier(d, peer, frame);
}

/* ---- answers ---- */

/* Makes libraft enter a term. It takes a term only from a message, so this fakes a vote request
 * from a candidate with an empty log, which it refuses. */
static void enter_term(struct driver *d, uint64_t from, uint64_t term)
{
    struct raft_message message = {
        .type = RAFT_REQUEST_VOTE, .server_id = from, .server_address = "peer"};
    message.request_vote.term = term;
    message.request_vote.candidate_id = from;
    message.request_vote.disrupt_leader = true;
    struct raft_event event = {.type = RAFT_RECEIVE};
    event.receive.message = &message;
    (void)driver_step(d, &event, &(struct driver_input){.requested = term});
}

static bool has_lost(struct driver *d, uint64_t from, const struct driver_promise *remembered)
{
    if (d->raft.current_term >= remembered->term && !log_is_less(&d->flushed, remembered)) {
        return false;
    }
    struct error err;
    error_set(&err, STATUS_CORRUPT,
        "the data of this node is older than what it has told %" PRIx64 ": term %" PRIu64
        ", log %" PRIu64 "/%" PRIu64 "; here are term %" PRIu64 ", log %" PRIu64 "/%" PRIu64
        ". An old copy was restored, or the disk has lost what it had flushed",
        from, remembered->term, remembered->write_term, remembered->last_index,
        (uint64_t)d->raft.current_term, d->flushed.write_term, d->flushed.last_index);
    driver_lose(d, STATE_LOG_LOST | STATE_PROMISES_LOST, err.text);
    return true;
}

static void take_answer(
    struct driver *d, struct driver_peer *peer, const Zhurnal__Peer__V1__Remembered *answer)
{
    if (d->loss != STATE_WHOLE) {
        driver_resync_answered(d, peer, answer);
        return;
    }
    const struct driver_promise remembered = {.term = answer->promised_term,
        .write_term = answer->write_term,
        .last_index = answer->flushed_index};
    if (has_lost(d, peer->node, &remembered) || peer->hearing != DRIVER_UNHEARD) {
        return;
    }
    if (d->is_uncertain && peer->newest.term < d->raft.current_term) {
        return; /* Ask again: in its old term the peer may still count a write that is lost here. */
    }
    peer->hearing = DRIVER_AHEAD;
    /* Ask again at once: this node may take entries now, and asking makes the leader send them. */
    d->ask_ms = d->hooks->now_ms(d->arg);
    /* Only a member's first answer raises spent_term. A term that it entered later began after this
     * node's start, so this node cannot have voted in it. Otherwise a candidate with a slow disk,
     * which goes silent and is asked again before each term, would never get this vote. */
    if (!peer->has_told_term && peer->newest.term > d->spent_term) {
        d->spent_term = peer->newest.term;
    }
    peer->has_told_term = peer->loss == 0;
    if (peer->newest.term > d->raft.current_term) {
        enter_term(d, peer->node, peer->newest.term);
    }
}

/* A leader has all committed entries. So a node whose log is equal to its leader's lacks none, and
 * what another member has beyond that was never committed. */
void driver_note_leader(struct driver *d, uint64_t leader)
{
    const struct driver_peer *peer = driver_find_peer(d, leader);
    if (peer == NULL || peer->newest.last_index != d->flushed.last_index ||
        peer->newest.last_term != d->flushed.last_term) {
        return;
    }
    for (unsigned i = 0; i < d->peer_count; i++) {
        if (d->peers[i].hearing == DRIVER_AHEAD) {
            d->peers[i].hearing = DRIVER_HEARD;
        }
    }
    driver_end_uncertainty(d);
}

void driver_hear(struct driver *d, struct driver_peer *peer, const Zhurnal__Peer__V1__Frame *frame)
{
    peer->newest = (struct driver_promise){.term = frame->promised_term,
        .write_term = frame->write_term,
        .last_index = frame->flushed_index,
        .last_term = frame->flushed_term};
    peer->heard_ms = d->hooks->now_ms(d->arg);
    peer->loss = frame->loss;
    peer->applied_index = frame->applied_index;
    remember(peer, &peer->newest);
    if (frame->in_doubt && d->loss == 0 && frame->promised_term > d->raft.current_term) {
        enter_term(d, peer->node, frame->promised_term);
    }
    if (frame->question != 0) {
        answer(d, peer, frame->question);
    }
    if (frame->answer != NULL && frame->answer->question == d->question) {
        take_answer(d, peer, frame->answer);
    }
    if (peer->hearing == DRIVER_AHEAD && !driver_asks_again(d, peer) &&
        !is_behind(d->flushed.last_term, d->flushed.last_index, &peer->newest)) {
        peer->hearing = DRIVER_HEARD;
    }
    driver_resolve_uncertainty(d);
}
