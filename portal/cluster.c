#include "portal/cluster.h"

#include "proto/endpoint.h"
#include "proto/uuid.h"
#include "rpc/client.h"
#include "rpc/tls.h"
#include <zhurnal/v1/cluster.pb-c.h>
#include <zhurnal/v1/journal.pb-c.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum {
    PATH_SIZE = 128,
    CONNECT_TIMEOUT_MS = 3000,
    PAUSE_MS = 500,
    SHUNNED_MS = 60000,
    SURVEY_MS = 1000
};

struct cluster {
    uv_loop_t *loop;
    struct tls_context *tls;
    struct rpc_channel *channels[CONFIG_NODES_MAX];
    struct rpc_channel *watch_channels[CONFIG_NODES_MAX]; /* So that watches keep no call out. */
    unsigned watches[CONFIG_NODES_MAX];
    uint64_t shunned_until_ms[CONFIG_NODES_MAX]; /* By new watches: one has failed there. */
    unsigned count;
    unsigned current; /* The node that is asked first. When it fails, it is the next one. */
    bool is_closed;
};

struct call {
    struct cluster *cluster;
    char path[PATH_SIZE];
    uint8_t *request;
    size_t request_size;
    struct buffer reply;
    bool is_too_large;
    unsigned node, tries;
    uint64_t again_until_ms; /* After a pause all nodes are asked again. */
    uv_timer_t pause;
    cluster_cb done;
    void *arg;
};

/* ---- one call ---- */

static const struct cluster_answer stopping = {
    .code = GRPC_UNAVAILABLE, .sentence = "the portal is stopping"};
static const struct cluster_answer no_memory = {
    .code = GRPC_RESOURCE_EXHAUSTED, .sentence = "out of memory"};

static void on_closed(uv_handle_t *pause)
{
    free(pause->data);
}

static void end(struct call *call, const struct cluster_answer *answer)
{
    call->done(call->arg, answer);
    buffer_deinit(&call->reply);
    free(call->request);
    uv_close((uv_handle_t *)&call->pause, on_closed);
}

static void on_message(
    struct rpc_stream *stream, const ProtobufCMessage *message, struct bytes encoded)
{
    struct call *call = rpc_stream_user(stream);
    (void)message;
    if (call->reply.size + encoded.size > CLUSTER_REPLY_MAX ||
        buffer_append(&call->reply, encoded.data, encoded.size) != STATUS_OK) {
        call->is_too_large = true;
        rpc_stream_cancel(stream);
    }
}

static void on_status(struct rpc_stream *stream, const struct rpc_result *result);

/* Mostly a node answers at once or hangs. A report may have to fill its tables first. */
static uint64_t patience_ms(const struct call *call)
{
    static const char reports[] = "/zhurnal.v1.ReportService/";
    bool is_report = strncmp(call->path, reports, sizeof reports - 1) == 0;
    return is_report ? CLUSTER_TIMEOUT_MS : CLUSTER_TIMEOUT_MS / call->cluster->count;
}

static void try_node(struct call *call)
{
    const struct rpc_stream_options options = {.path = call->path,
        .timeout_ms = patience_ms(call),
        .on_message = on_message,
        .on_status = on_status,
        .user = call};
    buffer_clear(&call->reply);
    call->tries++;
    if (rpc_unary_start_encoded(call->cluster->channels[call->node], &options,
            bytes_of(call->request, call->request_size)) == NULL) {
        end(call, &no_memory);
    }
}

static void on_paused(uv_timer_t *pause)
{
    struct call *call = pause->data;
    call->tries = 0;
    if (call->cluster->is_closed) {
        end(call, &stopping);
    } else {
        try_node(call);
    }
}

/* A node that only passes writes on to the leader may fail at reads. So a success does not make it
 * the current one. */
