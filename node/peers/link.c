/* The connection that this node opens to a member: the channel, and the stream that carries the
 * hello and then Raft's frames. */
#include "base/steady_clock.h"
#include "base/trusted_time.h"
#include "node/peers/peers_private.h"
#include "node/peers/probe.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const char raft_path[] = "/zhurnal.peer.v1.PeerService/Raft";

/* ---- logging ---- */

static void tell(const struct link *link, const char *what, const char *why)
{
    const struct peers *peers = link->peers;
    char text[PEERS_WHY_SIZE + 32];
    if (peers->hooks->note != NULL) {
        snprintf(text, sizeof text, "%s%s", what, why);
        peers->hooks->note(peers->arg, link->node, text);
    }
}

static void note_reachable(struct link *link)
{
    if (!link->reachable && !link->leaving) {
        link->reachable = true;
        link->refused = false;
        link->why[0] = 0;
        tell(link, "is reachable", "");
    }
}

static void note_unreachable(struct link *link, bool refused, const char *why)
{
    bool same = !link->reachable && link->refused == refused &&
        strncmp(link->why, why, PEERS_WHY_SIZE - 1) == 0;
    if (!same && !link->leaving) {
        link->reachable = false;
        link->refused = refused;
        snprintf(link->why, sizeof link->why, "%s", why);
        tell(link, refused ? "refuses this node: " : "is not reachable: ", link->why);
    }
}

/* ---- the stream ---- */

static void emit(void *arg, struct bytes request)
{
    struct link *link = arg;
    (void)rpc_stream_send_encoded(link->stream, request);
}

void link_pump(struct link *link)
{
    struct peers *peers = link->peers;
    while (link->accepted_ms > 0 && rpc_stream_writable(link->stream)) {
        if (!peers->hooks->next_frame(peers->arg, link->node, emit, link)) {
            link->ready = false;
            return;
        }
    }
    if (link->accepted_ms == 0) {
        link->ready = false;
    }
}

static void on_writable(struct rpc_stream *stream)
{
    link_pump(rpc_stream_user(stream));
}

static void on_accepted(struct rpc_stream *stream)
{
    struct link *link = rpc_stream_user(stream);
    struct peers *peers = link->peers;
    link->accepted_ms = uv_now(peers->loop);
    peers->hooks->connected(peers->arg, link->node, true);
    link->ready = true;
    peers_wake(peers);
}

static void on_status(struct rpc_stream *stream, const struct rpc_result *result)
{
    struct link *link = rpc_stream_user(stream);
    struct peers *peers = link->peers;
    bool accepted = link->accepted_ms > 0;
    link->stream = NULL;
    link->accepted_ms = 0;
    /* The member may not have learned yet that this node is the one at its address (place.c). */
    bool early = result->answered && result->code == GRPC_UNAVAILABLE && link->refusals < 2;
    link->retry_ms =
        uv_now(peers->loop) + (early ? PEERS_TICK_MS : (uint64_t)PEERS_RETRY_MS << link->refusals);
    link->refusals += result->answered && link->refusals < PEERS_RETRY_DOUBLINGS;
    /* Note why the stream has ended. If the whole connection was lost, on_state() does that. */
    if (rpc_channel_state(link->raft) == RPC_CHANNEL_READY && !early) {
        bool refused = result->answered && result->code == GRPC_PERMISSION_DENIED;
        bool silent = result->sentence[0] == 0;
        note_unreachable(link, refused, silent ? grpc_code_name(result->code) : result->sentence);
    }
    if (accepted) {
        peers->hooks->connected(peers->arg, link->node, false);
    }
    uint64_t epoch = peers->options.identity.epoch;
    uint64_t theirs = peers_epoch_in(result->details, PEERS_EPOCH);
    link->newer_epoch = theirs > epoch ? theirs : 0;
    if (peers->hooks->removed != NULL && peers_removed_in(result->details) == epoch) {
        peers->hooks->removed(peers->arg);
    } else if (peers->hooks->replaced != NULL &&
        peers_epoch_in(result->details, PEERS_REPLACED) == epoch) {
        peers->hooks->replaced(peers->arg, link->node);
    }
}

