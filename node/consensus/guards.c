#include "node/consensus/guards.h"

#include "node/consensus/membership.h"
#include "proto/codec/field_bytes.h"
#include "storage/members.h"

#include <inttypes.h>
#include <limits.h>

static int malformed(struct error *err, uint64_t from, const char *what)
{
    return error_set(err, STATUS_MALFORMED, "node %016" PRIx64 " sent %s", from, what);
}

static bool leads_term(const struct raft *raft, uint64_t term)
{
    return raft->state == RAFT_LEADER && raft->current_term == term;
}

static int second_leader(struct error *err, uint64_t from, uint64_t term)
{
    return error_set(err, STATUS_CORRUPT,
        "node %016" PRIx64 " leads term %" PRIu64 " too: there are two leaders in one term", from,
        term);
}

static int check_records(
    uint64_t from, const Zhurnal__Peer__V1__AppendEntries *append, struct error *err)
{
    uint64_t last_term = append->prev_log_term;
    for (size_t i = 0; i < append->n_records; i++) {
        const Zhurnal__Peer__V1__Record *record = append->records[i];
        if (!record_kind_is_known(record->kind)) {
            return malformed(err, from, "an entry of an unknown kind");
        }
        if (record->term == 0 || record->term < last_term || record->term > append->term) {
            return malformed(err, from, "an entry of an impossible term");
        }
        if (record->kind == RECORD_MEMBERSHIP &&
            !membership_is_valid(field_bytes(record->payload))) {
            return malformed(err, from, "a membership that does not decode");
        }
        last_term = record->term;
    }
    return STATUS_OK;
}

/* No log is longer than INT64_MAX, and the sum of two such indexes does not overflow. */
static bool index_can_be(uint64_t index)
{
    return index <= INT64_MAX;
}

/* Reject a jump of 2^32 terms: one bad frame could exhaust the term space, because a node takes
 * over any higher term that it hears of. A correct peer is never that far ahead: a term lasts an
 * election time-out at least, and 2^32 of them take a century. */
static bool term_can_be(const struct raft *raft, uint64_t term)
{
    static const uint64_t too_far = (uint64_t)1 << 32;
    return term > 0 && term <= INT64_MAX &&
        (term <= raft->current_term || term - raft->current_term < too_far);
}

static int check_append(const struct raft *raft, uint64_t from,
    const Zhurnal__Peer__V1__AppendEntries *append, struct error *err)
{
    if (!term_can_be(raft, append->term) || append->version > UCHAR_MAX) {
        return malformed(err, from, "entries of an impossible term or version");
    }
    if (!index_can_be(append->prev_log_index) || !index_can_be(append->leader_commit) ||
        !index_can_be(append->acknowledged) ||
        (append->prev_log_index == 0) != (append->prev_log_term == 0) ||
        append->prev_log_term > append->term) {
        return malformed(err, from, "entries that follow on an impossible index or term");
    }
    if (leads_term(raft, append->term)) {
        return second_leader(err, from, append->term);
    }
    return check_records(from, append, err);
}

static int check_install(const struct raft *raft, uint64_t from,
    const Zhurnal__Peer__V1__InstallSnapshot *install, struct error *err)
{
    if (!term_can_be(raft, install->term) || install->last_index < 2 ||
        !index_can_be(install->last_index) || install->last_term == 0 ||
        install->last_term > install->term || install->membership_index == 0 ||
        install->membership_index > install->last_index || install->version > UCHAR_MAX ||
        !membership_is_valid(field_bytes(install->membership))) {
        return malformed(err, from, "impossible snapshot metadata");
    }
    return leads_term(raft, install->term) ? second_leader(err, from, install->term) : STATUS_OK;
}

static bool fits(uint32_t version, uint32_t features, uint32_t capacity)
{
    return version <= UCHAR_MAX && features <= USHRT_MAX && capacity <= USHRT_MAX;
}

static int check_append_result(const struct raft *raft, uint64_t from,
    const Zhurnal__Peer__V1__AppendEntriesResult *result, struct error *err)
{
    bool sane = term_can_be(raft, result->term) && index_can_be(result->rejected) &&
        index_can_be(result->last_log_index) &&
        fits(result->version, result->features, result->capacity);
    return sane ? STATUS_OK : malformed(err, from, "an impossible answer");
}

static int check_vote_request(const struct raft *raft, uint64_t from,
    const Zhurnal__Peer__V1__RequestVote *request, struct error *err)
{
    bool sane = term_can_be(raft, request->term) && request->candidate == from &&
        fits(request->version, 0, 0) && index_can_be(request->last_log_index) &&
        (request->last_log_index == 0) == (request->last_log_term == 0) &&
        request->last_log_term <= request->term;
    return sane ? STATUS_OK : malformed(err, from, "an impossible vote request");
}

