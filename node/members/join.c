#include "node/members/join.h"

#include "base/endpoint.h"
#include "base/links.h"
#include "base/steady_clock.h"
#include "base/systemd.h"
#include "node/members/known_members.h"
#include "node/peers/peers.h"
#include "rpc/tls/tls.h"
#include <zhurnal/v1/cluster.pb-c.h>

#include <inttypes.h>
#include <stdio.h>

enum { ASK_TIMEOUT_MS = 5000, SAYING_SIZE = 512 };

struct joining {
    const struct node_config *config;
    struct tls_context *tls;
    uint64_t node;
    uint64_t committed; /* The committed index of the cluster's log. */
    uv_loop_t loop;
    char said[SAYING_SIZE]; /* The sentence that was logged last. */
    uint64_t said_ms;
};

static unsigned patience_ms(const struct joining *joining)
{
    return joining->config->slow_links ? links_timers(true)->call_ms : ASK_TIMEOUT_MS;
}

/* ---- log lines ---- */

/* Logs a sentence at once if it is new, and otherwise every ten minutes. */
static void tell(struct joining *joining, const struct error *why)
{
    uint64_t now_ms = steady_clock_ms();
    bool same = strcmp(joining->said, why->text) == 0;
    if (same && now_ms - joining->said_ms < JOIN_SAY_AGAIN_MS) {
        return;
    }
    (void)snprintf(joining->said, sizeof joining->said, "%s", why->text);
    joining->said_ms = now_ms;
    log_info("%s", why->text);
}

static int wait_to_be_added(const struct joining *joining, struct error *err)
{
    return error_set(err, STATUS_DENIED,
        "this node waits to be added to the cluster. An operator does that: zhurnalctl member add "
        "%" PRIx64 "=HOST:%d, or member replace",
        joining->node, joining->config->listen[0].port);
}

static int refuse_removed(const struct joining *joining, struct error *err)
{
    return error_set(err, STATUS_PRECONDITION,
        "%" PRIx64 " was removed from the cluster, and its id cannot be used again: give this "
        "machine a new id and a new certificate, made by zhurnalctl cert issue --node ID",
        joining->node);
}

/* ---- one member ---- */

static const Zhurnal__V1__MemberStatus *find_self(
    const struct joining *joining, const Zhurnal__V1__StatusResponse *status)
{
    const Zhurnal__V1__GroupStatus *group = status->n_groups > 0 ? status->groups[0] : NULL;
    for (size_t i = 0; group != NULL && i < group->n_members; i++) {
        if (group->members[i]->node == joining->node) {
            return group->members[i];
        }
    }
    return NULL;
}

/* Copies one committed membership record. The caller resets the answer. */
static int copy_record(struct rpc_channel *channel, uint32_t group, uint64_t index,
    struct rpc_answer *answer, struct bytes *payload, struct error *err)
{
    const struct rpc_stream_options call = {.path = "/zhurnal.peer.v1.PeerService/Pull",
        .response = &zhurnal__peer__v1__pull_response__descriptor,
        .timeout_ms = links_timers(true)->call_ms /* The member has just answered. */};
    Zhurnal__Peer__V1__PullRequest request = ZHURNAL__PEER__V1__PULL_REQUEST__INIT;
    request.group = group;
    request.from_index = request.to_index = index;
    if (rpc_unary_sync(channel, &call, &request.base, answer) != GRPC_OK) {
        return error_set(err, STATUS_UNAVAILABLE, "%s", answer->sentence);
    }
    const Zhurnal__Peer__V1__PullResponse *response = (const void *)answer->message;
    if (response->n_records != 1 || response->first_index != index ||
        response->records[0]->kind != RECORD_MEMBERSHIP) {
        return error_set(err, STATUS_UNAVAILABLE, "its record %" PRIu64 " names no members", index);
    }
    const ProtobufCBinaryData *data = &response->records[0]->payload;
    *payload = bytes_of(data->data, data->len);
    return STATUS_OK;
}

/* Copies the present membership. The first record may name only nodes that are gone. */
static int copy_members(const struct joining *joining, struct rpc_channel *channel, uint32_t group,
    uint64_t index, struct error *err)
{
    struct rpc_answer answer;
    struct bytes payload = bytes_of(NULL, 0);
    struct known_members known;
    int status = copy_record(channel, group, index, &answer, &payload, err);
    if (status == STATUS_OK) {
        known_members_open(&known, joining->config->data);
        (void)known_members_take(&known, index, payload);
        known_members_close(&known);
    }
    rpc_answer_deinit(&answer);
    return status;
}

static int copy_founding(const struct joining *joining, struct rpc_channel *channel,
    const struct state_identity *identity, struct error *err)
{
    struct rpc_answer answer;
    struct bytes payload = bytes_of(NULL, 0);
    int status = copy_record(channel, identity->group, 1, &answer, &payload, err);
    if (status == STATUS_OK) {
        status =
            founding_join(identity, payload, joining->config->data, joining->config->log_map, err);
    }
    rpc_answer_deinit(&answer);
    return status;
}

/* A member that has lost its data must not begin anew under the same id. */
static int check_role(
    const struct joining *joining, const Zhurnal__V1__StatusResponse *status, struct error *err)
{
    const Zhurnal__V1__MemberStatus *self = find_self(joining, status);
    if (self == NULL) {
        return wait_to_be_added(joining, err);
    }
    return !self->voter
        ? STATUS_OK
        : error_set(err, STATUS_PRECONDITION,
              "%" PRIx64 " is a member that votes already, but %s holds no data. If the data of "
              "this node is lost, its id cannot be used again: give the machine a new id and a new "
              "certificate, and run zhurnalctl member replace %" PRIx64 " --with NEW=HOST:PORT",
              joining->node, joining->config->data, joining->node);
}

