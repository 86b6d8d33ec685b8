/* Gives a machine its id and names, signs its keys, and sends it the assignment. */
#include "base/links.h"
#include "cli/common/text.h"
#include "cli/setup/machine/newcomer.h"
#include "cli/setup/pairing/sub_name.h"
#include "cli/setup/school/school.h"
#include "proto/codec/guard.h"
#include "rpc/cluster/signed_settings/settings.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>

enum { RECEIPT_MAX = 64 << 10 };

struct letter {
    Zhurnal__Pairing__V1__Assignment message;
    Zhurnal__Pairing__V1__NodeAssignment node;
    Zhurnal__Pairing__V1__PortalAssignment portal;
    struct buffer authority, node_certificate, portal_certificate;
    char *members[ASSIGNMENT_MEMBERS_MAX];
    uint8_t key[KEYS_KEY_SIZE];
    Zhurnal__Pairing__V1__SchoolKey school_keys[ASSIGNMENT_SCHOOL_KEYS_MAX];
    Zhurnal__Pairing__V1__SchoolKey *school_key_list[ASSIGNMENT_SCHOOL_KEYS_MAX];
    uint8_t older_keys[ASSIGNMENT_SCHOOL_KEYS_MAX][KEYS_KEY_SIZE];
    char sub_names[SUB_NAMES_MAX][SITE_NAME_SIZE], *sub_name_list[SUB_NAMES_MAX];
    struct log_keys log_keys;
    char log_key[NOTE_KEY_TEXT_SIZE];
    char log_public_keys[NOTE_KEYS_MAX][NOTE_KEY_TEXT_SIZE], *log_public_key_list[NOTE_KEYS_MAX];
};

static ProtobufCBinaryData field_of(const struct buffer *buffer)
{
    return (ProtobufCBinaryData){.data = (uint8_t *)buffer_bytes(buffer).data, .len = buffer->size};
}

/* ---- names ---- */

static bool is_taken(const struct district_directory *district, const char *name)
{
    for (size_t i = 0; i < signed_settings_count(district->settings.settings); i++) {
        if (strcmp(signed_settings_at(district->settings.settings, i)->certificate.identity.name,
                name) == 0) {
            return true;
        }
    }
    return false;
}

/* A new id has eight digits, so that tables show all of it. */
static uint64_t new_id(const struct district_directory *district)
{
    char name[HEX_ID_SIZE];
    uint64_t id;
    do {
        id = random_id() & UINT32_MAX;
    } while (id <= UINT32_MAX >> 4 || is_taken(district, hex_id(id, name)));
    return id;
}

/* A portal is named after the node on its machine, so that `cert revoke node` finds it. A name is
 * never given to a second key, because a revocation applies to all certificates of a name. */
static void name_portal(const struct district_directory *district, struct paired_machine *record)
{
    char digits[HEX_ID_SIZE];
    unsigned earlier = 0;
    do {
        const uint64_t id = signed_settings_portal_id(machine_node(record), earlier++);
        (void)snprintf(record->portal, sizeof record->portal, "%s-%s",
            record->school != 0 ? "school" : "portal",
            hex_id(id != 0 ? id : new_id(district), digits));
    } while (is_taken(district, record->portal));
}

static int make_record(struct district_directory *district, struct newcomer *newcomer,
    const struct newcomer_plan *plan)
{
    const Zhurnal__Pairing__V1__Offer *offer = newcomer->offer;
    struct paired_machine *record = newcomer->record;
    record =
        record != NULL ? record : inventory_add_machine(&district->inventory, newcomer->code.pin);
    if (record == NULL) {
        say("the inventory has room for %d machines: delete those that are gone from it",
            INVENTORY_MACHINES_MAX);
        return EXIT_REFUSED;
    }
    /* join still waits, so an earlier attempt has not reached the machine. Its node id and portal
     * name are reused, because their certificates are in the signed settings. */
    newcomer->record = record;
    (void)snprintf(record->address, sizeof record->address, "%s", newcomer->address);
    uint64_t node = offer->node != 0 ? offer->node : record->node;
    record->node = !plan->has_node ? 0 : node != 0 ? node : new_id(district);
    record->beside = plan->has_node ? 0 : offer->node;
    record->founds = plan->founds;
    record->replaces = plan->replaces;
    (void)snprintf(record->old_portal, sizeof record->old_portal, "%s",
        identity_name_is_valid(offer->portal) ? offer->portal : "");
    /* Do not copy a text onto itself: in a repeated command, plan->site may be record->site. */
    if (plan->site != record->site) {
        (void)snprintf(
            record->site, sizeof record->site, "%s", plan->site != NULL ? plan->site : "");
    }
    bool keeps_name = record->portal[0] != '\0' && record->school == plan->school;
    record->school = plan->school;
    record->letter = plan->letter;
    record->letters = plan->letters;
    if (plan->site == NULL) {
        record->portal[0] = '\0';
    } else if (!keeps_name) {
        name_portal(district, record);
    }
    return EXIT_OK;
}

