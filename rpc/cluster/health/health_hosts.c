/* Names nodes and portals by their hosts (machine_name.h), using the answers of all nodes. */
#include "base/hex.h"
#include "base/node_name.h"
#include "rpc/cluster/health/health_private.h"
#include "rpc/cluster/health/machine_name.h"
#include "rpc/cluster/signed_settings/settings_sign.h"

/* Returns the node's address, or "" if no node knows it. A node that is cut off may not know a new
 * member, and a node that is alone may not know its own address. */
static const char *address_of(const struct health_node *nodes, unsigned count, uint64_t node)
{
    const char *endpoint = "";
    for (unsigned i = 0; i < count; i++) {
        const node_status *status = nodes[i].status;
        const group_status *group =
            status != NULL && status->n_groups > 0 ? status->groups[0] : NULL;
        for (size_t k = 0; group != NULL && k < group->n_members; k++) {
            if (group->members[k]->node == node && group->members[k]->address[0] != '\0') {
                return group->members[k]->address;
            }
        }
        if (status != NULL && status->node == node && nodes[i].endpoint != NULL) {
            endpoint = nodes[i].endpoint;
        }
    }
    return endpoint;
}

static bool has_neighbour(const struct health_view *view, uint64_t node, const char *address)
{
    for (unsigned i = 0; i < view->count; i++) {
        const node_status *status = view->nodes[i].status;
        const size_t count =
            status != NULL && status->n_groups > 0 ? status->groups[0]->n_members : 0;
        for (size_t k = 0; k < count; k++) {
            const uint64_t other = status->groups[0]->members[k]->node;
            if (other != node &&
                machine_has_same_host(address, address_of(view->nodes, view->count, other))) {
                return true;
            }
        }
    }
    return false;
}

static struct detail name_at(const struct health_view *view, uint64_t node, const char *address)
{
    char id[NODE_NAME_SIZE], name[MACHINE_NAME_SIZE];
    return detail_plain(
        machine_name(address, node_name(node, id), has_neighbour(view, node, address), name));
}

struct detail health_host(const struct health_view *view, uint64_t node)
{
    return name_at(view, node, address_of(view->nodes, view->count, node));
}

/* Names a removed node by the host in its certificate, where an IPv6 address has no brackets. */
struct detail health_removed_host(
    const struct health_view *view, const Zhurnal__V1__CallerStatus *removed)
{
    char address[MACHINE_NAME_SIZE];
    uint64_t node = 0;
    (void)hex_parse_id(removed->principal->name, &node);
    (void)snprintf(
        address, sizeof address, strchr(removed->host, ':') != NULL ? "[%s]" : "%s", removed->host);
    return name_at(view, node, address);
}

struct detail health_node_host(const struct health_node *nodes, unsigned count, uint64_t node)
{
    return health_host(&(struct health_view){.nodes = nodes, .count = count}, node);
}

/* A portal that was paired on a node's machine is named "portal-ID" or "school-ID", with the node's
 * full id, and has that node's address. For another portal, use its machine's own DNS name
 * (sub_name), because the public name may lead to several machines. */
static const char *portal_address(const struct health_view *view, const char *name)
{
    const char *dash = strchr(name, '-');
    uint64_t id;
    const char *address = "";
    if (dash != NULL && strlen(dash + 1) == HEX_ID_SIZE - 1 && hex_parse_id(dash + 1, &id)) {
        address = address_of(view->nodes, view->count, id);
        address = address[0] != '\0'
            ? address
            : address_of(view->nodes, view->count, signed_settings_portal_node(id));
    }
    for (struct health_portal portal = {0};
         address[0] == '\0' && health_next_portal(view, &portal);) {
        address = strcmp(portal.name, name) == 0 ? portal.report->sub_name : "";
    }
    return address;
}

struct finding *health_silent_machine(
    struct health *health, const struct health_view *view, const char *portal)
{
    const char *address = portal_address(view, portal);
    for (struct finding *line = health->findings; line < health->findings + health->line_count;
         line++) {
        if ((line->key == FINDING_SILENT || line->key == FINDING_MACHINE_SILENT) &&
            strcmp(line->arguments[0].in[LANGUAGE_ENGLISH], address) == 0) {
            line->key = FINDING_MACHINE_SILENT;
            return line;
        }
    }
    return NULL;
}

struct detail health_portal_host(const struct health_view *view, const char *name)
{
    char shown[MACHINE_NAME_SIZE];
    const char *address = portal_address(view, name);
    bool is_shared = false;
    for (struct health_portal other = {0};
         address[0] != '\0' && health_next_portal(view, &other);) {
        is_shared = is_shared ||
            (strcmp(other.name, name) != 0 &&
                machine_has_same_host(address, portal_address(view, other.name)));
    }
    return detail_plain(machine_name(address, name, is_shared, shown));
}
