/* Replay sends the log in pieces. The next piece is read when the client has taken the last one. So
 * a replay holds at most one piece in memory, and none while it waits for new entries. */
#include "base/numbers.h"
#include "journal/erasure/coverage.h"
#include "journal/school_entries.h"
#include "node/service/access.h"
#include "node/service/epoch.h"
#include "node/service/read.h"
#include "proto/proof/erased.h"
#include <zhurnal/v1/log.pb-c.h>

#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>

/* The verdicts of many small events can be larger than their entries, so they are limited too. */
enum { PIECE_BYTES = 1 << 20, PIECE_RECORDS = 2000, PIECE_VERDICTS = 2 << 20 };
static_assert(2 * PIECE_VERDICTS <= READ_ARENA_LIMIT, "the last record's verdict must fit too");
/* The limits for one request. Each record is compared with all its schools and kinds. */
enum { SCHOOLS_MAX = 64, KINDS_MAX = 16 };

struct replay {
    struct read read;
    const Zhurnal__V1__ReplayRequest *request;
    bool hides_schools; /* Operators see no entries of schools, only their index and verdict. */
    uint64_t next;      /* The next index to read. */
    uint64_t end;       /* The last index to send; UINT64_MAX: none, the replay follows the log. */
    uint64_t left;      /* How many entries may still be sent. */
    /* The piece in memory. */
    struct record *records;
    Zhurnal__V1__ReplayResponse *responses;
    size_t count, sent;
    size_t size; /* The size of `records`, in bytes. */
};

static void drop_piece(struct replay *replay)
{
    free(replay->records);
    arena_reset(&replay->read.arena);
    replay->records = NULL;
    replay->responses = NULL;
    replay->count = replay->sent = 0;
    (void)rpc_call_use(replay->read.call, 0);
}

/* ---- the filter of the request ---- */

static bool names_kind(const Zhurnal__V1__ReplayRequest *request, enum record_kind kind)
{
    for (size_t i = 0; i < request->n_kinds; i++) {
        if ((int)request->kinds[i] == (int)kind) {
            return true;
        }
    }
    return request->n_kinds == 0 && kind == RECORD_COMMAND;
}

/* An erased record is sent as a command, unless the request lists its kind. So a program that knows
 * nothing of erasure still gets every entry with its marks. */
static enum record_kind kind_to_send(
    const Zhurnal__V1__ReplayRequest *request, enum record_kind kind)
{
    return kind == RECORD_ERASED && !names_kind(request, kind) ? RECORD_COMMAND : kind;
}

/* Only records that hold an entry (commands) belong to a school. */
static bool wants_school(
    const Zhurnal__V1__ReplayRequest *request, bool is_command, const struct verdict *verdict)
{
    return request->n_schools == 0 ||
        (is_command && numbers_have(request->schools, request->n_schools, verdict->school));
}

/* An accepted entry of school 0 without personal text. A refused entry does not count: a front end
 * may have left out the school, and then it holds data of pupils. */
static bool is_of_cluster(const struct verdict *verdict, const struct record *record)
{
    return verdict->school == 0 && verdict->outcome == VERDICT_ACCEPTED &&
        !entry_has_parts(record->payload);
}

static int fail(struct replay *replay, const char *what, uint64_t index, int status)
{
    return error_set(
        &replay->read.err, status, "%s at index %" PRIu64 ": %s", what, index, status_text(status));
}

/* ---- blocked and erased parts ---- */

static bool is_covered(void *parts, size_t part)
{
    return coverage_of_part(parts, part) != COVERAGE_OPEN;
}

