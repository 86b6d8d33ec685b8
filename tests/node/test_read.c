/* Calls that read: one function and one row, and everything else is done for them. */
#include "journal/scan.h"
#include "node/service/read.h"
#include "rpc/client.h"
#include "tests/lib/certificates.h"
#include "tests/lib/ledger.h"
#include "tests/lib/solo.h"
#include "tests/lib/steady_clock.h"
#include "tests/lib/test.h"

#include <malloc.h>
#include <semaphore.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

enum { CLUSTER = 0xc1, LATE_MS = 20000, SHORT_MS = 200, INDEX_SHOWN = 4711 };

struct fixture {
    struct solo solo;
    uv_loop_t loop;
    uv_timer_t timer;
    struct authority *authority;
    struct tls_context *server_tls, *client_tls;
    struct rpc_server *server;
    struct rpc_channel *channel;
    struct pool pool;
    struct store store;
    struct node_config config;
    struct service service;
    int port;
    bool late, stopped, closed;
};

/* ---- a call that reads ---- */

static atomic_uint answered;
static _Atomic int64_t seen_ms; /* The time by which rights are judged. */
static int answer_status;
static const char *answer_sentence;

/* For the test whose caller leaves while the function runs. */
static struct {
    bool is_used;
    sem_t begun, go_on;
    char name[IDENTITY_NAME_SIZE];
    uint64_t school;
} gate;

static void wait_at_gate(const Zhurnal__V1__Principal *caller)
{
    if (gate.is_used) {
        (void)sem_post(&gate.begun);
        (void)sem_wait(&gate.go_on);
        (void)snprintf(gate.name, sizeof gate.name, "%s", caller->name);
        gate.school = caller->schools[0];
    }
}

static int answer(struct reading *reading, const void *request, void *reply)
{
    Zhurnal__V1__GetPageResponse *page = reply;
    (void)request;
    wait_at_gate(reading->source.reader->caller);
    atomic_fetch_add(&answered, 1);
    atomic_store(&seen_ms, reading->source.reader->now_ms);
    assert_true(page->index > 0);
    if (answer_sentence != NULL) {
        return error_set(reading->err, answer_status, "%s", answer_sentence);
    }
    page->index = INDEX_SHOWN;
    return answer_status;
}

static int answer_nothing(struct reading *reading, const void *request, void *reply)
{
    (void)reading;
    (void)request;
    (void)reply;
    return STATUS_OK;
}

static void take_any(struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    (void)encoded;
    read_answer(call, message);
}

static struct read_method methods[] = {
    READ_METHOD(read_take_persons, "/test.Reads/Get", get_page, answer),
    READ_METHOD(take_any, "/test.Reads/Count", count_texts, answer_nothing),
    READ_METHOD(take_any, "/test.Reads/Credential", get_credential, answer_nothing),
};

/* ---- the fixture ---- */

static void on_late(uv_timer_t *timer)
{
    ((struct fixture *)timer->data)->late = true;
}

static struct tls_context *front_end(const struct authority *authority)
{
    static const uint64_t school = SOLO_SCHOOL;
    struct certificate_request request = certificates_client(IDENTITY_FRONTEND, "portal");
    request.schools = &school;
    request.school_count = 1;
    return certificates_context(authority, authority, TLS_CLIENT, &request);
}

static void open_channel(struct fixture *f)
{
    const struct rpc_channel_options channel = {
        .host = "127.0.0.1", .port = f->port, .tls = f->client_tls};
    f->closed = false;
    assert_int_equal(rpc_channel_open(&f->channel, &f->loop, &channel, NULL), STATUS_OK);
}

