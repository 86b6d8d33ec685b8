#include "rpc/cluster/signed_settings/signed_setting.h"

#include "proto/codec/field_bytes.h"
#include "proto/codec/guard.h"
#include "rpc/certs/identity_uri.h"
#include "rpc/certs/mbed.h"

#include <assert.h>
#include <stdlib.h>

enum { SIGNATURE_MAX = 160 };

struct signed_setting_verifier {
    mbedtls_x509_crt roots; /* ca.pem may have several certificates. */
    uint8_t cluster[UUID_SIZE];
    bool has_cluster; /* False for an authority that zhurnalctl has not made. */
};

static int no_memory(struct error *err)
{
    return error_set(err, STATUS_NO_MEMORY, "signed settings: out of memory");
}

/* ---- reading ---- */

void signed_setting_statement_id(struct bytes statement, uint8_t id[SIGNED_SETTING_ID_SIZE])
{
    /* Hash the NUL too. No certificate has this prefix, so none can pass for a statement. */
    static const char PREFIX[] = "zhurnal order";
    struct sha256 sha;
    sha256_init(&sha);
    sha256_update(&sha, PREFIX, sizeof PREFIX);
    sha256_update(&sha, statement.data, statement.size);
    sha256_final(&sha, id);
}

static int read_certificate(struct signed_setting *item, struct error *err)
{
    int status = certificate_parse_der(signed_setting_der(item), &item->certificate, err);
    if (status != STATUS_OK) {
        return status == STATUS_NO_MEMORY ? status
                                          : error_wrap(err, STATUS_INVALID, "a signed setting");
    }
    item->kind = item->certificate.authority ? SIGNED_AUTHORITY : SIGNED_CERTIFICATE;
    memcpy(item->id, item->certificate.signed_sha256, SIGNED_SETTING_ID_SIZE);
    return STATUS_OK;
}

/* Returns false if no certificate can have this kind and name. */
static bool read_revoked(struct identity *identity, const Zhurnal__V1__Principal *revoked)
{
    char digits[HEX_ID_SIZE];
    int kind = (int)revoked->kind;
    if (kind < IDENTITY_NODE || kind > IDENTITY_WITNESS || !identity_name_is_valid(revoked->name)) {
        return false;
    }
    identity->kind = (enum identity_kind)kind;
    memcpy(identity->name, revoked->name, strlen(revoked->name) + 1);
    return kind != IDENTITY_NODE ||
        (hex_parse_id(revoked->name, &identity->node) &&
            strcmp(hex_id(identity->node, digits), revoked->name) == 0);
}

/* Copies the field to *room, and moves *room behind it. */
static ProtobufCBinaryData copy_field(ProtobufCBinaryData field, uint8_t **room)
{
    const ProtobufCBinaryData copy = {.data = *room, .len = field.len};
    if (field.len > 0) {
        memcpy(*room, field.data, field.len);
    }
    *room += field.len;
    return copy;
}

static const char *copy_text(char *text, uint8_t **room)
{
    const ProtobufCBinaryData with_nul = {.data = (uint8_t *)text, .len = strlen(text) + 1};
    return (const char *)copy_field(with_nul, room).data;
}

static bool is_key(const char *key)
{
    size_t size = strspn(key, "abcdefghijklmnopqrstuvwxyz0123456789_-");
    return size > 0 && size < SIGNED_SETTING_KEY_SIZE && key[size] == '\0';
}

/* Copies the statement into *item. `room` is as large as the encoded statement. A setting's texts
 * fit there with their two NULs, because the encoding also holds the cluster's id. */
