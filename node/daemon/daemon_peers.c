/* Connects peers/ with the group. */
#include "base/steady_clock.h"
#include "node/daemon/daemon_private.h"
#include "node/service/append.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

static struct driver *driver_of(const struct daemon *d)
{
    return d->group == NULL ? NULL : group_driver(d->group);
}

static void on_connected(void *arg, uint64_t node, bool connected)
{
    struct daemon *d = arg;
    if (driver_of(d) != NULL) {
        driver_connected(driver_of(d), node, connected);
        d->woken = true;
    }
}

static uint64_t on_leader(void *arg)
{
    return driver_of(arg) == NULL ? 0 : driver_status(driver_of(arg)).leader;
}

static void on_gone(void *arg, uint64_t node, const char *sign)
{
    struct daemon *d = arg;
    if (on_leader(d) == node) {
        log_info("%" PRIx64 " %s: this node does not wait for it as its leader", node, sign);
        driver_gone(driver_of(d), node);
        d->woken = true;
    }
}

static bool on_next_frame(
    void *arg, uint64_t node, void (*emit)(void *arg, struct bytes request), void *emit_arg)
{
    struct daemon *d = arg;
    return driver_of(d) != NULL && driver_next_frame(driver_of(d), node, emit, emit_arg);
}

static int on_hello(void *arg, const Zhurnal__Peer__V1__Hello *hello, struct error *err)
{
    struct daemon *d = arg;
    if (hello->directory.len != UUID_SIZE) {
        return error_set(err, STATUS_MALFORMED, "the hello must name a data directory by 16 bytes");
    }
    d->woken = true;
    int status = admission_hello(&d->admission, hello->node, hello->directory.data, err);
    if (status == STATUS_OK && hello->sure_time.len == TRUSTED_TIME_SIZE) {
        trusted_time_hear(
            &d->time_file.time, (int64_t)steady_clock_boot_ms(), hello->sure_time.data);
    }
    if (status == STATUS_OK && driver_of(d) != NULL &&
        hello->membership_index > driver_status(driver_of(d)).membership_index) {
        const ProtobufCBinaryData *told = &hello->membership;
        (void)known_members_take(
            &d->known, hello->membership_index, bytes_of(told->data, told->len));
    }
    return status;
}

static struct payload *on_membership(void *arg, uint64_t *index)
{
    const struct daemon *d = arg;
    return driver_of(d) == NULL ? NULL : driver_committed_members(driver_of(d), index);
}

static bool on_was_removed(void *arg, uint64_t node)
{
    uint64_t index;
    struct payload *payload = on_membership(arg, &index);
    if (payload == NULL) {
        return false;
    }
    Zhurnal__Peer__V1__Membership *membership =
        zhurnal__peer__v1__membership__unpack(NULL, payload->size, payload->data);
    bool removed = membership != NULL && members_was_removed(membership, node);
    zhurnal__peer__v1__membership__free_unpacked(membership, NULL);
    payload_unref(payload);
    return removed;
}

static void on_removed(void *arg)
{
    struct daemon *d = arg;
    if (d->stage == DAEMON_RUNNING) {
        log_error("this node was removed from the cluster, and its id cannot be used again. Its "
                  "data is not needed any more: data=%s",
            d->store.path);
        d->denied = true;
        daemon_stop(d);
    }
}

/* Member `node` knows another data directory of this node, so this node has lost data. It stops: if
 * most nodes were emptied, they could elect a leader and begin a second journal. But once this
 * node's journal has a school too, `node` may be the wrong one, and this node keeps running. */
static void on_replaced(void *arg, uint64_t node)
{
    struct daemon *d = arg;
    if (d->stage == DAEMON_RUNNING && admission_is_journal_new(&d->admission)) {
        log_error(
            "%" PRIx64 " knows another data directory of this node. What this node had "
            "recorded is lost here, so it must not begin again: replace it (zhurnalctl member "
            "replace), or recover the cluster from a node that has its data (zhurnalctl "
            "recover)",
            node);
        d->denied = true;
        daemon_stop(d);
    }
}

/* The unknown caller may be a leader that joined while this node was off, so ask the members. */
static void on_stranger(void *arg, uint64_t node)
{
    struct daemon *d = arg;
    uint64_t now_ms = daemon_hooks.now_ms(d);
    if (driver_of(d) != NULL && driver_status(driver_of(d)).leader == 0 &&
        now_ms - d->asked_anew_ms >= DAEMON_ASK_ANEW_MS) {
        d->asked_anew_ms = now_ms;
        log_warn("%" PRIx64 " calls this node, which does not know it and has no leader. If it is "
                 "a member, name it in the configuration under [peers]",
            node);
        peers_ask_anew(d->peers);
    }
}

static int on_receive(
    void *arg, uint64_t from, const Zhurnal__Peer__V1__Frame *frame, struct error *err)
{
    struct daemon *d = arg;
    d->woken = true;
    return group_receive(d->group, from, frame, err);
}

static int on_pulled(void *arg, const struct record *records, size_t count)
{
    struct daemon *d = arg;
    return driver_pulled(driver_of(d), records, count);
}

static uint64_t on_wants_pull(void *arg)
{
    struct daemon *d = arg;
    return driver_of(d) == NULL ? 0 : driver_wants_pull(driver_of(d));
}

static void on_pull_failed(void *arg)
{
    struct daemon *d = arg;
    driver_pull_failed(driver_of(d));
    d->woken = true;
}

