/* The connections that other nodes open: PeerService, which only nodes may call. */
#include "base/integer.h"
#include "node/peers/peers_private.h"
#include "rpc/status_details.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

static void refuse(struct rpc_call *call, enum grpc_code code, const char *sentence)
{
    rpc_call_finish(call, code, sentence, bytes_of(NULL, 0));
}

/* A node that will never take part again must not wait for the cluster, so it is told in a form
 * that it understands: PEERS_REMOVED or PEERS_REPLACED. PEERS_EPOCH tells one with old data that
 * the cluster was recovered without it. */
static void refuse_with_epoch(
    const struct peers *peers, struct rpc_call *call, const char *name, const char *sentence)
{
    uint8_t epoch[sizeof(uint64_t)];
    struct buffer details;
    put_u64_be(epoch, peers->options.identity.epoch);
    buffer_init(&details);
    int status = status_details_begin(&details, GRPC_PERMISSION_DENIED, sentence);
    if (status == STATUS_OK) {
        status = status_details_add(&details, name, bytes_of(epoch, sizeof epoch));
    }
    rpc_call_finish(call, GRPC_PERMISSION_DENIED, sentence,
        status == STATUS_OK ? buffer_bytes(&details) : bytes_of(NULL, 0));
    buffer_deinit(&details);
}

bool peers_admit(const struct peers *peers, struct rpc_call *call)
{
    const struct identity *caller = rpc_call_identity(call);
    if (caller == NULL || caller->kind != IDENTITY_NODE || peers_is_member(peers, caller->node)) {
        return true;
    }
    if (peers->hooks->was_removed != NULL && peers->hooks->was_removed(peers->arg, caller->node)) {
        refuse_with_epoch(peers, call, PEERS_REMOVED,
            "the node of this certificate was removed from the cluster");
    } else {
        refuse_with_epoch(peers, call, PEERS_EPOCH,
            "the node of this certificate is not a member of the cluster");
    }
    return false;
}

uint64_t peers_epoch_in(struct bytes details, const char *name)
{
    struct arena_start start;
    struct arena arena;
    struct bytes value;
    arena_init_in(&arena, STATUS_DETAILS_ARENA, &start);
    bool said = status_details_find(details, name, &arena, &value);
    uint64_t epoch = said && value.size == sizeof epoch ? get_u64_be(value.data) : 0;
    arena_reset(&arena);
    return epoch;
}

uint64_t peers_removed_in(struct bytes details)
{
    return peers_epoch_in(details, PEERS_REMOVED);
}

const struct identity *peers_caller(struct rpc_call *call)
{
    const struct identity *caller = rpc_call_identity(call);
    if (caller == NULL || caller->kind != IDENTITY_NODE) {
        refuse(call, GRPC_PERMISSION_DENIED,
            "only nodes may call this service: use the services of zhurnal.v1");
        return NULL;
    }
    return peers_admit(rpc_call_context(call), call) ? caller : NULL;
}

/* Refuses a caller that is not a member, before its message takes memory. */
static void on_start(struct rpc_call *call)
{
    (void)peers_caller(call);
}

/* An unknown node is reported: it may be a new member, of which this node has not heard yet. */
static void on_raft_start(struct rpc_call *call)
{
    const struct peers *peers = rpc_call_context(call);
    const struct identity *caller = rpc_call_identity(call);
    if (peers_caller(call) == NULL && caller != NULL && caller->kind == IDENTITY_NODE &&
        peers->hooks->stranger != NULL) {
        peers->hooks->stranger(peers->arg, caller->node);
    }
}

void peers_ask_anew(struct peers *peers)
{
    for (unsigned i = 0; i < peers->count; i++) {
        if (peers->links[i]->incoming.call != NULL) {
            rpc_call_abort(peers->links[i]->incoming.call);
        }
    }
}

/* ---- Raft's frames ---- */

static int check_hello(const struct peers *peers, const struct identity *caller,
    const Zhurnal__Peer__V1__Hello *hello, struct error *err)
{
    const struct state_identity *own = &peers->options.identity;
    if (caller->node != hello->node) {
        return error_set(err, STATUS_DENIED,
            "the certificate belongs to node %" PRIx64 ", but the hello names node %" PRIx64 "",
            caller->node, hello->node);
    }
    if (hello->cluster.len != UUID_SIZE ||
        memcmp(hello->cluster.data, own->cluster, UUID_SIZE) != 0) {
        return error_set(err, STATUS_DENIED, "it belongs to another cluster");
    }
    if (hello->epoch != own->epoch) {
        return error_set(err, STATUS_DENIED,
            hello->epoch < own->epoch
                ? "it still has its data from before the cluster was recovered or restored"
                : "the cluster was recovered or restored, and this node still has its old data");
    }
    if (hello->directory.len != UUID_SIZE) {
        return error_set(err, STATUS_MALFORMED, "the hello names no data directory");
    }
    /* The caller may have been removed from the cluster since the call began. */
    return peers_is_member(peers, hello->node)
        ? STATUS_OK
        : error_set(err, STATUS_DENIED, "it is not a member of the cluster");
}

