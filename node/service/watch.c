/* WatchChanges tells a front end what to read again. It examines each applied entry of its school,
 * sends what the actor may know of it, and sleeps until the school has another entry. WatchSchool
 * only says that there is one. Its caller then asks ListChanges who may be told. */
#include "journal/model/recorded.h"
#include "journal/reads/watch_changes.h"
#include "node/service/access.h"
#include "node/service/epoch.h"
#include "node/service/read.h"

/* The most entries of one piece, and the memory at which a piece ends. */
enum { PIECE_ENTRIES = 500, PIECE_BYTES = 8 << 20 };
enum { PROGRESS_MS = 5000, TURN_MS = 250 };

struct news {
    Zhurnal__V1__WatchChangesResponse response;
    const struct read_objects *objects; /* Whose data the response shows. NULL for WatchSchool. */
};

struct watch {
    struct read read;
    /* The request. For WatchSchool, only its school is set. */
    Zhurnal__V1__WatchChangesRequest request;
    uint64_t after;       /* All entries up to this index have been examined. */
    bool has_more;        /* The next piece need not wait for a new entry. */
    uint64_t progress_ms; /* When a sign of life is due, by uv_now(). */
    /* The piece in memory: those entries that changed something for the actor. */
    struct news *news;
    size_t count, sent;
};

/* ---- reading, on the pool ---- */

/* Returns false without memory. */
static bool add_news(struct watch *watch, const struct news *news, size_t *room)
{
    watch->news = arena_grow(&watch->read.arena, watch->news, watch->count, sizeof *news, room);
    if (watch->news != NULL) {
        watch->news[watch->count++] = *news;
    }
    return watch->news != NULL;
}

static int read_changes(struct read *read, const struct journal_reader *reader)
{
    struct watch *watch = (struct watch *)read;
    struct reading reading;
    struct recorded_entries entries;
    size_t room = 0;
    const uint64_t applied = journal_progress(reader->views, reader->journal).index;
    reading_begin(&reading, reader, read->request, &read->arena, &read->err);
    uint64_t left = recorded_entries_begin(&entries, &reading.source, watch->after);
    int status = source_status(&reading.source);
    for (size_t i = 0;
         status == STATUS_OK && left > 0 && i < PIECE_ENTRIES && read->arena.used < PIECE_BYTES;
         i++, left--) {
        struct news news = {.response = ZHURNAL__V1__WATCH_CHANGES_RESPONSE__INIT};
        watch->after = recorded_entries_next(&entries);
        status = watch->after != 0
            ? reads_watch_changes(&reading, &watch->request, watch->after, &news.response)
            : source_status(&reading.source);
        if (status == STATUS_OK && news.response.n_changes > 0) {
            news.objects =
                read_objects_of_answer(reader, read->request, &news.response.base, &read->arena);
            status = news.objects != NULL && add_news(watch, &news, &room) ? STATUS_OK
                                                                           : STATUS_NO_MEMORY;
        }
    }
    watch->has_more = left > 0;
    watch->after = left == 0 && applied > watch->after ? applied : watch->after;
    return status;
}

static int read_newest(struct read *read, const struct journal_reader *reader)
{
    struct watch *watch = (struct watch *)read;
    struct news news = {.response = ZHURNAL__V1__WATCH_CHANGES_RESPONSE__INIT};
    struct source source;
    struct recorded_entries entries;
    size_t room = 0;
    source_init(&source, reader, watch->request.school, 0, &read->arena);
    bool is_news = recorded_entries_begin(&entries, &source, watch->after) > 0 || watch->has_more;
    news.response.index = recorded_entries_newest(&entries);
    watch->after = source_index(&source);
    watch->has_more = false;
    return !is_news || add_news(watch, &news, &room) ? source_status(&source) : STATUS_NO_MEMORY;
}

/* ---- sending, on the loop ---- */

