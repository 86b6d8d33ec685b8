/* The host name that users open in their browsers, and how many machines serve it. */
#include "base/config/config_keys.h"
#include "rpc/cluster/health/health_private.h"

#include <string.h>

enum { ADDRESS_SIZE = 100 };

/* Gets the host of the portal's address. False if unknown, or if the portal is for one school. */
static bool name_of(const struct health_portal *portal, char name[ADDRESS_SIZE])
{
    char address[ADDRESS_SIZE];
    const char *keys = portal->configured != NULL ? portal->configured->keys : "";
    if (config_keys_have(keys, "portal", "school") ||
        !config_keys_value(keys, "portal", "address", address, sizeof address)) {
        return false;
    }
    const char *scheme_end = strstr(address, "://");
    const char *host = scheme_end != NULL ? scheme_end + strlen("://") : address;
    const size_t size =
        strspn(host, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-._:");
    memcpy(name, host, size);
    name[size] = '\0';
    return size > 0;
}

static bool share_a_name(const struct health_view *view)
{
    char name[ADDRESS_SIZE];
    char others[ADDRESS_SIZE];
    for (struct health_portal portal = {0}; health_next_portal(view, &portal);) {
        for (struct health_portal other = portal;
             name_of(&portal, name) && health_next_portal(view, &other);) {
            if (strcmp(other.name, portal.name) != 0 && name_of(&other, others) &&
                strcmp(others, name) == 0) {
                return true;
            }
        }
    }
    return false;
}

/* Finds host names that only one portal serves. That is no risk if other portals share a name. */
void health_hint_one_portal(struct health_hint *hint, const struct health_view *view)
{
    char name[ADDRESS_SIZE];
    if (share_a_name(view)) {
        return;
    }
    for (struct health_portal portal = {0}; health_next_portal(view, &portal);) {
        if (name_of(&portal, name)) {
            hint_add(hint, FINDING_ONE_PORTAL, detail_plain(name));
        }
    }
}
