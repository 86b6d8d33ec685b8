#include "node/common/config.h"

#include "proto/base/duration.h"
#include "proto/base/endpoint.h"
#include "proto/base/hex.h"

#include <ini.h>

#include <arpa/inet.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const int64_t DAY_MS = INT64_C(24) * 3600 * 1000;

void config_init(struct node_config *config)
{
    *config = (struct node_config){.level = LOGLINE_INFO,
        .copy_rate = CONFIG_COPY_RATE,
        .backup = {.every_ms = DAY_MS, .keep = CONFIG_BACKUPS_KEPT}};
}

/* ---- values ---- */

static bool parse_number(
    const char *text, unsigned long least, unsigned long most, unsigned long *number)
{
    enum { DIGITS_MAX = 9 };
    size_t digits = strspn(text, "0123456789");
    if (digits == 0 || digits > DIGITS_MAX || text[digits] != 0) {
        return false;
    }
    *number = strtoul(text, NULL, 10);
    return *number >= least && *number <= most;
}

static bool is_address(const char *host)
{
    unsigned char address[sizeof(struct in6_addr)];
    return inet_pton(AF_INET, host, address) == 1 || inet_pton(AF_INET6, host, address) == 1;
}

static bool parse_listen(const char *text, struct config_listen *listen)
{
    return endpoint_split(text, listen->host, sizeof listen->host, &listen->port) &&
        is_address(listen->host);
}

int config_add_listen(struct node_config *config, const char *text, struct error *err)
{
    struct config_listen listen;
    if (!parse_listen(text, &listen)) {
        return error_set(err, STATUS_INVALID,
            "listen needs an address and a port, such as 0.0.0.0:%d or [::]:%d, not '%.100s'",
            CONFIG_DEFAULT_PORT, CONFIG_DEFAULT_PORT, text);
    }
    if (config->listen_count == CONFIG_LISTEN_MAX) {
        return error_set(
            err, STATUS_FULL, "at most %d addresses to listen on", (int)CONFIG_LISTEN_MAX);
    }
    config->listen[config->listen_count++] = listen;
    return STATUS_OK;
}

int config_add_join(struct node_config *config, const char *text, struct error *err)
{
    if (!founding_address_is_valid(text)) {
        return error_set(err, STATUS_INVALID,
            "join needs the address of a member, such as school1.example:%d, not '%.100s'",
            CONFIG_DEFAULT_PORT, text);
    }
    if (config->join_count == CONFIG_JOIN_MAX) {
        return error_set(err, STATUS_FULL, "at most %d members to join by", (int)CONFIG_JOIN_MAX);
    }
    (void)snprintf(config->join[config->join_count++], FOUNDING_ADDRESS_SIZE, "%s", text);
    return STATUS_OK;
}

/* ---- the file ---- */

struct reading {
    FILE *file;
    const char *path;
    struct node_config *config;
    struct error *err;
    int line;
};

static void skip_line(FILE *file)
{
    int c;
    do {
        c = getc(file);
    } while (c != '\n' && c != EOF);
}

/* Counts the lines, because libinih does not. It also cuts lines that are too long: old versions of
 * libinih take the rest for a new line, and new ones skip it. */
static char *read_line(char *out, int size, void *arg)
{
    struct reading *reading = arg;
    char *line = fgets(out, size, reading->file);
    reading->line += line != NULL;
    if (line == NULL || strchr(line, '\n') != NULL || feof(reading->file)) {
        return line;
    }
    char first = line[strspn(line, " \t")];
    if (first != '#' && first != ';') {
        error_set(reading->err, STATUS_INVALID, "%s:%d: the line is longer than %d bytes",
            reading->path, reading->line, size - 2);
        return NULL;
    }
    skip_line(reading->file);
    line[strlen(line) - 1] = '\n';
    return line;
}

/* Keeps the first error. Returns 0, which means failure to libinih. */
static int refuse(struct reading *reading, const char *why, const char *what)
{
    if (reading->err->status == STATUS_OK) {
        error_set(reading->err, STATUS_INVALID, "%s:%d: %s '%.80s'", reading->path, reading->line,
            why, what);
    }
    return 0;
}

