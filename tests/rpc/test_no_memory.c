/* A server whose memory ends while a stranger connects, or while it answers. */
#include "rpc/client.h"
#include "rpc/server.h"
#include "tests/lib/shortage.h"
#include "tests/lib/steady_clock.h"
#include "tests/lib/test.h"
#include "tests/rpc/wild.h"
#include <zhurnal/v1/entry.pb-c.h>

#include <signal.h>
#include <stdlib.h>

enum { LATE_MS = 15000, ALLOCATIONS_MAX = 100 };

struct fixture {
    uv_loop_t loop;
    struct rpc_server *server;
    int port;
    struct wild wild;
    bool stopped;
};

static void on_message(struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    (void)message;
    if (rpc_call_send_encoded(call, encoded) == STATUS_OK) {
        rpc_call_finish(call, GRPC_OK, NULL, bytes_of(NULL, 0));
    }
}

static const struct rpc_method methods[] = {
    {.path = "/t/Echo", .kind = RPC_UNARY, .on_message = on_message},
    {.path = "/t/Stream", .kind = RPC_BIDI_STREAM, .on_message = on_message},
};

static int set_up(void **state)
{
    static struct fixture f;
    const struct rpc_server_options options = {0};
    struct error err;
    f = (struct fixture){
        .wild = {.loop = &f.loop, .fd = -1, .late_ns = uv_hrtime() + UINT64_C(1000000) * LATE_MS}};
    assert_int_equal(uv_loop_init(&f.loop), 0);
    f.server = rpc_server_create(&f.loop, &options);
    assert_non_null(f.server);
    assert_int_equal(
        rpc_server_register(f.server, methods, sizeof methods / sizeof *methods, NULL), STATUS_OK);
    assert_int_equal(rpc_server_listen(f.server, "127.0.0.1", &f.port, &err), STATUS_OK);
    *state = &f;
    return 0;
}

static void on_stopped(void *arg)
{
    *(bool *)arg = true;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;
    (void)shortage_end();
    rpc_server_stop(f->server, 0, on_stopped, &f->stopped);
    while (!f->stopped) {
        turn(&f->wild);
    }
    rpc_server_destroy(f->server);
    uv_run(&f->loop, UV_RUN_DEFAULT);
    assert_int_equal(uv_loop_close(&f->loop), 0);
    return 0;
}

static void who_finds_no_memory_keeps_nobody_else_out(void **state)
{
    struct fixture *f = *state;
    struct frame frame;
    bool failed = true;
    for (unsigned i = 0; failed; i++) {
        assert_true(i < ALLOCATIONS_MAX);
        shortage_begin(i, 2);
        const int strangers[] = {dial(f->port), dial(f->port)};
        run_for(&f->wild, 5);
        failed = shortage_end();
        close(strangers[0]);
        close(strangers[1]);
        f->wild.size = 0;
        greet(&f->wild, f->port, 0);
        assert_true(hear(&f->wild, SETTINGS, &frame));
        close(f->wild.fd);
    }
}

/* Returns false if there was enough memory. */
static bool call_without_memory(struct fixture *f, const struct request *r, unsigned pass)
{
    struct frame frame;
    f->wild.size = 0;
    greet(&f->wild, f->port, 0);
    assert_true(hear(&f->wild, SETTINGS, &frame));
    shortage_begin(pass, 1);
    bool open = say_request(&f->wild, 1, r);
    if (open && !r->end) {
        (void)message(&f->wild, 1);
    }
    run_for(&f->wild, 5);
    bool failed = shortage_end();
    close(f->wild.fd);
    return failed;
}

/* It may even lack the memory to say so. */
static void a_call_without_memory_ends(void **state)
{
    struct fixture *f = *state;
    static const struct request requests[] = {
        {.path = "/t/Echo"},
        {.path = "/t/Echo", .timeout = "1S"},
        {.path = "/t/Echo", .timeout = "soon"},
        {.path = "/t/Echo", .end = true},
        {.path = "/t/Stream"},
        {.path = "/no.such/Method"},
        {.path = "/t/Echo", .method = "GET"},
    };
    for (size_t i = 0; i < sizeof requests / sizeof *requests; i++) {
        unsigned pass = 0;
        while (call_without_memory(f, &requests[i], pass)) {
            assert_true(++pass < ALLOCATIONS_MAX);
        }
    }
}

static void on_closed(void *arg)
{
    *(bool *)arg = true;
}

/* Returns false if there was enough memory. */
static bool ask_without_memory(struct fixture *f, unsigned pass)
{
    const struct rpc_channel_options channel_options = {.host = "127.0.0.1", .port = f->port};
    const struct rpc_stream_options options = {
        .path = "/t/Echo", .timeout_ms = 1000, .wait_for_ready = true};
    const Zhurnal__V1__Actor actor = ZHURNAL__V1__ACTOR__INIT;
    struct rpc_channel *channel;
    struct rpc_answer answer;
    struct error err;
    bool closed = false;
    shortage_begin(pass, 1);
    int status = rpc_channel_open(&channel, &f->loop, &channel_options, &err);
    if (status == STATUS_OK) {
        (void)rpc_unary_sync(channel, &options, &actor.base, &answer);
        rpc_answer_deinit(&answer);
        rpc_channel_close(channel, on_closed, &closed);
    }
    while (status == STATUS_OK && !closed) {
        turn(&f->wild);
    }
    bool failed = shortage_end();
    return failed;
}

static void a_client_without_memory_gets_an_answer(void **state)
{
    struct fixture *f = *state;
    unsigned pass = 0;
    while (ask_without_memory(f, pass)) {
        assert_true(++pass < 3 * ALLOCATIONS_MAX);
    }
}

int main(void)
{
    /* As every program that has sockets of libuv must. */
    (void)signal(SIGPIPE, SIG_IGN);
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(who_finds_no_memory_keeps_nobody_else_out),
        TEST_WITH_FIXTURE(a_call_without_memory_ends),
        TEST_WITH_FIXTURE(a_client_without_memory_gets_an_answer),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