static void open_server(struct fixture *f)
{
    const struct certificate_request node = certificates_node(SOLO_NODE);
    f->authority = certificates_authority(CLUSTER);
    f->server_tls = certificates_context(f->authority, f->authority, TLS_SERVER, &node);
    f->client_tls = front_end(f->authority);
    const struct rpc_server_options options = {.tls = f->server_tls};
    f->server = rpc_server_create(&f->loop, &options);
    assert_non_null(f->server);
    assert_int_equal(
        read_register(&f->service, f->server, methods, sizeof methods / sizeof *methods),
        STATUS_OK);
    assert_int_equal(service_journal_register(&f->service, f->server), STATUS_OK);
    assert_int_equal(rpc_server_listen(f->server, "127.0.0.1", &f->port, NULL), STATUS_OK);
    open_channel(f);
}

static int set_up(void **state)
{
    struct fixture *f = calloc(1, sizeof *f);
    assert_non_null(f);
    solo_open(&f->solo, 1);
    solo_run(&f->solo, LATE_MS);
    assert_int_equal(uv_loop_init(&f->loop), 0);
    assert_int_equal(uv_timer_init(&f->loop, &f->timer), 0);
    f->timer.data = f;
    assert_int_equal(uv_timer_start(&f->timer, on_late, LATE_MS, 0), 0);
    pool_init(&f->pool, &f->loop);
    /* One thread in place of the pool's own number. No other thread runs yet. */
    assert_int_equal(setenv("UV_THREADPOOL_SIZE", "1", 1), 0); /* NOLINT */
    f->service = (struct service){.loop = &f->loop,
        .pool = &f->pool,
        .config = &f->config,
        .store = &f->store,
        .group = f->solo.group};
    open_server(f);
    answered = 0;
    answer_status = STATUS_OK;
    answer_sentence = NULL;
    *state = f;
    return 0;
}

static void on_end(void *arg)
{
    *(bool *)arg = true;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;
    rpc_channel_close(f->channel, on_end, &f->closed);
    rpc_server_stop(f->server, 0, on_end, &f->stopped);
    uv_close((uv_handle_t *)&f->timer, NULL);
    (void)uv_run(&f->loop, UV_RUN_DEFAULT);
    assert_true(f->closed && f->stopped);
    rpc_server_destroy(f->server);
    assert_int_equal(uv_loop_close(&f->loop), 0);
    tls_context_destroy(f->server_tls);
    tls_context_destroy(f->client_tls);
    authority_destroy(f->authority);
    solo_close(&f->solo);
    free(f);
    return 0;
}

static Zhurnal__V1__Actor teacher = ZHURNAL__V1__ACTOR__INIT;

static Zhurnal__V1__GetPageRequest a_request(uint64_t min_index)
{
    Zhurnal__V1__GetPageRequest request = ZHURNAL__V1__GET_PAGE_REQUEST__INIT;
    teacher.person = 7;
    request.actor = &teacher;
    request.school = SOLO_SCHOOL;
    request.min_index = min_index;
    return request;
}

static void expect(struct fixture *f, const Zhurnal__V1__GetPageRequest *request, unsigned ms,
    enum grpc_code code, const char *words)
{
    struct rpc_answer reply;
    const struct rpc_stream_options options = {.path = "/test.Reads/Get",
        .response = &zhurnal__v1__get_page_response__descriptor,
        .timeout_ms = ms,
        .wait_for_ready = true};
    assert_int_equal(rpc_unary_sync(f->channel, &options, &request->base, &reply), code);
    assert_non_null(strstr(reply.sentence, words));
    if (code == GRPC_OK) {
        const Zhurnal__V1__GetPageResponse *page = (const void *)reply.message;
        assert_int_equal(page->index, INDEX_SHOWN);
    }
    rpc_answer_deinit(&reply);
}

/* ---- tests ---- */

static void a_function_and_a_row_answer_a_call(void **state)
{
    struct fixture *f = *state;
    const Zhurnal__V1__GetPageRequest request = a_request(0);
    expect(f, &request, LATE_MS, GRPC_OK, "");
    assert_int_equal(answered, 1);
}

/* Rights depend on the day. */
static void a_clock_that_has_jumped_does_not_decide_who_may_read(void **state)
{
    struct fixture *f = *state;
    const Zhurnal__V1__GetPageRequest request = a_request(0);
    const int64_t true_ms = f->solo.clock.wall_ms;
    f->solo.clock.wall_ms += INT64_C(30) * 86400000;
    expect(f, &request, LATE_MS, GRPC_OK, "");
    assert_int_equal(seen_ms, true_ms);
}