static void on_status(struct rpc_stream *stream, const struct rpc_result *result)
{
    struct call *call = rpc_stream_user(stream);
    struct cluster *cluster = call->cluster;
    if (grpc_code_is_of_node(result->code)) {
        unsigned next = (call->node + 1) % cluster->count;
        cluster->current = cluster->current == call->node ? next : cluster->current;
        call->node = next;
        if (call->tries < cluster->count && !cluster->is_closed) {
            try_node(call);
            return;
        }
        if (uv_now(cluster->loop) < call->again_until_ms && !cluster->is_closed) {
            (void)uv_timer_start(&call->pause, on_paused, PAUSE_MS, 0);
            return;
        }
    }
    struct cluster_answer answer = {.code = result->code,
        .sentence = result->sentence,
        .details = result->details,
        .reply = buffer_bytes(&call->reply)};
    if (call->is_too_large) {
        answer.code = GRPC_RESOURCE_EXHAUSTED;
        answer.sentence = "the answer is too large: ask for less";
    }
    end(call, &answer);
}

static void begin(struct cluster *cluster, const char *path, const ProtobufCMessage *request,
    uint64_t again_ms, cluster_cb done, void *arg)
{
    struct call *call = cluster->is_closed ? NULL : calloc(1, sizeof *call);
    if (call == NULL) {
        done(arg, cluster->is_closed ? &stopping : &no_memory);
        return;
    }
    call->cluster = cluster;
    call->node = cluster->current;
    call->again_until_ms = uv_now(cluster->loop) + again_ms;
    (void)uv_timer_init(cluster->loop, &call->pause);
    call->pause.data = call;
    call->done = done;
    call->arg = arg;
    snprintf(call->path, sizeof call->path, "%s", path);
    call->request_size = protobuf_c_message_get_packed_size(request);
    call->request = malloc(call->request_size + 1);
    if (call->request == NULL) {
        end(call, &no_memory);
        return;
    }
    (void)protobuf_c_message_pack(request, call->request);
    try_node(call);
}

void cluster_call(struct cluster *cluster, const char *path, const ProtobufCMessage *request,
    cluster_cb done, void *arg)
{
    begin(cluster, path, request, 0, done, arg);
}

void cluster_append(
    struct cluster *cluster, const ProtobufCMessage *request, cluster_cb done, void *arg)
{
    begin(cluster, "/zhurnal.v1.JournalService/Append", request, CLUSTER_APPEND_MS, done, arg);
}

/* ---- the newest index ---- */

/* All nodes are asked at once: the leader is among them, and knows what was acknowledged. */
struct survey {
    unsigned open; /* Questions without an answer. */
    uint64_t index;
    cluster_newest_cb done;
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
        uint64_t index = status->groups[i]->committed_index;
        survey->index = index > survey->index ? index : survey->index;
    }
}

static void on_question_end(struct rpc_stream *stream, const struct rpc_result *result)
{
    (void)result;
    end_question(rpc_stream_user(stream));
}

void cluster_newest(struct cluster *cluster, cluster_newest_cb done, void *arg)
{
    const Zhurnal__V1__StatusRequest request = ZHURNAL__V1__STATUS_REQUEST__INIT;
    struct survey *survey = cluster->is_closed ? NULL : malloc(sizeof *survey);
    if (survey == NULL) {
        done(arg, 0);
        return;
    }
    *survey = (struct survey){.open = 1, .done = done, .arg = arg};
    const struct rpc_stream_options options = {.path = "/zhurnal.v1.ClusterService/Status",
        .response = &zhurnal__v1__status_response__descriptor,
        .timeout_ms = SURVEY_MS,
        .on_message = on_node_status,
        .on_status = on_question_end,
        .user = survey};
    for (unsigned i = 0; i < cluster->count; i++) {
        survey->open += rpc_unary_start(cluster->channels[i], &options, &request.base) != NULL;
    }
    end_question(survey);
}

/* ---- WatchChanges ---- */

struct cluster_watch {
    struct cluster *cluster;
    struct rpc_stream *stream;
    unsigned node;
    struct cluster_watch_events events;
};

static void on_watch_message(
    struct rpc_stream *stream, const ProtobufCMessage *message, struct bytes encoded)
{
    const struct cluster_watch *watch = rpc_stream_user(stream);
    (void)encoded;
    watch->events.on_message(watch->events.arg, message);
}

static void on_watch_end(struct rpc_stream *stream, const struct rpc_result *result)
{
    struct cluster_watch *watch = rpc_stream_user(stream);
    const struct cluster_answer answer = {
        .code = result->code, .sentence = result->sentence, .details = result->details};
    watch->cluster->watches[watch->node]--;
    if (grpc_code_is_of_node(result->code)) {
        watch->cluster->shunned_until_ms[watch->node] = uv_now(watch->cluster->loop) + SHUNNED_MS;
    }
    watch->events.on_end(watch->events.arg, &answer);
    free(watch);
}

