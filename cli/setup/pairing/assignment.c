#include "cli/setup/pairing/assignment.h"

#include "base/bytes.h"
#include "cli/setup/pairing/pairing_wire.h"
#include "proto/codec/field_bytes.h"
#include "proto/codec/guard.h"
#include "storage/founding.h"

static int read_authority(
    struct assignment *assignment, const Zhurnal__Pairing__V1__Offer *offer, struct error *err)
{
    const struct bytes der = field_bytes(assignment->message->authority);
    struct certificate authority;
    struct buffer pem = {0};
    int status = certificate_parse_der(der, &authority, err);
    if (status != STATUS_OK) {
        return status;
    }
    if (!authority.authority) {
        return error_set(err, STATUS_INVALID, "the message has no CA certificate");
    }
    memcpy(assignment->cluster, authority.identity.cluster, UUID_SIZE);
    if (offer->node != 0 &&
        !bytes_equal(field_bytes(offer->cluster), bytes_of(assignment->cluster, UUID_SIZE))) {
        return error_set(err, STATUS_EXISTS, "the machine holds the journal of another cluster");
    }
    status = certificate_to_pem(der, &pem, err);
    if (status == STATUS_OK) {
        status = signed_settings_create(&assignment->settings, buffer_bytes(&pem), err);
    }
    buffer_deinit(&pem);
    return status;
}

static int read_lists(struct assignment *assignment, struct error *err)
{
    const Zhurnal__Pairing__V1__Assignment *message = assignment->message;
    int status = STATUS_OK;
    if (message->n_members == 0 || message->n_members > ASSIGNMENT_MEMBERS_MAX) {
        return error_set(
            err, STATUS_INVALID, "the message must name 1 to %d nodes", ASSIGNMENT_MEMBERS_MAX);
    }
    for (size_t i = 0; i < message->n_members; i++) {
        if (!founding_address_is_valid(message->members[i])) {
            return error_set(err, STATUS_INVALID, "the address of a node is not HOST:PORT");
        }
    }
    if (signed_settings_hear_lineage(assignment->settings, message->lineage) != STATUS_OK) {
        return error_no_memory(err);
    }
    for (size_t i = 0; i < message->n_orders && status == STATUS_OK; i++) {
        status = signed_settings_add(assignment->settings, message->orders[i], err);
    }
    return status;
}

/* The certificate must be of this kind, for this key, signed by the CA, and not revoked. */
static int read_certificate(struct assignment *assignment, struct bytes der,
    enum identity_kind kind, struct bytes public_key, struct identity *identity, struct error *err)
{
    struct certificate certificate;
    uint8_t key_sha256[SHA256_SIZE];
    int status = signed_settings_add_der(assignment->settings, der, err);
    if (status == STATUS_OK) {
        status = certificate_parse_der(der, &certificate, err);
    }
    if (status != STATUS_OK) {
        return status;
    }
    *identity = certificate.identity;
    sha256_of(public_key, key_sha256);
    if (certificate.authority || identity->kind != kind ||
        memcmp(key_sha256, certificate.key_sha256, SHA256_SIZE) != 0) {
        return error_set(err, STATUS_INVALID, "the certificate of the %s is not for this machine",
            identity_kind_text(kind));
    }
    return signed_settings_revoked(assignment->settings, identity)
        ? error_set(
              err, STATUS_DENIED, "%s %s is revoked", identity_kind_text(kind), identity->name)
        : STATUS_OK;
}

static int read_node(struct assignment *assignment, const Zhurnal__Pairing__V1__Offer *offer,
    struct bytes public_key, struct error *err)
{
    const Zhurnal__Pairing__V1__NodeAssignment *node = assignment->message->node;
    struct identity identity = {0};
    int status = read_certificate(
        assignment, field_bytes(node->certificate), IDENTITY_NODE, public_key, &identity, err);
    if (status != STATUS_OK) {
        return status;
    }
    if (!founding_address_is_valid(node->address)) {
        return error_set(err, STATUS_INVALID, "the address of the node is not HOST:PORT");
    }
    if (offer->node != 0 && (offer->node != identity.node || offer->node_runs || node->founds)) {
        return error_set(err, STATUS_EXISTS, "the machine %s a node already",
            offer->node_runs ? "runs" : "holds the data of");
    }
    assignment->node = identity.node;
    return STATUS_OK;
}