static int check_vote(const struct raft *raft, uint64_t from,
    const Zhurnal__Peer__V1__RequestVoteResult *result, struct error *err)
{
    bool sane = term_can_be(raft, result->term) &&
        fits(result->version, result->features, result->capacity);
    return sane ? STATUS_OK : malformed(err, from, "an impossible vote");
}

static int check_timeout_now(const struct raft *raft, uint64_t from,
    const Zhurnal__Peer__V1__TimeoutNow *now, struct error *err)
{
    bool sane = term_can_be(raft, now->term) && now->last_log_index > 0 &&
        index_can_be(now->last_log_index) && now->last_log_term > 0 &&
        now->last_log_term <= now->term && fits(now->version, 0, 0);
    return sane ? STATUS_OK : malformed(err, from, "an impossible call to stand for election");
}

/* Checks the promise in a frame. Zeros are allowed, because an older version sends them. */
static bool promise_can_be(const struct raft *raft, const Zhurnal__Peer__V1__Frame *frame)
{
    return (frame->promised_term == 0 || term_can_be(raft, frame->promised_term)) &&
        frame->write_term <= frame->promised_term && frame->flushed_term <= frame->promised_term &&
        index_can_be(frame->flushed_index);
}

/* Checks the terms and indexes in a member's answer. A node that resyncs its log writes the term
 * from that answer to disk. */
static bool answer_can_be(const struct raft *raft, const Zhurnal__Peer__V1__Remembered *answer)
{
    const uint64_t terms[] = {answer->promised_term, answer->write_term, answer->last_term};
    const uint64_t indexes[] = {
        answer->flushed_index, answer->last_index, answer->committed, answer->membership_index};
    bool sane = true;
    for (size_t i = 0; i < sizeof terms / sizeof *terms; i++) {
        sane = sane && (terms[i] == 0 || term_can_be(raft, terms[i]));
    }
    for (size_t i = 0; i < sizeof indexes / sizeof *indexes; i++) {
        sane = sane && index_can_be(indexes[i]);
    }
    return sane;
}

int guards_check(const struct raft *raft, uint64_t from, const Zhurnal__Peer__V1__Frame *frame,
    struct error *err)
{
    if (from == 0 || from == raft->id) {
        return malformed(err, from, "a message in this node's name");
    }
    if (!promise_can_be(raft, frame)) {
        return malformed(err, from, "an impossible report of its own term and log");
    }
    if (!index_can_be(frame->confirmed_index)) {
        return malformed(err, from, "the confirmation of an impossible index");
    }
    if (frame->answer != NULL && !answer_can_be(raft, frame->answer)) {
        return malformed(
            err, from, "an impossible term or index in its report on this node's log and its own");
    }
    switch (frame->message_case) {
    case ZHURNAL__PEER__V1__FRAME__MESSAGE_APPEND_ENTRIES:
        return check_append(raft, from, frame->append_entries, err);
    case ZHURNAL__PEER__V1__FRAME__MESSAGE_APPEND_ENTRIES_RESULT:
        return check_append_result(raft, from, frame->append_entries_result, err);
    case ZHURNAL__PEER__V1__FRAME__MESSAGE_REQUEST_VOTE:
        return check_vote_request(raft, from, frame->request_vote, err);
    case ZHURNAL__PEER__V1__FRAME__MESSAGE_REQUEST_VOTE_RESULT:
        return check_vote(raft, from, frame->request_vote_result, err);
    case ZHURNAL__PEER__V1__FRAME__MESSAGE_INSTALL_SNAPSHOT:
        return check_install(raft, from, frame->install_snapshot, err);
    case ZHURNAL__PEER__V1__FRAME__MESSAGE_TIMEOUT_NOW:
        return check_timeout_now(raft, from, frame->timeout_now, err);
    case ZHURNAL__PEER__V1__FRAME__MESSAGE__NOT_SET:
    case _ZHURNAL__PEER__V1__FRAME__MESSAGE__CASE_IS_INT_SIZE:
        break;
    }
    return malformed(err, from, "a message of a kind that this version does not know");
}

bool guards_stale_answer(raft_term current, raft_term answered)
{
    return answered != 0 && answered < current;
}

bool guards_stale_drop(
    const struct raft *raft, const Zhurnal__Peer__V1__AppendEntriesResult *result)
{
    return result->stale && result->term <= raft->current_term;
}