static void its_failure_and_its_sentence_reach_the_caller(void **state)
{
    struct fixture *f = *state;
    const Zhurnal__V1__GetPageRequest request = a_request(0);
    answer_status = STATUS_NOT_FOUND;
    answer_sentence = "there is no page 5";
    expect(f, &request, LATE_MS, GRPC_NOT_FOUND, "there is no page 5");
    answer_status = STATUS_CORRUPT;
    answer_sentence = NULL;
    expect(f, &request, LATE_MS, GRPC_DATA_LOSS, "this node cannot read");
}

static void who_may_not_read_the_school_is_refused_before_anything_is_read(void **state)
{
    struct fixture *f = *state;
    Zhurnal__V1__GetPageRequest request = a_request(0);
    request.school = SOLO_SCHOOL + 1;
    expect(f, &request, LATE_MS, GRPC_PERMISSION_DENIED, "");
    assert_int_equal(answered, 0);
}

/* R23: who tried to read what he may not is on record, without a name. */
static void a_refused_read_is_a_line_in_the_log(void **state)
{
    struct fixture *f = *state;
    const Zhurnal__V1__GetPageRequest request = a_request(0);
    char line[512] = "";
    FILE *file = tmpfile();
    int standard_error = dup(STDERR_FILENO);
    assert_non_null(file);
    answer_status = STATUS_DENIED;
    answer_sentence = "not this person's page";
    (void)fflush(stderr);
    assert_true(dup2(fileno(file), STDERR_FILENO) >= 0);
    expect(f, &request, LATE_MS, GRPC_PERMISSION_DENIED, answer_sentence);
    (void)dup2(standard_error, STDERR_FILENO);
    (void)close(standard_error);
    assert_true(pread(fileno(file), line, sizeof line - 1, 0) > 0);
    assert_non_null(strstr(line, "a read was refused: call=/test.Reads/Get caller=portal"));
    assert_null(strstr(line, "actor"));
    (void)fclose(file);
}

static void nothing_is_read_before_min_index_is_applied(void **state)
{
    struct fixture *f = *state;
    uint64_t next = group_status(f->solo.group).applied.index + 1;
    const Zhurnal__V1__GetPageRequest request = a_request(next);
    expect(f, &request, SHORT_MS, GRPC_DEADLINE_EXCEEDED, "");
    assert_int_equal(answered, 0);
    const struct solo_answer appended = solo_append(&f->solo, solo_mark(&f->solo, 1, 5));
    assert_true(appended.index >= next);
    expect(f, &request, LATE_MS, GRPC_OK, "");
}

/* The right to read, and most of what there is, may still be missing in them. */
static void nothing_is_read_until_the_views_are_rebuilt(void **state)
{
    struct fixture *f = *state;
    const Zhurnal__V1__GetPageRequest request = a_request(0);
    f->store.rebuild_to = group_status(f->solo.group).applied.index + 1;
    expect(f, &request, LATE_MS, GRPC_UNAVAILABLE, "rebuilds its views");
    assert_int_equal(answered, 0);
    (void)solo_append(&f->solo, solo_mark(&f->solo, 1, 5));
    expect(f, &request, LATE_MS, GRPC_OK, "");
}

/* For example after the cluster was put back to an older backup. */
static void who_asks_for_an_index_that_never_comes_is_told_so(void **state)
{
    struct fixture *f = *state;
    const Zhurnal__V1__GetPageRequest request = a_request(UINT64_MAX);
    const unsigned usual_ms = methods[0].rpc.time_max_ms;
    assert_in_range(usual_ms, 1, READ_MAX_MS);
    methods[0].rpc.time_max_ms = SHORT_MS;
    expect(f, &request, 2 * LATE_MS, GRPC_DEADLINE_EXCEEDED, "");
    methods[0].rpc.time_max_ms = usual_ms;
    assert_false(f->late);
}

