/* The portal's door for browsers, without the portal. */
#include "portal/http/http.h"
#include "portal/http/http_daemons.h"
#include "tests/lib/ports.h"
#include "tests/lib/test.h"

#include <glob.h>
#include <netinet/in.h>
#include <signal.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>

enum { CONNECTIONS = 10, SILENT = 200, LATE_MS = 20000, OK = 200, LARGE = 8 << 20 };
enum { PAGES = 2 * HTTP_CONNECTIONS_OF_DAEMON + 1 };

static const char request[] = "GET / HTTP/1.1\r\nHost: x\r\n\r\n";
static const char large_request[] = "GET /large HTTP/1.1\r\nHost: x\r\n\r\n";

struct fixture {
    uv_loop_t loop;
    uv_timer_t timer;
    struct http *http;
    int port;
    bool late, is_closed;
    struct http_request *held[PAGES];
    size_t held_count;
};

/* More than the kernel takes for somebody who reads nothing. */
static void on_request(void *arg, struct http_request *asked)
{
    static uint8_t large[LARGE];
    size_t size = strcmp(asked->path, "/large") == 0 ? sizeof large : 0;
    struct fixture *f = arg;
    if (strcmp(asked->path, "/held") == 0) {
        f->held[f->held_count++] = asked;
        return;
    }
    http_answer(asked,
        &(struct http_answer){.status = OK, .body = bytes_of(large, size), .is_static = true});
}

static void on_late(uv_timer_t *timer)
{
    ((struct fixture *)timer->data)->late = true;
}

static int open_server(void **state, unsigned connections_max)
{
    static struct fixture f;
    f = (struct fixture){.port = free_port()};
    const struct http_options options = {.host = "127.0.0.1",
        .port = f.port,
        .connections_max = connections_max,
        .handle = on_request,
        .arg = &f};
    assert_int_equal(uv_loop_init(&f.loop), 0);
    (void)uv_timer_init(&f.loop, &f.timer);
    f.timer.data = &f;
    (void)uv_timer_start(&f.timer, on_late, LATE_MS, 0);
    assert_int_equal(http_open(&f.http, &f.loop, &options, NULL), STATUS_OK);
    *state = &f;
    return 0;
}

static int set_up(void **state)
{
    return open_server(state, CONNECTIONS);
}

static int set_up_large(void **state)
{
    return open_server(state, HTTP_CONNECTIONS_MAX);
}

static int tear_down(void **state)
{
    struct fixture *f = *state;
    uv_close((uv_handle_t *)&f->timer, NULL);
    if (!f->is_closed) {
        http_close(f->http);
    }
    (void)uv_run(&f->loop, UV_RUN_DEFAULT);
    http_free(f->http);
    return uv_loop_close(&f->loop);
}

static int connect_to(const struct fixture *f)
{
    const struct sockaddr_in address = {.sin_family = AF_INET,
        .sin_addr.s_addr = htonl(INADDR_LOOPBACK),
        .sin_port = htons((uint16_t)f->port)};
    int fd = socket(AF_INET, SOCK_STREAM, 0);
    assert_int_equal(connect(fd, (const struct sockaddr *)&address, sizeof address), 0);
    return fd;
}

/* True: the answer has come. */
static bool ask(struct fixture *f, int fd)
{
    char answer[512] = "";
    assert_int_equal(send(fd, request, sizeof request - 1, MSG_NOSIGNAL), sizeof request - 1);
    ssize_t size = -1;
    while (size < 0 && !f->late) {
        (void)uv_run(&f->loop, UV_RUN_ONCE);
        size = recv(fd, answer, sizeof answer - 1, MSG_DONTWAIT);
    }
    assert_false(f->late);
    return strncmp(answer, "HTTP/1.1 200", strlen("HTTP/1.1 200")) == 0;
}

/* Until the answer has begun, or the portal has closed the connection. */
static void await_answer(struct fixture *f, int fd)
{
    char byte;
    while (recv(fd, &byte, 1, MSG_PEEK | MSG_DONTWAIT) < 0 && !f->late) {
        (void)uv_run(&f->loop, UV_RUN_ONCE);
    }
    assert_false(f->late);
}

/* The strangers send this, or nothing if it is NULL. */
static void keep_nobody_out(struct fixture *f, const char *sent)
{
    int silent[SILENT];
    for (int i = 0; i < SILENT; i++) {
        silent[i] = connect_to(f);
        if (sent != NULL) {
            (void)send(silent[i], sent, strlen(sent), MSG_NOSIGNAL);
            await_answer(f, silent[i]);
        }
        (void)uv_run(&f->loop, UV_RUN_NOWAIT);
    }
    int browser = connect_to(f);
    assert_true(ask(f, browser));
    assert_true(ask(f, browser)); /* It stays connected. */
    (void)close(browser);
    for (int i = 0; i < SILENT; i++) {
        (void)close(silent[i]);
    }
}

