/* An election ends, however long a node needs to write its vote (rule 37).
 *
 * A node writes term and vote on its event loop, and answers no pings meanwhile. So on a slow disk
 * its connections break, and the request or the vote is lost. A new term would begin all writes
 * again, and would end in the same way. Therefore a candidate stays in its term and repeats its
 * request, which costs no write, until a voter refuses it. */
#include "node/consensus/driver_private.h"

enum {
    /* One stall of a disk must not delay the next election for minutes. */
    WRITE_COUNTED_MAX_MS = 5000,
    /* Without a leader, the time-out grows by 2 to 10 times the duration of the last vote write. */
    WRITES_WAITED_MIN = 2,
    WRITES_WAITED_MAX = 10,
    /* For this long after a vote, the candidate's repeated requests restart the voter's timer. */
    VOTER_WAITS_MS = 5000,
};

int driver_save_vote(struct driver *d, uint64_t term, uint64_t vote)
{
    struct driver_votes *v = &d->votes;
    if (term == v->saved_term && vote == v->saved_vote) {
        return STATUS_OK;
    }
    const uint64_t began_ms = d->hooks->now_ms(d->arg);
    const int status = d->hooks->save(d->arg, term, vote);
    if (status == STATUS_OK) {
        v->saved_term = term;
        v->saved_vote = vote;
        v->saved_ms = d->hooks->now_ms(d->arg);
        v->write_ms = v->saved_ms - began_ms;
    }
    return status;
}

/* ---- the candidate ---- */

/* Whether this node asks for real votes. An ex-leader in pre-vote still has its old request. */
static bool asks_for_votes(const struct driver *d)
{
    const struct raft_request_vote *request = &d->votes.request;
    return d->raft.state == RAFT_CANDIDATE && !d->raft.candidate_state.in_pre_vote &&
        !request->pre_vote && request->term == d->raft.current_term && driver_may_stand(d);
}

bool driver_can_still_win(const struct driver *d)
{
    return asks_for_votes(d) && d->votes.refused_term != d->raft.current_term;
}

/* Without pre-votes libraft would enter the next term at once. Then a quick node that cannot win
 * would keep the slow ones busy writing its terms, and their own time-outs would never come. */
void driver_end_lost_election(struct driver *d)
{
    if (d->raft.state == RAFT_CANDIDATE && !(d->options.guards_off & GUARD_STAND)) {
        d->raft.candidate_state.in_pre_vote = true;
    }
}

void driver_note_request(struct driver *d, const struct raft_request_vote *request)
{
    d->votes.request = *request;
    d->votes.has_yielded = false;
    d->votes.repeat_ms = d->hooks->now_ms(d->arg) + d->options.election_timeout_ms / 2;
}

/* A node that grants a pre-vote ends its own attempt. Otherwise a slow voter could grant two at
 * once, and two quick nodes would enter the next term, split the vote, and make that voter write
 * again. This does not apply while followers ask in turns (driver_gone.c). */
void driver_note_answer(struct driver *d, const struct raft_request_vote_result *result)
{
    if (result->pre_vote && result->vote_granted && !driver_takes_turns(d)) {
        d->votes.has_yielded = true;
    }
}

bool driver_take_vote(struct driver *d, const Zhurnal__Peer__V1__RequestVoteResult *result)
{
    if (!result->pre_vote && !result->vote_granted && result->term == d->raft.current_term) {
        d->votes.refused_term = result->term;
    }
    return result->vote_granted && !driver_gives_way(d) &&
        !(result->pre_vote && d->votes.has_yielded);
}

uint64_t driver_repeat_due_ms(const struct driver *d)
{
    return asks_for_votes(d) ? d->votes.repeat_ms : 0;
}

void driver_repeat_request(struct driver *d)
{
    if (d->failed || !asks_for_votes(d) || d->hooks->now_ms(d->arg) < d->votes.repeat_ms) {
        return;
    }
    struct raft_message message = {.type = RAFT_REQUEST_VOTE, .request_vote = d->votes.request};
    driver_note_request(d, &message.request_vote); /* Restart the timer even if nothing is sent. */
    for (unsigned i = 0; i < d->peer_count; i++) {
        message.server_id = d->peers[i].node;
        if (driver_is_voter(d, message.server_id)) {
            driver_send_message(d, &message, &(struct driver_input){0});
        }
    }
}

/* ---- the time-out ---- */

bool driver_has_waited_for(const struct driver *d, uint64_t candidate, uint64_t term)
{
    return term == d->raft.current_term && d->raft.voted_for == candidate &&
        d->hooks->now_ms(d->arg) > d->votes.saved_ms + VOTER_WAITS_MS;
}

static bool has_leader(const struct driver *d)
{
    return d->raft.state == RAFT_LEADER ||
        (d->raft.state == RAFT_FOLLOWER && d->raft.follower_state.current_leader.id != 0);
}

/* An election must outlast two writes of a vote: the candidate's, and then the voter's. The random
 * part of the wait grows too, or the candidates would go on splitting the vote. The core's own
 * time-out stays as it is, because it also says when a leader steps down. */
uint64_t driver_core_due_ms(const struct driver *d)
{
    const struct driver_votes *v = &d->votes;
    const uint64_t due_ms = raft_timeout(&d->raft);
    if (has_leader(d)) {
        return due_ms;
    }
    const uint64_t least_ms = d->options.election_timeout_ms;
    const uint64_t began_ms = d->raft.election_timer_start;
    const uint64_t drawn_ms = due_ms - began_ms - least_ms; /* The random part: 0 to least_ms. */
    const uint64_t write_ms =
        v->write_ms < WRITE_COUNTED_MAX_MS ? v->write_ms : WRITE_COUNTED_MAX_MS;
    const uint64_t longer_ms = write_ms * WRITES_WAITED_MIN +
        write_ms * (WRITES_WAITED_MAX - WRITES_WAITED_MIN) * drawn_ms / least_ms;
    /* Add the time until the vote was saved: libraft's timer began before that slow write. */
    return due_ms + longer_ms + (v->saved_ms > began_ms ? v->saved_ms - began_ms : 0);
}
