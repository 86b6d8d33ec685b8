/* A gRPC server: listeners, their connections, and the methods that answer calls. All services use
 * the same ports.
 *
 * Every peer has limits: connections, streams of a connection, sizes of messages and headers,
 * memory, resets per second, and times for the handshake, the request and reading the answer. A
 * connection above its limits is closed; other connections do not notice.
 *
 * Each certificate may use at most a quarter of the memory for calls and of the connections. Nodes
 * and operators are not refused when clients have used up everything, nor are methods with
 * rpc_method.vital. So a cluster can be repaired while it is overloaded. A node that is not a
 * member counts as a client.
 *
 * A server ends in two steps. rpc_server_stop() lets running calls finish and reports when the last
 * connection is closed. Then call rpc_server_destroy().
 *
 * Threads: the loop's. Errors: rpc_server_listen() returns a sentence; the other functions fail
 * only without memory. */
#ifndef RPC_SERVER_H
#define RPC_SERVER_H

#include "base/status.h"
#include "rpc/call.h"

#include <uv.h>

struct rpc_server;
struct tls_context;

enum {
    RPC_REQUEST_MAX = 2 << 20,
    RPC_REPLY_MAX = (4 << 20) - 1, /* Clients accept less than 4 MiB by default. */
    RPC_HELD_MAX = 256 << 20,      /* Memory for all calls: a hundred of the largest requests. */
    RPC_CONNECTIONS_MAX = 1024,
    RPC_NODES_MAX = 64, /* Connections of nodes: 2 for each of 15 peers and their replacements. */
    RPC_OPERATORS_MAX = 16, /* Connections of operators beside those of clients. */
    RPC_STREAMS_MAX = 128,
    RPC_METHODS_MAX = 128,
    RPC_LISTENERS_MAX = 8,
};

/* A field that is 0 gets the default that its comment gives in brackets. */
struct rpc_server_options {
    struct tls_context *tls; /* Borrowed until the server is destroyed; NULL: no TLS. */
    size_t request_max;      /* Maximum size of one message from a client [RPC_REQUEST_MAX]. */
    size_t reply_max;        /* Maximum size of one message to a client [RPC_REPLY_MAX]. */
    size_t held_max;         /* Memory for the messages of all calls, in bytes [RPC_HELD_MAX]. */
    /* Connections of clients and those that are still in their handshake [RPC_CONNECTIONS_MAX]. An
     * eighth is reserved for handshakes. RPC_NODES_MAX and RPC_OPERATORS_MAX come in addition. */
    unsigned connections_max;
    unsigned streams_max;          /* Open calls on one connection [RPC_STREAMS_MAX]. */
    unsigned keepalive_ms;         /* Send a ping after a silence of this length [30 s]. */
    unsigned keepalive_timeout_ms; /* Limit for the answer to the ping [10 s]. */
    unsigned handshake_timeout_ms; /* Limit for TLS and HTTP/2 together [10 s]. */
    unsigned receive_ms;           /* Limit for receiving a call's only request [60 s]. */
    unsigned unread_ms;            /* End a call if its client reads nothing this long [30 s]. */

    /* Optional, for the log. A connection was established (why is NULL) or has ended. identity is
     * NULL without TLS and if the handshake failed. */
    void (*on_connection)(
        void *context, const char *peer, const struct identity *identity, const char *why);
    /* Optional, for the log. A caller has reached one of its limits; why is a sentence. Called at
     * most once a minute for each certificate. */
    void (*on_limit)(
        void *context, const char *peer, const struct identity *identity, const char *why);
    /* Optional, for counting. A call of this method has ended. */
    void (*on_call)(void *context, const char *path, enum grpc_code code);
    /* Optional. Called just before a call sends its first message (code is GRPC_OK), or ends with
     * `code` without one. While the call goes on sending, it is called again at most once a second.
     * request is NULL unless the call takes one request, and that was decoded. */
    void (*on_answer)(
        void *context, struct rpc_call *call, const ProtobufCMessage *request, enum grpc_code code);
    /* Optional. Says whether `node` is a member of the cluster. NULL: every node is. */
    bool (*is_member)(void *context, uint64_t node);
    /* Optional. Says whether the caller is refused, although its certificate is valid. */
    bool (*is_refused)(void *context, const struct identity *identity);
    /* Optional. Says whether a limited certificate may make this call: STATUS_OK, or the error that
     * ends it. It is asked before any handler: after the headers, where encoded is NULL, and about
     * each message, as on_message would get it. NULL: such a certificate may make no call. */
    int (*check_limits)(void *context, struct rpc_call *call, const ProtobufCMessage *message,
        const struct bytes *encoded, struct error *err);
    /* Optional. A caller with this certificate, as DER, was admitted (present), or its connection
     * has ended. The two calls come in pairs. */
    void (*on_caller)(void *context, struct bytes certificate, bool present);
    /* Optional. It is called in place of on_connection if a certificate of this cluster was refused
     * because it has expired. */
    void (*on_expired)(void *context, const char *peer, const struct identity *identity);
    void *context;
};

struct rpc_server_stats {
    size_t connections;
    size_t calls; /* Open streams. */
    size_t held;  /* Bytes that count towards held_max. */
};

/* Returns NULL without memory. loop must outlive the server. */
struct rpc_server *rpc_server_create(uv_loop_t *loop, const struct rpc_server_options *options);

/* Adds count methods. Call it before rpc_server_listen(). The table is borrowed until
 * rpc_server_destroy(); rpc_call_context() returns context. Returns STATUS_FULL above
 * RPC_METHODS_MAX and STATUS_EXISTS for a path that is registered already. */
int rpc_server_register(
    struct rpc_server *server, const struct rpc_method *methods, size_t count, void *context);

/* address is an IPv4 or IPv6 address. If *port is 0, the system chooses a port and *port is set to
 * it. May be called several times. STATUS_UNAVAILABLE: this machine does not have the address, or
 * not yet. */
int rpc_server_listen(struct rpc_server *server, const char *address, int *port, struct error *err);

/* New connections use this context, for example with a renewed certificate. Open connections keep
 * the old one. */
void rpc_server_set_tls(struct rpc_server *server, struct tls_context *tls);

/* Asks is_refused about every open connection, and ends those that it refuses by now. They send
 * nothing more, not even what is queued. */
void rpc_server_recheck(struct rpc_server *server);

void rpc_server_stats(const struct rpc_server *server, struct rpc_server_stats *stats);

typedef void (*rpc_server_stopped_cb)(void *arg);

/* Closes the listeners and tells clients to use another server (GOAWAY). Running calls may finish
 * for at most grace_ms; 0 ends them at once. Then stopped is called, never inside this function.
 * Call it once. */
void rpc_server_stop(
    struct rpc_server *server, unsigned grace_ms, rpc_server_stopped_cb stopped, void *arg);

/* Call it after stopped was called. Handlers may still refer to calls. NULL is allowed. */
void rpc_server_destroy(struct rpc_server *server);

#endif
