/* Makes signed items with the authority's key, and adds them to a set. For a certificate, call
 * authority_certify() or authority_issue(), and then signed_settings_add_pem().
 *
 * now_ms is the time in milliseconds since 1970 UTC. why may be NULL. Threads: the set's. Errors:
 * STATUS_INVALID with a sentence for a wrong name or reason, and those of signed_settings_add(). */
#ifndef RPC_CLUSTER_SIGNED_SETTINGS_SETTINGS_SIGN_H
#define RPC_CLUSTER_SIGNED_SETTINGS_SETTINGS_SIGN_H

#include "rpc/certs/authority.h"
#include "rpc/cluster/signed_settings/signed_settings.h"

struct settings_signer {
    struct signed_settings *settings;
    const struct authority *authority;
    int64_t now_ms;
    const char *why;
    /* Revocations of machines and their portals are tied to this epoch. 0: to no epoch. */
    uint64_t epoch;
};

/* Revokes all certificates of this name permanently. A node's name is its id with 16 digits. Does
 * nothing if the name is revoked already. */
int signed_settings_revoke(const struct settings_signer *signer, enum identity_kind kind,
    const char *name, struct error *err);

/* Revokes a portal's certificates, unless they are revoked already. `node` is the node on the
 * portal's machine, or 0 if none. */
int signed_settings_revoke_portal(
    const struct settings_signer *signer, const char *name, uint64_t node, struct error *err);

/* Revokes a node, and the portal on its machine: the front ends portal-ID and school-ID, where ID
 * is the node's id with 16 digits, if the set has a certificate of such a name. Whoever has the
 * machine has both keys. */
int signed_settings_revoke_machine(
    const struct settings_signer *signer, uint64_t node, struct error *err);

/* Convert between a node's id and the ID in the name "portal-ID" of its machine's portal. That ID
 * has the count of the machine's earlier portals as a ninth hex digit. 0: the id does not fit. */
uint64_t signed_settings_portal_id(uint64_t node, unsigned earlier);
uint64_t signed_settings_portal_node(uint64_t id);
/* Returns the id of the node on the machine of the portal "portal-ID". 0: the name has no id. */
uint64_t signed_settings_node_of_portal(const char *name);

/* Revokes a portal, and notes that no other portal is expected in its place. If the name is already
 * revoked without that note, it signs a second revocation with the note. */
int signed_settings_remove_portal(
    const struct settings_signer *signer, const char *name, struct error *err);

/* Sets the public key for which backups are encrypted. Does nothing if it is already set. */
int signed_settings_set_recipient(const struct settings_signer *signer,
    const uint8_t recipient[SIGNED_RECIPIENT_SIZE], struct error *err);

/* Signs a value for a setting (settings.h), or unsets it if `value` and `sealed` are empty. It
 * signs even a value that seems to be in force already, because the set may lack a later change. */
int signed_settings_set(const struct settings_signer *signer, const char *key, const char *value,
    struct bytes sealed, struct error *err);

/* Signs the setting that settings_epoch_key() names for this epoch, unless the set has it. */
int signed_settings_confirm(
    const struct settings_signer *signer, const char *prefix, uint64_t epoch, struct error *err);

/* Signs a statement that this authority has replaced another one. Does nothing if the set has such
 * a statement already. */
int signed_settings_take_over(
    const struct settings_signer *signer, const Zhurnal__V1__Takeover *takeover, struct error *err);

#endif
