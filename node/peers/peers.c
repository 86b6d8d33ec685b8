#include "base/endpoint.h"
#include "base/wall_clock.h"
#include "node/peers/peers_private.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

/* ---- members ---- */

struct link *peers_find(const struct peers *peers, uint64_t node)
{
    for (unsigned i = 0; i < peers->count; i++) {
        if (peers->links[i]->node == node) {
            return peers->links[i];
        }
    }
    return NULL;
}

struct rpc_channel *peers_channel(struct peers *peers, uint64_t node)
{
    struct link *link = peers_find(peers, node);
    /* The second connection is opened only to a member that has accepted the first. */
    return link != NULL && !peers->stopping && link->accepted_ms != 0 ? link_bulk(link) : NULL;
}

bool peers_is_member(const struct peers *peers, uint64_t node)
{
    return peers_find(peers, node) != NULL;
}

static void add(struct peers *peers, const struct peers_member *member)
{
    struct link *link = calloc(1, sizeof *link);
    if (link == NULL || peers->count == DRIVER_MEMBERS_MAX) {
        free(link);
        return; /* The member is added at the next change of the members. */
    }
    link->peers = peers;
    link->node = member->node;
    if (strlen(member->address) >= sizeof link->address ||
        !endpoint_split(member->address, link->host, sizeof link->host, &link->port)) {
        free(link);
        return;
    }
    memcpy(link->address, member->address, strlen(member->address) + 1);
    peers->links[peers->count++] = link;
    link_open(link);
}

static void remove_at(struct peers *peers, unsigned i)
{
    struct link *link = peers->links[i];
    peers->links[i] = peers->links[--peers->count];
    pull_forget(peers, link);
    link_leave(link);
}

static bool is_named(const struct link *link, const struct peers_member *members, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (members[i].node == link->node && strcmp(members[i].address, link->address) == 0) {
            return true;
        }
    }
    return false;
}

void peers_set_members(struct peers *peers, const struct peers_member *members, size_t count)
{
    for (unsigned i = peers->count; i > 0; i--) {
        if (!is_named(peers->links[i - 1], members, count)) {
            remove_at(peers, i - 1);
        }
    }
    for (size_t i = 0; i < count; i++) {
        bool self = members[i].node == peers->options.identity.node;
        if (!self && peers_find(peers, members[i].node) == NULL) {
            add(peers, &members[i]);
        }
    }
}

/* ---- turns ---- */

void peers_turn(struct peers *peers)
{
    if (!uv_is_active((uv_handle_t *)&peers->idle)) {
        return;
    }
    uv_idle_stop(&peers->idle);
    for (unsigned i = 0; i < peers->count; i++) {
        struct link *link = peers->links[i];
        if (!link->ready) {
            continue;
        }
        link_pump(link);
        if (link->stream != NULL) {
            rpc_channel_flush(link->raft);
        }
    }
    pull_turn(peers);
    peers_end_if_idle(peers);
}

static void on_idle(uv_idle_t *idle)
{
    peers_turn(idle->data);
}

void peers_wake(struct peers *peers)
{
    if (!peers->ending) {
        uv_idle_start(&peers->idle, on_idle);
    }
}

static void on_timer(uv_timer_t *timer)
{
    struct peers *peers = timer->data;
    uint64_t leader = peers->hooks->leader == NULL ? 0 : peers->hooks->leader(peers->arg);
    for (unsigned i = 0; i < peers->count; i++) {
        link_tick(peers->links[i], leader);
    }
    pull_tick(peers);
}

void peers_ready(struct peers *peers, uint64_t node)
{
    struct link *link = peers_find(peers, node);
    if (link != NULL && !link->ready) {
        link->ready = true;
        peers_wake(peers);
    }
}