/* ---- calls that wait ---- */

struct pending_call {
    struct fixture *fixture;
    struct rpc_stream *stream;
    bool over;
    enum grpc_code code;
};

static void on_status(struct rpc_stream *stream, const struct rpc_result *result)
{
    struct pending_call *call = rpc_stream_user(stream);
    call->over = true;
    call->code = result->code;
}

static void start(struct pending_call *call, const Zhurnal__V1__GetPageRequest *request)
{
    const struct rpc_stream_options options = {
        .path = "/test.Reads/Get", .on_status = on_status, .user = call};
    call->stream = rpc_unary_start(call->fixture->channel, &options, &request->base);
    assert_non_null(call->stream);
}

static size_t calls_at_server(struct fixture *f)
{
    struct rpc_server_stats stats;
    rpc_server_stats(f->server, &stats);
    return stats.calls;
}

static void who_waits_for_an_index_is_answered_when_it_is_applied(void **state)
{
    struct fixture *f = *state;
    uint64_t next = group_status(f->solo.group).applied.index + 1;
    const Zhurnal__V1__GetPageRequest at_once = a_request(0);
    const Zhurnal__V1__GetPageRequest waits = a_request(next);
    expect(f, &at_once, LATE_MS, GRPC_OK, "");
    struct pending_call call = {.fixture = f};
    start(&call, &waits);
    while (calls_at_server(f) == 0 && !f->late) {
        (void)uv_run(&f->loop, UV_RUN_ONCE);
    }
    assert_false(f->late);
    assert_false(call.over);
    (void)solo_append(&f->solo, solo_mark(&f->solo, 1, 5));
    while (!call.over && !f->late) {
        (void)uv_run(&f->loop, UV_RUN_ONCE);
    }
    assert_false(f->late);
    assert_int_equal(call.code, GRPC_OK);
}

struct blocker {
    struct pool_job job;
    sem_t go_on;
};

static void run_blocker(struct pool_job *job)
{
    (void)sem_wait(&((struct blocker *)job)->go_on);
}

static void blocker_done(struct pool_job *job)
{
    (void)job;
}

/* The pool has one thread here, so the read waits behind another job until its call is over. */
static void a_call_that_is_over_is_not_read_for(void **state)
{
    struct fixture *f = *state;
    const Zhurnal__V1__GetPageRequest request = a_request(0);
    struct blocker blocker = {.job = {.run = run_blocker, .done = blocker_done}};
    struct pending_call call = {.fixture = f};
    expect(f, &request, LATE_MS, GRPC_OK, "");
    assert_int_equal(sem_init(&blocker.go_on, 0, 0), 0);
    pool_give(&f->pool, &blocker.job);
    start(&call, &request);
    while (f->pool.running < 2 && !f->late) {
        (void)uv_run(&f->loop, UV_RUN_ONCE);
    }
    rpc_stream_cancel(call.stream);
    while ((!call.over || calls_at_server(f) > 0) && !f->late) {
        (void)uv_run(&f->loop, UV_RUN_ONCE);
    }
    assert_int_equal(sem_post(&blocker.go_on), 0);
    while (f->pool.running > 0 && !f->late) {
        (void)uv_run(&f->loop, UV_RUN_ONCE);
    }
    assert_false(f->late);
    assert_int_equal(answered, 1);
    (void)sem_destroy(&blocker.go_on);
}

