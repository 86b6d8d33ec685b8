#include "node/upkeep/metrics_http.h"

#include <netinet/in.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { HEAD_SIZE = 192, BACKLOG = 8 };

enum visit { VISIT_NONE, VISIT_OPEN, VISIT_CLOSING };

struct visitor {
    uv_tcp_t tcp;
    struct metrics_http *scrape;
    enum visit visit;
    uint64_t number; /* The oldest connection has the smallest number. */
    char request[METRICS_HTTP_REQUEST_MAX];
    size_t size;
    uv_write_t write;
    char head[HEAD_SIZE];
    char *body;
};

struct metrics_http {
    uv_tcp_t tcp;
    struct metrics_http_options options;
    struct visitor visitors[METRICS_HTTP_CONNECTIONS_MAX];
    uint64_t visits;
    bool waiting; /* A new connection waits for a free slot. */
    bool closing;
    unsigned handles; /* How many handles are not closed yet. */
};

static void take_visitor(struct metrics_http *scrape);

static void on_closed(struct metrics_http *scrape)
{
    if (--scrape->handles == 0) {
        free(scrape);
    }
}

static void on_visitor_closed(uv_handle_t *handle)
{
    struct visitor *visitor = handle->data;
    struct metrics_http *scrape = visitor->scrape;
    free(visitor->body);
    visitor->visit = VISIT_NONE;
    if (scrape->waiting && !scrape->closing) {
        take_visitor(scrape);
    }
    on_closed(scrape);
}

static void leave(struct visitor *visitor)
{
    if (visitor->visit == VISIT_OPEN) {
        visitor->visit = VISIT_CLOSING;
        uv_close((uv_handle_t *)&visitor->tcp, on_visitor_closed);
    }
}

static void on_written(uv_write_t *write, int status)
{
    (void)status;
    leave(write->data);
}

static void answer(struct visitor *visitor, const char *status, char *body, size_t size)
{
    visitor->body = body;
    int head = snprintf(visitor->head, sizeof visitor->head,
        "HTTP/1.1 %s\r\nContent-Type: text/plain; version=0.0.4; charset=utf-8\r\n"
        "Content-Length: %zu\r\nConnection: close\r\n\r\n",
        status, size);
    const uv_buf_t parts[] = {
        uv_buf_init(visitor->head, (unsigned)head), uv_buf_init(body, (unsigned)size)};
    visitor->write.data = visitor;
    (void)uv_read_stop((uv_stream_t *)&visitor->tcp);
    if (uv_write(&visitor->write, (uv_stream_t *)&visitor->tcp, parts, size > 0 ? 2 : 1,
            on_written) != 0) {
        leave(visitor);
    }
}

static void answer_request(struct visitor *visitor)
{
    static const char wanted[] = "GET /metrics";
    const char *request = visitor->request;
    size_t size = 0;
    bool known = strncmp(request, wanted, sizeof wanted - 1) == 0 &&
        strchr(" ?", request[sizeof wanted - 1]) != NULL;
    if (!known) {
        answer(visitor, "404 Not Found", NULL, 0);
        return;
    }
    const struct metrics_http_options *options = &visitor->scrape->options;
    char *text = options->text(options->arg, &size);
    answer(visitor, text != NULL ? "200 OK" : "503 Service Unavailable", text, size);
}

static void on_room(uv_handle_t *handle, size_t wanted, uv_buf_t *room)
{
    struct visitor *visitor = handle->data;
    (void)wanted;
    *room = uv_buf_init(
        visitor->request + visitor->size, (unsigned)(sizeof visitor->request - 1 - visitor->size));
}

static void on_read(uv_stream_t *stream, ssize_t size, const uv_buf_t *room)
{
    struct visitor *visitor = stream->data;
    (void)room;
    if (size < 0) { /* A request that overflows the buffer ends here too. */
        leave(visitor);
        return;
    }
    visitor->size += (size_t)size;
    visitor->request[visitor->size] = '\0';
    if (strstr(visitor->request, "\r\n\r\n") != NULL) {
        answer_request(visitor);
    }
}

