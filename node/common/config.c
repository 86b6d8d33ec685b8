#include "node/common/config.h"

#include "base/endpoint.h"
#include "base/hex.h"
#include "base/links.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <string.h>

/* ---- values ---- */

static bool parse_listen(const struct ini_line *line, void *field)
{
    struct config_listen listen = {.line = line->number};
    unsigned char address[sizeof(struct in6_addr)];
    bool is_valid = endpoint_split(line->value, listen.host, sizeof listen.host, &listen.port) &&
        (inet_pton(AF_INET, listen.host, address) == 1 ||
            inet_pton(AF_INET6, listen.host, address) == 1);
    if (is_valid) {
        *(struct config_listen *)field = listen;
    }
    return is_valid;
}

static bool parse_member(const struct ini_line *line, void *field)
{
    bool is_valid = founding_address_is_valid(line->value);
    if (is_valid) {
        (void)snprintf(field, FOUNDING_ADDRESS_SIZE, "%s", line->value);
    }
    return is_valid;
}

static bool parse_node(const struct ini_line *line, void *field)
{
    return hex_parse_id(line->value, field);
}

static bool parse_links(const struct ini_line *line, void *field)
{
    return links_parse(line->value, field);
}

static bool parse_level(const struct ini_line *line, void *field)
{
    return logline_parse_level(line->value, field);
}

static bool parse_refused(const struct ini_line *line, void *field)
{
    enum { KIND_SIZE = 16 };
    struct config_refused *refused = field;
    char kind[KIND_SIZE] = "";
    size_t size = strcspn(line->value, " \t");
    const char *name = line->value + size + strspn(line->value + size, " \t");
    if (size < sizeof kind) {
        memcpy(kind, line->value, size);
    }
    (void)snprintf(refused->name, sizeof refused->name, "%s", name);
    return identity_kind_parse(kind, &refused->kind) && refused->kind != IDENTITY_NODE &&
        identity_name_is_valid(name);
}

static bool parse_peer(const struct ini_line *line, void *field)
{
    struct config_peer *peer = field;
    peer->line = line->number;
    return hex_parse_id(line->name, &peer->node) && parse_member(line, peer->address);
}

static bool parse_recipient(const struct ini_line *line, void *field)
{
    struct config_backup *backup = field;
    backup->sealed = hex_decode(line->value, backup->recipient, sizeof backup->recipient);
    return backup->sealed;
}

/* ---- the keys ---- */

#define FIELD(field)       CONFIG_FIELD(struct node_config, field)
#define LIST(array, count) CONFIG_LIST(struct node_config, array, count)

enum { MIB = 1 << 20, GIB = 1 << 30 };

const struct config_key node_config_keys[] = {
    /* The key `data` is not required in the file, because --data may give it. */
    {"node", "data", CONFIG_PATH, FIELD(data)},
    {"node", "listen", CONFIG_PARSED, LIST(listen, listen_count), .parse = parse_listen,
        .needs = "an IP address and a port, such as 0.0.0.0:7400 or [::]:7400"},
    {"node", "join", CONFIG_PARSED, LIST(join, join_count), .parse = parse_member,
        .needs = "the address of a member, such as school1.example:7400"},
    {"node", "log", CONFIG_PARSED, FIELD(level), .otherwise = "info", .parse = parse_level,
        .needs = "debug, info, warn or error"},
    {"node", "prefer", CONFIG_PARSED, FIELD(prefer), .parse = parse_node,
        .needs = "the id of a node, as zhurnalctl status shows it, such as a2"},
    {"node", "prefer_after", CONFIG_DURATION, FIELD(prefer_after_ms), .low = 1,
        .otherwise = "10 min"},
    {"node", "links", CONFIG_PARSED, FIELD(slow_links), .otherwise = "fast", .parse = parse_links,
        .needs = "fast or slow"},

    {"tls", "authority", CONFIG_PATH, FIELD(authority)},
    {"tls", "certificate", CONFIG_PATH, FIELD(certificate)},
    {"tls", "key", CONFIG_PATH, FIELD(key)},
    {"tls", "refuse", CONFIG_PARSED, LIST(refused, refused_count), .parse = parse_refused,
        .needs = "the kind and the name of a caller, such as operator duty"},

    {"metrics", "listen", CONFIG_PARSED, FIELD(metrics), .parse = parse_listen,
        .needs = "an IP address and a port, such as 127.0.0.1:7401"},

    {"limits", "connections", CONFIG_NUMBER, FIELD(connections_max), .low = 1, .high = 60000,
        .otherwise = "1024"},
    {"limits", "log_gib", CONFIG_NUMBER, FIELD(log_map), .low = 1, .high = 4096, .unit = GIB,
        .otherwise = "256"},
    {"limits", "views_gib", CONFIG_NUMBER, FIELD(views_map), .low = 1, .high = 4096, .unit = GIB,
        .otherwise = "64"},
    /* The default is enough for ten years of 40 schools. */
    {"limits", "reports_gib", CONFIG_NUMBER, FIELD(reports_disk), .low = 1, .high = 4096,
        .unit = GIB, .otherwise = "20"},
    /* During a copy at full speed, writes would wait too long. */
    {"limits", "copy_mib", CONFIG_NUMBER, FIELD(copy_rate), .low = 1, .high = 10000, .unit = MIB,
        .otherwise = "16"},

    {"files", "quota_mib", CONFIG_NUMBER, FIELD(file_quota), .low = 1, .high = 10000000,
        .unit = MIB, .otherwise = "5120"},

    {"backup", "directory", CONFIG_PATH, FIELD(backup.directory)},
    {"backup", "every", CONFIG_DURATION, FIELD(backup.every_ms), .low = 1, .otherwise = "24 h"},
    {"backup", "full_every", CONFIG_DURATION, FIELD(backup.full_every_ms), .otherwise = "0"},
    {"backup", "keep", CONFIG_NUMBER, FIELD(backup.keep), .low = 1, .high = 1000, .otherwise = "7"},
    {"backup", "recipient", CONFIG_PARSED, FIELD(backup), .parse = parse_recipient,
        .needs = "the public key that zhurnalctl backup key FILE makes and prints"},

    {"peers", NULL, CONFIG_PARSED, LIST(peers, peer_count), .parse = parse_peer,
        .needs = "the id of a node and its address, such as a2 = school2.example:7400"},
    {0},
};