static int set_path(struct reading *reading, char path[DIRECTORY_PATH_SIZE], const char *value)
{
    if (path[0] != 0 || value[0] == 0) {
        return refuse(reading, "this setting needs one path and may stand only once, not", value);
    }
    (void)snprintf(path, DIRECTORY_PATH_SIZE, "%s", value);
    return 1;
}

static int set_count(
    struct reading *reading, const char *value, unsigned long most, unsigned long *number)
{
    if (!parse_number(value, 1, most, number)) {
        char why[64];
        snprintf(why, sizeof why, "this setting needs a number from 1 to %lu, not", most);
        return refuse(reading, why, value);
    }
    return 1;
}

static int on_node(struct reading *reading, const char *name, const char *value)
{
    struct node_config *config = reading->config;
    struct error why = {0};
    if (strcmp(name, "data") == 0) {
        return set_path(reading, config->data, value);
    }
    if (strcmp(name, "listen") == 0) {
        return config_add_listen(config, value, &why) == STATUS_OK
            ? 1
            : refuse(reading, why.text, value);
    }
    if (strcmp(name, "join") == 0) {
        return config_add_join(config, value, &why) == STATUS_OK ? 1
                                                                 : refuse(reading, why.text, value);
    }
    if (strcmp(name, "log") == 0) {
        return logline_parse_level(value, &config->level)
            ? 1
            : refuse(reading, "log must be debug, info, warn or error, not", value);
    }
    return refuse(reading, "[node] may contain data, listen, log and join, but not", name);
}

/* Takes a caller as its certificate names it: "operator duty". */
static int add_refused(struct reading *reading, const char *value)
{
    enum { KIND_SIZE = 16 };
    struct node_config *config = reading->config;
    struct config_refused refused = {0};
    char kind[KIND_SIZE] = "";
    size_t size = strcspn(value, " ");
    const char *name = value + size + strspn(value + size, " ");
    if (size < sizeof kind) {
        memcpy(kind, value, size);
    }
    if (!identity_kind_parse(kind, &refused.kind) || refused.kind == IDENTITY_NODE ||
        !identity_name_is_valid(name)) {
        return refuse(reading,
            "refuse needs the kind and the name of a caller, such as operator duty, not", value);
    }
    if (config->refused_count == CONFIG_REFUSED_MAX) {
        return refuse(reading, "there is no room to refuse one more caller:", value);
    }
    (void)snprintf(refused.name, sizeof refused.name, "%s", name);
    config->refused[config->refused_count++] = refused;
    return 1;
}

static int on_tls(struct reading *reading, const char *name, const char *value)
{
    struct node_config *config = reading->config;
    if (strcmp(name, "authority") == 0) {
        return set_path(reading, config->authority, value);
    }
    if (strcmp(name, "certificate") == 0) {
        return set_path(reading, config->certificate, value);
    }
    if (strcmp(name, "key") == 0) {
        return set_path(reading, config->key, value);
    }
    if (strcmp(name, "refuse") == 0) {
        return add_refused(reading, value);
    }
    return refuse(
        reading, "[tls] may contain authority, certificate, key and refuse, but not", name);
}

static int on_limits(struct reading *reading, const char *name, const char *value)
{
    enum { CONNECTIONS_MAX = 60000, GIB_MAX = 4096, GIB_SHIFT = 30 };
    enum { MIB_MAX = 10000, MIB_SHIFT = 20 };
    struct node_config *config = reading->config;
    unsigned long number = 0;
    if (strcmp(name, "connections") == 0) {
        int taken = set_count(reading, value, CONNECTIONS_MAX, &number);
        config->connections_max = (unsigned)number;
        return taken;
    }
    if (strcmp(name, "log_gib") == 0) {
        int taken = set_count(reading, value, GIB_MAX, &number);
        config->log_map = number << GIB_SHIFT;
        return taken;
    }
    if (strcmp(name, "views_gib") == 0) {
        int taken = set_count(reading, value, GIB_MAX, &number);
        config->views_map = number << GIB_SHIFT;
        return taken;
    }
    if (strcmp(name, "copy_mib") == 0) {
        int taken = set_count(reading, value, MIB_MAX, &number);
        config->copy_rate = number << MIB_SHIFT;
        return taken;
    }
    return refuse(reading,
        "[limits] may contain connections, log_gib, views_gib and copy_mib, but not", name);
}