/* The head's screen asks for many counts at once, and each reads the school's whole log. */
static void counts_of_texts_leave_the_portal_its_threads(void **state)
{
    enum { COUNTS = POOL_SHARE + 1 };
    struct fixture *f = *state;
    const Zhurnal__V1__GetPageRequest request = a_request(0);
    Zhurnal__V1__CountTextsRequest count = ZHURNAL__V1__COUNT_TEXTS_REQUEST__INIT;
    struct blocker blocker = {.job = {.run = run_blocker, .done = blocker_done}};
    struct pending_call calls[COUNTS + 1] = {[COUNTS] = {.fixture = f}};
    count.actor = request.actor;
    count.school = request.school;
    expect(f, &request, LATE_MS, GRPC_OK, "");
    assert_int_equal(sem_init(&blocker.go_on, 0, 0), 0);
    pool_give(&f->pool, &blocker.job);
    for (size_t i = 0; i < COUNTS; i++) {
        const struct rpc_stream_options options = {
            .path = "/test.Reads/Count", .on_status = on_status, .user = &calls[i]};
        assert_non_null(rpc_unary_start(f->channel, &options, &count.base));
    }
    start(&calls[COUNTS], &request);
    while (f->pool.running < COUNTS + 2 && !f->late) {
        (void)uv_run(&f->loop, UV_RUN_ONCE);
    }
    const size_t active = f->pool.lanes[POOL_CALLERS].active;
    assert_int_equal(sem_post(&blocker.go_on), 0);
    for (size_t i = 0; i <= COUNTS; i++) {
        while (!calls[i].over) {
            (void)uv_run(&f->loop, UV_RUN_ONCE);
        }
    }
    (void)sem_destroy(&blocker.go_on);
    assert_int_equal(active, POOL_SHARE + 1);
    assert_false(f->late);
}

/* A save may wait for it. */
static void the_check_of_a_session_is_a_quick_job(void **state)
{
    struct fixture *f = *state;
    const Zhurnal__V1__GetPageRequest page = a_request(0);
    Zhurnal__V1__GetCredentialRequest request = ZHURNAL__V1__GET_CREDENTIAL_REQUEST__INIT;
    struct blocker blocker = {.job = {.run = run_blocker, .done = blocker_done}};
    struct pending_call call = {.fixture = f};
    const struct rpc_stream_options options = {
        .path = "/test.Reads/Credential", .on_status = on_status, .user = &call};
    request.school = page.school;
    expect(f, &page, LATE_MS, GRPC_OK, "");
    assert_int_equal(sem_init(&blocker.go_on, 0, 0), 0);
    pool_give(&f->pool, &blocker.job);
    assert_non_null(rpc_unary_start(f->channel, &options, &request.base));
    while (f->pool.running < 2 && !f->late) {
        (void)uv_run(&f->loop, UV_RUN_ONCE);
    }
    const size_t quick = f->pool.lanes[POOL_QUICK].active;
    assert_int_equal(sem_post(&blocker.go_on), 0);
    while (!call.over) {
        (void)uv_run(&f->loop, UV_RUN_ONCE);
    }
    (void)sem_destroy(&blocker.go_on);
    assert_int_equal(quick, 1);
}

/* The function still asks who calls, and gets an answer. */
static void a_caller_may_leave_while_his_answer_is_made(void **state)
{
    struct fixture *f = *state;
    const Zhurnal__V1__GetPageRequest request = a_request(0);
    struct pending_call call = {.fixture = f};
    struct rpc_server_stats stats = {.connections = 1};
    expect(f, &request, LATE_MS, GRPC_OK, "");
    assert_int_equal(sem_init(&gate.begun, 0, 0), 0);
    assert_int_equal(sem_init(&gate.go_on, 0, 0), 0);
    gate.is_used = true;
    start(&call, &request);
    while (sem_trywait(&gate.begun) != 0 && !f->late) {
        (void)uv_run(&f->loop, UV_RUN_NOWAIT);
    }
    /* Memory that is freed is overwritten; ASan does not take this, and watches it itself. The
     * pool's thread waits. */
    (void)mallopt(M_PERTURB, 0xa5); /* NOLINT */
    rpc_channel_close(f->channel, on_end, &f->closed);
    while ((!f->closed || stats.connections > 0) && !f->late) {
        (void)uv_run(&f->loop, UV_RUN_ONCE);
        rpc_server_stats(f->server, &stats);
    }
    assert_int_equal(sem_post(&gate.go_on), 0);
    while (f->pool.running > 0 && !f->late) {
        (void)uv_run(&f->loop, UV_RUN_ONCE);
    }
    gate.is_used = false;
    open_channel(f);
    assert_false(f->late);
    assert_string_equal(gate.name, "portal");
    assert_int_equal(gate.school, SOLO_SCHOOL);
}

