/* Append, and each call that has a row READ in journal/reads/calls.def. The functions read_take_*()
 * say which certificates may make such a call. */
#include "journal/reads/calls.h"
#include "node/service/access.h"
#include "node/service/append.h"
#include "node/service/backup.h"
#include "node/service/epoch.h"
#include "node/service/read.h"
#include <zhurnal/v1/account.pb-c.h>
#include <zhurnal/v1/cluster.pb-c.h>
#include <zhurnal/v1/file.pb-c.h>
#include <zhurnal/v1/notice.pb-c.h>
#include <zhurnal/v1/report.pb-c.h>
#include <zhurnal/v1/watch.pb-c.h>

static void on_append(struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    (void)message;
    append_take(rpc_call_context(call), call, encoded);
}

/* No request descriptor: the bytes are stored as they came, and submission.h decodes them. */
static const struct rpc_method append_method = {.path = "/zhurnal.v1.JournalService/Append",
    .kind = RPC_UNARY,
    .request_max = SUBMISSION_REQUEST_MAX,
    .on_start = append_check_caller,
    .on_message = on_append};

/* ---- who may read ---- */

static int check_front_end(
    struct rpc_call *call, const ProtobufCMessage *message, struct error *err)
{
    return access_read_accounts(rpc_call_identity(call), values_named(message, "school"), err);
}

/* Admits only front ends. The answers hold hashes and addresses, which no person may read. */
static void read_take_front_ends(
    struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    struct error err;
    (void)encoded;
    if (check_front_end(call, message, &err) != STATUS_OK) {
        read_fail(call, message, &err);
    } else {
        read_answer(call, message);
    }
}

/* Admits a front end even without a person: a portal checks cosignatures with nobody signed in. */
static void read_take_checkers(
    struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    struct error err;
    if (check_front_end(call, message, &err) == STATUS_OK) {
        read_answer(call, message);
    } else {
        read_take_persons(call, message, encoded);
    }
}

/* An operator carries out erasures, and so may list them. The answers then contain no names. */
static void read_take_erasers(
    struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    const struct identity *identity = rpc_call_identity(call);
    if (identity != NULL && identity->kind == IDENTITY_OPERATOR) {
        read_answer(call, message);
    } else {
        read_take_persons(call, message, encoded);
    }
}

/* Admits every caller except a node that is no member, as Status does. */
static void read_take_anybody(
    struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    const struct service *service = rpc_call_context(call);
    (void)encoded;
    if (service->peers == NULL || peers_admit(service->peers, call)) {
        read_answer(call, message);
    }
}

/* A caller who may save a backup may ask: a backup shows how many files each school has. */
static void read_take_backups(
    struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    struct error err;
    (void)encoded;
    /* Admit a member, which asks on behalf of its administrator: it has the whole log anyway. */
    if (rpc_call_identity(call) != NULL && rpc_call_identity(call)->kind == IDENTITY_NODE) {
        if (service_admits(rpc_call_context(call), call)) {
            read_answer(call, message);
        }
        return;
    }
    int status = backup_check_caller(rpc_call_context(call), rpc_call_identity(call), false, &err);
    if (status == STATUS_OK || status == STATUS_PRECONDITION) {
        read_answer(call, message);
    } else {
        error_set(&err, status,
            "only operators and auditors may read the storage use of all schools: a front end "
            "calls ListFiles");
        read_fail(call, message, &err);
    }
}

/* Each listener of ListChanges is checked as if it had called WatchChanges itself. */
static void read_take_listeners(
    struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    const Zhurnal__V1__ListChangesRequest *request = (const void *)message;
    const struct identity *caller = rpc_call_identity(call);
    struct error err;
    (void)encoded;
    int status = access_watch_school(caller, request->school, &err);
    for (size_t i = 0; status == STATUS_OK && i < request->n_listeners; i++) {
        status =
            access_read_schools(caller, request->listeners[i]->actor, &request->school, 1, &err);
    }
    if (status != STATUS_OK) {
        read_fail(call, message, &err);
    } else if (epoch_admit(call, request->epoch)) {
        read_answer(call, message);
    }
}

static const struct read_method reads[] = {
#define READ(service, Method, method, callers, ...) \
    READ_METHOD(                                    \
        read_take_##callers, "/zhurnal.v1." #service "Service/" #Method, method, reads_##method),
#include "journal/reads/calls.def"
};

int service_journal_register(struct service *service, struct rpc_server *server)
{
    int status = rpc_server_register(server, &append_method, 1, service);
    if (status == STATUS_OK) {
        status = service_watch_register(service, server);
    }
    return status == STATUS_OK ? read_register(service, server, reads, sizeof reads / sizeof *reads)
                               : status;
}
