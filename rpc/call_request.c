/* The request side of a call: headers, then messages for the handler. */
#include "base/bytes.h"
#include "base/numbers.h"
#include "proto/codec/guard.h"
#include "rpc/call_private.h"
#include "rpc/certs/copy_identity.h"
#include "rpc/certs/identity.h"
#include "rpc/metadata.h"
#include "rpc/unpack.h"

#include <assert.h>
#include <stdio.h>

static void refuse(struct rpc_call *call, enum grpc_code code, const char *sentence)
{
    rpc_call_finish(call, code, sentence, bytes_of(NULL, 0));
}

/* ---- headers ---- */

/* Accepts "application/grpc", "application/grpc+proto" and "application/grpc; …". */
static bool is_grpc_type(struct bytes value)
{
    static const char type[] = "application/grpc";
    size_t size = sizeof type - 1;
    if (value.size < size || memcmp(value.data, type, size) != 0) {
        return false;
    }
    struct bytes rest = bytes_of(value.data + size, value.size - size);
    bool proto = rest.size >= 6 && memcmp(rest.data, "+proto", 6) == 0 &&
        (rest.size == 6 || rest.data[6] == ';');
    return rest.size == 0 || rest.data[0] == ';' || proto;
}

void call_on_header(void *user, struct bytes name, struct bytes value)
{
    struct rpc_call *call = user;
    if (bytes_equal_text(name, ":path")) {
        const struct registry_entry *entry = registry_find(&call->server->registry, value);
        call->method = entry != NULL ? entry->method : NULL;
        call->context = entry != NULL ? entry->context : NULL;
    } else if (bytes_equal_text(name, ":method")) {
        call->is_post = bytes_equal_text(value, "POST");
        call->is_head = bytes_equal_text(value, "HEAD");
    } else if (bytes_equal_text(name, "content-type")) {
        call->is_grpc = is_grpc_type(value);
    } else if (bytes_equal_text(name, "grpc-encoding")) {
        call->is_gzip = bytes_equal_text(value, "gzip");
    } else if (bytes_equal_text(name, "grpc-timeout")) {
        call->bad_timeout = !metadata_timeout_decode(value, &call->timeout_ms);
    } else if (bytes_equal_text(name, METADATA_MAX_AGE)) {
        bool is_second = call->max_age_ms != RPC_AGE_UNKNOWN;
        call->bad_max_age |= is_second || !metadata_age_decode(value, &call->max_age_ms);
    }
}

/* The body is an error of the Connect protocol. Its clients show the message, and so does curl. */
static int send_sentence(struct http2_stream *stream)
{
    static const char body[] =
        "{\"code\": \"unimplemented\", \"message\": \"" HTTP2_ONLY_GRPC "\"}\n";
    uint8_t *room = http2_stream_reserve(stream, sizeof body - 1);
    if (room == NULL) {
        return STATUS_NO_MEMORY;
    }
    memcpy(room, body, sizeof body - 1);
    http2_stream_commit(stream, sizeof body - 1);
    return http2_stream_finish(stream, NULL, 0);
}

/* The request is not gRPC. The gRPC specification asks for an HTTP status here. */
static void refuse_http(struct rpc_call *call, const char *status)
{
    const nghttp2_nv headers[] = {
        http2_header(":status", status), http2_header("content-type", "application/json")};
    call->state = CALL_OVER;
    call->code = GRPC_UNIMPLEMENTED;
    if (http2_stream_respond(call->stream, headers, 2, call->is_head) != STATUS_OK ||
        (!call->is_head && send_sentence(call->stream) != STATUS_OK)) {
        rpc_call_abort(call);
    }
}

static bool takes_one(const struct rpc_call *call)
{
    return call->method->kind == RPC_UNARY || call->method->kind == RPC_SERVER_STREAM;
}

static bool set_deadline(struct rpc_call *call)
{
    const struct rpc_server_options *options = &call->server->options;
    uint64_t now = uv_now(call->server->loop);
    uint64_t most = call->method->time_max_ms > 0 ? call->method->time_max_ms : UINT64_MAX;
    uint64_t ms = min_u64(call->timeout_ms, most);
    call->deadline_ms = ms == UINT64_MAX ? UINT64_MAX : now + ms;
    uint64_t at_ms =
        call->receiving ? min_u64(call->deadline_ms, now + options->receive_ms) : call->deadline_ms;
    return at_ms == UINT64_MAX ||
        call_deadlines_add(&call->server->deadlines, &call->deadline, at_ms);
}

/* The request is complete. From now on only the client's deadline applies. */
static void received(struct rpc_call *call)
{
    struct call_deadlines *deadlines = &call->server->deadlines;
    call->receiving = false;
    if (call->deadline.at_ms == call->deadline_ms) {
        return;
    }
    call_deadlines_remove(deadlines, &call->deadline);
    if (call->deadline_ms != UINT64_MAX) {
        bool added = call_deadlines_add(deadlines, &call->deadline, call->deadline_ms);
        assert(added); /* call_deadlines_remove() has just freed a slot in the heap. */
        (void)added;
    }
}

