/* The connections to the nodes, and what is known of each. Probes keep that up to date also while
 * nobody reads: a watch does not notice by itself that its node is cut off, and nobody should wait
 * for a machine that is off. */
#include "portal/common/nodes_private.h"
#include "proto/base/endpoint.h"
#include "proto/base/sha256.h"
#include "proto/base/uuid.h"
#include "proto/base/wall_clock.h"
#include "rpc/status_details.h"
#include "rpc/tls/tls.h"
#include <zhurnal/v1/account.pb-c.h>

#include <stdio.h>
#include <stdlib.h>
#include <time.h>

enum {
    CONNECT_TIMEOUT_MS = 3000,
    PROBE_EVERY_MS = 2000,
    PROBE_TIMEOUT_MS = 6000, /* A node waits up to five seconds before it refuses. */
    MS_IN_S = 1000,
    NS_IN_MS = 1000000,
};

/* ---- old data ---- */

/* It also counts while the machine sleeps. */
static uint64_t boot_ms(void)
{
    struct timespec now;
    (void)clock_gettime(CLOCK_BOOTTIME, &now);
    return (uint64_t)now.tv_sec * MS_IN_S + (uint64_t)now.tv_nsec / NS_IN_MS;
}

/* Other refusals may come before the node has looked at its age. */
static bool is_fresh(const struct rpc_result *result)
{
    return result->code == GRPC_OK || result->code == GRPC_NOT_FOUND;
}

void nodes_note_read(struct nodes_link *node, const struct rpc_result *result)
{
    if (is_fresh(result)) {
        nodes_follow_epoch(node);
        node->cluster->fresh_ms = boot_ms();
        node->standing = STANDING_FRESH;
        if (node->cluster->is_cut_off) {
            (void)fputs("zhurnal-portal: a node has contact with a majority again\n", stderr);
        }
        node->cluster->is_cut_off = false;
    }
}

bool nodes_is_too_old(const struct rpc_result *result, struct old_node *old)
{
    struct status_number said[] = {{STATUS_TOO_OLD_INDEX, 0}, {STATUS_TOO_OLD_NEWEST, 0}};
    if (!status_details_find_reason(
            result->details, STATUS_REASON_TOO_OLD, said, sizeof said / sizeof *said)) {
        return false;
    }
    old->index = said[0].value;
    old->newest_ms = said[1].value <= INT64_MAX ? (int64_t)said[1].value : 0;
    old->age_ms = result->age_ms;
    return true;
}

int64_t nodes_as_of_ms(const struct old_node *old)
{
    int64_t ms =
        old->age_ms == RPC_AGE_UNKNOWN ? old->newest_ms : wall_clock_ms() - (int64_t)old->age_ms;
    return ms > 0 ? ms : 1;
}

/* A new start must not begin the time anew. So without a fresh answer since the start, the data's
 * own time counts. The newest entry's time does not count otherwise: in the holidays it is old
 * although nothing is missing. */
bool nodes_may_read(const struct nodes *cluster, const struct old_node *old)
{
    uint64_t most = cluster->old_data_ms;
    if (most == 0 || (old->age_ms != RPC_AGE_UNKNOWN && old->age_ms > most)) {
        return false;
    }
    return cluster->fresh_ms != 0 ? boot_ms() - cluster->fresh_ms <= most
                                  : wall_clock_ms() - nodes_as_of_ms(old) <= (int64_t)most;
}

uint64_t nodes_old_reads(const struct nodes *cluster)
{
    return cluster->old_reads;
}

/* ---- probes ---- */

static void on_probed(struct rpc_stream *stream, const struct rpc_result *result)
{
    struct nodes_link *node = rpc_stream_user(stream);
    struct nodes *cluster = node->cluster;
    node->is_probed = false;
    nodes_note_read(node, result);
    if (grpc_code_is_of_node(result->code)) {
        bool is_silent = !result->answered || result->code == GRPC_DEADLINE_EXCEEDED;
        node->standing = is_silent ? STANDING_SILENT : STANDING_REFUSES;
        nodes_end_watches(node);
    } else if (is_fresh(result) && cluster->nodes[cluster->current].standing != STANDING_FRESH) {
        cluster->current = (unsigned)(node - cluster->nodes);
    }
}

