/* Writes that a node passes on to the leader. */
#include "node/peers/peers_private.h"
#include "rpc/status_details.h"
#include "tests/lib/steady_clock.h"
#include "tests/node/wild_peer.h"

#include <linux/filter.h>
#include <signal.h>

struct forwarded {
    bool over;
    enum grpc_code code;
    bool not_sent;
    size_t events;
    char sentence[NOTE_SIZE];
};

static void on_forward_done(
    void *arg, const struct rpc_result *result, const Zhurnal__V1__AppendResponse *response)
{
    struct forwarded *forwarded = arg;
    forwarded->over = true;
    forwarded->events = response != NULL ? response->verdict->n_events : 0;
    forwarded->code = result->code;
    forwarded->not_sent = result->not_sent;
    (void)snprintf(forwarded->sentence, NOTE_SIZE, "%s", result->sentence);
}

static void pass_on(struct fixture *f, struct forwarded *forwarded, uint64_t timeout_ms)
{
    Zhurnal__Peer__V1__ForwardRequest request = ZHURNAL__PEER__V1__FORWARD_REQUEST__INIT;
    *forwarded = (struct forwarded){0};
    assert_int_equal(
        peers_forward(f->peers, THEIRS, &request, timeout_ms, on_forward_done, forwarded),
        STATUS_OK);
}

static void expect_unknown(const struct forwarded *forwarded)
{
    assert_int_equal(forwarded->code, GRPC_UNAVAILABLE);
    assert_false(forwarded->not_sent);
    assert_string_equal(forwarded->sentence, "outcome unknown, send again with the same id");
}

static void a_leader_that_falls_silent_is_not_waited_for(void **state)
{
    struct fixture *f = *state;
    struct forwarded forwarded;
    introduce(f);
    pass_on(f, &forwarded, UINT64_C(10) * LATE_MS);
    run_until_reached(f, &f->calls, 1);
    f->silent = true;
    f->late_ns = uv_hrtime() + UINT64_C(1000000) * DEAD_MS;
    run_until(f, &forwarded.over);
    expect_unknown(&forwarded);
    f->late_ns += UINT64_C(1000000) * LATE_MS;
}

static void a_slow_leader_leaves_the_outcome_unknown(void **state)
{
    struct fixture *f = *state;
    struct forwarded forwarded;
    introduce(f);
    pass_on(f, &forwarded, LATE_MS);
    run_until_reached(f, &f->calls, 1);
    rpc_call_finish(f->kept, GRPC_UNAVAILABLE, "not yet", bytes_of(NULL, 0));
    run_until(f, &forwarded.over);
    pass_on(f, &forwarded, 300);
    run_until(f, &forwarded.over);
    expect_unknown(&forwarded);
}

static void the_leaders_answer_is_passed_on(void **state)
{
    struct fixture *f = *state;
    struct forwarded forwarded;
    introduce(f);
    pass_on(f, &forwarded, LATE_MS);
    run_until_reached(f, &f->calls, 1);
    rpc_call_finish(f->kept, GRPC_UNAVAILABLE, "there is an election", bytes_of(NULL, 0));
    run_until(f, &forwarded.over);
    assert_int_equal(forwarded.code, GRPC_UNAVAILABLE);
    assert_string_equal(forwarded.sentence, "there is an election");
}

static void a_leader_that_refuses_this_node_does_not_refuse_the_client(void **state)
{
    struct fixture *f = *state;
    struct forwarded forwarded;
    struct buffer details;
    buffer_init(&details);
    assert_int_equal(
        status_details_begin(&details, GRPC_PERMISSION_DENIED, "not a member"), STATUS_OK);
    assert_int_equal(status_details_add(&details, PEERS_EPOCH, bytes_of("12345678", 8)), STATUS_OK);
    introduce(f);
    pass_on(f, &forwarded, LATE_MS);
    run_until_reached(f, &f->calls, 1);
    rpc_call_finish(f->kept, GRPC_PERMISSION_DENIED, "not a member", buffer_bytes(&details));
    buffer_deinit(&details);
    run_until(f, &forwarded.over);
    assert_int_equal(forwarded.code, GRPC_UNAVAILABLE);
    assert_non_null(strstr(forwarded.sentence, "use another node"));
}

