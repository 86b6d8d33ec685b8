/* An off-site backup copy has the certificate of a witness whose name begins with COPY_PREFIX.
 * Older versions can pass such a certificate on and revoke it, and their nodes give its holder
 * nothing but proofs. With an operator's certificate, the copy could remove members there.
 *
 * Pure. */
#ifndef RPC_CERTS_COPY_IDENTITY_H
#define RPC_CERTS_COPY_IDENTITY_H

#include "rpc/certs/identity.h"

#include <string.h>

#define COPY_PREFIX "backup-copy."

enum { COPY_TEXT_SIZE = 400 }; /* Limits a text that a backup copy reports, with the NUL. */

/* Returns the administrator's name for the copy, or NULL if the certificate is not a copy's. */
static inline const char *copy_name_of(enum identity_kind kind, const char *name)
{
    return kind == IDENTITY_WITNESS && strncmp(name, COPY_PREFIX, strlen(COPY_PREFIX)) == 0
        ? name + strlen(COPY_PREFIX)
        : NULL;
}

static inline bool identity_is_copy(const struct identity *identity)
{
    return identity != NULL && copy_name_of(identity->kind, identity->name) != NULL;
}

#endif
