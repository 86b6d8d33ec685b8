/* GetFile and SaveBackupFile: read this node's copy, check its hash, and send it in pieces. If the
 * copy is missing or damaged, the file comes from another member. */
#include "journal/model/attachments.h"
#include "node/files/files_private.h"
#include "node/service/access.h"
#include "proto/codec/field_bytes.h"
#include <zhurnal/v1/backup.pb-c.h>

#include <stddef.h>
#include <stdlib.h>

enum { PIECE_BYTES = 64 << 10 };

struct get {
    struct read read;
    struct fetch_waiter waiter;
    struct files *files;
    bool is_for_backup;
    struct stored_file file;
    const char *name;
    uint64_t index;
    struct files_hold hold;
    uint8_t *data; /* NULL: this node has no good copy. */
    size_t size, sent;
    bool is_sending;
};

static void drop_data(struct read *read)
{
    struct get *get = (struct get *)read;
    free(get->data);
    files_let_go(&get->hold);
}

/* ---- reading, on the pool ---- */

static int find_for_backup(struct get *get, struct reading *reading)
{
    const struct file_state state = file_rows_state(&reading->source.facts, get->file.sha256);
    get->file = state.file;
    return file_is_for_backup(&state, UINT64_MAX)
        ? STATUS_OK
        : error_set(reading->err, STATUS_NOT_FOUND, "the school has no such file");
}

static int seal(struct get *get)
{
    const Zhurnal__V1__SaveBackupFileRequest *request = (const void *)get->read.request;
    if (request->recipient.len == 0) {
        return STATUS_OK;
    }
    size_t size = backup_copy_size(true, get->size);
    uint8_t *sealed = malloc(size);
    int status = sealed == NULL ? STATUS_NO_MEMORY
                                : backup_copy_seal(&get->file, bytes_of(get->data, get->size),
                                      request->recipient.data, sealed, &get->read.err);
    free(get->data);
    get->data = sealed;
    get->size = size;
    return status;
}

/* Runs a second time after a fetch, so that a deletion during the fetch is noticed. */
static int load(struct read *read, const struct journal_reader *reader)
{
    struct get *get = (struct get *)read;
    struct reading reading;
    reading_begin(&reading, reader, read->request, &read->arena, &read->err);
    uint8_t sha256[SHA256_SIZE];
    memcpy(sha256, get->file.sha256, SHA256_SIZE);
    int status = get->is_for_backup ? find_for_backup(get, &reading)
                                    : attachments_open(&reading, sha256, &get->file, &get->name);
    get->index = source_index(&reading.source);
    int failed = source_status(&reading.source);
    if (failed != STATUS_OK || status != STATUS_OK) {
        return failed != STATUS_OK ? failed : status;
    }
    read->objects = read_objects_of_answer(reader, read->request, NULL, &read->arena);
    get->size = get->file.size;
    if (get->data == NULL &&
        file_store_read(&get->files->store, &get->file, false, &get->data) == STATUS_NO_MEMORY) {
        return STATUS_NO_MEMORY;
    }
    return get->data != NULL && get->is_for_backup ? seal(get) : STATUS_OK;
}

/* ---- sending, on the loop ---- */

static void send_piece(struct get *get)
{
    Zhurnal__V1__GetFileResponse response = ZHURNAL__V1__GET_FILE_RESPONSE__INIT;
    Zhurnal__V1__SaveBackupFileResponse saved = ZHURNAL__V1__SAVE_BACKUP_FILE_RESPONSE__INIT;
    size_t left = get->size - get->sent;
    saved.data = response.data = (ProtobufCBinaryData){
        .data = get->data + get->sent, .len = left < PIECE_BYTES ? left : PIECE_BYTES};
    if (get->sent == 0 && !get->is_for_backup) {
        response.index = get->index;
        response.size = get->size;
        response.name = (char *)get->name;
    }
    get->sent += saved.data.len;
    (void)rpc_call_send(get->read.call, get->is_for_backup ? &saved.base : &response.base);
}

static void send_on(struct rpc_call *call)
{
    struct get *get = rpc_call_user(call);
    if (get == NULL || !get->is_sending) {
        return;
    }
    read_use(&get->read);
    while (get->sent < get->size && rpc_call_is_open(call) && rpc_call_writable(call)) {
        send_piece(get);
    }
    if (get->sent == get->size) {
        rpc_call_finish(call, GRPC_OK, NULL, bytes_of(NULL, 0));
    }
    read_release(&get->read);
}

