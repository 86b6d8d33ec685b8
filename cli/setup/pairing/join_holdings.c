/* Collects what this machine sends to a new CA: its portal's keys, and data on the cluster. */
#include "base/file.h"
#include "cli/setup/pairing/join_authority.h"
#include "cli/setup/pairing/pairing_wire.h"
#include "proto/codec/field_bytes.h"
#include "proto/credentials/keys.h"
#include "rpc/certs/pem_file.h"
#include "rpc/cluster/signed_settings/settings_file.h"
#include "storage/disk/lock.h"
#include "storage/files/blob.h"
#include "storage/founding.h"
#include "storage/members.h"

#include <stdio.h>
#include <unistd.h>

enum { SIGNED_SETTINGS_TEXT_MAX = PAIRING_MESSAGE_MAX / 2 };

/* The answer to a new CA (a Holdings message), and all the data that it points to. */
struct gathering {
    struct join_machine *machine;
    struct certificate authority; /* The new CA. */
    Zhurnal__Pairing__V1__Holdings message;
    struct buffer former, settings;
    struct note_keys log_keys;
    char log_key_texts[NOTE_KEYS_MAX][NOTE_KEY_TEXT_SIZE], *log_key_list[NOTE_KEYS_MAX];
    Zhurnal__Peer__V1__Membership *membership;
    Zhurnal__Pairing__V1__HeldMember members[MEMBERS_MAX], *member_list[MEMBERS_MAX];
    Zhurnal__Pairing__V1__PortalAssignment portal;
    char site[SITE_NAME_SIZE];
    uint8_t key[KEYS_KEY_SIZE], school_keys[ASSIGNMENT_SCHOOL_KEYS_MAX][KEYS_KEY_SIZE];
    Zhurnal__Pairing__V1__SchoolKey schools[ASSIGNMENT_SCHOOL_KEYS_MAX];
    Zhurnal__Pairing__V1__SchoolKey *school_list[ASSIGNMENT_SCHOOL_KEYS_MAX];
    int status;
    struct error *err;
};

static const char *place(const char *directory, const char *name, char path[CLI_PATH_SIZE])
{
    (void)snprintf(path, CLI_PATH_SIZE, "%s/%s", directory, name);
    return path;
}

/* ---- the signed settings ---- */

struct search {
    const uint8_t *key_sha256;
    bool is_found;
};

static bool see_takeover(void *arg, const struct signed_setting *unchecked)
{
    struct search *search = arg;
    search->is_found = search->is_found || signed_setting_replaces(unchecked, search->key_sha256);
    return false;
}

bool join_is_replaced(const struct join_machine *machine, const struct certificate *authority)
{
    char path[CLI_PATH_SIZE];
    struct search search = {.key_sha256 = authority->key_sha256};
    struct settings_loading loading = {.wants = see_takeover, .arg = &search};
    (void)signed_settings_load(
        NULL, place(machine->node.state, SIGNED_SETTINGS_FILE, path), &loading, NULL);
    return search.is_found;
}

static bool is_former(const struct gathering *g, const struct certificate *other)
{
    return other->authority &&
        memcmp(other->identity.cluster, g->authority.identity.cluster, UUID_SIZE) == 0 &&
        memcmp(other->key_sha256, g->authority.key_sha256, SHA256_SIZE) != 0;
}

/* Finds the former CA in restored data, which has no ca.pem. The last one in the log is used. */
static bool see_authority(void *arg, const struct signed_setting *unchecked)
{
    struct gathering *g = arg;
    if (unchecked->kind == SIGNED_AUTHORITY && is_former(g, &unchecked->certificate)) {
        buffer_clear(&g->former);
        (void)buffer_append(
            &g->former, signed_setting_der(unchecked).data, signed_setting_der(unchecked).size);
    }
    return false;
}

