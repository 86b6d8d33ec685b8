/* Structures that the files of http2 share. */
#ifndef RPC_HTTP2_HTTP2_PRIVATE_H
#define RPC_HTTP2_HTTP2_PRIVATE_H

#include "base/buffer.h"
#include "rpc/http2/http2.h"
#include "rpc/tls/tls.h"

#include <sys/queue.h>

enum http2_state {
    HTTP2_CONNECTING,
    HTTP2_SHAKING,   /* The TLS handshake is in progress. */
    HTTP2_OPEN,      /* The HTTP/2 session exists. */
    HTTP2_LINGERING, /* Everything is sent; waiting for the peer to close its side. */
    HTTP2_ENDED,     /* The handles are being closed. */
};

enum http2_drain { HTTP2_NOT_DRAINING, HTTP2_DRAIN_NOTICED, HTTP2_DRAIN_FINAL };

struct http2_stream {
    struct http2_connection *connection; /* NULL before the stream is opened. */
    int32_t id;
    void *user; /* NULL after http2_stream_abandon(). */
    struct buffer queue;
    nghttp2_nv trailers[HTTP2_TRAILERS_MAX];
    size_t trailer_count;
    char *trailer_memory;
    size_t header_bytes;
    uint64_t moved_ms;  /* When data was last taken from the queue, or first put into it. */
    bool deferred;      /* nghttp2 must be told when there is more data. */
    bool finished;      /* The body is complete. */
    bool full;          /* The queue has reached its high mark, and not yet its low mark again. */
    bool drained;       /* The stream is in connection->drained. */
    bool headers_done;  /* The peer's headers have ended. */
    bool headers_cut;   /* Some of the peer's headers were dropped, because of the size limit. */
    bool informational; /* Client only: the last headers were a 1xx response. */
    bool remote_end;
    bool sent;
    LIST_ENTRY(http2_stream) link;
    TAILQ_ENTRY(http2_stream) drained_link;
};

struct http2_connection {
    uv_tcp_t tcp;
    uv_timer_t timer;
    uv_idle_t flusher;
    uv_connect_t connect;
    uv_write_t write;
    uv_shutdown_t shutdown;
    int handles; /* Handles that are not closed yet. The last one frees the memory. */

    struct http2_options options;
    struct http2_reading *reading; /* The caller's reading time so far. NULL: no limit. */
    void *user;
    enum http2_state state;
    bool silent;  /* The connection has failed to start, so on_ended must not be called. */
    bool ready;   /* on_ready was called. */
    bool writing; /* libuv is writing the data in in_flight. */
    bool doomed;  /* The connection must end as soon as no function of nghttp2 is running. */
    bool pinged;
    bool untrusted; /* One side refused the other's certificate. */
    bool waits;     /* The connection is in handshakes->waiting. */
    bool off_loop;  /* The handshake's thread is using the fields `tls`, `plain` and `shake`. */
    bool paused;    /* Reading continues in the next turn of the loop. */

    nghttp2_session *session;
    struct tls_connection *tls;
    struct buffer plain;     /* Received and decrypted data. */
    struct buffer output;    /* Frames that are not encrypted or written yet. */
    struct buffer in_flight; /* Data that libuv is writing. */
    LIST_HEAD(, http2_stream) streams;
    TAILQ_HEAD(, http2_stream) drained; /* Streams whose on_writable must be called. */

    struct {
        uv_async_t done; /* Wakes the loop after the thread's work. Closed after the handshake. */
        uv_thread_t thread;
        struct buffer input; /* Received bytes for the thread to pass to tls_feed(). */
        struct error result;
        LIST_ENTRY(http2_connection) link;
    } shake;

    enum http2_drain drain;
    uint64_t drain_at_ms; /* When the graceful shutdown goes to its next stage. */
    unsigned grace_ms;
    uint64_t began_ms, heard_ms, pinged_ms, lingered_ms;
    bool has_spoken; /* The peer has sent a byte. */
    bool was_probe;  /* The peer has closed without sending a byte. */
    /* The next three fields show whether a ping still waits behind other data on a slow line.
     * `handed` counts the bytes passed to the kernel or libuv. */
    uint64_t handed;
    uint64_t ahead; /* The value of handed when the last ping was sent. */
    uint64_t taken; /* Bytes that the peer's kernel had acknowledged at the last check. */
    uint64_t provoked_since_ms; /* Start of the second for which provoked counts. */
    unsigned provoked;

    struct {
        uint64_t us[HTTP2_ROUND_TRIPS]; /* A ring; 0 where nothing is measured yet. */
        uint64_t count;
        uint64_t sent_ns; /* 0: no ping is on its way. */
        uint64_t ended_ms;
    } trips;

    char peer[HTTP2_PEER_SIZE];
    char why[HTTP2_WHY_SIZE];
};

/* Defined in http2_session.c: */
int http2_session_start(struct http2_connection *c);
/* Processes decrypted data. It may mark the connection as doomed. */
void http2_session_feed(struct http2_connection *c, struct bytes data);

/* Defined in http2_io.c: */
void http2_io_start(struct http2_connection *c);
/* Makes the loop send the connection's queued data. */
void http2_wake(struct http2_connection *c);
void http2_doom(struct http2_connection *c, const char *why);
/* The number of sent bytes that the peer's kernel has acknowledged. */
uint64_t http2_taken(const struct http2_connection *c);
/* Continues after tls_feed() returned status: sends its answer and processes the decrypted data. */
void http2_fed(struct http2_connection *c, int status, const char *why);

/* Defined in http2_handshake.c: */
/* Prepares the connection for its handshake's thread. Returns 0 or libuv's error code. */
int http2_shake_init(struct http2_connection *c, uv_loop_t *loop);
/* Processes data of the handshake on another thread, then calls http2_fed(). */
void http2_shake(struct http2_connection *c, struct bytes received);
/* Removes the connection from the queue for handshakes. */
void http2_shake_forget(struct http2_connection *c);

/* Defined in http2_round_trip.c: */
/* Sends a ping if one is due. */
void http2_round_trip_tick(struct http2_connection *c);
void http2_round_trip_answered(struct http2_connection *c, const nghttp2_ping *ping);

/* Defined in http2.c: */
/* Ends the connection now, or after the current step of its handshake. Never call it from a
 * callback of nghttp2. */
void http2_end(struct http2_connection *c, const char *why);
/* Call this when TCP, and TLS if it is used, are established. */
void http2_established(struct http2_connection *c);
/* Call this when all data is sent. The connection then waits for the peer to close. */
void http2_linger(struct http2_connection *c);

/* Defined in http2_stream.c: */
struct http2_stream *http2_stream_attach(struct http2_connection *c, int32_t id);
void http2_stream_free(struct http2_stream *stream);

#endif
