/* Opens and closes the connections to the nodes as their addresses change (contacts.h). */
#include "base/endpoint.h"
#include "base/time_units.h"
#include "base/uuid.h"
#include "portal/common/nodes_private.h"

#include <stdio.h>
#include <stdlib.h>

enum { CONNECT_TIMEOUT_MS = 3000, FOLLOW_EVERY_MS = 500, ANSWER_MS = 1000 };

static unsigned connect_ms(const struct nodes *cluster)
{
    return cluster->slow_links ? links_timers(true)->connect_ms : CONNECT_TIMEOUT_MS;
}

void nodes_note_links(struct nodes_link *node, bool slow_links)
{
    struct nodes *cluster = node->cluster;
    node->slow_links = slow_links;
    cluster->slow_links = false;
    for (unsigned i = 0; i < cluster->count; i++) {
        cluster->slow_links |= cluster->nodes[i].channel != NULL && cluster->nodes[i].slow_links;
    }
    for (unsigned i = 0; i < cluster->count; i++) {
        const struct nodes_link *each = &cluster->nodes[i];
        if (each->channel != NULL) {
            rpc_channel_set_connect_timeout(each->channel, connect_ms(cluster));
        }
        if (each->watch_channel != NULL) {
            rpc_channel_set_connect_timeout(each->watch_channel, connect_ms(cluster));
        }
    }
}

uint64_t nodes_refusal_ms(const struct nodes *cluster)
{
    return (uint64_t)links_timers(cluster->slow_links)->fresh_ms + ANSWER_MS;
}

/* A node that has reconnected gets calls at once, and not only after the next probe. */
static void on_state(struct rpc_channel *channel, enum rpc_channel_state state, const char *why)
{
    struct nodes_link *node = rpc_channel_user(channel);
    if (channel != node->channel) {
        return;
    }
    if (why != NULL) {
        node->is_untrusted = rpc_channel_untrusted(channel);
        (void)snprintf(node->why, sizeof node->why, "%s", why);
    }
    nodes_follow_epoch(node);
    if (state == RPC_CHANNEL_READY && node->probed_state == PROBED_SILENT) {
        node->probed_state = PROBED_REFUSES;
    }
}

static bool is_revoked(struct rpc_channel *channel, const struct identity *server)
{
    const struct nodes_link *node = rpc_channel_user(channel);
    return contacts_is_revoked(node->cluster->contacts, server->node);
}

static int open_channel(struct nodes_link *node, struct rpc_channel **channel, struct error *err)
{
    char host[CONFIG_NAME_SIZE];
    int port;
    (void)endpoint_split(node->address, host, sizeof host, &port); /* Contacts are all valid. */
    const struct rpc_channel_options options = {.host = host,
        .port = port,
        .tls = node->cluster->tls,
        .connect_timeout_ms = connect_ms(node->cluster),
        .measures_round_trip = true,
        .on_state = on_state,
        .is_refused = is_revoked,
        .user = node};
    return rpc_channel_open(channel, node->cluster->loop, &options, err);
}

static void on_channel_closed(void *arg)
{
    struct nodes_link *node = arg;
    node->closing--;
}

static void close_link(struct nodes_link *node)
{
    struct rpc_channel *channels[] = {node->channel, node->watch_channel};
    node->channel = node->watch_channel = NULL;
    node->epoch = 0;
    for (size_t i = 0; i < sizeof channels / sizeof *channels; i++) {
        if (channels[i] != NULL) {
            node->closing++;
            rpc_channel_close(channels[i], on_channel_closed, node);
        }
    }
}

/* Connects to a node in a free slot. A slot is free when all calls on its old channels ended. */
static int open_link(struct nodes *cluster, const char *address, struct error *err)
{
    for (unsigned i = 0; i < CONTACTS_NODES_MAX; i++) {
        struct nodes_link *node = &cluster->nodes[i];
        if (node->channel == NULL && node->closing == 0) {
            *node = (struct nodes_link){.cluster = cluster};
            (void)snprintf(node->address, sizeof node->address, "%s", address);
            cluster->count = i >= cluster->count ? i + 1 : cluster->count;
            return open_channel(node, &node->channel, err);
        }
    }
    return error_set(err, STATUS_BUSY, "the connections to other nodes are still being closed");
}

