/* One order: something that the cluster's authority has signed. proto/zhurnal/v1/order.proto has
 * its form. An order never changes. Believe it only after order_verify(), or if a set holds it.
 *
 * Threads: an order may be read by any; an order_verifier belongs to one at a time. */
#ifndef RPC_ORDERS_ORDER_H
#define RPC_ORDERS_ORDER_H

#include "base/buffer.h"
#include "rpc/certs/certificate.h"
#include <zhurnal/v1/order.pb-c.h>

enum {
    ORDER_ID_SIZE = SHA256_SIZE,
    ORDER_RECIPIENT_SIZE = 32,
    ORDER_WHY_MAX = 500,                       /* In bytes. */
    ORDER_KEY_SIZE = 48,                       /* Of a setting, with its NUL. */
    ORDER_STATEMENT_MAX = 2048,                /* Older versions refuse a larger one. */
    ORDER_ENCODED_MAX = IDENTITY_DER_MAX + 64, /* Of a zhurnal.v1.Order. */
};

enum order_kind {
    ORDER_CERTIFICATE, /* Of a node or a caller. */
    ORDER_AUTHORITY,   /* A certificate of the authority itself, with its name and key. */
    ORDER_REVOCATION,
    ORDER_RECIPIENT,
    ORDER_SETTING,
    ORDER_TAKEOVER, /* The authority has taken the place of another one. */
    ORDER_UNKNOWN,  /* A statement of a later version. It is kept and passed on. */
};

/* All pointers lead into the order's own memory. */
struct order {
    enum order_kind kind;
    /* The hash that the authority has signed. Anybody can turn one ECDSA signature into another
     * valid one, so the signature is no part of it. */
    uint8_t id[ORDER_ID_SIZE];
    Zhurnal__V1__Order message;

    /* Of ORDER_CERTIFICATE and ORDER_AUTHORITY. Of a statement only the cluster in its identity is
     * set, and of a revocation also the kind, the name and the node. */
    struct certificate certificate;

    /* Of statements. */
    uint64_t number;
    char why[ORDER_WHY_MAX + 1]; /* Text from people: escape it. */
    bool is_removal;             /* Of ORDER_REVOCATION: no portal is expected in its place. */
    /* Of an ORDER_REVOCATION that names its epoch, and otherwise 0. machine is a node's id. */
    uint64_t epoch, machine;
    uint8_t recipient[ORDER_RECIPIENT_SIZE];
    /* Of ORDER_SETTING. With an empty value and nothing sealed, it unsets the key. */
    const char *key, *value; /* Escape the value. */
    struct bytes sealed;
    /* Of ORDER_TAKEOVER. */
    uint8_t former_key_sha256[SHA256_SIZE]; /* Zeros: it is not known. */
    bool is_stolen, has_new_portal_key;
};

struct order_verifier;

/* authority is PEM text, and is copied. The caller owns *verifier; it is NULL on failure. */
int order_verifier_create(
    struct order_verifier **verifier, struct bytes authority, struct error *err);
/* NULL is allowed. */
void order_verifier_destroy(struct order_verifier *verifier);

/* Reads an order without believing it: for its id, or to learn whether it is worth the time of
 * order_verify(). Release *order with free(); it is NULL on failure. Returns STATUS_INVALID with a
 * sentence, or STATUS_NO_MEMORY. */
int order_parse(struct order **order, const Zhurnal__V1__Order *message, struct error *err);
/* The same for an encoded zhurnal.v1.Order. */
int order_decode(struct order **order, struct bytes encoded, struct error *err);
/* Returns STATUS_INVALID with a sentence unless this authority has signed the order for its own
 * cluster. The dates of a certificate do not matter. It takes about 2 ms. */
int order_verify(struct order_verifier *verifier, const struct order *order, struct error *err);

/* Appends the encoded zhurnal.v1.Order to out. Returns STATUS_OK or STATUS_NO_MEMORY. */
int order_encode(const struct order *order, struct buffer *out);

/* The hash that the authority signs for an encoded OrderStatement. */
void order_statement_id(struct bytes statement, uint8_t id[ORDER_ID_SIZE]);

/* Whether the order says that the authority with this key was replaced. */
bool order_replaces(const struct order *order, const uint8_t key_sha256[SHA256_SIZE]);

/* The DER of a certificate; empty for a statement. */
static inline struct bytes order_der(const struct order *order)
{
    return bytes_of(order->message.certificate.data, order->message.certificate.len);
}

#endif
