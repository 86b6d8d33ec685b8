#include "cli/setup/pairing/join_authority.h"

#include "base/config/ini.h"
#include "base/file.h"
#include "cli/common/set_aside.h"
#include "proto/codec/field_bytes.h"
#include "proto/credentials/keys.h"
#include "rpc/cluster/signed_settings/settings_file.h"
#include "storage/files/blob.h"
#include "storage/founding.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

enum { DECIMAL = 10, NAME_SIZE = 48 };

/* ---- the configurations ---- */

static int load(struct ini *config, const struct join_program *program, struct error *err)
{
    int status = ini_load(config, program->config, err);
    return status == STATUS_OK ? status : error_wrap(err, status, "%s", program->config);
}

/* A configuration key that names a file, and the place at which join writes that file. */
struct place {
    const char *section, *name, *directory, *file;
};

static int check_places(
    const struct join_program *program, const struct place *places, struct error *err)
{
    struct ini config;
    int status = load(&config, program, err);
    for (const struct place *place = places; place->name != NULL && status == STATUS_OK; place++) {
        char path[CLI_PATH_SIZE];
        const char *value = ini_value(&config, place->section, place->name, "");
        (void)snprintf(path, sizeof path, "%s%s", place->directory, place->file);
        if (value[0] != '\0' && strcmp(value, path) != 0) {
            status = error_set(err, STATUS_PRECONDITION,
                "join cannot replace %s. Move it to %s, correct %s under [%s] in %s, and run join "
                "again",
                value, path, place->name, place->section, program->config);
        }
    }
    if (status == STATUS_OK && ini_value(&config, "backup", "recipient", "")[0] != '\0') {
        status = error_set(err, STATUS_PRECONDITION,
            "recipient under [backup] in %s would override the new key of the backups. Remove that "
            "line, and run join again. If the node has no other recipient, stop it first",
            program->config);
    }
    ini_close(&config);
    return status;
}

int join_authority_site(const struct join_machine *machine, char site[SITE_NAME_SIZE],
    uint64_t *school, struct error *err)
{
    struct ini config;
    int status = load(&config, &machine->portal, err);
    const char *scheme_end = strstr(ini_value(&config, "portal", "address", ""), "://");
    const char *name = scheme_end != NULL ? scheme_end + strlen("://") : "";
    (void)snprintf(site, SITE_NAME_SIZE, "%.*s", (int)strcspn(name, "/"), name);
    *school = strtoull(ini_value(&config, "portal", "school", ""), NULL, DECIMAL);
    ini_close(&config);
    if (status == STATUS_OK && !site_name_is_valid(site)) {
        return error_set(err, STATUS_PRECONDITION,
            "%s does not name its portal. Add address = https://NAME under [portal], and run join "
            "again",
            machine->portal.config);
    }
    return status;
}

int join_authority_prepare(
    struct join_machine *machine, const Zhurnal__Pairing__V1__Offer *offer, struct error *err)
{
    struct join_program *node = &machine->node;
    struct join_program *portal = &machine->portal;
    const struct place of_node[] = {{"tls", "authority", node->keys, "/ca.pem"},
        {"tls", "certificate", node->keys, "/node.pem"}, {"tls", "key", node->keys, "/node.key"},
        {"node", "data", node->state, ""}, {0}};
    const struct place of_portal[] = {{"cluster", "authority", portal->keys, "/ca.pem"},
        {"cluster", "certificate", portal->keys, "/frontend.pem"},
        {"cluster", "key", portal->keys, "/frontend.key"},
        {"cluster", "orders", portal->state, "/" SIGNED_SETTINGS_FILE},
        {"portal", "key", portal->keys, "/portal.key"}, {0}};
    char site[SITE_NAME_SIZE];
    uint64_t school;
    /* Require ca.pem too: the package may have installed an example configuration, never used. */
    char authority[CLI_PATH_SIZE];
    (void)snprintf(authority, sizeof authority, "%s/ca.pem", node->keys);
    node->keeps_config =
        offer->node != 0 && access(node->config, F_OK) == 0 && access(authority, F_OK) == 0;
    portal->keeps_config = offer->portal[0] != '\0' && access(portal->config, F_OK) == 0;
    int status = node->keeps_config ? check_places(node, of_node, err) : STATUS_OK;
    if (status == STATUS_OK && portal->keeps_config) {
        status = check_places(portal, of_portal, err);
        status = status == STATUS_OK ? join_authority_site(machine, site, &school, err) : status;
    }
    return status;
}

/* ---- the change ---- */