static int add_signed_settings(struct gathering *g, const struct join_program *program)
{
    char path[CLI_PATH_SIZE];
    struct certificate own;
    struct buffer pem = {0};
    struct settings_loading loading = {.wants = see_authority, .arg = g};
    int status = file_read(place(program->state, SIGNED_SETTINGS_FILE, path),
        SIGNED_SETTINGS_TEXT_MAX, &g->settings, g->err);
    if (status == STATUS_OK || status == STATUS_NOT_FOUND) {
        status = signed_settings_read_text(NULL, buffer_bytes(&g->settings), &loading, g->err);
    }
    if (status == STATUS_OK && g->former.size == 0 &&
        pem_file_read(place(program->keys, "ca.pem", path), &pem, NULL) == STATUS_OK &&
        certificate_parse(buffer_bytes(&pem), &own, NULL) == STATUS_OK && is_former(g, &own)) {
        status = certificate_to_der(buffer_bytes(&pem), &g->former, g->err);
    }
    buffer_deinit(&pem);
    g->message.orders = (ProtobufCBinaryData){.data = g->settings.bytes, .len = g->settings.size};
    g->message.former_authority =
        (ProtobufCBinaryData){.data = g->former.bytes, .len = g->former.size};
    return status;
}

static int add_log_keys(struct gathering *g, const struct join_program *program)
{
    int status = log_key_read_public(program->keys, &g->log_keys, g->err);
    for (size_t i = 0; status == STATUS_OK && i < g->log_keys.count; i++) {
        g->log_key_list[g->message.n_log_public_keys++] =
            note_key_text(&g->log_keys.keys[i], g->log_key_texts[i]);
    }
    g->message.log_public_keys = g->log_key_list;
    return status == STATUS_NOT_FOUND ? STATUS_OK : status;
}

/* ---- the members ---- */

static int read_membership(struct gathering *g)
{
    const struct log_options options = {.must_exist = true};
    char path[CLI_PATH_SIZE];
    struct log_files files;
    struct log log;
    struct log_reader reader;
    struct record record;
    int status =
        log_files_open(&files, place(g->machine->node.state, "log", path), &options, g->err);
    if (status != STATUS_OK) {
        return status;
    }
    status = log_open(&log, &files, FOUNDING_GROUP, g->err);
    if (status == STATUS_OK) {
        log_reader_open(&reader, &log);
        if (log_find_membership(&reader, &record)) {
            g->membership = zhurnal__peer__v1__membership__unpack(
                NULL, record.payload.size, record.payload.data);
        }
        (void)log_reader_close(&reader);
        status = g->membership != NULL ? STATUS_OK : log_explain(&log, 0, STATUS_CORRUPT, g->err);
    }
    log_files_close(&files);
    return status;
}

/* Stops the node to read the cluster's members, and starts it again: the administrator may turn out
 * to have too few machines for a majority under the new CA. */
static int add_members(struct gathering *g)
{
    struct join_machine *machine = g->machine;
    struct file_lock lock;
    const bool ran = join_is_running(machine, &machine->node);
    const unsigned remarks = machine->remark_count;
    join_stop(machine, &machine->node);
    int status = lock_take(&lock, machine->node.state, g->err);
    if (status == STATUS_LOCKED) {
        return error_set(g->err, status, "join cannot stop the node on %s: stop it by hand",
            machine->node.state);
    }
    if (status == STATUS_OK) {
        status = read_membership(g);
        lock_release(&lock);
    }
    if (ran) {
        (void)join_start(machine, &machine->node, NULL);
        machine->remark_count = remarks;
    }
    for (size_t i = 0; status == STATUS_OK && i < g->membership->n_members && i < MEMBERS_MAX;
         i++) {
        const Zhurnal__Peer__V1__Member *member = g->membership->members[i];
        zhurnal__pairing__v1__held_member__init(&g->members[i]);
        g->members[i].node = member->node;
        g->members[i].address = member->address;
        g->members[i].voter = member->role == ZHURNAL__PEER__V1__MEMBER_ROLE__MEMBER_ROLE_VOTER;
        g->member_list[g->message.n_members++] = &g->members[i];
    }
    g->message.members = g->member_list;
    return status;
}

/* ---- the portal ---- */

