/* HTTP for browsers, by libmicrohttpd on a libuv loop.
 *
 * Each request is given to one function once its body has arrived. It is answered exactly once: at
 * once or later, from a callback of the loop. The request is valid until then, also where the
 * browser has gone meanwhile. Threads: the loop's. */
#ifndef PORTAL_HTTP_HTTP_H
#define PORTAL_HTTP_HTTP_H

#include "base/bytes.h"
#include "base/status.h"
#include "portal/http/byte_range.h"

#include <uv.h>

#include <stdbool.h>
#include <stdint.h>

enum {
    HTTP_BODY_MAX = 4 << 20,    /* The largest entry, 2 MiB, as JSON. */
    HTTP_BODY_SMALL = 16 << 10, /* Anybody may send a body of this size. */
    HTTP_OVERS_MAX = 3,
    HTTP_COOKIES = 10, /* The most cookies that one answer sets or deletes. */
    HTTP_STATUS_CLASSES = 6,
    HTTP_HEADERS_MAX = 10,
    HTTP_CONNECTIONS_MAX = 4000,
    HTTP_IDLE_S = 60,
};

struct http;

struct http_request {
    const char *method;     /* "GET" */
    const char *path;       /* "/api/JournalService/GetPage", without the query. */
    const char *whole_path; /* The original path. The handler may strip a prefix from `path`. */
    struct bytes body;
    size_t body_max;  /* HTTP_BODY_MAX, unless admit_large() sets another. */
    int64_t as_of_ms; /* Set by the handler: the time of the answer's data if it is stale, or 0. */
    uint64_t epoch;   /* Set by the handler: the cluster's epoch on arrival. 0: unknown. */
    /* Set by the handler, for request_times.h: the arrival, by the steady clock. 0: not timed. */
    uint64_t came_ms;
    bool is_signed_in, is_overload;
};

/* Returns the header's value, which is valid as long as the request, or NULL if it is missing. */
const char *http_header(const struct http_request *request, const char *name);
/* Returns the last header of this name: a proxy adds its own after those of the browser. */
const char *http_last_header(const struct http_request *request, const char *name);
const char *http_cookie(const struct http_request *request, const char *name);
/* Whether the query has this name, with a value or without. */
bool http_query_has(const struct http_request *request, const char *name);
/* Adds a copy of this Set-Cookie line to the answer, in the slot `number` (below HTTP_COOKIES). It
 * replaces an earlier line in that slot. The lines are sent in the order of their slots. */
void http_set_cookie(struct http_request *request, unsigned number, const char *line);
/* Calls over once the answer is sent or the browser has left. Use at most HTTP_OVERS_MAX times. */
void http_on_over(struct http_request *request, void (*over)(void *arg), void *arg);
/* Returns when the request's last byte reached this machine, by the steady clock. A stalled portal
 * reads it much later. Call this before the request begins to wait for anything. */
uint64_t http_came_ms(const struct http_request *request);
/* Whether the browser has closed its connection, or only the half on which it sends. */
bool http_has_left(const struct http_request *request);
/* The address at the other end: a browser's, or a proxy's. */
void http_address(const struct http_request *request, char *out, size_t size);

struct http_field {
    const char *name, *value;
};

struct http_answer {
    unsigned status;
    struct bytes body; /* The body is copied, unless is_static is set. */
    bool is_static;
    struct http_field headers[HTTP_HEADERS_MAX]; /* Copied. Those with a NULL value are left out. */
};
void http_answer(struct http_request *request, const struct http_answer *answer);
/* Like http_answer(), but the body is this whole open file, which the caller may close at once. */
void http_answer_file(struct http_request *request, const struct http_answer *answer, int file);
void http_answer_range(struct http_request *request, const struct http_answer *answer, int file,
    struct byte_range range);

/* ---- answers without an end ---- */

struct http_feed;

/* Answers the request with text that is sent piece by piece. gone is called once, when the browser
 * has left or everything was sent; the feed is not valid afterwards. Without memory, it answers the
 * request with an error and returns NULL. */
struct http_feed *http_feed_begin(
    struct http_request *request, const char *type, void (*gone)(void *arg), void *arg);
/* Copies the text. False: the browser reads too slowly, or there is no memory. Then end the feed.
 * A browser that closes its connection ends the feed. One that vanishes is noticed by sending. */
bool http_feed_send(struct http_feed *feed, struct bytes text);
void http_feed_end(struct http_feed *feed);

/* ---- the server ---- */

struct http_options {
    const char *host;
    int port;
    /* Above this limit, the server closes the connections that have kept it waiting longest, for a
     * request or for reading an answer. So idle strangers cannot lock anybody out. */
    unsigned connections_max;
    /* PEM text, read by http_open(). NULL: plain HTTP. Only one server of a process may set it. */
    const char *certificate, *key;
    void (*handle)(void *arg, struct http_request *request);
    /* Called once when a body exceeds HTTP_BODY_SMALL, because all bodies wait in memory until they
     * are complete. Returns 0 to continue, or the status that refuses the request. */
    unsigned (*admit_large)(void *arg, struct http_request *request);
    /* Answers a request whose body was refused with this status. NULL: only the status is sent. */
    void (*refuse)(struct http_request *request, unsigned status);
    /* Called for each answer. It may put further headers into out, which is zeroed. May be NULL. */
    void (*add_headers)(
        void *arg, const struct http_request *request, struct http_field out[HTTP_HEADERS_MAX]);
    /* Called for each answer, before it is sent. It may be NULL. */
    void (*answered)(void *arg, const struct http_request *request, unsigned status);
    void *arg;
};

/* Whether a server would start with this certificate and key, both as PEM text. Opens no port. */
bool http_takes_certificate(const char *certificate, const char *key);

int http_open(
    struct http **out, uv_loop_t *loop, const struct http_options *options, struct error *err);
/* Replaces the certificate for new connections. The server must have been opened with one. Returns
 * false, and keeps the old certificate, if the new one cannot be used. */
bool http_set_certificate(struct http *http, const char *certificate, const char *key);
/* When the certificate begins and expires, since 1970 UTC. 0: the server has none. */
int64_t http_certificate_begins_ms(const struct http *http);
int64_t http_certificate_ends_ms(const struct http *http);
/* How many answers have had a status of this class: 2 for 200 to 299. */
uint64_t http_answers(const struct http *http, unsigned status_class);
/* Takes no new requests, and ends when those that are open have been answered. Run the loop until
 * it is empty, then call http_free(). */
void http_close(struct http *http);
void http_free(struct http *http);

#endif