static void drop_piece(struct watch *watch)
{
    arena_reset(&watch->read.arena);
    watch->news = NULL;
    watch->count = watch->sent = 0;
    (void)rpc_call_use(watch->read.call, 0);
}

static int send_response(struct watch *watch, Zhurnal__V1__WatchChangesResponse *response)
{
    response->epoch = epoch_of(watch->read.service);
    response->age_ms = read_age_ms(&watch->read);
    response->age_case = response->age_ms != RPC_AGE_UNKNOWN
        ? ZHURNAL__V1__WATCH_CHANGES_RESPONSE__AGE_AGE_MS
        : ZHURNAL__V1__WATCH_CHANGES_RESPONSE__AGE__NOT_SET;
    watch->progress_ms = uv_now(watch->read.service->loop) + PROGRESS_MS;
    return rpc_call_send(watch->read.call, &response->base);
}

/* Each message may be about another pupil, so each one is reported to the access log. */
static int send_news(struct watch *watch, struct news *news)
{
    watch->read.objects = news->objects;
    if (news->objects != NULL) {
        rpc_call_tell_of_next(watch->read.call);
    }
    const int status = send_response(watch, &news->response);
    watch->read.objects = NULL;
    return status;
}

static void send_progress(struct watch *watch, uint64_t applied)
{
    Zhurnal__V1__WatchChangesResponse response = ZHURNAL__V1__WATCH_CHANGES_RESPONSE__INIT;
    if (watch->request.with_progress && uv_now(watch->read.service->loop) >= watch->progress_ms &&
        rpc_call_writable(watch->read.call)) {
        response.index = watch->after < applied ? watch->after : applied;
        read_note_age(&watch->read);
        (void)send_response(watch, &response);
    }
}

/* Reads the next piece, after the last was sent. Without news, the watch sleeps for now. */
static void read_news(struct watch *watch, const struct group_status *group)
{
    struct read *read = &watch->read;
    const uint64_t applied = group->applied.index;
    const bool has_news = watch->has_more ||
        group_school_index(read->service->group, watch->request.school) > watch->after;
    if (!has_news && applied > watch->after) {
        watch->after = applied;
    }
    send_progress(watch, applied);
    if (rpc_call_is_open(read->call) && (has_news || group->parked != STATUS_OK)) {
        read_at(read, has_news ? applied : applied + 1); /* On a paused node this ends the call. */
    }
}

/* Sends the piece. If the client is slow, on_writable goes on. */
static void go_on(struct read *read)
{
    struct watch *watch = (struct watch *)read;
    read_use(read);
    while (watch->sent < watch->count && rpc_call_writable(read->call) &&
        send_news(watch, &watch->news[watch->sent]) == STATUS_OK) {
        watch->sent++;
    }
    if (!rpc_call_is_open(read->call)) {
        /* The call has ended. */
    } else if (watch->sent < watch->count) {
        (void)read_keep(read, read->arena.held);
    } else {
        const struct group_status group = group_status(read->service->group);
        drop_piece(watch);
        read_news(watch, &group);
    }
    read_release(read);
}

void service_watch_turn(struct service *service)
{
    group_set_watched(service->group, !LIST_EMPTY(&service->watches));
    if (LIST_EMPTY(&service->watches)) {
        return;
    }
    const struct group_status group = group_status(service->group);
    const uint64_t now_ms = uv_now(service->loop);
    if (group.applied.index == service->watched_index && now_ms - service->watched_ms < TURN_MS) {
        return;
    }
    service->watched_index = group.applied.index;
    service->watched_ms = now_ms;
    struct read *next;
    for (struct read *read = LIST_FIRST(&service->watches); read != NULL; read = next) {
        struct watch *watch = (struct watch *)read;
        read_use(read);
        if (!read_is_busy(read) && watch->count == 0 && rpc_call_is_open(read->call)) {
            read_news(watch, &group);
        }
        next = LIST_NEXT(read, open);
        read_release(read);
    }
}