/* Refuses a stream that was delayed while a newer one of the same node was open. Within one process
 * the session number proves it. A new process may have a smaller number, if its clock was set back:
 * it is refused only for as long as an old stream could still arrive. */
static int check_late(
    const struct peers *peers, const struct incoming *last, uint64_t session, struct error *err)
{
    bool same_process = session >> PEERS_SESSION_BITS == last->session >> PEERS_SESSION_BITS;
    bool recent = last->call != NULL || uv_now(peers->loop) - last->ended_ms < PEERS_LATE_MS;
    if (session > last->session || (!same_process && !recent)) {
        return STATUS_OK;
    }
    return error_set(err, STATUS_PRECONDITION, "a newer stream of this node %s",
        last->call != NULL ? "is open"
                           : "was here already. If its clock was set back, wait for a minute");
}

static void note_refusal(struct peers *peers, struct link *link, const struct error *err)
{
    struct incoming *incoming = &link->incoming;
    incoming->refused_ms = uv_now(peers->loop);
    if (err->status == STATUS_DENIED && strcmp(incoming->refusal, err->text) != 0) {
        char text[PEERS_WHY_SIZE + 16];
        snprintf(incoming->refusal, sizeof incoming->refusal, "%s", err->text);
        if (peers->hooks->note != NULL) {
            snprintf(text, sizeof text, "is refused: %s", incoming->refusal);
            peers->hooks->note(peers->arg, link->node, text);
        }
    }
}

/* The first hello after a start comes before the member's address was checked (place.c). A refusal
 * would cost the member a pause, so the hello waits. Returns false if it cannot. */
static bool hold_hello(struct peer_place *place, struct rpc_call *call, struct bytes encoded)
{
    if (encoded.size == 0 || place->call != NULL) {
        return false;
    }
    place->greeting = zhurnal__peer__v1__raft_request__unpack(NULL, encoded.size, encoded.data);
    if (place->greeting != NULL) {
        rpc_call_ref(call);
        place->call = call;
    }
    return place->call != NULL;
}

/* Checks a hello, and accepts the stream. `encoded` is empty if the hello has already waited. */
static void take_hello(struct peers *peers, struct rpc_call *call,
    const Zhurnal__Peer__V1__Hello *hello, struct bytes encoded)
{
    struct error err = {0};
    int status = check_hello(peers, rpc_call_identity(call), hello, &err);
    struct link *link = peers_find(peers, hello->node);
    if (status == STATUS_OK) {
        status = place_check(link, hello->start, rpc_call_peer(call), &err);
        if (status == STATUS_UNAVAILABLE && hold_hello(&link->place, call, encoded)) {
            return;
        }
    }
    if (status == STATUS_OK) {
        status = check_late(peers, &link->incoming, hello->session, &err);
    }
    bool replaced = false;
    if (status == STATUS_OK) {
        status = peers->hooks->hello(peers->arg, hello, &err);
        replaced = status == STATUS_DENIED;
    }
    if (status != STATUS_OK) {
        if (link != NULL) {
            note_refusal(peers, link, &err);
        }
        if (replaced) {
            refuse_with_epoch(peers, call, PEERS_REPLACED, err.text);
        } else if (status == STATUS_DENIED) {
            refuse_with_epoch(peers, call, PEERS_EPOCH, err.text);
        } else {
            rpc_call_fail(call, &err);
        }
        return;
    }
    if (link->incoming.call != NULL) {
        /* Frames that are still in the old stream must not arrive. */
        rpc_call_abort(link->incoming.call);
    }
    link->incoming = (struct incoming){.call = call, .session = hello->session};
    link->heard_ms = uv_now(peers->loop);
    link->level_max = hello->level_max;
    rpc_call_set_user(call, link);
    rpc_call_take_up(call);
    link->retry_ms = 0; /* The node may accept this node's stream now. */
    if (link->raft != NULL) {
        rpc_channel_hurry(link->raft);
    }
    if (link->bulk != NULL) {
        rpc_channel_hurry(link->bulk); /* The member may lead soon, and get forwarded writes. */
    }
}

