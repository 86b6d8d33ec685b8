#include "portal/common/config.h"

#include "base/endpoint.h"
#include "base/text_match.h"
#include "portal/common/sub_names.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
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

/* Adds a final slash. The address appears in e-mails, so it has no space or control character. */
static bool parse_address(const struct ini_line *line, void *field)
{
    const char *text = line->value;
    const char *host = text_begins_with(text, "https://") ? text + strlen("https://")
        : text_begins_with(text, "http://")               ? text + strlen("http://")
                                                          : "";
    bool is_valid = host[0] != '\0' && host[0] != '/' && strlen(text) < CONFIG_NAME_SIZE;
    for (const char *at = host; *at != '\0'; at++) {
        is_valid &= (unsigned char)*at > ' ' && strchr("\x7f<>\"?#", *at) == NULL;
    }
    if (is_valid) {
        (void)snprintf(
            field, CONFIG_TEXT_SIZE, "%s%s", text, text[strlen(text) - 1] == '/' ? "" : "/");
    }
    return is_valid;
}

/* A sub-name is put into headers and pages unescaped. Browsers send host names in lower case. */
static bool parse_sub_name(const struct ini_line *line, void *field)
{
    const char *text = line->value;
    return text[0] != '\0' &&
        text[strspn(text, "abcdefghijklmnopqrstuvwxyz0123456789-.:")] == '\0' &&
        snprintf(field, CONFIG_NAME_SIZE, "%s", text) < CONFIG_NAME_SIZE;
}

static bool parse_yes(const struct ini_line *line, void *field)
{
    *(bool *)field = strcmp(line->value, "yes") == 0;
    return *(bool *)field || strcmp(line->value, "no") == 0;
}

/* The app opens this address, so it must not be a script URL. */
static bool parse_sign_out(const struct ini_line *line, void *field)
{
    const char *text = line->value;
    bool is_valid =
        text[0] == '/' || text_begins_with(text, "https://") || text_begins_with(text, "http://");
    for (const char *at = text; *at != '\0'; at++) {
        is_valid &= *at > ' ' && *at <= '~';
    }
    return is_valid && snprintf(field, CONFIG_TEXT_SIZE, "%s", text) < CONFIG_TEXT_SIZE;
}

static bool parse_school_key(const struct ini_line *line, void *field)
{
    struct school_key key = {.school = config_section_number(line->section)};
    bool is_valid = key.school != 0 && line->value[0] != '\0' &&
        snprintf(key.path, sizeof key.path, "%s", line->value) < CONFIG_KEY_PATH_SIZE;
    if (is_valid) {
        *(struct school_key *)field = key;
    }
    return is_valid;
}

/* ---- the keys ---- */

#define FIELD(field)       CONFIG_FIELD(struct portal_config, field)
#define LIST(array, count) CONFIG_LIST(struct portal_config, array, count)

