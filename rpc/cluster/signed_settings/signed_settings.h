/* A set of signed items (signed_setting.h). It only grows, and accepts only what its CA signed. So
 * two sets are merged by adding each to the other, in any sequence and through any carrier.
 *
 * The set owns its items. A pointer to an item is valid until signed_settings_destroy(), but the
 * item's position changes when the set grows.
 *
 * Threads: one at a time. */
#ifndef RPC_CLUSTER_SIGNED_SETTINGS_SIGNED_SETTINGS_H
#define RPC_CLUSTER_SIGNED_SETTINGS_SIGNED_SETTINGS_H

#include "rpc/cluster/signed_settings/signed_setting.h"

/* Certificates have a limit of their own, so that they never take the room of a revocation. */
enum { SIGNED_SETTINGS_CERTIFICATES_MAX = 4096, SIGNED_SETTINGS_STATEMENTS_MAX = 4096 };

struct signed_settings;

/* Creates an empty set. authority is the text of ca.pem, and is copied. The caller owns *settings,
 * which is NULL on failure. */
int signed_settings_create(
    struct signed_settings **settings, struct bytes authority, struct error *err);
/* Like signed_settings_create(), with the path of ca.pem. */
int signed_settings_create_for(
    struct signed_settings **settings, const char *authority_path, struct error *err);
/* NULL is allowed. */
void signed_settings_destroy(struct signed_settings *settings);

/* ---- adding ---- */

/* Checks the signature and adds a copy. An item that the set has already is no error, and costs no
 * check. Returns STATUS_INVALID with a sentence for a forged or malformed item, STATUS_FULL or
 * STATUS_NO_MEMORY. */
int signed_settings_add(
    struct signed_settings *settings, const Zhurnal__V1__Order *message, struct error *err);
/* Like signed_settings_add(), for a certificate in DER, or for the first one in PEM text. */
int signed_settings_add_der(struct signed_settings *settings, struct bytes der, struct error *err);
int signed_settings_add_pem(struct signed_settings *settings, struct bytes pem, struct error *err);
/* Like signed_settings_add(), for a parsed item. The set takes ownership, also on failure. */
int signed_settings_take(
    struct signed_settings *settings, struct signed_setting *item, struct error *err);

/* ---- the whole set ---- */

size_t signed_settings_count(const struct signed_settings *settings);
/* Returns a number that grows with each new item or lineage, so callers can detect changes. */
size_t signed_settings_version(const struct signed_settings *settings);
/* position < signed_settings_count(). The items are sorted by id. */
const struct signed_setting *signed_settings_at(
    const struct signed_settings *settings, size_t position);
/* Returns NULL if the set has no such item. */
const struct signed_setting *signed_settings_find(
    const struct signed_settings *settings, struct bytes id);
/* Releases before 0.4.0 cannot read a limited certificate, and accept no item that follows it in a
 * message. So such certificates are left out for them (with_limited is false). */
bool signed_settings_includes(const struct signed_setting *item, bool with_limited);
/* Computes a digest of the set. Equal sets have equal digests. */
void signed_settings_digest(
    const struct signed_settings *settings, bool with_limited, uint8_t digest[SHA256_SIZE]);
/* Returns the text of ca.pem that the set was created with. */
struct bytes signed_settings_authority_pem(const struct signed_settings *settings);
/* Returns a verifier to check an item without adding it. It is valid as long as the set. */
struct signed_setting_verifier *signed_settings_verifier(struct signed_settings *settings);

/* ---- the holder's cluster ---- */

/* Returns the lineage: the cluster's epochs and members, which decide if a revocation tied to an
 * epoch applies. It is valid until it changes. NULL: there is none, and such revocations are
 * ignored. */
const Zhurnal__V1__Lineage *signed_settings_lineage(const struct signed_settings *settings);
/* Stores a copy of the cluster's epochs and members. Returns STATUS_OK or STATUS_NO_MEMORY. */
int signed_settings_set_lineage(
    struct signed_settings *settings, const Zhurnal__V1__Lineage *lineage);
/* Stores the epochs and members that a node has sent, unless they are NULL or older than ours. */
int signed_settings_hear_lineage(
    struct signed_settings *settings, const Zhurnal__V1__Lineage *lineage);
/* Whether the item is a revocation that is tied to an epoch, and does not apply in our cluster. */
bool signed_settings_ignore(
    const struct signed_settings *settings, const struct signed_setting *item);

/* ---- queries ---- */

/* Returns the revocation of this kind and name, whatever the certificate. One that names no epoch
 * is preferred. Returns NULL if there is none, or if it is ignored. */
const struct signed_setting *signed_settings_revocation(
    const struct signed_settings *settings, enum identity_kind kind, const char *name);
/* Like signed_settings_revocation(), but also finds one that signed_settings_ignore() excludes. */
const struct signed_setting *signed_settings_any_revocation(
    const struct signed_settings *settings, enum identity_kind kind, const char *name);

static inline bool signed_settings_revoked(
    const struct signed_settings *settings, const struct identity *identity)
{
    return signed_settings_revocation(settings, identity->kind, identity->name) != NULL;
}

/* Returns the item by which `portal remove` has revoked this front end, or NULL. */
const struct signed_setting *signed_settings_removal(
    const struct signed_settings *settings, const char *name);

/* Whether the set has a certificate of this kind and name. */
bool signed_settings_certify(
    const struct signed_settings *settings, enum identity_kind kind, const char *name);

/* Returns the latest item that sets the public key for backups, or NULL if there is none. */
const struct signed_setting *signed_settings_recipient(const struct signed_settings *settings);

/* Returns the item about this setting with the highest number, or NULL if there is none. That item
 * may be one that unsets the key. */
const struct signed_setting *signed_settings_value(
    const struct signed_settings *settings, const char *key);

/* Returns the latest item that says a CA was replaced, or NULL for the cluster's first CA. */
const struct signed_setting *signed_settings_takeover(const struct signed_settings *settings);

/* Returns the longest-lasting certificate that has the key, the identity and the hosts of `own`,
 * and is valid from now_s or earlier. A tie goes to the one with most hosts. `own` may be the
 * authority's certificate. Returns NULL if none is better than `own`. */
const struct signed_setting *signed_settings_longest(
    const struct signed_settings *settings, const struct certificate *own, int64_t now_s);

#endif
