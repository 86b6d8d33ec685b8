#include "portal/http/http.h"

#include "base/buffer.h"
#include "base/sha256.h"
#include "base/steady_clock.h"
#include "base/time_units.h"
#include "portal/http/http_daemons.h"

#include <microhttpd.h>

#include <arpa/inet.h>
#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <gnutls/abstract.h>
#include <netdb.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/queue.h>
#include <sys/socket.h>
#include <unistd.h>

/* ---- the certificate of HTTPS ---- */

/* libmicrohttpd can replace a certificate only through a
 * function that GnuTLS calls at each handshake. That function gets no argument of ours, so the
 * certificate is one for the process. */

/* RFC 8996 forbids the versions before TLS 1.2. */
#define HTTPS_PRIORITIES "NORMAL:-VERS-ALL:+VERS-TLS1.3:+VERS-TLS1.2"

gnutls_certificate_retrieve_function2 https_give_certificate;

enum { CHAIN_MAX = 16 };

struct chain {
    gnutls_pcert_st certificates[CHAIN_MAX];
    unsigned count;
    gnutls_privkey_t key;
    uint8_t sha256[SHA256_SIZE]; /* The hash of the certificates' PEM text. */
    int64_t begins_ms, ends_ms;
    /* The chain that this one has replaced. It is kept: open connections may still point to it. */
    struct chain *before;
};

static struct chain *newest;

static void release(struct chain *chain)
{
    for (unsigned i = 0; i < chain->count; i++) {
        gnutls_pcert_deinit(&chain->certificates[i]);
    }
    gnutls_privkey_deinit(chain->key);
    free(chain);
}

static gnutls_datum_t datum_of(const char *text)
{
    return (gnutls_datum_t){(unsigned char *)(uintptr_t)text, (unsigned)strlen(text)};
}

static bool read_chain(struct chain *chain, const char *certificate, const char *key)
{
    const gnutls_datum_t certificates = datum_of(certificate);
    const gnutls_datum_t secret = datum_of(key);
    gnutls_x509_crt_t first;
    unsigned count = CHAIN_MAX;
    if (gnutls_pcert_list_import_x509_raw(chain->certificates, &count, &certificates,
            GNUTLS_X509_FMT_PEM, GNUTLS_X509_CRT_LIST_SORT) < 0) {
        return false;
    }
    chain->count = count;
    if (gnutls_privkey_init(&chain->key) < 0 ||
        gnutls_privkey_import_x509_raw(chain->key, &secret, GNUTLS_X509_FMT_PEM, NULL, 0) < 0 ||
        gnutls_pcert_export_x509(&chain->certificates[0], &first) < 0) {
        return false;
    }
    chain->begins_ms = (int64_t)gnutls_x509_crt_get_activation_time(first) * MS_IN_S;
    chain->ends_ms = (int64_t)gnutls_x509_crt_get_expiration_time(first) * MS_IN_S;
    gnutls_x509_crt_deinit(first);
    return true;
}

/* Both are PEM text. False: they cannot be read, and the certificate stays as it was. */
static bool https_use(const char *certificate, const char *key)
{
    uint8_t sha256[SHA256_SIZE];
    sha256_of(bytes_of_text(certificate), sha256);
    if (newest != NULL && memcmp(newest->sha256, sha256, sizeof sha256) == 0) {
        return true;
    }
    struct chain *chain = calloc(1, sizeof *chain);
    if (chain == NULL) {
        return false;
    }
    if (!read_chain(chain, certificate, key)) {
        release(chain);
        return false;
    }
    memcpy(chain->sha256, sha256, sizeof sha256);
    chain->before = newest;
    newest = chain;
    return true;
}

/* Frees all certificates. Call this after the server has stopped. */
static void https_forget(void)
{
    while (newest != NULL) {
        struct chain *chain = newest;
        newest = chain->before;
        release(chain);
    }
}