/* Fills withheld_parts and uncovered_parts of the response. `scratch` is for this record alone. */
static int list_parts(struct bytes payload, const struct coverage_parts *covered,
    struct arena *scratch, struct arena *arena, Zhurnal__V1__ReplayResponse *response)
{
    size_t count;
    const struct bytes *sealed = entry_sealed(payload, scratch, &count);
    for (size_t k = 0; sealed != NULL && k < count; k++) {
        const enum coverage coverage = coverage_of_part(covered, k + 1);
        const bool lacks_text = entry_lacks_text(sealed[k]);
        if (coverage == (lacks_text ? COVERAGE_ERASED : COVERAGE_OPEN)) {
            continue;
        }
        uint32_t **list = lacks_text ? &response->uncovered_parts : &response->withheld_parts;
        size_t *size = lacks_text ? &response->n_uncovered_parts : &response->n_withheld_parts;
        *list = *list != NULL ? *list : arena_alloc(arena, (count - k) * sizeof **list);
        if (*list == NULL) {
            return STATUS_NO_MEMORY;
        }
        (*list)[(*size)++] = (uint32_t)k + 1;
    }
    return sealed != NULL ? STATUS_OK : STATUS_NO_MEMORY;
}

/* Leaves blocked texts out. A malformed record is sent as it is, so that an auditor sees it. */
static int withhold(const struct record *record, struct coverage_parts *covered,
    struct arena *arena, Zhurnal__V1__ReplayResponse *response)
{
    const struct erased_plan plan = {.payload = record->payload,
        .is_erased = record->kind == RECORD_ERASED,
        .covers = is_covered,
        .context = covered};
    struct buffer made = {0};
    size_t count;
    int status = erased_make(&plan, &made, &count);
    if (status == STATUS_OK && count > 0) {
        response->entry.data = (uint8_t *)arena_copy(arena, made.bytes, made.size);
        response->entry.len = made.size;
        status = response->entry.data != NULL ? STATUS_OK : STATUS_NO_MEMORY;
    } else if (status == STATUS_MALFORMED) {
        response->n_withheld_parts = 0;
        status = STATUS_OK;
    }
    buffer_deinit(&made);
    return status;
}

struct hidden_list {
    struct txn *txn;
    struct arena *arena;
    Zhurnal__V1__ReplayResponse *response;
    size_t room;
};

static void list_hidden(void *arg, const struct coverage_draft *found)
{
    struct hidden_list *list = arg;
    Zhurnal__V1__ReplayResponse *response = list->response;
    if (!found->is_hidden) {
        return;
    }
    uint32_t *events = arena_grow(list->arena, response->hidden_events, response->n_hidden_events,
        sizeof *events, &list->room);
    if (events == NULL) {
        txn_fail(list->txn, STATUS_NO_MEMORY);
        return;
    }
    events[response->n_hidden_events++] = found->event;
    response->hidden_events = events;
}

static int tell_parts(struct replay *replay, const struct journal_reader *reader,
    const struct record *record, Zhurnal__V1__ReplayResponse *response)
{
    struct arena scratch;
    struct arena_start start;
    struct coverage_parts covered;
    arena_init_in(&scratch, JOURNAL_ARENA_LIMIT, &start);
    if (replay->request->with_hidden_events) {
        const struct coverage_trial recorded = {.journal = reader->journal};
        struct hidden_list list = {
            .txn = reader->views, .arena = &replay->read.arena, .response = response};
        coverage_each_draft(reader->views, &recorded, record, &scratch, list_hidden, &list);
    }
    int status = coverage_of_record(reader->views, reader->journal, record, &scratch, &covered);
    if (status == STATUS_OK) {
        status = list_parts(record->payload, &covered, &scratch, &replay->read.arena, response);
    }
    if (status == STATUS_OK && response->n_withheld_parts > 0) {
        status = withhold(record, &covered, &replay->read.arena, response);
    }
    arena_reset(&scratch);
    return status == STATUS_OK
        ? STATUS_OK
        : fail(replay, "the processing blocks cannot be read", record->index, status);
}

/* ---- a piece, on the pool ---- */