int join_authority_admit(const struct join_machine *machine,
    const Zhurnal__Pairing__V1__Offer *offer, const struct assignment *assignment,
    struct error *err)
{
    const Zhurnal__Pairing__V1__Assignment *message = assignment->message;
    int status = holdings_check_authority(field_bytes(message->authority), offer, err);
    if (status != STATUS_OK) {
        return status;
    }
    /* All programs of the machine must be assigned, or one would stay under the former CA. */
    const bool is_whole = (offer->node == 0 || message->node != NULL) &&
        (!machine->portal.keeps_config || message->portal != NULL);
    if ((offer->node != 0 || machine->portal.keeps_config) &&
        (!is_whole || !machine->has_handed_back ||
            signed_settings_recipient(assignment->settings) == NULL)) {
        return error_set(
            err, STATUS_DENIED, "only zhurnalctl setup can move a machine to a new CA");
    }
    return STATUS_OK;
}

uint64_t join_authority_school_of(const char *name)
{
    static const char PREFIX[] = "portal-";
    char again[NAME_SIZE];
    if (strncmp(name, PREFIX, strlen(PREFIX)) != 0) {
        return 0;
    }
    const uint64_t school = strtoull(name + strlen(PREFIX), NULL, DECIMAL);
    (void)snprintf(again, sizeof again, "%s%" PRIu64 ".key", PREFIX, school);
    return strcmp(again, name) == 0 && school <= IDENTITY_SCHOOL_MAX ? school : 0;
}

struct rekeying {
    const char *directory;
    const uint8_t *district_key;
    int status;
    struct error *err;
};

/* If `name` is a school's key file, writes into it the school's key as derived from the district's
 * key. The file is needed because the portal's configuration is kept, and still names it. */
static bool replace_school_key(void *arg, const char *name)
{
    struct rekeying *r = arg;
    char path[CLI_PATH_SIZE];
    uint8_t key[KEYS_KEY_SIZE];
    char line[2 * KEYS_KEY_SIZE + 1];
    const uint64_t school = join_authority_school_of(name);
    if (school != 0) {
        keys_of_school(r->district_key, school, key);
        (void)hex_encode(key, sizeof key, line);
        line[sizeof line - 1] = '\n';
        (void)snprintf(path, sizeof path, "%s/%s", r->directory, name);
        r->status =
            file_replace_if_changed(path, bytes_of(line, sizeof line), FILE_PRIVATE, r->err);
        explicit_bzero(key, sizeof key);
        explicit_bzero(line, sizeof line);
    }
    return r->status == STATUS_OK;
}

static int leave_portal(
    const struct join_machine *machine, const struct assignment *assignment, struct error *err)
{
    const struct signed_setting *takeover = signed_settings_takeover(assignment->settings);
    struct rekeying rekeying = {.directory = machine->portal.keys,
        .district_key = assignment->message->portal->key.data,
        .err = err};
    if (takeover == NULL || !takeover->has_new_portal_key) {
        return STATUS_OK;
    }
    rekeying.status = set_aside(machine->portal.keys, "portal.key", err);
    if (rekeying.status == STATUS_OK && assignment->school == 0) {
        (void)blob_each(machine->portal.keys, replace_school_key, &rekeying);
    }
    return rekeying.status;
}

static int leave_node(
    const struct join_machine *machine, const struct assignment *assignment, struct error *err)
{
    char path[CLI_PATH_SIZE];
    int status = set_aside(machine->node.keys, "node.pem", err);
    status = status == STATUS_OK ? set_aside(machine->node.keys, LOG_KEY_FILE, err) : status;
    /* Remove the list of callers, or `check` would wait for the portals of the former CA. */
    (void)snprintf(path, sizeof path, "%s/callers", machine->node.state);
    status = status == STATUS_OK ? file_remove(path, err) : status;
    (void)snprintf(path, sizeof path, "%s/" SIGNED_SETTINGS_FILE, machine->node.state);
    return status == STATUS_OK ? signed_settings_save(assignment->settings, path, err) : status;
}

int join_authority_leave(
    struct join_machine *machine, const struct assignment *assignment, struct error *err)
{
    int status = STATUS_OK;
    if (assignment->node != 0) {
        join_stop(machine, &machine->node);
    }
    if (machine->portal.keeps_config) {
        join_stop(machine, &machine->portal);
        status = leave_portal(machine, assignment, err);
    }
    return status == STATUS_OK && assignment->node != 0 && founding_stands(machine->node.state)
        ? leave_node(machine, assignment, err)
        : status;
}