const struct config_key portal_config_keys[] = {
    {"portal", "school", CONFIG_NUMBER, FIELD(school), .low = 1, .high = UINT64_MAX},
    {"portal", "listen", CONFIG_PARSED, FIELD(listen), .is_required = true, .parse = parse_listen,
        .needs = "an address and a port, such as 127.0.0.1:8080"},
    {"portal", "key", CONFIG_PATH, FIELD(key), .is_required = true},
    {"portal", "address", CONFIG_PARSED, FIELD(address), .parse = parse_address,
        .needs = "the address at which people find the portal, such as https://journal.example"},
    {"portal", "sub_name", CONFIG_PARSED, LIST(sub_names, sub_name_count), .parse = parse_sub_name,
        .needs = "one host name in lower case, such as a.journal.example"},
    {"portal", "own_sub_name", CONFIG_PARSED, FIELD(own_sub_name), .parse = parse_sub_name,
        .needs = "one host name in lower case, such as a.journal.example"},
    {"portal", "web", CONFIG_PATH, FIELD(web)},
    {"portal", "watches", CONFIG_NUMBER, FIELD(watches_max), .low = 0, .high = CONFIG_WATCHES_MAX,
        .otherwise = "2500"},

    {"school N", "key", CONFIG_PARSED, LIST(school_keys, school_key_count),
        .parse = parse_school_key,
        .needs =
            "a path of 1 to 511 bytes, under a line with a school's number, such as [school 77]"},

    {"cluster", "node", CONFIG_PARSED, LIST(nodes, node_count), .is_required = true,
        .parse = parse_node, .needs = "one host and its port, such as school1.example:7400"},
    {"cluster", "authority", CONFIG_PATH, FIELD(authority), .is_required = true},
    {"cluster", "certificate", CONFIG_PATH, FIELD(certificate), .is_required = true},
    {"cluster", "key", CONFIG_PATH, FIELD(certificate_key), .is_required = true},
    {"cluster", "orders", CONFIG_PATH, FIELD(settings)},
    {"cluster", "old_data", CONFIG_DURATION, FIELD(old_data_ms), .low = 0, .otherwise = "72 h"},

    {"proxy", "address_header", CONFIG_TEXT, FIELD(address_header)},
    {"proxy", "login_header", CONFIG_TEXT, FIELD(login_header)},
    {"proxy", "bound_logins", CONFIG_PARSED, FIELD(bound_logins), .parse = parse_yes,
        .needs = "yes or no", .otherwise = "no"},
    {"proxy", "sign_out", CONFIG_PARSED, FIELD(sign_out), .parse = parse_sign_out,
        .needs = "an address that begins with / or https://, in Latin letters and without spaces"},

    {"https", "certificate", CONFIG_PATH, FIELD(https_certificate)},
    {"https", "key", CONFIG_PATH, FIELD(https_key)},

    {"metrics", "listen", CONFIG_PARSED, FIELD(metrics), .parse = parse_listen,
        .needs = "an address and a port, such as 127.0.0.1:8081"},

    {"notices", "smtp", CONFIG_TEXT, FIELD(smtp), .is_secret = true},
    {"notices", "sender", CONFIG_TEXT, FIELD(sender)},
    {"notices", "daily_limit", CONFIG_NUMBER, FIELD(daily_limit), .low = MAIL_SETTING_LIMIT_MIN,
        .high = MAIL_SETTING_LIMIT_MAX},
    {"notices", "sms", CONFIG_TEXT, FIELD(sms), .is_secret = true},
    {"notices", "sms_request", CONFIG_TEXT, FIELD(of_sms.request), .is_secret = true},
    {"notices", "sms_success", CONFIG_TEXT, FIELD(of_sms.success)},
    {"notices", "sms_wrong_number", CONFIG_TEXT, FIELD(of_sms.wrong_number)},
    {"notices", "sms_account_fault", CONFIG_TEXT, FIELD(of_sms.account_fault)},
    {"notices", "sms_refusal", CONFIG_TEXT, FIELD(of_sms.refusal)},
    {"notices", "sms_quiet", CONFIG_TEXT, FIELD(of_sms.quiet)},
    {"notices", "app", CONFIG_TEXT, FIELD(app), .is_secret = true},
    {"notices", "app_name", CONFIG_TEXT, FIELD(of_app.name)},
    {"notices", "app_hint", CONFIG_TEXT, FIELD(of_app.hint)},
    {"notices", "app_quiet", CONFIG_TEXT, FIELD(of_app.quiet)},
    {"notices", "push", CONFIG_TEXT, FIELD(push)},
    {"notices", "push_hosts", CONFIG_TEXT, FIELD(push_hosts)},
    {"notices", "netrc", CONFIG_PATH, FIELD(netrc)},
    {"notices", "spool", CONFIG_PATH, FIELD(spool)},
    {"notices", "retry", CONFIG_NUMBER, FIELD(retry_s), .low = 1, .high = 3600, .otherwise = "60"},

    {"alerts", "wait", CONFIG_DURATION, FIELD(alert_wait_ms), .low = 1, .otherwise = "2 min"},
    {0},
};

