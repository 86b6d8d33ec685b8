/* Keeps out a copy of a member's data directory that was started on another machine. Certificate,
 * ids and votes of the copy are those of the member, and with two of them a term could get two
 * leaders. So each process draws a random id when it starts, and sends it in its hello. This node
 * asks the member's recorded address which process runs there. Only that one counts. */
#include "node/peers/peers_private.h"

#include <string.h>

static void on_message(
    struct rpc_stream *stream, const ProtobufCMessage *message, struct bytes encoded)
{
    (void)encoded;
    struct link *link = rpc_stream_user(stream);
    struct peer_place *place = &link->place;
    const Zhurnal__Peer__V1__IdentifyResponse *response = (const void *)message;
    if (place->asking != stream || response->start.len != UUID_SIZE) {
        return;
    }
    place->known = true;
    memcpy(place->start, response->start.data, UUID_SIZE);
    if (place->other_waits) {
        place->other_waits = false;
        place->other_is_elsewhere = memcmp(place->other, place->start, UUID_SIZE) != 0;
    }
}

static void on_status(struct rpc_stream *stream, const struct rpc_result *result)
{
    (void)result;
    struct link *link = rpc_stream_user(stream);
    if (link->place.asking == stream) {
        link->place.asking = NULL;
        incoming_resume(link);
    }
}

void place_ask(struct link *link)
{
    const struct rpc_stream_options call = {.path = "/zhurnal.peer.v1.PeerService/Identify",
        .response = &zhurnal__peer__v1__identify_response__descriptor,
        .timeout_ms = link->peers->timers->connect_ms,
        .on_message = on_message,
        .on_status = on_status};
    struct rpc_stream_options options = call;
    const Zhurnal__Peer__V1__IdentifyRequest request = ZHURNAL__PEER__V1__IDENTIFY_REQUEST__INIT;
    if (link->raft == NULL || link->place.asking != NULL) {
        return;
    }
    if (rpc_channel_state(link->raft) != RPC_CHANNEL_READY) {
        rpc_channel_hurry(link->raft);
        return;
    }
    options.user = link;
    link->place.asking = rpc_unary_start(link->raft, &options, &request.base);
}

void place_forget(struct link *link)
{
    link->place.known = false;
}

/* The address is asked again before a hello is refused for good: the member may just have been
 * restarted, and the connection to the old process not be closed yet. */
int place_check(struct link *link, ProtobufCBinaryData start, const char *caller, struct error *err)
{
    struct peer_place *place = &link->place;
    if (start.len != UUID_SIZE) {
        return STATUS_OK; /* An older version sends no id of its process. */
    }
    if (place->known && memcmp(place->start, start.data, UUID_SIZE) == 0) {
        return STATUS_OK;
    }
    bool same = memcmp(place->other, start.data, UUID_SIZE) == 0;
    if (same && place->other_is_elsewhere) {
        return error_set(err, STATUS_DENIED,
            "it runs on a copy of the data directory, at %.*s: stop the copy. The node itself runs "
            "at %s, and goes on",
            (int)(strrchr(caller, ':') - caller), caller, link->address);
    }
    memcpy(place->other, start.data, UUID_SIZE);
    place->other_waits = true;
    place->other_is_elsewhere = false;
    place_ask(link);
    return error_set(err, STATUS_UNAVAILABLE,
        "the node that was called is still checking which process runs at %s", link->address);
}

void place_serve(struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    (void)message;
    (void)encoded;
    struct peers *peers = rpc_call_context(call);
    Zhurnal__Peer__V1__IdentifyResponse response = ZHURNAL__PEER__V1__IDENTIFY_RESPONSE__INIT;
    response.start = (ProtobufCBinaryData){.data = peers->start, .len = sizeof peers->start};
    if (peers_caller(call) != NULL) {
        rpc_call_reply(call, &response.base);
    }
}
