#include "node/upkeep/patrol.h"

#include "base/links.h"
#include "base/wall_clock.h"
#include "proto/codec/guard.h"
#include "rpc/cluster/health/health_result.h"

#include <stdio.h>
#include <stdlib.h>

enum {
    PAUSE_MS = 100, /* The least pause before the members are called again for new signed items. */
    ASKED_MS = 60000, /* The node keeps checking the cluster for this long after a portal's call. */
    CONFIRM_MS = 2000,
    CHECK_ARENA = 64 << 20,
};

/* ---- checking the cluster's health ---- */

static bool is_well(struct patrol *patrol, struct health *health, struct arena *arena)
{
    struct health_node nodes[DRIVER_MEMBERS_MAX];
    for (unsigned i = 0; i < patrol->count; i++) {
        const struct patrol_visit *visit = &patrol->visits[i];
        nodes[i] = (struct health_node){.endpoint = visit->address, .error = "no answer"};
        if (visit->status.size > 0) {
            nodes[i].status = (const void *)guard_decode(&zhurnal__v1__status_response__descriptor,
                buffer_bytes(&visit->status), arena, NULL);
        }
    }
    /* The nodes answered at different moments, so 0 is passed as the index that all must have. */
    health_check(health, nodes, patrol->count, 0, wall_clock_ms());
    health_advise(health, nodes, patrol->count);
    return health->problems == 0 && health->line_count == 0;
}

/* Sets the result that alerts use. It stays until the next check, which may be longer than an alert
 * waits. So a worse result counts only if an extra check confirms it, and the next check comes soon
 * even with slow links. */
static void pass_on(struct patrol *patrol, const struct health *health)
{
    struct check_result result;
    struct check_result *passed = &patrol->service->alerts.result;
    health_result(&result, health);
    const bool is_worse = result.level > CHECK_LEVEL_OK && result.level > passed->level;
    patrol->has_missed = patrol->has_missed || is_worse;
    if (is_worse && !patrol->confirms) {
        patrol->confirm_ms = uv_now(patrol->service->loop) + CONFIRM_MS;
    } else {
        *passed = result;
    }
}

/* A school's head is told only after two bad checks: one may be an election or a restart. */
static void check_health(struct patrol *patrol)
{
    struct arena arena;
    struct health *health = malloc(sizeof *health);
    if (health == NULL) {
        return;
    }
    arena_init(&arena, CHECK_ARENA);
    bool is_bad = !is_well(patrol, health, &arena);
    if (!patrol->confirms) {
        patrol->service->needs_attention = is_bad && patrol->was_bad;
        patrol->was_bad = is_bad;
    }
    pass_on(patrol, health);
    arena_reset(&arena);
    free(health);
}

static void end_call(struct patrol *patrol)
{
    if (--patrol->open_calls > 0) {
        return;
    }
    if (patrol->checks_health) {
        check_health(patrol);
    }
    for (unsigned i = 0; i < patrol->count; i++) {
        buffer_deinit(&patrol->visits[i].status);
    }
}

/* ---- calls ---- */

static void call(
    struct patrol_visit *visit, struct rpc_stream_options options, const ProtobufCMessage *request)
{
    struct peers *peers = visit->patrol->service->peers;
    struct rpc_channel *channel = peers != NULL ? peers_channel(peers, visit->node) : NULL;
    options.timeout_ms = links_timers(visit->patrol->service->config->slow_links)->call_ms;
    options.user = visit;
    if (channel != NULL && rpc_unary_start(channel, &options, request) != NULL) {
        visit->patrol->open_calls++;
    } else {
        visit->patrol->has_missed = true;
    }
}

static void on_status_message(
    struct rpc_stream *stream, const ProtobufCMessage *message, struct bytes encoded)
{
    (void)message;
    struct patrol_visit *visit = rpc_stream_user(stream);
    buffer_clear(&visit->status);
    (void)buffer_append(&visit->status, encoded.data, encoded.size);
}

static void on_status_end(struct rpc_stream *stream, const struct rpc_result *result)
{
    (void)result;
    const struct patrol_visit *visit = rpc_stream_user(stream);
    end_call(visit->patrol);
}