static void on_end(struct read *read)
{
    drop_piece((struct watch *)read);
    LIST_REMOVE(read, open);
}

/* ---- the calls ---- */

void service_watch_stop(struct service *service)
{
    const struct error err = {
        .status = STATUS_UNAVAILABLE, .text = "this node is stopping: continue at another node"};
    struct read *next;
    for (struct read *read = LIST_FIRST(&service->watches); read != NULL; read = next) {
        next = LIST_NEXT(read, open);
        rpc_call_fail(read->call, &err);
    }
}

static void start(struct read *read)
{
    struct watch *watch = (struct watch *)read;
    if (!epoch_admit(read->call, watch->request.epoch)) {
        return;
    }
    watch->after = watch->request.after_index != 0
        ? watch->request.after_index
        : group_status(read->service->group).applied.index;
    watch->has_more = true;
    read_use(read);
    rpc_call_take_up(read->call);       /* There may be nothing to send for hours. */
    if (rpc_call_is_open(read->call)) { /* Otherwise memory ran out, and the call has ended. */
        go_on(read);
    }
    read_release(read);
}

/* Begins a watch. The caller's right to read the school is already checked. */
static void begin(struct rpc_call *call, const ProtobufCMessage *message,
    const Zhurnal__V1__WatchChangesRequest *request, const struct read_hooks *hooks)
{
    struct service *service = rpc_call_context(call);
    struct error err;
    if (read_check_views(service, &err) != STATUS_OK ||
        read_check_room(&service->watches, SERVICE_WATCHES_MAX, call, &err) != STATUS_OK) {
        read_fail(call, message, &err);
        return;
    }
    struct watch *watch = read_begin(call, message, hooks, sizeof *watch);
    if (watch != NULL) {
        watch->request = *request;
        LIST_INSERT_HEAD(&service->watches, &watch->read, open);
        read_start(&watch->read, start);
    }
}

static void on_watch_changes(
    struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    static const struct read_hooks hooks = {.run = read_changes, .done = go_on, .end = on_end};
    const Zhurnal__V1__WatchChangesRequest *request = (const void *)message;
    struct error err;
    (void)encoded;
    if (access_read_schools(rpc_call_identity(call), request->actor, &request->school, 1, &err) !=
        STATUS_OK) {
        read_fail(call, message, &err);
    } else {
        begin(call, message, request, &hooks);
    }
}

static void on_watch_school(
    struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    static const struct read_hooks hooks = {.run = read_newest, .done = go_on, .end = on_end};
    const Zhurnal__V1__WatchChangesRequest request = {
        .school = ((const Zhurnal__V1__WatchSchoolRequest *)message)->school};
    struct error err;
    (void)encoded;
    if (access_watch_school(rpc_call_identity(call), request.school, &err) != STATUS_OK) {
        read_fail(call, message, &err);
    } else {
        begin(call, message, &request, &hooks);
    }
}

static void on_writable(struct rpc_call *call)
{
    struct read *read = rpc_call_user(call);
    if (read != NULL && !read_is_busy(read)) {
        go_on(read);
    }
}

#define STREAM(name, message)                                                                 \
    {                                                                                         \
        .path = (name), .kind = RPC_SERVER_STREAM, .request_max = SERVICE_QUERY_MAX,          \
        .request = &zhurnal__v1__##message##_request__descriptor, .on_message = on_##message, \
        .on_writable = on_writable, .on_done = read_on_done                                   \
    }

int service_watch_register(struct service *service, struct rpc_server *server)
{
    static const struct rpc_method streams[] = {
        STREAM("/zhurnal.v1.JournalService/WatchChanges", watch_changes),
        STREAM("/zhurnal.v1.WatchService/WatchSchool", watch_school),
    };
    return rpc_server_register(server, streams, sizeof streams / sizeof *streams, service);
}
