#include "base/base64.h"
#include "rpc/call_private.h"
#include "rpc/certs/identity.h"
#include "rpc/metadata.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>

enum {
    SENTENCE_SIZE = 1536,
    DETAILS_MAX = 6 << 10,
    ANSWER_AGAIN_MS = 1000,
    VITAL_SHARE = 4, /* Calls with rpc_method.vital may use 1/4 more memory than others. */
};

#define NV(NAME, VALUE, SIZE)                \
    ((nghttp2_nv){.name = (uint8_t *)(NAME), \
        .value = (uint8_t *)(VALUE),         \
        .namelen = sizeof(NAME) - 1,         \
        .valuelen = (SIZE)})

/* ---- memory ---- */

struct rpc_call *call_create(struct rpc_server *server, struct caller_limits *caller,
    struct http2_connection *connection, struct http2_stream *stream)
{
    struct rpc_call *call = calloc(1, sizeof *call);
    if (call == NULL) {
        return NULL;
    }
    call->refs = 1;
    call->server = server;
    call->caller = caller;
    caller_limits_ref(caller);
    call->connection = connection;
    call->stream = stream;
    call->timeout_ms = UINT64_MAX;
    call->deadline_ms = UINT64_MAX;
    call->max_age_ms = RPC_AGE_UNKNOWN;
    const char *peer = http2_connection_peer(connection);
    memcpy(call->peer, peer, strnlen(peer, sizeof call->peer - 1));
    server->call_count++;
    server->refs++;
    return call;
}

/* ---- limits ---- */

static bool is_operator(const struct identity *identity)
{
    return identity != NULL && identity->kind == IDENTITY_OPERATOR;
}

const char *call_lacks_room(const struct rpc_call *call, size_t size)
{
    const struct rpc_server *server = call->server;
    size_t most = server->options.held_max;
    const struct identity *identity = rpc_call_identity(call);
    bool member = server_is_member(server, identity);
    bool vital = call->method != NULL && call->method->vital;
    size_t share = member ? most : most / CALLER_LIMITS_SHARE;
    share += vital ? share / VITAL_SHARE : 0;
    if (call->caller != NULL && call->caller->held + size > share) {
        server_report(call->server, call->caller, call->connection,
            "its calls use all the memory that one certificate may use");
        return "your certificate uses its whole share of this node's memory: read the answers, and "
               "try again";
    }
    bool first = vital || member || is_operator(identity);
    return first || server->held + size <= most
        ? NULL
        : "other calls use too much of this node's memory: try again in a while";
}

void call_count(struct rpc_call *call)
{
    size_t counted =
        call->framing.buffer.capacity + call->unpacked.capacity + call->arena.held + call->used;
    server_count(call->server, call->caller, call->counted, counted);
    call->counted = counted;
}

bool rpc_call_use(struct rpc_call *call, size_t size)
{
    if (size > call->used && call_lacks_room(call, size - call->used) != NULL) {
        return false;
    }
    call->used = size;
    call_count(call);
    return true;
}

/* ---- references ---- */

void rpc_call_ref(struct rpc_call *call)
{
    assert(call->refs > 0);
    call->refs++;
}

void rpc_call_unref(struct rpc_call *call)
{
    assert(call->refs > 0);
    if (--call->refs > 0) {
        return;
    }
    framing_deinit(&call->framing);
    buffer_deinit(&call->unpacked);
    arena_reset(&call->arena);
    server_count(call->server, call->caller, call->counted, 0);
    caller_limits_unref(call->caller);
    server_unref(call->server);
    free(call);
}

/* The stream is closed and its reference to the call is dropped. The call may be freed here. */
static void detach(struct rpc_call *call)
{
    /* The deadline also limits how long an unread answer may stay in memory, so it is removed only
     * now. */
    call_deadlines_remove(&call->server->deadlines, &call->deadline);
    call->stream = NULL;
    call->connection = NULL;
    call->server->call_count--;
    rpc_call_unref(call);
}

/* ---- the end ---- */

static void end(struct rpc_call *call, enum grpc_code code)
{
    assert(call->state != CALL_OVER);
    call->state = CALL_OVER;
    call->code = code;
    atomic_store(&call->is_open, false);
    turns_forget(&call->server->turns, call);
    const struct rpc_server_options *options = &call->server->options;
    if (call->method == NULL) {
        return; /* There is no such method, so no handler knows of the call. */
    }
    if (options->on_call != NULL) {
        options->on_call(options->context, call->method->path, code);
    }
    if (call->begun && call->method->on_done != NULL) {
        call->method->on_done(call);
    }
}

void call_on_closed(void *user, uint32_t error)
{
    (void)error;
    struct rpc_call *call = user;
    call->stream = NULL;
    if (call->state != CALL_OVER) {
        end(call, GRPC_CANCELLED);
    }
    detach(call);
}

