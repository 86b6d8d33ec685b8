#include "rpc/cluster/signed_settings/settings.h"

#include "base/config/config_keys.h"
#include "base/config/option_rows.h"
#include "base/hex.h"
#include "base/links.h"

#include <inttypes.h>
#include <stdio.h>

static bool is_links(const char *value)
{
    bool slow;
    return links_parse(value, &slow);
}

static bool is_node(const char *value)
{
    uint64_t node;
    return hex_parse_id(value, &node);
}

static bool is_quota(const char *value)
{
    uint64_t mib;
    return value[strspn(value, "0123456789")] == '\0' &&
        option_rows_number("", value, 1, SETTINGS_QUOTA_MIB_MAX, &mib, NULL) == STATUS_OK;
}

static bool is_on_or_off(const char *value)
{
    return strcmp(value, "on") == 0 || strcmp(value, "off") == 0;
}

static bool is_language(const char *value)
{
    return strcmp(value, "en") == 0 || strcmp(value, "ru") == 0;
}

const struct setting setting_table[SETTING_COUNT] = {
    [SETTING_LINKS] = {"links", "node", is_links, "fast or slow"},
    [SETTING_PREFER] = {"prefer", "node", is_node, "an id of zhurnalctl member list"},
    [SETTING_QUOTA] = {"quota_mib", "files", is_quota, "a number from 1 to 10000000"},
    [SETTING_MAIL] = {"mail", "notices", NULL, NULL},
    [SETTING_ADMIN] = {"admin", "alerts", NULL, NULL},
    [SETTING_LANGUAGE] = {"language", "alerts", is_language, "en or ru"},
    [SETTING_REQUIRE_ADDRESS] = {"require_address", "alerts", is_on_or_off, "on or off"},
    [SETTING_REQUIRE_COPY] = {"require_copy", "alerts", is_on_or_off, "on or off"},
    [SETTING_REQUIRE_ALERTS] = {"require_alerts", "alerts", is_on_or_off, "on or off"},
};

const struct signed_setting *settings_held(
    const struct signed_settings *settings, enum setting_id id)
{
    const struct signed_setting *item = signed_settings_value(settings, setting_table[id].key);
    return item != NULL && (item->value[0] != '\0' || item->sealed.size > 0) ? item : NULL;
}

bool settings_overridden(const char *configured, enum setting_id id)
{
    /* If the configuration file has any of these keys, it overrides all of the setting `mail`.
     * Otherwise the cluster's mail password could be sent to the server that the file names. */
    static const char *const OF_MAIL[] = {"smtp", "sender", "sms", "app", "push", "netrc"};
    bool found = config_keys_have(configured, setting_table[id].section, setting_table[id].key);
    for (size_t i = 0; id == SETTING_MAIL && i < sizeof OF_MAIL / sizeof *OF_MAIL; i++) {
        found = found || config_keys_have(configured, setting_table[id].section, OF_MAIL[i]);
    }
    return found;
}

const char *settings_epoch_key(
    const char *prefix, uint64_t epoch, char key[SIGNED_SETTING_KEY_SIZE])
{
    (void)snprintf(key, SIGNED_SETTING_KEY_SIZE, "%s-in-epoch-%" PRIu64, prefix, epoch);
    return key;
}

bool settings_confirmed(const struct signed_settings *settings, const char *prefix, uint64_t epoch)
{
    char key[SIGNED_SETTING_KEY_SIZE];
    return signed_settings_value(settings, settings_epoch_key(prefix, epoch, key)) != NULL;
}
