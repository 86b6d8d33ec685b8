/* zhurnald --check: examines the files that the configuration names. It takes no lock, writes
 * nothing and opens no port, so the node may be running. */
#include "node/daemon/daemon_private.h"
#include "rpc/cluster/signed_settings/settings_file.h"

#include <arpa/inet.h>
#include <errno.h>
#include <string.h>
#include <unistd.h>

/* Returns true if the directory says to which node it belongs. */
static bool check_data(
    const struct node_config *config, struct config_file *file, struct state_identity *own)
{
    struct error err;
    char path[DIRECTORY_PATH_SIZE];
    int line = config_line(file, "node", "data");
    if (access(config->data, F_OK) == 0 || errno != ENOENT || config->join_count > 0) {
        unsigned faults = file->faults;
        config_check_directory(file, line, config->data);
        if (file->faults > faults) {
            return false;
        }
    }
    if (store_check_owner(config->data, &err) != STATUS_OK) {
        config_warn(file, line, "%s", err.text); /* The service may run as another user. */
    }
    if (!founding_stands(config->data)) {
        if (config->join_count == 0) {
            (void)store_refuse_empty(config->data, &err);
            config_fault(file, line, "%s", err.text);
        }
        return false;
    }
    int status = directory_join(path, config->data, "state");
    status = status == STATUS_OK ? state_identify(path, own) : status;
    if (status != STATUS_OK) { /* Only a warning: other members can give the data back. */
        config_warn(file, line, "cannot read %s/state: %s. The next start says what to do",
            config->data, status_text(status));
    }
    return status == STATUS_OK;
}

/* Checks the files of [tls]. `own` is the node whose data the directory holds, or NULL. */
static void check_tls(
    const struct node_config *config, struct config_file *file, const struct state_identity *own)
{
    const struct {
        const char *name, *path;
    } files[] = {
        {"authority", config->authority},
        {"certificate", config->certificate},
        {"key", config->key},
    };
    struct error err;
    bool can_load = true;
    for (size_t i = 0; i < sizeof files / sizeof *files; i++) {
        /* A path is empty only after a fault in its line or in `data`. */
        can_load &= files[i].path[0] != '\0' &&
            config_check_readable(file, config_line(file, "tls", files[i].name), files[i].path);
    }
    if (daemon_check_key(config->key, &err) != STATUS_OK) {
        config_fault(file, config_line(file, "tls", "key"), "%s", err.text);
    }
    if (!can_load) {
        return;
    }
    struct daemon_certificates certificates = {0};
    int line = config_line(file, "tls", "certificate");
    struct signed_settings *settings = NULL;
    char path[DIRECTORY_PATH_SIZE];
    /* The signed settings may have a renewed certificate. A bad CA file is reported below. */
    if (signed_settings_create_for(&settings, config->authority, NULL) == STATUS_OK &&
        directory_join(path, config->data, SIGNED_SETTINGS_FILE) == STATUS_OK) {
        (void)signed_settings_load(settings, path, NULL, NULL);
    }
    if (daemon_read_certificates(config, own, settings, &certificates, &err) != STATUS_OK) {
        bool is_key = strstr(err.text, TLS_WRONG_KEY) != NULL;
        config_fault(file, is_key ? config_line(file, "tls", "key") : line, "%s", err.text);
    } else {
        config_check_expiry(
            file, line, config->certificate, certificates.choice.of_certificate.not_after_s);
    }
    signed_settings_destroy(settings);
    daemon_free_certificates(&certificates);
}

/* A node works without this key, so a bad file is only a warning. A missing file is not reported,
 * because the nodes of an earlier release have none. */
static void check_log_key(
    const struct node_config *config, struct config_file *file, const struct state_identity *own)
{
    struct signing signing = {0};
    if (signing_read(&signing, config, own->cluster) != STATUS_NOT_FOUND && !signing.has_key) {
        config_warn(file, config_line(file, "tls", "key"), "%s", signing.failure.text);
    }
    log_key_wipe(&signing.key);
}

/* Whether a socket that listens on `wide` also occupies `host`. One on :: occupies IPv4 too. */
static bool covers(const char *wide, const char *host)
{
    struct in6_addr a;
    struct in6_addr b;
    bool is_host_v6 = inet_pton(AF_INET6, host, &b) == 1;
    if (inet_pton(AF_INET6, wide, &a) == 1) {
        return memcmp(&a, &in6addr_any, sizeof a) == 0 ||
            (is_host_v6 && memcmp(&a, &b, sizeof a) == 0);
    }
    return !is_host_v6 && (strcmp(wide, "0.0.0.0") == 0 || strcmp(wide, host) == 0);
}

/* The node may listen on both 0.0.0.0 and :: with the same port: see rpc_server_listen(). */
static bool are_both_wildcards(const char *a, const char *b)
{
    bool is_a_v4 = strcmp(a, "0.0.0.0") == 0;
    return is_a_v4 != (strcmp(b, "0.0.0.0") == 0) && covers(is_a_v4 ? b : a, "0.0.0.0");
}

/* Compares `own` with the first `count` addresses of the node. */
static void check_listen(const struct node_config *config, struct config_file *file,
    const struct config_listen *own, unsigned count)
{
    for (unsigned i = 0; i < count && own->port != 0; i++) {
        const struct config_listen *other = &config->listen[i];
        if (other->port != own->port ||
            (own != &config->metrics && are_both_wildcards(own->host, other->host)) ||
            !(covers(other->host, own->host) || covers(own->host, other->host))) {
            continue;
        }
        if (other->line > 0) {
            config_fault(file, own->line,
                "line %d uses port %d of %s already: choose another port, or remove a line",
                other->line, other->port, other->host);
        } else {
            config_fault(file, own->line,
                "the node listens on port %d of %s already: choose another port", other->port,
                other->host);
        }
        return;
    }
}

void daemon_check(const struct node_config *config, struct config_file *file)
{
    struct state_identity own;
    tls_library_init();
    bool is_known = config->data[0] != '\0' && check_data(config, file, &own);
    unsigned faults = file->faults;
    check_tls(config, file, is_known ? &own : NULL);
    /* If the certificate is wrong, log.key is wrong too, and needs no message of its own. */
    if (is_known && file->faults == faults) {
        check_log_key(config, file, &own);
    }
    for (unsigned i = 0; i < config->listen_count; i++) {
        check_listen(config, file, &config->listen[i], i);
    }
    check_listen(config, file, &config->metrics, config->listen_count);
    if (config->backup.directory[0] != '\0') {
        config_check_directory(
            file, config_line(file, "backup", "directory"), config->backup.directory);
    }
}
