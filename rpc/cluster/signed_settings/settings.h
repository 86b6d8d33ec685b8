/* The values of `zhurnalctl set`: their keys, and which keys of a configuration file override them.
 * No verdict on an entry may depend on a setting.
 *
 * Threads: any for the table, and otherwise the set's. */
#ifndef RPC_CLUSTER_SIGNED_SETTINGS_SETTINGS_H
#define RPC_CLUSTER_SIGNED_SETTINGS_SETTINGS_H

#include "rpc/cluster/signed_settings/signed_settings.h"

enum setting_id {
    SETTING_LINKS,
    SETTING_PREFER,
    SETTING_QUOTA,
    SETTING_MAIL,
    SETTING_ADMIN,
    SETTING_LANGUAGE,
    SETTING_REQUIRE_ADDRESS,
    SETTING_REQUIRE_COPY,
    SETTING_REQUIRE_ALERTS,
    SETTING_COUNT
};

enum {
    SETTINGS_CHANGES_MAX = 2048, /* Limits signed values, so that room remains for revocations. */
    SETTINGS_QUOTA_MIB_MAX = 10000000,
};

struct setting {
    const char *key;
    const char *section; /* The section of a configuration file that can override the setting. */
    bool (*is_valid)(const char *value); /* NULL for an encrypted value, which is for portals. */
    const char *needs; /* Describes a valid value, for the error message "KEY needs …". */
};

extern const struct setting setting_table[SETTING_COUNT];

static inline bool settings_is_sealed(enum setting_id id)
{
    return setting_table[id].is_valid == NULL;
}

/* Returns the item that gives the setting its value, or NULL if the setting is not set. */
const struct signed_setting *settings_held(
    const struct signed_settings *settings, enum setting_id id);

/* Whether a configuration file with these keys (config_keys.h) overrides the setting. */
bool settings_overridden(const char *configured, enum setting_id id);

/* Writes the key of a setting that confirms something for one epoch only. Each restore or recovery
 * begins an epoch, so a confirmation in a test restore does not affect the real cluster. */
const char *settings_epoch_key(
    const char *prefix, uint64_t epoch, char key[SIGNED_SETTING_KEY_SIZE]);
bool settings_confirmed(const struct signed_settings *settings, const char *prefix, uint64_t epoch);

/* The key prefix of the confirmation that notifications may be sent by the setting `mail`. */
#define SETTINGS_PREFIX_MAIL "mail"
/* The key prefix of the confirmation that turns `require_*` on by default. `setup` signs it for the
 * epoch that it creates or restores, so an upgrade or a test restore turns no requirement on. */
#define SETTINGS_PREFIX_REQUIREMENTS "requirements"

#endif
