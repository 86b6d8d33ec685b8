/* Who takes part: peers, changes of the membership, and what the leader does by itself to carry a
 * replacement on. storage/members.h describes the steps. */
#include "base/hex.h"
#include "node/consensus/driver_private.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

/* ---- peers ---- */

struct driver_peer *driver_find_peer(struct driver *d, uint64_t node)
{
    for (unsigned i = 0; i < d->peer_count; i++) {
        if (d->peers[i].node == node) {
            return &d->peers[i];
        }
    }
    return NULL;
}

/* Returns a free slot for a peer, or that of a former member. The leader and connected peers keep
 * their slots, because nobody would tell the driver again that they are connected. A new node would
 * otherwise evict them while it replays old memberships, which lack them. */
static struct driver_peer *make_room(struct driver *d)
{
    if (d->peer_count < DRIVER_PEERS_MAX) {
        return &d->peers[d->peer_count++];
    }
    const uint64_t leader = driver_status(d).leader;
    for (unsigned i = 0; i < d->peer_count; i++) {
        struct driver_peer *peer = &d->peers[i];
        if (!peer->outbox.connected && peer->node != leader &&
            membership_find(&d->raft.configuration, peer->node) == NULL) {
            outbox_deinit(&peer->outbox);
            free(peer->cold);
            return peer;
        }
    }
    return NULL;
}

struct driver_peer *driver_meet(struct driver *d, uint64_t node)
{
    assert(node != d->options.node);

    struct driver_peer *peer = driver_find_peer(d, node);
    if (peer == NULL) {
        peer = make_room(d);
        if (peer != NULL) {
            *peer = (struct driver_peer){
                .node = node, .hearing = d->is_uncertain ? DRIVER_UNHEARD : DRIVER_HEARD};
            outbox_init(&peer->outbox, &d->options.outbox);
        }
    }
    return peer;
}

void driver_meet_members(struct driver *d)
{
    for (unsigned i = 0; i < d->raft.configuration.n; i++) {
        if (d->raft.configuration.servers[i].id != d->options.node) {
            (void)driver_meet(d, d->raft.configuration.servers[i].id);
        }
    }
}

bool driver_answers(const struct driver *d, const struct driver_peer *peer, uint64_t now_ms)
{
    return peer->answered_ms > 0 && now_ms - peer->answered_ms <= d->options.election_timeout_ms;
}

/* ---- records of the log ---- */

int driver_membership_payload(const struct driver *d, uint64_t index, struct payload **payload)
{
    const struct tail_entry *entry = tail_find(&d->tail, index);
    if (entry != NULL) {
        *payload = payload_ref(entry->payload);
        return STATUS_OK;
    }
    struct log_reader reader;
    struct record record;
    int status = STATUS_CORRUPT;
    *payload = NULL;
    log_reader_open(&reader, d->log);
    if (log_read(&reader, index, &record) && record.kind == RECORD_MEMBERSHIP) {
        *payload = payload_create(record.payload.data, record.payload.size);
        status = *payload != NULL ? STATUS_OK : STATUS_NO_MEMORY;
    }
    int failed = log_reader_close(&reader);
    return failed != STATUS_OK ? failed : status;
}

int driver_membership_at(const struct driver *d, uint64_t index, struct raft_configuration *c)
{
    struct payload *payload;
    int status = driver_membership_payload(d, index, &payload);
    if (status == STATUS_OK) {
        status = membership_decode(payload_bytes(payload), c);
    }
    payload_unref(payload);
    return status;
}

int driver_confirm_membership(struct driver *d)
{
    uint64_t index = memberships_unconfirmed(&d->memberships);
    assert(index > 0);

    d->memberships.confirmed++;
    struct raft_event event = {.type = RAFT_CONFIGURATION};
    event.configuration.index = index;
    int status = driver_membership_at(d, index, &event.configuration.conf);
    if (status != STATUS_OK) {
        driver_fail_log(d, index, status);
        return status;
    }
    return driver_step(d, &event, &(struct driver_input){0});
}