/* An apply that has parked may stand for hours: another node can answer now. */
static void who_would_wait_for_a_node_that_applies_nothing_is_told_so(void **state)
{
    struct fixture *f = *state;
    uint64_t next = group_status(f->solo.group).applied.index + 1;
    const Zhurnal__V1__GetPageRequest request = a_request(next);
    static struct solo_answer late; /* It comes when the group is destroyed. */
    f->solo.apply_fails = STATUS_FULL;
    solo_submit(&f->solo, solo_mark(&f->solo, 1, 5), &late);
    solo_run(&f->solo, SHORT_MS);
    expect(f, &request, LATE_MS, GRPC_UNAVAILABLE, "has stopped applying");
}

/* ---- WatchChanges ---- */

enum { HEAD = 7, FIRST = 1000, ROLES = 250, ENTRIES = 200, KEPT = 1 << 20 };

static void grant(struct fixture *f, uint64_t person, Zhurnal__V1__Role role)
{
    Zhurnal__V1__RoleGranted *granted = DRAFT_ADD(f->solo.draft, role_granted, ROLE_GRANTED);
    granted->person = person;
    granted->role = role;
    granted->from_day = 20260901;
}

/* Entries with many changes for the head. */
static void hire_many(struct fixture *f)
{
    struct school_entry entry = {0};
    f->solo.caller = &ledger_founder;
    for (unsigned i = 0; i < ENTRIES; i++) {
        draft_begin(f->solo.draft, SOLO_SCHOOL, f->solo.clock.wall_ms, i + 1);
        f->solo.draft->day = 20260901;
        grant(f, HEAD, ZHURNAL__V1__ROLE__ROLE_HEAD);
        for (unsigned k = 0; k < ROLES; k++) {
            grant(f, FIRST + k, ZHURNAL__V1__ROLE__ROLE_TECH);
        }
        draft_end(f->solo.draft, &entry);
        const struct solo_answer answer = solo_append(&f->solo, entry.request);
        assert_int_equal(answer.verdict.outcome, VERDICT_ACCEPTED);
    }
}

static void changes_that_a_client_does_not_read_count_as_its_memory(void **state)
{
    struct fixture *f = *state;
    struct rpc_server_stats stats;
    static struct pending_call call; /* It ends with the fixture. */
    call = (struct pending_call){.fixture = f};
    const struct rpc_stream_options options = {.path = "/zhurnal.v1.JournalService/WatchChanges",
        .wait_for_ready = true,
        .on_status = on_status,
        .user = &call};
    Zhurnal__V1__WatchChangesRequest request = ZHURNAL__V1__WATCH_CHANGES_REQUEST__INIT;
    hire_many(f);
    uv_update_time(
        &f->loop); /* Under a sanitizer, that alone may take as long as a test may wait. */
    assert_int_equal(uv_timer_start(&f->timer, on_late, LATE_MS, 0), 0);
    teacher.person = HEAD;
    request.actor = &teacher;
    request.school = SOLO_SCHOOL;
    request.after_index = 1;
    call.stream = rpc_unary_start(f->channel, &options, &request.base);
    assert_non_null(call.stream);
    rpc_stream_hold(call.stream);
    const struct read *watch = NULL;
    while ((watch == NULL || read_is_busy(watch)) && !call.over && !f->late) {
        (void)uv_run(&f->loop, UV_RUN_ONCE);
        watch = LIST_FIRST(&f->service.watches);
    }
    assert_false(f->late);
    assert_false(call.over);
    rpc_server_stats(f->server, &stats);
    assert_true(watch->arena.held > KEPT);
    assert_true(stats.held >= watch->arena.held);
}