static int on_peers(struct reading *reading, const char *name, const char *value)
{
    struct node_config *config = reading->config;
    uint64_t node;
    if (!hex_parse_id(name, &node)) {
        return refuse(reading, "[peers] names nodes by their ids, such as a2, not", name);
    }
    if (!founding_address_is_valid(value)) {
        return refuse(reading, "a node's address is host:port, not", value);
    }
    for (unsigned i = 0; i < config->peer_count; i++) {
        if (config->peers[i].node == node) {
            return refuse(reading, "this node has an address already:", name);
        }
    }
    if (config->peer_count == CONFIG_PEERS_MAX) {
        return refuse(reading, "there is no room for one more node:", name);
    }
    struct config_peer *peer = &config->peers[config->peer_count++];
    peer->node = node;
    (void)snprintf(peer->address, sizeof peer->address, "%s", value);
    return 1;
}

static int on_metrics(struct reading *reading, const char *name, const char *value)
{
    struct config_listen *listen = &reading->config->metrics;
    if (strcmp(name, "listen") != 0) {
        return refuse(reading, "[metrics] may contain listen, but not", name);
    }
    return listen->host[0] == 0 && parse_listen(value, listen)
        ? 1
        : refuse(reading, "metrics need one address and port, such as 127.0.0.1:7401, not", value);
}

static int on_backup(struct reading *reading, const char *name, const char *value)
{
    enum { KEEP_MAX = 1000 };
    struct config_backup *backup = &reading->config->backup;
    unsigned long number = 0;
    if (strcmp(name, "directory") == 0) {
        return set_path(reading, backup->directory, value);
    }
    if (strcmp(name, "every") == 0) {
        return duration_parse(value, &backup->every_ms)
            ? 1
            : refuse(reading, "every needs a time such as 24 h, 30 min or 7 d, not", value);
    }
    if (strcmp(name, "keep") == 0) {
        int taken = set_count(reading, value, KEEP_MAX, &number);
        backup->keep = (unsigned)number;
        return taken;
    }
    if (strcmp(name, "recipient") == 0) {
        backup->sealed = hex_decode(value, backup->recipient, BACKUP_CIPHER_KEY_SIZE);
        return backup->sealed
            ? 1
            : refuse(
                  reading, "recipient is the line that zhurnalctl backup key prints, not", value);
    }
    return refuse(
        reading, "[backup] may contain directory, every, keep and recipient, but not", name);
}

static int on_line(void *arg, const char *section, const char *name, const char *value)
{
    struct reading *reading = arg;
    if (strcmp(section, "node") == 0) {
        return on_node(reading, name, value);
    }
    if (strcmp(section, "tls") == 0) {
        return on_tls(reading, name, value);
    }
    if (strcmp(section, "limits") == 0) {
        return on_limits(reading, name, value);
    }
    if (strcmp(section, "peers") == 0) {
        return on_peers(reading, name, value);
    }
    if (strcmp(section, "metrics") == 0) {
        return on_metrics(reading, name, value);
    }
    if (strcmp(section, "backup") == 0) {
        return on_backup(reading, name, value);
    }
    return refuse(reading,
        "the only sections are [node], [tls], [limits], [peers], [metrics] and [backup], not",
        section);
}

int node_config_read(struct node_config *config, const char *path, struct error *err)
{
    struct error why = {0};
    struct reading reading = {.path = path, .config = config, .err = &why};
    reading.file = fopen(path, "re");
    if (reading.file == NULL) {
        int status = errno == ENOENT ? STATUS_NOT_FOUND : STATUS_INVALID;
        return error_set(
            err, status, "cannot open the configuration %s: %s", path, strerrordesc_np(errno));
    }
    int line = ini_parse_stream(read_line, &reading, on_line, &reading);
    bool unreadable = ferror(reading.file) != 0;
    (void)fclose(reading.file);
    config->from_file = true;
    if (unreadable) {
        error_set(&why, STATUS_IO, "cannot read the configuration %s", path);
    } else if (line != 0 && why.status == STATUS_OK) {
        error_set(&why, STATUS_INVALID,
            "%s:%d: this line is neither a [section] nor a name = value", path, line);
    }
    return why.status == STATUS_OK ? STATUS_OK : error_set(err, why.status, "%s", why.text);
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

/* ---- what nobody said ---- */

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
