/* A small HTTP server for monitoring: GET /metrics gets a text, and everything else is refused. It
 * has no TLS and asks for no certificate, so the text may hold nothing about persons.
 *
 * It costs the loop little, whatever its callers do: a request is one short read, at most
 * METRICS_HTTP_CONNECTIONS_MAX are open, and a new one takes the place of the oldest.
 *
 * Threads: the loop's. */
#ifndef NODE_UPKEEP_METRICS_HTTP_H
#define NODE_UPKEEP_METRICS_HTTP_H

#include "base/status.h"

#include <uv.h>

enum { METRICS_HTTP_CONNECTIONS_MAX = 8, METRICS_HTTP_REQUEST_MAX = 4096 };

struct metrics_http;

struct metrics_http_options {
    const char *host; /* An IPv4 or IPv6 address. */
    int port;
    /* Returns the text, which the server frees, or NULL without memory. */
    char *(*text)(void *arg, size_t *size);
    void *arg;
};

int metrics_http_open(struct metrics_http **scrape, uv_loop_t *loop,
    const struct metrics_http_options *options, struct error *err);
/* The port that it listens on, which the system chooses if options.port is 0. */
int metrics_http_port(const struct metrics_http *scrape);
/* Closes the server. The loop must keep running, because it frees `scrape`. NULL is allowed. */
void metrics_http_close(struct metrics_http *scrape);

#endif
