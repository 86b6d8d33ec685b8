/* What one certificate may use of a server, and who is answered when others have used up the rest.
 */
#include "rpc/client.h"
#include "rpc/health_service.h"
#include "rpc/server.h"
#include "tests/lib/certificates.h"
#include "tests/lib/test.h"

#include <signal.h>
#include <stdio.h>

enum {
    LATE_MS = 30000,
    CLUSTER = 0x5A,
    NODE = 0xA1,
    CALLERS = 7, /* The last two are an operator and another node. */
    OPERATOR = 5,
    PEER = 6,
    CONNECTIONS_MAX = 64, /* 55 are for clients. */
    SHARE_OF_CONNECTIONS = 13,
    HELD_MAX = 4 << 20,
    PIECE = 60000, /* Uses 64 KiB. */
    PIECES = 20,   /* More than fit into one caller's share. */
    FITTING = 15,  /* As many fit. */
    REPLY = 200000,
    UNREAD_MS = 200,
    SLOW_MS = 5,
};

struct outcome {
    struct rpc_stream *stream; /* NULL: the call has ended. */
    enum grpc_code code;
    char sentence[128];
    unsigned messages;
    bool stops; /* Reads nothing after the first message. */
};

struct caller {
    struct tls_context *tls;
    struct rpc_channel *channel;
    struct outcome outcomes[PIECES + 1];
};

struct fixture {
    uv_loop_t loop;
    uv_timer_t timer;
    struct authority *authority;
    struct tls_context *server_tls;
    struct rpc_server *server;
    struct health_service *health;
    int port;
    bool late, stopped;
    bool expelled; /* The other node is not a member. */
    unsigned closing;
    struct caller callers[CALLERS];
    unsigned reports, dones, slow;
    char reported[128];
};

/* ---- the server ---- */

static void on_echo(struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    (void)message;
    if (rpc_call_send_encoded(call, encoded) == STATUS_OK) {
        rpc_call_finish(call, GRPC_OK, NULL, bytes_of(NULL, 0));
    }
}

/* More than the client's window, so a part of it stays with the server. */
static void on_much(struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    static const uint8_t reply[REPLY];
    (void)message;
    (void)encoded;
    for (int i = 0; i < 3; i++) {
        (void)rpc_call_send_encoded(call, bytes_of(reply, sizeof reply));
    }
}

static void on_slow(struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    ((struct fixture *)rpc_call_context(call))->slow++;
    uv_sleep(SLOW_MS);
    on_echo(call, message, encoded);
}

static void on_slow_start(struct rpc_call *call)
{
    ((struct fixture *)rpc_call_context(call))->slow++;
    uv_sleep(SLOW_MS);
}

static void on_done(struct rpc_call *call)
{
    struct fixture *f = rpc_call_context(call);
    f->dones++;
}

static const struct rpc_method methods[] = {
    {.path = "/t/Echo", .kind = RPC_UNARY, .on_message = on_echo},
    {.path = "/t/Much", .kind = RPC_SERVER_STREAM, .on_message = on_much, .on_done = on_done},
    {.path = "/t/Slow", .kind = RPC_UNARY, .on_message = on_slow},
    {.path = "/t/SlowStart", .kind = RPC_UNARY, .on_start = on_slow_start, .on_message = on_echo},
    {.path = "/t/Vital", .kind = RPC_UNARY, .vital = true, .on_message = on_echo},
};

enum { METHODS = sizeof methods / sizeof methods[0] };

static void on_limit(
    void *context, const char *peer, const struct identity *identity, const char *why)
{
    struct fixture *f = context;
    assert_int_equal(strncmp(peer, "127.0.0.1:", 10), 0);
    f->reports++;
    (void)snprintf(f->reported, sizeof f->reported, "%s: %s", identity->name, why);
}

static bool is_member(void *context, uint64_t node)
{
    const struct fixture *f = context;
    return node == NODE + 1 && !f->expelled;
}

/* ---- the fixture ---- */

static void on_timer(uv_timer_t *timer)
{
    ((struct fixture *)timer->data)->late = true;
}

static void turn(struct fixture *f)
{
    uv_run(&f->loop, UV_RUN_ONCE);
    assert_false(f->late);
}