/* 0: not connected; 1: watches have failed there; 2: works. */
static unsigned state_of(const struct cluster *cluster, unsigned node)
{
    bool is_connected = rpc_channel_state(cluster->watch_channels[node]) == RPC_CHANNEL_READY;
    bool is_shunned = uv_now(cluster->loop) < cluster->shunned_until_ms[node];
    return is_connected ? 2 - is_shunned : 0;
}

/* The node with fewest watches among those in the best state. */
static unsigned choose_node(const struct cluster *cluster)
{
    unsigned chosen = 0;
    for (unsigned i = 1; i < cluster->count; i++) {
        unsigned state = state_of(cluster, i);
        unsigned best = state_of(cluster, chosen);
        if (state > best || (state == best && cluster->watches[i] < cluster->watches[chosen])) {
            chosen = i;
        }
    }
    return chosen;
}

struct cluster_watch *cluster_watch(struct cluster *cluster, const ProtobufCMessage *request,
    const struct cluster_watch_events *events)
{
    unsigned node = choose_node(cluster);
    const bool is_full = cluster->is_closed || cluster->watches[node] >= CLUSTER_WATCHES_MAX;
    struct cluster_watch *watch = is_full ? NULL : malloc(sizeof *watch);
    if (watch == NULL) {
        return NULL;
    }
    *watch = (struct cluster_watch){.cluster = cluster, .node = node, .events = *events};
    const struct rpc_stream_options options = {.path = "/zhurnal.v1.JournalService/WatchChanges",
        .response = &zhurnal__v1__watch_changes_response__descriptor,
        .on_message = on_watch_message,
        .on_status = on_watch_end,
        .user = watch};
    watch->stream = rpc_unary_start(cluster->watch_channels[node], &options, request);
    if (watch->stream == NULL) {
        free(watch);
        return NULL;
    }
    cluster->watches[node]++;
    return watch;
}

void cluster_watch_cancel(struct cluster_watch *watch)
{
    rpc_stream_cancel(watch->stream);
}

/* ---- the cluster ---- */

static int connect_to(struct cluster *cluster, uv_loop_t *loop, const char *node, struct error *err)
{
    char host[CONFIG_TEXT_SIZE];
    int port;
    (void)endpoint_split(node, host, sizeof host, &port); /* The configuration has only such. */
    const struct rpc_channel_options options = {
        .host = host, .port = port, .tls = cluster->tls, .connect_timeout_ms = CONNECT_TIMEOUT_MS};
    unsigned i = cluster->count++;
    int status = rpc_channel_open(&cluster->channels[i], loop, &options, err);
    return status == STATUS_OK ? rpc_channel_open(&cluster->watch_channels[i], loop, &options, err)
                               : status;
}

int cluster_open(
    struct cluster **out, uv_loop_t *loop, const struct config *config, struct error *err)
{
    const struct tls_files files = {.authority = config->authority,
        .certificate = config->certificate,
        .key = config->certificate_key};
    struct cluster *cluster = calloc(1, sizeof *cluster);
    if (cluster == NULL) {
        return error_set(err, STATUS_NO_MEMORY, "out of memory");
    }
    *out = cluster;
    cluster->loop = loop;
    int status = tls_context_load(&cluster->tls, TLS_CLIENT, &files, err);
    for (unsigned i = 0; i < config->node_count && status == STATUS_OK; i++) {
        status = connect_to(cluster, loop, config->nodes[i], err);
    }
    cluster->current = cluster->count > 0 ? (unsigned)(random_id() % cluster->count) : 0;
    return status;
}

void cluster_close(struct cluster *cluster)
{
    if (cluster->is_closed) {
        return;
    }
    cluster->is_closed = true;
    for (unsigned i = 0; i < cluster->count; i++) {
        if (cluster->channels[i] != NULL) {
            rpc_channel_close(cluster->channels[i], NULL, NULL);
        }
        if (cluster->watch_channels[i] != NULL) {
            rpc_channel_close(cluster->watch_channels[i], NULL, NULL);
        }
    }
}

void cluster_free(struct cluster *cluster)
{
    tls_context_destroy(cluster->tls);
    free(cluster);
}
