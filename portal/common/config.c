#include "portal/common/config.h"

#include "proto/base/endpoint.h"

#include <stdio.h>
#include <string.h>

/* ---- values ---- */

static bool parse_listen(const struct ini_line *line, void *field)
{
    struct portal_address address = {0};
    bool is_valid = endpoint_split(line->value, address.host, sizeof address.host, &address.port) &&
        address.port != 0;
    if (is_valid) {
        *(struct portal_address *)field = address;
    }
    return is_valid;
}

static bool parse_node(const struct ini_line *line, void *field)
{
    struct portal_address address;
    return parse_listen(line, &address) &&
        snprintf(field, CONFIG_NAME_SIZE, "%s", line->value) < CONFIG_NAME_SIZE;
}

/* ---- the keys ---- */

#define FIELD(field)       CONFIG_FIELD(struct portal_config, field)
#define LIST(array, count) CONFIG_LIST(struct portal_config, array, count)

const struct config_key portal_config_keys[] = {
    {"portal", "school", CONFIG_NUMBER, FIELD(school), .is_required = true, .low = 1,
        .high = UINT64_MAX},
    {"portal", "listen", CONFIG_PARSED, FIELD(listen), .is_required = true, .parse = parse_listen,
        .needs = "an address and a port, such as 127.0.0.1:8080"},
    {"portal", "key", CONFIG_PATH, FIELD(key), .is_required = true},
    {"portal", "web", CONFIG_PATH, FIELD(web)},

    {"cluster", "node", CONFIG_PARSED, LIST(nodes, node_count), .is_required = true,
        .parse = parse_node, .needs = "one host and its port, such as school1.example:7400"},
    {"cluster", "authority", CONFIG_PATH, FIELD(authority), .is_required = true},
    {"cluster", "certificate", CONFIG_PATH, FIELD(certificate), .is_required = true},
    {"cluster", "key", CONFIG_PATH, FIELD(certificate_key), .is_required = true},
    {"cluster", "old_data", CONFIG_DURATION, FIELD(old_data_ms), .low = 0, .otherwise = "72 h"},

    {"proxy", "address_header", CONFIG_TEXT, FIELD(address_header)},
    {"proxy", "login_header", CONFIG_TEXT, FIELD(login_header)},

    {"https", "certificate", CONFIG_PATH, FIELD(https_certificate)},
    {"https", "key", CONFIG_PATH, FIELD(https_key)},

    {"notices", "smtp", CONFIG_TEXT, FIELD(smtp)},
    {"notices", "sender", CONFIG_TEXT, FIELD(sender)},
    {"notices", "sms", CONFIG_TEXT, FIELD(sms)},
    {"notices", "app", CONFIG_TEXT, FIELD(app)},
    {"notices", "netrc", CONFIG_PATH, FIELD(netrc)},
    {"notices", "spool", CONFIG_PATH, FIELD(spool)},
    {"notices", "retry", CONFIG_NUMBER, FIELD(retry_s), .low = 1, .high = 3600, .otherwise = "60"},
    {0},
};

/* ---- what would be unsafe ---- */

static bool is_loopback(const char *host)
{
    return strncmp(host, "127.", 4) == 0 || strcmp(host, "::1") == 0 ||
        strcmp(host, "localhost") == 0;
}

static void check_safety(const struct portal_config *config, struct config_file *file)
{
    int certificate = config_line(file, "https", "certificate");
    int key = config_line(file, "https", "key");
    if ((certificate == 0) != (key == 0)) {
        config_fault(file, certificate + key, "[https] needs both certificate and key");
    }
    if (config->listen.port == 0 || is_loopback(config->listen.host)) {
        return;
    }
    if (certificate == 0 && key == 0) {
        config_fault(file, config_line(file, "portal", "listen"),
            "passwords would cross the network unencrypted: set certificate and key under [https], "
            "or listen on 127.0.0.1 behind a proxy that has them");
    }
    static const char *const headers[] = {"address_header", "login_header"};
    for (size_t i = 0; i < sizeof headers / sizeof *headers; i++) {
        int line = config_line(file, "proxy", headers[i]);
        if (line != 0) {
            config_fault(file, line,
                "anybody could send this header: listen on 127.0.0.1, where only the proxy comes, "
                "or remove %s",
                headers[i]);
        }
    }
}

/* The characters are those of a token (RFC 9110 §5.6.2). */
static void check_header(struct config_file *file, const char *name, const char *value)
{
    static const char allowed[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
                                  "0123456789!#$%&'*+-.^_`|~";
    if (value[strspn(value, allowed)] != '\0') {
        config_warn(file, config_line(file, "proxy", name),
            "'%s' is not the name of a header, so no request has it: write only the name, in "
            "Latin letters and without a colon or spaces",
            value);
    }
}

void portal_config_read(struct portal_config *config, struct config_file *file)
{
    *config = (struct portal_config){0};
    config_set_defaults(portal_config_keys, config);
    config_file_read(file, portal_config_keys, config);
    check_safety(config, file);
    check_header(file, "address_header", config->address_header);
    check_header(file, "login_header", config->login_header);
}