static struct tls_context *context_of(
    struct fixture *f, enum tls_role role, struct certificate_request request)
{
    return certificates_context(f->authority, f->authority, role, &request);
}

static struct rpc_channel *open_channel(struct fixture *f, struct tls_context *tls)
{
    const struct rpc_channel_options options = {
        .host = "127.0.0.1", .port = f->port, .tls = tls, .connect_timeout_ms = LATE_MS};
    struct rpc_channel *channel;
    assert_int_equal(rpc_channel_open(&channel, &f->loop, &options, NULL), STATUS_OK);
    while (rpc_channel_state(channel) == RPC_CHANNEL_CONNECTING) {
        turn(f);
    }
    return channel;
}

/* unread_ms 0: the default. */
static int start_all(void **state, unsigned unread_ms)
{
    static struct fixture f;
    f = (struct fixture){.authority = certificates_authority(CLUSTER)};
    assert_int_equal(uv_loop_init(&f.loop), 0);
    uv_timer_init(&f.loop, &f.timer);
    f.timer.data = &f;
    uv_timer_start(&f.timer, on_timer, LATE_MS, 0);
    f.server_tls = context_of(&f, TLS_SERVER, certificates_node(NODE));
    const struct rpc_server_options options = {.tls = f.server_tls,
        .connections_max = CONNECTIONS_MAX,
        .held_max = HELD_MAX,
        .handshake_timeout_ms = LATE_MS,
        .unread_ms = unread_ms,
        .on_limit = on_limit,
        .is_member = is_member,
        .context = &f};
    f.server = rpc_server_create(&f.loop, &options);
    assert_non_null(f.server);
    f.health = health_service_create(f.server);
    assert_non_null(f.health);
    assert_int_equal(rpc_server_register(f.server, methods, METHODS, &f), STATUS_OK);
    assert_int_equal(rpc_server_listen(f.server, "127.0.0.1", &f.port, NULL), STATUS_OK);
    for (int i = 0; i < CALLERS; i++) {
        char name[] = "caller-0";
        name[sizeof name - 2] = (char)('0' + i);
        enum identity_kind kind = i == OPERATOR ? IDENTITY_OPERATOR : IDENTITY_FRONTEND;
        f.callers[i].tls = context_of(&f, TLS_CLIENT,
            i == PEER ? certificates_node(NODE + 1) : certificates_client(kind, name));
        f.callers[i].channel = open_channel(&f, f.callers[i].tls);
        assert_int_equal(rpc_channel_state(f.callers[i].channel), RPC_CHANNEL_READY);
    }
    *state = &f;
    return 0;
}

static int set_up(void **state)
{
    return start_all(state, 0);
}

/* Only for the test of this limit: on a busy machine an honest client may need longer. */
static int set_up_impatient(void **state)
{
    return start_all(state, UNREAD_MS);
}

static void on_closed(void *arg)
{
    ((struct fixture *)arg)->closing--;
}

static void close_channel(struct fixture *f, struct rpc_channel *channel)
{
    f->closing++;
    rpc_channel_close(channel, on_closed, f);
    while (f->closing > 0) {
        turn(f);
    }
}

static void on_stopped(void *arg)
{
    *(bool *)arg = true;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;
    for (int i = 0; i < CALLERS; i++) {
        close_channel(f, f->callers[i].channel);
        tls_context_destroy(f->callers[i].tls);
    }
    if (!f->stopped) {
        rpc_server_stop(f->server, 0, on_stopped, &f->stopped);
    }
    while (!f->stopped) {
        turn(f);
    }
    rpc_server_destroy(f->server);
    health_service_destroy(f->health);
    uv_close((uv_handle_t *)&f->timer, NULL);
    uv_run(&f->loop, UV_RUN_DEFAULT);
    assert_int_equal(uv_loop_close(&f->loop), 0);
    tls_context_destroy(f->server_tls);
    authority_destroy(f->authority);
    return 0;
}

static struct rpc_server_stats stats_of(const struct fixture *f)
{
    struct rpc_server_stats stats;
    rpc_server_stats(f->server, &stats);
    return stats;
}

/* ---- calls ---- */