/* Returns false if the request was refused. The call may then be freed. */
static bool check_headers(struct rpc_call *call, bool complete)
{
    if (!call->is_post || !call->is_grpc) {
        refuse_http(call, !complete ? "431" : call->is_post ? "415" : "405");
        return false;
    }
    call->state = CALL_OPEN;
    atomic_store(&call->is_open, true);
    if (!complete) {
        refuse(call, GRPC_RESOURCE_EXHAUSTED, "the call's metadata is larger than 16 KiB");
        return false;
    }
    if (call->method == NULL) {
        refuse(call, GRPC_UNIMPLEMENTED,
            "no such method on this server: its services are those of proto/zhurnal/v1");
        return false;
    }
    return true;
}

static bool is_open_to_copy(const char *path)
{
    static const char backups[] = "/zhurnal.v1.BackupService/";
    return strncmp(path, backups, strlen(backups)) == 0 ||
        strcmp(path, "/zhurnal.v1.ClusterService/Status") == 0 ||
        strcmp(path, "/zhurnal.v1.ClusterService/ExchangeOrders") == 0;
}

/* A witness runs outside the district. It is stopped here, before any handler, so that a new method
 * is closed to it from the start. */
static bool is_closed_to_caller(const struct rpc_call *call)
{
    const struct identity *identity = rpc_call_identity(call);
    if (identity_is_copy(identity)) {
        return !is_open_to_copy(call->method->path);
    }
    return identity != NULL && identity->kind == IDENTITY_WITNESS &&
        strcmp(call->method->path, "/zhurnal.v1.JournalService/GetProof") != 0 &&
        strcmp(call->method->path, "/zhurnal.v1.WitnessService/PutStatement") != 0;
}

static bool is_within_limits(struct rpc_call *call, const ProtobufCMessage *message,
    const struct bytes *encoded, struct error *err)
{
    const struct rpc_server_options *options = &call->server->options;
    if (!identity_is_limited(rpc_call_identity(call))) {
        return true;
    }
    error_set(
        err, STATUS_DENIED, "this server does not accept limited certificates: use another one");
    return options->check_limits != NULL &&
        options->check_limits(options->context, call, message, encoded, err) == STATUS_OK;
}

void call_on_headers_end(void *user, bool complete)
{
    struct rpc_call *call = user;
    struct error err;
    if (!check_headers(call, complete)) {
        return;
    }
    size_t most = call->method->request_max;
    most = most > 0 ? most : call->server->options.request_max;
    framing_init(&call->framing, most);
    call->framing.takes_packed = call->is_gzip;
    arena_init(&call->arena, guard_arena_limit(most));
    call->receiving = takes_one(call);
    if (is_closed_to_caller(call)) {
        refuse(call, GRPC_PERMISSION_DENIED,
            identity_is_copy(rpc_call_identity(call))
                ? "the certificate of an off-site copy fetches encrypted backups and nothing else: "
                  "use another one"
                : "the certificate of a witness reads proofs and nothing else: use another one");
    } else if (!is_within_limits(call, NULL, NULL, &err)) {
        rpc_call_fail(call, &err);
    } else if (call->bad_timeout) {
        refuse(call, GRPC_INVALID_ARGUMENT,
            "grpc-timeout is not a number of at most eight digits and a unit");
    } else if (call->bad_max_age) {
        refuse(call, GRPC_INVALID_ARGUMENT,
            METADATA_MAX_AGE " is not a number of milliseconds: send it once, with 1 to 15 digits");
    } else if (!set_deadline(call)) {
        refuse(call, GRPC_RESOURCE_EXHAUSTED, "out of memory");
    } else if (call->method->on_start != NULL) {
        call->begun = true;
        rpc_call_ref(call);
        call->method->on_start(call);
        rpc_call_unref(call);
    }
}

/* ---- messages ---- */

static void refuse_frame(struct rpc_call *call, int status)
{
    char sentence[128];
    switch (status) {
    case STATUS_TOO_LARGE:
        snprintf(sentence, sizeof sentence,
            "the message is larger than %zu bytes: send less at a time", call->framing.message_max);
        refuse(call, GRPC_RESOURCE_EXHAUSTED, sentence);
        break;
    case STATUS_UNIMPLEMENTED:
        refuse(call, GRPC_UNIMPLEMENTED,
            "the message is compressed, but not with grpc-encoding: gzip. Use gzip, or no "
            "compression");
        break;
    default:
        refuse(call, GRPC_INTERNAL, "the message's frame does not begin with 0 or 1");
        break;
    }
}