void driver_confirm_memberships(struct driver *d)
{
    uint64_t index = memberships_unconfirmed(&d->memberships);
    while (index > 0 && index <= driver_present_commit(d) && !d->failed) {
        driver_confirm_membership(d);
        index = memberships_unconfirmed(&d->memberships);
    }
}

/* ---- the newest membership ---- */

static struct payload *read_newest(struct driver *d)
{
    struct payload *payload;
    uint64_t index = memberships_upto(&d->memberships, tail_last(&d->tail));
    int status = driver_membership_payload(d, index, &payload);
    if (status != STATUS_OK) {
        driver_fail_log(d, index, status);
    }
    return payload;
}

void driver_follow_members(struct driver *d)
{
    /* While entries are fetched in bulk, the newest record may not be on disk yet. */
    if (!d->present_is_old || d->install.active || d->failed) {
        return;
    }
    struct payload *payload = read_newest(d);
    if (payload != NULL) {
        struct bytes bytes = payload_bytes(payload);
        zhurnal__peer__v1__membership__free_unpacked(d->present, NULL);
        d->present = zhurnal__peer__v1__membership__unpack(NULL, bytes.size, bytes.data);
        d->present_is_old = d->present == NULL; /* Out of memory: the next step tries again. */
    }
    payload_unref(payload);
    driver_meet_members(d);
}

bool driver_was_removed(const struct driver *d, uint64_t node)
{
    return d->present != NULL && memberships_unconfirmed(&d->memberships) == 0 &&
        members_was_removed(d->present, node);
}

uint64_t driver_replaces(const struct driver *d, uint64_t node)
{
    for (size_t i = 0; d->present != NULL && i < d->present->n_members; i++) {
        if (d->present->members[i]->node == node) {
            return d->present->members[i]->replaces;
        }
    }
    return 0;
}

struct payload *driver_committed_members(const struct driver *d, uint64_t *index)
{
    struct payload *payload = NULL;
    *index = memberships_committed(&d->memberships);
    if (*index > 0) {
        (void)driver_membership_payload(d, *index, &payload);
    }
    return payload;
}

/* ---- changes ---- */

/* Whether most of the next voters have answered lately. Without them nothing would ever be
 * committed again, not even the change that would correct the membership. */
static bool majority_answers(struct driver *d, const struct raft_configuration *next)
{
    uint64_t now_ms = d->hooks->now_ms(d->arg);
    unsigned voters = 0;
    unsigned answering = 0;
    for (unsigned i = 0; i < next->n; i++) {
        if (next->servers[i].role == RAFT_VOTER) {
            const struct driver_peer *peer = driver_find_peer(d, next->servers[i].id);
            voters++;
            answering += next->servers[i].id == d->options.node ||
                (peer != NULL && driver_answers(d, peer, now_ms));
        }
    }
    return answering > voters / 2;
}

int driver_check_membership(
    struct driver *d, const struct driver_entry *entries, size_t count, struct error *err)
{
    size_t memberships = 0;
    for (size_t i = 0; i < count; i++) {
        memberships += entries[i].kind == RECORD_MEMBERSHIP;
    }
    if (memberships == 0 || (d->options.guards_off & GUARD_CHANGE)) {
        return STATUS_OK;
    }
    struct raft_configuration next;
    if (count > 1 || membership_decode(payload_bytes(entries[0].payload), &next) != STATUS_OK) {
        return error_set(err, STATUS_INVALID, "a membership must be valid, and the only entry");
    }
    uint64_t committed_term = driver_term_of(d, d->raft.commit_index);
    int status = guards_change(&d->raft, &next, committed_term, err);
    if (status == STATUS_OK && !majority_answers(d, &next)) {
        status = error_set(err, STATUS_PRECONDITION,
            "too few of the voters that would remain answer: nothing could be recorded any more");
    }
    raft_configuration_close(&next);
    return status;
}

/* Appends an empty entry if the log has none of this term. A leader may change the membership only
 * after committing one, and libraft writes one only if older entries are uncommitted. */