/* ---- the message ---- */

static void add_member(struct letter *letter, const char *address)
{
    size_t *count = &letter->message.n_members;
    for (size_t i = 0; i < *count; i++) {
        if (strcmp(letter->members[i], address) == 0) {
            return;
        }
    }
    if (*count < ASSIGNMENT_MEMBERS_MAX) {
        letter->members[(*count)++] = (char *)address;
    }
}

static void add_members(struct letter *letter, const struct district_directory *district,
    const struct newcomer_plan *plan)
{
    const Zhurnal__V1__GroupStatus *group =
        district->is_connected ? leader_group(&district->cluster) : NULL;
    letter->message.members = letter->members;
    for (size_t i = 0; group != NULL && i < group->n_members; i++) {
        if (group->members[i]->node != plan->replaces) {
            add_member(letter, group->members[i]->address);
        }
    }
    for (size_t i = 0; i < plan->fellow_count; i++) {
        if (!plan->fellows[i].has_only_portal) {
            add_member(letter, plan->fellows[i].address);
        }
    }
}

static int add_node(
    struct letter *letter, struct district_directory *district, struct newcomer *newcomer)
{
    const char *const hosts[] = {newcomer->host};
    const struct certificate_request request = {
        .kind = IDENTITY_NODE, .node = newcomer->record->node, .hosts = hosts, .host_count = 1};
    int code = district_certify(
        district, &request, buffer_bytes(&newcomer->public_key), &letter->node_certificate);
    zhurnal__pairing__v1__node_assignment__init(&letter->node);
    letter->node.certificate = field_of(&letter->node_certificate);
    letter->node.address = newcomer->address;
    letter->node.founds = newcomer->record->founds;
    letter->message.node = &letter->node;
    return code;
}

static int add_older_key(
    struct letter *letter, const struct district_directory *district, uint64_t school)
{
    char name[DISTRICT_FILE_NAME_SIZE];
    size_t at = letter->portal.n_school_keys;
    if (!district_has(district, district_older_key(school, name))) {
        return EXIT_OK;
    }
    if (at == ASSIGNMENT_SCHOOL_KEYS_MAX) {
        say("a portal can hold the older keys of at most %d schools", ASSIGNMENT_SCHOOL_KEYS_MAX);
        return EXIT_REFUSED;
    }
    Zhurnal__Pairing__V1__SchoolKey *key = letter->school_key_list[at] = &letter->school_keys[at];
    zhurnal__pairing__v1__school_key__init(key);
    key->school = school;
    key->key = (ProtobufCBinaryData){.data = letter->older_keys[at], .len = KEYS_KEY_SIZE};
    letter->portal.school_keys = letter->school_key_list;
    letter->portal.n_school_keys++;
    return district_vault_key(district, school, letter->older_keys[at]);
}

static void add_sub_names(struct letter *letter, const struct paired_machine *record)
{
    Zhurnal__Pairing__V1__PortalAssignment *portal = &letter->portal;
    portal->sub_names = letter->sub_name_list;
    for (char each = 'a'; sub_name_bit(each) != 0; each++) {
        if ((record->letters & sub_name_bit(each)) != 0) {
            char *name = sub_name_of(each, record->site, letter->sub_names[portal->n_sub_names]);
            portal->sub_names[portal->n_sub_names++] = name;
            portal->own_sub_name = each == record->letter ? name : portal->own_sub_name;
        }
    }
}

static int add_portal(
    struct letter *letter, struct district_directory *district, struct newcomer *newcomer)
{
    struct paired_machine *record = newcomer->record;
    const ProtobufCBinaryData *offered = &newcomer->offer->portal_public_key;
    const struct bytes public_key = bytes_of(offered->data, offered->len);
    const struct certificate_request request = {.kind = IDENTITY_FRONTEND,
        .name = record->portal,
        .schools = &record->school,
        .school_count = record->school != 0 ? 1 : 0};
    zhurnal__pairing__v1__portal_assignment__init(&letter->portal);
    int code = district_vault_key(district, record->school, letter->key);
    if (code == EXIT_OK) {
        code = district_certify(district, &request, public_key, &letter->portal_certificate);
    }
    uint64_t school = record->school == 0 ? district_next_school(district, 0) : 0;
    for (; school != 0 && code == EXIT_OK; school = district_next_school(district, school)) {
        code = district_certify_portal(district, record->portal, public_key, school);
        code = code == EXIT_OK ? add_older_key(letter, district, school) : code;
    }
    letter->portal.certificate = field_of(&letter->portal_certificate);
    letter->portal.key = (ProtobufCBinaryData){.data = letter->key, .len = sizeof letter->key};
    letter->portal.name = record->site;
    add_sub_names(letter, record);
    letter->message.portal = &letter->portal;
    return code;
}