static void silent_strangers_keep_nobody_out(void **state)
{
    keep_nobody_out(*state, NULL);
}

static void strangers_who_read_no_answer_keep_nobody_out(void **state)
{
    keep_nobody_out(*state, large_request);
}

/* A busy portal has few turns of its loop, and a save may stand behind many new connections. */
static void one_turn_takes_many_connections(void **state)
{
    enum { BEFORE = 60 };
    struct fixture *f = *state;
    int fds[BEFORE + 1];
    for (int i = 0; i <= BEFORE; i++) {
        fds[i] = connect_to(f);
    }
    assert_int_equal(
        send(fds[BEFORE], request, sizeof request - 1, MSG_NOSIGNAL), sizeof request - 1);
    (void)uv_run(&f->loop, UV_RUN_ONCE);
    assert_int_equal(http_answers(f->http, OK / 100), 1);
    for (int i = 0; i <= BEFORE; i++) {
        (void)close(fds[i]);
    }
}

/* Each daemon of libmicrohttpd has one. */
static size_t count_epolls(void)
{
    glob_t found;
    size_t count = 0;
    assert_int_equal(glob("/proc/self/fd/*", 0, NULL, &found), 0); // NOLINT(concurrency-mt-unsafe)
    for (size_t i = 0; i < found.gl_pathc; i++) {
        char target[64] = "";
        count += readlink(found.gl_pathv[i], target, sizeof target - 1) > 0 &&
            strstr(target, "eventpoll") != NULL;
    }
    globfree(&found);
    return count;
}

static int hold_request(struct fixture *f)
{
    static const char held[] = "GET /held HTTP/1.1\r\nHost: x\r\n\r\n";
    const size_t before = f->held_count;
    const int fd = connect_to(f);
    assert_int_equal(send(fd, held, sizeof held - 1, MSG_NOSIGNAL), sizeof held - 1);
    while (f->held_count == before && !f->late) {
        (void)uv_run(&f->loop, UV_RUN_ONCE);
    }
    assert_false(f->late);
    return fd;
}

static void many_open_requests_are_spread_and_all_get_their_last_answer(void **state)
{
    struct fixture *f = *state;
    int fds[PAGES];
    const size_t epolls = count_epolls();
    for (size_t i = 0; i < PAGES; i++) {
        fds[i] = hold_request(f);
    }
    assert_int_equal(count_epolls(), epolls + 2);
    http_close(f->http);
    f->is_closed = true;
    for (size_t i = 0; i < PAGES; i++) {
        http_answer(f->held[i], &(struct http_answer){.status = OK});
    }
    for (size_t i = 0; i < PAGES; i++) {
        char byte;
        await_answer(f, fds[i]);
        assert_int_equal(recv(fds[i], &byte, 1, 0), 1);
        (void)close(fds[i]);
    }
}

static void a_request_knows_that_its_browser_has_left(void **state)
{
    struct fixture *f = *state;
    const int fd = hold_request(f);
    assert_false(http_has_left(f->held[0]));
    (void)close(fd);
    while (!http_has_left(f->held[0]) && !f->late) {
        (void)uv_run(&f->loop, UV_RUN_NOWAIT);
    }
    assert_false(f->late);
    http_answer(f->held[0], &(struct http_answer){.status = OK});
}

static void without_descriptors_it_rests_until_a_connection_ends(void **state)
{
    struct fixture *f = *state;
    struct rlimit limit;
    const int first = connect_to(f);
    assert_true(ask(f, first));
    const int second = connect_to(f);
    assert_int_equal(getrlimit(RLIMIT_NOFILE, &limit), 0);
    assert_int_equal(setrlimit(RLIMIT_NOFILE, &(struct rlimit){0, limit.rlim_max}), 0);
    (void)uv_run(&f->loop, UV_RUN_ONCE);
    assert_int_equal(setrlimit(RLIMIT_NOFILE, &limit), 0);
    (void)uv_run(&f->loop, UV_RUN_NOWAIT);
    assert_int_equal(send(second, request, sizeof request - 1, MSG_NOSIGNAL), sizeof request - 1);
    (void)uv_run(&f->loop, UV_RUN_NOWAIT);
    assert_int_equal(http_answers(f->http, OK / 100), 1);
    (void)close(first);
    await_answer(f, second);
    (void)close(second);
}

int main(void)
{
    /* As every program that has sockets of libuv must. */
    (void)signal(SIGPIPE, SIG_IGN);
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(silent_strangers_keep_nobody_out),
        TEST_WITH_FIXTURE(strangers_who_read_no_answer_keep_nobody_out),
        TEST_WITH_FIXTURE(one_turn_takes_many_connections),
        cmocka_unit_test_setup_teardown(
            many_open_requests_are_spread_and_all_get_their_last_answer, set_up_large, tear_down),
        TEST_WITH_FIXTURE(a_request_knows_that_its_browser_has_left),
        TEST_WITH_FIXTURE(without_descriptors_it_rests_until_a_connection_ends),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
