/* PutFile: takes the bytes, flushes them here, has the other members fetch them, and records a
 * FileStored when a majority of the voters has a copy. */
#include "base/file_type.h"
#include "base/integer.h"
#include "journal/files/file_quota.h"
#include "journal/model/attachments.h"
#include "journal/rules/event_table.h"
#include "node/files/files_private.h"
#include "node/service/access.h"

#include <inttypes.h>
#include <stdlib.h>

struct put;

/* A member that was asked to keep the file. */
struct copying {
    struct put *put;
    uint64_t node;
    bool has;
};

struct put {
    struct read read;
    struct files *files;
    /* The first message, without its bytes. */
    Zhurnal__V1__PutFileRequest request;
    Zhurnal__V1__Actor actor;
    bool has_hash;
    struct stored_file file;
    struct files_hold hold;
    uint8_t *data;
    size_t got;
    uint32_t day;
    struct copying copies[DRIVER_MEMBERS_MAX];
    unsigned copy_count, waiting;
    bool is_unwritten, is_recording;
    struct error failure; /* The error of a member with a full disk, or else the last error. */
};

static void drop_data(struct read *read)
{
    struct put *put = (struct put *)read;
    free(put->data);
    put->data = NULL;
    files_let_go(&put->hold);
}

/* The rate limit that counts an upload, and the caller's key in it. */
struct allowance {
    struct rate_limits *limits;
    uint64_t caller;
};

static struct allowance allowance_of(
    struct files *files, const struct identity *caller, const Zhurnal__V1__PutFileRequest *request)
{
    const uint64_t certificate = get_u64_le(caller->certificate_sha256);
    return event_table_is_family((uint32_t)request->actor->role)
        ? (struct allowance){&files->family_allowances, certificate ^ request->school}
        : (struct allowance){&files->allowances, certificate};
}

/* ---- the log ---- */

static void on_recorded(void *arg, uint64_t index, const struct error *err)
{
    struct put *put = arg;
    Zhurnal__V1__PutFileResponse response = ZHURNAL__V1__PUT_FILE_RESPONSE__INIT;
    struct error failure = *err;
    response.index = index;
    response.sha256 = (ProtobufCBinaryData){.data = put->file.sha256, .len = SHA256_SIZE};
    response.size = put->file.size;
    if (err->status == STATUS_OK) {
        put->files->service->file_counts.uploads++;
        rpc_call_reply(put->read.call, &response.base);
    } else {
        if (err->status == STATUS_UNAVAILABLE) {
            error_wrap(&failure, err->status, "the upload is not confirmed, send the file again");
        }
        rpc_call_fail(put->read.call, &failure);
    }
    read_release(&put->read);
}

/* The event borrows from the upload. */
static Zhurnal__V1__FileStored event_of(struct put *put)
{
    Zhurnal__V1__FileStored stored = ZHURNAL__V1__FILE_STORED__INIT;
    stored.sha256 = (ProtobufCBinaryData){.data = put->file.sha256, .len = SHA256_SIZE};
    stored.size = put->file.size;
    stored.uploader = put->actor.person;
    stored.generation = put->file.generation;
    stored.quota_bytes = put->files->service->config->file_quota;
    stored.of_family = event_table_is_family((uint32_t)put->actor.role);
    return stored;
}

static void record(struct put *put)
{
    Zhurnal__V1__FileStored stored = event_of(put);
    struct draft_builder builder;
    draft_builder_init(&builder, put->file.school);
    builder.event.day = put->day;
    builder.event.kind_case = ZHURNAL__V1__EVENT__KIND_FILE_STORED;
    builder.event.file_stored = &stored;
    put->is_recording = true;
    read_use(&put->read);
    files_record(put->files, &builder, on_recorded, put);
}

/* ---- the other members ---- */

