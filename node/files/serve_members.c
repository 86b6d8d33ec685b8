/* KeepFile and ReadFile of PeerService. */
#include "node/files/files_private.h"

#include <stddef.h>
#include <stdlib.h>

struct serving {
    struct pool_job job;
    struct fetch_waiter waiter;
    struct files *files;
    struct rpc_call *call;
    struct stored_file file;
    uint64_t caller, offset;
    bool has;
    struct error err;
    size_t size;
    uint8_t piece[];
};

static void fail(struct rpc_call *call, int status, const char *sentence)
{
    struct error err;
    error_set(&err, status, "%s", sentence);
    rpc_call_fail(call, &err);
}

/* Returns NULL if the call has failed. */
static struct serving *begin(
    struct rpc_call *call, const Zhurnal__Peer__V1__PeerFile *name, uint64_t offset, uint64_t size)
{
    const struct service *service = rpc_call_context(call);
    if (name == NULL || name->school == 0 || name->sha256.len != SHA256_SIZE || name->size == 0 ||
        name->size > STORED_FILE_MAX || size > FILES_PIECE_MAX || size > name->size ||
        offset > name->size - size) {
        fail(call, STATUS_INVALID, "the request names no file, or no piece of it");
        return NULL;
    }
    struct serving *serving = malloc(sizeof *serving + size);
    if (serving == NULL) {
        fail(call, STATUS_NO_MEMORY, status_text(STATUS_NO_MEMORY));
        return NULL;
    }
    *serving = (struct serving){.files = service->files,
        .call = call,
        .file = {.school = name->school, .generation = name->generation, .size = name->size},
        .caller = rpc_call_identity(call)->node,
        .offset = offset,
        .size = size};
    memcpy(serving->file.sha256, name->sha256.data, SHA256_SIZE);
    rpc_call_ref(call);
    return serving;
}

static void end(struct serving *serving)
{
    rpc_call_unref(serving->call);
    free(serving);
}

/* ---- KeepFile ---- */

static void answer_keep(struct serving *serving, const struct error *err)
{
    const Zhurnal__Peer__V1__KeepFileResponse response =
        ZHURNAL__PEER__V1__KEEP_FILE_RESPONSE__INIT;
    if (err->status == STATUS_OK) {
        rpc_call_reply(serving->call, &response.base);
    } else {
        fail(serving->call, files_refusal(err->status), err->text);
    }
    end(serving);
}

static void on_fetched(struct fetch_waiter *waiter, struct bytes data, const struct error *kept)
{
    (void)data;
    answer_keep((void *)((char *)waiter - offsetof(struct serving, waiter)), kept);
}

static void check_copy(struct pool_job *job)
{
    struct serving *serving = (struct serving *)job;
    serving->has = file_store_renew(&serving->files->store, &serving->file);
    if (!serving->has) {
        (void)blob_check_room(
            serving->files->store.path, serving->file.size, BLOB_LEAVES, &serving->err);
    }
}

static void on_checked(struct pool_job *job)
{
    struct serving *serving = (struct serving *)job;
    if (!serving->has && serving->err.status == STATUS_OK) {
        serving->waiter.done = on_fetched;
        if (fetch_join(serving->files, &serving->file, serving->caller, &serving->waiter) ==
            STATUS_OK) {
            return;
        }
        error_set(&serving->err, STATUS_UNAVAILABLE, "it copies too many files at once");
    }
    answer_keep(serving, &serving->err);
}

static void on_keep(struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    const Zhurnal__Peer__V1__KeepFileRequest *request = (const void *)message;
    struct serving *serving = begin(call, request->file, 0, 0);
    (void)encoded;
    if (serving != NULL) {
        serving->job = (struct pool_job){.run = check_copy,
            .done = on_checked,
            .kind = "sending a homework file",
            .what = "the homework files",
            .caller = &serving->files->writing};
        pool_give(serving->files->service->pool, &serving->job);
    }
}

const struct rpc_method files_keep_method = {.path = "/zhurnal.peer.v1.PeerService/KeepFile",
    .kind = RPC_UNARY,
    .request_max = SERVICE_QUERY_MAX,
    .request = &zhurnal__peer__v1__keep_file_request__descriptor,
    .on_start = service_refuse_non_member,
    .on_message = on_keep};

/* ---- ReadFile ---- */

static void read_piece(struct pool_job *job)
{
    struct serving *serving = (struct serving *)job;
    serving->has = file_store_read_piece(
        &serving->files->store, &serving->file, serving->offset, serving->piece, serving->size);
}

static void on_piece_read(struct pool_job *job)
{
    struct serving *serving = (struct serving *)job;
    Zhurnal__Peer__V1__ReadFileResponse response = ZHURNAL__PEER__V1__READ_FILE_RESPONSE__INIT;
    response.data = (ProtobufCBinaryData){.data = serving->piece, .len = serving->size};
    if (serving->has) {
        rpc_call_reply(serving->call, &response.base);
    } else {
        fail(serving->call, STATUS_NOT_FOUND, "this node has no copy of the file");
    }
    end(serving);
}

static void on_read(struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    const Zhurnal__Peer__V1__ReadFileRequest *request = (const void *)message;
    struct serving *serving = begin(call, request->file, request->offset, request->size);
    (void)encoded;
    if (serving != NULL) {
        serving->job = (struct pool_job){.run = read_piece,
            .done = on_piece_read,
            .kind = "sending a homework file",
            .what = "the homework files",
            .caller = &serving->files->reading};
        pool_give(serving->files->service->pool, &serving->job);
    }
}

const struct rpc_method files_piece_method = {.path = "/zhurnal.peer.v1.PeerService/ReadFile",
    .kind = RPC_UNARY,
    .request_max = SERVICE_QUERY_MAX,
    .request = &zhurnal__peer__v1__read_file_request__descriptor,
    .on_start = service_refuse_non_member,
    .on_message = on_read};
