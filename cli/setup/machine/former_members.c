#include "cli/setup/machine/former_members.h"

#include "base/endpoint.h"
#include "base/node_name.h"
#include "base/numbers.h"
#include "cli/setup/member/member.h"

#include <assert.h>
#include <stdio.h>
#include <strings.h>

#define UNKNOWN_ADDRESS "an unknown address"

enum fit { FITS_NOT, FITS_WITHOUT_PORT, FITS };

static void add(struct former_members *set, uint64_t node)
{
    if (numbers_have(set->nodes, set->count, node)) {
        return;
    }
    assert(set->count < sizeof set->nodes / sizeof *set->nodes);
    set->nodes[set->count++] = node;
}

static uint64_t node_of(const struct signed_setting *item)
{
    const struct identity *identity = &item->certificate.identity;
    return item->kind == SIGNED_CERTIFICATE && identity->kind == IDENTITY_NODE ? identity->node : 0;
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

/* The items of the former CA come after those of the current one. NULL: there are no more. */
static const struct signed_setting *item_at(const struct former_search *search, size_t i)
{
    const struct signed_settings *own = search->district->settings.settings,
                                 *former = search->former_signed_settings;
    const size_t count = own != NULL ? signed_settings_count(own) : 0;
    if (i < count) {
        return signed_settings_at(own, i);
    }
    return former != NULL && i - count < signed_settings_count(former)
        ? signed_settings_at(former, i - count)
        : NULL;
}

/* Whether the node is not revoked. Before a new CA has reached the cluster, only the former CA's
 * certificates list the members, so without a connection these count too. */
static bool is_trusted(const struct former_search *search, const struct signed_setting *item)
{
    return district_trusts_node(search->district, node_of(item)) ||
        (search->former_signed_settings != NULL && !search->district->is_connected &&
            !signed_settings_revoked(search->former_signed_settings, &item->certificate.identity) &&
            !signed_settings_revoked(
                search->district->settings.settings, &item->certificate.identity));
}

void former_members_trusted(const struct former_search *search, struct former_members *found)
{
    const struct signed_setting *item;
    for (size_t i = 0; (item = item_at(search, i)) != NULL; i++) {
        if (is_former(search, node_of(item)) && is_trusted(search, item)) {
            add(found, node_of(item));
        }
    }
}

bool former_member_had_portal(const struct signed_settings *settings, uint64_t node)
{
    for (size_t i = 0; i < signed_settings_count(settings); i++) {
        const struct identity *identity = &signed_settings_at(settings, i)->certificate.identity;
        if (identity->kind == IDENTITY_FRONTEND &&
            signed_settings_node_of_portal(identity->name) == node) {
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

bool former_member_is_certified_at(const struct signed_setting *item, const char *host)
{
    char named[ENDPOINT_SIZE];
    for (unsigned i = 0; certificate_host(signed_setting_der(item), i, named, sizeof named); i++) {
        if (strcasecmp(named, host) == 0) {
            return true;
        }
    }
    return false;
}

/* How well `name` matches the node. Only the inventory has ports, but it lacks machines that
 * another copy of the directory has paired, and the new address of a member that has moved. */
static enum fit fit_of(
    const struct inventory *inventory, const struct signed_setting *item, const char *name)
{
    const uint64_t node = node_of(item);
    char host[ENDPOINT_SIZE];
    int port;
    uint64_t id;
    if ((hex_parse_id(name, &id) && id == node) || is_noted_at(inventory, node, name) ||
        former_member_is_certified_at(item, name)) {
        return FITS;
    }
    return endpoint_split(name, host, sizeof host, &port) && !is_noted_at(inventory, node, host) &&
            former_member_is_certified_at(item, host)
        ? FITS_WITHOUT_PORT
        : FITS_NOT;
}

bool former_member_may_be(
    const struct district_directory *district, uint64_t node, const char *name)
{
    const struct signed_settings *settings = district->settings.settings;
    char host[ENDPOINT_SIZE];
    int port;
    const char *plain = endpoint_split(name, host, sizeof host, &port) ? host : name;
    bool is_known = false;
    for (size_t i = 0; i < signed_settings_count(settings); i++) {
        const struct signed_setting *item = signed_settings_at(settings, i);
        if (node_of(item) == node && fit_of(&district->inventory, item, plain) == FITS) {
            return true;
        }
        is_known = is_known || node_of(item) == node;
    }
    return !is_known;
}

/* Adds the former members that match `name` exactly as well as `fit`. False: there are none. */
static bool add_fitting(const struct former_search *search, const char *name, enum fit fit,
    struct former_members *found)
{
    const struct signed_setting *item;
    bool has_any = false;
    for (size_t i = 0; (item = item_at(search, i)) != NULL; i++) {
        if (is_former(search, node_of(item)) &&
            fit_of(&search->district->inventory, item, name) == fit) {
            add(found, node_of(item));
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
        if (district_trusts_node(search->district, at_host.nodes[i])) {
            return FORMER_UNCLEAR;
        }
    }
    return FORMER_FOUND; /* All nodes at this host are revoked already. */
}

const char *former_member_address(
    const struct former_search *search, uint64_t node, char out[ENDPOINT_SIZE])
{
    const struct district_directory *district = search->district;
    const struct signed_setting *item;
    for (size_t i = district->inventory.machine_count; i-- > 0;) {
        if (district->inventory.machines[i].node == node) {
            (void)snprintf(out, ENDPOINT_SIZE, "%s", district->inventory.machines[i].address);
            return out;
        }
    }
    for (size_t i = 0; (item = item_at(search, i)) != NULL; i++) {
        if (node_of(item) == node &&
            certificate_host(signed_setting_der(item), 0, out, ENDPOINT_SIZE)) {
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