static int take_answer(struct joining *joining, struct rpc_channel *channel,
    const Zhurnal__V1__StatusResponse *status, struct error *err)
{
    int rv = check_role(joining, status, err);
    if (rv != STATUS_OK) {
        return rv;
    }
    struct state_identity identity = {
        .epoch = status->epoch, .node = joining->node, .group = status->groups[0]->group};
    memcpy(identity.cluster, tls_context_identity(joining->tls)->cluster, UUID_SIZE);
    joining->committed = status->groups[0]->committed_index;
    rv = copy_members(joining, channel, identity.group, status->groups[0]->membership_index, err);
    return rv == STATUS_OK ? copy_founding(joining, channel, &identity, err) : rv;
}

static int call_member(struct joining *joining, struct rpc_channel *channel, struct error *err)
{
    const struct rpc_stream_options call = {.timeout_ms = patience_ms(joining)};
    const Zhurnal__V1__StatusRequest request = ZHURNAL__V1__STATUS_REQUEST__INIT;
    struct rpc_answer answer;
    int status;
    enum grpc_code code = rpc_unary_sync(channel, &call, &request.base, &answer);
    if (code == GRPC_OK) {
        status = take_answer(joining, channel, (const void *)answer.message, err);
    } else if (code == GRPC_PERMISSION_DENIED) {
        status = peers_removed_in(answer.details) != 0 ? refuse_removed(joining, err)
                                                       : wait_to_be_added(joining, err);
    } else {
        status = error_set(err, STATUS_UNAVAILABLE, "%s", answer.sentence);
    }
    rpc_answer_deinit(&answer);
    return status;
}

static int ask(struct joining *joining, const char *address, struct error *err)
{
    char host[PEERS_HOST_SIZE];
    struct rpc_channel *channel;
    struct rpc_channel_options options = {
        .host = host, .tls = joining->tls, .connect_timeout_ms = patience_ms(joining)};
    if (!endpoint_split(address, host, sizeof host, &options.port)) {
        return error_set(err, STATUS_INVALID, "'%s' is not an address", address);
    }
    int status = rpc_channel_open(&channel, &joining->loop, &options, err);
    if (status != STATUS_OK) {
        return status;
    }
    status = call_member(joining, channel, err);
    rpc_channel_close(channel, NULL, NULL);
    (void)uv_run(&joining->loop, UV_RUN_DEFAULT);
    return status == STATUS_UNAVAILABLE ? error_wrap(err, status, "%s cannot be asked", address)
                                        : status;
}

/* ---- waiting ---- */

static bool may_change(int status)
{
    return status == STATUS_DENIED || status == STATUS_UNAVAILABLE;
}

/* Asks each member once. An answer about the membership takes priority over the other answers. */
static int ask_all(struct joining *joining, struct error *err)
{
    int status = STATUS_UNAVAILABLE;
    for (unsigned i = 0; i < joining->config->join_count; i++) {
        struct error why = {0};
        int answer = ask(joining, joining->config->join[i], &why);
        if (!may_change(answer)) {
            *err = why;
            return answer;
        }
        if (i == 0 || answer == STATUS_DENIED) {
            *err = why;
            status = answer;
        }
    }
    return status;
}

/* Tells systemd "started" at once: systemctl must not wait until an operator adds the node. */
static int wait_and_join(struct joining *joining, struct error *err)
{
    systemd_notify("READY=1");
    int status = ask_all(joining, err);
    while (may_change(status)) {
        tell(joining, err);
        uv_sleep(JOIN_PAUSE_MS);
        status = ask_all(joining, err);
    }
    if (status == STATUS_OK) {
        log_info("this node was added to the cluster, and copies the journal");
    }
    return status;
}

/* ---- start ---- */

static int load_certificate(struct joining *joining, struct error *err)
{
    const struct node_config *config = joining->config;
    const struct tls_files files = {
        .authority = config->authority, .certificate = config->certificate, .key = config->key};
    int status = tls_context_load(&joining->tls, TLS_CLIENT, &files, err);
    if (status != STATUS_OK) {
        return status;
    }
    const struct identity *self = tls_context_identity(joining->tls);
    bool fits =
        self->kind == IDENTITY_NODE && (config->join_as == 0 || config->join_as == self->node);
    joining->node = self->node;
    return fits
        ? STATUS_OK
        : error_set(err, STATUS_INVALID,
              "%s belongs to %s %s: to join, this node needs a certificate of its own, made "
              "by zhurnalctl cert issue --node ID",
              config->certificate, identity_kind_text(self->kind), self->name);
}

static int take_directory(struct store *store, const struct node_config *config, struct error *err)
{
    int status = founding_check(config->data, KNOWN_MEMBERS_FILE, err);
    if (status == STATUS_OK) {
        status = directory_make(config->data, err);
    }
    return status == STATUS_OK ? store_lock(store, config->data, err) : status;
}

bool join_is_due(const struct node_config *config)
{
    return config->join_count > 0 && !founding_stands(config->data);
}

int join_take(struct store *store, const struct node_config *config, struct error *err)
{
    struct joining joining = {.config = config};
    int status = load_certificate(&joining, err);
    if (status == STATUS_OK) {
        status = take_directory(store, config, err);
    }
    if (status == STATUS_OK && uv_loop_init(&joining.loop) != 0) {
        status = error_set(err, STATUS_NO_MEMORY, "cannot create an event loop");
    }
    if (status == STATUS_OK) {
        status = wait_and_join(&joining, err);
        (void)uv_loop_close(&joining.loop);
        store->rebuild_to = joining.committed;
    }
    tls_context_destroy(joining.tls);
    return status;
}