static int read_record(
    struct replay *replay, const struct journal_reader *reader, const struct record *record)
{
    struct arena *arena = &replay->read.arena;
    struct verdict verdict = {0};
    const enum record_kind kind = kind_to_send(replay->request, record->kind);
    if (!names_kind(replay->request, kind)) {
        return STATUS_OK;
    }
    bool is_command = record_is_entry(record->kind);
    if (is_command &&
        !journal_verdict(reader->views, reader->journal, record->index, arena, &verdict)) {
        return fail(replay, "the verdict cannot be read", record->index, reader->views->status);
    }
    if (!wants_school(replay->request, is_command, &verdict)) {
        return STATUS_OK;
    }
    Zhurnal__V1__ReplayResponse *response = &replay->responses[replay->count];
    zhurnal__v1__replay_response__init(response);
    response->index = record->index;
    response->kind = (Zhurnal__V1__RecordKind)kind;
    if (!replay->hides_schools || !is_command || is_of_cluster(&verdict, record)) {
        response->entry.data = (uint8_t *)record->payload.data;
        response->entry.len = record->payload.size;
    }
    if (is_command) {
        response->verdict = verdict_to_message(&verdict, arena);
        if (response->verdict == NULL) {
            return STATUS_NO_MEMORY;
        }
    }
    replay->count++;
    return is_command && !replay->hides_schools &&
            (replay->request->with_hidden_events || entry_has_parts(record->payload))
        ? tell_parts(replay, reader, record, response)
        : STATUS_OK;
}

/* Reads the verdicts of `count` records, or of fewer if they fill the piece. */
static int read_records(struct replay *replay, const struct journal_reader *reader, size_t count)
{
    struct arena *arena = &replay->read.arena;
    int status = STATUS_OK;
    size_t done = 0;
    replay->responses = arena_alloc(arena, count * sizeof *replay->responses);
    if (replay->responses == NULL) {
        return STATUS_NO_MEMORY;
    }
    while (done < count && status == STATUS_OK && arena->used < PIECE_VERDICTS) {
        status = read_record(replay, reader, &replay->records[done++]);
    }
    replay->next += done;
    return status;
}

/* Whether the index by school can be used. It lacks the undecodable records that school 0 gets. */
static bool has_index(const Zhurnal__V1__ReplayRequest *request)
{
    return request->n_schools > 0 && !numbers_have(request->schools, request->n_schools, 0);
}

/* Reads only the entries of the schools that are asked for. Their bytes are copied into the arena.
 * The entries before a damaged one are sent first, and the next piece fails. */
static int read_schools(struct replay *replay, const struct journal_reader *reader, uint64_t upto)
{
    struct arena *arena = &replay->read.arena;
    const size_t schools = replay->request->n_schools;
    const size_t most = replay->left < PIECE_RECORDS ? (size_t)replay->left : PIECE_RECORDS;
    struct school_entries *entries = arena_alloc(arena, schools * sizeof *entries);
    if (entries == NULL) {
        return STATUS_NO_MEMORY;
    }
    uint64_t count = 0;
    for (size_t i = 0; i < schools; i++) {
        school_entries_open(&entries[i], reader->views, reader->journal,
            replay->request->schools[i], replay->next - 1);
        count += entries[i].row.tree.size - entries[i].position;
    }
    count = count < most ? count : most;
    replay->size = 0;
    replay->responses = arena_alloc(arena, (count + 1) * sizeof *replay->responses);
    int status = replay->responses != NULL ? STATUS_OK : STATUS_NO_MEMORY;
    uint64_t index = school_entries_next(entries, schools);
    for (size_t done = 0;
         status == STATUS_OK && index <= upto && done < count && arena->used < PIECE_VERDICTS;
         done++) {
        struct record record;
        if (!log_read(reader->log, index, &record)) {
            int failed = log_reader_status(reader->log);
            status = done > 0 ? STATUS_OK
                              : fail(replay, "the log cannot be read", index,
                                    failed != STATUS_OK ? failed : STATUS_CORRUPT);
            break;
        }
        record.payload.data =
            (const uint8_t *)arena_copy(arena, record.payload.data, record.payload.size);
        status =
            record.payload.data != NULL ? read_record(replay, reader, &record) : STATUS_NO_MEMORY;
        school_entries_pass(entries, schools);
        index = school_entries_next(entries, schools);
    }
    replay->next = index <= upto ? index : upto + 1;
    return status != STATUS_OK ? status : reader->views->status;
}

