#include "rpc/orders/settings.h"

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

const struct setting settings[SETTING_COUNT] = {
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

const struct order *settings_held(const struct orders *orders, enum setting_id id)
{
    const struct order *order = orders_setting(orders, settings[id].key);
    return order != NULL && (order->value[0] != '\0' || order->sealed.size > 0) ? order : NULL;
}

bool settings_overridden(const char *configured, enum setting_id id)
{
    /* Any of these wins over the whole value. Otherwise the cluster's password could reach the
     * file's server. */
    static const char *const OF_MAIL[] = {"smtp", "sender", "sms", "app", "push", "netrc"};
    bool found = config_keys_have(configured, settings[id].section, settings[id].key);
    for (size_t i = 0; id == SETTING_MAIL && i < sizeof OF_MAIL / sizeof *OF_MAIL; i++) {
        found = found || config_keys_have(configured, settings[id].section, OF_MAIL[i]);
    }
    return found;
}

const char *settings_epoch_key(const char *prefix, uint64_t epoch, char key[ORDER_KEY_SIZE])
{
    (void)snprintf(key, ORDER_KEY_SIZE, "%s-in-epoch-%" PRIu64, prefix, epoch);
    return key;
}

bool settings_confirmed(const struct orders *orders, const char *prefix, uint64_t epoch)
{
    char key[ORDER_KEY_SIZE];
    return orders_setting(orders, settings_epoch_key(prefix, epoch, key)) != NULL;
}
