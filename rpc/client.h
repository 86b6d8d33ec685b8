/* A gRPC client: a channel to one server, and calls on it.
 *
 * A channel keeps one connection. When the connection is lost, the channel connects again after 100
 * ms, then waits twice as long after each failure, up to 5 s (± 20 %). A client's call is named
 * "stream" here, because struct rpc_call is the server's. It ends exactly once, with on_status,
 * which never runs inside rpc_stream_start(). The channel owns the stream and frees it after
 * on_status returns; do not use the pointer afterwards.
 *
 * Threads: the loop's. Errors: every failure of a call is reported by on_status. */
#ifndef RPC_CLIENT_H
#define RPC_CLIENT_H

#include "base/arena.h"
#include "base/bytes.h"
#include "base/grpc_code.h"
#include "base/status.h"
#include "rpc/call.h"

#include <protobuf-c/protobuf-c.h>
#include <uv.h>

struct identity;
struct rpc_channel;
struct rpc_stream;
struct tls_context;

/* ---- Channels ---- */

enum rpc_channel_state {
    RPC_CHANNEL_CONNECTING,
    RPC_CHANNEL_READY,
    RPC_CHANNEL_WAITING, /* A pause after a failure; then the next attempt follows. */
    RPC_CHANNEL_CLOSED,
};

/* A field that is 0 gets the default that its comment gives in brackets. */
struct rpc_channel_options {
    const char *host; /* Name or address, copied. Looked up again for every attempt. */
    int port;
    struct tls_context *tls; /* A client context, borrowed until closing. NULL: no TLS. */
    /* The node that must answer at this address; 0: any node of the cluster. */
    uint64_t expect_node;
    size_t reply_max;              /* Maximum size of one message from the server [4 MiB - 1]. */
    unsigned waiting_max;          /* Maximum number of calls that wait for a connection [256]. */
    unsigned connect_timeout_ms;   /* Limit for TCP, TLS and HTTP/2 together [5 s]. */
    unsigned keepalive_ms;         /* Send a ping after a silence of this length [30 s]. */
    unsigned keepalive_timeout_ms; /* Limit for the answer to the ping [10 s]. */
    bool measures_round_trip;      /* Set this to use rpc_channel_round_trip_us(). */
    /* Optional. The state has changed. why is a sentence if the connection or the attempt failed,
     * otherwise NULL. */
    void (*on_state)(struct rpc_channel *channel, enum rpc_channel_state state, const char *why);
    /* Optional. Says whether the server is refused although its certificate is valid, because it
     * is revoked. No call is sent to such a server. */
    bool (*is_refused)(struct rpc_channel *channel, const struct identity *server);
    void *user;
};

/* Creates a channel and starts to connect. *channel is NULL on failure: STATUS_NO_MEMORY, or
 * STATUS_INVALID for options without a usable host or port. */
int rpc_channel_open(struct rpc_channel **channel, uv_loop_t *loop,
    const struct rpc_channel_options *options, struct error *err);

/* Ends every call with GRPC_CANCELLED and closes the connection. Then frees the channel and calls
 * closed, if it is not NULL. No callback runs inside this function. After this call, use channel
 * only inside on_status of its calls. */
void rpc_channel_close(struct rpc_channel *channel, void (*closed)(void *arg), void *arg);

enum rpc_channel_state rpc_channel_state(const struct rpc_channel *channel);
uv_loop_t *rpc_channel_loop(const struct rpc_channel *channel);
void *rpc_channel_user(const struct rpc_channel *channel);
/* Whether the last attempt failed because one side refused the other's certificate. Attempts will
 * fail until one of the certificates is replaced. */
bool rpc_channel_untrusted(const struct rpc_channel *channel);
/* The time in uv_now() when data last arrived, including answers to pings; 0 if not connected. */
uint64_t rpc_channel_heard_ms(const struct rpc_channel *channel);
/* The time of a round trip to the server, without queues. 0: it is not measured yet. */
uint64_t rpc_channel_round_trip_us(const struct rpc_channel *channel);
/* Sends now what would be sent in the next turn of the loop. Never call it from a callback of a
 * channel or a call. */
void rpc_channel_flush(struct rpc_channel *channel);
/* The new context is used from the next connection on. */
void rpc_channel_set_tls(struct rpc_channel *channel, struct tls_context *tls);
/* The new timeout is used from the next connection on. */
void rpc_channel_set_connect_timeout(struct rpc_channel *channel, unsigned ms);
/* Asks is_refused again, and ends the open connections to a server that is refused by now. */
void rpc_channel_recheck(struct rpc_channel *channel);
/* Ends the pause between two attempts and connects now. */
void rpc_channel_hurry(struct rpc_channel *channel);

/* ---- Calls ---- */