/* Counts by the newest membership, which may have changed since the members were asked. */
static bool has_majority(const struct put *put)
{
    const struct service *service = put->files->service;
    struct driver_member members[DRIVER_MEMBERS_MAX];
    unsigned count = driver_members(group_driver(service->group), members);
    unsigned voters = 0;
    unsigned copies = 0;
    for (unsigned i = 0; i < count; i++) {
        bool has = members[i].node == service->store->state.identity.node;
        for (unsigned k = 0; k < put->copy_count; k++) {
            has = has || (put->copies[k].node == members[i].node && put->copies[k].has);
        }
        voters += members[i].voter;
        copies += members[i].voter && has;
    }
    return 2 * copies > voters;
}

static void go_on(struct put *put)
{
    if (put->is_recording || !rpc_call_is_open(put->read.call)) {
        return;
    }
    if (has_majority(put)) {
        record(put);
    } else if (put->waiting == 0) {
        error_wrap(&put->failure, put->failure.status,
            "no majority of the nodes has the file, send it again later");
        rpc_call_fail(put->read.call, &put->failure);
    }
}

static void on_kept(struct rpc_stream *stream, const struct rpc_result *result)
{
    struct copying *copying = rpc_stream_user(stream);
    struct put *put = copying->put;
    copying->has = result->code == GRPC_OK;
    if (!copying->has && put->failure.status != STATUS_PRECONDITION) {
        error_set(&put->failure,
            result->code == GRPC_FAILED_PRECONDITION ? STATUS_PRECONDITION : STATUS_UNAVAILABLE,
            "node %" PRIx64 ": %s", copying->node,
            result->code == GRPC_UNIMPLEMENTED ? "it runs a version without files: upgrade it"
                                               : result->sentence);
    }
    put->waiting--;
    go_on(put);
    read_release(&put->read);
}

/* Asks a member to keep the file. That call continues after the client has its answer. */
static void ask_to_keep(struct put *put, uint64_t node)
{
    struct peers *peers = put->files->service->peers;
    struct rpc_channel *channel = peers != NULL ? peers_channel(peers, node) : NULL;
    struct copying *copying = &put->copies[put->copy_count++];
    Zhurnal__Peer__V1__PeerFile name = fetch_name(&put->file);
    Zhurnal__Peer__V1__KeepFileRequest request = ZHURNAL__PEER__V1__KEEP_FILE_REQUEST__INIT;
    const struct rpc_stream_options options = {.path = "/zhurnal.peer.v1.PeerService/KeepFile",
        .timeout_ms = FILES_CALL_MS,
        .on_status = on_kept,
        .user = copying};
    *copying = (struct copying){.put = put, .node = node};
    request.file = &name;
    if (channel != NULL) {
        rpc_channel_hurry(channel);
    }
    if (channel != NULL && rpc_unary_start(channel, &options, &request.base) != NULL) {
        put->waiting++;
        read_use(&put->read);
    } else {
        error_set(&put->failure, STATUS_UNAVAILABLE, "node %" PRIx64 " cannot be reached", node);
    }
}

static void on_written(struct read *read)
{
    struct put *put = (struct put *)read;
    const struct service *service = read->service;
    struct driver_member members[DRIVER_MEMBERS_MAX];
    unsigned count = driver_members(group_driver(service->group), members);
    drop_data(read);
    const struct allowance allowance = allowance_of(put->files, &read->caller, &put->request);
    rate_limit_note(
        allowance.limits, allowance.caller, file_upload_cost(put->got), uv_now(service->loop));
    error_set(&put->failure, STATUS_UNAVAILABLE, "this node does not know the members yet");
    for (unsigned i = 0; i < count; i++) {
        if (members[i].node != service->store->state.identity.node) {
            ask_to_keep(put, members[i].node);
        }
    }
    go_on(put);
}

/* ---- this node's copy, on the pool ---- */

/* The quota is checked after the hash: a file that the school already has needs no space, and
 * nobody without its bytes may learn that. The validator counts again, with other nodes'
 * uploads. */