static void ask_status(struct patrol_visit *visit)
{
    const Zhurnal__V1__StatusRequest request = ZHURNAL__V1__STATUS_REQUEST__INIT;
    const struct rpc_stream_options options = {
        .stays_encoded = true, .on_message = on_status_message, .on_status = on_status_end};
    call(visit, options, &request.base);
}

static void exchange(struct patrol_visit *visit);

static void on_signed_settings(
    struct rpc_stream *stream, const ProtobufCMessage *message, struct bytes encoded)
{
    (void)encoded;
    struct patrol_visit *visit = rpc_stream_user(stream);
    visit->is_taken =
        settings_exchange_take(&visit->exchange, (const void *)message, NULL) == STATUS_OK;
}

/* After a failure the next round tries again. */
static void on_exchange_end(struct rpc_stream *stream, const struct rpc_result *result)
{
    struct patrol_visit *visit = rpc_stream_user(stream);
    if (result->code != GRPC_OK || !visit->is_taken) {
        visit->patrol->has_missed = true;
    } else if (visit->exchange.again) {
        exchange(visit);
    }
    end_call(visit->patrol);
}

static void exchange(struct patrol_visit *visit)
{
    const struct rpc_stream_options options = {
        .on_message = on_signed_settings, .on_status = on_exchange_end};
    visit->is_taken = false;
    settings_exchange_tell(&visit->exchange, visit->patrol->service->config->configured);
    call(visit, options, &visit->exchange.request.base);
}

/* ---- rounds ---- */

static void begin_round(struct patrol *patrol)
{
    struct service *service = patrol->service;
    struct driver_member members[DRIVER_MEMBERS_MAX];
    patrol->count = driver_members(group_driver(service->group), members);
    patrol->has_missed = false;
    patrol->open_calls = 1; /* Counts the round itself, until it has started all its calls. */
    for (unsigned i = 0; i < patrol->count; i++) {
        struct patrol_visit *visit = &patrol->visits[i];
        *visit = (struct patrol_visit){.patrol = patrol, .node = members[i].node};
        (void)snprintf(visit->address, sizeof visit->address, "%s", members[i].address);
        bool is_self = visit->node == service->store->state.identity.node;
        if (!is_self) {
            settings_exchange_begin(&visit->exchange, service->settings_store->settings);
            visit->exchange.keeps_lineage = true;
            exchange(visit);
        }
        if (patrol->checks_health && is_self) {
            (void)service_status(service, true, &visit->status);
        } else if (patrol->checks_health) {
            ask_status(visit);
        }
    }
    end_call(patrol);
}

void patrol_turn(struct patrol *patrol, uint64_t now_ms)
{
    struct service *service = patrol->service;
    size_t count = signed_settings_count(service->settings_store->settings);
    /* A revocation must not wait for the rare rounds of slow links. */
    unsigned every_ms = links_timers(service->config->slow_links && !patrol->has_missed)->patrol_ms;
    bool is_due = patrol->began_ms == 0 || now_ms >= patrol->began_ms + every_ms;
    bool confirms = patrol->confirm_ms != 0 && now_ms >= patrol->confirm_ms;
    if (patrol->open_calls > 0 || now_ms < patrol->pause_until_ms ||
        (!is_due && !confirms && count == patrol->told_count)) {
        return;
    }
    bool is_asked = service->portal_asked_ms != 0 && now_ms < service->portal_asked_ms + ASKED_MS;
    if (!is_asked) {
        service->needs_attention = patrol->was_bad = false;
        service->alerts.result.level = CHECK_LEVEL_UNKNOWN;
    }
    is_due = is_due && !confirms;
    patrol->checks_health = (is_due || confirms) && is_asked;
    patrol->confirms = confirms;
    patrol->confirm_ms = confirms ? 0 : patrol->confirm_ms;
    patrol->began_ms = is_due ? now_ms : patrol->began_ms;
    patrol->pause_until_ms = now_ms + PAUSE_MS;
    patrol->told_count = count;
    begin_round(patrol);
}
