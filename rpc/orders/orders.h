/* A set of orders (order.h). It only grows, and takes only what its authority has signed. So two
 * sets are merged by adding each to the other, in any sequence and through anybody's hands.
 *
 * The set owns its orders. A pointer to one is valid until orders_destroy(), but its position
 * changes when the set grows.
 *
 * Threads: one at a time. */
#ifndef RPC_ORDERS_ORDERS_H
#define RPC_ORDERS_ORDERS_H

#include "rpc/orders/order.h"

/* They are counted apart, so that certificates never take the room of a revocation. */
enum { ORDERS_CERTIFICATES_MAX = 4096, ORDERS_STATEMENTS_MAX = 4096 };

struct orders;

/* Creates an empty set. authority is the text of ca.pem, and is copied. The caller owns *orders; it
 * is NULL on failure. */
int orders_create(struct orders **orders, struct bytes authority, struct error *err);
/* The same with the path of ca.pem. */
int orders_create_for(struct orders **orders, const char *authority_path, struct error *err);
/* NULL is allowed. */
void orders_destroy(struct orders *orders);

/* ---- adding ---- */

/* Checks the signature and adds a copy. An order that the set has already is no error, and costs no
 * check. Returns STATUS_INVALID with a sentence for a forged or malformed order, STATUS_FULL or
 * STATUS_NO_MEMORY. */
int orders_add(struct orders *orders, const Zhurnal__V1__Order *message, struct error *err);
/* The same for a certificate, as DER or as the first one of PEM text. */
int orders_add_der(struct orders *orders, struct bytes der, struct error *err);
int orders_add_pem(struct orders *orders, struct bytes pem, struct error *err);
/* The same for the result of order_parse(). The set takes it over, also on failure. */
int orders_take(struct orders *orders, struct order *order, struct error *err);

/* ---- the whole set ---- */

size_t orders_count(const struct orders *orders);
/* It grows with each new order or lineage, so it tells whether there is something to follow. */
size_t orders_version(const struct orders *orders);
/* position < orders_count(). The orders are sorted by id. */
const struct order *orders_at(const struct orders *orders, size_t position);
/* NULL: the set has no such order. */
const struct order *orders_find(const struct orders *orders, struct bytes id);
/* Releases before 0.4.0 cannot read a limited certificate, and take no order that follows it in a
 * message. So what goes to them is without these. */
bool orders_includes(const struct order *order, bool with_limited);
/* Equal for equal sets. */
void orders_digest(const struct orders *orders, bool with_limited, uint8_t digest[SHA256_SIZE]);
/* The text that the set was created with. */
struct bytes orders_authority_pem(const struct orders *orders);
/* For checking an order that is not to be added. Borrowed as long as the set. */
struct order_verifier *orders_verifier(struct orders *orders);

/* ---- the holder's cluster ---- */

/* It decides whether a revocation that names its epoch holds. NULL: the set knows none, and ignores
 * all of those. Valid until the lineage changes. */
const Zhurnal__V1__Lineage *orders_lineage(const struct orders *orders);
/* Keeps a copy. Returns STATUS_OK or STATUS_NO_MEMORY. */
int orders_set_lineage(struct orders *orders, const Zhurnal__V1__Lineage *lineage);
/* The same for what a node has answered, which may be NULL. It is passed over if that node is
 * behind. */
int orders_hear_lineage(struct orders *orders, const Zhurnal__V1__Lineage *lineage);
/* Whether the order is a revocation that does not hold in the holder's cluster. */
bool orders_ignore(const struct orders *orders, const struct order *order);

/* ---- what the orders say ---- */

/* The revocation of this kind and name, whatever the certificate. One that names no epoch comes
 * first. NULL: there is none, or it is ignored. */
const struct order *orders_revocation(
    const struct orders *orders, enum identity_kind kind, const char *name);
/* The same, also if it is ignored. */
const struct order *orders_any_revocation(
    const struct orders *orders, enum identity_kind kind, const char *name);

static inline bool orders_revoked(const struct orders *orders, const struct identity *identity)
{
    return orders_revocation(orders, identity->kind, identity->name) != NULL;
}

/* The order by which `portal remove` has revoked this front end. NULL: there is none. */
const struct order *orders_removal(const struct orders *orders, const char *name);

/* Whether the set has a certificate of this kind and name. */
bool orders_certify(const struct orders *orders, enum identity_kind kind, const char *name);

/* The recipient with the highest number. NULL: there is none. */
const struct order *orders_recipient(const struct orders *orders);

/* Of the orders about this setting, the one with the highest number. It may be one that unsets the
 * key. NULL: there is none. */
const struct order *orders_setting(const struct orders *orders, const char *key);

/* The takeover with the highest number. NULL: the authority is the cluster's first one. */
const struct order *orders_takeover(const struct orders *orders);

/* Of the certificates with the key, the identity and the hosts of `own` that have begun at now_s,
 * the one that lasts longest, and of those the one with most hosts. own may be the authority's.
 * NULL: none is better than own. */
const struct order *orders_longest(
    const struct orders *orders, const struct certificate *own, int64_t now_s);

#endif