/* NOLINTNEXTLINE(readability-function-size): GnuTLS gives it eight parameters. */
int https_give_certificate(gnutls_session_t session, const gnutls_datum_t *authorities,
    int authority_count, const gnutls_pk_algorithm_t *algorithms, int algorithm_count,
    gnutls_pcert_st **certificates, unsigned *count, gnutls_privkey_t *key)
{
    (void)session;
    (void)authorities;
    (void)authority_count;
    (void)algorithms;
    (void)algorithm_count;
    if (newest == NULL) {
        return -1;
    }
    *certificates = newest->certificates;
    *count = newest->count;
    *key = newest->key;
    return 0;
}

/* ---- what the server holds ---- */

enum {
    /* Memory for the headers and a copy of the cookies. OpenID Connect proxies set large ones. */
    CONNECTION_MEMORY = 48 << 10,
    STATUSES_IN_CLASS = 100,
    FEED_BLOCK = 4 << 10,
    FEED_UNREAD_MAX = 1 << 20,
    SPARE_CONNECTIONS = 64, /* Allowed above the limit, while others are being closed. */
};

struct connection {
    int fd;
    bool waits; /* The connection waits for the browser, and is in the list http->waiting. */
    uint64_t answered_ms; /* When the last answer on this connection ended. 0: none yet. */
    TAILQ_ENTRY(connection) link;
};

struct http {
    uv_loop_t *loop;
    struct http_daemons daemons;
    struct http_options options;
    unsigned connections;
    /* Connections that wait for the browser to send or to read. The longest waiting is first. */
    TAILQ_HEAD(, connection) waiting;
    unsigned unanswered; /* Requests that were handed over and have no answer yet. */
    unsigned feeds;
    uint64_t answers[HTTP_STATUS_CLASSES];
};

struct over {
    void (*call)(void *arg);
    void *arg;
};

/* One request and its answer. */
struct exchange {
    struct http_request request; /* Must be first: callers hold a pointer to it. */
    struct http *http;
    struct MHD_Connection *connection;
    struct buffer body;
    bool is_large;
    unsigned refusal;  /* The status by which the request is refused; 0: it is not. */
    bool is_suspended; /* libmicrohttpd leaves the connection alone until the answer is there. */
    struct MHD_Response *response;
    unsigned status;
    struct http_feed *feed; /* An answer that is sent piece by piece. NULL for other answers. */
    struct over overs[HTTP_OVERS_MAX];
    size_t over_count;
    char *cookies[HTTP_COOKIES];
};

struct http_feed {
    struct http *http;
    struct exchange *exchange; /* The feed's request. NULL: it is over, and the feed ends soon. */
    struct buffer unread;
    bool is_ended;
    /* Detects that the browser leaves. libmicrohttpd does not watch a suspended connection. */
    uv_poll_t departure;
    bool has_departure;
    void (*gone)(void *arg);
    void *arg;
};

static struct exchange *exchange_of(const struct http_request *request)
{
    return (struct exchange *)(uintptr_t)request;
}

/* ---- connections ---- */

static void end_to_wait(struct http *http, struct connection *connection)
{
    if (connection != NULL && connection->waits) {
        connection->waits = false;
        TAILQ_REMOVE(&http->waiting, connection, link);
    }
}

static void begin_to_wait(struct http *http, struct connection *connection)
{
    end_to_wait(http, connection);
    if (connection != NULL) {
        connection->waits = true;
        TAILQ_INSERT_TAIL(&http->waiting, connection, link);
    }
}

/* Shuts down the connection that has waited longest. libmicrohttpd then closes it. */
static void make_room(struct http *http)
{
    struct connection *longest = TAILQ_FIRST(&http->waiting);
    if (longest != NULL) {
        end_to_wait(http, longest);
        (void)shutdown(longest->fd, SHUT_RDWR);
    }
}

static void on_connection(void *arg, struct MHD_Connection *connection, void **own,
    enum MHD_ConnectionNotificationCode code)
{
    struct http *http = arg;
    if (code == MHD_CONNECTION_NOTIFY_CLOSED) {
        http->connections--;
        end_to_wait(http, *own);
        free(*own);
        return;
    }
    struct connection *new = calloc(1, sizeof *new);
    *own = new;
    http->connections++;
    if (new != NULL) { /* Without memory, the connection is never closed to make room. */
        new->fd =
            MHD_get_connection_info(connection, MHD_CONNECTION_INFO_CONNECTION_FD)->connect_fd;
        begin_to_wait(http, new);
    }
    if (http->connections > http->options.connections_max) {
        make_room(http);
    }
}

