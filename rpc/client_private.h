/* Structures that channel.c and stream.c share. */
#ifndef RPC_CLIENT_PRIVATE_H
#define RPC_CLIENT_PRIVATE_H

#include "rpc/call_deadlines.h"
#include "rpc/client.h"
#include "rpc/framing.h"
#include "rpc/http2/http2.h"

#include <sys/queue.h>

enum { CHANNEL_WHY_SIZE = 320, CHANNEL_AUTHORITY_SIZE = 280 };

/* A connection of the channel: the current one, or an old one that the server is closing and whose
 * calls still run. */
struct channel_connection {
    struct rpc_channel *channel;
    struct http2_connection *http2;
    LIST_ENTRY(channel_connection) link;
};

struct rpc_channel {
    uv_loop_t *loop;
    struct rpc_channel_options options;
    char *host;
    char authority[CHANNEL_AUTHORITY_SIZE]; /* host:port */
    enum rpc_channel_state state;
    char why[CHANNEL_WHY_SIZE];
    bool untrusted; /* The last attempt failed because of a certificate. */
    /* The state of the DNS lookup and of the attempt to connect. */
    uv_getaddrinfo_t lookup;
    bool is_resolving;
    struct addrinfo *addresses, *next_address;
    uv_timer_t timer; /* Limits an attempt, or the pause between two. */
    unsigned failures;
    unsigned refusals; /* Connections in a row that were ready, and then refused or soon closed. */
    uint64_t ready_ms; /* When the last connection became ready, by uv_now(). */
    struct channel_connection *current; /* The connection for new calls, or NULL. */
    LIST_HEAD(, channel_connection) connections;
    TAILQ_HEAD(, rpc_stream) waiting; /* Streams that wait for a connection. */
    unsigned waiting_count;
    LIST_HEAD(, rpc_stream) streams;
    TAILQ_HEAD(, rpc_stream) ended; /* Streams whose on_status is not called yet. */
    uv_timer_t teller;
    struct call_deadlines deadlines;
    unsigned handles; /* Handles that are not closed yet. */
    bool closing, parting;
    void (*closed)(void *arg);
    void *closed_arg;
};

struct rpc_stream {
    struct call_deadline deadline; /* Must be first: on_deadline() casts it to the stream. */
    struct rpc_channel *channel;
    struct http2_stream *http2; /* NULL after the HTTP/2 stream has closed. */
    struct rpc_stream_options options;
    char *path;
    bool waits; /* The stream is in channel->waiting. */
    bool ended; /* The stream is in channel->ended and its result is known. */
    bool opened;
    bool half_closed;
    bool remote_end;
    bool held;
    bool delivering;
    struct framing framing;
    size_t unconsumed;
    uint64_t heard_ms;
    /* These fields come from the response. */
    bool is_grpc, has_status, answered, has_age;
    uint64_t age_ms;
    int http_status;
    enum grpc_code code;
    bool not_sent;
    char sentence[RPC_SENTENCE_MAX];
    uint8_t *details;
    size_t details_size;
    TAILQ_ENTRY(rpc_stream) queue_link; /* The link in channel->waiting or channel->ended. */
    LIST_ENTRY(rpc_stream) link;
};

extern const struct http2_events client_events;

/* Defined in channel.c: */
void channel_on_ready(struct http2_connection *http2);
void channel_on_goaway(struct http2_connection *http2);
void channel_on_ended(struct http2_connection *http2, const char *why);
/* Ends a stream with the reason of the last failed attempt. */
void channel_fail(const struct rpc_channel *channel, struct rpc_stream *stream);

/* Defined in stream.c: */
/* Sends the request headers on the channel's open connection. */
void stream_open(struct rpc_stream *stream);
/* Sets the result and schedules on_status. Only the first result counts. */
void stream_end(
    struct rpc_stream *stream, enum grpc_code code, const char *sentence, bool not_sent);
/* Calls on_status and frees the stream. */
void stream_tell(struct rpc_stream *stream);

#endif