static size_t writes_under_way(const struct fixture *f)
{
    size_t count = 0;
    for (size_t i = 0; i < QUEUE_CALLERS; i++) {
        count += f->service.writes.each[i].writes;
    }
    return count;
}

/* The node does not lead after its start, so each write is refused as soon as the group has it. The
 * second names no school, and waits only because of the first. */
static void the_pool_checks_a_school_for_its_first_write_and_later_ones_wait(void **state)
{
    struct fixture *f = *state;
    struct blocker blocker = {.job = {.run = run_blocker, .done = blocker_done}};
    struct pending_call calls[2] = {{.fixture = f}, {.fixture = f}};
    (void)solo_append(&f->solo, solo_mark(&f->solo, 1, 5));
    solo_restart(&f->solo);
    f->service.group = f->solo.group;
    scan_school(&f->solo.journal, 0);
    assert_int_equal(sem_init(&blocker.go_on, 0, 0), 0);
    pool_give(&f->pool, &blocker.job);
    const struct bytes requests[2] = {solo_mark(&f->solo, 2, 5), bytes_of("", 0)};
    for (size_t i = 0; i < 2; i++) {
        const struct rpc_stream_options options = {.path = "/zhurnal.v1.JournalService/Append",
            .wait_for_ready = true,
            .on_status = on_status,
            .user = &calls[i]};
        assert_non_null(rpc_unary_start_encoded(f->channel, &options, requests[i]));
    }
    while (writes_under_way(f) < 2 && !calls[1].over && !f->late) {
        (void)uv_run(&f->loop, UV_RUN_ONCE);
    }
    const bool waited =
        writes_under_way(f) == 2 && !scan_has_checked_school(&f->solo.journal, SOLO_SCHOOL);
    assert_int_equal(sem_post(&blocker.go_on), 0);
    while (!(calls[0].over && calls[1].over) && !f->late) {
        (void)uv_run(&f->loop, UV_RUN_ONCE);
    }
    assert_true(waited && !f->late);
    assert_true(scan_has_checked_school(&f->solo.journal, SOLO_SCHOOL));
    assert_int_equal(calls[0].code, GRPC_UNAVAILABLE);
    assert_int_equal(calls[1].code, GRPC_INVALID_ARGUMENT);
    (void)sem_destroy(&blocker.go_on);
}

int main(void)
{
    /* As every program that has sockets of libuv must. */
    (void)signal(SIGPIPE, SIG_IGN);
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(a_function_and_a_row_answer_a_call),
        TEST_WITH_FIXTURE(a_clock_that_has_jumped_does_not_decide_who_may_read),
        TEST_WITH_FIXTURE(its_failure_and_its_sentence_reach_the_caller),
        TEST_WITH_FIXTURE(who_may_not_read_the_school_is_refused_before_anything_is_read),
        TEST_WITH_FIXTURE(a_refused_read_is_a_line_in_the_log),
        TEST_WITH_FIXTURE(nothing_is_read_before_min_index_is_applied),
        TEST_WITH_FIXTURE(nothing_is_read_until_the_views_are_rebuilt),
        TEST_WITH_FIXTURE(who_asks_for_an_index_that_never_comes_is_told_so),
        TEST_WITH_FIXTURE(who_waits_for_an_index_is_answered_when_it_is_applied),
        TEST_WITH_FIXTURE(a_call_that_is_over_is_not_read_for),
        TEST_WITH_FIXTURE(counts_of_texts_leave_the_portal_its_threads),
        TEST_WITH_FIXTURE(the_check_of_a_session_is_a_quick_job),
        TEST_WITH_FIXTURE(a_caller_may_leave_while_his_answer_is_made),
        TEST_WITH_FIXTURE(who_would_wait_for_a_node_that_applies_nothing_is_told_so),
        TEST_WITH_FIXTURE(changes_that_a_client_does_not_read_count_as_its_memory),
        TEST_WITH_FIXTURE(the_pool_checks_a_school_for_its_first_write_and_later_ones_wait),
    };
    tls_library_init();
    return cmocka_run_group_tests(tests, NULL, NULL);
}
