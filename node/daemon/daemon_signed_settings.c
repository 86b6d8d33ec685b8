/* Applies the signed settings and the configuration: which callers the node refuses, for whom it
 * encrypts backups, and which certificate it shows. */
#include "journal/facts/epochs.h"
#include "node/daemon/daemon_private.h"

#include <stdlib.h>
#include <strings.h>
#include <time.h>

/* A certificate in the signed settings may not be valid yet, so they are checked again. */
enum { POLL_AGAIN_MS = 60000 };
enum { EPOCHS_ARENA = 1 << 20 };

/* Only the log decides which nodes are members. A removed node is served nothing (peers_admit()),
 * and learns from that refusal that it must stop. */
static bool is_revoked(const struct daemon *d, const struct identity *identity)
{
    return identity->kind != IDENTITY_NODE &&
        signed_settings_revoked(d->settings_store.settings, identity);
}

const char *daemon_refusal(const struct daemon *d, const struct identity *identity)
{
    return config_refuses(d->config, identity) ? "as the configuration says"
        : is_revoked(d, identity)              ? "because it is revoked"
                                               : NULL;
}

static void follow_recipient(struct daemon *d)
{
    const struct config_backup *configured = &d->config->backup;
    const struct signed_setting *item = signed_settings_recipient(d->settings_store.settings);
    d->service.backup_recipient = configured->sealed ? configured->recipient
        : item != NULL                               ? item->recipient
                                                     : NULL;
}

static void follow_certificate(struct daemon *d)
{
    struct error err;
    if (!signed_settings_have_longer(
            d->settings_store.settings, &d->certificates.choice, (int64_t)time(NULL))) {
        return;
    }
    if (daemon_load_certificates(d, &err) == STATUS_OK) {
        log_info("the node uses a renewed certificate from the signed settings");
    } else {
        log_error(
            "the node cannot use a renewed certificate from the signed settings: %s", err.text);
    }
}

/* Reads the earlier epochs from the views. Returns false until the views have reached the present
 * epoch. The first epoch is left out, because no revocation names it. */
static bool read_epochs(struct daemon *d, struct arena *arena, Zhurnal__V1__Lineage *lineage)
{
    struct journal *journal = group_journal(d->group);
    struct txn views;
    size_t count;
    if (group_status(d->group).applied.epoch != lineage->epoch) {
        return false;
    }
    txn_begin_read(&views, &journal->views.env);
    const struct epochs_recovery *all =
        epochs_list(&views, journal->state, lineage->epoch, arena, &count);
    uint64_t *epochs = arena_alloc(arena, (count + 1) * sizeof *epochs);
    const bool is_read = all != NULL && epochs != NULL && views.status == STATUS_OK;
    txn_abort(&views);
    if (is_read) {
        lineage->earlier_epochs = epochs;
        lineage->n_earlier_epochs = count > 0 ? count - 1 : 0;
        for (size_t i = 0; i < lineage->n_earlier_epochs; i++) {
            epochs[i] = all[i].epoch;
        }
    }
    return is_read;
}

/* Tells the signed settings the "lineage": the cluster's epochs and members. Parts that the node
 * cannot determine now stay as in its file. The members of an earlier epoch, which a new node meets
 * in the log, must not count: their machines may be stolen. Members are compared each time, because
 * a new leader may put others at the same index. */
