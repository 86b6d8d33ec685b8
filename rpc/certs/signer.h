/* Signs with the key of a certificate, outside TLS, and checks such signatures. TLS uses the same
 * key, so hash a message behind a prefix of its own.
 *
 * Threads: one at a time for each signer; any for signer_verify(). */
#ifndef RPC_CERTS_SIGNER_H
#define RPC_CERTS_SIGNER_H

#include "base/bytes.h"
#include "base/sha256.h"
#include "base/status.h"

enum { SIGNER_SIGNATURE_MAX = 141 }; /* ECDSA in DER, on the largest curve. */

struct signer;

/* key is PEM text. The caller owns *signer; it is NULL on failure. */
int signer_create(struct signer **signer, struct bytes key, struct error *err);
/* NULL is allowed. */
void signer_destroy(struct signer *signer);

/* Returns the size of the signature, or 0 if memory runs out. */
size_t signer_sign(
    struct signer *signer, const uint8_t hash[SHA256_SIZE], uint8_t out[SIGNER_SIGNATURE_MAX]);

/* Whether the key of this certificate, in DER, has made the signature. It does not check who has
 * signed the certificate. */
bool signer_verify(
    struct bytes certificate, const uint8_t hash[SHA256_SIZE], struct bytes signature);

#endif