static int run_piece(struct read *read, const struct journal_reader *reader)
{
    struct replay *replay = (struct replay *)read;
    uint64_t applied = journal_progress(reader->views, reader->journal).index;
    uint64_t upto = applied < replay->end ? applied : replay->end;
    if (reader->views->status != STATUS_OK) {
        return reader->views->status;
    }
    if (has_index(replay->request)) {
        return read_schools(replay, reader, upto);
    }
    size_t count;
    uint64_t wanted = upto - replay->next + 1;
    size_t most = wanted < PIECE_RECORDS ? (size_t)wanted : PIECE_RECORDS;
    int status = log_read_from(
        group_log(read->service->group), replay->next, most, PIECE_BYTES, &replay->records, &count);
    if (status != STATUS_OK || count == 0) {
        return fail(replay, "the log cannot be read", replay->next,
            status != STATUS_OK ? status : STATUS_CORRUPT);
    }
    replay->size = count * sizeof *replay->records;
    for (size_t i = 0; i < count; i++) {
        replay->size += replay->records[i].payload.size;
    }
    return read_records(replay, reader, count);
}

/* ---- sending, on the loop ---- */

static void send_piece(struct replay *replay)
{
    struct rpc_call *call = replay->read.call;
    while (replay->sent < replay->count && replay->left > 0 && rpc_call_writable(call)) {
        Zhurnal__V1__ReplayResponse *response = &replay->responses[replay->sent];
        response->epoch = epoch_of(replay->read.service);
        response->age_ms = read_age_ms(&replay->read);
        response->age_case = response->age_ms != RPC_AGE_UNKNOWN
            ? ZHURNAL__V1__REPLAY_RESPONSE__AGE_AGE_MS
            : ZHURNAL__V1__REPLAY_RESPONSE__AGE__NOT_SET;
        if (rpc_call_send(call, &response->base) != STATUS_OK) {
            return;
        }
        replay->sent++;
        replay->left--;
    }
}

/* Sends the piece and then reads the next one. If the client is slow, on_writable goes on. */
static void go_on(struct read *read)
{
    struct replay *replay = (struct replay *)read;
    read_use(read);
    send_piece(replay);
    if (!rpc_call_is_open(read->call)) {
        /* The call has ended. */
    } else if (replay->left == 0 || (replay->sent == replay->count && replay->next > replay->end)) {
        rpc_call_finish(read->call, GRPC_OK, NULL, bytes_of(NULL, 0));
    } else if (replay->sent == replay->count) {
        drop_piece(replay);
        read_at(read, replay->next);
    }
    read_release(read);
}

static void piece_done(struct read *read)
{
    const struct replay *replay = (const struct replay *)read;
    if (read_keep(read, replay->size + read->arena.held)) {
        go_on(read);
    }
}

static void on_end(struct read *read)
{
    struct replay *replay = (struct replay *)read;
    drop_piece(replay);
    LIST_REMOVE(read, open);
}

static const struct read_hooks hooks = {.run = run_piece, .done = piece_done, .end = on_end};

/* ---- the call ---- */

void service_log_stop(struct service *service)
{
    const struct error err = {
        .status = STATUS_UNAVAILABLE, .text = "this node is stopping: continue at another node"};
    struct read *next;
    for (struct read *read = LIST_FIRST(&service->replays); read != NULL; read = next) {
        next = LIST_NEXT(read, open);
        if (((const struct replay *)read)->request->follow) {
            rpc_call_fail(read->call, &err);
        }
    }
}