static int check(struct put *put, struct reading *reading)
{
    struct facts *facts = &reading->source.facts;
    uint8_t hash[SHA256_SIZE];
    int status = attachments_check_upload(reading);
    if (status != STATUS_OK) {
        return status;
    }
    sha256_of(bytes_of(put->data, put->got), hash);
    if (put->has_hash && memcmp(hash, put->file.sha256, SHA256_SIZE) != 0) {
        return error_set(reading->err, STATUS_INVALID,
            "the bytes do not have the stated sha256: send the file again");
    }
    if (event_table_is_family((uint32_t)put->actor.role) &&
        !file_type_is_photo_or_pdf(bytes_of(put->data, put->got))) {
        return error_set(reading->err, STATUS_INVALID,
            "a pupil or a guardian can send only JPEG, PNG and PDF files");
    }
    memcpy(put->file.sha256, hash, SHA256_SIZE);
    const struct file_state state = file_rows_state(facts, hash);
    put->file.generation = state.file.generation;
    put->day = reading->access.today;
    const Zhurnal__V1__FileStored stored = event_of(put);
    const struct verdict verdict = {
        .outcome = VERDICT_REFUSED, .rule = file_quota_refusal(facts, &stored, &state, put->day)};
    if (verdict.rule != 0) {
        char sentence[VERDICT_SENTENCE_SIZE];
        return error_set(reading->err, STATUS_PRECONDITION, "%s",
            verdict_sentence(&verdict, VERDICT_ENGLISH, sentence));
    }
    return STATUS_OK;
}

static int write_own(struct read *read, const struct journal_reader *reader)
{
    struct put *put = (struct put *)read;
    const struct file_store *store = &put->files->store;
    struct reading reading;
    reading_begin(&reading, reader, read->request, &read->arena, &read->err);
    int status = check(put, &reading);
    int failed = source_status(&reading.source);
    if (failed != STATUS_OK || status != STATUS_OK) {
        return failed != STATUS_OK ? failed : status;
    }
    if (!file_store_renew(store, &put->file)) {
        status = file_store_write(store, &put->file, bytes_of(put->data, put->got), &read->err);
        put->is_unwritten = status != STATUS_OK;
    }
    read->err.status = files_refusal(status);
    return read->err.status;
}

static void on_end(struct read *read)
{
    const struct put *put = (const struct put *)read;
    if (put->is_unwritten) {
        failures_note_upload(read->service, &put->file, &read->err);
    }
    drop_data(read);
}

static const struct read_hooks hooks = {.run = write_own, .done = on_written, .end = on_end};

/* ---- the client's messages ---- */

static int check_first(
    struct rpc_call *call, const Zhurnal__V1__PutFileRequest *request, struct error *err)
{
    const struct service *service = rpc_call_context(call);
    const struct identity *identity = rpc_call_identity(call);
    bool report;
    int status = access_read_schools(identity, request->actor, &request->school, 1, err);
    if (status != STATUS_OK) {
        return status;
    }
    if (request->size == 0 || request->size > STORED_FILE_MAX) {
        return error_set(err, STATUS_INVALID,
            "size is %" PRIu64 ": a file has at least 1 byte, and at most %d (10 MiB)",
            request->size, STORED_FILE_MAX);
    }
    if (request->size > STORED_FILE_FAMILY_MAX &&
        event_table_is_family((uint32_t)request->actor->role)) {
        return error_set(err, STATUS_INVALID,
            "size is %" PRIu64 ": a file of a pupil or a guardian has at most %d bytes (2 MiB)",
            request->size, STORED_FILE_FAMILY_MAX);
    }
    if (request->sha256.len != 0 && request->sha256.len != SHA256_SIZE) {
        return error_set(err, STATUS_INVALID, "sha256 must have 32 bytes, or be left out");
    }
    if (service->is_read_only) {
        return error_set(err, STATUS_PRECONDITION, "%s", GROUP_READ_ONLY);
    }
    const struct allowance allowance = allowance_of(service->files, identity, request);
    if (rate_limit_is_reached(allowance.limits, allowance.caller, uv_now(service->loop), &report)) {
        if (report) {
            log_warn("a caller uploads too much, and is rate-limited: name=%s", identity->name);
        }
        return error_set(
            err, STATUS_BUSY, "this certificate has uploaded too much lately: try again later");
    }
    return read_check_views(service, err);
}

