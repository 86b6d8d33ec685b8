/* Accepts connections, spreads them over daemons of libmicrohttpd, and runs these on a libuv loop.
 *
 * Whenever a connection is resumed, libmicrohttpd walks all suspended connections of its daemon,
 * and each open page has one. So a daemon gets only a few connections, and the cost of a request
 * does not grow with the number of open pages. Only http.c uses this. Threads: the loop's. */
#ifndef PORTAL_HTTP_HTTP_DAEMONS_H
#define PORTAL_HTTP_HTTP_DAEMONS_H

#include <uv.h>

#include <stdbool.h>
#include <sys/queue.h>

enum { HTTP_CONNECTIONS_OF_DAEMON = 128 };

struct MHD_Daemon;

/* The owner sets the first group of fields, and zeroes the others. */
struct http_daemons {
    int listener;             /* A socket that listens. http_daemons_close() closes it. */
    unsigned connections_max; /* Further connections wait in the kernel. */
    /* Makes a daemon that uses epoll, and has no socket to listen at. NULL: it has failed. */
    struct MHD_Daemon *(*start)(void *arg);
    /* Whether a request waits for its answer, or a feed is still open. */
    bool (*is_in_use)(void *arg);
    void *arg;

    uv_poll_t listening;
    TAILQ_HEAD(, http_daemon) all;
    unsigned connections;
    bool is_closing;
};

/* False: no daemon starts, and the listener is still the caller's. */
bool http_daemons_open(struct http_daemons *daemons, uv_loop_t *loop);
/* Runs this daemon in the next turn of the loop, because one of its connections was resumed. */
void http_daemons_wake(struct http_daemons *daemons, const struct MHD_Daemon *woken);
/* Accepts no more, and stops the daemons as soon as they are not in use. Run the loop until it is
 * empty, then call http_daemons_deinit(). */
void http_daemons_close(struct http_daemons *daemons);
void http_daemons_deinit(struct http_daemons *daemons);

#endif
