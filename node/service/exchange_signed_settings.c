/* ClusterService.ExchangeOrders: takes the caller's signed items, and returns those it lacks. */
#include "base/wall_clock.h"
#include "node/service/service.h"
#include "rpc/cluster/signed_settings/exchange.h"

#include <stdlib.h>

enum {
    REQUEST_MAX = SETTINGS_EXCHANGE_BATCH * SIGNED_SETTING_ENCODED_MAX + SERVICE_QUERY_MAX,
    ANSWER_ARENA = 1 << 20, /* Memory for the response, which may list the ids of all items. */
    TIME_MAX_MS = 30000,
};

/* A call whose answer waits until its signed items are on the disk. */
struct exchanging {
    struct settings_store_wait wait; /* Must be the first member. */
    bool waits;
    struct rpc_call *call;
    struct arena arena;
    Zhurnal__V1__ExchangeOrdersResponse response;
    uint64_t schools[CALLERS_REPORT_SCHOOLS_MAX]; /* Storage for response.has_other_sender. */
    struct alert_board_answer alerts;
    /* Copies of other portals' reports: those may be replaced while the answer waits. */
    Zhurnal__V1__MailboxReport mailboxes[CALLERS_MAILBOXES_MAX],
        *mailbox_list[CALLERS_MAILBOXES_MAX];
    uint32_t counts[CALLERS_MAILBOXES_MAX][CALLERS_REPORT_COUNTS_MAX];
};

/* Adds the epochs and members last, as they may change. The cast is safe: it is only encoded. */
static void reply(struct exchanging *exchanging)
{
    const struct service *service = rpc_call_context(exchanging->call);
    exchanging->response.lineage =
        (Zhurnal__V1__Lineage *)signed_settings_lineage(service->settings_store->settings);
    rpc_call_reply(exchanging->call, &exchanging->response.base);
}

static void on_saved(struct settings_store_wait *wait)
{
    struct exchanging *exchanging = (struct exchanging *)wait;
    exchanging->waits = false;
    reply(exchanging);
}

static void on_done(struct rpc_call *call)
{
    struct exchanging *exchanging = rpc_call_user(call);
    if (exchanging == NULL) {
        return;
    }
    if (exchanging->waits) {
        settings_store_unwait(&exchanging->wait);
    }
    arena_reset(&exchanging->arena);
    free(exchanging);
}

static int take_report(struct service *service, const struct identity *caller,
    const Zhurnal__V1__PortalReport *report, struct error *err)
{
    if (caller->kind != IDENTITY_FRONTEND) {
        return error_set(err, STATUS_DENIED, "only a front end reports as a portal");
    }
    service->portal_asked_ms = uv_now(service->loop);
    return callers_note_report(
        &service->settings_store->callers, caller, report, wall_clock_ms(), err);
}

static void name_other_senders(const struct service *service, const struct identity *caller,
    const Zhurnal__V1__PortalReport *report, struct exchanging *exchanging)
{
    Zhurnal__V1__ExchangeOrdersResponse *response = &exchanging->response;
    response->has_other_sender = exchanging->schools;
    for (size_t i = 0; i < report->n_schools; i++) {
        if (callers_have_other_sender(
                &service->settings_store->callers, caller, report->schools[i], wall_clock_ms())) {
            exchanging->schools[response->n_has_other_sender++] = report->schools[i]->school;
        }
    }
}

static void name_mailboxes(const struct service *service, const Zhurnal__V1__MailboxReport *own,
    struct exchanging *exchanging)
{
    Zhurnal__V1__ExchangeOrdersResponse *response = &exchanging->response;
    response->mailboxes = exchanging->mailbox_list;
    response->n_mailboxes =
        callers_list_mailboxes(&service->settings_store->callers, own, response->mailboxes);
    for (size_t i = 0; i < response->n_mailboxes; i++) {
        const Zhurnal__V1__MailboxReport *kept = response->mailboxes[i];
        Zhurnal__V1__MailboxReport *copy = response->mailboxes[i] = &exchanging->mailboxes[i];
        *copy = *kept;
        copy->base.n_unknown_fields = 0;
        copy->counts = exchanging->counts[i];
        for (copy->n_counts = 0;
             copy->n_counts < kept->n_counts && copy->n_counts < CALLERS_REPORT_COUNTS_MAX;
             copy->n_counts++) {
            copy->counts[copy->n_counts] = kept->counts[copy->n_counts];
        }
    }
}

