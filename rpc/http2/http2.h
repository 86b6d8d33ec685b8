/* One HTTP/2 connection (RFC 9113, by nghttp2), of a server or a client, over TCP with or without
 * TLS. It carries headers, bodies and trailers of streams, and knows only one sentence about gRPC.
 *
 * Sending: everything queued in one turn of the loop is sent together, from an idle handle that is
 * active only when there is something to send. Each stream has a queue for its body; nghttp2 takes
 * data from it as the peer's windows allow. At most about 64 KiB are with the kernel at a time, so
 * a slow socket cannot use up memory.
 *
 * Receiving: the window of the connection is reopened at once, the window of a stream only when its
 * data was consumed. A slow call therefore slows only its own peer.
 *
 * Events are called from the loop, never inside a function of this header, so an event may call any
 * function. A stream is freed after on_closed, a connection after on_ended.
 *
 * Limits for every peer: concurrent streams, size of headers, resets it sends (nghttp2,
 * CVE-2023-44487) and resets it provokes (CVE-2025-8671), silence, and time for the handshake.
 *
 * Threads: the loop's. TLS handshakes run on threads of their own. */
#ifndef RPC_HTTP2_HTTP2_H
#define RPC_HTTP2_HTTP2_H

#include "base/bytes.h"
#include "base/status.h"
#include "rpc/liveness.h"

#include <nghttp2/nghttp2.h>
#include <uv.h>

#include <sys/queue.h>

struct http2_connection;
struct http2_stream;
struct identity;
struct tls_context;

enum {
    HTTP2_QUEUE_HIGH = 128 << 10, /* A stream is not writable when its queue reaches this size. */
    HTTP2_QUEUE_LOW = 64 << 10,   /* It is writable again when the queue is below this size. */
    HTTP2_HEADERS_MAX = 16 << 10, /* All headers of one stream. */
    /* A server reads headers up to this size, so that it can say what is wrong. */
    HTTP2_HEADERS_READ_MAX = 4 * HTTP2_HEADERS_MAX,
    HTTP2_TRAILERS_MAX = 4,
    HTTP2_PEER_SIZE = 64,
    HTTP2_WHY_SIZE = 256,
    HTTP2_READING_MS = 10, /* The time for reading one caller's data in one turn of the loop. */
    HTTP2_ROUND_TRIPS = 8, /* Round trips that are timed at first. Then one is timed a minute. */
};

/* The server's answer to a caller with a valid certificate that does not speak gRPC. The text is
 * also put into JSON, so it must have no quotes. */
#define HTTP2_ONLY_GRPC                                                                  \
    "This is a node of zhurnal. It speaks only gRPC over HTTP/2: use grpcurl, buf curl " \
    "--protocol "                                                                        \
    "grpc, or a gRPC library. For JSON over HTTP, call the portal: see docs/api/portal-http.md."

/* An error code beside those of RFC 9113 §7: the connection was lost. */
#define HTTP2_CONNECTION_LOST UINT32_MAX

struct http2_events {
    /* TLS is established and the peer has sent its SETTINGS. */
    void (*on_ready)(struct http2_connection *connection);
    /* Optional. The peer sent GOAWAY: it accepts no new streams on this connection; open ones
     * continue. */
    void (*on_goaway)(struct http2_connection *connection);
    /* A server has a new stream; headers follow. Return its user pointer, or NULL to refuse it. */
    void *(*on_stream)(struct http2_connection *connection, struct http2_stream *stream);
    void (*on_header)(void *user, struct bytes name, struct bytes value);
    /* All headers of the request or the response have arrived. Not called for 1xx responses and
     * trailers. complete is false if a server has dropped some above HTTP2_HEADERS_MAX. */
    void (*on_headers_end)(void *user, bool complete);
    /* Body data has arrived. Call http2_stream_consume() when it is processed, now or later. */
    void (*on_data)(void *user, struct bytes data);
    /* The peer has sent everything. */
    void (*on_remote_end)(void *user);
    void (*on_writable)(void *user);
    /* Only on a server: the peer has taken nothing of the stream's queue for unread_ms. The stream
     * should be abandoned. */
    void (*on_unread)(void *user);
    /* The last event of a stream. error is a code of RFC 9113 §7; 0 means a normal end. */
    void (*on_closed)(void *user, uint32_t error);
    /* Optional. The memory of a stream's queue has changed its size. */
    void (*on_memory)(struct http2_connection *connection, size_t before, size_t after);
    /* The last event of a connection. */
    void (*on_ended)(struct http2_connection *connection, const char *why);
};

/* The handshakes of a server's connections. Private; zeroed at first. */
struct http2_handshakes {
    unsigned running; /* How many threads are computing a part of a handshake. */
    LIST_HEAD(http2_shaking, http2_connection) waiting;
};

/* How long a server has worked on what one caller's connections sent, in one turn of the loop.
 * After HTTP2_READING_MS they are read again in the next turn. Private; zeroed at first. */
struct http2_reading {
    uint64_t loop_ms, spent_ns;
};