static int check(const struct service *service, struct rpc_call *call,
    const Zhurnal__V1__ReplayRequest *request, struct error *err)
{
    const struct identity *identity = rpc_call_identity(call);
    bool is_operator = identity != NULL && identity->kind == IDENTITY_OPERATOR;
    int status = is_operator
        ? STATUS_OK
        : access_read_schools(identity, request->actor, request->schools, request->n_schools, err);
    if (status != STATUS_OK) {
        return status;
    }
    if (request->n_schools > SCHOOLS_MAX || request->n_kinds > KINDS_MAX) {
        return error_set(err, STATUS_INVALID, "one replay may name at most %d schools and %d kinds",
            (int)SCHOOLS_MAX, (int)KINDS_MAX);
    }
    return read_check_room(&service->replays, SERVICE_REPLAYS_MAX, call, err);
}

/* A node that is paused after a crash sends its readers to a member that has applied more. If it
 * knows of none, the replay ends at the last applied entry. */
static bool ends_at_crash(struct group *group, const struct group_status *status)
{
    struct driver_member members[DRIVER_MEMBERS_MAX];
    const unsigned count = driver_members(group_driver(group), members);
    bool ends = status->parked == APPLY_CRASHED;
    for (unsigned i = 0; i < count; i++) {
        ends = ends && members[i].applied_index <= status->applied.index;
    }
    return ends;
}

static void start(struct read *read)
{
    struct replay *replay = (struct replay *)read;
    const Zhurnal__V1__ReplayRequest *request = replay->request;
    const struct group_status status = group_status(read->service->group);
    /* The replay ends with the entries that are committed now, even if this node has yet to apply
     * them. */
    uint64_t end = status.driver.commit_index > status.applied.index ? status.driver.commit_index
                                                                     : status.applied.index;
    /* The epoch is checked first: after a restore the reader's index may be beyond the end. */
    if (!epoch_admit(read->call, request->epoch)) {
        return;
    }
    if (!request->follow && request->from_index > end + 1) {
        struct error err;
        error_set(&err, STATUS_OUT_OF_RANGE,
            "the log of this node ends at index %" PRIu64 ": start there, or set follow", end);
        rpc_call_fail(read->call, &err);
        return;
    }
    if (request->from_index <= status.applied.index + 1 &&
        ends_at_crash(read->service->group, &status)) {
        end = status.applied.index;
    }
    read->has_end = !request->follow;
    replay->end = request->follow ? UINT64_MAX : end;
    go_on(read);
}

static void on_replay(struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    (void)encoded;
    struct service *service = rpc_call_context(call);
    const Zhurnal__V1__ReplayRequest *request = (const Zhurnal__V1__ReplayRequest *)message;
    struct error err;
    if (check(service, call, request, &err) != STATUS_OK) {
        read_fail(call, message, &err);
        return;
    }
    struct replay *replay = read_begin(call, message, &hooks, sizeof *replay);
    if (replay == NULL) {
        return;
    }
    replay->request = request;
    replay->hides_schools = rpc_call_identity(call)->kind == IDENTITY_OPERATOR;
    replay->next = request->from_index > 0 ? request->from_index : 1;
    replay->left = request->limit > 0 ? request->limit : UINT64_MAX;
    LIST_INSERT_HEAD(&service->replays, &replay->read, open);
    read_start(&replay->read, start);
}

static void on_writable(struct rpc_call *call)
{
    struct read *read = rpc_call_user(call);
    if (read != NULL && !read_is_busy(read)) {
        go_on(read);
    }
}

static const struct rpc_method methods[] = {
    {.path = "/zhurnal.v1.LogService/Replay",
        .kind = RPC_SERVER_STREAM,
        .request_max = SERVICE_QUERY_MAX,
        .request = &zhurnal__v1__replay_request__descriptor,
        .on_message = on_replay,
        .on_writable = on_writable,
        .on_done = read_on_done},
};

int service_log_register(struct service *service, struct rpc_server *server)
{
    return rpc_server_register(server, methods, sizeof methods / sizeof *methods, service);
}
