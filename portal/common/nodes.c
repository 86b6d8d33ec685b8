/* Makes one call to the cluster, and chooses the nodes that it tries and their order. */
#include "base/buffer.h"
#include "portal/common/nodes_private.h"
#include "portal/common/request_limits.h"
#include "proto/codec/api_method.h"
#include "proto/codec/guard.h"
#include "rpc/outcome.h"
#include <zhurnal/v1/account.pb-c.h>
#include <zhurnal/v1/act.pb-c.h>
#include <zhurnal/v1/cluster.pb-c.h>
#include <zhurnal/v1/file.pb-c.h>
#include <zhurnal/v1/journal.pb-c.h>
#include <zhurnal/v1/reads.pb-c.h>
#include <zhurnal/v1/report.pb-c.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum {
    /* The pause between rounds of attempts doubles each time. A leader whose process has died is
     * replaced within the first pauses. */
    PAUSE_FIRST_MS = 60,
    PAUSE_DOUBLINGS = 3,
};

struct call {
    struct nodes *cluster;
    LIST_ENTRY(call) open;
    struct rpc_stream *stream; /* NULL between two attempts. */
    struct outcome outcome;
    struct api_method method;
    bool is_report;
    bool stays_encoded;
    uint8_t *request;
    size_t request_size;
    struct buffer reply;
    bool is_too_large;
    bool is_leaving; /* The attempt is cancelled, because its node no longer answers. */
    uint64_t min_index;
    unsigned node;  /* The node that is being asked. */
    unsigned tried; /* Has a bit for each node that was asked. */
    bool has_old;
    struct old_node old; /* The most up-to-date node among those whose data was too old. */
    int64_t as_of_ms;    /* Not 0: old.node is asked for its stale data, which is of this time. */
    uint64_t again_until_ms; /* Until then, a call that failed at all nodes pauses and retries. */
    unsigned doublings;      /* How often the pause between retries has doubled. */
    uv_timer_t pause;
    nodes_cb done;
    void *arg;
};

/* ---- one call ---- */

static const struct nodes_answer stopping = {
    .code = GRPC_UNAVAILABLE, .sentence = "the portal is stopping"};
static const struct nodes_answer no_memory = {
    .code = GRPC_RESOURCE_EXHAUSTED, .sentence = "out of memory"};
static const struct nodes_answer no_node = {
    .code = GRPC_UNAVAILABLE, .sentence = "the portal is reconnecting to the nodes"};
static const struct nodes_answer too_old = {.code = GRPC_UNAVAILABLE,
    .sentence = "the nodes that answer have no contact with a majority, and their data is too old"};

static void on_closed(uv_handle_t *pause)
{
    free(pause->data);
}

static void end(struct call *call, const struct nodes_answer *answer)
{
    const struct nodes_answer unknown = {
        .code = answer->code == GRPC_DEADLINE_EXCEEDED ? answer->code : GRPC_UNAVAILABLE,
        .sentence = call->outcome.sentence,
        .is_unknown = true};
    LIST_REMOVE(call, open);
    call->done(call->arg, call->outcome.is_unknown ? &unknown : answer);
    buffer_deinit(&call->reply);
    free(call->request);
    uv_close((uv_handle_t *)&call->pause, on_closed);
}

static void end_decoded(struct call *call, struct nodes_answer *answer)
{
    struct arena_start start; /* A write's short answer fits here, and needs no malloc(). */
    struct arena arena;
    arena_init_in(&arena, guard_arena_limit(NODES_REPLY_MAX), &start);
    answer->message = guard_decode(call->method.response, answer->reply, &arena, NULL);
    if (answer->message == NULL) {
        answer->code = GRPC_INTERNAL;
        answer->sentence = "the answer of the cluster cannot be read";
    }
    end(call, answer);
    arena_reset(&arena);
}

static void on_message(
    struct rpc_stream *stream, const ProtobufCMessage *message, struct bytes encoded)
{
    struct call *call = rpc_stream_user(stream);
    (void)message;
    if (call->reply.size + encoded.size > NODES_REPLY_MAX ||
        buffer_append(&call->reply, encoded.data, encoded.size) != STATUS_OK) {
        call->is_too_large = true;
        rpc_stream_cancel(stream);
    }
}

static void on_status(struct rpc_stream *stream, const struct rpc_result *result);

