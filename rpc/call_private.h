/* Structures that the files of the server share. */
#ifndef RPC_CALL_PRIVATE_H
#define RPC_CALL_PRIVATE_H

#include "base/arena.h"
#include "rpc/call.h"
#include "rpc/call_deadlines.h"
#include "rpc/caller_limits.h"
#include "rpc/framing.h"
#include "rpc/http2/http2.h"
#include "rpc/registry.h"
#include "rpc/server.h"
#include "rpc/turns.h"

#include <stdatomic.h>
#include <sys/queue.h>

/* Which limit a connection counts towards. */
enum caller_place {
    PLACE_HANDSHAKE, /* The handshake is not complete. */
    PLACE_CLIENT,
    PLACE_OPERATOR,
    PLACE_NODE,
    PLACES,
};

struct rpc_server {
    unsigned refs; /* One for the owner and one for each call. */
    uv_loop_t *loop;
    struct rpc_server_options options;
    struct registry registry;
    struct call_deadlines deadlines;
    struct listener *listeners[RPC_LISTENERS_MAX];
    size_t listener_count;
    size_t open_listeners; /* Listeners whose handles are not closed yet. */
    struct http2_handshakes handshakes;
    LIST_HEAD(, server_connection) connections;
    size_t connection_count;
    size_t places[PLACES]; /* The number of connections for each enum caller_place. */
    struct callers callers;
    struct turns turns;
    size_t call_count;
    size_t held; /* Bytes of memory that calls use, including queued answers. */
    bool stopping, stopped;
    rpc_server_stopped_cb on_stopped;
    void *on_stopped_arg;
};

enum call_state {
    CALL_HEADERS, /* The request headers are not complete. */
    CALL_OPEN,
    CALL_OVER, /* The call has ended, and on_done was called. */
};

struct rpc_call {
    /* Must be first: on_deadline() casts it to the call. Until the request has arrived, it is the
     * earlier one of deadline_ms and the limit for receiving. */
    struct call_deadline deadline;
    uint64_t deadline_ms; /* The client's deadline, or the method's limit. */
    unsigned refs;
    struct rpc_server *server;
    struct caller_limits *caller; /* NULL without TLS. */
    struct http2_connection *connection;
    struct http2_stream *stream; /* NULL after the stream has closed. It holds one reference. */
    const struct rpc_method *method;
    void *context;
    void *user;
    const ProtobufCMessage *request; /* The decoded request, kept for the hook on_answer. */
    uint64_t next_answer_ms;         /* In uv_now() time. 0: on_answer was not called yet. */
    uint64_t (*age_ms)(const struct rpc_call *call); /* NULL: the answer states no age. */
    enum call_state state;
    atomic_bool is_open; /* state == CALL_OPEN, for other threads. */
    enum grpc_code code;
    bool begun;      /* The handler was called, so on_done must be called. */
    bool responding; /* The response headers were sent. */
    bool remote_end;
    bool receiving;   /* The call takes one request, and it has not arrived yet. */
    bool is_due;      /* The call waits in caller->due. */
    bool has_turn;    /* The call's turn has come (turns.h). */
    bool half_closed; /* on_half_close was called. */
    bool delivering;  /* on_message is running. */
    /* These fields come from the request's headers. */
    bool is_post, is_head, is_grpc, is_gzip, bad_timeout, bad_max_age;
    uint64_t timeout_ms; /* From the header grpc-timeout. UINT64_MAX if there is none. */
    uint64_t max_age_ms; /* RPC_AGE_UNKNOWN if there is none. */
    struct framing framing;
    struct buffer unpacked; /* The last message, decompressed, if it came in gzip. */
    size_t unconsumed; /* Bytes received for which the stream's window has not been reopened. */
    struct arena arena;
    TAILQ_ENTRY(rpc_call) due; /* The link in the queue caller->due. */
    size_t used;    /* Memory that the handler uses for this call, as told to rpc_call_use(). */
    size_t counted; /* Bytes of this call that are counted in server->held. */
    char peer[HTTP2_PEER_SIZE];
};

/* Defined in server.c. Dropping the last reference frees the server. */
void server_unref(struct rpc_server *server);
/* Updates the memory counted for `caller` when an allocation changes its size. */
void server_count(
    struct rpc_server *server, struct caller_limits *caller, size_t before, size_t after);
/* Returns false for clients, and for a node that is not a member. */
bool server_is_member(const struct rpc_server *server, const struct identity *identity);
/* Logs that a caller has reached a limit, unless that was logged for it within the last minute. */
void server_report(struct rpc_server *server, struct caller_limits *caller,
    const struct http2_connection *connection, const char *why);

/* Returns NULL without memory. */
struct rpc_call *call_create(struct rpc_server *server, struct caller_limits *caller,
    struct http2_connection *connection, struct http2_stream *stream);

/* HTTP/2 events of a stream. */
void call_on_header(void *user, struct bytes name, struct bytes value);
void call_on_headers_end(void *user, bool complete);
void call_on_data(void *user, struct bytes data);
void call_on_remote_end(void *user);
void call_on_writable(void *user);
void call_on_unread(void *user);
void call_on_closed(void *user, uint32_t error);

/* Returns NULL if there are size bytes of memory left for this call. Otherwise returns a sentence,
 * and reports the caller if it has used up its own share. */
const char *call_lacks_room(const struct rpc_call *call, size_t size);
/* Updates the memory that is counted for this call. */
void call_count(struct rpc_call *call);

/* Call this when the deadline passes. The call may have ended, with an answer still unread. */
void call_expire(struct rpc_call *call);

/* Defined in call_request.c: */
/* Passes received messages to the handler. */
void call_deliver(struct rpc_call *call);

#endif
