#include "cli/setup/former_members.h"

#include "base/endpoint.h"
#include "base/node_name.h"
#include "cli/setup/member.h"

#include <assert.h>
#include <stdio.h>
#include <strings.h>

#define UNKNOWN_ADDRESS "an unknown address"

/* How a name fits a node. */
enum fit { FITS_NOT, FITS_WITHOUT_PORT, FITS };

static void add(struct former_members *set, uint64_t node)
{
    for (size_t i = 0; i < set->count; i++) {
        if (set->nodes[i] == node) {
            return;
        }
    }
    assert(set->count < sizeof set->nodes / sizeof *set->nodes);
    set->nodes[set->count++] = node;
}

/* 0: the order is no certificate of a node. */
static uint64_t node_of(const struct order *order)
{
    const struct identity *identity = &order->certificate.identity;
    return order->kind == ORDER_CERTIFICATE && identity->kind == IDENTITY_NODE ? identity->node : 0;
}

bool former_search_pairs(const struct former_search *search, uint64_t node)
{
    for (size_t i = 0; i < search->count; i++) {
        const struct newcomer *machine = &search->machines[i];
        if ((machine->record != NULL && machine->record->node == node) ||
            (machine->offer != NULL && machine->offer->node == node)) {
            return true;
        }
    }
    return false;
}

static bool is_former(const struct former_search *search, uint64_t node)
{
    const struct district_directory *district = search->district;
    return node != 0 && !former_search_pairs(search, node) &&
        (!district->is_connected || leader_member(&district->cluster, node) == NULL);
}

bool former_member_is_trusted(const struct district_directory *district, uint64_t node)
{
    char id[HEX_ID_SIZE];
    const struct orders *orders = district->orders.orders;
    return orders_certify(orders, IDENTITY_NODE, hex_id(node, id)) &&
        orders_revocation(orders, IDENTITY_NODE, id) == NULL;
}

bool former_portal_is_stranger(const struct district_directory *district, const char *name)
{
    const Zhurnal__V1__StatusResponse *status = district->cluster.status;
    const uint64_t node = orders_node_of_portal(name);
    if (status == NULL || node == 0) {
        return false;
    }
    for (size_t i = 0; i < status->n_callers; i++) {
        const Zhurnal__V1__Principal *caller = status->callers[i]->principal;
        if (caller != NULL && strcmp(caller->name, name) == 0) {
            return false;
        }
    }
    return former_member_is_trusted(district, node) &&
        leader_member(&district->cluster, node) == NULL;
}

/* Those of the former authority come second. NULL: there are no more. */
static const struct order *order_at(const struct former_search *search, size_t i)
{
    const struct orders *own = search->district->orders.orders, *former = search->former_orders;
    const size_t count = own != NULL ? orders_count(own) : 0;
    if (i < count) {
        return orders_at(own, i);
    }
    return former != NULL && i - count < orders_count(former) ? orders_at(former, i - count) : NULL;
}

/* Before a new authority reaches the cluster, only the former one knows the members. */
static bool is_trusted(const struct former_search *search, const struct order *order)
{
    return former_member_is_trusted(search->district, node_of(order)) ||
        (search->former_orders != NULL && !search->district->is_connected &&
            !orders_revoked(search->former_orders, &order->certificate.identity) &&
            !orders_revoked(search->district->orders.orders, &order->certificate.identity));
}

void former_members_trusted(const struct former_search *search, struct former_members *found)
{
    const struct order *order;
    for (size_t i = 0; (order = order_at(search, i)) != NULL; i++) {
        if (is_former(search, node_of(order)) && is_trusted(search, order)) {
            add(found, node_of(order));
        }
    }
}

bool former_member_had_portal(const struct orders *orders, uint64_t node)
{
    for (size_t i = 0; i < orders_count(orders); i++) {
        const struct identity *identity = &orders_at(orders, i)->certificate.identity;
        if (identity->kind == IDENTITY_FRONTEND && orders_node_of_portal(identity->name) == node) {
            return true;
        }
    }
    return false;
}

/* ---- names ---- */

static bool is_noted_at(const struct inventory *inventory, uint64_t node, const char *name)
{
    for (size_t i = 0; i < inventory->machine_count; i++) {
        const struct paired_machine *machine = &inventory->machines[i];
        if (machine_node(machine) == node && member_is_at(machine->address, name)) {
            return true;
        }
    }
    return false;
}

bool former_member_is_certified_at(const struct order *order, const char *host)
{
    char named[ENDPOINT_SIZE];
    for (unsigned i = 0; certificate_host(order_der(order), i, named, sizeof named); i++) {
        if (strcasecmp(named, host) == 0) {
            return true;
        }
    }
    return false;
}