static bool add_school_key(void *arg, const char *name)
{
    struct gathering *g = arg;
    char path[CLI_PATH_SIZE];
    const uint64_t school = join_authority_school_of(name);
    const size_t at = g->portal.n_school_keys;
    if (school != 0 && at == ASSIGNMENT_SCHOOL_KEYS_MAX) {
        g->status = error_set(g->err, STATUS_TOO_LARGE, "%s has the keys of more than %d schools",
            g->machine->portal.keys, ASSIGNMENT_SCHOOL_KEYS_MAX);
    } else if (school != 0) {
        zhurnal__pairing__v1__school_key__init(&g->schools[at]);
        g->schools[at].school = school;
        g->schools[at].key =
            (ProtobufCBinaryData){.data = g->school_keys[at], .len = KEYS_KEY_SIZE};
        g->school_list[g->portal.n_school_keys++] = &g->schools[at];
        g->status = keys_read_any_mode(
            place(g->machine->portal.keys, name, path), g->school_keys[at], g->err);
    }
    return g->status == STATUS_OK;
}

static int add_portal(struct gathering *g)
{
    const char *keys = g->machine->portal.keys;
    char path[CLI_PATH_SIZE];
    zhurnal__pairing__v1__portal_assignment__init(&g->portal);
    g->portal.name = g->site;
    g->portal.school_keys = g->school_list;
    g->message.portal = &g->portal;
    g->status = join_authority_site(g->machine, g->site, &g->message.school, g->err);
    if (g->status == STATUS_OK && access(place(keys, "portal.key", path), F_OK) == 0) {
        g->status = keys_read_any_mode(path, g->key, g->err);
        g->portal.key = (ProtobufCBinaryData){.data = g->key, .len = sizeof g->key};
    }
    if (g->status == STATUS_OK && !blob_each(keys, add_school_key, g) && g->status == STATUS_OK) {
        g->status = file_error(g->err, "read", keys);
    }
    return g->status;
}

/* ---- the whole answer ---- */

static int gather(struct gathering *g, const Zhurnal__Pairing__V1__Offer *offer)
{
    const struct join_machine *machine = g->machine;
    const struct identity *portal = &machine->old_portal.identity;
    const uint8_t *cluster = offer->node != 0 ? machine->cluster : portal->cluster;
    const uint8_t *wanted = g->authority.identity.cluster;
    const bool has_portal = machine->portal.keeps_config;
    char path[CLI_PATH_SIZE];
    g->message.was_node = access(place(machine->node.keys, "ca.pem", path), F_OK) == 0;
    if (offer->node == 0 && !has_portal) {
        return STATUS_OK;
    }
    if (memcmp(cluster, wanted, UUID_SIZE) != 0 ||
        (has_portal && memcmp(portal->cluster, wanted, UUID_SIZE) != 0)) {
        return error_set(
            g->err, STATUS_DENIED, "its node or its portal belongs to another cluster");
    }
    if (join_is_replaced(machine, &g->authority)) {
        return error_set(g->err, STATUS_DENIED,
            "this CA was replaced, and cannot be used again. Make a new one by zhurnalctl cert "
            "init --cluster");
    }
    int status = add_signed_settings(g, offer->node != 0 ? &machine->node : &machine->portal);
    if (status == STATUS_OK) {
        status = add_log_keys(g, g->message.was_node ? &machine->node : &machine->portal);
    }
    status = status == STATUS_OK && has_portal ? add_portal(g) : status;
    return status == STATUS_OK && offer->node != 0 ? add_members(g) : status;
}

int join_holdings(struct join_machine *machine, const Zhurnal__Pairing__V1__Offer *offer,
    const Zhurnal__Pairing__V1__Assignment *message, struct buffer *sealed, struct error *err)
{
    struct gathering g = {
        .machine = machine, .message = ZHURNAL__PAIRING__V1__HOLDINGS__INIT, .err = err};
    int status =
        holdings_check_request(message, offer, buffer_bytes(&machine->node.key.public_key), err);
    if (status == STATUS_OK) {
        status = certificate_parse_der(field_bytes(message->authority), &g.authority, err);
    }
    status = status == STATUS_OK ? gather(&g, offer) : status;
    if (status == STATUS_OK) {
        status = holdings_seal(&g.message, message->holdings_request, sealed, err);
    }
    machine->has_handed_back = machine->has_handed_back || status == STATUS_OK;
    zhurnal__peer__v1__membership__free_unpacked(g.membership, NULL);
    buffer_deinit(&g.former);
    buffer_deinit(&g.settings);
    explicit_bzero(&g, sizeof g);
    return status;
}
