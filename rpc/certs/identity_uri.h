/* Reads and writes the URIs that identity.h describes, one at a time. Any thread. */
#ifndef RPC_CERTS_IDENTITY_URI_H
#define RPC_CERTS_IDENTITY_URI_H

#include "rpc/certs/identity.h"

enum { IDENTITY_LIMIT_URI_SIZE = IDENTITY_URI_SIZE + IDENTITY_LIST_SIZE };

/* Adds one URI to an identity that was zeroed at first. Returns STATUS_UNAUTHENTICATED with a
 * sentence if the URI is invalid or contradicts an earlier one. */
int identity_add_uri(struct identity *identity, struct bytes uri, struct error *err);

/* Writes "zhurnal://<cluster>/school/<id>" to out and returns out. */
char *identity_school_uri(
    const uint8_t cluster[UUID_SIZE], uint64_t school, char out[IDENTITY_URI_SIZE]);

/* Writes "zhurnal://<cluster>/<limit>/<word>,<word>" to out and returns out. */
char *identity_limit_uri(
    const struct identity *identity, enum identity_limit limit, char out[IDENTITY_LIMIT_URI_SIZE]);

/* Writes "zhurnal://<cluster>/authority" to out and returns out. Only an authority's own
 * certificate contains it. */
char *identity_authority_uri(const uint8_t cluster[UUID_SIZE], char out[IDENTITY_URI_SIZE]);
/* Reads the cluster from an authority's certificate. Returns STATUS_UNAUTHENTICATED with a sentence
 * for any other certificate. */
int identity_authority_from_der(struct bytes der, uint8_t cluster[UUID_SIZE], struct error *err);

/* Returns false if uri is not an authority's. */
bool identity_read_authority_uri(struct bytes uri, uint8_t cluster[UUID_SIZE]);

#endif