static void on_fetched(struct fetch_waiter *waiter, struct bytes data, const struct error *kept)
{
    struct get *get = (void *)((char *)waiter - offsetof(struct get, waiter));
    struct error err = *kept;
    if (kept->status != STATUS_OK) {
        repair_add(get->files, &get->file);
    }
    if (data.size == 0) {
        error_wrap(&err, STATUS_UNAVAILABLE, "this node's copy of the file is missing or damaged");
        rpc_call_fail(get->read.call, &err);
    } else if (rpc_call_is_open(get->read.call)) {
        get->data = malloc(data.size);
        if (get->data != NULL) {
            memcpy(get->data, data.data, data.size);
        }
        read_at(&get->read, 0);
    }
    read_release(&get->read);
}

static void on_loaded(struct read *read)
{
    static const struct error busy = {.status = STATUS_UNAVAILABLE,
        .text = "this node copies too many files at once: use another node"};
    struct get *get = (struct get *)read;
    if (!files_hold(get->files, &get->hold, read->call, get->size)) {
        return;
    }
    if (get->data != NULL) {
        get->is_sending = true;
        send_on(read->call);
        return;
    }
    get->waiter.done = on_fetched;
    if (fetch_join(get->files, &get->file, 0, &get->waiter) == STATUS_OK) {
        read_use(read);
    } else {
        rpc_call_fail(read->call, &busy);
    }
}

static const struct read_hooks hooks = {.run = load, .done = on_loaded, .end = drop_data};

/* ---- the calls ---- */

/* Begins a download, unless err already has a failure from the call's own checks. */
static void begin(struct rpc_call *call, const ProtobufCMessage *request,
    ProtobufCBinaryData sha256, struct error *err)
{
    const struct service *service = rpc_call_context(call);
    if (err->status == STATUS_OK && sha256.len != SHA256_SIZE) {
        error_set(err, STATUS_INVALID, "sha256 must have 32 bytes");
    }
    if (err->status != STATUS_OK || read_check_views(service, err) != STATUS_OK) {
        read_fail(call, request, err);
        return;
    }
    struct get *get = read_begin(call, request, &hooks, sizeof *get);
    if (get != NULL) {
        get->files = service->files;
        get->is_for_backup = rpc_call_method(call) == &files_save_method;
        memcpy(get->file.sha256, sha256.data, SHA256_SIZE);
        read_count_as(&get->read, &get->files->reading);
        read_start(&get->read, read_at_min_index);
    }
}

static void on_get(struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    const Zhurnal__V1__GetFileRequest *request = (const void *)message;
    struct error err = {0};
    (void)encoded;
    (void)access_read_schools(rpc_call_identity(call), request->actor, &request->school, 1, &err);
    begin(call, message, request->sha256, &err);
}

static void on_save(struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    const struct service *service = rpc_call_context(call);
    const Zhurnal__V1__SaveBackupFileRequest *request = (const void *)message;
    const struct bytes asked = field_bytes(request->recipient);
    struct error err = {0};
    (void)encoded;
    /* Encrypt only for the node's key: an operator who chose the key could read all files. */
    if (backup_check_caller(service, rpc_call_identity(call), asked.size == 0, &err) == STATUS_OK &&
        asked.size != 0 &&
        !bytes_equal(asked, bytes_of(service->backup_recipient, BACKUP_CIPHER_KEY_SIZE))) {
        error_set(&err, STATUS_PRECONDITION,
            "this node encrypts for another recipient than that of the backup: save a new one");
    }
    begin(call, message, request->sha256, &err);
}

const struct rpc_method files_get_method = {.path = "/zhurnal.v1.FileService/GetFile",
    .kind = RPC_SERVER_STREAM,
    .request_max = SERVICE_QUERY_MAX,
    .time_max_ms = FILES_CALL_MS,
    .request = &zhurnal__v1__get_file_request__descriptor,
    .on_message = on_get,
    .on_writable = send_on,
    .on_done = read_on_done};

const struct rpc_method files_save_method = {.path = "/zhurnal.v1.BackupService/SaveBackupFile",
    .kind = RPC_SERVER_STREAM,
    .request_max = SERVICE_QUERY_MAX,
    .time_max_ms = FILES_CALL_MS,
    .request = &zhurnal__v1__save_backup_file_request__descriptor,
    .on_message = on_save,
    .on_writable = send_on,
    .on_done = read_on_done};
