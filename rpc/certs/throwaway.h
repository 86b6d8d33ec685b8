/* The certificates under which a new machine and the administrator meet, before the machine has one
 * of the cluster. Both sides derive the same throwaway authority from a secret, and each certifies
 * its own key by it. So the usual mutual TLS succeeds only between two who know the secret.
 *
 * These certificates are valid at any date, because a wrong clock is reported over this connection.
 * Any thread. */
#ifndef RPC_CERTS_THROWAWAY_H
#define RPC_CERTS_THROWAWAY_H

#include "rpc/certs/key_pair.h"

/* PEM texts. */
struct throwaway {
    struct buffer authority, certificate;
};

/* Certifies the key as the side that listens, or that calls. Call throwaway_deinit() in every
 * case. */
int throwaway_make(struct throwaway *made, struct bytes secret, const struct key_pair *pair,
    bool listens, struct error *err);
void throwaway_deinit(struct throwaway *made);

#endif
