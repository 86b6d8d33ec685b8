/* Calls when a connection or a server comes to its end. */
#include "tests/rpc/calls.h"

#include <signal.h>

static void a_lost_server_is_unavailable_and_found_again(void **state)
{
    struct fixture *f = *state;
    struct outcome o;
    start(f, "/test.Test/Keep", hello, &o);
    while (f->call == NULL && !f->late) {
        uv_run(&f->loop, UV_RUN_ONCE);
    }
    assert_false(f->late);
    stop_server(f, 0);
    run_until(f, &o.over);
    assert_int_equal(o.code, GRPC_UNAVAILABLE);
    assert_false(o.answered);
    assert_false(o.not_sent);
    o = call(f, "/test.Test/Echo", hello);
    assert_int_equal(o.code, GRPC_UNAVAILABLE);
    assert_true(o.not_sent);
    assert_non_null(strstr(o.sentence, "127.0.0.1"));
    start_server(f);
    Grpc__Health__V1__HealthCheckRequest request = GRPC__HEALTH__V1__HEALTH_CHECK_REQUEST__INIT;
    struct rpc_stream_options options = options_of("/test.Test/Echo", &o);
    o = (struct outcome){.f = f};
    options.wait_for_ready = true;
    options.timeout_ms = LATE_MS / 2;
    assert_non_null(rpc_unary_start(f->channel, &options, &request.base));
    run_until(f, &o.over);
    assert_int_equal(o.code, GRPC_OK);
}

static void the_pause_grows_while_each_new_connection_ends_at_once(void **state)
{
    struct fixture *f = *state;
    for (unsigned ended = 0; ended <= 3; ended++) {
        while (rpc_channel_state(f->channel) != RPC_CHANNEL_READY && !f->late) {
            uv_run(&f->loop, UV_RUN_ONCE);
        }
        /* The last connection has lived long, and the others have no age on any machine. */
        f->channel->ready_ms = ended < 3 ? UINT64_MAX / 2 : 0;
        http2_connection_close(f->channel->current->http2, "too many pings");
        while (rpc_channel_state(f->channel) != RPC_CHANNEL_WAITING && !f->late) {
            uv_run(&f->loop, UV_RUN_ONCE);
        }
        assert_false(f->late);
        assert_int_equal(f->channel->failures, ended < 3 ? ended + 2 : 1);
    }
}

static void a_server_that_stops_lets_calls_finish(void **state)
{
    struct fixture *f = *state;
    struct outcome o;
    start(f, "/test.Test/Keep", hello, &o);
    while (f->call == NULL && !f->late) {
        uv_run(&f->loop, UV_RUN_ONCE);
    }
    assert_false(f->late);
    rpc_server_stop(f->server, 5000, on_stopped, f);
    for (unsigned i = 0; i < 20; i++) {
        uv_run(&f->loop, UV_RUN_NOWAIT);
    }
    assert_false(o.over);
    rpc_call_finish(f->call, GRPC_ABORTED, "as it was", bytes_of(NULL, 0));
    run_until(f, &o.over);
    assert_int_equal(o.code, GRPC_ABORTED);
    run_until(f, &f->stopped);
    rpc_server_destroy(f->server);
    health_service_destroy(f->health);
    f->server = NULL;
}

static void one_call_after_another_needs_no_callbacks(void **state)
{
    struct fixture *f = *state;
    Grpc__Health__V1__HealthCheckRequest request = GRPC__HEALTH__V1__HEALTH_CHECK_REQUEST__INIT;
    const struct rpc_stream_options options = {.path = "/grpc.health.v1.Health/Check",
        .response = &grpc__health__v1__health_check_response__descriptor};
    struct rpc_answer answer;
    for (int serving = 0; serving <= 1; serving++) {
        (void)health_service_set(f->health, "", serving != 0);
        assert_int_equal(rpc_unary_sync(f->channel, &options, &request.base, &answer), GRPC_OK);
        const Grpc__Health__V1__HealthCheckResponse *response = (const void *)answer.message;
        assert_int_equal(response->status,
            serving ? GRPC__HEALTH__V1__HEALTH_CHECK_RESPONSE__SERVING_STATUS__SERVING
                    : GRPC__HEALTH__V1__HEALTH_CHECK_RESPONSE__SERVING_STATUS__NOT_SERVING);
        rpc_answer_deinit(&answer);
    }
    request.service = hello;
    assert_int_equal(rpc_unary_sync(f->channel, &options, &request.base, &answer), GRPC_NOT_FOUND);
    rpc_answer_deinit(&answer);
}

static void closing_a_channel_ends_its_calls(void **state)
{
    struct fixture *f = *state;
    struct outcome o;
    start(f, "/test.Test/Keep", hello, &o);
    while (f->call == NULL && !f->late) {
        uv_run(&f->loop, UV_RUN_ONCE);
    }
    assert_false(f->late);
    rpc_channel_close(f->channel, on_closed, f);
    assert_false(o.over);
    run_until(f, &f->closed);
    assert_true(o.over);
    assert_int_equal(o.code, GRPC_CANCELLED);
    f->closed = false;
    struct error err;
    const struct rpc_channel_options options = {.host = "127.0.0.1", .port = f->port};
    assert_int_equal(rpc_channel_open(&f->channel, &f->loop, &options, &err), STATUS_OK);
}