static bool has_valid_keys(const Zhurnal__Pairing__V1__PortalAssignment *portal)
{
    bool valid = portal->key.len == ASSIGNMENT_KEY_SIZE &&
        portal->n_school_keys <= ASSIGNMENT_SCHOOL_KEYS_MAX;
    for (size_t i = 0; valid && i < portal->n_school_keys; i++) {
        const Zhurnal__Pairing__V1__SchoolKey *key = portal->school_keys[i];
        uint64_t before = i > 0 ? portal->school_keys[i - 1]->school : 0;
        valid = key->key.len == ASSIGNMENT_KEY_SIZE && key->school > before &&
            key->school <= IDENTITY_SCHOOL_MAX;
    }
    return valid;
}

/* Whether each machine's own host name is a letter and a dot before the portal's name, such as
 * a.journal.example. Otherwise a foreign host could get cookies or ACME challenges. */
static bool has_valid_sub_names(const Zhurnal__Pairing__V1__PortalAssignment *portal)
{
    char before = '\0';
    bool has_own = false;
    for (size_t i = 0; i < portal->n_sub_names; i++) {
        const char letter = sub_name_letter(portal->sub_names[i], portal->name);
        if (letter <= before) {
            return false;
        }
        before = letter;
        has_own = has_own || strcmp(portal->sub_names[i], portal->own_sub_name) == 0;
    }
    return portal->n_sub_names == 0 ? portal->own_sub_name[0] == '\0'
                                    : has_own && sub_name_fits_below(portal->name);
}

static int read_portal(
    struct assignment *assignment, const Zhurnal__Pairing__V1__Offer *offer, struct error *err)
{
    const Zhurnal__Pairing__V1__PortalAssignment *portal = assignment->message->portal;
    struct identity identity = {0};
    int status = read_certificate(assignment, field_bytes(portal->certificate), IDENTITY_FRONTEND,
        field_bytes(offer->portal_public_key), &identity, err);
    if (status != STATUS_OK) {
        return status;
    }
    if (!site_name_is_valid(portal->name)) {
        return error_set(err, STATUS_INVALID, "the name of the portal is not a host name");
    }
    if (!has_valid_sub_names(portal) || (portal->n_sub_names > 0 && identity.school_count > 0)) {
        return error_set(err, STATUS_INVALID, "the sub-names do not fit the portal");
    }
    if (!has_valid_keys(portal) || identity.school_count > 1 ||
        (identity.school_count == 1 && portal->n_school_keys > 0)) {
        return error_set(err, STATUS_INVALID, "the keys of the portal do not fit its schools");
    }
    assignment->school = identity.school_count == 1 ? identity.schools[0] : 0;
    return STATUS_OK;
}

static int read_log_keys(struct assignment *assignment, struct error *err)
{
    const Zhurnal__Pairing__V1__Assignment *message = assignment->message;
    struct log_keys *key = &assignment->log_keys;
    int status = STATUS_OK;
    for (size_t i = 0; i < message->n_log_public_keys && status == STATUS_OK; i++) {
        struct note_key one;
        status = note_key_parse(bytes_of_text(message->log_public_keys[i]), &one, err);
        status =
            status == STATUS_OK ? log_key_list(&key->keys, &one, assignment->cluster, err) : status;
    }
    if (status == STATUS_OK && message->node != NULL && message->node->log_key[0] != '\0') {
        status = note_signer_parse(bytes_of_text(message->node->log_key), &key->signer, err);
        if (status == STATUS_OK) {
            status = log_key_list(&key->keys, &key->signer.key, assignment->cluster, err);
        }
        assignment->has_log_signer = status == STATUS_OK;
    }
    return status == STATUS_OK ? status : error_wrap(err, status, "the key for checkpoints");
}

int assignment_read(struct assignment *assignment, struct bytes encoded,
    const Zhurnal__Pairing__V1__Offer *offer, struct bytes node_public_key, struct error *err)
{
    *assignment = (struct assignment){0};
    arena_init(&assignment->arena, guard_arena_limit(PAIRING_MESSAGE_MAX));
    assignment->message = (const void *)guard_decode(
        &zhurnal__pairing__v1__assignment__descriptor, encoded, &assignment->arena, err);
    if (assignment->message == NULL) {
        return STATUS_MALFORMED;
    }
    int status = read_authority(assignment, offer, err);
    if (status == STATUS_OK) {
        status = read_lists(assignment, err);
    }
    if (status == STATUS_OK && assignment->message->node != NULL) {
        status = read_node(assignment, offer, node_public_key, err);
    }
    if (status == STATUS_OK && assignment->message->portal != NULL) {
        status = read_portal(assignment, offer, err);
    }
    return status == STATUS_OK ? read_log_keys(assignment, err) : status;
}

void assignment_deinit(struct assignment *assignment)
{
    signed_settings_destroy(assignment->settings);
    assignment->settings = NULL;
    log_key_wipe(&assignment->log_keys);
    arena_reset(&assignment->arena);
}
