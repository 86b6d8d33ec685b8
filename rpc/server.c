#include "rpc/server.h"

#include "rpc/call_private.h"
#include "rpc/certs/identity.h"

#include <assert.h>
#include <stdlib.h>

enum {
    BACKLOG = 128,
    KEEPALIVE_MS = 30000,
    KEEPALIVE_TIMEOUT_MS = 10000,
    HANDSHAKE_TIMEOUT_MS = 10000,
    RECEIVE_MS = 60000,
    UNREAD_MS = 30000,
    HANDSHAKES_SHARE = 8, /* 1/8 of the connections are reserved for TLS handshakes. */
    REPORT_PAUSE_MS = 60000,
};

static const char REFUSED[] = "this caller is revoked, or the configuration refuses it";

struct listener {
    uv_tcp_t tcp;
    /* Accepts and closes connections for which there is no memory. */
    uv_tcp_t refused;
    bool refusing;    /* The handle `refused` is in use. */
    unsigned handles; /* Handles that are not closed yet. */
    struct rpc_server *server;
    bool is_any_ipv4, is_any_ipv6; /* The listener's address is 0.0.0.0, or ::. */
};

struct server_connection {
    struct rpc_server *server;
    struct http2_connection *http2;
    struct caller_limits *caller; /* NULL without TLS and during the handshake. */
    enum caller_place place;
    bool leaving;                       /* The connection is being closed to make room. */
    bool present;                       /* on_caller was called for this connection. */
    LIST_ENTRY(server_connection) link; /* The newest connection is first. */
};

/* ---- connections ---- */

static void finish_stop(struct rpc_server *server);

static void tell(struct rpc_server *server, struct http2_connection *http2, const char *why)
{
    if (server->options.on_connection != NULL) {
        server->options.on_connection(server->options.context, http2_connection_peer(http2),
            http2_connection_identity(http2), why);
    }
}

bool server_is_member(const struct rpc_server *server, const struct identity *identity)
{
    const struct rpc_server_options *options = &server->options;
    return identity != NULL && identity->kind == IDENTITY_NODE &&
        (options->is_member == NULL || options->is_member(options->context, identity->node));
}

void server_report(struct rpc_server *server, struct caller_limits *caller,
    const struct http2_connection *connection, const char *why)
{
    uint64_t now = uv_now(server->loop);
    if (caller == NULL || connection == NULL || server->options.on_limit == NULL ||
        (caller->reported_ms > 0 && now - caller->reported_ms < REPORT_PAUSE_MS)) {
        return;
    }
    caller->reported_ms = now;
    server->options.on_limit(server->options.context, http2_connection_peer(connection),
        http2_connection_identity(connection), why);
}

void server_count(
    struct rpc_server *server, struct caller_limits *caller, size_t before, size_t after)
{
    assert(server->held >= before);
    server->held += after - before;
    if (caller != NULL) {
        assert(caller->held >= before);
        caller->held += after - before;
    }
}

static void leave(struct server_connection *connection, const char *why)
{
    connection->leaving = true;
    http2_connection_close(connection->http2, why);
}

/* Clients leave 1/8 of the connections, and one more, for handshakes, so that nodes can connect. */
static size_t clients_max(const struct rpc_server *server)
{
    size_t most = server->options.connections_max;
    size_t reserved = most / HANDSHAKES_SHARE + 1;
    return most > reserved ? most - reserved : 1;
}

/* A caller gets at least two connections, so it can reconnect before its old one has ended. */
static size_t connections_of_one(const struct rpc_server *server)
{
    enum { LEAST = 2 };
    size_t share = clients_max(server) / CALLER_LIMITS_SHARE;
    return share > LEAST ? share : LEAST;
}

