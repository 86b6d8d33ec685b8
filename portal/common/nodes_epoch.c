/* The cluster's epoch and timer settings. These change at a node only while it is stopped, so the
 * node is asked once for each connection. */
#include "portal/common/nodes_private.h"
#include <zhurnal/v1/cluster.pb-c.h>

uint64_t nodes_epoch(const struct nodes *cluster)
{
    return cluster->epoch;
}

uint64_t nodes_epoch_changed_ms(const struct nodes *cluster)
{
    return cluster->epoch_changed_ms;
}

/* Chooses the highest epoch. Epochs only grow, so a node with old data is ignored. */
static void choose(struct nodes *cluster)
{
    uint64_t before = cluster->epoch;
    uint64_t newest = 0;
    for (unsigned i = 0; i < cluster->count; i++) {
        newest = cluster->nodes[i].epoch > newest ? cluster->nodes[i].epoch : newest;
    }
    cluster->epoch = newest != 0 ? newest : before;
    if (before != 0 && cluster->epoch != before) {
        cluster->epoch_changed_ms = uv_now(cluster->loop);
        nodes_end_waiting_reads(cluster);
    }
}

static void on_message(
    struct rpc_stream *stream, const ProtobufCMessage *message, struct bytes encoded)
{
    struct nodes_link *node = rpc_stream_user(stream);
    const Zhurnal__V1__StatusResponse *status = (const void *)message;
    (void)encoded;
    node->epoch = status->epoch;
    nodes_note_links(node, status->slow_links);
    choose(node->cluster);
}

static void on_status(struct rpc_stream *stream, const struct rpc_result *result)
{
    struct nodes_link *node = rpc_stream_user(stream);
    (void)result;
    node->is_asked_for_epoch = false;
}

void nodes_follow_epoch(struct nodes_link *node)
{
    const Zhurnal__V1__StatusRequest request = ZHURNAL__V1__STATUS_REQUEST__INIT;
    const struct rpc_stream_options options = {.timeout_ms = NODES_TIMEOUT_MS,
        .on_message = on_message,
        .on_status = on_status,
        .user = node};
    if (node->channel == NULL || rpc_channel_state(node->channel) != RPC_CHANNEL_READY) {
        node->epoch = 0;
    } else if (node->epoch == 0 && !node->is_asked_for_epoch) {
        node->is_asked_for_epoch = rpc_unary_start(node->channel, &options, &request.base) != NULL;
    }
}
