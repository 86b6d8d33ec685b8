/* Probes keep the state of each node up to date, also while nobody reads. A watch does not notice
 * by itself that its node is cut off, and no call should wait for a machine that is off. */
#include "base/sha256.h"
#include "base/steady_clock.h"
#include "base/wall_clock.h"
#include "portal/common/nodes_private.h"
#include "rpc/status_details.h"
#include <zhurnal/v1/account.pb-c.h>

#include <stdio.h>

/* ---- old data ---- */

/* Only these codes prove fresh data: a node may give other refusals before it checks the age. */
static bool is_fresh(const struct rpc_result *result)
{
    return result->code == GRPC_OK || result->code == GRPC_NOT_FOUND;
}

void nodes_note_read(struct nodes_link *node, const struct rpc_result *result)
{
    if (is_fresh(result)) {
        nodes_follow_epoch(node);
        node->cluster->fresh_ms = steady_clock_boot_ms();
        node->probed_state = PROBED_FRESH;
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

/* Stale data may be read for old_data_ms after the last fresh answer. A restart of the portal must
 * not extend that, so without such an answer the time counts from the data's own time. That is only
 * a fallback: in the holidays the newest entry is old although nothing is missing. */
bool nodes_may_read(const struct nodes *cluster, const struct old_node *old)
{
    uint64_t most = cluster->old_data_ms;
    if (most == 0 || (old->age_ms != RPC_AGE_UNKNOWN && old->age_ms > most)) {
        return false;
    }
    return cluster->fresh_ms != 0 ? steady_clock_boot_ms() - cluster->fresh_ms <= most
                                  : wall_clock_ms() - nodes_as_of_ms(old) <= (int64_t)most;
}

uint64_t nodes_old_reads(const struct nodes *cluster)
{
    return cluster->old_reads;
}

/* ---- probes ---- */

static bool is_fresh_link(const struct nodes_link *node)
{
    return node->channel != NULL && node->probed_state == PROBED_FRESH;
}

static void on_probed(struct rpc_stream *stream, const struct rpc_result *result)
{
    struct nodes_link *node = rpc_stream_user(stream);
    struct nodes *cluster = node->cluster;
    node->is_probed = false;
    if (node->channel == NULL) {
        return;
    }
    node->was_probed = true;
    node->is_untrusted &= !result->answered;
    node->has_answered = result->answered && result->code != GRPC_DEADLINE_EXCEEDED;
    nodes_note_read(node, result);
    if (grpc_code_is_of_node(result->code)) {
        bool is_silent = !result->answered || result->code == GRPC_DEADLINE_EXCEEDED;
        node->probed_state = is_silent ? PROBED_SILENT : PROBED_REFUSES;
        nodes_end_watches(node);
        if (is_silent &&
            uv_now(cluster->loop) - rpc_channel_heard_ms(node->channel) >=
                nodes_refusal_ms(cluster)) {
            nodes_leave(node);
        }
    } else if (is_fresh(result) && !is_fresh_link(&cluster->nodes[cluster->current])) {
        cluster->current = (unsigned)(node - cluster->nodes);
    }
}

/* A probe is the cheapest read that a portal may make: the password of a login that nobody has. */
static void probe(struct nodes_link *node)
{
    uint8_t nobody[SHA256_SIZE] = {0};
    Zhurnal__V1__GetCredentialRequest request = ZHURNAL__V1__GET_CREDENTIAL_REQUEST__INIT;
    request.school = node->cluster->school;
    request.login_hmac = (ProtobufCBinaryData){sizeof nobody, nobody};
    const struct rpc_stream_options options = {.stays_encoded = true,
        .timeout_ms = nodes_refusal_ms(node->cluster),
        .has_max_age = true,
        .max_age_ms = links_timers(node->cluster->slow_links)->probe_ms,
        .on_status = on_probed,
        .user = node};
    node->is_probed = rpc_unary_start(node->channel, &options, &request.base) != NULL;
}

static void on_probe_time(uv_timer_t *timer)
{
    struct nodes *cluster = timer->data;
    for (unsigned i = 0; i < cluster->count; i++) {
        if (cluster->nodes[i].channel != NULL && !cluster->nodes[i].is_probed) {
            probe(&cluster->nodes[i]);
        }
    }
    (void)uv_timer_start(timer, on_probe_time, links_timers(cluster->slow_links)->probe_ms, 0);
}

void nodes_take_old_data(struct nodes *cluster, const struct portal_config *config)
{
    cluster->school = config->school;
    cluster->old_data_ms = (uint64_t)config->old_data_ms;
    cluster->version = 0; /* Apply the contacts again, to open the channels for watches. */
    (void)nodes_follow(cluster, NULL);
    (void)uv_timer_start(&cluster->probes, on_probe_time, 0, 0);
}

/* ---- what the probes have found ---- */

static enum nodes_reach reach_of(const struct nodes_link *node)
{
    if (!node->was_probed) {
        return NODES_UNKNOWN;
    }
    if (node->is_untrusted) {
        return NODES_UNTRUSTED;
    }
    if (node->probed_state == PROBED_FRESH) {
        return NODES_FRESH;
    }
    return node->has_answered ? NODES_OLD : NODES_SILENT;
}

enum nodes_reach nodes_reach(const struct nodes *cluster, char why[NODES_WHY_SIZE])
{
    enum nodes_reach best = NODES_SILENT;
    why[0] = '\0';
    for (unsigned i = 0; i < cluster->count; i++) {
        const struct nodes_link *node = &cluster->nodes[i];
        if (node->channel != NULL && (reach_of(node) > best || why[0] == '\0')) {
            best = reach_of(node);
            (void)snprintf(why, NODES_WHY_SIZE, "%s: %s", node->address,
                node->why[0] != '\0' ? node->why : "it does not answer");
        }
    }
    return best;
}