static void on_status(struct rpc_stream *stream, const struct rpc_result *result)
{
    struct outcome *o = rpc_stream_user(stream);
    o->stream = NULL;
    o->code = result->code;
    (void)snprintf(o->sentence, sizeof o->sentence, "%s", result->sentence);
}

static void on_message(
    struct rpc_stream *stream, const ProtobufCMessage *message, struct bytes encoded)
{
    struct outcome *o = rpc_stream_user(stream);
    (void)message;
    (void)encoded;
    o->messages++;
    if (o->stops) {
        rpc_stream_hold(stream);
    }
}

static void start(struct caller *caller, struct outcome *o, const char *path, size_t size)
{
    static const uint8_t message[PIECE];
    const struct rpc_stream_options options = {
        .path = path, .on_message = on_message, .on_status = on_status, .user = o};
    o->stream = rpc_stream_start(caller->channel, &options);
    assert_non_null(o->stream);
    assert_int_equal(rpc_stream_send_encoded(o->stream, bytes_of(message, size)), STATUS_OK);
}

static enum grpc_code call(struct fixture *f, int who, const char *path, size_t size)
{
    struct outcome *o = &f->callers[who].outcomes[PIECES];
    start(&f->callers[who], o, path, size);
    rpc_stream_half_close(o->stream);
    while (o->stream != NULL) {
        turn(f);
    }
    return o->code;
}

/* Sends requests that do not end. Returns how many the server has refused. */
static unsigned fill(struct fixture *f, int who, const char *path)
{
    struct caller *caller = &f->callers[who];
    unsigned refused = 0;
    for (int i = 0; i < PIECES; i++) {
        struct outcome *o = &caller->outcomes[i];
        start(caller, o, path, PIECE);
        while (o->stream != NULL && rpc_stream_unsent(o->stream) > 0) {
            turn(f);
        }
        /* The answer to this call comes after the server has seen the one above. */
        assert_int_equal(call(f, who, "/t/None", 0), GRPC_UNIMPLEMENTED);
    }
    for (int i = 0; i < PIECES; i++) {
        refused += caller->outcomes[i].stream == NULL;
    }
    return refused;
}

/* ---- the tests ---- */

static void one_certificate_uses_a_quarter_of_the_memory(void **state)
{
    struct fixture *f = *state;
    unsigned refused = fill(f, 0, "/t/Echo");
    assert_int_equal(refused, PIECES - FITTING);
    assert_true(stats_of(f).held <= HELD_MAX / 4);
    assert_int_equal(call(f, 0, "/t/Echo", PIECE), GRPC_RESOURCE_EXHAUSTED);
    assert_non_null(strstr(f->callers[0].outcomes[PIECES].sentence, "its whole share"));
    assert_int_equal(call(f, 1, "/t/Echo", PIECE), GRPC_OK);
    /* One line for the log, however often it tries. */
    assert_int_equal(f->reports, 1);
    assert_non_null(strstr(f->reported, "caller-0: its calls use all the memory"));
}

static void health_operators_and_nodes_always_find_room(void **state)
{
    struct fixture *f = *state;
    for (int i = 0; i < OPERATOR; i++) {
        (void)fill(f, i, "/t/Echo");
    }
    /* The last one still has room in its share. */
    struct caller *last = &f->callers[OPERATOR - 1];
    assert_int_equal(call(f, OPERATOR - 1, "/t/Echo", PIECE), GRPC_RESOURCE_EXHAUSTED);
    assert_non_null(strstr(last->outcomes[PIECES].sentence, "other calls use too much"));
    assert_int_equal(call(f, 0, "/grpc.health.v1.Health/Check", 0), GRPC_OK);
    assert_int_equal(call(f, OPERATOR, "/t/Echo", PIECE), GRPC_OK);
    assert_int_equal(call(f, PEER, "/t/Echo", PIECE), GRPC_OK);
}

/* Nobody fills the memory with calls that are answered in any case. */
static void vital_calls_have_a_limit_too(void **state)
{
    struct fixture *f = *state;
    assert_true(fill(f, 0, "/t/Vital") > 0);
    assert_true(stats_of(f).held <= HELD_MAX / 4 + HELD_MAX / 16);
    assert_int_equal(call(f, 1, "/t/Vital", PIECE), GRPC_OK);
}

