#include "cli/watch/own_node.h"

#include "base/config/ini.h"
#include "base/endpoint.h"
#include "rpc/cluster/signed_settings/settings_file.h"

#include <errno.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

/* The needed keys of a node's configuration, with the defaults of node/common/config.c. */
static struct {
    char authority[CLI_PATH_SIZE], certificate[CLI_PATH_SIZE], key[CLI_PATH_SIZE];
    char settings[CLI_PATH_SIZE], data[CLI_PATH_SIZE];
    char endpoint[ENDPOINT_SIZE];
} own;

static void set_path(
    char path[CLI_PATH_SIZE], const char *given, const char *data, const char *file)
{
    if (given != NULL) {
        (void)snprintf(path, CLI_PATH_SIZE, "%s", given);
    } else {
        (void)snprintf(path, CLI_PATH_SIZE, "%s/%s", data, file);
    }
}

static void set_endpoint(const char *listen)
{
    char host[ENDPOINT_SIZE];
    int port;
    if (listen == NULL || !endpoint_split(listen, host, sizeof host, &port)) {
        (void)snprintf(own.endpoint, sizeof own.endpoint, "127.0.0.1:7400");
    } else if (strcmp(host, "0.0.0.0") == 0) {
        (void)snprintf(own.endpoint, sizeof own.endpoint, "127.0.0.1:%d", port);
    } else if (strcmp(host, "::") == 0) {
        (void)snprintf(own.endpoint, sizeof own.endpoint, "[::1]:%d", port);
    } else {
        (void)snprintf(own.endpoint, sizeof own.endpoint, "%s", listen);
    }
}

static int load(const char *config, struct error *err)
{
    struct ini ini;
    int status = ini_load(&ini, config, err);
    const char *data = status == STATUS_OK ? ini_value(&ini, "node", "data", NULL) : NULL;
    if (data != NULL) {
        set_path(own.authority, ini_value(&ini, "tls", "authority", NULL), data, "tls/ca.pem");
        set_path(
            own.certificate, ini_value(&ini, "tls", "certificate", NULL), data, "tls/node.pem");
        set_path(own.key, ini_value(&ini, "tls", "key", NULL), data, "tls/node.key");
        (void)snprintf(own.data, sizeof own.data, "%s", data);
        set_path(own.settings, NULL, data, SIGNED_SETTINGS_FILE);
        set_endpoint(ini_value(&ini, "node", "listen", NULL));
    } else if (status == STATUS_OK) {
        status = error_set(err, STATUS_INVALID, "it does not set data under [node]");
    }
    ini_close(&ini);
    return status;
}

bool own_node_read(struct context *context, const char *config)
{
    struct error err;
    if (load(config, &err) != STATUS_OK) {
        say("%s is not the configuration of a node: %s", config, err.text);
        return false;
    }
    if (access(own.key, R_OK) != 0 && errno == EACCES) {
        say("the node's key %s cannot be read: run this as root or as the node's user, or call as "
            "an operator by --tls DIR",
            own.key);
        return false;
    }
    context->ca = own.authority;
    context->cert = own.certificate;
    context->key = own.key;
    context->settings = own.settings;
    if (context->endpoint_count == 0) {
        memcpy(context->endpoints[context->endpoint_count++], own.endpoint, sizeof own.endpoint);
    }
    return true;
}

bool own_node_read_if_of(struct context *context, const char *config, const char *data)
{
    struct error err;
    struct stat named, configured;
    return load(config, &err) == STATUS_OK && stat(data, &named) == 0 &&
        stat(own.data, &configured) == 0 && named.st_dev == configured.st_dev &&
        named.st_ino == configured.st_ino && access(own.key, R_OK) == 0 &&
        own_node_read(context, config);
}

/* Checks for the key file, because the package installs an example configuration everywhere. */
bool own_node_is_meant(const struct context *context)
{
    struct error err;
    return context->tls == NULL && context->cert == NULL && context->key == NULL &&
        load(OWN_NODE_CONFIG, &err) == STATUS_OK && (access(own.key, F_OK) == 0 || errno == EACCES);
}