static int read_fields(struct signed_setting *item, const Zhurnal__V1__OrderStatement *statement,
    uint8_t *room, struct error *err)
{
    struct identity *identity = &item->certificate.identity;
    const Zhurnal__V1__EpochRevocation *in_epoch = statement->revoked_in_epoch;
    if (statement->cluster.len != UUID_SIZE || strlen(statement->why) > SIGNED_SETTING_WHY_MAX) {
        return error_set(err, STATUS_INVALID,
            "a signed setting specifies no cluster, or its reason is too long");
    }
    item->number = statement->number;
    memcpy(item->why, statement->why, strlen(statement->why) + 1);
    item->kind = SIGNED_UNKNOWN;
    if (statement->revoked != NULL && read_revoked(identity, statement->revoked)) {
        item->kind = SIGNED_REVOCATION;
        item->is_removal = statement->portal_removed;
    } else if (in_epoch != NULL && in_epoch->revoked != NULL &&
        read_revoked(identity, in_epoch->revoked)) {
        item->kind = SIGNED_REVOCATION;
        item->epoch = in_epoch->epoch;
        item->machine = in_epoch->machine;
    } else if (statement->revoked == NULL && statement->recipient.len == SIGNED_RECIPIENT_SIZE) {
        item->kind = SIGNED_RECIPIENT;
        memcpy(item->recipient, statement->recipient.data, SIGNED_RECIPIENT_SIZE);
    } else if (statement->setting != NULL && is_key(statement->setting->key)) {
        item->kind = SIGNED_VALUE;
        item->key = copy_text(statement->setting->key, &room);
        item->value = copy_text(statement->setting->value, &room);
        item->sealed = field_bytes(copy_field(statement->setting->sealed, &room));
    } else if (statement->takeover != NULL) {
        const Zhurnal__V1__Takeover *takeover = statement->takeover;
        item->kind = SIGNED_TAKEOVER;
        item->is_stolen = takeover->stolen;
        item->has_new_portal_key = takeover->new_portal_key;
        if (takeover->former_key_sha256.len == SHA256_SIZE) {
            memcpy(item->former_key_sha256, takeover->former_key_sha256.data, SHA256_SIZE);
        }
    }
    memcpy(identity->cluster, statement->cluster.data, UUID_SIZE);
    return STATUS_OK;
}

static int read_statement(struct signed_setting *item, uint8_t *room, struct error *err)
{
    const struct bytes encoded = field_bytes(item->message.statement);
    struct arena arena;
    arena_init(&arena, guard_arena_limit(SIGNED_SETTING_STATEMENT_MAX));
    const ProtobufCMessage *statement =
        guard_decode(&zhurnal__v1__order_statement__descriptor, encoded, &arena, err);
    int status = statement != NULL         ? read_fields(item, (const void *)statement, room, err)
        : arena.status == STATUS_NO_MEMORY ? no_memory(err)
                                           : error_wrap(err, STATUS_INVALID, "a signed setting");
    arena_reset(&arena);
    signed_setting_statement_id(encoded, item->id);
    return status;
}

static bool has_form(const Zhurnal__V1__Order *message)
{
    if (message->certificate.len > 0) {
        return message->certificate.len <= IDENTITY_DER_MAX && message->statement.len == 0 &&
            message->signature.len == 0;
    }
    return message->statement.len > 0 && message->statement.len <= SIGNED_SETTING_STATEMENT_MAX &&
        message->signature.len > 0 && message->signature.len <= SIGNATURE_MAX;
}

int signed_setting_parse(
    struct signed_setting **item, const Zhurnal__V1__Order *message, struct error *err)
{
    *item = NULL;
    if (!has_form(message)) {
        return error_set(err, STATUS_INVALID,
            "a signed setting is either a certificate, or a statement with its signature");
    }
    size_t size = message->certificate.len + message->statement.len + message->signature.len;
    struct signed_setting *made = calloc(1, sizeof *made + size + message->statement.len);
    if (made == NULL) {
        return no_memory(err);
    }
    uint8_t *room = (uint8_t *)(made + 1);
    zhurnal__v1__order__init(&made->message);
    made->message.certificate = copy_field(message->certificate, &room);
    made->message.statement = copy_field(message->statement, &room);
    made->message.signature = copy_field(message->signature, &room);
    int status = message->certificate.len > 0 ? read_certificate(made, err)
                                              : read_statement(made, room, err);
    if (status != STATUS_OK) {
        free(made);
        return status;
    }
    *item = made;
    return STATUS_OK;
}

int signed_setting_decode(struct signed_setting **item, struct bytes encoded, struct error *err)
{
    struct arena arena;
    *item = NULL;
    if (encoded.size > SIGNED_SETTING_ENCODED_MAX) {
        return error_set(err, STATUS_INVALID, "a signed setting is too large");
    }
    arena_init(&arena, guard_arena_limit(SIGNED_SETTING_ENCODED_MAX));
    const ProtobufCMessage *message =
        guard_decode(&zhurnal__v1__order__descriptor, encoded, &arena, err);
    int status = message != NULL           ? signed_setting_parse(item, (const void *)message, err)
        : arena.status == STATUS_NO_MEMORY ? no_memory(err)
                                           : error_wrap(err, STATUS_INVALID, "a signed setting");
    arena_reset(&arena);
    return status;
}

