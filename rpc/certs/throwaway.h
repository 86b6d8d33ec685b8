/* Temporary certificates for the connection between a new machine and the administrator, before the
 * machine has a certificate of the cluster. Both sides derive the same throwaway authority from a
 * secret, and sign their own keys with it. So mutual TLS succeeds only if both know the secret.
 *
 * These certificates are valid at any date, because a wrong clock is reported over this connection.
 * Any thread. */
#ifndef RPC_CERTS_THROWAWAY_H
#define RPC_CERTS_THROWAWAY_H

#include "rpc/certs/key_pair.h"

/* The certificate of the temporary CA, and the certificate that it has signed, both in PEM. */
struct throwaway {
    struct buffer authority, certificate;
};

/* Certifies the key for the server (`listens`) or the client. Always call throwaway_deinit(). */
int throwaway_make(struct throwaway *made, struct bytes secret, const struct key_pair *pair,
    bool listens, struct error *err);
void throwaway_deinit(struct throwaway *made);

#endif