static struct connection *connection_of(struct MHD_Connection *connection)
{
    return MHD_get_connection_info(connection, MHD_CONNECTION_INFO_SOCKET_CONTEXT)->socket_context;
}

/* ---- requests ---- */

const char *http_header(const struct http_request *request, const char *name)
{
    return MHD_lookup_connection_value(exchange_of(request)->connection, MHD_HEADER_KIND, name);
}

struct header_search {
    const char *name, *value;
};

static enum MHD_Result on_header(
    void *arg, enum MHD_ValueKind kind, const char *name, const char *value)
{
    struct header_search *search = arg;
    (void)kind;
    search->value = strcasecmp(name, search->name) == 0 ? value : search->value;
    return MHD_YES;
}

const char *http_last_header(const struct http_request *request, const char *name)
{
    struct header_search search = {.name = name};
    (void)MHD_get_connection_values(
        exchange_of(request)->connection, MHD_HEADER_KIND, on_header, &search);
    return search.value;
}

void http_set_cookie(struct http_request *request, unsigned number, const char *line)
{
    struct exchange *exchange = exchange_of(request);
    assert(number < HTTP_COOKIES);

    free(exchange->cookies[number]);
    exchange->cookies[number] = strdup(line);
}

const char *http_cookie(const struct http_request *request, const char *name)
{
    return MHD_lookup_connection_value(exchange_of(request)->connection, MHD_COOKIE_KIND, name);
}

bool http_query_has(const struct http_request *request, const char *name)
{
    return MHD_lookup_connection_value_n(exchange_of(request)->connection, MHD_GET_ARGUMENT_KIND,
               name, strlen(name), NULL, NULL) == MHD_YES;
}

void http_on_over(struct http_request *request, void (*over)(void *arg), void *arg)
{
    struct exchange *exchange = exchange_of(request);
    assert(exchange->over_count < HTTP_OVERS_MAX);

    exchange->overs[exchange->over_count++] = (struct over){over, arg};
}

/* A client may pipeline a request behind another one, and be slow to read the first answer. That
 * delay is the client's own, and is not counted. */
uint64_t http_came_ms(const struct http_request *request)
{
    const struct connection *connection = connection_of(exchange_of(request)->connection);
    const uint64_t now_ms = steady_clock_ms();
    struct tcp_info info;
    socklen_t size = sizeof info;
    if (connection == NULL ||
        getsockopt(connection->fd, IPPROTO_TCP, TCP_INFO, &info, &size) != 0) {
        return now_ms;
    }
    return info.tcpi_last_data_recv < now_ms - connection->answered_ms
        ? now_ms - info.tcpi_last_data_recv
        : connection->answered_ms;
}

bool http_has_left(const struct http_request *request)
{
    const struct connection *connection = connection_of(exchange_of(request)->connection);
    return connection != NULL &&
        poll(&(struct pollfd){.fd = connection->fd, .events = POLLRDHUP}, 1, 0) == 1;
}

void http_address(const struct http_request *request, char *out, size_t size)
{
    const union MHD_ConnectionInfo *info = MHD_get_connection_info(
        exchange_of(request)->connection, MHD_CONNECTION_INFO_CLIENT_ADDRESS);
    const struct sockaddr *address = info != NULL ? info->client_addr : NULL;
    socklen_t length = address != NULL && address->sa_family == AF_INET6
        ? sizeof(struct sockaddr_in6)
        : sizeof(struct sockaddr_in);
    if (address == NULL ||
        getnameinfo(address, length, out, (socklen_t)size, NULL, 0, NI_NUMERICHOST) != 0) {
        snprintf(out, size, "unknown");
    }
}

static struct exchange *begin(
    struct http *http, struct MHD_Connection *connection, const char *path, const char *method)
{
    struct exchange *exchange = calloc(1, sizeof *exchange);
    char *copy = strdup(path);
    if (exchange == NULL || copy == NULL) {
        free(exchange);
        free(copy);
        return NULL;
    }
    exchange->http = http;
    exchange->connection = connection;
    exchange->request.method = method;
    exchange->request.path = exchange->request.whole_path = copy;
    exchange->request.body_max = HTTP_BODY_MAX;
    return exchange;
}

