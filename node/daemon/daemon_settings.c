/* Applies the settings of the cluster to a node. */
#include "base/links.h"
#include "node/daemon/daemon_private.h"
#include "rpc/cluster/signed_settings/settings.h"

#include <inttypes.h>
#include <stdlib.h>

/* Whether the cluster decides this key. If so, `wanted` gets its value, or the default if the key
 * is unset or has a value of a later version. */
static bool take(const struct daemon *d, enum setting_id id, struct node_config *wanted)
{
    const struct signed_setting *item =
        signed_settings_value(d->settings_store.settings, setting_table[id].key);
    if (item == NULL || settings_overridden(d->config->configured, id)) {
        return false;
    }
    const struct ini_line line = {
        .section = setting_table[id].section, .name = item->key, .value = item->value};
    (void)config_set(node_config_keys, &line, wanted, NULL);
    return true;
}

/* Connections and timers are created with this setting, so a change needs a restart. */
static void follow_links(struct daemon *d, bool slow)
{
    if (d->group == NULL) {
        d->config->slow_links = slow;
    }
    if (slow != d->config->slow_links && !d->service.needs_restart) {
        log_info("the cluster's setting takes effect on this node after a restart: links=%s",
            links_timers(slow)->name);
    }
    d->service.needs_restart = slow != d->config->slow_links;
}

void daemon_follow_settings(struct daemon *d)
{
    struct node_config *config = d->config;
    struct node_config *wanted = malloc(sizeof *wanted);
    if (wanted == NULL) {
        return; /* The signed settings are checked again within a minute. */
    }
    config_init(wanted);
    if (take(d, SETTING_LINKS, wanted)) {
        follow_links(d, wanted->slow_links);
    }
    if (take(d, SETTING_PREFER, wanted) && wanted->prefer != config->prefer) {
        config->prefer = wanted->prefer;
        log_info("the node applies the cluster's setting: prefer=%" PRIx64, config->prefer);
        if (d->group != NULL) {
            group_prefer(d->group, config->prefer);
        }
    }
    if (take(d, SETTING_QUOTA, wanted) && wanted->file_quota != config->file_quota) {
        const uint64_t bytes = wanted->file_quota;
        config->file_quota = bytes;
        log_info("the node applies the cluster's setting: quota_bytes=%" PRIu64, bytes);
    }
    free(wanted);
}

void daemon_preview_settings(struct daemon *d)
{
    /* A failure is ignored here, because a later step of the start reports it. */
    if (signed_settings_create_for(&d->settings_store.settings, d->config->authority, NULL) ==
        STATUS_OK) {
        settings_store_import(&d->settings_store, d->config->authority);
        daemon_follow_settings(d);
    }
    settings_store_close(&d->settings_store);
}
