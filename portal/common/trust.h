/* The portal's certificate and key, and the signed settings (rpc/cluster/signed_settings/). They
 * say which schools the portal serves, with which certificates, and whose cookies it accepts.
 *
 * Threads: the loop's. */
#ifndef PORTAL_COMMON_TRUST_H
#define PORTAL_COMMON_TRUST_H

#include "portal/common/contacts.h"
#include "rpc/certs/signer.h"
#include "rpc/cluster/signed_settings/signed_settings.h"

enum { TRUST_ISSUER_SIZE = 16 }; /* A portal is named by the start of its public key's SHA-256. */

struct trust;

/* Reads the files of [cluster]. The caller owns *trust; it is NULL on failure. */
int trust_open(struct trust **trust, const struct portal_config *config, struct error *err);
/* Reads certificates and key once more. On failure nothing changes. */
int trust_reload(struct trust *trust, const struct portal_config *config, struct error *err);
/* NULL is allowed. */
void trust_close(struct trust *trust);

/* Returns the signed settings, for exchanges with the nodes. Valid until trust_close(). */
struct signed_settings *trust_settings(struct trust *trust);
/* Writes the file of signed settings, if one is configured and the set has grown. */
int trust_save(struct trust *trust, struct error *err);
/* trust_refuse() notes a client that some node is configured to refuse. It is named as in the
 * answer to Status, such as "frontend school77". trust_forget_refused() empties that list. */
void trust_refuse(struct trust *trust, const char *caller);
void trust_forget_refused(struct trust *trust);

/* ---- the portal's own certificates ---- */

/* The schools for which there is a certificate of the portal's key, in ascending order. Returns how
 * many there are, which may be more than `most`. */
size_t trust_schools(const struct trust *trust, uint64_t *schools, size_t most);
/* Gives the contacts the best certificate for this school, and describes it in *chosen. If school
 * is 0 or has no certificate, the portal's own certificate is used. */
int trust_set_contacts(const struct trust *trust, uint64_t school,
    const struct node_addresses *addresses, struct contacts *contacts, struct certificate *chosen,
    struct error *err);

/* ---- cookies ---- */

const uint8_t *trust_own_issuer(const struct trust *trust);
/* As signer_sign(), with the portal's key. */
size_t trust_sign(
    struct trust *trust, const uint8_t hash[SHA256_SIZE], uint8_t out[SIGNER_SIGNATURE_MAX]);
/* Returns the certificate, in DER, with which this issuer serves the school today. Empty: the
 * issuer has none, or is revoked or refused. Valid until trust_close(). */
struct bytes trust_issuer(
    const struct trust *trust, const uint8_t issuer[TRUST_ISSUER_SIZE], uint64_t school);

#endif