/* Called by libmicrohttpd when the exchange is over, or the browser has gone. */
static void on_completed(
    void *arg, struct MHD_Connection *connection, void **user, enum MHD_RequestTerminationCode why)
{
    struct exchange *exchange = *user;
    struct connection *own = connection_of(connection);
    (void)why;
    begin_to_wait(arg, own);
    if (own != NULL) {
        own->answered_ms = steady_clock_ms();
    }
    if (exchange != NULL) {
        for (size_t i = 0; i < exchange->over_count; i++) {
            exchange->overs[i].call(exchange->overs[i].arg);
        }
        if (exchange->feed != NULL) {
            exchange->feed->exchange = NULL;
        }
        if (exchange->response != NULL) {
            MHD_destroy_response(exchange->response);
        }
        buffer_deinit(&exchange->body);
        for (size_t i = 0; i < HTTP_COOKIES; i++) {
            free(exchange->cookies[i]);
        }
        free((char *)(uintptr_t)exchange->request.whole_path);
        free(exchange);
    }
}

/* A refused body is still read to its end, because browsers read no answer before that. */
static void take_body(struct exchange *exchange, const char *data, size_t size)
{
    const struct http_options *options = &exchange->http->options;
    size_t whole = exchange->body.size + size;
    if (whole > HTTP_BODY_SMALL && !exchange->is_large) {
        exchange->is_large = true;
        exchange->refusal = options->admit_large(options->arg, &exchange->request);
    }
    if (exchange->refusal == 0 &&
        (whole > exchange->request.body_max ||
            buffer_append(&exchange->body, data, size) != STATUS_OK)) {
        exchange->refusal = MHD_HTTP_CONTENT_TOO_LARGE;
    }
    if (exchange->refusal != 0) {
        buffer_deinit(&exchange->body);
    }
}

/* Called when the whole request has arrived. */
static void handle(struct exchange *exchange)
{
    const struct http_options *options = &exchange->http->options;
    exchange->http->unanswered++;
    end_to_wait(exchange->http, connection_of(exchange->connection));
    if (exchange->refusal == 0) {
        exchange->request.body = buffer_bytes(&exchange->body);
        options->handle(options->arg, &exchange->request);
    } else if (options->refuse != NULL) {
        options->refuse(&exchange->request, exchange->refusal);
    } else {
        http_answer(&exchange->request, &(struct http_answer){.status = exchange->refusal});
    }
}

/* Called by libmicrohttpd for the headers, for each piece of the body, for the body's end, and
 * again when a suspended connection is resumed. */
/* NOLINTNEXTLINE(readability-function-size) */
static enum MHD_Result on_request(void *arg, struct MHD_Connection *connection, const char *url,
    const char *method, const char *version, const char *data, size_t *size, void **user)
{
    struct exchange *exchange = *user;
    (void)version;
    if (exchange == NULL) {
        *user = begin(arg, connection, url, method);
        return *user != NULL ? MHD_YES : MHD_NO;
    }
    if (*size > 0) {
        take_body(exchange, data, *size);
        *size = 0;
        return MHD_YES;
    }
    if (exchange->response == NULL) {
        handle(exchange);
    }
    if (exchange->response == NULL) {
        exchange->is_suspended = true;
        MHD_suspend_connection(connection);
        return MHD_YES;
    }
    return MHD_queue_response(connection, exchange->status, exchange->response);
}

/* ---- answers ---- */

static void resume(struct exchange *exchange)
{
    if (exchange->is_suspended) {
        exchange->is_suspended = false;
        MHD_resume_connection(exchange->connection);
        http_daemons_wake(&exchange->http->daemons,
            MHD_get_connection_info(exchange->connection, MHD_CONNECTION_INFO_DAEMON)->daemon);
    }
}

static void add_headers(
    struct exchange *exchange, const struct http_field headers[HTTP_HEADERS_MAX])
{
    for (size_t i = 0; i < HTTP_HEADERS_MAX; i++) {
        if (headers[i].value != NULL) {
            (void)MHD_add_response_header(exchange->response, headers[i].name, headers[i].value);
        }
    }
}

