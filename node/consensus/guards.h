/* Keeps faults of libraft 0.22.1 away from the cluster, and checks what peers send. The library is
 * built without its assertions, so nothing else notices a breach of its contract.
 *
 * Each guard has a name. docs/internals/consensus.md says which fault it is against, and
 * tests/node/test_guards.c shows what goes wrong without it.
 *
 *  - STALE: an answer to a message of an older term carries an uninitialised index, which a leader
 *    could take for an acknowledgement. The sender marks it; the receiver takes only its term.
 *  - BELOW: the core mishandles an AppendEntries that begins below the commit index. The part up to
 *    the commit index is cut off.
 *  - REJ: a late refusal makes the leader believe that a follower has less than it acknowledged.
 *    The leader drops it.
 *  - SPLIT: the core notes a membership at a wrong index unless it is the first entry of its batch.
 *    Batches are cut before each membership.
 *  - PREV: the refusal of a pre-vote carries the candidate's own term, so a candidate never learns
 *    that it is behind. The answer gets this node's term.
 *  - CHANGE: the core changes the membership when that may lose committed entries. The driver does
 *    not submit such a change.
 *  - STAND: a node that was told to stand for election asks each time for votes against a leader
 *    that is present. It may do so in one election only.
 *  - VOTE: a node that is no candidate any more reads the answer to a vote request as if it were
 *    one. The answer is dropped.
 *
 * All functions are pure. Threads: the loop. */
#ifndef NODE_CONSENSUS_GUARDS_H
#define NODE_CONSENSUS_GUARDS_H

#include "base/status.h"
#include "storage/record.h"
#include <zhurnal/peer/v1/peer.pb-c.h>

#include <raft.h>

/* Names a guard that a test switches off. */
enum guard {
    GUARD_STALE = 1,
    GUARD_BELOW = 2,
    GUARD_REJ = 4,
    GUARD_SPLIT = 8,
    GUARD_PREV = 16,
    GUARD_CHANGE = 32,
    GUARD_VOTE = 64,
    GUARD_STAND = 128,
};

/* Checks each field of a peer's message. STATUS_MALFORMED: a correct peer does not send this, so
 * its stream must end. STATUS_CORRUPT: there is a second leader in this node's term, and the
 * process must end. */
int guards_check(const struct raft *raft, uint64_t from, const Zhurnal__Peer__V1__Frame *frame,
    struct error *err);

/* Guard STALE: whether to mark an answer as stale, as it answers a message of an older term. */
bool guards_stale_answer(raft_term current, raft_term answered);
/* Guard STALE: whether to drop an answer that is marked as stale and brings no newer term. */
bool guards_stale_drop(
    const struct raft *raft, const Zhurnal__Peer__V1__AppendEntriesResult *result);

/* Guard BELOW: sets *below if an AppendEntries begins below the commit index. Returns how many of
 * its first entries to cut off, so that the rest begins right after the commit index. */
size_t guards_below(
    const struct raft *raft, raft_term term, raft_index prev_index, size_t count, bool *below);

/* Guard REJ: whether to drop a late refusal of an index that the follower has acknowledged. */
bool guards_rej_drop(
    const struct raft *raft, uint64_t from, const Zhurnal__Peer__V1__AppendEntriesResult *result);

/* Guard SPLIT: how many records to pass at once: the first, and those up to the next membership. */
size_t guards_split(Zhurnal__Peer__V1__Record *const *records, size_t count);
/* Guard SPLIT: a membership at `index` proves that an older one is committed. Returns the index of
 * the older one, of which libraft must be told first; 0: there is none. */
raft_index guards_split_commit(const struct raft *raft, raft_term term, raft_index index);

/* Guard VOTE: whether to drop an answer to a vote request, because this node is no candidate. */
bool guards_vote_drop(const struct raft *raft);

/* Guard STAND: whether the vote request may depose a leader that is still present. `told` means
 * that a TimeoutNow was just received. */
bool guards_stand_disrupts(const struct raft_request_vote *request, bool told);

/* CHANGE: whether the leader may submit this membership now. committed_term is the term of the
 * newest committed entry. STATUS_UNAVAILABLE: not yet. STATUS_PRECONDITION: never like this. */
int guards_change(const struct raft *raft, const struct raft_configuration *next,
    raft_term committed_term, struct error *err);

/* PREV: the term for the answer to a vote request of the term `requested`. */
raft_term guards_prev_term(
    const struct raft *raft, raft_term requested, const struct raft_request_vote_result *result);

#endif
