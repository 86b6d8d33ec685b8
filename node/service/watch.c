/* WatchChanges tells a front end what to read again. It looks at each entry once that has been
 * applied, sends what the actor may know of it, and waits for the next. */
#include "journal/reads/watch_changes.h"
#include "node/service/access.h"
#include "node/service/epoch.h"
#include "node/service/read.h"

#include <assert.h>

/* Entries that are looked at in one piece, and the memory at which a piece ends. */
enum { PIECE_ENTRIES = 500, PIECE_BYTES = 8 << 20 };

struct watch {
    struct read read;
    const Zhurnal__V1__WatchChangesRequest *request;
    uint64_t next; /* The next index to look at. */
    /* The piece in memory: those entries that changed something for the actor. */
    Zhurnal__V1__WatchChangesResponse *responses;
    size_t count, sent;
};

/* ---- reading, on the pool ---- */

static int run_piece(struct read *read, const struct journal_reader *reader)
{
    struct watch *watch = (struct watch *)read;
    struct reading reading;
    uint64_t applied = journal_progress(reader->views, reader->journal).index;
    int status = reader->views->status;
    reading_begin(&reading, reader, read->request, &read->arena, &read->err);
    watch->responses = arena_alloc(&read->arena, PIECE_ENTRIES * sizeof *watch->responses);
    if (status == STATUS_OK && watch->responses == NULL) {
        status = STATUS_NO_MEMORY;
    }
    for (size_t i = 0; status == STATUS_OK && i < PIECE_ENTRIES && watch->next <= applied &&
         read->arena.used < PIECE_BYTES;
         i++) {
        Zhurnal__V1__WatchChangesResponse *response = &watch->responses[watch->count];
        zhurnal__v1__watch_changes_response__init(response);
        status = reads_watch_changes(&reading, watch->request, watch->next++, response);
        watch->count += response->n_changes > 0;
    }
    return status;
}

/* ---- sending, on the loop ---- */

static void drop_piece(struct watch *watch)
{
    arena_reset(&watch->read.arena);
    watch->responses = NULL;
    watch->count = watch->sent = 0;
    (void)rpc_call_use(watch->read.call, 0);
}

static int send_next(struct watch *watch)
{
    Zhurnal__V1__WatchChangesResponse *response = &watch->responses[watch->sent];
    response->epoch = epoch_of(watch->read.service);
    response->age_ms = read_age_ms(&watch->read);
    response->age_case = response->age_ms != RPC_AGE_UNKNOWN
        ? ZHURNAL__V1__WATCH_CHANGES_RESPONSE__AGE_AGE_MS
        : ZHURNAL__V1__WATCH_CHANGES_RESPONSE__AGE__NOT_SET;
    return rpc_call_send(watch->read.call, &response->base);
}

/* Sends the piece, then waits for the next entry. If the client is slow, on_writable goes on. */
static void go_on(struct read *read)
{
    struct watch *watch = (struct watch *)read;
    read_use(read);
    while (watch->sent < watch->count && rpc_call_writable(read->call) &&
        send_next(watch) == STATUS_OK) {
        watch->sent++;
    }
    if (!rpc_call_is_open(read->call)) {
        /* The call has ended. */
    } else if (watch->sent < watch->count) {
        (void)read_keep(read, read->arena.held);
    } else {
        drop_piece(watch);
        read_at(read, watch->next);
    }
    read_release(read);
}

static void on_end(struct read *read)
{
    drop_piece((struct watch *)read);
    LIST_REMOVE(read, open);
}

static const struct read_hooks hooks = {.run = run_piece, .done = go_on, .end = on_end};

/* ---- the call ---- */

void service_watch_stop(struct service *service)
{
    const struct error err = {
        .status = STATUS_UNAVAILABLE, .text = "this node is stopping: go on at another"};
    struct read *next;
    for (struct read *read = LIST_FIRST(&service->watches); read != NULL; read = next) {
        next = LIST_NEXT(read, open);
        rpc_call_fail(read->call, &err);
    }
}

static int check(const struct service *service, struct rpc_call *call,
    const Zhurnal__V1__WatchChangesRequest *request, struct error *err)
{
    int status =
        access_read_schools(rpc_call_identity(call), request->actor, &request->school, 1, err);
    if (status == STATUS_OK) {
        status = read_check_views(service, err);
    }
    return status == STATUS_OK ? read_check_room(&service->watches, SERVICE_WATCHES_MAX, call, err)
                               : status;
}

static void start(struct read *read)
{
    struct watch *watch = (struct watch *)read;
    if (!epoch_admit(read->call, watch->request->epoch)) {
        return;
    }
    uint64_t after = watch->request->after_index != 0
        ? watch->request->after_index
        : group_status(read->service->group).applied.index;
    watch->next = after < UINT64_MAX ? after + 1 : UINT64_MAX;
    read->watch.is_patient = true;
    read_use(read);
    rpc_call_take_up(read->call);       /* There may be nothing to send for hours. */
    if (rpc_call_is_open(read->call)) { /* Otherwise there was no memory. */
        go_on(read);
    }
    read_release(read);
}

static void on_watch(struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    (void)encoded;
    struct service *service = rpc_call_context(call);
    const Zhurnal__V1__WatchChangesRequest *request = (const void *)message;
    struct error err;
    if (check(service, call, request, &err) != STATUS_OK) {
        read_fail(call, message, &err);
        return;
    }
    struct watch *watch = read_begin(call, message, &hooks, sizeof *watch);
    if (watch == NULL) {
        return;
    }
    watch->request = request;
    LIST_INSERT_HEAD(&service->watches, &watch->read, open);
    read_start(&watch->read, start);
}

static void on_writable(struct rpc_call *call)
{
    struct read *read = rpc_call_user(call);
    if (read != NULL && !read_is_busy(read)) {
        go_on(read);
    }
}

const struct rpc_method watch_method = {.path = "/zhurnal.v1.JournalService/WatchChanges",
    .kind = RPC_SERVER_STREAM,
    .request_max = SERVICE_QUERY_MAX,
    .request = &zhurnal__v1__watch_changes_request__descriptor,
    .on_message = on_watch,
    .on_writable = on_writable,
    .on_done = read_on_done};