struct rpc_result {
    enum grpc_code code;
    const char *sentence; /* UTF-8, never NULL. */
    struct bytes details; /* An encoded google.rpc.Status (see rpc/status_details.h), or empty. */
    /* The status was sent by the server. Otherwise the client concluded it, for example from a lost
     * connection. */
    bool answered;
    /* No handler has seen the request, so it is safe to send it again. */
    bool not_sent;
    /* The trailer zhurnal-age-ms. Without it, or if it is no number, age_ms is RPC_AGE_UNKNOWN. */
    bool has_age;
    uint64_t age_ms;
};

struct rpc_stream_options {
    /* "/package.Service/Method", copied. NULL, for rpc_unary_start() and rpc_unary_sync(): the
     * request is one of the API, and names the path and the response itself. */
    const char *path;
    const ProtobufCMessageDescriptor *response; /* NULL: messages are not decoded. */
    bool stays_encoded;  /* Do not decode replies, even if their type is known from the request. */
    uint64_t timeout_ms; /* 0 means no deadline. */
    /* true: the call waits for a connection until its deadline. false: the call ends with
     * UNAVAILABLE at once if an attempt to connect fails, or if the channel is in the pause after a
     * failure. */
    bool wait_for_ready;
    /* The oldest data that the client accepts: header zhurnal-max-age-ms, at most 15 digits. */
    bool has_max_age;
    uint64_t max_age_ms;
    /* Optional. The server has accepted the call: it has sent response headers without a status. */
    void (*on_taken_up)(struct rpc_stream *stream);
    /* Optional. One message, encoded as received and decoded (NULL if response is NULL). Both are
     * valid until this function returns. */
    void (*on_message)(
        struct rpc_stream *stream, const ProtobufCMessage *message, struct bytes encoded);
    /* Optional. rpc_stream_writable() has become true again. */
    void (*on_writable)(struct rpc_stream *stream);
    /* Called once, as the last callback. result is valid until this function returns. */
    void (*on_status)(struct rpc_stream *stream, const struct rpc_result *result);
    void *user;
};

/* Returns NULL without memory; on_status is then not called. */
struct rpc_stream *rpc_stream_start(
    struct rpc_channel *channel, const struct rpc_stream_options *options);

/* Starts a call, sends its only request and half-closes it. */
struct rpc_stream *rpc_unary_start(struct rpc_channel *channel,
    const struct rpc_stream_options *options, const ProtobufCMessage *request);
struct rpc_stream *rpc_unary_start_encoded(
    struct rpc_channel *channel, const struct rpc_stream_options *options, struct bytes request);

/* Queues a copy of one message. STATUS_CANCELLED: the call is ending and on_status will say why.
 * STATUS_NO_MEMORY: the call is ended. */
int rpc_stream_send(struct rpc_stream *stream, const ProtobufCMessage *message);
int rpc_stream_send_encoded(struct rpc_stream *stream, struct bytes message);

/* False when the queue has reached its high mark. Wait for on_writable before sending more. */
bool rpc_stream_writable(const struct rpc_stream *stream);
/* Bytes in the queue that have not been passed to the connection. */
size_t rpc_stream_unsent(const struct rpc_stream *stream);

/* Tells the server that no more messages will be sent. Call it once. */
void rpc_stream_half_close(struct rpc_stream *stream);

/* Ends the call with GRPC_CANCELLED. on_status does not run inside this function. */
void rpc_stream_cancel(struct rpc_stream *stream);

/* Stops on_message until rpc_stream_release(). The server stops sending when the stream's window is
 * used up. */
void rpc_stream_hold(struct rpc_stream *stream);
void rpc_stream_release(struct rpc_stream *stream);

/* The time in uv_now() when data of the answer last arrived, or when the call started. */
uint64_t rpc_stream_heard_ms(const struct rpc_stream *stream);

void *rpc_stream_user(const struct rpc_stream *stream);

/* ---- One call after another, for programs that have nothing else to do ---- */

enum { RPC_SENTENCE_MAX = 1024 };

struct rpc_answer {
    enum grpc_code code;
    char sentence[RPC_SENTENCE_MAX];
    bool not_sent;
    struct bytes details; /* An encoded google.rpc.Status, or empty. */
    /* The reply as received; only if code is GRPC_OK. */
    struct bytes encoded;
    /* The decoded reply; NULL if response was NULL. */
    const ProtobufCMessage *message;
    struct arena arena; /* Private. Holds the memory of the fields above. */
};

/* Runs the loop until the call has ended. Never call it from a callback. It ignores on_message,
 * on_writable, on_status and user of options. Returns answer->code. Call rpc_answer_deinit() in
 * every case. */
enum grpc_code rpc_unary_sync(struct rpc_channel *channel, const struct rpc_stream_options *options,
    const ProtobufCMessage *request, struct rpc_answer *answer);
void rpc_answer_deinit(struct rpc_answer *answer);

#endif