/* Only the inventory has ports. It lacks the machines that another copy of the directory has
 * paired, and the new address of a member that has moved. */
static enum fit fit_of(
    const struct inventory *inventory, const struct order *order, const char *name)
{
    const uint64_t node = node_of(order);
    char host[ENDPOINT_SIZE];
    int port;
    uint64_t id;
    if ((hex_parse_id(name, &id) && id == node) || is_noted_at(inventory, node, name) ||
        former_member_is_certified_at(order, name)) {
        return FITS;
    }
    return endpoint_split(name, host, sizeof host, &port) && !is_noted_at(inventory, node, host) &&
            former_member_is_certified_at(order, host)
        ? FITS_WITHOUT_PORT
        : FITS_NOT;
}

bool former_member_may_be(
    const struct district_directory *district, uint64_t node, const char *name)
{
    const struct orders *orders = district->orders.orders;
    char host[ENDPOINT_SIZE];
    int port;
    const char *plain = endpoint_split(name, host, sizeof host, &port) ? host : name;
    bool is_known = false;
    for (size_t i = 0; i < orders_count(orders); i++) {
        const struct order *order = orders_at(orders, i);
        if (node_of(order) == node && fit_of(&district->inventory, order, plain) == FITS) {
            return true;
        }
        is_known = is_known || node_of(order) == node;
    }
    return !is_known;
}

/* Returns whether there is one. */
static bool add_fitting(const struct former_search *search, const char *name, enum fit fit,
    struct former_members *found)
{
    const struct order *order;
    bool has_any = false;
    for (size_t i = 0; (order = order_at(search, i)) != NULL; i++) {
        if (is_former(search, node_of(order)) &&
            fit_of(&search->district->inventory, order, name) == fit) {
            add(found, node_of(order));
            has_any = true;
        }
    }
    return has_any;
}

enum former_match former_members_find(
    const struct former_search *search, const char *name, struct former_members *found)
{
    if (add_fitting(search, name, FITS, found)) {
        return FORMER_FOUND;
    }
    struct former_members at_host = {0};
    if (!add_fitting(search, name, FITS_WITHOUT_PORT, &at_host)) {
        return FORMER_NONE;
    }
    if (at_host.count == 1) {
        add(found, at_host.nodes[0]);
        return FORMER_FOUND;
    }
    for (size_t i = 0; i < at_host.count; i++) {
        if (former_member_is_trusted(search->district, at_host.nodes[i])) {
            return FORMER_UNCLEAR;
        }
    }
    return FORMER_FOUND; /* None of them is left to revoke. */
}

const char *former_member_address(
    const struct former_search *search, uint64_t node, char out[ENDPOINT_SIZE])
{
    const struct district_directory *district = search->district;
    const struct order *order;
    for (size_t i = district->inventory.machine_count; i-- > 0;) {
        if (district->inventory.machines[i].node == node) {
            (void)snprintf(out, ENDPOINT_SIZE, "%s", district->inventory.machines[i].address);
            return out;
        }
    }
    for (size_t i = 0; (order = order_at(search, i)) != NULL; i++) {
        if (node_of(order) == node && certificate_host(order_der(order), 0, out, ENDPOINT_SIZE)) {
            return out;
        }
    }
    (void)snprintf(out, ENDPOINT_SIZE, UNKNOWN_ADDRESS);
    return out;
}

const char *former_member_name(
    const struct former_search *search, uint64_t node, char out[MACHINE_NAME_SIZE])
{
    const Zhurnal__V1__GroupStatus *group = leader_group(&search->district->cluster);
    struct former_members others = {0};
    char address[ENDPOINT_SIZE], other[ENDPOINT_SIZE], id[NODE_NAME_SIZE];
    const bool is_known =
        strcmp(former_member_address(search, node, address), UNKNOWN_ADDRESS) != 0;
    bool is_shared = false;
    for (size_t i = 0; group != NULL && i < group->n_members; i++) {
        is_shared = is_shared ||
            (group->members[i]->node != node &&
                machine_has_same_host(group->members[i]->address, address));
    }
    former_members_trusted(search, &others);
    for (size_t i = 0; i < others.count; i++) {
        is_shared = is_shared ||
            (others.nodes[i] != node &&
                machine_has_same_host(
                    former_member_address(search, others.nodes[i], other), address));
    }
    return machine_name(is_known ? address : "", node_name(node, id), is_shared, out);
}
