#include "rpc/cluster/signed_settings/settings_sign.h"

#include "proto/codec/guard.h"
#include "rpc/cluster/signed_settings/settings.h"

#include <stdio.h>

/* Numbers a new item; the highest number wins. It is the time, because the signer may lack recent
 * items. It is also above all known numbers, so that a clock that is behind does no harm. */
static uint64_t next_number(const struct settings_signer *signer)
{
    uint64_t number = signer->now_ms > 0 ? (uint64_t)signer->now_ms : 1;
    for (size_t i = 0; i < signed_settings_count(signer->settings); i++) {
        uint64_t known = signed_settings_at(signer->settings, i)->number;
        number = known >= number ? known + 1 : number;
    }
    return number;
}

/* The casts are safe: the messages are only encoded or copied. */
static int sign(
    const struct settings_signer *signer, Zhurnal__V1__OrderStatement *statement, struct error *err)
{
    const char *why = signer->why != NULL ? signer->why : "";
    if (strlen(why) > SIGNED_SETTING_WHY_MAX || !guard_is_text(bytes_of_text(why))) {
        return error_set(err, STATUS_INVALID, "a reason is UTF-8 text of at most %d bytes",
            SIGNED_SETTING_WHY_MAX);
    }
    statement->cluster.data = (uint8_t *)authority_cluster(signer->authority);
    statement->cluster.len = UUID_SIZE;
    statement->number = next_number(signer);
    statement->why = (char *)why;
    if (zhurnal__v1__order_statement__get_packed_size(statement) > SIGNED_SETTING_STATEMENT_MAX) {
        return error_set(err, STATUS_INVALID, "a signed setting has at most %d bytes",
            SIGNED_SETTING_STATEMENT_MAX);
    }

    uint8_t encoded[SIGNED_SETTING_STATEMENT_MAX];
    uint8_t id[SIGNED_SETTING_ID_SIZE];
    struct buffer signature = {0};
    Zhurnal__V1__Order item = ZHURNAL__V1__ORDER__INIT;
    item.statement.data = encoded;
    item.statement.len = zhurnal__v1__order_statement__pack(statement, encoded);
    signed_setting_statement_id(bytes_of(encoded, item.statement.len), id);
    int status = authority_sign(signer->authority, id, &signature, err);
    if (status == STATUS_OK) {
        item.signature.data = (uint8_t *)buffer_bytes(&signature).data;
        item.signature.len = signature.size;
        status = signed_settings_add(signer->settings, &item, err);
    }
    buffer_deinit(&signature);
    return status;
}

/* `machine` is the id of the node on the key's machine. If 0, the revocation is for all epochs. */
static int revoke_name(const struct settings_signer *signer, enum identity_kind kind,
    const char *name, uint64_t machine, bool is_removal, struct error *err)
{
    Zhurnal__V1__OrderStatement statement = ZHURNAL__V1__ORDER_STATEMENT__INIT;
    Zhurnal__V1__Principal revoked = ZHURNAL__V1__PRINCIPAL__INIT;
    Zhurnal__V1__EpochRevocation in_epoch = ZHURNAL__V1__EPOCH_REVOCATION__INIT;
    char digits[HEX_ID_SIZE];
    if (kind == IDENTITY_NODE && !hex_parse_id(name, &machine)) {
        return error_set(err, STATUS_INVALID, "a node's id is 1 to 16 hexadecimal digits");
    }
    name = kind == IDENTITY_NODE ? hex_id(machine, digits) : name;
    if (!identity_name_is_valid(name)) {
        return error_set(err, STATUS_INVALID,
            "a name is 1 to %d of the characters A-Z a-z 0-9 . _ -", IDENTITY_NAME_SIZE - 1);
    }
    const bool names_epoch = signer->epoch != 0 && machine != 0;
    const struct signed_setting *known = is_removal
        ? signed_settings_removal(signer->settings, name)
        : signed_settings_revocation(signer->settings, kind, name);
    if (known != NULL && (known->epoch == 0 || names_epoch)) {
        return STATUS_OK;
    }
    revoked.kind = (Zhurnal__V1__PrincipalKind)kind;
    revoked.name = (char *)name;
    if (names_epoch) {
        in_epoch.revoked = &revoked;
        in_epoch.epoch = signer->epoch;
        in_epoch.machine = machine;
        statement.revoked_in_epoch = &in_epoch;
    } else {
        statement.revoked = &revoked;
    }
    statement.portal_removed = is_removal;
    return sign(signer, &statement, err);
}

enum { NODE_BITS = 32, EARLIER_MAX = 15 };

uint64_t signed_settings_portal_id(uint64_t node, unsigned earlier)
{
    const bool fits = earlier == 0 || (node != 0 && node <= UINT32_MAX && earlier <= EARLIER_MAX);
    return fits ? (uint64_t)earlier << NODE_BITS | node : 0;
}