static enum caller_place place_for(const struct rpc_server *server, const struct identity *identity)
{
    if (identity == NULL) {
        return PLACE_CLIENT;
    }
    if (server_is_member(server, identity) && server->places[PLACE_NODE] < RPC_NODES_MAX) {
        return PLACE_NODE;
    }
    bool is_operator = identity->kind == IDENTITY_OPERATOR;
    return is_operator && server->places[PLACE_OPERATOR] < RPC_OPERATORS_MAX ? PLACE_OPERATOR
                                                                             : PLACE_CLIENT;
}

static bool is_refused(const struct server_connection *connection)
{
    const struct rpc_server_options *options = &connection->server->options;
    const struct identity *identity = http2_connection_identity(connection->http2);
    return identity != NULL && options->is_refused != NULL &&
        options->is_refused(options->context, identity);
}

/* Counts a new connection against its limit. Returns NULL, or why the connection must end. */
static const char *take_place(struct server_connection *connection)
{
    struct rpc_server *server = connection->server;
    const struct identity *identity = http2_connection_identity(connection->http2);
    if (identity != NULL) {
        connection->caller = caller_limits_get(&server->callers, identity);
        if (connection->caller == NULL) {
            return "out of memory";
        }
    }
    struct caller_limits *caller = connection->caller;
    enum caller_place place = place_for(server, identity);
    if (place == PLACE_CLIENT && server->places[place] >= clients_max(server)) {
        return "too many connections";
    }
    if (place == PLACE_CLIENT && caller != NULL) {
        if (caller->connections >= connections_of_one(server)) {
            server_report(server, caller, connection->http2,
                "it has all the connections that one certificate may have");
            return "too many connections with one certificate";
        }
        caller->connections++;
    }
    server->places[connection->place]--;
    connection->place = place;
    server->places[place]++;
    if (place != PLACE_NODE && caller != NULL) {
        http2_connection_share(connection->http2, &caller->reading);
    }
    return NULL;
}

static void give_place_back(struct server_connection *connection)
{
    connection->server->places[connection->place]--;
    if (connection->caller != NULL) {
        connection->caller->connections -= connection->place == PLACE_CLIENT;
        caller_limits_unref(connection->caller);
    }
}

static void tell_of_caller(struct server_connection *connection, bool present)
{
    const struct rpc_server_options *options = &connection->server->options;
    const struct bytes certificate = http2_connection_certificate(connection->http2);
    if (options->on_caller != NULL && certificate.size > 0 && connection->present != present) {
        connection->present = present;
        options->on_caller(options->context, certificate, present);
    }
}

static void on_ready(struct http2_connection *http2)
{
    struct server_connection *connection = http2_connection_user(http2);
    if (is_refused(connection)) {
        http2_connection_refuse(http2, REFUSED);
        return;
    }
    const char *why = take_place(connection);
    if (why == NULL) {
        tell(connection->server, http2, NULL);
        tell_of_caller(connection, true);
    } else {
        leave(connection, why);
    }
}

static void on_memory(struct http2_connection *http2, size_t before, size_t after)
{
    const struct server_connection *connection = http2_connection_user(http2);
    server_count(connection->server, connection->caller, before, after);
}

static void *on_stream(struct http2_connection *http2, struct http2_stream *stream)
{
    struct server_connection *connection = http2_connection_user(http2);
    return call_create(connection->server, connection->caller, http2, stream);
}

static void on_ended(struct http2_connection *http2, const char *why)
{
    struct server_connection *connection = http2_connection_user(http2);
    struct rpc_server *server = connection->server;
    const struct identity *expired = http2_connection_expired(http2);
    if (expired != NULL && server->options.on_expired != NULL) {
        server->options.on_expired(server->options.context, http2_connection_peer(http2), expired);
    } else if (server->options.tls == NULL || !http2_connection_was_probe(http2)) {
        tell(server, http2, why);
    }
    tell_of_caller(connection, false);
    LIST_REMOVE(connection, link);
    server->connection_count--;
    give_place_back(connection);
    free(connection);
    finish_stop(server);
}