static int exchange(struct service *service, const Zhurnal__V1__ExchangeOrdersRequest *request,
    struct exchanging *exchanging, struct error *err)
{
    const struct identity *caller = rpc_call_identity(exchanging->call);
    if (caller == NULL) {
        return error_set(err, STATUS_UNAUTHENTICATED, "the call has no certificate");
    }
    if (identity_audits_some(caller)) {
        return error_set(err, STATUS_DENIED,
            "the signed settings concern all schools, and this auditor reads only some");
    }
    int status = settings_exchange_answer(
        service->settings_store->settings, request, &exchanging->arena, &exchanging->response, err);
    if (status == STATUS_OK && request->portal != NULL) {
        status = take_report(service, caller, request->portal, err);
        exchanging->response.needs_attention = service->needs_attention;
        if (status == STATUS_OK) {
            name_other_senders(service, caller, request->portal, exchanging);
        }
        if (status == STATUS_OK && request->portal->mailbox != NULL) {
            name_mailboxes(service, request->portal->mailbox, exchanging);
        }
    }
    /* Only a portal of all schools may read the findings of `check`, or silence the alerts. */
    if (status == STATUS_OK && request->portal != NULL && request->alerts != NULL &&
        caller->school_count == 0) {
        alert_board_exchange(&service->alerts, service->settings_store->settings, caller->name,
            request->alerts, (int64_t)uv_now(service->loop), &exchanging->alerts);
        exchanging->response.alerts = &exchanging->alerts.message;
    }
    /* zhurnalctl may call with a node's certificate, and then reports no configuration. */
    if (status == STATUS_OK &&
        (request->portal != NULL ||
            (caller->kind == IDENTITY_NODE && request->configured != NULL))) {
        status = callers_note_configured(
            &service->settings_store->callers, caller, request->configured, wall_clock_ms(), err);
    }
    if (status == STATUS_OK && caller->kind == IDENTITY_OPERATOR) {
        group_hurry_signed_settings(service->group);
    }
    return status;
}

static void on_message(struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    (void)encoded;
    struct service *service = rpc_call_context(call);
    const Zhurnal__V1__ExchangeOrdersRequest *request = (const void *)message;
    struct error err = {.status = STATUS_NO_MEMORY, .text = "out of memory"};
    if (!service_admits(service, call)) {
        return;
    }
    struct exchanging *exchanging = calloc(1, sizeof *exchanging);
    if (exchanging == NULL) {
        rpc_call_fail(call, &err);
        return;
    }
    exchanging->call = call;
    exchanging->wait.done = on_saved;
    arena_init(&exchanging->arena, ANSWER_ARENA);
    rpc_call_set_user(call, exchanging); /* on_done() frees it. */
    size_t before = signed_settings_count(service->settings_store->settings);
    if (exchange(service, request, exchanging, &err) != STATUS_OK) {
        rpc_call_fail(call, &err);
        return;
    }
    exchanging->waits = signed_settings_count(service->settings_store->settings) > before &&
        settings_store_wait(service->settings_store, &exchanging->wait);
    if (!exchanging->waits) {
        reply(exchanging);
    }
}

static const struct rpc_method methods[] = {
    {.path = "/zhurnal.v1.ClusterService/ExchangeOrders",
        .kind = RPC_UNARY,
        .request_max = REQUEST_MAX,
        .time_max_ms = TIME_MAX_MS,
        .request = &zhurnal__v1__exchange_orders_request__descriptor,
        .on_message = on_message,
        .on_done = on_done},
};

int service_signed_settings_register(struct service *service, struct rpc_server *server)
{
    return rpc_server_register(server, methods, sizeof methods / sizeof *methods, service);
}