/* Returns false if the server has refused it. */
static bool watch_health(struct fixture *f, int who, struct outcome *o)
{
    start(&f->callers[who], o, "/grpc.health.v1.Health/Watch", 0);
    rpc_stream_half_close(o->stream);
    while (o->stream != NULL && o->messages == 0) {
        turn(f);
    }
    return o->stream != NULL;
}

static void one_certificate_has_a_quarter_of_the_health_watches(void **state)
{
    static struct outcome outcomes[HEALTH_SERVICE_WATCHERS_MAX];
    struct fixture *f = *state;
    struct outcome other = {0};
    unsigned watches = 0;
    memset(outcomes, 0, sizeof outcomes);
    for (int i = 0; i < HEALTH_SERVICE_WATCHERS_MAX; i++) {
        watches += watch_health(f, 0, &outcomes[i]);
    }
    assert_true(watch_health(f, 1, &other));
    assert_int_equal(watches, HEALTH_SERVICE_WATCHERS_MAX / 4);
    rpc_stream_cancel(other.stream);
    for (int i = 0; i < HEALTH_SERVICE_WATCHERS_MAX; i++) {
        if (outcomes[i].stream != NULL) {
            rpc_stream_cancel(outcomes[i].stream);
        }
    }
    while (other.stream != NULL || stats_of(f).calls > 0) {
        turn(f);
    }
    assert_true(watch_health(f, 0, &outcomes[0]));
}

static void a_node_that_is_no_member_has_a_clients_share(void **state)
{
    struct fixture *f = *state;
    f->expelled = true;
    assert_int_equal(fill(f, PEER, "/t/Echo"), PIECES - FITTING);
}

static void one_certificate_has_a_quarter_of_the_connections(void **state)
{
    struct fixture *f = *state;
    struct rpc_channel *channels[SHARE_OF_CONNECTIONS];
    for (int i = 0; i < SHARE_OF_CONNECTIONS; i++) {
        channels[i] = open_channel(f, f->callers[0].tls);
    }
    /* The last one is above the share, because the fixture has opened one too. */
    while (f->reports == 0) {
        turn(f);
    }
    assert_non_null(strstr(f->reported, "caller-0: it has all the connections"));
    assert_int_equal(call(f, 0, "/t/Echo", 1), GRPC_OK);
    struct rpc_channel *other = open_channel(f, f->callers[1].tls);
    assert_int_equal(rpc_channel_state(other), RPC_CHANNEL_READY);
    assert_int_equal(f->reports, 1);
    close_channel(f, other);
    for (int i = 0; i < SHARE_OF_CONNECTIONS; i++) {
        close_channel(f, channels[i]);
    }
}

/* They come in one piece. */
static void start_slow(struct fixture *f)
{
    for (int i = 0; i < PIECES; i++) {
        start(&f->callers[0], &f->callers[0].outcomes[i], "/t/Slow", 0);
        rpc_stream_half_close(f->callers[0].outcomes[i].stream);
    }
}

static void requests_of_one_caller_do_not_hold_up_the_loop(void **state)
{
    struct fixture *f = *state;
    start_slow(f);
    assert_int_equal(call(f, 1, "/t/Echo", 0), GRPC_OK);
    assert_in_range(f->slow, 1, PIECES / 2);
    for (int i = 0; i < PIECES; i++) {
        while (f->callers[0].outcomes[i].stream != NULL) {
            turn(f);
        }
        assert_int_equal(f->callers[0].outcomes[i].code, GRPC_OK);
    }
}

static void who_leaves_while_he_waits_is_not_answered(void **state)
{
    struct fixture *f = *state;
    start_slow(f);
    while (f->slow == 0) {
        turn(f);
    }
    for (int i = 0; i < PIECES; i++) {
        if (f->callers[0].outcomes[i].stream != NULL) {
            rpc_stream_cancel(f->callers[0].outcomes[i].stream);
        }
    }
    while (stats_of(f).calls > 0 || stats_of(f).held > 0) {
        turn(f);
    }
    assert_in_range(f->slow, 1, PIECES / 2);
}