/* Browsers obey Strict-Transport-Security only if it comes by HTTPS. So it does no harm if a
 * browser sends X-Forwarded-Proto itself. */
static void add_own_headers(struct exchange *exchange)
{
    const char *protocol = http_last_header(&exchange->request, "X-Forwarded-Proto");
    const struct http_options *options = &exchange->http->options;
    if (options->add_headers != NULL) {
        struct http_field more[HTTP_HEADERS_MAX] = {0};
        options->add_headers(options->arg, &exchange->request, more);
        add_headers(exchange, more);
    }
    if (options->key != NULL || (protocol != NULL && strcasecmp(protocol, "https") == 0)) {
        (void)MHD_add_response_header(
            exchange->response, "Strict-Transport-Security", "max-age=31536000");
    }
    for (size_t i = 0; i < HTTP_COOKIES; i++) {
        if (exchange->cookies[i] != NULL) {
            (void)MHD_add_response_header(exchange->response, "Set-Cookie", exchange->cookies[i]);
        }
    }
}

static void put_response(struct exchange *exchange, unsigned status, struct MHD_Response *response,
    const struct http_field headers[HTTP_HEADERS_MAX])
{
    static char nothing[] = "";
    assert(exchange->response == NULL && exchange->http->unanswered > 0);

    exchange->http->unanswered--;
    if (exchange->feed == NULL) {
        begin_to_wait(exchange->http, connection_of(exchange->connection));
    }
    exchange->response = response;
    exchange->status = status;
    if (response == NULL) { /* Without memory, at least the status is sent. */
        exchange->response = MHD_create_response_from_buffer(0, nothing, MHD_RESPMEM_PERSISTENT);
        exchange->status = MHD_HTTP_SERVICE_UNAVAILABLE;
    }
    add_headers(exchange, headers);
    add_own_headers(exchange);
    exchange->http->answers[exchange->status / STATUSES_IN_CLASS % HTTP_STATUS_CLASSES]++;
    const struct http_options *options = &exchange->http->options;
    if (options->answered != NULL) {
        options->answered(options->arg, &exchange->request, exchange->status);
    }
    resume(exchange);
}

uint64_t http_answers(const struct http *http, unsigned status_class)
{
    return http->answers[status_class];
}

void http_answer(struct http_request *request, const struct http_answer *answer)
{
    static char nothing[] = "";
    void *body = answer->body.size > 0 ? (void *)(uintptr_t)answer->body.data : nothing;
    struct MHD_Response *response = MHD_create_response_from_buffer(answer->body.size, body,
        answer->is_static ? MHD_RESPMEM_PERSISTENT : MHD_RESPMEM_MUST_COPY);
    put_response(exchange_of(request), answer->status, response, answer->headers);
}

void http_answer_file(struct http_request *request, const struct http_answer *answer, int file)
{
    const off_t size = lseek(file, 0, SEEK_END);
    http_answer_range(
        request, answer, size >= 0 ? file : -1, (struct byte_range){.count = (uint64_t)size});
}

void http_answer_range(struct http_request *request, const struct http_answer *answer, int file,
    struct byte_range range)
{
    const int copy = file >= 0 ? fcntl(file, F_DUPFD_CLOEXEC, 0) : -1;
    struct MHD_Response *response =
        copy >= 0 ? MHD_create_response_from_fd_at_offset64(range.count, copy, range.first) : NULL;
    if (response == NULL && copy >= 0) {
        (void)close(copy);
    }
    put_response(exchange_of(request), answer->status, response, answer->headers);
}

/* ---- answers without an end ---- */

/* Called by libmicrohttpd for more data. Returns the unread text, or makes the connection wait. */
static ssize_t on_read(void *arg, uint64_t position, char *out, size_t most)
{
    struct http_feed *feed = arg;
    (void)position;
    if (feed->unread.size == 0) {
        if (feed->is_ended) {
            return MHD_CONTENT_READER_END_OF_STREAM;
        }
        feed->exchange->is_suspended = true;
        MHD_suspend_connection(feed->exchange->connection);
        return 0;
    }
    size_t size = feed->unread.size < most ? feed->unread.size : most;
    memcpy(out, buffer_bytes(&feed->unread).data, size);
    buffer_consume(&feed->unread, size);
    return (ssize_t)size;
}

