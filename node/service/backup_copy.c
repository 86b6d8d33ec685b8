/* The calls of an off-site backup copy, other than those that fetch backups: CompareBackup before
 * it deletes a chain, and ReportCopy after each run. */
#include "base/wall_clock.h"
#include "node/service/backup.h"
#include "node/service/read.h"
#include "rpc/certs/copy_identity.h"
#include <zhurnal/v1/backup.pb-c.h>

struct comparing {
    struct read read;
    struct backup_head present;
    struct backup_digest digest; /* Computed in steps. Its index is 0 before the first. */
};

static int compare_some(struct read *read, const struct journal_reader *reader)
{
    struct comparing *own = (struct comparing *)read;
    const Zhurnal__V1__CompareBackupRequest *request = (const void *)read->request;
    if (own->digest.index != 0) {
        return backup_digest_extend(&own->digest, &own->present, reader, &read->err);
    }
    own->digest.index = request->last_index;
    memcpy(own->digest.value, request->digest.data, SHA256_SIZE);
    return backup_describe(&read->service->store->state.identity, group_log(read->service->group),
        reader, &(struct backup_recipient){0}, &own->present);
}

static void answer_or_go_on(struct read *read)
{
    const struct comparing *own = (struct comparing *)read;
    const Zhurnal__V1__CompareBackupRequest *request = (const void *)read->request;
    Zhurnal__V1__CompareBackupResponse response = ZHURNAL__V1__COMPARE_BACKUP_RESPONSE__INIT;
    const bool is_ours = request->group == own->present.group &&
        memcmp(request->cluster.data, own->present.cluster, UUID_SIZE) == 0;
    if (is_ours && own->digest.index < own->present.last_index) {
        read_at(read, 0);
        return;
    }
    response.continues = is_ours && own->digest.index == own->present.last_index &&
        backup_digest_compare(&own->digest, &own->present, NULL) == STATUS_OK;
    response.agreed_ms = group_trusted_ms(read->service->group);
    rpc_call_reply(read->call, &response.base);
}

static void start(struct read *read)
{
    read_at(read, 0);
}

static int check_request(
    struct rpc_call *call, const Zhurnal__V1__CompareBackupRequest *request, struct error *err)
{
    const struct service *service = rpc_call_context(call);
    const int status = backup_check_caller(service, rpc_call_identity(call), false, err);
    if (status != STATUS_OK && status != STATUS_PRECONDITION) {
        return status;
    }
    if (request->cluster.len != UUID_SIZE || request->digest.len != SHA256_SIZE ||
        request->last_index == 0) {
        return error_set(err, STATUS_INVALID,
            "give cluster, group, last_index and digest of the backup's header");
    }
    if (service->is_read_only || log_differs_index(service->log_differs) != 0) {
        return error_set(err, STATUS_UNAVAILABLE,
            "this node is a read-only restore, or its log differs from its hashes: use another "
            "node");
    }
    return read_check_views(service, err);
}

static void on_compare(struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    static const struct read_hooks hooks = {.run = compare_some, .done = answer_or_go_on};
    struct error err;
    (void)encoded;
    if (check_request(call, (const void *)message, &err) != STATUS_OK) {
        read_fail(call, message, &err);
        return;
    }
    struct comparing *own = read_begin(call, message, &hooks, sizeof *own);
    if (own != NULL) {
        read_start_within(&own->read, 0, start);
    }
}

static void on_report(struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    static const Zhurnal__V1__ReportCopyResponse response = ZHURNAL__V1__REPORT_COPY_RESPONSE__INIT;
    const struct service *service = rpc_call_context(call);
    const struct identity *caller = rpc_call_identity(call);
    const Zhurnal__V1__ReportCopyRequest *request = (const void *)message;
    struct error err;
    (void)encoded;
    const int status = identity_is_copy(caller)
        ? callers_note_copy(
              &service->settings_store->callers, caller, request->report, wall_clock_ms(), &err)
        : error_set(&err, STATUS_DENIED,
              "only an off-site backup copy, added by zhurnalctl copy add, may send this report");
    if (status == STATUS_OK) {
        rpc_call_reply(call, &response.base);
    } else {
        rpc_call_fail(call, &err);
    }
}

static const struct rpc_method methods[] = {
    {.path = "/zhurnal.v1.BackupService/CompareBackup",
        .kind = RPC_UNARY,
        .request_max = SERVICE_QUERY_MAX,
        .request = &zhurnal__v1__compare_backup_request__descriptor,
        .on_message = on_compare,
        .on_done = read_on_done},
    {.path = "/zhurnal.v1.BackupService/ReportCopy",
        .kind = RPC_UNARY,
        .request_max = SERVICE_QUERY_MAX,
        .time_max_ms = READ_MAX_MS,
        .request = &zhurnal__v1__report_copy_request__descriptor,
        .on_message = on_report},
};

int backup_copy_register(struct service *service, struct rpc_server *server)
{
    return rpc_server_register(server, methods, sizeof methods / sizeof *methods, service);
}
