#include "node/service/read.h"

#include "node/common/logline.h"
#include "node/service/access.h"
#include "node/service/limited.h"
#include "node/threads/pace.h"
#include "proto/codec/api_method.h"
#include "proto/codec/encode.h"
#include "proto/codec/values.h"
#include "storage/crash_note.h"
#include <zhurnal/v1/account.pb-c.h>
#include <zhurnal/v1/act.pb-c.h>
#include <zhurnal/v1/journal.pb-c.h>

#include <assert.h>
#include <inttypes.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

/* ---- any read ---- */

void read_use(struct read *read)
{
    read->users++;
}

void read_release(struct read *read)
{
    if (--read->users > 0) {
        return;
    }
    if (read->hooks->end != NULL) {
        read->hooks->end(read);
    }
    arena_reset(&read->arena);
    rpc_call_unref(read->call);
    free(read);
}

void read_fail(struct rpc_call *call, const ProtobufCMessage *request, const struct error *err)
{
    if (err->status == STATUS_DENIED) {
        const struct identity *identity = rpc_call_identity(call);
        log_warn("a read was refused: call=%s caller=%s school=%" PRIu64,
            rpc_call_method(call)->path, identity != NULL ? identity->name : "",
            values_named(request, "school"));
    }
    rpc_call_state_age(call, read_call_age_ms);
    rpc_call_fail(call, err);
}

static void fail(struct read *read)
{
    struct error err = read->err;
    if (err.status != read->status) {
        error_set(&err, read->status, "this node cannot read the data: %s. Use another node",
            status_text(read->status));
    }
    read_fail(read->call, read->request, &err);
}

struct opened_job {
    void (*work)(struct pool_job *job, const struct journal_reader *reader);
    struct pool_job *job;
    const struct journal_reader *reader;
};

static void compute(void *arg)
{
    const struct opened_job *opened = arg;
    pool_name_thread(opened->job);
    opened->work(opened->job, opened->reader);
}

/* The views are opened before the log, so the log holds every entry that they refer to. Opening
 * takes locks that all reads and writes need, so it never has a low priority. */
void read_for_node(const struct service *service, int64_t now_ms,
    void (*work)(struct pool_job *job, const struct journal_reader *reader), struct pool_job *job)
{
    struct journal *journal = group_journal(service->group);
    struct txn views;
    struct log_reader log;
    txn_begin_read(&views, &journal->views.env);
    log_reader_open(&log, group_log(service->group));
    const struct journal_reader reader = {
        .views = &views, .journal = journal, .log = &log, .now_ms = now_ms};
    pace_patiently(job->patient_until_ms, compute, &(struct opened_job){work, job, &reader});
    (void)log_reader_close(&log);
    txn_abort(&views);
}

/* Returns the school of the request, or 0 if the call is not about one school. */
static uint64_t school_of(const struct read *read)
{
    return read->request != NULL ? values_named(read->request, "school") : 0;
}

static void run_for_caller(struct pool_job *job, const struct journal_reader *of_node)
{
    struct read *read = (struct read *)job;
    const Zhurnal__V1__Principal caller = access_principal(&read->caller);
    struct journal_reader reader = *of_node;
    struct crash_work work;
    reader.caller = &caller;
    reader.caller_roles = limited_roles(&read->caller);
    reader.unsure_ms = read->unsure_ms;
    reader.file_quota = read->service->config->file_quota;
    read->status = crash_note_begin(&work, job->kind, school_of(read), &read->err);
    if (read->status == STATUS_OK) {
        read->status = read->hooks->run(read, &reader);
    }
    crash_note_end(&work);
}

static void on_run(struct pool_job *job)
{
    const struct read *read = (const struct read *)job;
    if (rpc_call_is_open(read->call)) { /* Otherwise nobody waits for the answer any more. */
        read_for_node(read->service, read->now_ms, run_for_caller, job);
    }
}

bool read_is_wanted(void *arg)
{
    const struct read *read = arg;
    return rpc_call_is_open(read->call);
}

static void on_ran(struct pool_job *job)
{
    struct read *read = (struct read *)job;
    read->running = false;
    if (rpc_call_is_open(read->call)) {
        if (read->status == STATUS_OK) {
            read->hooks->done(read);
        } else {
            fail(read);
        }
    }
    read_release(read);
}