/* The time-out at one node. Usually a node answers at once or hangs. But a report may have to fill
 * its tables first, and for an erasure record the node waits for unreachable members. */
static uint64_t patience_ms(const struct call *call)
{
    const ProtobufCServiceDescriptor *service = call->method.service;
    bool is_slow = call->is_report || service == &zhurnal__v1__report_service__descriptor ||
        service == &zhurnal__v1__reads_service__descriptor ||
        service == &zhurnal__v1__act_service__descriptor;
    unsigned count = 0;
    for (unsigned i = 0; i < call->cluster->count; i++) {
        count += call->cluster->nodes[i].channel != NULL;
    }
    bool is_file = call->method.request == &zhurnal__v1__put_file_request__descriptor ||
        call->method.request == &zhurnal__v1__get_file_request__descriptor;
    uint64_t whole_ms = is_file ? NODES_FILE_MS : NODES_TIMEOUT_MS;
    uint64_t part_ms = is_slow || count == 0 ? whole_ms : whole_ms / count;
    uint64_t least_ms = call->cluster->slow_links ? nodes_refusal_ms(call->cluster) : 0;
    return part_ms > least_ms ? part_ms : least_ms;
}

static bool asks_for_newest(const struct call *call)
{
    return call->method.request == &zhurnal__v1__get_credential_request__descriptor ||
        call->method.request == &zhurnal__v1__list_schools_request__descriptor;
}

static bool asks_for_fresh(const struct call *call)
{
    return call->as_of_ms == 0 &&
        call->method.request != &zhurnal__v1__append_request__descriptor &&
        call->method.request != &zhurnal__v1__put_file_request__descriptor;
}

bool nodes_is_report(const ProtobufCMessageDescriptor *request)
{
    return request == &zhurnal__v1__run_report_request__descriptor ||
        request == &zhurnal__v1__get_totals_request__descriptor;
}

static struct rpc_channel *channel_for(const struct call *call)
{
    const struct nodes_link *node = &call->cluster->nodes[call->node];
    const bool has_both =
        node->watch_channel != NULL && rpc_channel_state(node->watch_channel) == RPC_CHANNEL_READY;
    return has_both && call->is_report ? node->watch_channel : node->channel;
}

static void try_node(struct call *call, unsigned node)
{
    char path[API_PATH_SIZE];
    const struct rpc_stream_options options = {.path = api_method_path(&call->method, path),
        .timeout_ms = patience_ms(call),
        .has_max_age = asks_for_fresh(call),
        .max_age_ms = asks_for_newest(call) ? 0 : NODES_MAX_AGE_MS,
        .on_message = on_message,
        .on_status = on_status,
        .user = call};
    buffer_clear(&call->reply);
    call->node = node;
    call->tried |= 1U << node;
    call->stream = rpc_unary_start_encoded(
        channel_for(call), &options, bytes_of(call->request, call->request_size));
    if (call->stream == NULL) {
        end(call, &no_memory);
    }
}

/* Asks the next node that has not been asked. False: there is none. */
static bool try_next(struct call *call, bool also_silent)
{
    const struct nodes *cluster = call->cluster;
    for (unsigned i = 0; i < cluster->count; i++) {
        unsigned node = (cluster->current + i) % cluster->count;
        if ((call->tried & 1U << node) == 0 && cluster->nodes[node].channel != NULL &&
            (also_silent || cluster->nodes[node].probed_state != PROBED_SILENT)) {
            try_node(call, node);
            return true;
        }
    }
    return false;
}

/* Reads stale data from the node that has the most. False: no node's data may be read. */
static bool try_old(struct call *call)
{
    if (!call->has_old || call->old.index < call->min_index ||
        call->cluster->nodes[call->old.node].channel == NULL ||
        !nodes_may_read(call->cluster, &call->old)) {
        return false;
    }
    if (!call->cluster->is_cut_off) {
        (void)fputs("zhurnal-portal: no node that answers has contact with a majority: people get "
                    "old data, and nothing is recorded\n",
            stderr);
    }
    call->cluster->is_cut_off = true;
    call->cluster->old_reads++;
    call->as_of_ms = nodes_as_of_ms(&call->old);
    try_node(call, call->old.node);
    return true;
}

/* Unreachable nodes are tried last, or each page would wait for machines that are off. */
static bool try_any(struct call *call)
{
    return try_next(call, false) || try_old(call) || try_next(call, true);
}