static int follow_tls(struct nodes *cluster, struct error *err)
{
    struct tls_context *tls;
    int status = contacts_new_tls(cluster->contacts, &cluster->tls_version, &tls, err);
    if (tls == NULL) {
        return status;
    }
    /* The connections are made anew, because a node checks each one against the certificate with
     * which it was opened. Their calls continue on the new connections. */
    for (unsigned i = 0; i < cluster->count; i++) {
        close_link(&cluster->nodes[i]);
    }
    tls_context_destroy(cluster->tls);
    cluster->tls = tls;
    return STATUS_OK;
}

static int follow_addresses(struct nodes *cluster, struct error *err)
{
    struct node_addresses wanted, open = {0};
    int status = STATUS_OK;
    contacts_addresses(cluster->contacts, &wanted);
    for (unsigned i = 0; i < cluster->count; i++) {
        struct nodes_link *node = &cluster->nodes[i];
        if (node->channel != NULL && node_addresses_have(&wanted, node->address)) {
            node_addresses_add(&open, node->address);
        } else {
            close_link(node);
        }
    }
    for (unsigned i = 0; i < wanted.count && status == STATUS_OK; i++) {
        if (!node_addresses_have(&open, wanted.at[i])) {
            status = open_link(cluster, wanted.at[i], err);
        }
    }
    return status;
}

static int follow_link(struct nodes_link *node, struct error *err)
{
    if (node->channel == NULL) {
        return STATUS_OK;
    }
    rpc_channel_recheck(node->channel);
    if (node->watch_channel != NULL) {
        rpc_channel_recheck(node->watch_channel);
    } else if (node->cluster->school != 0) {
        return open_channel(node, &node->watch_channel, err);
    }
    return STATUS_OK;
}

int nodes_follow(struct nodes *cluster, struct error *err)
{
    uint64_t version = contacts_version(cluster->contacts);
    if (cluster->is_closed || version == cluster->version) {
        return STATUS_OK;
    }
    int status = follow_tls(cluster, err);
    if (status == STATUS_OK) {
        status = follow_addresses(cluster, err);
    }
    for (unsigned i = 0; i < cluster->count && status == STATUS_OK; i++) {
        status = follow_link(&cluster->nodes[i], err);
    }
    cluster->version = status == STATUS_OK ? version : 0;
    return status;
}

/* After a failure, the next tick of the timer tries again. */
static void on_follow_time(uv_timer_t *timer)
{
    (void)nodes_follow(timer->data, NULL);
}

int nodes_open(struct nodes **out, uv_loop_t *loop, struct contacts *contacts, struct error *err)
{
    struct nodes *cluster = calloc(1, sizeof *cluster);
    if (cluster == NULL) {
        return error_no_memory(err);
    }
    *out = cluster;
    cluster->loop = loop;
    cluster->contacts = contacts;
    (void)uv_timer_init(loop, &cluster->probes);
    (void)uv_timer_init(loop, &cluster->follower);
    cluster->probes.data = cluster->follower.data = cluster;
    (void)uv_timer_start(&cluster->follower, on_follow_time, FOLLOW_EVERY_MS, FOLLOW_EVERY_MS);
    int status = nodes_follow(cluster, err);
    cluster->current = cluster->count > 0 ? (unsigned)(random_id() % cluster->count) : 0;
    return status;
}

uint64_t nodes_round_trip_ms(const struct nodes *cluster)
{
    uint64_t longest_us = 0;
    for (unsigned i = 0; i < cluster->count; i++) {
        const struct rpc_channel *channel = cluster->nodes[i].channel;
        const uint64_t us = channel != NULL ? rpc_channel_round_trip_us(channel) : 0;
        longest_us = us > longest_us ? us : longest_us;
    }
    return longest_us / US_IN_MS;
}

struct rpc_channel *nodes_channel(const struct nodes *cluster, unsigned place, const char **address)
{
    *address = cluster->nodes[place].address;
    return cluster->nodes[place].channel;
}

void nodes_close(struct nodes *cluster)
{
    if (cluster->is_closed) {
        return;
    }
    cluster->is_closed = true;
    uv_close((uv_handle_t *)&cluster->probes, NULL);
    uv_close((uv_handle_t *)&cluster->follower, NULL);
    for (unsigned i = 0; i < cluster->count; i++) {
        close_link(&cluster->nodes[i]);
    }
}

void nodes_free(struct nodes *cluster)
{
    tls_context_destroy(cluster->tls);
    free(cluster);
}