static void a_connection_without_numbers_left_makes_place_for_another(void **state)
{
    struct fixture *f = *state;
    assert_int_equal(call(f, "/test.Test/Echo", hello).code, GRPC_OK);
    assert_int_equal(
        nghttp2_session_set_next_stream_id(f->channel->current->http2->session, INT32_MAX), 0);
    assert_int_equal(call(f, "/test.Test/Echo", hello).code, GRPC_OK);
    struct outcome o = call(f, "/test.Test/Echo", hello);
    assert_int_equal(o.code, GRPC_UNAVAILABLE);
    assert_true(o.not_sent);
    while (rpc_channel_state(f->channel) != RPC_CHANNEL_READY ||
        call(f, "/test.Test/Echo", hello).code != GRPC_OK) {
        uv_run(&f->loop, UV_RUN_ONCE);
        assert_false(f->late);
    }
}

static void a_flush_sends_without_another_turn_of_the_loop(void **state)
{
    struct fixture *f = *state;
    struct outcome o;
    assert_int_equal(call(f, "/test.Test/Echo", hello).code, GRPC_OK);
    const struct http2_connection *http2 = f->channel->current->http2;
    start(f, "/test.Test/Echo", hello, &o);
    uint64_t before = http2->handed;
    rpc_channel_flush(f->channel);
    assert_true(http2->handed > before);
    run_until(f, &o.over);
    assert_int_equal(o.code, GRPC_OK);
}

static void close_at_the_second_attempt(
    struct rpc_channel *channel, enum rpc_channel_state state, const char *why)
{
    struct fixture *f = rpc_channel_user(channel);
    (void)why;
    f->states++;
    if (state == RPC_CHANNEL_CONNECTING) {
        f->states = 0;
        rpc_channel_close(channel, on_closed, f);
    }
}

static void a_channel_that_is_closed_says_no_more(void **state)
{
    enum { LONGER_THAN_A_NAME = 300 };
    struct fixture *f = *state;
    struct error err;
    struct rpc_channel *channel;
    char host[LONGER_THAN_A_NAME + 1] = "";
    memset(host, 'a', LONGER_THAN_A_NAME);
    const struct rpc_channel_options options = {
        .host = host, .port = 1, .on_state = close_at_the_second_attempt, .user = f};
    assert_int_equal(rpc_channel_open(&channel, &f->loop, &options, &err), STATUS_OK);
    run_until(f, &f->closed);
    assert_int_equal(f->states, 0);
    f->closed = false;
}

/* The server shares the loop, so each ping waits for at least one pause. */
static void a_round_trip_is_measured_only_if_that_is_asked_for(void **state)
{
    enum { PAUSE_MS = 3 };
    struct fixture *f = *state;
    struct rpc_channel *channel;
    struct error err;
    const struct rpc_channel_options options = {
        .host = "127.0.0.1", .port = f->port, .measures_round_trip = true};
    assert_int_equal(rpc_channel_open(&channel, &f->loop, &options, &err), STATUS_OK);
    assert_int_equal(rpc_channel_round_trip_us(channel), 0);
    while (rpc_channel_round_trip_us(channel) == 0 && !f->late) {
        uv_run(&f->loop, UV_RUN_NOWAIT);
        uv_sleep(PAUSE_MS);
    }
    assert_false(f->late);
    assert_in_range(rpc_channel_round_trip_us(channel), PAUSE_MS * 1000, LATE_MS * 1000);
    assert_int_equal(rpc_channel_round_trip_us(f->channel), 0);
    rpc_channel_close(channel, on_closed, f);
    run_until(f, &f->closed);
    f->closed = false;
}

int main(void)
{
    /* As every program that has sockets of libuv must. */
    (void)signal(SIGPIPE, SIG_IGN);
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(a_lost_server_is_unavailable_and_found_again),
        TEST_WITH_FIXTURE(the_pause_grows_while_each_new_connection_ends_at_once),
        TEST_WITH_FIXTURE(a_server_that_stops_lets_calls_finish),
        TEST_WITH_FIXTURE(one_call_after_another_needs_no_callbacks),
        TEST_WITH_FIXTURE(closing_a_channel_ends_its_calls),
        TEST_WITH_FIXTURE(a_connection_without_numbers_left_makes_place_for_another),
        TEST_WITH_FIXTURE(a_flush_sends_without_another_turn_of_the_loop),
        TEST_WITH_FIXTURE(a_channel_that_is_closed_says_no_more),
        TEST_WITH_FIXTURE(a_round_trip_is_measured_only_if_that_is_asked_for),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