static int send_hello(struct link *link)
{
    struct peers *peers = link->peers;
    const struct state_identity *own = &peers->options.identity;
    Zhurnal__Peer__V1__Hello hello = ZHURNAL__PEER__V1__HELLO__INIT;
    hello.cluster =
        (ProtobufCBinaryData){.data = (uint8_t *)own->cluster, .len = sizeof own->cluster};
    hello.epoch = own->epoch;
    hello.node = own->node;
    hello.directory =
        (ProtobufCBinaryData){.data = (uint8_t *)own->directory, .len = sizeof own->directory};
    hello.level_max = peers->options.level_max;
    hello.session = ++peers->session;
    hello.version = (char *)peers->options.version;
    hello.start = (ProtobufCBinaryData){.data = peers->start, .len = sizeof peers->start};
    uint8_t trusted[TRUSTED_TIME_SIZE];
    if (peers->options.trusted != NULL) {
        trusted_time_tell(peers->options.trusted, (int64_t)steady_clock_boot_ms(), trusted);
        hello.sure_time = (ProtobufCBinaryData){.data = trusted, .len = sizeof trusted};
    }
    struct payload *membership = peers->hooks->membership == NULL
        ? NULL
        : peers->hooks->membership(peers->arg, &hello.membership_index);
    if (membership != NULL) {
        hello.membership.data = membership->data;
        hello.membership.len = membership->size;
    }
    Zhurnal__Peer__V1__RaftRequest request = ZHURNAL__PEER__V1__RAFT_REQUEST__INIT;
    request.message_case = ZHURNAL__PEER__V1__RAFT_REQUEST__MESSAGE_HELLO;
    request.hello = &hello;
    int status = rpc_stream_send(link->stream, &request.base);
    payload_unref(membership);
    return status;
}

static void start_stream(struct link *link)
{
    const struct rpc_stream_options options = {.path = raft_path,
        .on_taken_up = on_accepted,
        .on_writable = on_writable,
        .on_status = on_status,
        .user = link};
    link->stream = rpc_stream_start(link->raft, &options);
    if (link->stream != NULL) {
        (void)send_hello(link); /* If this fails, the stream ends by itself. */
    }
}

/* ---- the channels ---- */

/* Detects a member's dead process, which closes both connections in any order. When both are
 * closed, the member is dialled at once. If that fails in any way, the member is reported as gone:
 * a proxy refuses by closing a connection that it has accepted. */
static void check_if_gone(struct link *link, bool has_dialled)
{
    struct peers *peers = link->peers;
    if (link->incoming.call != NULL || rpc_channel_untrusted(link->raft)) {
        return;
    }
    if (has_dialled && peers->hooks->gone != NULL) {
        peers->hooks->gone(
            peers->arg, link->node, "has closed its connection and refuses a new one");
    } else if (!has_dialled && link->incoming.ended_ms > link->hurried_ms) {
        link->hurried_ms = link->incoming.ended_ms;
        rpc_channel_hurry(link->raft);
    }
}

static void on_state(struct rpc_channel *channel, enum rpc_channel_state state, const char *why)
{
    struct link *link = rpc_channel_user(channel);
    if (state == RPC_CHANNEL_READY) {
        place_ask(link);
    } else {
        place_forget(link);
    }
    if (state == RPC_CHANNEL_READY && link->stream == NULL && !link->leaving) {
        start_stream(link);
    } else if (state == RPC_CHANNEL_WAITING) {
        link->newer_epoch = 0;
        note_unreachable(link, false, why);
        check_if_gone(link, link->dials);
        incoming_resume(link);
    }
    link->dials = state == RPC_CHANNEL_CONNECTING;
}

static struct rpc_channel *open_channel(struct link *link, bool raft)
{
    /* Save traffic on the bulk connection: it is mostly idle, and its calls have time limits. */
    bool is_frugal = !raft && link->peers->options.slow_links;
    struct rpc_channel *channel;
    struct rpc_channel_options options = {.host = link->host,
        .port = link->port,
        .tls = link->peers->options.tls,
        .expect_node = link->node,
        .connect_timeout_ms = link->peers->timers->connect_ms,
        .keepalive_ms = is_frugal ? 0 : link->peers->timers->keepalive_ms,
        .keepalive_timeout_ms = link->peers->timers->keepalive_timeout_ms,
        .measures_round_trip = raft,
        .on_state = raft ? on_state : NULL,
        .user = link};
    (void)rpc_channel_open(&channel, link->peers->loop, &options, NULL);
    return channel;
}