static void on_forwarded(
    void *arg, struct rpc_call *call, const Zhurnal__Peer__V1__ForwardRequest *request)
{
    struct daemon *d = arg;
    append_take_forwarded(&d->service, call, request);
}

static void on_note(void *arg, uint64_t node, const char *what)
{
    (void)arg;
    log_info("%" PRIx64 " %s", node, what);
}

void daemon_denied(void *arg, uint64_t node, const char *why)
{
    struct daemon *d = arg;
    log_error("%" PRIx64 " is refused from now on: %s", node, why);
    if (node != d->store.state.identity.node) {
        peers_expel(d->peers, node, why);
    } else if (d->stage == DAEMON_RUNNING) {
        d->denied = true;
        daemon_stop(d);
    }
}

const struct peers_hooks daemon_peers_hooks = {
    .connected = on_connected,
    .gone = on_gone,
    .leader = on_leader,
    .next_frame = on_next_frame,
    .hello = on_hello,
    .membership = on_membership,
    .was_removed = on_was_removed,
    .removed = on_removed,
    .replaced = on_replaced,
    .stranger = on_stranger,
    .receive = on_receive,
    .pulled = on_pulled,
    .wants_pull = on_wants_pull,
    .pull_failed = on_pull_failed,
    .forwarded = on_forwarded,
    .note = on_note,
};

/* ---- members ---- */

/* Returns the members from this node's log, or a newer list that another member has sent. A list
 * from before a recovery of the cluster is ignored. */
static unsigned newest_members(struct daemon *d, struct peers_member *members)
{
    struct driver_member own[DRIVER_MEMBERS_MAX];
    const struct known_members *known = &d->known;
    if (known->index > driver_status(driver_of(d)).membership_index &&
        known->membership->epoch == d->store.state.identity.epoch) {
        unsigned count = 0;
        for (; count < known->membership->n_members && count < DRIVER_MEMBERS_MAX; count++) {
            const Zhurnal__Peer__V1__Member *member = known->membership->members[count];
            members[count] =
                (struct peers_member){.node = member->node, .address = member->address};
        }
        return count;
    }
    known_members_forget(&d->known);
    unsigned count = driver_members(driver_of(d), own);
    for (unsigned i = 0; i < count; i++) {
        members[i] = (struct peers_member){.node = own[i].node, .address = own[i].address};
    }
    return count;
}

/* The configuration may override an address in the log: if all members move at once, the log cannot
 * change. It may also name members that joined while this node was off, for a node that knows no
 * other member to ask. Returns the new count. */
static unsigned use_configured(struct daemon *d, struct peers_member *members, unsigned count)
{
    const struct node_config *config = d->config;
    for (unsigned i = 0; i < config->peer_count; i++) {
        const struct config_peer *peer = &config->peers[i];
        unsigned at = 0;
        while (at < count && members[at].node != peer->node) {
            at++;
        }
        if (at < count) {
            members[at].address = peer->address;
        } else if (count < DRIVER_MEMBERS_MAX && !on_was_removed(d, peer->node)) {
            members[count++] = (struct peers_member){.node = peer->node, .address = peer->address};
        }
    }
    return count;
}

static bool is_told(const struct daemon *d, const struct peers_member *members, unsigned count)
{
    if (count != d->member_count) {
        return false;
    }
    for (unsigned i = 0; i < count; i++) {
        if (members[i].node != d->members[i].node ||
            strcmp(members[i].address, d->members[i].address) != 0) {
            return false;
        }
    }
    return true;
}

/* Updates the file `members`, unless the log has lost data: the file then knows more than it. */
static void note_members(struct daemon *d)
{
    const Zhurnal__Peer__V1__Membership *membership;
    uint64_t index = driver_membership(driver_of(d), &membership);
    if (index != 0 && index != d->noted_members && d->store.state.loss == STATE_WHOLE) {
        store_note_members(&d->store, membership);
        d->noted_members = index;
    }
}

static void log_loss(struct daemon *d, const struct driver_member *member)
{
    bool resyncs = member->loss != 0;
    for (unsigned i = 0; i < d->member_count; i++) {
        struct daemon_member *told = &d->members[i];
        if (told->node != member->node || told->resyncs == resyncs) {
            continue;
        }
        told->resyncs = resyncs;
        if (resyncs) {
            log_warn(
                "%" PRIx64 " has lost data and is copying it from the other members", told->node);
        } else {
            log_info("%" PRIx64 " has finished copying the data that it had lost", told->node);
        }
    }
}

static void log_losses(struct daemon *d)
{
    struct driver_member members[DRIVER_MEMBERS_MAX];
    unsigned count = driver_members(driver_of(d), members);
    for (unsigned i = 0; i < count; i++) {
        if (members[i].node != d->store.state.identity.node) {
            log_loss(d, &members[i]);
        }
    }
}

void daemon_follow_members(struct daemon *d)
{
    struct peers_member members[DRIVER_MEMBERS_MAX];
    if (d->peers == NULL || d->parted) {
        return;
    }
    note_members(d);
    log_losses(d);
    unsigned count = use_configured(d, members, newest_members(d, members));
    if (is_told(d, members, count)) {
        return;
    }
    peers_set_members(d->peers, members, count);
    d->member_count = count;
    for (unsigned i = 0; i < count; i++) {
        d->members[i].node = members[i].node;
        d->members[i].resyncs = false;
        (void)snprintf(
            d->members[i].address, sizeof d->members[i].address, "%s", members[i].address);
    }
}