static const struct http2_events events = {
    .on_ready = on_ready,
    .on_stream = on_stream,
    .on_header = call_on_header,
    .on_headers_end = call_on_headers_end,
    .on_data = call_on_data,
    .on_remote_end = call_on_remote_end,
    .on_writable = call_on_writable,
    .on_unread = call_on_unread,
    .on_memory = on_memory,
    .on_closed = call_on_closed,
    .on_ended = on_ended,
};

/* The server has too many connections. Close the one that has been in its handshake longest, which
 * may be the new one. So peers that connect and send nothing cannot keep out a client whose
 * handshake is faster. */
static void make_room(struct rpc_server *server)
{
    struct server_connection *slowest = NULL;
    struct server_connection *connection;
    LIST_FOREACH(connection, &server->connections, link)
    {
        if (connection->place == PLACE_HANDSHAKE && !connection->leaving) {
            slowest = connection;
        }
    }
    assert(slowest != NULL);
    leave(slowest, "too many connections");
}

/* Returns false if no connection was accepted. */
static bool accept_one(struct rpc_server *server, uv_stream_t *stream)
{
    struct error err;
    const struct http2_options options = {.server = true,
        .events = &events,
        .tls = server->options.tls,
        .handshakes = &server->handshakes,
        .streams_max = server->options.streams_max,
        .keepalive_ms = server->options.keepalive_ms,
        .keepalive_timeout_ms = server->options.keepalive_timeout_ms,
        .handshake_timeout_ms = server->options.handshake_timeout_ms,
        .unread_ms = server->options.unread_ms};
    struct server_connection *connection = calloc(1, sizeof *connection);
    if (connection == NULL) {
        return false;
    }
    connection->server = server;
    connection->http2 = http2_accept(stream, &options, connection, &err);
    if (connection->http2 == NULL) {
        free(connection);
        return false;
    }
    LIST_INSERT_HEAD(&server->connections, connection, link);
    server->connection_count++;
    server->places[PLACE_HANDSHAKE]++;
    if (server->places[PLACE_HANDSHAKE] + server->places[PLACE_CLIENT] >
        server->options.connections_max) {
        make_room(server);
    }
    return true;
}

static void on_refused_closed(uv_handle_t *handle);

/* libuv reports no further connection until this one is accepted. */
static void take(struct listener *listener)
{
    if (listener->refusing || accept_one(listener->server, (uv_stream_t *)&listener->tcp)) {
        return;
    }
    if (uv_accept((uv_stream_t *)&listener->tcp, (uv_stream_t *)&listener->refused) == 0) {
        listener->refusing = true;
        uv_close((uv_handle_t *)&listener->refused, on_refused_closed);
    }
}

static void on_connection(uv_stream_t *stream, int status)
{
    if (status == 0) {
        take(stream->data);
    }
}

static void on_listener_closed(uv_handle_t *handle)
{
    struct listener *listener = handle->data;
    struct rpc_server *server = listener->server;
    if (--listener->handles > 0) {
        return;
    }
    free(listener);
    server->open_listeners--;
    finish_stop(server);
}

static void on_refused_closed(uv_handle_t *handle)
{
    struct listener *listener = handle->data;
    listener->refusing = false;
    if (uv_is_closing((uv_handle_t *)&listener->tcp)) {
        on_listener_closed(handle);
        return;
    }
    (void)uv_tcp_init(listener->server->loop, &listener->refused);
    take(listener);
}

static void close_listener(struct listener *listener)
{
    uv_close((uv_handle_t *)&listener->tcp, on_listener_closed);
    if (!listener->refusing) {
        uv_close((uv_handle_t *)&listener->refused, on_listener_closed);
    }
}

/* ---- beginning ---- */

static_assert(offsetof(struct rpc_call, deadline) == 0, "a deadline is its call's");

static void on_deadline(struct call_deadlines *deadlines, struct call_deadline *deadline)
{
    (void)deadlines;
    call_expire((struct rpc_call *)deadline);
}

static unsigned or_else(unsigned value, unsigned otherwise)
{
    return value > 0 ? value : otherwise;
}