static void on_paused(uv_timer_t *pause)
{
    struct call *call = pause->data;
    call->tried = 0;
    if (call->cluster->is_closed || !try_any(call)) {
        end(call, &stopping);
    }
}

static void note_old(struct call *call, const struct rpc_result *result)
{
    struct old_node old = {.node = call->node};
    if (nodes_is_too_old(result, &old) &&
        (!call->has_old || old.index > call->old.index ||
            (old.index == call->old.index && old.age_ms < call->old.age_ms))) {
        call->old = old;
        call->has_old = true;
    }
}

/* Continues the call after its node has failed. Returns false if the call is given up. */
static bool go_on(struct call *call)
{
    struct nodes *cluster = call->cluster;
    if (cluster->current == call->node) {
        cluster->current = (call->node + 1) % cluster->count;
    }
    if (cluster->is_closed || call->as_of_ms != 0) {
        return false;
    }
    if (try_any(call)) {
        return true;
    }
    uint64_t pause_ms = (uint64_t)PAUSE_FIRST_MS << call->doublings;
    call->doublings += call->doublings < PAUSE_DOUBLINGS;
    return uv_now(cluster->loop) < call->again_until_ms &&
        uv_timer_start(&call->pause, on_paused, pause_ms, 0) == 0;
}

/* Handles the end of an attempt. A success does not make the node the one that is asked first: a
 * node that can forward writes to the leader may still fail at reads. */
static void on_status(struct rpc_stream *stream, const struct rpc_result *result)
{
    struct call *call = rpc_stream_user(stream);
    call->stream = NULL;
    /* The connections to a node are closed when its address or the certificate has changed. */
    bool is_dropped = (call->cluster->nodes[call->node].channel == NULL || call->is_leaving) &&
        result->code == GRPC_CANCELLED && !call->is_too_large;
    call->is_leaving = false;
    const struct rpc_result told = outcome_note(&call->outcome, result);
    bool has_failed = grpc_code_is_of_node(told.code) || is_dropped;
    if (asks_for_fresh(call)) {
        nodes_note_read(&call->cluster->nodes[call->node], result);
        note_old(call, result);
    }
    if (has_failed && go_on(call)) {
        return;
    }
    if (call->outcome.needs_other_node && !call->cluster->is_closed && try_next(call, false)) {
        return;
    }
    struct nodes_answer answer = {.code = told.code,
        .sentence = told.sentence,
        .details = result->details,
        .reply = buffer_bytes(&call->reply),
        .has_age = result->has_age,
        .age_ms = result->age_ms,
        .as_of_ms = has_failed ? 0 : call->as_of_ms};
    if (call->is_too_large) {
        answer.code = GRPC_RESOURCE_EXHAUSTED;
        answer.sentence = "the answer is too large: ask for less";
    } else if (has_failed && call->has_old && call->as_of_ms == 0) {
        answer = too_old;
    }
    if (answer.code == GRPC_OK && !call->stays_encoded) {
        end_decoded(call, &answer);
    } else {
        end(call, &answer);
    }
}

static uint64_t min_index_of(const ProtobufCMessage *request)
{
    const ProtobufCFieldDescriptor *field =
        protobuf_c_message_descriptor_get_field_by_name(request->descriptor, "min_index");
    uint64_t index = 0;
    if (field != NULL) {
        memcpy(&index, (const char *)request + field->offset, sizeof index);
    }
    return index;
}

static void begin(struct nodes *cluster, const ProtobufCMessage *request, bool stays_encoded,
    uint64_t again_ms, nodes_cb done, void *arg)
{
    struct call *call = cluster->is_closed ? NULL : calloc(1, sizeof *call);
    if (call == NULL) {
        done(arg, cluster->is_closed ? &stopping : &no_memory);
        return;
    }
    call->cluster = cluster;
    LIST_INSERT_HEAD(&cluster->calls, call, open);
    call->outcome = outcome_of(request);
    call->min_index = min_index_of(request);
    call->again_until_ms = uv_now(cluster->loop) + again_ms;
    (void)uv_timer_init(cluster->loop, &call->pause);
    call->pause.data = call;
    call->done = done;
    call->arg = arg;
    call->method = api_method_of(request);
    call->is_report =
        nodes_is_report(request->descriptor) || api_method_compares_all_pages(request);
    call->stays_encoded = stays_encoded;
    call->request_size = protobuf_c_message_get_packed_size(request);
    call->request = malloc(call->request_size + 1);
    if (call->request == NULL) {
        end(call, &no_memory);
        return;
    }
    (void)protobuf_c_message_pack(request, call->request);
    const struct nodes_answer *refusal =
        request_limits_refusal(request->descriptor, bytes_of(call->request, call->request_size));
    if (refusal != NULL || !try_any(call)) {
        end(call, refusal != NULL ? refusal : &no_node);
    }
}