struct peers_standing peers_standing(const struct peers *peers, uint64_t node)
{
    struct peers_standing standing = {
        .heard_ms_ago = -1, .unreachable = "", .refused_by_member = "", .refused_by_node = ""};
    const struct link *link = peers_find(peers, node);
    if (link == NULL) {
        standing.unreachable = "this node does not know its address yet";
        return standing;
    }
    standing.round_trip_us = link->raft != NULL ? rpc_channel_round_trip_us(link->raft) : 0;
    if (link->heard_ms > 0) {
        standing.heard_ms_ago = (int64_t)(uv_now(peers->loop) - link->heard_ms);
    }
    if (link->accepted_ms == 0 && link->refused) {
        standing.refused_by_member = link->why;
    } else if (link->accepted_ms == 0) {
        standing.unreachable =
            link->why[0] != 0 ? link->why : "this node is still connecting to it";
    }
    if (uv_now(peers->loop) - link->incoming.refused_ms < PEERS_REFUSED_MS) {
        standing.refused_by_node = link->incoming.refusal;
    }
    return standing;
}

uint32_t peers_level_max(const struct peers *peers)
{
    uint32_t level = peers->options.level_max;
    for (unsigned i = 0; i < peers->count; i++) {
        uint32_t its = peers->links[i]->level_max;
        level = its < level ? its : level;
    }
    return level;
}

uint64_t peers_newer_epoch(const struct peers *peers)
{
    uint64_t newest = 0;
    for (unsigned i = 0; i < peers->count; i++) {
        uint64_t its = peers->links[i]->newer_epoch;
        newest = its > newest ? its : newest;
    }
    return newest;
}

void peers_set_tls(struct peers *peers, struct tls_context *tls)
{
    peers->options.tls = tls;
    for (unsigned i = 0; i < peers->count; i++) {
        link_set_tls(peers->links[i], tls);
    }
}

/* ---- beginning and end ---- */

/* Session numbers begin with the time, so they grow with each restart. If the clock was set back,
 * the others refuse the new process for as long as frames of the old one could still arrive. */
static uint64_t first_session(void)
{
    return (uint64_t)wall_clock_ms() << PEERS_SESSION_BITS;
}

struct peers *peers_create(uv_loop_t *loop, struct rpc_server *server,
    const struct peers_options *options, const struct peers_hooks *hooks, void *arg)
{
    struct peers *peers = calloc(1, sizeof *peers);
    if (peers == NULL) {
        return NULL;
    }
    peers->loop = loop;
    peers->options = *options;
    peers->timers = links_timers(options->slow_links);
    if (peers->options.pull_silence_ms == 0) {
        peers->options.pull_silence_ms = peers->timers->pull_silence_ms;
    }
    peers->hooks = hooks;
    peers->arg = arg;
    peers->session = first_session();
    random_bytes(peers->start, sizeof peers->start);
    if (rpc_server_register(server, peers_methods, peers_method_count, peers) != STATUS_OK) {
        free(peers);
        return NULL;
    }
    /* These functions cannot fail. */
    (void)uv_idle_init(loop, &peers->idle);
    (void)uv_timer_init(loop, &peers->timer);
    peers->idle.data = peers->timer.data = peers;
    peers->handles = 2;
    uv_timer_start(&peers->timer, on_timer, PEERS_TICK_MS, PEERS_TICK_MS);
    return peers;
}

static void on_handle_closed(uv_handle_t *handle)
{
    struct peers *peers = handle->data;
    if (--peers->handles > 0) {
        return;
    }
    void (*closed)(void *arg) = peers->closed;
    void *arg = peers->closed_arg;
    free(peers);
    if (closed != NULL) {
        closed(arg);
    }
}

void peers_end_if_idle(struct peers *peers)
{
    if (!peers->stopping || peers->ending || peers->parting > 0 || peers->works > 0) {
        return;
    }
    peers->ending = true;
    uv_close((uv_handle_t *)&peers->idle, on_handle_closed);
    uv_close((uv_handle_t *)&peers->timer, on_handle_closed);
}

void peers_stop(struct peers *peers, void (*closed)(void *arg), void *arg)
{
    assert(!peers->stopping);

    peers->stopping = true;
    peers->closed = closed;
    peers->closed_arg = arg;
    while (peers->count > 0) {
        remove_at(peers, peers->count - 1);
    }
    peers_wake(peers); /* closed is called from the loop, not from here. */
}