static void follow_lineage(struct daemon *d)
{
    const Zhurnal__V1__Lineage *known = signed_settings_lineage(d->settings_store.settings);
    const Zhurnal__Peer__V1__Membership *membership;
    const uint64_t index = driver_membership(group_driver(d->group), &membership);
    Zhurnal__V1__Lineage lineage = ZHURNAL__V1__LINEAGE__INIT;
    uint64_t members[DRIVER_MEMBERS_MAX];
    struct arena arena;
    lineage.epoch = d->store.state.identity.epoch;
    if (known != NULL && known->epoch == lineage.epoch) {
        lineage = *known;
    }
    if (index != 0 && membership->epoch == lineage.epoch) {
        lineage.membership_index = index;
        lineage.members = members;
        lineage.n_members = 0;
        for (size_t i = 0; i < membership->n_members && i < DRIVER_MEMBERS_MAX; i++) {
            members[lineage.n_members++] = membership->members[i]->node;
        }
    }
    arena_init(&arena, EPOCHS_ARENA);
    const bool has_epochs = d->has_read_epochs || read_epochs(d, &arena, &lineage);
    if (signed_settings_set_lineage(d->settings_store.settings, &lineage) == STATUS_OK) {
        d->has_read_epochs = has_epochs;
    }
    arena_reset(&arena);
}

void daemon_follow_signed_settings(struct daemon *d, uint64_t now_ms)
{
    follow_lineage(d);
    size_t version = signed_settings_version(d->settings_store.settings);
    if (version != d->signed_settings_followed || now_ms >= d->settings_poll_ms) {
        d->signed_settings_followed = version;
        d->settings_poll_ms = now_ms + POLL_AGAIN_MS;
        rpc_server_recheck(d->server);
        follow_recipient(d);
        daemon_follow_settings(d);
        follow_certificate(d);
        d->woken = true;
    }
    if (d->stage < DAEMON_DRAINING) {
        settings_store_turn(&d->settings_store, &d->pool, now_ms);
    }
    if (d->stage == DAEMON_RUNNING) {
        patrol_turn(&d->patrol, now_ms);
    }
}

/* ---- the configuration ---- */

/* A known name of this kind that differs only in the case of its letters. NULL: there is none. */
static const char *similar_name(
    const struct signed_settings *settings, const struct config_refused *refused)
{
    for (size_t i = 0; i < signed_settings_count(settings); i++) {
        const struct identity *identity = &signed_settings_at(settings, i)->certificate.identity;
        if (identity->kind == refused->kind && strcasecmp(identity->name, refused->name) == 0) {
            return identity->name;
        }
    }
    return NULL;
}

void daemon_warn_of_refusals(const struct daemon *d)
{
    const struct signed_settings *settings = d->settings_store.settings;
    for (unsigned i = 0; i < d->config->refused_count; i++) {
        const struct config_refused *refused = &d->config->refused[i];
        if (signed_settings_certify(settings, refused->kind, refused->name) ||
            signed_settings_revocation(settings, refused->kind, refused->name) != NULL) {
            continue;
        }
        const char *similar = similar_name(settings, refused);
        log_warn("refuse = %s %s matches no certificate that this node knows. %s%s",
            identity_kind_text(refused->kind), refused->name,
            similar != NULL ? "Names are case-sensitive, and it knows "
                            : "Compare the name with zhurnalctl cert list",
            similar != NULL ? similar : "");
    }
}

void daemon_reload(struct daemon *d)
{
    struct node_config *config = d->config;
    struct config_file file = {.program = "zhurnald", .path = config->path, .messages = stderr};
    settings_store_import(&d->settings_store, config->authority);
    d->settings_poll_ms = 0;
    if (!config->from_file) {
        return;
    }
    struct node_config *read = malloc(sizeof *read);
    if (read != NULL) {
        config_init(read);
        node_config_read(read, &file);
    }
    if (read == NULL || !file.is_read || file.faults > 0) {
        log_error("the configuration has errors, so the keys refuse and recipient stay as they "
                  "were: file=%s",
            config->path);
    } else {
        memcpy(config->refused, read->refused, sizeof config->refused);
        config->refused_count = read->refused_count;
        memcpy(config->backup.recipient, read->backup.recipient, sizeof config->backup.recipient);
        config->backup.sealed = read->backup.sealed;
        log_info("the node has reloaded the keys refuse and recipient; other keys need a restart: "
                 "refuses=%u recipient=%s",
            config->refused_count, config->backup.sealed ? "yes" : "no");
        daemon_warn_of_refusals(d);
    }
    free(read);
}