/* Resets the stream without sending a status. */
static void break_off(struct rpc_call *call, uint32_t error, enum grpc_code code)
{
    http2_stream_abandon(call->stream, error);
    call->stream = NULL;
    if (call->state != CALL_OVER) {
        end(call, code);
    }
    detach(call);
}

void call_on_unread(void *user)
{
    struct rpc_call *call = user;
    server_report(call->server, call->caller, call->connection, "it does not read its answers");
    break_off(call, NGHTTP2_ENHANCE_YOUR_CALM, GRPC_RESOURCE_EXHAUSTED);
}

void rpc_call_abort(struct rpc_call *call)
{
    if (call->stream != NULL) {
        break_off(call, NGHTTP2_CANCEL, GRPC_CANCELLED);
    }
}

/* ---- the answer ---- */

static void tell_of_answer(struct rpc_call *call, enum grpc_code code)
{
    const struct rpc_server_options *options = &call->server->options;
    uint64_t now_ms = uv_now(call->server->loop);
    if (options->on_answer != NULL && call->method != NULL && now_ms >= call->next_answer_ms) {
        call->next_answer_ms = now_ms + ANSWER_AGAIN_MS;
        options->on_answer(options->context, call, call->request, code);
    }
}

void rpc_call_tell_of_next(struct rpc_call *call)
{
    call->next_answer_ms = 0;
}

static int respond(struct rpc_call *call, const nghttp2_nv *trailers, size_t count, bool last)
{
    enum { OWN = 3 };
    nghttp2_nv headers[OWN + HTTP2_TRAILERS_MAX] = {
        NV(":status", "200", 3),
        NV("content-type", "application/grpc", 16),
        NV("grpc-accept-encoding", "identity,gzip", 13),
    };
    for (size_t i = 0; i < count; i++) {
        headers[OWN + i] = trailers[i];
    }
    call->responding = true;
    return http2_stream_respond(call->stream, headers, OWN + count, last);
}

static int send_end(struct rpc_call *call, const nghttp2_nv *trailers, size_t count)
{
    return call->responding ? http2_stream_finish(call->stream, trailers, count)
                            : respond(call, trailers, count, true);
}

void rpc_call_finish(
    struct rpc_call *call, enum grpc_code code, const char *sentence, struct bytes details)
{
    if (call->state == CALL_OVER) {
        return;
    }
    if (call->next_answer_ms == 0) {
        tell_of_answer(call, code);
    }
    char number[4] = "0";
    char text[SENTENCE_SIZE];
    char base64[BASE64_SIZE(DETAILS_MAX)];
    char age[METADATA_AGE_SIZE];
    nghttp2_nv trailers[HTTP2_TRAILERS_MAX];
    size_t count = 0;
    size_t size = code == GRPC_OK ? 1 : (size_t)snprintf(number, sizeof number, "%d", (int)code);
    trailers[count++] = NV("grpc-status", number, size);
    if (sentence != NULL && sentence[0] != '\0') {
        size = metadata_percent_encode(sentence, text, sizeof text);
        trailers[count++] = NV("grpc-message", text, size);
    }
    if (details.size > 0 && details.size <= DETAILS_MAX) {
        size = base64_encode(details, base64);
        trailers[count++] = NV("grpc-status-details-bin", base64, size);
    }
    if (call->age_ms != NULL) {
        size = metadata_age_encode(call->age_ms(call), age);
        trailers[count++] = NV(METADATA_AGE, age, size);
    }
    if (send_end(call, trailers, count) == STATUS_OK) {
        end(call, code);
    } else { /* There is no memory for the trailers. */
        break_off(call, NGHTTP2_INTERNAL_ERROR, code);
    }
}

void rpc_call_fail(struct rpc_call *call, const struct error *err)
{
    rpc_call_finish(
        call, (enum grpc_code)status_to_grpc(err->status), err->text, bytes_of(NULL, 0));
}

/* ---- messages ---- */

/* Sends the response headers once. On failure the stream is reset. */
static int begin_answer(struct rpc_call *call)
{
    if (!call->responding && respond(call, NULL, 0, false) != STATUS_OK) {
        break_off(call, NGHTTP2_INTERNAL_ERROR, GRPC_UNAVAILABLE);
        return STATUS_NO_MEMORY;
    }
    return STATUS_OK;
}

void rpc_call_take_up(struct rpc_call *call)
{
    if (call->state == CALL_OPEN) {
        (void)begin_answer(call);
    }
}

/* The request may have been carried out: UNAVAILABLE tells the client to send it again. */
static int lack_room(struct rpc_call *call, const char *why)
{
    rpc_call_finish(call, GRPC_UNAVAILABLE, why, bytes_of(NULL, 0));
    return STATUS_NO_MEMORY;
}

/* Sets *room to where the message goes, after its prefix. On failure the call ends with a status
 * that says why. */