/* Adds the keys for checkpoints. A district of an earlier release has none, and needs none. */
static int add_log_keys(struct letter *letter, const struct district_directory *district)
{
    const char *dir = district->context.tls;
    struct log_keys *key = &letter->log_keys;
    struct error err;
    int status = log_key_read(dir, authority_cluster(district->settings.authority), key, &err);
    if (status == STATUS_OK && letter->message.node != NULL) {
        letter->node.log_key = note_signer_text(&key->signer, letter->log_key);
    } else if (status == STATUS_NOT_FOUND) {
        status = log_key_read_public(dir, &key->keys, &err);
    }
    if (status != STATUS_OK) {
        return status == STATUS_NOT_FOUND ? EXIT_OK : say_error(&err);
    }
    for (size_t i = 0; i < key->keys.count; i++) {
        letter->log_public_key_list[i] =
            note_key_text(&key->keys.keys[i], letter->log_public_keys[i]);
    }
    letter->message.log_public_keys = letter->log_public_key_list;
    letter->message.n_log_public_keys = key->keys.count;
    return EXIT_OK;
}

static int send_letter(struct letter *letter, const struct district_directory *district,
    struct newcomer *newcomer, struct error *err)
{
    const struct signed_settings *settings = district->settings.settings;
    size_t count = 0;
    Zhurnal__V1__Order **list =
        (Zhurnal__V1__Order **)calloc(signed_settings_count(settings) + 1, sizeof(void *));
    if (list == NULL) {
        return error_no_memory(err);
    }
    /* Leave out items that an older release cannot read. The first exchange supplies them. */
    for (size_t i = 0; i < signed_settings_count(settings); i++) {
        if (signed_settings_includes(signed_settings_at(settings, i), false)) {
            list[count++] = (Zhurnal__V1__Order *)&signed_settings_at(settings, i)->message;
        }
    }
    int status = certificate_to_der(
        authority_certificate(district->settings.authority), &letter->authority, err);
    letter->message.authority = field_of(&letter->authority);
    letter->message.orders = list;
    letter->message.n_orders = count;
    letter->message.lineage = (Zhurnal__V1__Lineage *)signed_settings_lineage(settings);
    if (status == STATUS_OK) {
        status = pairing_wire_send_message(&newcomer->wire, &letter->message.base, err);
    }
    free((void *)list);
    return status;
}

/* ---- the answer ---- */

static void show_remark(const struct newcomer *newcomer, const char *remark)
{
    (void)fprintf(stderr, "On %s: ", newcomer->name);
    do {
        size_t size = strcspn(remark, "\n");
        text_write(remark, size, stderr);
        (void)fputc('\n', stderr);
        remark += size + (remark[size] == '\n' ? 1 : 0);
    } while (*remark != '\0');
}

static int read_receipt(struct newcomer *newcomer, struct error *err)
{
    struct buffer message = {0};
    struct arena arena;
    const Zhurnal__Pairing__V1__Receipt *receipt = NULL;
    arena_init(&arena, guard_arena_limit(RECEIPT_MAX));
    int status = pairing_wire_receive(&newcomer->wire, PAIRING_ANSWER_MS, &message, err);
    if (status == STATUS_OK) {
        receipt = (const void *)guard_decode(
            &zhurnal__pairing__v1__receipt__descriptor, buffer_bytes(&message), &arena, err);
        status = receipt == NULL ? STATUS_MALFORMED : STATUS_OK;
    }
    for (size_t i = 0; receipt != NULL && i < receipt->n_remarks; i++) {
        show_remark(newcomer, receipt->remarks[i]);
    }
    if (receipt != NULL && receipt->failure[0] != '\0') {
        status = error_set(err, STATUS_DENIED, "%s", receipt->failure);
    }
    arena_reset(&arena);
    buffer_deinit(&message);
    return status;
}