uint64_t signed_settings_portal_node(uint64_t id)
{
    return id >> NODE_BITS <= EARLIER_MAX ? id & UINT32_MAX : id;
}

uint64_t signed_settings_node_of_portal(const char *name)
{
    const char *dash = strchr(name, '-');
    uint64_t id;
    return dash != NULL && hex_parse_id(dash + 1, &id) ? signed_settings_portal_node(id) : 0;
}

int signed_settings_revoke(const struct settings_signer *signer, enum identity_kind kind,
    const char *name, struct error *err)
{
    return revoke_name(signer, kind, name, 0, false, err);
}

int signed_settings_revoke_portal(
    const struct settings_signer *signer, const char *name, uint64_t node, struct error *err)
{
    return revoke_name(signer, IDENTITY_FRONTEND, name, node, false, err);
}

int signed_settings_remove_portal(
    const struct settings_signer *signer, const char *name, struct error *err)
{
    return revoke_name(signer, IDENTITY_FRONTEND, name, 0, true, err);
}

int signed_settings_revoke_machine(
    const struct settings_signer *signer, uint64_t node, struct error *err)
{
    static const char *const PORTALS[] = {"portal", "school"};
    char digits[HEX_ID_SIZE];
    int status = signed_settings_revoke(signer, IDENTITY_NODE, hex_id(node, digits), err);
    for (size_t i = 0; i < sizeof PORTALS / sizeof *PORTALS && status == STATUS_OK; i++) {
        char name[IDENTITY_NAME_SIZE];
        for (unsigned earlier = 0;
             signed_settings_portal_id(node, earlier) != 0 && status == STATUS_OK; earlier++) {
            (void)snprintf(name, sizeof name, "%s-%s", PORTALS[i],
                hex_id(signed_settings_portal_id(node, earlier), digits));
            if (signed_settings_certify(signer->settings, IDENTITY_FRONTEND, name)) {
                status = signed_settings_revoke_portal(signer, name, node, err);
            }
        }
    }
    return status;
}

int signed_settings_set_recipient(const struct settings_signer *signer,
    const uint8_t recipient[SIGNED_RECIPIENT_SIZE], struct error *err)
{
    Zhurnal__V1__OrderStatement statement = ZHURNAL__V1__ORDER_STATEMENT__INIT;
    const struct signed_setting *present = signed_settings_recipient(signer->settings);
    if (present != NULL && memcmp(present->recipient, recipient, SIGNED_RECIPIENT_SIZE) == 0) {
        return STATUS_OK;
    }
    statement.recipient.data = (uint8_t *)recipient;
    statement.recipient.len = SIGNED_RECIPIENT_SIZE;
    return sign(signer, &statement, err);
}

int signed_settings_set(const struct settings_signer *signer, const char *key, const char *value,
    struct bytes sealed, struct error *err)
{
    Zhurnal__V1__OrderStatement statement = ZHURNAL__V1__ORDER_STATEMENT__INIT;
    Zhurnal__V1__Setting setting = ZHURNAL__V1__SETTING__INIT;
    size_t count = 0;
    for (size_t i = 0; i < signed_settings_count(signer->settings); i++) {
        count += signed_settings_at(signer->settings, i)->kind == SIGNED_VALUE;
    }
    if (count >= SETTINGS_CHANGES_MAX) {
        return error_set(err, STATUS_FULL,
            "the settings were changed %d times, and the remaining space in the signed settings is "
            "reserved for revocations: use the configuration files",
            SETTINGS_CHANGES_MAX);
    }
    setting.key = (char *)key;
    setting.value = (char *)value;
    setting.sealed = (ProtobufCBinaryData){.data = (uint8_t *)sealed.data, .len = sealed.size};
    statement.setting = &setting;
    return sign(signer, &statement, err);
}

int signed_settings_confirm(
    const struct settings_signer *signer, const char *prefix, uint64_t epoch, struct error *err)
{
    char key[SIGNED_SETTING_KEY_SIZE];
    return settings_confirmed(signer->settings, prefix, epoch)
        ? STATUS_OK
        : signed_settings_set(
              signer, settings_epoch_key(prefix, epoch, key), "yes", bytes_of(NULL, 0), err);
}

int signed_settings_take_over(
    const struct settings_signer *signer, const Zhurnal__V1__Takeover *takeover, struct error *err)
{
    Zhurnal__V1__OrderStatement statement = ZHURNAL__V1__ORDER_STATEMENT__INIT;
    const ProtobufCBinaryData former = takeover->former_key_sha256;
    for (size_t i = 0; i < signed_settings_count(signer->settings); i++) {
        const struct signed_setting *item = signed_settings_at(signer->settings, i);
        if (former.len == SHA256_SIZE ? signed_setting_replaces(item, former.data)
                                      : item->kind == SIGNED_TAKEOVER) {
            return STATUS_OK;
        }
    }
    statement.takeover = (Zhurnal__V1__Takeover *)takeover;
    return sign(signer, &statement, err);
}