void nodes_call(struct nodes *cluster, const ProtobufCMessage *request, nodes_cb done, void *arg)
{
    begin(cluster, request, false, 0, done, arg);
}

void nodes_call_encoded(
    struct nodes *cluster, const ProtobufCMessage *request, nodes_cb done, void *arg)
{
    begin(cluster, request, true, 0, done, arg);
}

void nodes_append(struct nodes *cluster, const ProtobufCMessage *request, nodes_cb done, void *arg)
{
    begin(cluster, request, false, cluster->slow_links ? NODES_SLOW_APPEND_MS : NODES_APPEND_MS,
        done, arg);
}

void nodes_end_waiting_reads(struct nodes *cluster)
{
    const struct call *call;
    LIST_FOREACH(call, &cluster->calls, open)
    {
        if (call->min_index != 0 && call->stream != NULL) {
            rpc_stream_cancel(call->stream);
        }
    }
}

static bool has_fresh_node_left(const struct call *call)
{
    for (unsigned i = 0; i < call->cluster->count; i++) {
        const struct nodes_link *node = &call->cluster->nodes[i];
        if ((call->tried & 1U << i) == 0 && node->channel != NULL &&
            node->probed_state == PROBED_FRESH) {
            return true;
        }
    }
    return false;
}

/* An upload stays at its node: on a slow line, the upload itself may make the node seem silent. */
void nodes_leave(const struct nodes_link *node)
{
    struct call *call;
    LIST_FOREACH(call, &node->cluster->calls, open)
    {
        if (call->stream != NULL && &node->cluster->nodes[call->node] == node &&
            call->as_of_ms == 0 && !call->outcome.is_upload && has_fresh_node_left(call)) {
            call->is_leaving = true;
            rpc_stream_cancel(call->stream);
        }
    }
}

/* ---- the newest index ---- */

/* All nodes are asked at once: the leader is among them, and knows what was acknowledged. */
struct survey {
    unsigned open; /* How many nodes have not answered yet. */
    uint64_t index;
    nodes_newest_cb done;
    void *arg;
};

static void end_question(struct survey *survey)
{
    if (--survey->open == 0) {
        survey->done(survey->arg, survey->index);
        free(survey);
    }
}

static void on_node_status(
    struct rpc_stream *stream, const ProtobufCMessage *message, struct bytes encoded)
{
    struct survey *survey = rpc_stream_user(stream);
    const Zhurnal__V1__StatusResponse *status = (const void *)message;
    (void)encoded;
    for (size_t i = 0; i < status->n_groups; i++) {
        const Zhurnal__V1__GroupStatus *group = status->groups[i];
        /* A node that has crashed at an entry serves only what it has applied, as stale data. */
        uint64_t index = group->crashed_index != 0 ? group->applied_index : group->committed_index;
        survey->index = index > survey->index ? index : survey->index;
    }
}

static void on_question_end(struct rpc_stream *stream, const struct rpc_result *result)
{
    (void)result;
    end_question(rpc_stream_user(stream));
}

void nodes_newest(struct nodes *cluster, nodes_newest_cb done, void *arg)
{
    const Zhurnal__V1__StatusRequest request = ZHURNAL__V1__STATUS_REQUEST__INIT;
    struct survey *survey = cluster->is_closed ? NULL : malloc(sizeof *survey);
    if (survey == NULL) {
        done(arg, 0);
        return;
    }
    *survey = (struct survey){.open = 1, .done = done, .arg = arg};
    const struct rpc_stream_options options = {
        .timeout_ms = links_timers(cluster->slow_links)->election_ms,
        .on_message = on_node_status,
        .on_status = on_question_end,
        .user = survey};
    for (unsigned i = 0; i < cluster->count; i++) {
        struct rpc_channel *channel = cluster->nodes[i].channel;
        survey->open +=
            channel != NULL && rpc_unary_start(channel, &options, &request.base) != NULL;
    }
    end_question(survey);
}