int signed_setting_encode(const struct signed_setting *item, struct buffer *out)
{
    size_t size = zhurnal__v1__order__get_packed_size(&item->message);
    assert(size > 0 && size <= SIGNED_SETTING_ENCODED_MAX);
    uint8_t *room = buffer_reserve(out, size);
    if (room == NULL) {
        return STATUS_NO_MEMORY;
    }
    buffer_commit(out, zhurnal__v1__order__pack(&item->message, room));
    return STATUS_OK;
}

/* ---- verifying ---- */

int signed_setting_verifier_create(
    struct signed_setting_verifier **verifier, struct bytes authority, struct error *err)
{
    *verifier = NULL;
    struct signed_setting_verifier *made = calloc(1, sizeof *made);
    if (made == NULL) {
        return no_memory(err);
    }
    mbedtls_x509_crt_init(&made->roots);
    int status = mbed_parse_certificates(&made->roots, authority, err);
    if (status != STATUS_OK) {
        signed_setting_verifier_destroy(made);
        return error_wrap(err, status, "the CA");
    }
    const mbedtls_x509_crt *root = &made->roots;
    for (; root != NULL && !made->has_cluster; root = root->next) {
        const struct bytes der = bytes_of(root->raw.p, root->raw.len);
        made->has_cluster = identity_authority_from_der(der, made->cluster, NULL) == STATUS_OK;
    }
    *verifier = made;
    return STATUS_OK;
}

void signed_setting_verifier_destroy(struct signed_setting_verifier *verifier)
{
    if (verifier != NULL) {
        mbedtls_x509_crt_free(&verifier->roots);
        free(verifier);
    }
}

/* Like TLS, this trusts every authority in ca.pem. */
static bool is_signed(struct signed_setting_verifier *verifier, const struct signed_setting *item)
{
    const struct bytes signature = field_bytes(item->message.signature);
    for (mbedtls_x509_crt *root = &verifier->roots; root != NULL; root = root->next) {
        if (mbedtls_pk_verify(&root->pk, MBEDTLS_MD_SHA256, item->id, SIGNED_SETTING_ID_SIZE,
                signature.data, signature.size) == 0) {
            return true;
        }
    }
    return false;
}

static bool is_certified(
    struct signed_setting_verifier *verifier, const struct signed_setting *item)
{
    const uint32_t dates = MBEDTLS_X509_BADCERT_EXPIRED | MBEDTLS_X509_BADCERT_FUTURE;
    const struct bytes der = signed_setting_der(item);
    uint32_t flags = 0;
    mbedtls_x509_crt crt;
    mbedtls_x509_crt_init(&crt);
    bool good = mbedtls_x509_crt_parse_der(&crt, der.data, der.size) == 0 &&
        (item->kind != SIGNED_AUTHORITY || mbed_is_one_of(&crt, &verifier->roots));
    if (good) {
        int code = mbedtls_x509_crt_verify(&crt, &verifier->roots, NULL, NULL, &flags, NULL, NULL);
        good = code == 0 || (code == MBEDTLS_ERR_X509_CERT_VERIFY_FAILED && (flags & ~dates) == 0);
    }
    mbedtls_x509_crt_free(&crt);
    return good;
}

int signed_setting_verify(
    struct signed_setting_verifier *verifier, const struct signed_setting *item, struct error *err)
{
    if (verifier->has_cluster &&
        memcmp(item->certificate.identity.cluster, verifier->cluster, UUID_SIZE) != 0) {
        return error_set(err, STATUS_INVALID, "a signed setting is for another cluster");
    }
    bool good = signed_setting_der(item).size > 0 ? is_certified(verifier, item)
                                                  : is_signed(verifier, item);
    return good ? STATUS_OK
                : error_set(err, STATUS_INVALID,
                      "a signed setting has no valid signature of the cluster's CA");
}

bool signed_setting_replaces(
    const struct signed_setting *item, const uint8_t key_sha256[SHA256_SIZE])
{
    return item->kind == SIGNED_TAKEOVER &&
        memcmp(item->former_key_sha256, key_sha256, SHA256_SIZE) == 0;
}