/* Replaces *encoded with the unpacked message. Returns false if the call was refused. */
static bool unpack(struct rpc_call *call, struct bytes *encoded)
{
    int status = unpack_gzip(*encoded, call->framing.message_max, &call->unpacked);
    const char *why =
        status == STATUS_OK ? call_lacks_room(call, call->unpacked.capacity) : "out of memory";
    if (why == NULL) {
        *encoded = buffer_bytes(&call->unpacked);
        call_count(call);
        return true;
    }
    buffer_deinit(&call->unpacked);
    if (status == STATUS_TOO_LARGE) {
        refuse_frame(call, status);
    } else if (status == STATUS_MALFORMED) {
        refuse(call, GRPC_INVALID_ARGUMENT,
            "the message cannot be unpacked: its gzip data is damaged or incomplete");
    } else {
        refuse(call, GRPC_RESOURCE_EXHAUSTED, why);
    }
    return false;
}

static void hand_over(struct rpc_call *call, struct bytes encoded)
{
    ProtobufCMessage *message = NULL;
    struct error err;
    if (call->framing.was_packed && !unpack(call, &encoded)) {
        return;
    }
    if (call->method->request != NULL) {
        message = guard_decode(call->method->request, encoded, &call->arena, &err);
        if (message == NULL) {
            rpc_call_fail(call, &err);
            return;
        }
    }
    call->request = takes_one(call) ? message : NULL;
    if (!is_within_limits(call, message, &encoded, &err)) {
        rpc_call_fail(call, &err);
        return;
    }
    call->begun = true;
    call->delivering = true;
    call->method->on_message(call, message, encoded);
    call->delivering = false;
}

/* The request is complete. It must be exactly one message, which lives as long as the call. */
static void deliver_one(struct rpc_call *call)
{
    struct bytes message;
    int status = framing_take(&call->framing, &message);
    received(call);
    if (status == STATUS_NOT_FOUND) {
        refuse(call, GRPC_INVALID_ARGUMENT,
            framing_held(&call->framing) == 0 ? "the call has no message: send exactly one"
                                              : "the message is cut short");
    } else if (framing_held(&call->framing) > 0) {
        refuse(call, GRPC_INVALID_ARGUMENT, "the call has several messages: send exactly one");
    } else {
        hand_over(call, message);
    }
}

/* Returns false when there is no complete message left. */
static bool deliver_next(struct rpc_call *call)
{
    struct bytes message;
    int status = framing_take(&call->framing, &message);
    if (status == STATUS_OK) {
        hand_over(call, message);
        arena_reset(&call->arena);
        buffer_deinit(&call->unpacked);
        return true;
    }
    if (status != STATUS_NOT_FOUND) {
        refuse_frame(call, status);
    } else if (call->remote_end && framing_held(&call->framing) > 0) {
        refuse(call, GRPC_INVALID_ARGUMENT, "the last message is cut short");
    } else if (call->remote_end && !call->half_closed) {
        call->half_closed = true;
        call->begun = true;
        if (call->method->on_half_close != NULL) {
            call->method->on_half_close(call);
        }
    }
    return false;
}

/* For calls that take one message: refuse a second or too large one before buffering it. */
static void check_before_buffering(struct rpc_call *call)
{
    struct bytes message;
    int status = framing_peek(&call->framing, &message);
    if (status == STATUS_OK && framing_held(&call->framing) > FRAMING_PREFIX_SIZE + message.size) {
        refuse(call, GRPC_INVALID_ARGUMENT, "the call has several messages: send exactly one");
    } else if (status != STATUS_OK && status != STATUS_NOT_FOUND) {
        refuse_frame(call, status);
    }
}

static void open_window(struct rpc_call *call)
{
    if (call->stream != NULL && call->unconsumed > 0) {
        http2_stream_consume(call->stream, call->unconsumed);
        call->unconsumed = 0;
    }
}

void call_deliver(struct rpc_call *call)
{
    if (call->delivering) {
        return;
    }
    rpc_call_ref(call);
    if (call->state == CALL_OPEN && takes_one(call)) {
        if (call->receiving) {
            check_before_buffering(call);
        }
        if (call->state == CALL_OPEN && call->remote_end && call->receiving &&
            turns_admit(&call->server->turns, call)) {
            deliver_one(call);
        }
    } else {
        while (call->state == CALL_OPEN && deliver_next(call)) {
        }
    }
    call_count(call);
    open_window(call);
    rpc_call_unref(call);
}

void call_on_data(void *user, struct bytes data)
{
    struct rpc_call *call = user;
    call->unconsumed += data.size;
    if (call->state != CALL_OPEN) {
        open_window(call);
        return;
    }
    const char *why = call_lacks_room(call, data.size);
    if (why != NULL) {
        framing_deinit(&call->framing); /* Free the memory now, so that other calls can use it. */
        call_count(call);
        refuse(call, GRPC_RESOURCE_EXHAUSTED, why);
    } else if (framing_push(&call->framing, data) != STATUS_OK) {
        refuse(call, GRPC_RESOURCE_EXHAUSTED, "out of memory");
    } else {
        call_deliver(call);
    }
}

void call_on_remote_end(void *user)
{
    struct rpc_call *call = user;
    call->remote_end = true;
    call_deliver(call);
}
