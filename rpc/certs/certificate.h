/* Reads a certificate file, to show it to people and to warn before it expires. Any thread. */
#ifndef RPC_CERTS_CERTIFICATE_H
#define RPC_CERTS_CERTIFICATE_H

#include "rpc/certs/identity.h"

struct certificate {
    bool authority; /* Of an authority, only identity.cluster is set. */
    struct identity identity;
    int64_t not_before_s; /* Seconds since 1970 UTC. */
    int64_t not_after_s;
};

/* Reads the first certificate of a PEM file. Returns STATUS_UNAUTHENTICATED if it contains no
 * identity. */
int certificate_describe(const char *path, struct certificate *certificate, struct error *err);

/* The same for PEM text in memory. */
int certificate_parse(struct bytes pem, struct certificate *certificate, struct error *err);

#endif
