#include "node/service/totals_service.h"

#include "journal/reports/totals/totals.h"
#include "node/common/logline.h"
#include "node/service/access.h"
#include "node/service/read.h"
#include "proto/codec/encode.h"

#include <inttypes.h>
#include <stdlib.h>

struct totals_read {
    struct read read;
    enum { CHECKING, COUNTING, ANSWERING } step;
    TAILQ_ENTRY(totals_read) link; /* In totals_service.queue, once `step` is COUNTING. */
    uint64_t until_ms;             /* When this caller must let the next one count, by uv_now(). */
    struct totals_call call;
    struct bytes reply; /* Encoded; in the arena. */
};

/* The callers of GetTotals. Only the jobs of the first one in the queue use `totals`. */
struct totals_service {
    TAILQ_HEAD(, totals_read) queue;
    struct totals totals;
};

static int run_step(struct read *read, const struct journal_reader *reader)
{
    struct totals_read *own = (struct totals_read *)read;
    struct totals *totals = &read->service->totals->totals;
    const Zhurnal__V1__GetTotalsResponse *reply = NULL;
    arena_reset(&read->arena);
    if (own->step != ANSWERING) {
        return own->step == CHECKING ? totals_check_request(reader, &own->call)
                                     : totals_count_next(totals, reader, &own->call);
    }
    int status = totals_answer(totals, reader, &own->call, &reply);
    return status != STATUS_OK || encode_message(&reply->base, &read->arena, &own->reply)
        ? status
        : STATUS_NO_MEMORY;
}

/* The next caller may count as soon as this one is answered, even if this client reads slowly. */
static void leave_queue(struct read *read)
{
    struct totals_read *own = (struct totals_read *)read;
    struct totals_service *all = read->service->totals;
    if (own->step == CHECKING) {
        return;
    }
    const bool had_turn = TAILQ_FIRST(&all->queue) == own;
    own->step = CHECKING;
    TAILQ_REMOVE(&all->queue, own, link);
    struct totals_read *next = TAILQ_FIRST(&all->queue);
    /* A caller whose call has ended leaves the queue by itself, and passes the turn on. */
    if (had_turn && next != NULL && rpc_call_is_open(next->read.call)) {
        read_at(&next->read, 0);
    }
}

static void step_done(struct read *read)
{
    struct totals_read *own = (struct totals_read *)read;
    struct totals_service *all = read->service->totals;
    const uint64_t now_ms = uv_now(read->service->loop);
    if (own->step == CHECKING) {
        /* The wait in the queue counts too, or with many callers they would miss deadlines. */
        own->until_ms = now_ms + TOTALS_TURN_MS;
        own->step = COUNTING;
        TAILQ_INSERT_TAIL(&all->queue, own, link);
        read_count_as(read, &pool_reports);
    } else if (own->step == COUNTING) {
        if (own->call.failed_school != 0) {
            log_warn("the department's table lacks a school: school=%" PRIu64 " %s",
                own->call.failed_school, read->err.text);
        }
        own->step = own->call.has_more && now_ms < own->until_ms ? COUNTING : ANSWERING;
    } else {
        leave_queue(read);
        if (rpc_call_send_encoded(read->call, own->reply) == STATUS_OK) {
            rpc_call_finish(read->call, GRPC_OK, NULL, bytes_of(NULL, 0));
        }
        return;
    }
    if (TAILQ_FIRST(&all->queue) == own) {
        read_at(read, 0);
    }
}

static const struct read_hooks hooks = {.run = run_step, .done = step_done, .end = leave_queue};

static void on_get(struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    const Zhurnal__V1__GetTotalsRequest *request = (const void *)message;
    const struct identity *caller = rpc_call_identity(call);
    const size_t schools = caller != NULL && caller->kind == IDENTITY_AUDITOR ? 0 : 1;
    struct error err;
    (void)encoded;
    if (access_read_schools(caller, request->actor, &request->school, schools, &err) != STATUS_OK ||
        read_check_views(rpc_call_context(call), &err) != STATUS_OK) {
        read_fail(call, message, &err);
        return;
    }
    struct totals_read *own = read_begin(call, message, &hooks, sizeof *own);
    if (own != NULL) {
        own->call = (struct totals_call){.request = request,
            .arena = &own->read.arena,
            .err = &own->read.err,
            .query = {.is_wanted = read_is_wanted,
                .arg = own,
                .disk_budget = own->read.service->config->reports_disk}};
        read_start(&own->read, read_at_min_index);
    }
}

int totals_service_register(struct service *service, struct rpc_server *server)
{
    static const struct rpc_method method = {.path = "/zhurnal.v1.ReportService/GetTotals",
        .kind = RPC_UNARY,
        .request_max = SERVICE_QUERY_MAX,
        .time_max_ms = READ_MAX_MS,
        .request = &zhurnal__v1__get_totals_request__descriptor,
        .on_message = on_get,
        .on_done = read_on_done};
    service->totals = calloc(1, sizeof *service->totals);
    if (service->totals == NULL) {
        return STATUS_NO_MEMORY;
    }
    TAILQ_INIT(&service->totals->queue);
    return rpc_server_register(server, &method, 1, service);
}

void totals_service_close(struct service *service)
{
    if (service->totals != NULL) {
        totals_deinit(&service->totals->totals);
        free(service->totals);
        service->totals = NULL;
    }
}
