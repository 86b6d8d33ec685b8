#include "portal/http/http_daemons.h"

#include <microhttpd.h>

#include <errno.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <unistd.h>

/* Accept many connections per turn of a busy loop, or a save would wait long behind others. */
enum { ACCEPTS_IN_TURN = 320 };

struct http_daemon {
    struct http_daemons *daemons;
    struct MHD_Daemon *server;
    uv_poll_t poll;   /* libmicrohttpd's own epoll descriptor. */
    uv_timer_t timer; /* When libmicrohttpd wants to run next. */
    unsigned connections;
    TAILQ_ENTRY(http_daemon) link;
};

/* ---- running ---- */

static void on_timer(uv_timer_t *timer);
static void on_listener_ready(uv_poll_t *poll, int status, int events);

/* Lets libmicrohttpd do its pending work, and asks when it must run again. */
static void run_daemon(struct http_daemon *daemon)
{
    struct http_daemons *daemons = daemon->daemons;
    MHD_UNSIGNED_LONG_LONG wait_ms;
    uv_update_time(daemon->timer.loop); /* Its requests may be newer than the loop's time. */
    (void)MHD_run(daemon->server);
    const unsigned before = daemon->connections;
    daemon->connections =
        MHD_get_daemon_info(daemon->server, MHD_DAEMON_INFO_CURRENT_CONNECTIONS)->num_connections;
    daemons->connections = daemons->connections - before + daemon->connections;
    if (daemon->connections < before && !daemons->is_closing &&
        !uv_is_active((uv_handle_t *)&daemons->listening)) {
        (void)uv_poll_start(&daemons->listening, UV_READABLE, on_listener_ready);
    }
    if (MHD_get_timeout(daemon->server, &wait_ms) == MHD_YES) {
        (void)uv_timer_start(&daemon->timer, on_timer, wait_ms, 0);
    } else {
        (void)uv_timer_stop(&daemon->timer);
    }
}

/* Runs all daemons once more before stopping them, because each may have a last answer to send. */
static void stop_if_unused(struct http_daemons *daemons)
{
    struct http_daemon *daemon;
    TAILQ_FOREACH (daemon, &daemons->all, link) {
        run_daemon(daemon);
    }
    if (daemons->is_in_use(daemons->arg)) {
        return;
    }
    TAILQ_FOREACH (daemon, &daemons->all, link) {
        uv_close((uv_handle_t *)&daemon->poll, NULL);
        uv_close((uv_handle_t *)&daemon->timer, NULL);
        MHD_stop_daemon(daemon->server);
    }
}

static void take_turn(struct http_daemon *daemon)
{
    if (daemon->daemons->is_closing) {
        stop_if_unused(daemon->daemons);
    } else {
        run_daemon(daemon);
    }
}

static void on_timer(uv_timer_t *timer)
{
    take_turn(timer->data);
}

static void on_daemon_ready(uv_poll_t *poll, int status, int events)
{
    (void)status;
    (void)events;
    take_turn(poll->data);
}

void http_daemons_wake(struct http_daemons *daemons, const struct MHD_Daemon *woken)
{
    struct http_daemon *daemon;
    TAILQ_FOREACH (daemon, &daemons->all, link) {
        if (daemon->server == woken) {
            (void)uv_timer_start(&daemon->timer, on_timer, 0, 0);
            return;
        }
    }
}

/* ---- accepting ---- */

static struct http_daemon *add_daemon(struct http_daemons *daemons, uv_loop_t *loop)
{
    struct http_daemon *daemon = calloc(1, sizeof *daemon);
    if (daemon == NULL || (daemon->server = daemons->start(daemons->arg)) == NULL) {
        free(daemon);
        return NULL;
    }
    (void)uv_poll_init(loop, &daemon->poll,
        MHD_get_daemon_info(daemon->server, MHD_DAEMON_INFO_EPOLL_FD)->epoll_fd);
    (void)uv_timer_init(loop, &daemon->timer);
    daemon->daemons = daemons;
    daemon->poll.data = daemon->timer.data = daemon;
    (void)uv_poll_start(&daemon->poll, UV_READABLE, on_daemon_ready);
    TAILQ_INSERT_TAIL(&daemons->all, daemon, link);
    return daemon;
}

static struct http_daemon *find_daemon_with_room(struct http_daemons *daemons)
{
    if (daemons->connections >= daemons->connections_max) {
        return NULL;
    }
    struct http_daemon *daemon = TAILQ_FIRST(&daemons->all);
    while (daemon != NULL && daemon->connections >= HTTP_CONNECTIONS_OF_DAEMON) {
        daemon = TAILQ_NEXT(daemon, link);
    }
    return daemon != NULL ? daemon : add_daemon(daemons, daemons->listening.loop);
}

/* Pauses the listener until a connection ends. Without room or descriptors, the listener would stay
 * ready and keep the loop busy. */
static void rest_listener(struct http_daemons *daemons)
{
    if (daemons->connections > 0) {
        (void)uv_poll_stop(&daemons->listening);
    }
}

/* False: no further connection can be taken now. */
static bool accept_one(struct http_daemons *daemons)
{
    struct sockaddr_storage address;
    socklen_t size = sizeof address;
    struct http_daemon *daemon = find_daemon_with_room(daemons);
    if (daemon == NULL) {
        rest_listener(daemons);
        return false;
    }
    const int fd = accept4(
        daemons->listener, (struct sockaddr *)&address, &size, SOCK_NONBLOCK | SOCK_CLOEXEC);
    if (fd < 0) {
        if (errno == EMFILE || errno == ENFILE || errno == ENOBUFS || errno == ENOMEM) {
            rest_listener(daemons);
        }
        return false;
    }
    /* libmicrohttpd closes the socket if this call fails. */
    (void)MHD_add_connection(daemon->server, fd, (struct sockaddr *)&address, size);
    /* libmicrohttpd 1.0 takes the connection in one run, and reads its request in the next. */
    run_daemon(daemon);
    run_daemon(daemon);
    return true;
}

static void on_listener_ready(uv_poll_t *poll, int status, int events)
{
    (void)status;
    (void)events;
    for (unsigned i = 0; i < ACCEPTS_IN_TURN && accept_one(poll->data); i++) {
    }
}

/* ---- start and end ---- */

bool http_daemons_open(struct http_daemons *daemons, uv_loop_t *loop)
{
    TAILQ_INIT(&daemons->all);
    if (add_daemon(daemons, loop) == NULL) {
        return false;
    }
    (void)uv_poll_init(loop, &daemons->listening, daemons->listener);
    daemons->listening.data = daemons;
    (void)uv_poll_start(&daemons->listening, UV_READABLE, on_listener_ready);
    return true;
}

void http_daemons_close(struct http_daemons *daemons)
{
    uv_close((uv_handle_t *)&daemons->listening, NULL);
    (void)close(daemons->listener);
    daemons->is_closing = true;
    (void)uv_timer_start(&TAILQ_FIRST(&daemons->all)->timer, on_timer, 0, 0);
}

void http_daemons_deinit(struct http_daemons *daemons)
{
    struct http_daemon *next;
    for (struct http_daemon *daemon = TAILQ_FIRST(&daemons->all); daemon != NULL; daemon = next) {
        next = TAILQ_NEXT(daemon, link);
        free(daemon);
    }
}
