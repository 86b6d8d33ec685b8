/* Spreads watches (streams that report new entries) over the nodes whose data is up to date. */
#include "portal/common/nodes_private.h"
#include <zhurnal/v1/journal.pb-c.h>

#include <stdlib.h>

enum { SHUNNED_MS = 60000 };

struct nodes_watch {
    struct nodes_link *node;
    LIST_ENTRY(nodes_watch) link;
    struct rpc_stream *stream;
    struct nodes_watch_events events;
};

static void on_watch_begin(struct rpc_stream *stream)
{
    const struct nodes_watch *watch = rpc_stream_user(stream);
    if (watch->events.on_begin != NULL) {
        watch->events.on_begin(watch->events.arg);
    }
}

static void on_watch_message(
    struct rpc_stream *stream, const ProtobufCMessage *message, struct bytes encoded)
{
    const struct nodes_watch *watch = rpc_stream_user(stream);
    (void)encoded;
    watch->events.on_message(watch->events.arg, message);
}

static void on_watch_end(struct rpc_stream *stream, const struct rpc_result *result)
{
    struct nodes_watch *watch = rpc_stream_user(stream);
    const struct nodes_answer answer = {
        .code = result->code, .sentence = result->sentence, .details = result->details};
    LIST_REMOVE(watch, link);
    watch->node->watch_count--;
    if (grpc_code_is_of_node(result->code) || result->code == GRPC_RESOURCE_EXHAUSTED) {
        watch->node->shunned_until_ms = uv_now(watch->node->cluster->loop) + SHUNNED_MS;
    }
    watch->events.on_end(watch->events.arg, &answer);
    free(watch);
}

/* Ranks a node. 0: not connected; 1: not fresh; 2: watches have failed there; 3: it works. */
static unsigned state_of(const struct nodes_link *node)
{
    if (rpc_channel_state(node->watch_channel) != RPC_CHANNEL_READY) {
        return 0;
    }
    if (node->probed_state != PROBED_FRESH) {
        return 1;
    }
    return uv_now(node->cluster->loop) < node->shunned_until_ms ? 2 : 3;
}

/* Returns the node with fewest watches among those in the best state, or NULL if none has a
 * channel. A tie goes to the node that serves reads, so a read after a watch's message need not
 * wait for the entry to arrive there. */
static struct nodes_link *choose_node(struct nodes *cluster)
{
    struct nodes_link *chosen = NULL;
    for (unsigned i = 0; i < cluster->count; i++) {
        struct nodes_link *node = &cluster->nodes[(cluster->current + i) % cluster->count];
        if (node->watch_channel != NULL &&
            (chosen == NULL || state_of(node) > state_of(chosen) ||
                (state_of(node) == state_of(chosen) && node->watch_count < chosen->watch_count))) {
            chosen = node;
        }
    }
    return chosen;
}

struct nodes_watch *nodes_watch(
    struct nodes *cluster, const ProtobufCMessage *request, const struct nodes_watch_events *events)
{
    struct nodes_link *node = choose_node(cluster);
    const bool is_full = node == NULL || node->watch_count >= NODES_WATCHES_MAX;
    struct nodes_watch *watch = is_full ? NULL : malloc(sizeof *watch);
    if (watch == NULL) {
        return NULL;
    }
    *watch = (struct nodes_watch){.node = node, .events = *events};
    const struct rpc_stream_options options = {.has_max_age = true,
        .max_age_ms = NODES_MAX_AGE_MS,
        .on_taken_up = on_watch_begin,
        .on_message = on_watch_message,
        .on_status = on_watch_end,
        .user = watch};
    watch->stream = rpc_unary_start(node->watch_channel, &options, request);
    if (watch->stream == NULL) {
        free(watch);
        return NULL;
    }
    LIST_INSERT_HEAD(&node->watches, watch, link);
    node->watch_count++;
    return watch;
}

void nodes_watch_cancel(struct nodes_watch *watch)
{
    rpc_stream_cancel(watch->stream);
}

void nodes_end_watches(struct nodes_link *node)
{
    struct nodes_watch *watch;
    LIST_FOREACH(watch, &node->watches, link)
    {
        nodes_watch_cancel(watch);
    }
}