struct http2_options {
    bool server;
    bool measures_round_trip;
    const struct http2_events *events;
    struct tls_context *tls; /* NULL: no TLS. Used only while the connection is created. */
    uint64_t expect_node;    /* Client only: the node that must answer. */
    struct http2_handshakes *handshakes; /* Server only: shared by its connections. */
    uint32_t streams_max;                /* Server only: maximum number of open streams. */
    unsigned keepalive_ms, keepalive_timeout_ms, handshake_timeout_ms; /* None may be 0. */
    unsigned unread_ms; /* Server only: how long a peer may read nothing before on_unread. */
};

/* ---- Connections ---- */

/* These return NULL and set err if the connection cannot start. on_ended is then not called. */
struct http2_connection *http2_accept(
    uv_stream_t *listener, const struct http2_options *options, void *user, struct error *err);
struct http2_connection *http2_connect(uv_loop_t *loop, const struct sockaddr *address,
    const struct http2_options *options, void *user, struct error *err);

void *http2_connection_user(const struct http2_connection *connection);
const char *http2_connection_peer(const struct http2_connection *connection);
/* NULL without TLS and before the handshake is complete. */
const struct identity *http2_connection_identity(const struct http2_connection *connection);
/* The peer's certificate as DER. Empty where there is no identity. */
struct bytes http2_connection_certificate(const struct http2_connection *connection);
/* The peer's identity if it was refused only for an expired certificate, or NULL. For on_ended. */
const struct identity *http2_connection_expired(const struct http2_connection *connection);
/* Whether the connection ended because one side refused the other's certificate. */
bool http2_connection_untrusted(const struct http2_connection *connection);

/* The time in uv_now() when data last arrived, or when the connection was created. */
uint64_t http2_connection_heard_ms(const struct http2_connection *connection);
/* Returns the shortest of the last HTTP2_ROUND_TRIPS round trips, or 0 if fewer are measured. */
uint64_t http2_connection_round_trip_us(const struct http2_connection *connection);
/* Returns the signs that the peer's machine is alive, then sends a ping. All 0 if not open. */
struct rpc_liveness http2_connection_probe(struct http2_connection *connection);
/* Whether the peer has closed without sending a byte, as a monitor or a load balancer does to see
 * whether the port is open. */
bool http2_connection_was_probe(const struct http2_connection *connection);

/* Sends now what would be sent in the next turn of the loop. Never call it from an event. */
void http2_connection_flush(struct http2_connection *connection);

/* Ends the connection when all open streams have finished, but after grace_ms at the latest. A
 * server sends GOAWAY twice, so that requests on their way are not lost. */
void http2_connection_drain(struct http2_connection *connection, unsigned grace_ms);

/* Ends the connection in the next turn of the loop. Open streams are lost. */
void http2_connection_close(struct http2_connection *connection, const char *why);

/* For on_ready of a server: makes the connection share a reading time limit with the caller's other
 * connections. `reading` must exist until on_ended. */
void http2_connection_share(struct http2_connection *connection, struct http2_reading *reading);

/* For on_ready of a server: tells the peer that its certificate is revoked, and ends the
 * connection. Nothing that the peer has sent is read. */
void http2_connection_refuse(struct http2_connection *connection, const char *why);

/* ---- Streams ---- */

static inline nghttp2_nv http2_header(const char *name, const char *value)
{
    return (nghttp2_nv){.name = (uint8_t *)name,
        .namelen = strlen(name),
        .value = (uint8_t *)value,
        .valuelen = strlen(value)};
}

/* Creates a client's stream, which can be written to before it is opened. NULL without memory. */
struct http2_stream *http2_stream_create(void *user);
/* Only for a stream that was never opened. NULL is allowed. */
void http2_stream_destroy(struct http2_stream *stream);
/* Sends the request headers. Returns STATUS_UNAVAILABLE if the connection takes no streams; the
 * stream is then unchanged. */
int http2_stream_open(struct http2_stream *stream, struct http2_connection *connection,
    const nghttp2_nv *headers, size_t count);
/* Whether the request headers were passed to the connection. */
bool http2_stream_was_sent(const struct http2_stream *stream);

/* Sends a server's response headers. end: there is no body. */
int http2_stream_respond(
    struct http2_stream *stream, const nghttp2_nv *headers, size_t count, bool end);

/* Returns room for size bytes at the end of the body, or NULL without memory. Write there, then
 * call http2_stream_commit(). */
uint8_t *http2_stream_reserve(struct http2_stream *stream, size_t size);
void http2_stream_commit(struct http2_stream *stream, size_t size);
bool http2_stream_writable(const struct http2_stream *stream);
size_t http2_stream_unsent(const struct http2_stream *stream);

/* Ends the body, with up to HTTP2_TRAILERS_MAX trailers. */
int http2_stream_finish(struct http2_stream *stream, const nghttp2_nv *trailers, size_t count);

/* Resets the stream. It gets no more events. */
void http2_stream_abandon(struct http2_stream *stream, uint32_t error);

/* Reopens the peer's window by size bytes that on_data has delivered. */
void http2_stream_consume(struct http2_stream *stream, size_t size);

#endif