void incoming_resume(struct link *link)
{
    struct rpc_call *call = link->place.call;
    if (call == NULL) {
        return;
    }
    link->place.call = NULL;
    if (link->leaving) {
        rpc_call_abort(call);
    } else if (rpc_call_is_open(call)) {
        take_hello(link->peers, call, link->place.greeting->hello, bytes_of(NULL, 0));
    }
    zhurnal__peer__v1__raft_request__free_unpacked(link->place.greeting, NULL);
    rpc_call_unref(call);
}

void peers_expel(struct peers *peers, uint64_t node, const char *why)
{
    struct link *link = peers_find(peers, node);
    struct error err = {0};
    if (link != NULL && link->incoming.call != NULL) {
        (void)error_set(&err, STATUS_DENIED, "%s", why);
        rpc_call_fail(link->incoming.call, &err);
    }
}

static void take_frame(
    struct peers *peers, struct rpc_call *call, const Zhurnal__Peer__V1__Frame *frame)
{
    struct error err = {0};
    struct link *link = rpc_call_user(call);
    link->heard_ms = uv_now(peers->loop);
    if (peers->hooks->receive(peers->arg, link->node, frame, &err) != STATUS_OK) {
        rpc_call_fail(call, &err);
    }
}

static bool has_held_hello(const struct peers *peers, const struct rpc_call *call)
{
    bool is_held = false;
    for (unsigned i = 0; i < peers->count; i++) {
        is_held = is_held || peers->links[i]->place.call == call;
    }
    return is_held;
}

static void on_raft(struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    struct peers *peers = rpc_call_context(call);
    const Zhurnal__Peer__V1__RaftRequest *request = (const void *)message;
    bool greeted = rpc_call_user(call) != NULL;
    switch ((int)request->message_case) {
    case ZHURNAL__PEER__V1__RAFT_REQUEST__MESSAGE_HELLO:
        if (!greeted && !has_held_hello(peers, call)) {
            take_hello(peers, call, request->hello, encoded);
            return;
        }
        break;
    case ZHURNAL__PEER__V1__RAFT_REQUEST__MESSAGE_FRAME:
        if (greeted) {
            take_frame(peers, call, request->frame);
            return;
        }
        break;
    default:
        break;
    }
    refuse(call, GRPC_INVALID_ARGUMENT, "a Raft stream must carry one hello and then frames");
}

static void on_raft_closing(struct rpc_call *call)
{
    Zhurnal__Peer__V1__RaftResponse response = ZHURNAL__PEER__V1__RAFT_RESPONSE__INIT;
    rpc_call_reply(call, &response.base);
}

static void on_raft_done(struct rpc_call *call)
{
    struct link *link = rpc_call_user(call);
    if (link != NULL && link->incoming.call == call) {
        link->incoming.call = NULL;
        link->incoming.ended_ms = uv_now(link->peers->loop);
        if (link->raft != NULL) {
            rpc_channel_hurry(link->raft); /* The process may be gone: see link.c. */
        }
    }
}

/* ---- writes that are passed on ---- */

static void on_forward(struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    (void)encoded;
    struct peers *peers = rpc_call_context(call);
    if (peers_caller(call) != NULL) {
        peers->hooks->forwarded(peers->arg, call, (const void *)message);
    }
}

const struct rpc_method peers_methods[] = {
    {.path = "/zhurnal.peer.v1.PeerService/Raft",
        .kind = RPC_CLIENT_STREAM,
        .request = &zhurnal__peer__v1__raft_request__descriptor,
        .on_start = on_raft_start,
        .on_message = on_raft,
        .on_half_close = on_raft_closing,
        .on_done = on_raft_done},
    {.path = "/zhurnal.peer.v1.PeerService/Pull",
        .kind = RPC_SERVER_STREAM,
        .request = &zhurnal__peer__v1__pull_request__descriptor,
        .on_start = on_start,
        .on_message = peers_serve_pull,
        .on_writable = peers_serve_pull_on,
        .on_done = peers_serve_pull_done},
    {.path = "/zhurnal.peer.v1.PeerService/Forward",
        .kind = RPC_UNARY,
        .request = &zhurnal__peer__v1__forward_request__descriptor,
        .on_start = on_start,
        .on_message = on_forward},
    {.path = "/zhurnal.peer.v1.PeerService/Identify",
        .kind = RPC_UNARY,
        .request = &zhurnal__peer__v1__identify_request__descriptor,
        .on_start = on_start,
        .on_message = place_serve},
};
const size_t peers_method_count = sizeof peers_methods / sizeof peers_methods[0];
