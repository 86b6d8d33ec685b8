#include "rpc/cluster/health/machine_name.h"

#include "base/node_name.h"

#include <strings.h>

/* An IPv6 address keeps its brackets. */
static const char *host_of(const char *address, char host[MACHINE_NAME_SIZE])
{
    const char *scheme_end = strstr(address, "://");
    const char *name = scheme_end != NULL ? scheme_end + strlen("://") : address;
    const size_t size = name[0] == '[' ? strcspn(name, "]") + 1 : strcspn(name, ":/");
    (void)snprintf(host, MACHINE_NAME_SIZE, "%.*s", (int)size, name);
    return host;
}

bool machine_has_same_host(const char *address, const char *other)
{
    char a[MACHINE_NAME_SIZE], b[MACHINE_NAME_SIZE];
    return strcasecmp(host_of(address, a), host_of(other, b)) == 0;
}

const char *machine_name(
    const char *address, const char *id, bool is_shared, char out[MACHINE_NAME_SIZE])
{
    const size_t size = strlen(host_of(address, out));
    if (size == 0 || strcmp(out, "127.0.0.1") == 0 || strcmp(out, "[::1]") == 0 ||
        strcasecmp(out, "localhost") == 0) {
        (void)snprintf(out, MACHINE_NAME_SIZE, "%s", id);
    } else if (is_shared) {
        (void)snprintf(out + size, MACHINE_NAME_SIZE - size, " (%s)", id);
    }
    return out;
}

const char *machine_name_of_node(
    const Zhurnal__V1__GroupStatus *group, uint64_t node, char out[MACHINE_NAME_SIZE])
{
    char id[NODE_NAME_SIZE];
    const size_t count = group != NULL ? group->n_members : 0;
    const char *address = "";
    unsigned on_host = 0;
    for (size_t i = 0; i < count; i++) {
        address = group->members[i]->node == node ? group->members[i]->address : address;
    }
    for (size_t i = 0; i < count; i++) {
        on_host += machine_has_same_host(address, group->members[i]->address);
    }
    return machine_name(address, node_name(node, id), on_host > 1, out);
}