static void on_departure(uv_poll_t *poll, int status, int events)
{
    (void)status;
    (void)events;
    (void)uv_poll_stop(poll);
    http_feed_end(poll->data);
}

static void on_departure_closed(uv_handle_t *poll)
{
    free(poll->data);
}

/* Watches for the browser to leave. If this fails, the next send detects that it has left. */
static void watch_departure(struct http_feed *feed)
{
    const struct connection *connection = connection_of(feed->exchange->connection);
    feed->has_departure =
        connection != NULL && uv_poll_init(feed->http->loop, &feed->departure, connection->fd) == 0;
    if (feed->has_departure) {
        feed->departure.data = feed;
        (void)uv_poll_start(&feed->departure, UV_DISCONNECT, on_departure);
    }
}

/* Called by libmicrohttpd when the response is over, and before it closes the socket. */
static void on_feed_gone(void *arg)
{
    struct http_feed *feed = arg;
    if (feed->exchange != NULL) {
        feed->exchange->feed = NULL;
    }
    feed->http->feeds--;
    feed->gone(feed->arg);
    buffer_deinit(&feed->unread);
    if (feed->has_departure) {
        uv_close((uv_handle_t *)&feed->departure, on_departure_closed);
    } else {
        free(feed);
    }
}

struct http_feed *http_feed_begin(
    struct http_request *request, const char *type, void (*gone)(void *arg), void *arg)
{
    struct http_feed *feed = calloc(1, sizeof *feed);
    struct MHD_Response *response = feed != NULL
        ? MHD_create_response_from_callback(
              MHD_SIZE_UNKNOWN, FEED_BLOCK, on_read, feed, on_feed_gone)
        : NULL;
    const struct http_field headers[HTTP_HEADERS_MAX] = {{"Content-Type", type},
        {"Cache-Control", "no-store"}, {"X-Content-Type-Options", "nosniff"},
        {"X-Accel-Buffering", "no"}}; /* Proxies pass each piece on at once. */
    if (response == NULL) {
        free(feed);
        feed = NULL;
    } else {
        struct exchange *exchange = exchange_of(request);
        *feed = (struct http_feed){
            .http = exchange->http, .exchange = exchange, .gone = gone, .arg = arg};
        exchange->feed = feed;
        exchange->http->feeds++;
        watch_departure(feed);
    }
    put_response(exchange_of(request), MHD_HTTP_OK, response, headers);
    return feed;
}

bool http_feed_send(struct http_feed *feed, struct bytes text)
{
    bool sent = feed->exchange != NULL && feed->unread.size + text.size <= FEED_UNREAD_MAX &&
        buffer_append(&feed->unread, text.data, text.size) == STATUS_OK;
    if (sent) {
        resume(feed->exchange);
    }
    return sent;
}

void http_feed_end(struct http_feed *feed)
{
    feed->is_ended = true;
    if (feed->exchange != NULL) {
        resume(feed->exchange);
    }
}

/* ---- the server ---- */

static int listen_at(const struct http_options *options, int *out, struct error *err)
{
    char port[16];
    struct addrinfo *address = NULL;
    const struct addrinfo hints = {.ai_socktype = SOCK_STREAM, .ai_flags = AI_PASSIVE};
    snprintf(port, sizeof port, "%d", options->port);
    int failed = getaddrinfo(options->host, port, &hints, &address);
    if (failed != 0) {
        return error_set(
            err, STATUS_INVALID, "listen: %s: %s", options->host, gai_strerror(failed));
    }
    const int yes = 1;
    int fd = socket(address->ai_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    bool bound = fd >= 0 && setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes) == 0 &&
        bind(fd, address->ai_addr, address->ai_addrlen) == 0 && listen(fd, SOMAXCONN) == 0;
    int why = errno;
    freeaddrinfo(address);
    if (!bound) {
        if (fd >= 0) {
            (void)close(fd);
        }
        return error_set(err, STATUS_IO, "cannot listen on %s port %d: %s", options->host,
            options->port, strerrordesc_np(why));
    }
    *out = fd;
    return STATUS_OK;
}