static void set_defaults(struct rpc_server_options *o)
{
    o->request_max = o->request_max > 0 ? o->request_max : RPC_REQUEST_MAX;
    o->reply_max = o->reply_max > 0 ? o->reply_max : RPC_REPLY_MAX;
    o->held_max = o->held_max > 0 ? o->held_max : RPC_HELD_MAX;
    o->connections_max = or_else(o->connections_max, RPC_CONNECTIONS_MAX);
    o->streams_max = or_else(o->streams_max, RPC_STREAMS_MAX);
    o->keepalive_ms = or_else(o->keepalive_ms, KEEPALIVE_MS);
    o->keepalive_timeout_ms = or_else(o->keepalive_timeout_ms, KEEPALIVE_TIMEOUT_MS);
    o->handshake_timeout_ms = or_else(o->handshake_timeout_ms, HANDSHAKE_TIMEOUT_MS);
    o->receive_ms = or_else(o->receive_ms, RECEIVE_MS);
    o->unread_ms = or_else(o->unread_ms, UNREAD_MS);
}

struct rpc_server *rpc_server_create(uv_loop_t *loop, const struct rpc_server_options *options)
{
    struct rpc_server *server = calloc(1, sizeof *server);
    if (server == NULL) {
        return NULL;
    }
    server->refs = 1;
    server->loop = loop;
    server->options = *options;
    set_defaults(&server->options);
    LIST_INIT(&server->connections);
    LIST_INIT(&server->callers);
    call_deadlines_start(&server->deadlines, loop, on_deadline, server);
    turns_start(&server->turns, loop);
    return server;
}

int rpc_server_register(
    struct rpc_server *server, const struct rpc_method *methods, size_t count, void *context)
{
    assert(server->listener_count == 0);
    for (size_t i = 0; i < count; i++) {
        int status = registry_add(&server->registry, &methods[i], context);
        if (status != STATUS_OK) {
            return status;
        }
    }
    return STATUS_OK;
}

/* ---- listening ---- */

static int parse_address(const char *address, int port, struct sockaddr_storage *out)
{
    if (uv_ip4_addr(address, port, (struct sockaddr_in *)out) == 0) {
        return 0;
    }
    return uv_ip6_addr(address, port, (struct sockaddr_in6 *)out);
}

static int bind_and_listen(
    struct listener *listener, const struct sockaddr_storage *address, unsigned flags)
{
    int error = uv_tcp_bind(&listener->tcp, (const struct sockaddr *)address, flags);
    return error != 0 ? error : uv_listen((uv_stream_t *)&listener->tcp, BACKLOG, on_connection);
}

static int port_of(const uv_tcp_t *tcp)
{
    struct sockaddr_storage bound;
    int size = sizeof bound;
    if (uv_tcp_getsockname(tcp, (struct sockaddr *)&bound, &size) != 0) {
        return 0;
    }
    /* The port has the same offset in both address families. */
    return ntohs(((struct sockaddr_in *)&bound)->sin_port);
}

/* Whether the server listens on this port of 0.0.0.0, or of ::. */
static bool has_wildcard(const struct rpc_server *server, bool of_ipv6, int port)
{
    for (size_t i = 0; i < server->listener_count; i++) {
        const struct listener *other = server->listeners[i];
        if ((of_ipv6 ? other->is_any_ipv6 : other->is_any_ipv4) && port_of(&other->tcp) == port) {
            return true;
        }
    }
    return false;
}