void config_init(struct node_config *config)
{
    *config = (struct node_config){0};
    config_set_defaults(node_config_keys, config);
}

int node_config_add(
    struct node_config *config, const char *name, const char *value, struct error *err)
{
    const struct ini_line line = {.section = "node", .name = name, .value = value};
    return config_set(node_config_keys, &line, config, err);
}

/* Merges the lines of one peer: the file's parser does not know that a2 and 00a2 are one id. */
static void merge_peers(struct node_config *config, struct config_file *file)
{
    unsigned kept = 0;
    for (unsigned i = 0; i < config->peer_count; i++) {
        unsigned same = 0;
        while (same < kept && config->peers[same].node != config->peers[i].node) {
            same++;
        }
        if (same < kept) {
            config_warn(file, config->peers[i].line,
                "a node has one address, and this line replaces that of line %d",
                config->peers[same].line);
        }
        config->peers[same] = config->peers[i];
        kept += same == kept;
    }
    config->peer_count = kept;
}

/* Only a warning: configurations that were copied from an older example must keep working. */
static void warn_of_example_key(const struct config_backup *backup, struct config_file *file)
{
    if (backup_cipher_is_example(backup->recipient)) {
        config_warn(file, config_line(file, "backup", "recipient"),
            "nobody has the private key of this example, so nobody can restore these backups. "
            "Make a key by zhurnalctl backup key FILE, write the line that it prints here, "
            "restart the node and save a new backup");
    }
}

void node_config_read(struct node_config *config, struct config_file *file)
{
    config->from_file = true;
    config->path = file->path;
    config_file_read(file, node_config_keys, config);
    memcpy(config->configured, file->configured, sizeof config->configured);
    merge_peers(config, file);
    warn_of_example_key(&config->backup, file);
}

bool config_refuses(const struct node_config *config, const struct identity *identity)
{
    for (unsigned i = 0; i < config->refused_count; i++) {
        if (config->refused[i].kind == identity->kind &&
            strcmp(config->refused[i].name, identity->name) == 0) {
            return true;
        }
    }
    return false;
}

/* ---- defaults ---- */

static int default_path(const struct node_config *config, char path[DIRECTORY_PATH_SIZE],
    const char *name, struct error *err)
{
    if (path[0] == 0 && directory_join(path, config->data, name) != STATUS_OK) {
        return error_set(err, STATUS_INVALID, "the path of the data directory is too long");
    }
    return STATUS_OK;
}

int config_complete(struct node_config *config, struct error *err)
{
    if (config->data[0] == 0) {
        return error_set(err, STATUS_INVALID,
            "the data directory is missing: set data under [node], or give --data DIR");
    }
    int status = default_path(config, config->authority, "tls/ca.pem", err);
    if (status == STATUS_OK) {
        status = default_path(config, config->certificate, "tls/node.pem", err);
    }
    if (status == STATUS_OK) {
        status = default_path(config, config->key, "tls/node.key", err);
    }
    if (config->listen_count == 0) {
        config->listen[config->listen_count++] =
            (struct config_listen){.host = "127.0.0.1", .port = CONFIG_DEFAULT_PORT};
    }
    return status;
}
