/* Finds the current portals and machines, from the signed settings and from the cluster. */
#include "base/config/config_keys.h"
#include "cli/setup/district/district.h"
#include "cli/setup/pairing/sub_name.h"

#include <assert.h>
#include <stdio.h>

/* ---- from the signed settings ---- */

bool district_has_portal(
    const struct district_directory *district, const struct paired_machine *machine)
{
    return machine->portal[0] != '\0' &&
        signed_settings_revocation(
            district->settings.settings, IDENTITY_FRONTEND, machine->portal) == NULL;
}

bool district_has_ended(
    const struct district_directory *district, const struct paired_machine *machine)
{
    char id[HEX_ID_SIZE];
    if (district->settings.settings == NULL) {
        return false;
    }
    return machine->node != 0 ? signed_settings_revocation(district->settings.settings,
                                    IDENTITY_NODE, hex_id(machine->node, id)) != NULL
                              : !district_has_portal(district, machine);
}

bool district_trusts_node(const struct district_directory *district, uint64_t node)
{
    char id[HEX_ID_SIZE];
    const struct signed_settings *settings = district->settings.settings;
    return signed_settings_certify(settings, IDENTITY_NODE, hex_id(node, id)) &&
        signed_settings_revocation(settings, IDENTITY_NODE, id) == NULL;
}

bool district_portal_is_stranger(const struct district_directory *district, const char *name)
{
    const Zhurnal__V1__StatusResponse *status = district->cluster.status;
    const uint64_t node = signed_settings_node_of_portal(name);
    if (status == NULL || node == 0) {
        return false;
    }
    for (size_t i = 0; i < status->n_callers; i++) {
        const Zhurnal__V1__Principal *caller = status->callers[i]->principal;
        if (caller != NULL && strcmp(caller->name, name) == 0) {
            return false;
        }
    }
    return district_trusts_node(district, node) && leader_member(&district->cluster, node) == NULL;
}

const struct paired_machine *district_portal(
    const struct district_directory *district, uint64_t school)
{
    const struct paired_machine *found = NULL;
    for (size_t i = 0; i < district->inventory.machine_count; i++) {
        const struct paired_machine *machine = &district->inventory.machines[i];
        bool may_be_shared = machine->school == 0 &&
            (found == NULL || (found->school == 0 && (machine->letter != 0 || found->letter == 0)));
        if (district_has_portal(district, machine) &&
            (found == NULL || !district_portal_is_stranger(district, machine->portal)) &&
            ((school != 0 && machine->school == school) || may_be_shared)) {
            found = machine;
        }
    }
    return found;
}

/* ---- from the cluster ---- */

static struct paired_machine *find_noted(struct inventory *inventory, const char *name)
{
    for (size_t i = 0; i < inventory->machine_count; i++) {
        if (strcmp(inventory->machines[i].portal, name) == 0) {
            return &inventory->machines[i];
        }
    }
    return NULL;
}

/* The leader lists the paired portals that are not revoked. */
static bool is_paired(const Zhurnal__V1__OrdersStatus *settings, const char *name)
{
    for (size_t i = 0; settings != NULL && i < settings->n_portals; i++) {
        const Zhurnal__V1__Principal *principal = settings->portals[i]->principal;
        if (principal != NULL && strcmp(principal->name, name) == 0) {
            return true;
        }
    }
    return false;
}

/* Reads the portal's host name from its configuration, where join has written https://NAME. */
static bool read_site(const char *configured, char site[SITE_NAME_SIZE])
{
    static const char SCHEME[] = "https://";
    char address[sizeof SCHEME + SITE_NAME_SIZE];
    if (!config_keys_value(configured, "portal", "address", address, sizeof address) ||
        strncmp(address, SCHEME, strlen(SCHEME)) != 0) {
        return false;
    }
    const char *name = address + strlen(SCHEME);
    (void)snprintf(site, SITE_NAME_SIZE, "%.*s", (int)strcspn(name, "/"), name);
    return site_name_is_valid(site);
}

/* The portal's configuration may have been changed since the pairing, so it takes precedence. */
static void read_sub_names(const char *configured, struct paired_machine *portal)
{
    char site[SITE_NAME_SIZE];
    char text[SITE_NAME_SIZE];
    char line[SITE_NAME_SIZE + sizeof "[portal] sub_name = \n"];
    if (!read_site(configured, site) ||
        !config_keys_value(configured, "portal", "own_sub_name", text, sizeof text) ||
        sub_name_letter(text, site) == '\0') {
        return;
    }
    memcpy(portal->site, site, sizeof site);
    portal->letter = text[0];
    portal->letters = sub_name_bit(portal->letter);
    for (char letter = 'a'; sub_name_bit(letter) != 0; letter++) {
        (void)snprintf(
            line, sizeof line, "[portal] sub_name = %s\n", sub_name_of(letter, site, text));
        portal->letters |= strstr(configured, line) != NULL ? sub_name_bit(letter) : 0;
    }
}

/* Adds a portal that only the cluster knows to the inventory. Its pairing code is not known, so the
 * hash of its name is used as its `pin`, which identifies the record. */
static void learn(struct inventory *inventory, const Zhurnal__V1__CallerStatus *caller)
{
    const Zhurnal__V1__Principal *principal = caller->principal;
    struct paired_machine portal = {
        .state = MACHINE_PAIRED, .beside = signed_settings_node_of_portal(principal->name)};
    uint8_t hash[SHA256_SIZE];
    if (portal.beside == 0 || !identity_name_is_valid(principal->name) ||
        !read_site(caller->configured->keys, portal.site)) {
        return;
    }
    static_assert((int)PAIRING_PIN_SIZE <= (int)SHA256_SIZE, "a hash fills a pin");
    sha256_of(bytes_of_text(principal->name), hash);
    memcpy(portal.pin, hash, sizeof portal.pin);
    (void)snprintf(portal.portal, sizeof portal.portal, "%s", principal->name);
    if (strncmp(principal->name, "school-", strlen("school-")) == 0 && principal->n_schools > 0) {
        portal.school = principal->schools[0];
    }
    struct paired_machine *record = inventory_add_machine(inventory, portal.pin);
    if (record != NULL) {
        *record = portal;
    }
}

void district_learn_portals(struct district_directory *district)
{
    const Zhurnal__V1__StatusResponse *status = district->cluster.status;
    const struct signed_settings *settings = district->settings.settings;
    struct inventory *inventory = &district->inventory;
    for (size_t i = 0; i < status->n_callers; i++) {
        const Zhurnal__V1__CallerStatus *caller = status->callers[i];
        const char *name = caller->principal != NULL ? caller->principal->name : "";
        if (caller->principal == NULL || caller->portal == NULL || caller->configured == NULL ||
            !is_paired(status->orders, name) ||
            signed_settings_revocation(settings, IDENTITY_FRONTEND, name) != NULL) {
            continue;
        }
        if (find_noted(inventory, name) == NULL) {
            learn(inventory, caller);
        }
        struct paired_machine *portal = find_noted(inventory, name);
        if (portal != NULL) {
            read_sub_names(caller->configured->keys, portal);
        }
    }
}