size_t guards_below(
    const struct raft *raft, raft_term term, raft_index prev_index, size_t count, bool *below)
{
    *below =
        term >= raft->current_term && !raft->snapshot.installing && prev_index < raft->commit_index;
    if (!*below) {
        return 0;
    }
    raft_index known = raft->commit_index - prev_index;
    return known < count ? (size_t)known : count;
}

bool guards_rej_drop(
    const struct raft *raft, uint64_t from, const Zhurnal__Peer__V1__AppendEntriesResult *result)
{
    raft_index match;
    return result->rejected > 0 && leads_term(raft, result->term) &&
        raft_match_index((struct raft *)raft, from, &match) == 0 && result->rejected <= match;
}

size_t guards_split(Zhurnal__Peer__V1__Record *const *records, size_t count)
{
    size_t n = count > 0 ? 1 : 0;
    while (n < count && records[n]->kind != RECORD_MEMBERSHIP) {
        n++;
    }
    return n;
}

raft_index guards_split_commit(const struct raft *raft, raft_term term, raft_index index)
{
    raft_index uncommitted = raft->configuration_uncommitted_index;
    bool proven = uncommitted > 0 && uncommitted < index && term >= raft->current_term;
    return proven ? uncommitted : 0;
}

bool guards_vote_drop(const struct raft *raft)
{
    return raft->state != RAFT_CANDIDATE;
}

bool guards_stand_disrupts(const struct raft_request_vote *request, bool told)
{
    return request->disrupt_leader && told;
}

/* How many servers of a are missing in b, or have another role or address there. */
static unsigned differing(const struct raft_configuration *a, const struct raft_configuration *b)
{
    unsigned n = 0;
    for (unsigned i = 0; i < a->n; i++) {
        const struct raft_server *other = membership_find(b, a->servers[i].id);
        n += other == NULL || other->role != a->servers[i].role ||
            strcmp(other->address, a->servers[i].address) != 0;
    }
    return n;
}

/* Whether the members keep their order: libraft finds a follower's progress by its position. */
static bool keeps_order(const struct raft_configuration *now, const struct raft_configuration *next)
{
    unsigned k = 0;
    for (unsigned i = 0; i < next->n; i++) {
        if (membership_find(now, next->servers[i].id) == NULL) {
            continue;
        }
        while (k < now->n && now->servers[k].id != next->servers[i].id) {
            k++;
        }
        if (k == now->n) {
            return false;
        }
    }
    return true;
}

/* Whether the next configuration takes the vote from a node that will have this change in its log.
 * That could leave the group without a leader. Such a node does not stand for election. If the
 * leader dies and only this node has the change, its log is the longest, so it also refuses its
 * vote to all others. Removing a follower is safe, because it never receives the change. The leader
 * always has the change, so it must hand over before it is removed. */
static bool loses_its_vote(const struct raft *raft, const struct raft_configuration *next)
{
    for (unsigned i = 0; i < raft->configuration.n; i++) {
        const struct raft_server *server = &raft->configuration.servers[i];
        const struct raft_server *then = membership_find(next, server->id);
        bool votes_then = membership_votes(next, server->id);
        bool keeps_log = then != NULL || server->id == raft->id;
        if (server->role == RAFT_VOTER && !votes_then && keeps_log) {
            return true;
        }
    }
    return false;
}

static int refuse(struct error *err, int status, const char *why)
{
    return error_set(err, status, "the membership cannot change: %s", why);
}

int guards_change(const struct raft *raft, const struct raft_configuration *next,
    raft_term committed_term, struct error *err)
{
    const struct raft_configuration *now = &raft->configuration;
    if (raft->configuration_uncommitted_index != 0) {
        return refuse(err, STATUS_UNAVAILABLE, "the last change is not committed yet");
    }
    if (committed_term != raft->current_term) {
        return refuse(err, STATUS_UNAVAILABLE, "the new leader has not committed anything yet");
    }
    if (differing(now, next) > 1 || differing(next, now) > 1 || !keeps_order(now, next)) {
        return refuse(err, STATUS_PRECONDITION,
            "one node at a time is added, removed, moved, or given a vote");
    }
    if (loses_its_vote(raft, next)) {
        return refuse(err, STATUS_PRECONDITION,
            "a voter cannot become a standby, and a leader must transfer the leadership before it "
            "is removed");
    }
    unsigned voters = membership_voters(next);
    return voters >= MEMBERS_VOTERS_MIN || voters >= membership_voters(now)
        ? STATUS_OK
        : refuse(err, STATUS_PRECONDITION, "there would be fewer than three voters");
}

raft_term guards_prev_term(
    const struct raft *raft, raft_term requested, const struct raft_request_vote_result *result)
{
    bool masked = result->pre_vote && !result->vote_granted && requested < raft->current_term;
    return masked ? raft->current_term : result->term;
}