int rpc_server_listen(struct rpc_server *server, const char *address, int *port, struct error *err)
{
    struct sockaddr_storage parsed;
    if (parse_address(address, *port, &parsed) != 0) {
        return error_set(err, STATUS_INVALID, "'%s' is not an IPv4 or IPv6 address", address);
    }
    /* A socket on :: takes IPv4 too. People often name both wildcards, in either order. */
    bool is_any_ipv4 = strcmp(address, "0.0.0.0") == 0;
    bool is_any_ipv6 = parsed.ss_family == AF_INET6 &&
        IN6_IS_ADDR_UNSPECIFIED(&((struct sockaddr_in6 *)&parsed)->sin6_addr);
    bool leaves_ipv4 = is_any_ipv6 && has_wildcard(server, false, *port);
    if (is_any_ipv4 && has_wildcard(server, true, *port)) {
        return STATUS_OK;
    }
    struct listener *listener = NULL;
    if (server->listener_count < RPC_LISTENERS_MAX) {
        listener = calloc(1, sizeof *listener);
    }
    if (listener == NULL) {
        return error_set(err, STATUS_FULL, "no room for another address to listen on");
    }
    listener->server = server;
    listener->is_any_ipv4 = is_any_ipv4;
    listener->is_any_ipv6 = is_any_ipv6;
    /* On a working loop these calls always succeed. */
    (void)uv_tcp_init(server->loop, &listener->tcp);
    (void)uv_tcp_init(server->loop, &listener->refused);
    listener->tcp.data = listener->refused.data = listener;
    listener->handles = 2;
    server->open_listeners++;
    int error = bind_and_listen(listener, &parsed, leaves_ipv4 ? UV_TCP_IPV6ONLY : 0);
    if (error != 0) {
        close_listener(listener);
        return error_set(err, error == UV_EADDRNOTAVAIL ? STATUS_UNAVAILABLE : STATUS_PRECONDITION,
            "cannot listen on %s:%d: %s", address, *port, uv_strerror(error));
    }
    server->listeners[server->listener_count++] = listener;
    *port = port_of(&listener->tcp);
    return STATUS_OK;
}

void rpc_server_set_tls(struct rpc_server *server, struct tls_context *tls)
{
    server->options.tls = tls;
}

void rpc_server_recheck(struct rpc_server *server)
{
    struct server_connection *connection;
    LIST_FOREACH(connection, &server->connections, link)
    {
        if (connection->place != PLACE_HANDSHAKE && !connection->leaving &&
            is_refused(connection)) {
            leave(connection, REFUSED);
        }
    }
}

void rpc_server_stats(const struct rpc_server *server, struct rpc_server_stats *stats)
{
    *stats = (struct rpc_server_stats){
        .connections = server->connection_count, .calls = server->call_count, .held = server->held};
}

/* ---- end ---- */

static void on_deadlines_closed(struct call_deadlines *deadlines)
{
    struct rpc_server *server = deadlines->user;
    if (server->on_stopped != NULL) {
        server->on_stopped(server->on_stopped_arg);
    }
}

static void on_turns_closed(uv_handle_t *handle)
{
    struct rpc_server *server = (void *)((char *)handle->data - offsetof(struct rpc_server, turns));
    call_deadlines_stop(&server->deadlines, on_deadlines_closed);
}

static void finish_stop(struct rpc_server *server)
{
    bool gone = server->connection_count == 0 && server->open_listeners == 0;
    if (server->stopping && !server->stopped && gone) {
        server->stopped = true;
        turns_stop(&server->turns, on_turns_closed);
    }
}

void rpc_server_stop(
    struct rpc_server *server, unsigned grace_ms, rpc_server_stopped_cb stopped, void *arg)
{
    assert(!server->stopping);
    server->stopping = true;
    server->on_stopped = stopped;
    server->on_stopped_arg = arg;
    for (size_t i = 0; i < server->listener_count; i++) {
        close_listener(server->listeners[i]);
    }
    struct server_connection *connection;
    LIST_FOREACH(connection, &server->connections, link)
    {
        http2_connection_drain(connection->http2, grace_ms);
    }
    finish_stop(server);
}

void server_unref(struct rpc_server *server)
{
    assert(server->refs > 0);
    if (--server->refs == 0) {
        free(server);
    }
}

void rpc_server_destroy(struct rpc_server *server)
{
    if (server != NULL) {
        assert(server->stopped);
        server_unref(server);
    }
}
