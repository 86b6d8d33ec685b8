#include "portal/common/sub_names.h"

#include "base/endpoint.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

static const char HTTPS[] = "https://", HTTP[] = "http://";

static const char *scheme_of(const char *address)
{
    return strncmp(address, HTTPS, strlen(HTTPS)) == 0 ? HTTPS : HTTP;
}

static const char *behind_scheme(const char *address)
{
    return address[0] != '\0' ? address + strlen(scheme_of(address)) : "";
}

const char *sub_names_main_host(const struct portal_config *config, char out[CONFIG_NAME_SIZE])
{
    const char *host = behind_scheme(config->address);
    (void)snprintf(out, CONFIG_NAME_SIZE, "%.*s", (int)strcspn(host, ":/"), host);
    for (char *at = out; *at != '\0'; at++) {
        *at = (char)tolower((unsigned char)*at);
    }
    return out;
}

enum name_kind sub_names_kind(const struct portal_config *config, const char *host)
{
    char name[CONFIG_NAME_SIZE];
    if (config->sub_name_count == 0 || host == NULL) {
        return NAME_OTHER;
    }
    const size_t size = strcspn(host, ":"), end = strlen(sub_names_main_host(config, name));
    if (size < end || strncasecmp(host + size - end, name, end) != 0) {
        return NAME_OTHER;
    }
    if (size == end) {
        return NAME_MAIN;
    }
    return host[size - end - 1] == '.' ? NAME_BELOW : NAME_OTHER;
}

/* Returns the length of a host with its port, without the default port, as browsers write it. */
static size_t length_in_origin(const char *address, const char *host)
{
    const char *usual = scheme_of(address) == HTTPS ? ":443" : ":80";
    const size_t name = strcspn(host, ":/"), all = strcspn(host, "/");
    return all - name == strlen(usual) && strncmp(host + name, usual, all - name) == 0 ? name : all;
}

bool sub_names_is_host(const char *address, const char *sub_name, const char *host)
{
    const char *name = sub_name[0] != '\0' ? sub_name : behind_scheme(address);
    const size_t size = length_in_origin(address, name);
    return length_in_origin(address, host) == size && strncasecmp(host, name, size) == 0;
}

bool sub_names_is_main_origin(const struct portal_config *config, const char *origin)
{
    const size_t size = strlen(scheme_of(config->address)) +
        length_in_origin(config->address, behind_scheme(config->address));
    return config->sub_name_count > 0 && origin != NULL && strlen(origin) == size &&
        strncasecmp(origin, config->address, size) == 0;
}

const char *sub_names_origins(const struct portal_config *config, char out[SUB_NAMES_ORIGINS_SIZE])
{
    size_t size = 0;
    out[0] = '\0';
    for (unsigned i = 0; i < config->sub_name_count; i++) {
        size += (size_t)snprintf(out + size, SUB_NAMES_ORIGINS_SIZE - size, "%s%s%s",
            i > 0 ? " " : "", scheme_of(config->address), config->sub_names[i]);
    }
    return out;
}

/* ---- the configuration ---- */

static bool is_well_formed(const char *name)
{
    char host[CONFIG_NAME_SIZE];
    int port = 0;
    return name[0] != '.' && strstr(name, "..") == NULL &&
        (strchr(name, ':') == NULL ||
            (endpoint_split(name, host, sizeof host, &port) && port != 0));
}

static bool is_listed(const struct portal_config *config, unsigned count, const char *name)
{
    for (unsigned i = 0; i < count; i++) {
        if (strcmp(config->sub_names[i], name) == 0) {
            return true;
        }
    }
    return false;
}

void sub_names_check(const struct portal_config *config, struct config_file *file)
{
    char host[CONFIG_NAME_SIZE];
    const int line = config_line(file, "portal", "sub_name");
    if (config->sub_name_count > 0 && config->address[0] == '\0') {
        config_fault(file, line,
            "sub_name needs the name that all machines serve: set address under [portal]");
        return;
    }
    for (unsigned i = 0; i < config->sub_name_count; i++) {
        const char *name = config->sub_names[i];
        if (!is_well_formed(name) || sub_names_kind(config, name) != NAME_BELOW) {
            config_fault(file, line,
                "sub_name %s is not a subdomain of the host in address, so browsers would not be "
                "signed in there: write one such as a.%s",
                name, sub_names_main_host(config, host));
        } else if (is_listed(config, i, name)) {
            config_fault(file, line, "sub_name %s is listed twice: remove one line", name);
        }
    }
    if (config->own_sub_name[0] != '\0' &&
        !is_listed(config, config->sub_name_count, config->own_sub_name)) {
        config_fault(file, config_line(file, "portal", "own_sub_name"),
            "own_sub_name %s is not among the lines sub_name: add it there", config->own_sub_name);
    }
}