/* Otherwise a caller could begin and leave without end, behind a few requests that take long. */
static void who_leaves_while_he_waits_takes_no_memory(void **state)
{
    struct fixture *f = *state;
    struct caller *caller = &f->callers[0];
    start_slow(f);
    struct outcome *last = &caller->outcomes[PIECES];
    start(caller, last, "/t/Slow", PIECE);
    rpc_stream_half_close(last->stream);
    while (stats_of(f).held < PIECE) {
        turn(f);
    }
    rpc_stream_cancel(last->stream);
    while (stats_of(f).held >= PIECE) {
        turn(f);
    }
    assert_in_range(f->slow, 1, PIECES - 1);
    for (int i = 0; i < PIECES; i++) {
        while (caller->outcomes[i].stream != NULL) {
            turn(f);
        }
    }
}

static void what_one_caller_sends_on_many_connections_does_not_hold_up_the_loop(void **state)
{
    enum { MANY = SHARE_OF_CONNECTIONS - 1 };
    struct fixture *f = *state;
    struct caller own[MANY];
    for (int i = 0; i < MANY; i++) {
        own[i] = (struct caller){.channel = open_channel(f, f->callers[0].tls)};
    }
    for (int i = 0; i < MANY; i++) {
        start(&own[i], &own[i].outcomes[0], "/t/SlowStart", 0);
        rpc_stream_half_close(own[i].outcomes[0].stream);
    }
    while (f->slow == 0) {
        turn(f);
    }
    assert_in_range(f->slow, 1, MANY / 2); /* In one turn of the loop. */
    for (int i = 0; i < MANY; i++) {
        while (own[i].outcomes[0].stream != NULL) {
            turn(f);
        }
        assert_int_equal(own[i].outcomes[0].code, GRPC_OK);
        close_channel(f, own[i].channel);
    }
}

static void requests_that_wait_end_with_the_server(void **state)
{
    struct fixture *f = *state;
    start_slow(f);
    while (f->slow == 0) {
        turn(f);
    }
    rpc_server_stop(f->server, 0, on_stopped, &f->stopped);
    while (!f->stopped) {
        turn(f);
    }
    assert_in_range(f->slow, 1, PIECES / 2);
    assert_int_equal(stats_of(f).held, 0);
}

static void an_answer_that_is_not_read_ends_the_call(void **state)
{
    struct fixture *f = *state;
    struct outcome *o = &f->callers[0].outcomes[0];
    o->stops = true;
    start(&f->callers[0], o, "/t/Much", 0);
    rpc_stream_half_close(o->stream);
    while (f->dones == 0) {
        turn(f);
    }
    assert_int_equal(stats_of(f).held, 0);
    assert_int_equal(f->reports, 1);
    assert_non_null(strstr(f->reported, "caller-0: it does not read its answers"));
    if (o->stream != NULL) {
        rpc_stream_release(o->stream);
    }
    while (o->stream != NULL) {
        turn(f);
    }
    assert_int_equal(o->code, GRPC_RESOURCE_EXHAUSTED);
}

int main(void)
{
    /* As every program that has sockets of libuv must. */
    (void)signal(SIGPIPE, SIG_IGN);
    tls_library_init();
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(one_certificate_uses_a_quarter_of_the_memory),
        TEST_WITH_FIXTURE(health_operators_and_nodes_always_find_room),
        TEST_WITH_FIXTURE(vital_calls_have_a_limit_too),
        TEST_WITH_FIXTURE(one_certificate_has_a_quarter_of_the_health_watches),
        TEST_WITH_FIXTURE(a_node_that_is_no_member_has_a_clients_share),
        TEST_WITH_FIXTURE(one_certificate_has_a_quarter_of_the_connections),
        TEST_WITH_FIXTURE(requests_of_one_caller_do_not_hold_up_the_loop),
        TEST_WITH_FIXTURE(who_leaves_while_he_waits_is_not_answered),
        TEST_WITH_FIXTURE(who_leaves_while_he_waits_takes_no_memory),
        TEST_WITH_FIXTURE(what_one_caller_sends_on_many_connections_does_not_hold_up_the_loop),
        TEST_WITH_FIXTURE(requests_that_wait_end_with_the_server),
        cmocka_unit_test_setup_teardown(
            an_answer_that_is_not_read_ends_the_call, set_up_impatient, tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