static int make_room(struct rpc_call *call, size_t size, uint8_t **room)
{
    if (call->state != CALL_OPEN) {
        return STATUS_CANCELLED;
    }
    if (size > call->server->options.reply_max) {
        rpc_call_finish(call, GRPC_RESOURCE_EXHAUSTED,
            "the reply would be larger than a message may be: ask for less", bytes_of(NULL, 0));
        return STATUS_TOO_LARGE;
    }
    const char *why = call_lacks_room(call, size);
    if (why != NULL) {
        return lack_room(call, why);
    }
    if (begin_answer(call) != STATUS_OK) {
        return STATUS_NO_MEMORY;
    }
    *room = http2_stream_reserve(call->stream, FRAMING_PREFIX_SIZE + size);
    if (*room == NULL) {
        return lack_room(call, "out of memory: try again in a while");
    }
    tell_of_answer(call, GRPC_OK);
    framing_prefix(*room, size);
    *room += FRAMING_PREFIX_SIZE;
    return STATUS_OK;
}

int rpc_call_send(struct rpc_call *call, const ProtobufCMessage *message)
{
    uint8_t *room;
    size_t size = protobuf_c_message_get_packed_size(message);
    int status = make_room(call, size, &room);
    if (status != STATUS_OK) {
        return status;
    }
    (void)protobuf_c_message_pack(message, room);
    http2_stream_commit(call->stream, FRAMING_PREFIX_SIZE + size);
    return STATUS_OK;
}

int rpc_call_send_encoded(struct rpc_call *call, struct bytes message)
{
    uint8_t *room;
    int status = make_room(call, message.size, &room);
    if (status != STATUS_OK) {
        return status;
    }
    if (message.size > 0) {
        memcpy(room, message.data, message.size);
    }
    http2_stream_commit(call->stream, FRAMING_PREFIX_SIZE + message.size);
    return STATUS_OK;
}

void rpc_call_reply(struct rpc_call *call, const ProtobufCMessage *message)
{
    if (rpc_call_send(call, message) == STATUS_OK) {
        rpc_call_finish(call, GRPC_OK, NULL, bytes_of(NULL, 0));
    }
}

bool rpc_call_writable(const struct rpc_call *call)
{
    return call->state == CALL_OPEN && http2_stream_writable(call->stream);
}

void call_on_writable(void *user)
{
    struct rpc_call *call = user;
    if (call->state == CALL_OPEN && call->method->on_writable != NULL) {
        rpc_call_ref(call); /* The handler may abort the call and still use it before it returns. */
        call->method->on_writable(call);
        rpc_call_unref(call);
    }
}

/* ---- deadlines ---- */

void call_expire(struct rpc_call *call)
{
    if (call->state == CALL_OPEN && http2_stream_unsent(call->stream) == 0) {
        rpc_call_finish(call, GRPC_DEADLINE_EXCEEDED,
            call->receiving
                ? "the request did not come in time: nothing was done"
                : "the deadline passed before the answer was known; the outcome is unknown",
            bytes_of(NULL, 0));
    } else {
        /* Trailers would wait behind data that the client does not read. */
        break_off(call, NGHTTP2_CANCEL, GRPC_DEADLINE_EXCEEDED);
    }
}

uint64_t rpc_call_deadline_ms(const struct rpc_call *call)
{
    return call->deadline_ms;
}

/* ---- the age of the answer ---- */

uint64_t rpc_call_max_age_ms(const struct rpc_call *call)
{
    return call->max_age_ms;
}

void rpc_call_state_age(struct rpc_call *call, uint64_t (*age_ms)(const struct rpc_call *call))
{
    call->age_ms = age_ms;
}

/* ---- accessors ---- */

void *rpc_call_context(const struct rpc_call *call)
{
    return call->context;
}

const struct rpc_method *rpc_call_method(const struct rpc_call *call)
{
    return call->method;
}

void rpc_call_set_user(struct rpc_call *call, void *user)
{
    call->user = user;
}

void *rpc_call_user(const struct rpc_call *call)
{
    return call->user;
}

bool rpc_call_is_open(const struct rpc_call *call)
{
    return atomic_load(&call->is_open);
}

enum grpc_code rpc_call_code(const struct rpc_call *call)
{
    return call->state == CALL_OVER ? call->code : GRPC_OK;
}

const struct identity *rpc_call_identity(const struct rpc_call *call)
{
    return call->connection == NULL ? NULL : http2_connection_identity(call->connection);
}

uint64_t rpc_call_heard_ms(const struct rpc_call *call)
{
    return call->connection == NULL ? 0 : http2_connection_heard_ms(call->connection);
}

const void *rpc_call_caller(const struct rpc_call *call)
{
    return call->caller;
}

const char *rpc_call_peer(const struct rpc_call *call)
{
    return call->peer;
}