static struct MHD_Daemon *start_daemon(void *arg)
{
    struct http *http = arg;
    const struct http_options *options = &http->options;
    const bool has_tls = options->key != NULL;
    const unsigned flags = MHD_USE_EPOLL | MHD_USE_NO_LISTEN_SOCKET | MHD_ALLOW_SUSPEND_RESUME |
        (has_tls ? (unsigned)MHD_USE_TLS : 0);
    struct MHD_OptionItem tls[] = {
        {has_tls ? MHD_OPTION_HTTPS_CERT_CALLBACK : MHD_OPTION_END, 0,
            (void *)(uintptr_t)https_give_certificate},
        {MHD_OPTION_HTTPS_PRIORITIES, 0, (void *)(uintptr_t)HTTPS_PRIORITIES},
        {MHD_OPTION_END, 0, NULL},
    };
    return MHD_start_daemon(flags, 0, NULL, NULL, on_request, http, MHD_OPTION_NOTIFY_COMPLETED,
        on_completed, http, MHD_OPTION_NOTIFY_CONNECTION, on_connection, http,
        MHD_OPTION_CONNECTION_TIMEOUT, (unsigned)HTTP_IDLE_S, MHD_OPTION_CONNECTION_MEMORY_LIMIT,
        (size_t)CONNECTION_MEMORY, MHD_OPTION_ARRAY, tls, MHD_OPTION_END);
}

static bool is_in_use(void *arg)
{
    const struct http *http = arg;
    return http->unanswered > 0 || http->feeds > 0;
}

bool http_takes_certificate(const char *certificate, const char *key)
{
    struct MHD_Daemon *daemon =
        MHD_start_daemon(MHD_USE_TLS | MHD_USE_NO_LISTEN_SOCKET, 0, NULL, NULL, on_request, NULL,
            MHD_OPTION_HTTPS_MEM_CERT, certificate, MHD_OPTION_HTTPS_MEM_KEY, key, MHD_OPTION_END);
    if (daemon == NULL) {
        return false;
    }
    MHD_stop_daemon(daemon);
    return true;
}

bool http_set_certificate(struct http *http, const char *certificate, const char *key)
{
    assert(http->options.key != NULL);
    return http_takes_certificate(certificate, key) && https_use(certificate, key);
}

int64_t http_certificate_ends_ms(const struct http *http)
{
    return http->options.key != NULL && newest != NULL ? newest->ends_ms : 0;
}

int64_t http_certificate_begins_ms(const struct http *http)
{
    return http->options.key != NULL && newest != NULL ? newest->begins_ms : 0;
}

int http_open(
    struct http **out, uv_loop_t *loop, const struct http_options *options, struct error *err)
{
    int fd = -1;
    struct http *http = calloc(1, sizeof *http);
    if (http == NULL) {
        return error_no_memory(err);
    }
    http->loop = loop;
    http->options = *options;
    TAILQ_INIT(&http->waiting);
    int status = listen_at(options, &fd, err);
    if (status != STATUS_OK) {
        free(http);
        return status;
    }
    http->daemons = (struct http_daemons){.listener = fd,
        .connections_max = options->connections_max + SPARE_CONNECTIONS,
        .start = start_daemon,
        .is_in_use = is_in_use,
        .arg = http};
    if ((options->key != NULL && !http_set_certificate(http, options->certificate, options->key)) ||
        !http_daemons_open(&http->daemons, loop)) {
        (void)close(fd);
        free(http);
        return error_set(err, STATUS_INVALID, "the web server does not start%s",
            options->key != NULL ? ": check certificate and key under [https]" : "");
    }
    *out = http;
    return STATUS_OK;
}

void http_close(struct http *http)
{
    http_daemons_close(&http->daemons);
}

void http_free(struct http *http)
{
    if (http == NULL) {
        return;
    }
    if (http->options.key != NULL) {
        https_forget();
    }
    http_daemons_deinit(&http->daemons);
    free(http);
}