/* The leader has as much time as the client has left, but at most a minute. */
static void the_deadline_of_the_leader_is_not_reported_as_the_clients(void **state)
{
    struct fixture *f = *state;
    struct forwarded forwarded;
    introduce(f);
    pass_on(f, &forwarded, LATE_MS);
    run_until_reached(f, &f->calls, 1);
    rpc_call_finish(f->kept, GRPC_DEADLINE_EXCEEDED, "too late", bytes_of(NULL, 0));
    run_until(f, &forwarded.over);
    expect_unknown(&forwarded);
}

static void forwarded_writes_have_their_own_connection(void **state)
{
    struct fixture *f = *state;
    struct forwarded forwarded;
    char forwarder[PEER_SIZE];
    introduce(f);
    run_until_reached(f, &f->heard, 1);
    pass_on(f, &forwarded, LATE_MS);
    run_until_reached(f, &f->calls, 1);
    memcpy(forwarder, f->caller, PEER_SIZE);
    assert_string_not_equal(forwarder, f->raft_caller);
    peers_pull(f->peers, 1, 2, 0);
    run_until_reached(f, &f->calls, 2);
    assert_string_equal(f->caller, forwarder);
    rpc_call_abort(f->kept);
    run_until(f, &forwarded.over);
}

/* Each event verdict has two bytes on the wire and a hundred in memory. */
static void a_verdict_on_a_thousand_events_comes_through(void **state)
{
    enum { EVENTS = 1000 };
    static Zhurnal__V1__EventVerdict event = ZHURNAL__V1__EVENT_VERDICT__INIT;
    static Zhurnal__V1__EventVerdict *events[EVENTS];
    struct fixture *f = *state;
    struct forwarded forwarded;
    Zhurnal__V1__Verdict verdict = ZHURNAL__V1__VERDICT__INIT;
    Zhurnal__V1__AppendResponse append = ZHURNAL__V1__APPEND_RESPONSE__INIT;
    Zhurnal__Peer__V1__ForwardResponse response = ZHURNAL__PEER__V1__FORWARD_RESPONSE__INIT;
    for (size_t i = 0; i < EVENTS; i++) {
        events[i] = &event;
    }
    verdict.n_events = EVENTS;
    verdict.events = events;
    append.verdict = &verdict;
    response.response = &append;
    introduce(f);
    pass_on(f, &forwarded, LATE_MS);
    run_until_reached(f, &f->calls, 1);
    rpc_call_reply(f->kept, &response.base);
    run_until(f, &forwarded.over);
    assert_int_equal(forwarded.code, GRPC_OK);
    assert_int_equal(forwarded.events, EVENTS);
}

static void a_write_that_was_not_sent_is_reported_as_not_sent(void **state)
{
    struct fixture *f = *state;
    struct forwarded forwarded;
    f->silent = true;
    introduce(f);
    pass_on(f, &forwarded, LATE_MS);
    run_until(f, &forwarded.over);
    assert_int_equal(forwarded.code, GRPC_UNAVAILABLE);
    assert_true(forwarded.not_sent);
}

/* ---- the probe, with the real kernel ---- */

enum { TICKS_OF_A_PROBE = 7 };

static void deafen(uv_handle_t *handle, void *is_deaf)
{
    struct sock_filter verdict = BPF_STMT(BPF_RET | BPF_K, *(bool *)is_deaf ? 0 : UINT32_MAX);
    const struct sock_fprog filter = {.len = 1, .filter = &verdict};
    uv_os_fd_t fd;
    if (handle->type == UV_TCP && uv_fileno(handle, &fd) == 0) {
        assert_int_equal(setsockopt(fd, SOL_SOCKET, SO_ATTACH_FILTER, &filter, sizeof filter), 0);
    }
}

