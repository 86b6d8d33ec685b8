/* Passes a client's write to the leader. */
#include "node/peers/peers_private.h"
#include "proto/codec/guard.h"
#include "rpc/status_details.h"

#include <stdlib.h>
#include <string.h>

struct forward {
    LIST_ENTRY(forward) waiting;
    struct rpc_stream *stream; /* NULL: the call was cancelled. */
    peers_forwarded_cb done;
    void *arg;
    uint8_t *response; /* The encoded answer; NULL: none has come. */
    size_t size;
};

static void on_message(
    struct rpc_stream *stream, const ProtobufCMessage *message, struct bytes encoded)
{
    (void)message;
    struct forward *forward = rpc_stream_user(stream);
    free(forward->response);
    forward->response = malloc(encoded.size + 1);
    if (forward->response != NULL && encoded.size > 0) {
        memcpy(forward->response, encoded.data, encoded.size);
    }
    forward->size = encoded.size;
}

static const Zhurnal__V1__AppendResponse *decode(const struct forward *forward, struct arena *arena)
{
    if (forward->response == NULL) {
        return NULL;
    }
    const Zhurnal__Peer__V1__ForwardResponse *response =
        (const void *)guard_decode(&zhurnal__peer__v1__forward_response__descriptor,
            bytes_of(forward->response, forward->size), arena, NULL);
    return response == NULL ? NULL : response->response;
}

/* The write was sent and no answer came. A timeout on the leader's side counts too, because the
 * leader measures the same time and may report it first. */
static bool is_unknown(const struct rpc_result *result)
{
    return !result->not_sent &&
        (!result->answered || result->code == GRPC_CANCELLED ||
            result->code == GRPC_DEADLINE_EXCEEDED);
}

/* Whether the leader refuses this node as a removed member, and not the client (see
 * node/peers/incoming.c). An older leader sends no details. */
static bool is_expelled(const struct rpc_result *result)
{
    return result->code == GRPC_PERMISSION_DENIED &&
        (result->details.size == 0 || status_details_has(result->details, PEERS_REMOVED) ||
            status_details_has(result->details, PEERS_EPOCH));
}

static void on_status(struct rpc_stream *stream, const struct rpc_result *result)
{
    struct forward *forward = rpc_stream_user(stream);
    struct rpc_result final = *result;
    const Zhurnal__V1__AppendResponse *response = NULL;
    struct arena arena;
    LIST_REMOVE(forward, waiting);
    arena_init(&arena, guard_arena_limit(RPC_REPLY_MAX));
    if (final.code == GRPC_OK) {
        response = decode(forward, &arena);
    }
    if (final.code == GRPC_OK && response == NULL) {
        final.code = GRPC_UNAVAILABLE;
        final.sentence = "the leader's answer cannot be decoded: send again with the same id";
    } else if (is_unknown(&final)) {
        final.code = GRPC_UNAVAILABLE;
        final.sentence = status_text(STATUS_OUTCOME_UNKNOWN);
    } else if (is_expelled(&final)) {
        final.code = GRPC_UNAVAILABLE;
        final.sentence = "nothing was recorded, because this node is not a member of the cluster "
                         "any more: use another node";
    }
    forward->done(forward->arg, &final, response);
    arena_reset(&arena);
    free(forward->response);
    free(forward);
}

/* A connection stays open when a process hangs, while the others elect a new leader. On fast links
 * a busy leader may be silent just as long, so this node waits until another one leads. */
static bool is_silent(const struct link *link, uint64_t leader)
{
    const struct peers *peers = link->peers;
    return (peers->options.slow_links || (leader != 0 && leader != link->node)) &&
        uv_now(peers->loop) - link->heard_ms > peers->timers->election_ms;
}

void forward_tick(struct link *link, uint64_t leader, bool is_dead)
{
    if (!is_dead && !is_silent(link, leader)) {
        return;
    }
    struct forward *forward;
    LIST_FOREACH(forward, &link->forwards, waiting)
    {
        if (forward->stream != NULL) {
            rpc_stream_cancel(forward->stream);
            forward->stream = NULL;
        }
    }
}

int peers_forward(struct peers *peers, uint64_t node,
    const Zhurnal__Peer__V1__ForwardRequest *request, uint64_t timeout_ms, peers_forwarded_cb done,
    void *arg)
{
    struct link *link = peers_find(peers, node);
    if (link == NULL || peers->stopping || is_silent(link, node)) {
        return STATUS_UNAVAILABLE;
    }
    struct forward *forward = calloc(1, sizeof *forward);
    struct rpc_channel *channel = link_bulk(link);
    if (forward == NULL || channel == NULL) {
        free(forward);
        return STATUS_NO_MEMORY;
    }
    forward->done = done;
    forward->arg = arg;
    const struct rpc_stream_options options = {.path = "/zhurnal.peer.v1.PeerService/Forward",
        .timeout_ms = timeout_ms,
        .on_message = on_message,
        .on_status = on_status,
        .user = forward};
    forward->stream = rpc_unary_start(channel, &options, &request->base);
    if (forward->stream == NULL) {
        free(forward);
        return STATUS_NO_MEMORY;
    }
    LIST_INSERT_HEAD(&link->forwards, forward, waiting);
    return STATUS_OK;
}