static void run(struct read *read)
{
    /* Rights depend on the day, so a wrong clock of this node must not decide. */
    read->now_ms = group_status(read->service->group).clock_ms;
    read->unsure_ms = group_untrusted_ms(read->service->group, read->now_ms);
    if (!read->has_end) {
        read_note_age(read); /* Before the views are opened, so they are at least as new. */
    }
    read->running = true;
    read_use(read);
    pool_give(read->service->pool, &read->job);
}

static void on_reached(struct group_watch *watch, bool stopped)
{
    struct read *read = (void *)((char *)watch - offsetof(struct read, watch));
    if (stopped) {
        const struct error err = {
            .status = STATUS_UNAVAILABLE, .text = "this node is stopping: use another node"};
        rpc_call_fail(read->call, &err);
    } else if (read->start == NULL) { /* Otherwise read_turn() continues the read. */
        run(read);
    }
}

static bool reads_whole_school(const ProtobufCMessage *request)
{
    return request->descriptor == &zhurnal__v1__count_texts_request__descriptor ||
        request->descriptor == &zhurnal__v1__get_act_request__descriptor;
}

/* Calls that read a whole school share threads of their own, so that the diaries of the same portal
 * do not wait behind them. */
static const void *pool_caller_of(const struct rpc_call *call, const ProtobufCMessage *request)
{
    static const char long_reads;
    if (request != NULL && api_method_compares_all_pages(request)) {
        return &pool_reports;
    }
    return request != NULL && reads_whole_school(request) ? &long_reads : rpc_call_caller(call);
}

void *read_begin(struct rpc_call *call, const ProtobufCMessage *request,
    const struct read_hooks *hooks, size_t size)
{
    assert(size >= sizeof(struct read));

    struct read *read = calloc(1, size);
    if (read == NULL) {
        const struct error err = {.status = STATUS_NO_MEMORY, .text = "out of memory"};
        rpc_call_fail(call, &err);
        return NULL;
    }
    read->job.run = on_run;
    read->job.done = on_ran;
    read->job.what = "the journal or the homework files";
    read->job.kind = strrchr(rpc_call_method(call)->path, '/') + 1;
    read->job.caller = pool_caller_of(call, request);
    /* GetCredential is a quick job: a portal checks the session with it before each save. */
    read->job.is_quick =
        request != NULL && request->descriptor == &zhurnal__v1__get_credential_request__descriptor;
    read->watch.reached = on_reached;
    read->hooks = hooks;
    read->users = 1; /* The call itself is the first user. */
    read->service = rpc_call_context(call);
    read->call = call;
    read->caller = *rpc_call_identity(call);
    read->request = request;
    arena_init(&read->arena, READ_ARENA_LIMIT);
    rpc_call_ref(call);
    rpc_call_set_user(call, read);
    read_note_age(read);
    rpc_call_state_age(call, read_call_age_ms);
    return read;
}

void read_count_as(struct read *read, const void *caller)
{
    read->job.caller = caller;
}

int read_check_views(const struct service *service, struct error *err)
{
    const struct group_status status = group_status(service->group);
    if (status.driver.loss != 0) {
        return error_set(err, STATUS_UNAVAILABLE,
            "this node has lost data, and must copy it from the others: use another node");
    }
    return status.applied.index >= service->store->rebuild_to || status.parked == APPLY_CRASHED
        ? STATUS_OK
        : error_set(err, STATUS_UNAVAILABLE,
              "this node rebuilds its views: use another node, or try again soon");
}

int read_check_room(
    const struct read_list *open, unsigned most, const struct rpc_call *call, struct error *err)
{
    const struct identity *identity = rpc_call_identity(call);
    const void *caller = rpc_call_caller(call);
    const struct read *read;
    unsigned all = 0;
    unsigned own = 0;
    LIST_FOREACH(read, open, open)
    {
        all++;
        own += caller != NULL && rpc_call_caller(read->call) == caller;
    }
    if (identity != NULL && identity->kind == IDENTITY_OPERATOR) {
        return STATUS_OK;
    }
    if (own >= most / SERVICE_SHARE) {
        return error_set(err, STATUS_BUSY,
            "your certificate has %u such calls open here: end one, or use another node", own);
    }
    return all < most
        ? STATUS_OK
        : error_set(err, STATUS_BUSY, "%u such calls are open here: use another node", all);
}