/* The kernel drops all packets for the wild peer, or takes them again. */
static void set_deaf(struct fixture *f, bool is_deaf)
{
    uv_walk(&f->there, deafen, &is_deaf);
}

/* No connection ends for its silence here, so only the tick can end the write. */
static void stop_leader_with(struct fixture *f, struct forwarded *forwarded)
{
    static struct links_timers timers;
    timers = *links_timers(false);
    timers.keepalive_timeout_ms = 2 * LATE_MS;
    f->peers->timers = &timers;
    f->leader = THEIRS;
    introduce(f);
    run_until_reached(f, &f->connects, 1);
    pass_on(f, forwarded, UINT64_C(10) * LATE_MS);
    run_until_reached(f, &f->calls, 1);
    f->silent = true;
}

/* Before its verdict this node may still have the leader, or have given its vote to another. */
static void expect_end_by_probe(struct fixture *f, uint64_t leader)
{
    struct forwarded forwarded;
    stop_leader_with(f, &forwarded);
    set_deaf(f, true);
    f->leader = leader;
    run_until(f, &forwarded.over);
    set_deaf(f, false);
    expect_unknown(&forwarded);
    assert_int_equal(f->gones > 0, leader == THEIRS);
}

static void a_dead_machine_leaves_the_outcome_unknown(void **state)
{
    expect_end_by_probe(*state, THEIRS);
}

static void a_former_leader_is_probed_while_writes_wait_for_it(void **state)
{
    expect_end_by_probe(*state, 0);
}

static void slow_links_are_not_probed(void **state)
{
    struct fixture *f = *state;
    struct forwarded forwarded;
    stop_leader_with(f, &forwarded);
    f->peers->options.slow_links = true;
    set_deaf(f, true);
    run_until(f, &forwarded.over);
    set_deaf(f, false);
    assert_int_equal(f->gones, 0);
}

static void a_stopped_leader_with_a_full_window_is_awaited_until_another_leads(void **state)
{
    static uint8_t much[1 << 20];
    struct fixture *f = *state;
    struct forwarded forwarded;
    stop_leader_with(f, &forwarded);
    struct rpc_stream *raft = peers_find(f->peers, THEIRS)->stream;
    assert_int_equal(rpc_stream_send_encoded(raft, bytes_of(much, sizeof much)), STATUS_OK);
    run_until_reached(f, &f->ticks, f->ticks + TICKS_OF_A_PROBE);
    assert_int_equal(f->gones, 0);
    assert_false(forwarded.over);
    f->leader = OTHER;
    run_until(f, &forwarded.over);
    expect_unknown(&forwarded);
}

int main(void)
{
    (void)signal(SIGPIPE, SIG_IGN); /* As every program that has sockets of libuv must. */
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(a_leader_that_falls_silent_is_not_waited_for),
        TEST_WITH_FIXTURE(a_slow_leader_leaves_the_outcome_unknown),
        TEST_WITH_FIXTURE(the_leaders_answer_is_passed_on),
        TEST_WITH_FIXTURE(a_leader_that_refuses_this_node_does_not_refuse_the_client),
        TEST_WITH_FIXTURE(the_deadline_of_the_leader_is_not_reported_as_the_clients),
        TEST_WITH_FIXTURE(forwarded_writes_have_their_own_connection),
        TEST_WITH_FIXTURE(a_verdict_on_a_thousand_events_comes_through),
        TEST_WITH_FIXTURE(a_write_that_was_not_sent_is_reported_as_not_sent),
        TEST_WITH_FIXTURE(a_dead_machine_leaves_the_outcome_unknown),
        TEST_WITH_FIXTURE(a_former_leader_is_probed_while_writes_wait_for_it),
        TEST_WITH_FIXTURE(slow_links_are_not_probed),
        TEST_WITH_FIXTURE(a_stopped_leader_with_a_full_window_is_awaited_until_another_leads),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