static void begin_term(struct driver *d)
{
    if (driver_term_of(d, tail_last(&d->tail)) == d->raft.current_term) {
        return;
    }
    const struct driver_entry barrier = {
        .kind = RECORD_BARRIER, .payload = payload_create(NULL, 0)};
    uint64_t index;
    if (barrier.payload != NULL) {
        (void)driver_submit(d, &barrier, 1, &index); /* A failure is retried at the next change. */
    }
    payload_unref(barrier.payload);
}

static int submit(struct driver *d, struct payload *payload, uint64_t *index, struct error *err)
{
    const struct driver_entry entry = {.kind = RECORD_MEMBERSHIP, .payload = payload};
    int status = driver_check_membership(d, &entry, 1, err);
    if (status != STATUS_OK) {
        return status;
    }
    status = driver_submit(d, &entry, 1, index);
    return status == STATUS_OK ? STATUS_OK : error_set(err, status, "%s", status_text(status));
}

/* A leader hands over before it is removed. Otherwise it would step down, and the cluster would
 * have no leader until the next election. */
static int part_with_leadership(struct driver *d, struct error *err)
{
    driver_transfer(d, 0);
    return error_set(err, STATUS_NOT_LEADER,
        "%" PRIx64
        " is the leader, and must transfer the leadership before it is removed: try again",
        d->options.node);
}

int driver_change(
    struct driver *d, const struct members_change *change, uint64_t *index, struct error *err)
{
    if (!driver_status(d).accepts) {
        return error_set(err, STATUS_NOT_LEADER, "%s", status_text(STATUS_NOT_LEADER));
    }
    begin_term(d);
    struct payload *present = d->failed ? NULL : read_newest(d);
    if (present == NULL) {
        return error_set(err, STATUS_INTERNAL, "the membership cannot be read");
    }
    uint8_t *data = NULL;
    size_t size;
    int status = members_next(payload_bytes(present), change, &data, &size, err);
    payload_unref(present);
    if (status == STATUS_OK && change->kind == MEMBERS_REMOVE && change->node == d->options.node) {
        status = part_with_leadership(d, err);
    }
    if (status == STATUS_OK) {
        struct payload *payload = payload_create(data, size);
        status = payload != NULL ? submit(d, payload, index, err) : error_no_memory(err);
        payload_unref(payload);
    }
    free(data);
    return status;
}

/* ---- what the leader does by itself ---- */

/* Whether the node answers, and has all entries that the leader had a second ago. It will then soon
 * have the rest, and the others need not wait for it. */
static bool keeps_up(void *arg, uint64_t node)
{
    struct driver *d = arg;
    const struct driver_peer *peer = driver_find_peer(d, node);
    raft_index match;
    return peer != NULL && driver_answers(d, peer, d->hooks->now_ms(d->arg)) &&
        raft_match_index(&d->raft, node, &match) == 0 && match >= d->lately.index;
}

void driver_pursue_members(struct driver *d)
{
    uint64_t now_ms = d->hooks->now_ms(d->arg);
    struct members_change change;
    if (!driver_status(d).accepts || d->present == NULL) {
        return;
    }
    if (now_ms - d->lately.ms >= DRIVER_LATELY_MS) {
        d->lately.ms = now_ms;
        d->lately.index = tail_last(&d->tail);
    }
    if (d->raft.configuration_uncommitted_index != 0 || now_ms < d->members_retry_ms ||
        !members_due(d->present, keeps_up, d, &change)) {
        return;
    }
    char who[HEX_ID_SIZE + sizeof "node "];
    (void)snprintf(who, sizeof who, "node %" PRIx64, d->options.node);
    change.who = who;
    change.why = change.kind == MEMBERS_PROMOTE ? "it has caught up" : "its successor votes";
    uint64_t index;
    if (driver_change(d, &change, &index, NULL) == STATUS_NOT_LEADER) {
        /* Writes wait while this leader hands over, so do not try it all the time. */
        d->members_retry_ms = now_ms + 5 * (uint64_t)d->options.election_timeout_ms;
    }
}