bool read_is_busy(const struct read *read)
{
    return read->running || read->watch.next != NULL || read->start != NULL;
}

void read_at(struct read *read, uint64_t index)
{
    assert(!read_is_busy(read) && rpc_call_is_open(read->call));

    const struct group_status status = group_status(read->service->group);
    if (index <= status.applied.index) {
        run(read);
    } else if (status.parked != STATUS_OK) {
        struct error err;
        error_set(&err, STATUS_UNAVAILABLE,
            "this node has stopped applying entries before index %" PRIu64 ": %s. Use another node",
            index, group_parked_text(status.parked));
        rpc_call_fail(read->call, &err);
    } else {
        read->watch.index = index;
        group_watch(read->service->group, &read->watch);
    }
}

bool read_keep(struct read *read, size_t size)
{
    static const struct error err = {.status = STATUS_BUSY,
        .text = "your certificate's calls use too much memory here: read their answers first"};
    bool has_room = rpc_call_use(read->call, size);
    if (!has_room) {
        rpc_call_fail(read->call, &err);
    }
    return has_room;
}

void read_on_done(struct rpc_call *call)
{
    struct read *read = rpc_call_user(call);
    if (read != NULL) {
        read_end_wait(read);
        read_release(read);
    }
}

/* ---- one request, one answer ---- */

struct unary {
    struct read read;
    const struct read_method *method;
    struct bytes reply; /* Encoded; in the arena. */
};

/* Encodes the reply on the pool, because it borrows from the log, and the loop has other work. */
static int run_unary(struct read *read, const struct journal_reader *reader)
{
    struct unary *unary = (struct unary *)read;
    const ProtobufCMessage *reply = NULL;
    int status = reading_answer(
        reader, &unary->method->reading, read->request, &read->arena, &reply, &read->err);
    if (status != STATUS_OK) {
        return status;
    }
    read->objects = read_objects_of_answer(reader, read->request, reply, &read->arena);
    return encode_message(reply, &read->arena, &unary->reply) ? STATUS_OK : STATUS_NO_MEMORY;
}

static void unary_done(struct read *read)
{
    const struct unary *unary = (const struct unary *)read;
    if (rpc_call_send_encoded(read->call, unary->reply) == STATUS_OK) {
        rpc_call_finish(read->call, GRPC_OK, NULL, bytes_of(NULL, 0));
    }
}

static const struct read_hooks unary_hooks = {.run = run_unary, .done = unary_done};

void read_at_min_index(struct read *read)
{
    static const struct error far = {.status = STATUS_UNAVAILABLE,
        .text = "this node is catching up, and lacks the entry at min_index: use another node"};
    const struct driver_status driver = group_status(read->service->group).driver;
    uint64_t index = values_named(read->request, "min_index");
    if (driver.install_to != 0 && index > driver.applicable) {
        rpc_call_fail(read->call, &far); /* Copying the log may take hours. */
    } else {
        group_expect_commit(read->service->group, index);
        read_at(read, index);
    }
}

void read_answer(struct rpc_call *call, const ProtobufCMessage *message)
{
    struct error err;
    if (read_check_views(rpc_call_context(call), &err) != STATUS_OK) {
        read_fail(call, message, &err);
        return;
    }
    struct unary *unary = read_begin(call, message, &unary_hooks, sizeof *unary);
    if (unary != NULL) {
        unary->method = (const struct read_method *)rpc_call_method(call);
        read_start(&unary->read, read_at_min_index);
    }
}

void read_take_persons(struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    struct error err;
    const uint64_t school = values_named(message, "school");
    (void)encoded;
    if (access_read_schools(rpc_call_identity(call), values_message(message, "actor"), &school, 1,
            &err) != STATUS_OK) {
        read_fail(call, message, &err);
    } else {
        read_answer(call, message);
    }
}

int read_register(struct service *service, struct rpc_server *server,
    const struct read_method *methods, size_t count)
{
    int status = STATUS_OK;
    for (size_t i = 0; i < count && status == STATUS_OK; i++) {
        status = rpc_server_register(server, &methods[i].rpc, 1, service);
    }
    return status;
}
