/* ListBackupFiles. */
#include "node/files/files_private.h"
#include <zhurnal/v1/backup.pb-c.h>

#include <stdlib.h>

enum { FILES_OF_MESSAGE = 512 };

/* A caller who may save a backup may list files: a backup shows how many each school has. */
static int check_caller(const struct rpc_call *call, struct error *err)
{
    int status = backup_check_caller(rpc_call_context(call), rpc_call_identity(call), false, err);
    return status == STATUS_PRECONDITION ? STATUS_OK : status;
}

struct listing {
    struct read read;
    struct stored_files kept, deleted;
    size_t sent;
    bool is_sending;
};

static int collect(struct read *read, const struct journal_reader *reader)
{
    struct listing *listing = (struct listing *)read;
    const Zhurnal__V1__ListBackupFilesRequest *request = (const void *)read->request;
    struct facts facts;
    facts_init(&facts, reader->views, reader->journal->facts, &read->arena, 0);
    file_rows_for_backup(&facts, request->min_index, &listing->kept, &listing->deleted);
    return reader->views->status;
}

static void send_some(struct listing *listing, size_t total)
{
    Zhurnal__V1__BackupFile files[FILES_OF_MESSAGE], *list[FILES_OF_MESSAGE];
    Zhurnal__V1__ListBackupFilesResponse response = ZHURNAL__V1__LIST_BACKUP_FILES_RESPONSE__INIT;
    response.files = list;
    for (; response.n_files < FILES_OF_MESSAGE && listing->sent < total; listing->sent++) {
        Zhurnal__V1__BackupFile *out = list[response.n_files] = &files[response.n_files];
        zhurnal__v1__backup_file__init(out);
        out->deleted_by_head = listing->sent >= listing->kept.count;
        struct stored_file *file = out->deleted_by_head
            ? &listing->deleted.at[listing->sent - listing->kept.count]
            : &listing->kept.at[listing->sent];
        out->school = file->school;
        out->sha256 = (ProtobufCBinaryData){.data = file->sha256, .len = SHA256_SIZE};
        out->size = file->size;
        response.n_files++;
    }
    (void)rpc_call_send(listing->read.call, &response.base);
}

static void send_on(struct rpc_call *call)
{
    struct listing *listing = rpc_call_user(call);
    if (listing == NULL || !listing->is_sending) {
        return;
    }
    size_t total = listing->kept.count + listing->deleted.count;
    read_use(&listing->read);
    do { /* Even an empty list is sent as one message. */
        send_some(listing, total);
    } while (listing->sent < total && rpc_call_is_open(call) && rpc_call_writable(call));
    if (listing->sent == total) {
        listing->is_sending = false;
        rpc_call_finish(call, GRPC_OK, NULL, bytes_of(NULL, 0));
    }
    read_release(&listing->read);
}

static void on_collected(struct read *read)
{
    struct listing *listing = (struct listing *)read;
    if (read_keep(
            read, (listing->kept.count + listing->deleted.count) * sizeof *listing->kept.at)) {
        listing->is_sending = true;
        send_on(read->call);
    }
}

static void on_end(struct read *read)
{
    free(((struct listing *)read)->kept.at);
    free(((struct listing *)read)->deleted.at);
}

static void on_list(struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    static const struct read_hooks hooks = {.run = collect, .done = on_collected, .end = on_end};
    struct error err;
    (void)encoded;
    if (check_caller(call, &err) != STATUS_OK) {
        read_fail(call, message, &err);
        return;
    }
    struct listing *listing = read_begin(call, message, &hooks, sizeof *listing);
    if (listing != NULL) {
        read_start(&listing->read, read_at_min_index);
    }
}

static const struct rpc_method list_method = {.path = "/zhurnal.v1.BackupService/ListBackupFiles",
    .kind = RPC_SERVER_STREAM,
    .request_max = SERVICE_QUERY_MAX,
    .time_max_ms = FILES_CALL_MS,
    .request = &zhurnal__v1__list_backup_files_request__descriptor,
    .on_message = on_list,
    .on_writable = send_on,
    .on_done = read_on_done};

int files_lists_register(struct service *service, struct rpc_server *server)
{
    return rpc_server_register(server, &list_method, 1, service);
}