/* ---- what would be unsafe ---- */

static bool is_loopback(const char *host)
{
    return strncmp(host, "127.", 4) == 0 || strcmp(host, "::1") == 0 ||
        strcmp(host, "localhost") == 0;
}

static void check_safety(struct portal_config *config, struct config_file *file)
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
    if (config_line(file, "proxy", "login_header") != 0) {
        config_fault(file, config_line(file, "proxy", "login_header"),
            "anybody could send this header: listen on 127.0.0.1, where only the proxy can "
            "connect, or remove login_header");
    }
    if (config_line(file, "proxy", "address_header") != 0) {
        config_warn(file, config_line(file, "proxy", "address_header"),
            "address_header is ignored, because anybody could send it to a portal that listens "
            "beyond this machine: remove the line");
        config->address_header[0] = '\0';
    }
}

static void check_schools(struct portal_config *config, struct config_file *file)
{
    /* systemd names the unit's state directory, so the key `orders` need not be configured. */
    const char *state = secure_getenv("STATE_DIRECTORY");
    if (config->settings[0] == '\0' && state != NULL && state[0] == '/' && config->school != 0) {
        (void)snprintf(config->settings, sizeof config->settings, "%.*s/orders",
            (int)strcspn(state, ":"), state);
    }
    if (file->is_read && config_line(file, "portal", "school") == 0 &&
        config_line(file, "cluster", "orders") == 0) {
        config_fault(file, 0,
            "set school under [portal] for a portal of one school, or orders under [cluster] for a "
            "portal of all schools");
    }
    for (unsigned i = 0; i < config->school_key_count; i++) {
        const struct school_key *key = &config->school_keys[i];
        const char *first = portal_config_key_of(config, key->school);
        if (first != NULL && strcmp(first, key->path) != 0) {
            config_fault(file, config_line(file, "school N", "key"),
                "[school %" PRIu64 "] has two keys: remove one", key->school);
        }
    }
}

/* Checks [proxy]. Without bound_logins, a missing sign_out only warns: old files must start. */
static void check_proxy(const struct portal_config *config, struct config_file *file)
{
    static const char stays_in[] =
        "after signing out, the next person at that browser would be signed in as the one before: "
        "set sign_out to the address that ends the proxy's session";
    const int header = config_line(file, "proxy", "login_header");
    const int bound = config_line(file, "proxy", "bound_logins");
    const bool has_header = config->login_header[0] != '\0';
    const bool has_sign_out = config_line(file, "proxy", "sign_out") != 0;
    if (config->bound_logins && !has_header) {
        config_fault(file, bound, "bound_logins needs login_header: set it, or remove this line");
    } else if (config->bound_logins && !has_sign_out) {
        config_fault(file, bound, "%s", stays_in);
    } else if (has_header && config->school == 0 && !config->bound_logins) {
        config_fault(file, header,
            "each school has logins of its own, so this header would sign a person in at every "
            "school that has the same login: set bound_logins = yes, or remove login_header");
    } else if (has_header && !has_sign_out) {
        config_warn(file, header, "%s", stays_in);
    }
}

const char *portal_config_key_of(const struct portal_config *config, uint64_t school)
{
    for (unsigned i = 0; i < config->school_key_count; i++) {
        if (config->school_keys[i].school == school) {
            return config->school_keys[i].path;
        }
    }
    return config->school != 0 ? config->key : NULL;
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
    memcpy(config->configured, file->configured, sizeof config->configured);
    /* The report omits the values of lists. Add these, because a replacement machine needs them. */
    for (unsigned i = 0; i < config->sub_name_count; i++) {
        config_keys_add(config->configured, "portal", "sub_name", config->sub_names[i]);
    }
    check_schools(config, file);
    check_proxy(config, file);
    check_safety(config, file);
    sub_names_check(config, file);
    check_header(file, "address_header", config->address_header);
    check_header(file, "login_header", config->login_header);
}