/* The cheapest read that a portal may make: the password of a login that nobody has. */
static void probe(struct nodes_link *node)
{
    uint8_t nobody[SHA256_SIZE] = {0};
    Zhurnal__V1__GetCredentialRequest request = ZHURNAL__V1__GET_CREDENTIAL_REQUEST__INIT;
    request.school = node->cluster->school;
    request.login_hmac = (ProtobufCBinaryData){sizeof nobody, nobody};
    const struct rpc_stream_options options = {.path = NODES_GET_CREDENTIAL,
        .timeout_ms = PROBE_TIMEOUT_MS,
        .has_max_age = true,
        .max_age_ms = NODES_MAX_AGE_MS,
        .on_status = on_probed,
        .user = node};
    node->is_probed = rpc_unary_start(node->channel, &options, &request.base) != NULL;
}

static void on_probe_time(uv_timer_t *timer)
{
    struct nodes *cluster = timer->data;
    for (unsigned i = 0; i < cluster->count; i++) {
        if (!cluster->nodes[i].is_probed) {
            probe(&cluster->nodes[i]);
        }
    }
}

void nodes_take_old_data(struct nodes *cluster, const struct portal_config *config)
{
    cluster->school = config->school;
    cluster->old_data_ms = (uint64_t)config->old_data_ms;
    (void)uv_timer_start(&cluster->probes, on_probe_time, 0, PROBE_EVERY_MS);
}

/* ---- connections ---- */

/* A node that is back is asked at once, and not only after the next probe. */
static void on_state(struct rpc_channel *channel, enum rpc_channel_state state, const char *why)
{
    struct nodes_link *node = rpc_channel_user(channel);
    (void)why;
    nodes_follow_epoch(node);
    if (state == RPC_CHANNEL_READY && channel == node->channel &&
        node->standing == STANDING_SILENT) {
        node->standing = STANDING_REFUSES;
    }
}

static int connect_to(struct nodes *cluster, const char *endpoint, struct error *err)
{
    char host[CONFIG_NAME_SIZE];
    int port;
    struct nodes_link *node = &cluster->nodes[cluster->count++];
    (void)endpoint_split(endpoint, host, sizeof host, &port); /* The configuration has only such. */
    const struct rpc_channel_options options = {.host = host,
        .port = port,
        .tls = cluster->tls,
        .connect_timeout_ms = CONNECT_TIMEOUT_MS,
        .on_state = on_state,
        .user = node};
    node->cluster = cluster;
    int status = rpc_channel_open(&node->channel, cluster->loop, &options, err);
    return status == STATUS_OK
        ? rpc_channel_open(&node->watch_channel, cluster->loop, &options, err)
        : status;
}

int nodes_open(
    struct nodes **out, uv_loop_t *loop, const struct portal_config *config, struct error *err)
{
    const struct tls_files files = {.authority = config->authority,
        .certificate = config->certificate,
        .key = config->certificate_key};
    struct nodes *cluster = calloc(1, sizeof *cluster);
    if (cluster == NULL) {
        return error_set(err, STATUS_NO_MEMORY, "out of memory");
    }
    *out = cluster;
    cluster->loop = loop;
    (void)uv_timer_init(loop, &cluster->probes);
    cluster->probes.data = cluster;
    int status = tls_context_load(&cluster->tls, TLS_CLIENT, &files, err);
    for (unsigned i = 0; i < config->node_count && status == STATUS_OK; i++) {
        status = connect_to(cluster, config->nodes[i], err);
    }
    cluster->current = cluster->count > 0 ? (unsigned)(random_id() % cluster->count) : 0;
    return status;
}

void nodes_close(struct nodes *cluster)
{
    if (cluster->is_closed) {
        return;
    }
    cluster->is_closed = true;
    uv_close((uv_handle_t *)&cluster->probes, NULL);
    for (unsigned i = 0; i < cluster->count; i++) {
        if (cluster->nodes[i].channel != NULL) {
            rpc_channel_close(cluster->nodes[i].channel, NULL, NULL);
        }
        if (cluster->nodes[i].watch_channel != NULL) {
            rpc_channel_close(cluster->nodes[i].watch_channel, NULL, NULL);
        }
    }
}

void nodes_free(struct nodes *cluster)
{
    tls_context_destroy(cluster->tls);
    free(cluster);
}