void link_open(struct link *link)
{
    link->raft = open_channel(link, true);
}

struct rpc_channel *link_bulk(struct link *link)
{
    if (link->bulk == NULL) {
        link->bulk = open_channel(link, false);
    }
    return link->bulk;
}

/* On a slow line acknowledgements wait behind a large frame, so any byte is a sign of life. */
static bool is_overdue(const struct link *link)
{
    const struct rpc_call *call = link->incoming.call;
    uint64_t now_ms = uv_now(link->peers->loop);
    return now_ms - link->heard_ms >= PROBE_SILENCE_MS &&
        (call == NULL || now_ms - rpc_call_heard_ms(call) >= PROBE_SILENCE_MS);
}

/* Pings a silent leader, and also a former one for which forwarded writes still wait: the other
 * members may have noticed its death first. */
static bool check_if_dead(struct link *link, uint64_t leader)
{
    struct peers *peers = link->peers;
    bool is_awaited = leader == link->node || !LIST_EMPTY(&link->forwards);
    if (peers->options.slow_links || !is_awaited || !is_overdue(link)) {
        link->pings = 0;
        return false;
    }
    bool is_dead = probe_finds_dead(&link->pings, rpc_channel_probe(link->raft), PEERS_TICK_MS);
    if (is_dead && leader == link->node) {
        peers->hooks->gone(
            peers->arg, leader, "does not answer, and its machine acknowledges nothing");
    }
    return is_dead;
}

void link_tick(struct link *link, uint64_t leader)
{
    if (link->raft == NULL) {
        link_open(link);
        return;
    }
    uint64_t heard_ms = rpc_channel_heard_ms(link->raft);
    link->heard_ms = heard_ms > link->heard_ms ? heard_ms : link->heard_ms;
    uint64_t now_ms = uv_now(link->peers->loop);
    forward_tick(link, leader, check_if_dead(link, leader));
    if (rpc_channel_state(link->raft) != RPC_CHANNEL_READY) {
        return;
    }
    if (link->place.asking == NULL) {
        incoming_resume(link); /* Identify could not start for lack of memory. */
    }
    if (link->stream == NULL && now_ms >= link->retry_ms) {
        start_stream(link);
    } else if (link->accepted_ms > 0 && now_ms - link->accepted_ms >= PEERS_STEADY_MS) {
        link->refusals = 0;
        note_reachable(link);
    }
}

void link_set_tls(struct link *link, struct tls_context *tls)
{
    if (link->raft != NULL) {
        rpc_channel_set_tls(link->raft, tls);
    }
    if (link->bulk != NULL) {
        rpc_channel_set_tls(link->bulk, tls);
    }
}

/* ---- leaving ---- */

static void free_if_closed(struct link *link)
{
    if (link->leaving && link->raft == NULL && link->bulk == NULL) {
        free(link);
    }
}

static void part(struct link *link)
{
    struct peers *peers = link->peers;
    peers->parting--;
    free_if_closed(link);
    peers_end_if_idle(peers);
}

static void on_raft_closed(void *arg)
{
    struct link *link = arg;
    link->raft = NULL;
    part(link);
}

static void on_bulk_closed(void *arg)
{
    struct link *link = arg;
    link->bulk = NULL;
    part(link);
}

void link_leave(struct link *link)
{
    link->leaving = true;
    incoming_resume(link);
    if (link->incoming.call != NULL) {
        rpc_call_abort(link->incoming.call);
    }
    if (link->raft != NULL) {
        link->peers->parting++;
        rpc_channel_close(link->raft, on_raft_closed, link);
    }
    if (link->bulk != NULL) {
        link->peers->parting++;
        rpc_channel_close(link->bulk, on_bulk_closed, link);
    }
    free_if_closed(link);
}