static void close_oldest(struct metrics_http *scrape)
{
    struct visitor *oldest = &scrape->visitors[0];
    for (unsigned i = 1; i < METRICS_HTTP_CONNECTIONS_MAX; i++) {
        oldest = scrape->visitors[i].number < oldest->number ? &scrape->visitors[i] : oldest;
    }
    leave(oldest);
}

static void take_visitor(struct metrics_http *scrape)
{
    struct visitor *visitor = NULL;
    for (unsigned i = 0; i < METRICS_HTTP_CONNECTIONS_MAX && visitor == NULL; i++) {
        visitor = scrape->visitors[i].visit == VISIT_NONE ? &scrape->visitors[i] : NULL;
    }
    scrape->waiting = visitor == NULL;
    if (visitor == NULL) {
        close_oldest(scrape);
        return;
    }
    *visitor = (struct visitor){
        .scrape = scrape, .visit = VISIT_OPEN, .number = ++scrape->visits, .tcp.data = visitor};
    (void)uv_tcp_init(scrape->tcp.loop, &visitor->tcp);
    scrape->handles++;
    if (uv_accept((uv_stream_t *)&scrape->tcp, (uv_stream_t *)&visitor->tcp) != 0 ||
        uv_read_start((uv_stream_t *)&visitor->tcp, on_room, on_read) != 0) {
        leave(visitor);
    }
}

static void on_connection(uv_stream_t *listener, int status)
{
    if (status == 0) {
        take_visitor(listener->data);
    }
}

static void on_listener_closed(uv_handle_t *handle)
{
    on_closed(handle->data);
}

void metrics_http_close(struct metrics_http *scrape)
{
    if (scrape == NULL) {
        return;
    }
    scrape->closing = true;
    for (unsigned i = 0; i < METRICS_HTTP_CONNECTIONS_MAX; i++) {
        leave(&scrape->visitors[i]);
    }
    uv_close((uv_handle_t *)&scrape->tcp, on_listener_closed);
}

static int start_listening(struct metrics_http *scrape)
{
    struct sockaddr_storage address;
    const struct metrics_http_options *options = &scrape->options;
    int rc = uv_ip4_addr(options->host, options->port, (struct sockaddr_in *)&address);
    if (rc != 0) {
        rc = uv_ip6_addr(options->host, options->port, (struct sockaddr_in6 *)&address);
    }
    if (rc == 0) {
        rc = uv_tcp_bind(&scrape->tcp, (const struct sockaddr *)&address, 0);
    }
    return rc != 0 ? rc : uv_listen((uv_stream_t *)&scrape->tcp, BACKLOG, on_connection);
}

int metrics_http_open(struct metrics_http **scrape, uv_loop_t *loop,
    const struct metrics_http_options *options, struct error *err)
{
    struct metrics_http *s = calloc(1, sizeof *s);
    *scrape = NULL;
    if (s == NULL) {
        return error_no_memory(err);
    }
    s->options = *options;
    s->tcp.data = s;
    s->handles = 1;
    (void)uv_tcp_init(loop, &s->tcp);
    int rc = start_listening(s);
    if (rc != 0) {
        metrics_http_close(s);
        return error_set(err, rc == UV_EADDRNOTAVAIL ? STATUS_UNAVAILABLE : STATUS_PRECONDITION,
            "cannot listen for metrics on %s port %d: %s", options->host, options->port,
            uv_strerror(rc));
    }
    *scrape = s;
    return STATUS_OK;
}

int metrics_http_port(const struct metrics_http *scrape)
{
    struct sockaddr_storage address;
    int size = sizeof address;
    if (uv_tcp_getsockname(&scrape->tcp, (struct sockaddr *)&address, &size) != 0) {
        return 0;
    }
    /* The port is at the same offset for IPv4 and IPv6. */
    return ntohs(((const struct sockaddr_in *)&address)->sin_port);
}