/* Returns NULL if the call has failed. */
static struct put *begin(struct rpc_call *call, const Zhurnal__V1__PutFileRequest *request)
{
    struct error err;
    if (check_first(call, request, &err) != STATUS_OK) {
        rpc_call_fail(call, &err);
        return NULL;
    }
    struct put *put = read_begin(call, NULL, &hooks, sizeof *put);
    if (put == NULL) {
        return NULL;
    }
    put->files = put->read.service->files;
    zhurnal__v1__actor__init(&put->actor);
    put->actor.person = request->actor->person;
    put->actor.role = request->actor->role;
    zhurnal__v1__put_file_request__init(&put->request);
    put->request.actor = &put->actor;
    put->request.school = put->file.school = request->school;
    put->request.min_index = request->min_index;
    put->read.request = &put->request.base;
    read_count_as(&put->read, &put->files->writing);
    put->file.size = request->size;
    put->has_hash = request->sha256.len != 0;
    if (put->has_hash) {
        memcpy(put->file.sha256, request->sha256.data, SHA256_SIZE);
    }
    if (!files_hold(put->files, &put->hold, call, request->size)) {
        return NULL;
    }
    put->data = malloc(request->size);
    if (put->data == NULL) {
        error_no_memory(&err);
        rpc_call_fail(call, &err);
        return NULL;
    }
    return put;
}

static void refuse_size(struct rpc_call *call)
{
    static const struct error err = {.status = STATUS_INVALID,
        .text = "the messages must have as many bytes of data as the first one states in size"};
    rpc_call_fail(call, &err);
}

static void on_message(struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    const Zhurnal__V1__PutFileRequest *request = (const void *)message;
    struct put *put = rpc_call_user(call) != NULL ? rpc_call_user(call) : begin(call, request);
    (void)encoded;
    if (put != NULL && request->data.len > put->file.size - put->got) {
        refuse_size(call);
    } else if (put != NULL && request->data.len > 0) {
        memcpy(put->data + put->got, request->data.data, request->data.len);
        put->got += request->data.len;
    }
}

/* Waits until all committed entries are applied: a missed deletion would get the upload refused. */
static void start(struct read *read)
{
    uint64_t committed = group_status(read->service->group).driver.commit_index;
    uint64_t asked = ((struct put *)read)->request.min_index;
    group_expect_commit(read->service->group, asked);
    read_at(read, asked > committed ? asked : committed);
}

static void on_half_close(struct rpc_call *call)
{
    struct put *put = rpc_call_user(call);
    if (put == NULL || put->got != put->file.size) {
        refuse_size(call);
    } else {
        read_start(&put->read, start);
    }
}

static void on_start(struct rpc_call *call)
{
    static const struct error err = {.status = STATUS_DENIED,
        .text = "only a front end of the school uploads files, for one of its people"};
    const struct identity *identity = rpc_call_identity(call);
    if (identity == NULL || identity->kind != IDENTITY_FRONTEND) {
        rpc_call_fail(call, &err);
    }
}

const struct rpc_method files_put_method = {.path = "/zhurnal.v1.FileService/PutFile",
    .kind = RPC_CLIENT_STREAM,
    .request_max = STORED_FILE_MAX + SERVICE_QUERY_MAX,
    .time_max_ms = FILES_CALL_MS,
    .request = &zhurnal__v1__put_file_request__descriptor,
    .on_start = on_start,
    .on_message = on_message,
    .on_half_close = on_half_close,
    .on_done = read_on_done};
