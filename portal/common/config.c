#include "portal/common/config.h"

#include "proto/base/duration.h"
#include "proto/base/endpoint.h"

#include <ini.h>

#include <errno.h>
#include <inttypes.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { DECIMAL = 10, RETRY_S = 60, RETRY_MAX_S = 3600, OLD_DATA_MS = 72 * 3600 * 1000 };

/* ---- values ---- */

static bool parse_number(const char *text, uint64_t most, uint64_t *number)
{
    char *end;
    errno = 0;
    *number = strtoull(text, &end, DECIMAL);
    return text[0] >= '0' && text[0] <= '9' && *end == '\0' && errno == 0 && *number >= 1 &&
        *number <= most;
}

/* ---- the file ---- */

/* Settings that are a text. */
static const struct {
    const char *section, *name;
    size_t offset;
} texts[] = {
    {"portal", "key", offsetof(struct portal_config, key)},
    {"portal", "web", offsetof(struct portal_config, web)},
    {"proxy", "address_header", offsetof(struct portal_config, address_header)},
    {"proxy", "login_header", offsetof(struct portal_config, login_header)},
    {"https", "certificate", offsetof(struct portal_config, https_certificate)},
    {"https", "key", offsetof(struct portal_config, https_key)},
    {"notices", "smtp", offsetof(struct portal_config, smtp)},
    {"notices", "sms", offsetof(struct portal_config, sms)},
    {"notices", "app", offsetof(struct portal_config, app)},
    {"notices", "sender", offsetof(struct portal_config, sender)},
    {"notices", "netrc", offsetof(struct portal_config, netrc)},
    {"notices", "spool", offsetof(struct portal_config, spool)},
    {"cluster", "authority", offsetof(struct portal_config, authority)},
    {"cluster", "certificate", offsetof(struct portal_config, certificate)},
    {"cluster", "key", offsetof(struct portal_config, certificate_key)},
};

static bool set_text(
    struct portal_config *config, const char *section, const char *name, const char *value)
{
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
        if (strcmp(section, texts[i].section) == 0 && strcmp(name, texts[i].name) == 0) {
            char *text = (char *)config + texts[i].offset;
            int size = snprintf(text, CONFIG_TEXT_SIZE, "%s", value);
            return size > 0 && size < CONFIG_TEXT_SIZE;
        }
    }
    return false;
}

static bool add_node(struct portal_config *config, const char *value)
{
    char host[CONFIG_TEXT_SIZE];
    int port;
    if (config->node_count == CONFIG_NODES_MAX ||
        !endpoint_split(value, host, sizeof host, &port) || port == 0) {
        return false;
    }
    snprintf(config->nodes[config->node_count++], CONFIG_TEXT_SIZE, "%s", value);
    return true;
}

/* inih's: 0 is a failure. */
static int on_line(void *arg, const char *section, const char *name, const char *value)
{
    struct portal_config *config = arg;
    if (strcmp(section, "portal") == 0 && strcmp(name, "school") == 0) {
        return parse_number(value, UINT64_MAX, &config->school);
    }
    if (strcmp(section, "portal") == 0 && strcmp(name, "listen") == 0) {
        return endpoint_split(value, config->host, sizeof config->host, &config->port) &&
            config->port != 0;
    }
    if (strcmp(section, "notices") == 0 && strcmp(name, "retry") == 0) {
        return parse_number(value, RETRY_MAX_S, &config->retry_s);
    }
    if (strcmp(section, "cluster") == 0 && strcmp(name, "node") == 0) {
        return add_node(config, value);
    }
    if (strcmp(section, "cluster") == 0 && strcmp(name, "old_data") == 0) {
        config->old_data_ms = 0;
        return strcmp(value, "0") == 0 || duration_parse(value, &config->old_data_ms);
    }
    return set_text(config, section, name, value);
}

static bool is_loopback(const char *host)
{
    return strncmp(host, "127.", 4) == 0 || strcmp(host, "::1") == 0 ||
        strcmp(host, "localhost") == 0;
}

static int check(const struct portal_config *config, const char *path, struct error *err)
{
    const char *missing = config->school == 0 ? "school under [portal]"
        : config->port == 0                   ? "listen under [portal]"
        : config->key[0] == '\0'              ? "key under [portal]"
        : config->node_count == 0             ? "node under [cluster]"
        : config->authority[0] == '\0'        ? "authority under [cluster]"
        : config->certificate[0] == '\0'      ? "certificate under [cluster]"
        : config->certificate_key[0] == '\0'  ? "key under [cluster]"
                                              : NULL;
    if (missing != NULL) {
        return error_set(err, STATUS_INVALID, "%s: set %s", path, missing);
    }
    if ((config->https_certificate[0] == '\0') != (config->https_key[0] == '\0')) {
        return error_set(err, STATUS_INVALID, "%s: [https] needs both certificate and key", path);
    }
    if (is_loopback(config->host)) {
        return STATUS_OK;
    }
    if (config->https_key[0] == '\0') {
        return error_set(err, STATUS_INVALID,
            "%s: passwords would cross the network unencrypted: set certificate and key under "
            "[https], or listen on 127.0.0.1 behind a proxy that has them",
            path);
    }
    if (config->address_header[0] != '\0' || config->login_header[0] != '\0') {
        return error_set(err, STATUS_INVALID,
            "%s: anybody could send the headers of [proxy]: listen on 127.0.0.1, where only the "
            "proxy comes",
            path);
    }
    return STATUS_OK;
}

int portal_config_read(struct portal_config *config, const char *path, struct error *err)
{
    *config = (struct portal_config){.retry_s = RETRY_S, .old_data_ms = OLD_DATA_MS};
    int line = ini_parse(path, on_line, config);
    if (line < 0) {
        return error_set(err, STATUS_INVALID, "cannot read the configuration %s: %s", path,
            strerrordesc_np(errno));
    }
    return line > 0 ? error_set(err, STATUS_INVALID,
                          "%s:%d: no such setting, or not a value that it can have", path, line)
                    : check(config, path, err);
}
