/* One signed item: something that the cluster's CA has signed (proto/zhurnal/v1/order.proto). An
 * item never changes. Trust it only after signed_setting_verify(), or if it is in a set.
 *
 * Threads: any may read an item. A signed_setting_verifier belongs to one thread at a time. */
#ifndef RPC_CLUSTER_SIGNED_SETTINGS_SIGNED_SETTING_H
#define RPC_CLUSTER_SIGNED_SETTINGS_SIGNED_SETTING_H

#include "base/buffer.h"
#include "proto/codec/field_bytes.h"
#include "rpc/certs/certificate.h"
#include <zhurnal/v1/order.pb-c.h>

enum {
    SIGNED_SETTING_ID_SIZE = SHA256_SIZE,
    SIGNED_RECIPIENT_SIZE = 32,
    SIGNED_SETTING_WHY_MAX = 500,        /* In bytes. */
    SIGNED_SETTING_KEY_SIZE = 48,        /* A setting's key, with its NUL. */
    SIGNED_SETTING_STATEMENT_MAX = 2048, /* In bytes. Older versions refuse larger statements. */
    SIGNED_SETTING_ENCODED_MAX = IDENTITY_DER_MAX + 64, /* The largest encoded signed item. */
};

enum signed_setting_kind {
    SIGNED_CERTIFICATE, /* A certificate of a node or a caller. */
    SIGNED_AUTHORITY,   /* A certificate of the authority itself, with its name and key. */
    SIGNED_REVOCATION,
    SIGNED_RECIPIENT,
    SIGNED_VALUE,
    SIGNED_TAKEOVER, /* Says that this CA has replaced an earlier CA. */
    SIGNED_UNKNOWN,  /* A statement of a later version. It is kept and passed on. */
};

/* All pointers lead into the item's own memory. */
struct signed_setting {
    enum signed_setting_kind kind;
    /* The item's id is the hash that the CA has signed. It does not cover the signature, because
     * anybody can turn one ECDSA signature into another valid one. */
    uint8_t id[SIGNED_SETTING_ID_SIZE];
    Zhurnal__V1__Order message;

    /* Complete only for SIGNED_CERTIFICATE and SIGNED_AUTHORITY. Other items set just
     * identity.cluster, and a revocation also the revoked kind, name and node. */
    struct certificate certificate;

    /* Of two items about one thing, the higher number wins. Certificates set neither field. */
    uint64_t number;
    char why[SIGNED_SETTING_WHY_MAX + 1]; /* The reason, typed by a person. Escape it to show it. */
    bool is_removal; /* For SIGNED_REVOCATION: no other portal is expected in its place. */
    /* If a revocation is tied to an epoch: that epoch, and the revoked machine's node. Else 0. */
    uint64_t epoch, machine;
    uint8_t recipient[SIGNED_RECIPIENT_SIZE];
    /* These are for SIGNED_VALUE. If `value` and `sealed` (encrypted) are empty, `key` is unset. */
    const char *key, *value; /* Escape `value` before showing it. */
    struct bytes sealed;
    /* These are set for SIGNED_TAKEOVER. */
    uint8_t former_key_sha256[SHA256_SIZE]; /* Hash of the replaced CA's key; zeros if unknown. */
    bool is_stolen, has_new_portal_key;
};

struct signed_setting_verifier;

/* authority is PEM text, and is copied. The caller owns *verifier; it is NULL on failure. */
int signed_setting_verifier_create(
    struct signed_setting_verifier **verifier, struct bytes authority, struct error *err);
/* NULL is allowed. */
void signed_setting_verifier_destroy(struct signed_setting_verifier *verifier);

/* Parses an item without verifying it: to get its id, or to decide whether it is worth the time of
 * signed_setting_verify(). Release *item with free(); it is NULL on failure. Returns STATUS_INVALID
 * with a sentence, or STATUS_NO_MEMORY. */
int signed_setting_parse(
    struct signed_setting **item, const Zhurnal__V1__Order *message, struct error *err);
/* Like signed_setting_parse(), for an encoded zhurnal.v1.Order. */
int signed_setting_decode(struct signed_setting **item, struct bytes encoded, struct error *err);
/* Returns STATUS_INVALID with a sentence unless this authority has signed the item for its own
 * cluster. The dates of a certificate do not matter. It takes about 2 ms. */
int signed_setting_verify(
    struct signed_setting_verifier *verifier, const struct signed_setting *item, struct error *err);

/* Appends the encoded zhurnal.v1.Order to out. Returns STATUS_OK or STATUS_NO_MEMORY. */
int signed_setting_encode(const struct signed_setting *item, struct buffer *out);

/* Computes the hash that the authority signs for an encoded OrderStatement. */
void signed_setting_statement_id(struct bytes statement, uint8_t id[SIGNED_SETTING_ID_SIZE]);

/* Whether the item says that the authority with this key was replaced. */
bool signed_setting_replaces(
    const struct signed_setting *item, const uint8_t key_sha256[SHA256_SIZE]);

/* The DER of a certificate; empty for a statement. */
static inline struct bytes signed_setting_der(const struct signed_setting *item)
{
    return field_bytes(item->message.certificate);
}

#endif
