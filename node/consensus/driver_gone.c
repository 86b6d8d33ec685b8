/* The followers of a leader that is gone do not wait for their time-out (rule 35).
 *
 * The sign may be false: a firewall refuses too, and a cut link is silent. So a follower does only
 * what its time-out would do later. It forgets the leader, and asks for pre-votes. These change no
 * term, and each member that still has the leader refuses them.
 *
 * All followers get the sign at once, and would split the vote. So they ask in turns, by their
 * places in the membership, and each gives way to a better candidate. The core's own time-out stays
 * where it was, so an election that does not come early does not come late either. */
#include "node/consensus/driver_private.h"

#include <assert.h>

enum {
    TURNS_IN_HEARTBEAT = 2,
    FIRST_OF_TURN = 5, /* The first voter waits 1/5 of a turn, so the others notice the loss too. */
};

static uint64_t turn_ms(const struct driver *d)
{
    return d->options.heartbeat_ms / TURNS_IN_HEARTBEAT;
}

/* Returns how many voters ask for pre-votes before `node`. For node 0 it counts them all. */
static unsigned place_of(const struct driver *d, uint64_t node)
{
    const struct raft_configuration *c = &d->raft.configuration;
    unsigned place = 0;
    for (unsigned i = 0; i < c->n && c->servers[i].id != node; i++) {
        place += c->servers[i].role == RAFT_VOTER && c->servers[i].id != d->gone.leader;
    }
    return place;
}

static void take_turn_in(struct driver *d, uint64_t in_ms)
{
    uint64_t due_ms = d->hooks->now_ms(d->arg) + in_ms;
    d->gone.due_ms = due_ms < d->gone.until_ms ? due_ms : 0;
}

/* The turns end when a leader is known or a real election begins, and before any time-out. */
bool driver_takes_turns(const struct driver *d)
{
    bool seeks = d->raft.state == RAFT_CANDIDATE
        ? d->raft.candidate_state.in_pre_vote
        : d->raft.state == RAFT_FOLLOWER && d->raft.follower_state.current_leader.id == 0;
    return seeks && d->gone.term == d->raft.current_term &&
        d->hooks->now_ms(d->arg) < d->gone.until_ms;
}

void driver_gone(struct driver *d, uint64_t node)
{
    if (d->failed || d->loss != 0 || d->raft.state != RAFT_FOLLOWER ||
        d->raft.follower_state.current_leader.id != node) {
        return;
    }
    d->gone = (struct driver_turns){.leader = node,
        .term = d->raft.current_term,
        .until_ms = d->raft.election_timer_start + d->options.election_timeout_ms * 3 / 4};
    take_turn_in(d, place_of(d, d->options.node) * turn_ms(d) + turn_ms(d) / FIRST_OF_TURN);
    driver_forget_leader(d);
}

static unsigned *core_timeout(struct driver *d)
{
    assert(d->raft.state != RAFT_LEADER);

    return d->raft.state == RAFT_FOLLOWER ? &d->raft.follower_state.randomized_election_timeout
                                          : &d->raft.candidate_state.randomized_election_timeout;
}

static void ask_for_pre_votes(struct driver *d)
{
    const raft_time start = d->raft.election_timer_start;
    const unsigned timeout = *core_timeout(d);
    struct raft_event event = {.type = RAFT_TIMEOUT};
    *core_timeout(d) = 0;
    (void)driver_step(d, &event, &(struct driver_input){0});
    assert(d->raft.current_term == d->gone.term);
    d->raft.election_timer_start = start;
    *core_timeout(d) = timeout;
}

void driver_pursue_gone(struct driver *d)
{
    if (d->gone.due_ms == 0 || d->hooks->now_ms(d->arg) < d->gone.due_ms) {
        return;
    }
    /* A sole voter would lead without asking anybody. */
    if (!driver_takes_turns(d) || !driver_is_voter(d, d->options.node) ||
        driver_is_sole_voter(&d->raft.configuration, d->options.node)) {
        d->gone.due_ms = 0;
    } else if (d->raft.last_stored < tail_last(&d->tail) || !driver_may_stand(d)) {
        take_turn_in(d, DRIVER_TIMER_MIN_MS);
    } else {
        take_turn_in(d, place_of(d, 0) * turn_ms(d));
        ask_for_pre_votes(d);
    }
}

void driver_hear_rival(
    struct driver *d, uint64_t rival, const Zhurnal__Peer__V1__RequestVote *request)
{
    if (!request->pre_vote || !driver_takes_turns(d)) {
        return;
    }
    uint64_t index = tail_last(&d->tail);
    uint64_t term = driver_term_of(d, index);
    bool equal = request->last_log_term == term && request->last_log_index == index;
    bool behind = request->last_log_term != term ? request->last_log_term < term
                                                 : request->last_log_index < index;
    if (behind && !d->gone.gives_way) {
        take_turn_in(d, 0);
    } else if (equal ? place_of(d, rival) < place_of(d, d->options.node) : !behind) {
        /* Skip all later turns too: the rival's answers may take longer than a cycle of turns. */
        d->gone.gives_way = true;
        d->gone.due_ms = 0;
    }
}

bool driver_gives_way(const struct driver *d)
{
    return d->gone.gives_way && driver_takes_turns(d);
}
