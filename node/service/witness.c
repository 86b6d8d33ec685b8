/* WitnessService: a witness hands in its newest cosignature, or its alarm. */
#include "base/time_units.h"
#include "base/wall_clock.h"
#include "node/common/logline.h"
#include "node/service/service.h"
#include <zhurnal/v1/proof.pb-c.h>

#include <inttypes.h>
#include <stdlib.h>

enum { TIME_MAX_MS = 60000, REQUEST_MAX = 4 * STATEMENT_NOTE_MAX };

/* One PutStatement. It lives until the statement is saved, even if the call ends earlier. */
struct putting {
    struct pool_job job; /* Must be the first member. */
    struct service *service;
    struct rpc_call *call;
    struct statement_place *place;
    struct statement statement;
    unsigned members;
    struct error err;
};

static void save(struct pool_job *job)
{
    struct putting *putting = (struct putting *)job;
    putting->err.status =
        statement_save(putting->service->statements.folder, &putting->statement, &putting->err);
}

static void on_saved(struct pool_job *job)
{
    struct putting *putting = (struct putting *)job;
    const struct statement *statement = &putting->statement;
    bool saved = putting->err.status == STATUS_OK;
    bool is_alarm =
        statement->alarm.time != 0 && statement->alarm.time != putting->place->statement.alarm.time;
    statement_end(putting->place, saved ? statement : NULL);
    if (is_alarm) {
        log_warn("a witness raises an alarm, because the history of a school is not the one that "
                 "it saw before: witness=%s school=%" PRIu64,
            statement->key.name, statement->school);
    }
    if (saved) {
        Zhurnal__V1__PutStatementResponse response = ZHURNAL__V1__PUT_STATEMENT_RESPONSE__INIT;
        response.members = putting->members;
        rpc_call_reply(putting->call, &response.base);
    } else {
        rpc_call_fail(putting->call, &putting->err);
    }
    rpc_call_unref(putting->call);
    free(putting);
}

static int check(struct service *service, const struct identity *caller,
    const Zhurnal__V1__PutStatementRequest *request, struct statement *statement, struct error *err)
{
    if (caller == NULL || caller->kind != IDENTITY_WITNESS) {
        return error_set(err, STATUS_DENIED,
            "only a witness may submit a cosignature or an alarm: zhurnalctl cert issue --witness "
            "NAME makes its certificate");
    }
    int status = statement_read(&service->statements, request->key, request->note, statement, err);
    if (status != STATUS_OK) {
        return status;
    }
    if (strcmp(statement->key.name, caller->name) != 0) {
        return error_set(err, STATUS_DENIED,
            "the certificate belongs to the witness %s, but the key belongs to %s", caller->name,
            statement->key.name);
    }
    int64_t latest = wall_clock_ms() / MS_IN_S + STATEMENT_AHEAD_SECONDS;
    if (statement->cosigned.time > latest || statement->alarm.time > latest) {
        return error_set(err, STATUS_INVALID,
            "the time of the note is in the future: set the clock of the witness, or of this node");
    }
    return STATUS_OK;
}

static void on_message(struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    (void)encoded;
    struct service *service = rpc_call_context(call);
    struct error err = {.status = STATUS_NO_MEMORY, .text = "out of memory"};
    struct putting *putting = calloc(1, sizeof *putting);
    if (putting == NULL ||
        check(service, rpc_call_identity(call), (const void *)message, &putting->statement, &err) !=
            STATUS_OK ||
        statement_begin(&service->statements, service->settings_store->settings,
            &putting->statement, &putting->place, &err) != STATUS_OK) {
        free(putting);
        rpc_call_fail(call, &err);
        return;
    }
    /* All witnesses count as one caller, so that their flushes take few threads of the pool. */
    putting->job = (struct pool_job){.run = save,
        .done = on_saved,
        .kind = "saving a statement",
        .caller = &service->statements};
    putting->service = service;
    putting->call = call;
    struct driver_member members[DRIVER_MEMBERS_MAX];
    putting->members = driver_members(group_driver(service->group), members);
    rpc_call_ref(call);
    pool_give(service->pool, &putting->job);
}

static const struct rpc_method methods[] = {
    {.path = "/zhurnal.v1.WitnessService/PutStatement",
        .kind = RPC_UNARY,
        .request_max = REQUEST_MAX,
        .time_max_ms = TIME_MAX_MS,
        .request = &zhurnal__v1__put_statement_request__descriptor,
        .on_message = on_message},
};

int service_witness_register(struct service *service, struct rpc_server *server)
{
    statements_open(
        &service->statements, service->store->path, service->store->state.identity.cluster);
    return rpc_server_register(server, methods, sizeof methods / sizeof *methods, service);
}