static int deliver(
    struct letter *letter, struct district_directory *district, struct newcomer *newcomer)
{
    struct error err;
    int status = send_letter(letter, district, newcomer, &err);
    if (status == STATUS_OK) {
        status = read_receipt(newcomer, &err);
    }
    if (status == STATUS_DENIED) {
        say("%s: %s. Fix that, run zhurnalctl join there again, and repeat this command with the "
            "new code",
            newcomer->name, err.text);
        return EXIT_REFUSED;
    }
    if (status != STATUS_OK) {
        say("%s has not answered: %s. Repeat this command. If join says there that it has paired "
            "with another cluster, somebody has stolen the code",
            newcomer->name, err.text);
        return EXIT_UNREACHABLE;
    }
    newcomer->record->state = MACHINE_PAIRED;
    district->inventory.may_found = district->inventory.may_found && !newcomer->record->founds;
    return district_save(district);
}

/* Whether links are slow. An older join reads no signed settings, and must be told. A cluster may
 * also have the key `links` only in its configuration files. */
static bool has_slow_links(const struct district_directory *district)
{
    const struct signed_setting *set =
        signed_settings_value(district->settings.settings, setting_table[SETTING_LINKS].key);
    return set != NULL ? strcmp(set->value, links_timers(true)->name) == 0
                       : district->is_connected && district->cluster.status->slow_links;
}

static int assign(struct district_directory *district, struct newcomer *newcomer,
    const struct newcomer_plan *plan)
{
    struct letter letter = {.message = ZHURNAL__PAIRING__V1__ASSIGNMENT__INIT};
    int code = district->is_connected
        ? old_copy_check_plan(district, plan->site != NULL, plan->school)
        : EXIT_OK;
    add_members(&letter, district, plan);
    code = code == EXIT_OK ? make_record(district, newcomer, plan) : code;
    if (code == EXIT_OK && plan->has_node && !newcomer->offer->node_runs) {
        code = add_node(&letter, district, newcomer);
        letter.node.slow_links = has_slow_links(district);
    }
    if (code == EXIT_OK && plan->site != NULL) {
        code = add_portal(&letter, district, newcomer);
    }
    if (code == EXIT_OK) {
        code = add_log_keys(&letter, district);
    }
    if (code == EXIT_OK) {
        code = district_save(district);
    }
    if (code == EXIT_OK) {
        code = deliver(&letter, district, newcomer);
    }
    buffer_deinit(&letter.authority);
    buffer_deinit(&letter.node_certificate);
    buffer_deinit(&letter.portal_certificate);
    explicit_bzero(&letter, sizeof letter);
    return code;
}

/* ---- what the machine was before ---- */

/* Revokes an earlier portal if `new` replaces it, or if its machine was emptied and paired anew. */
static int retire_portal(struct district_directory *district, struct paired_machine *old,
    const struct paired_machine *new)
{
    struct error err;
    uint64_t node = machine_node(old);
    bool is_there = strcmp(old->portal, new->old_portal) == 0;
    bool is_in_its_place = strcmp(old->address, new->address) == 0 ||
        (node != 0 && (node == new->node || node == new->beside));
    if (!is_in_its_place && is_there && new->portal[0] != '\0') {
        say("this machine had the portal %s, which this directory has not paired at its address. "
            "Unless another machine runs it: zhurnalctl portal remove %s",
            old->portal, old->portal);
    }
    /* A repeated command must not revoke a portal that was paired later. */
    if (!is_in_its_place || (old > new && !is_there)) {
        return EXIT_OK;
    }
    if (is_there && new->portal[0] == '\0') {
        old->beside = new->node;
        return EXIT_OK;
    }
    /* An equal address proves a replacement only for nodes: portals behind NAT may share one. */
    if (!is_there && (node == 0 || new->node == 0)) {
        return EXIT_OK;
    }
    /* Keep the portal of a trusted node: a test restore may merely be using its address. */
    if (!is_there && node != new->node &&district_trusts_node(district, node)) {
        return EXIT_OK;
    }
    if (signed_settings_revoke_portal(
            district_settings_signer(&district->settings, "its machine was paired anew"),
            old->portal, node, &err) != STATUS_OK) {
        return say_error(&err);
    }
    return EXIT_OK;
}

int newcomer_pair(struct district_directory *district, struct newcomer *newcomer,
    const struct newcomer_plan *plan)
{
    assert(newcomer->is_guarded);
    int code = newcomer->offer != NULL ? assign(district, newcomer, plan) : EXIT_OK;
    const struct paired_machine *record = newcomer->record;
    for (size_t i = 0; i < district->inventory.machine_count && code == EXIT_OK; i++) {
        struct paired_machine *old = &district->inventory.machines[i];
        code = old != record && district_has_portal(district, old)
            ? retire_portal(district, old, record)
            : EXIT_OK;
    }
    return code == EXIT_OK ? district_save(district) : code;
}
