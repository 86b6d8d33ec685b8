/* Reads a certificate file, to show it to people and to warn before it expires. Any thread. */
#ifndef RPC_CERTS_CERTIFICATE_H
#define RPC_CERTS_CERTIFICATE_H

#include "base/buffer.h"
#include "rpc/certs/identity.h"

enum { CERTIFICATE_EARLY_S = 3600 }; /* Validity starts this early, because clocks differ. */

struct certificate {
    bool authority; /* For a CA's certificate, only identity.cluster is set. */
    struct identity identity;
    int64_t not_before_s; /* Seconds since 1970 UTC. */
    int64_t not_after_s;
    uint8_t key_sha256[SHA256_SIZE];    /* Hash of the public key: SubjectPublicKeyInfo in DER. */
    uint8_t hosts_sha256[SHA256_SIZE];  /* Hash of the DNS names and addresses. */
    uint8_t signed_sha256[SHA256_SIZE]; /* Hash of the part that the authority has signed. */
    unsigned host_count;
};

/* Reads the first certificate of a PEM file. Returns STATUS_UNAUTHENTICATED if it contains no
 * identity. */
int certificate_describe(const char *path, struct certificate *certificate, struct error *err);

/* Like certificate_describe(), for PEM text in memory. */
int certificate_parse(struct bytes pem, struct certificate *certificate, struct error *err);
/* Like certificate_describe(), for DER in memory. */
int certificate_parse_der(struct bytes der, struct certificate *certificate, struct error *err);

/* These convert the first certificate of PEM text to DER, or DER to PEM, and append it to out. */
int certificate_to_der(struct bytes pem, struct buffer *out, struct error *err);
int certificate_to_pem(struct bytes der, struct buffer *out, struct error *err);

/* Copies a DNS name or an address of the certificate, as text. The name that each node has from its
 * id does not count. Returns false if there is no host at this position. */
bool certificate_host(struct bytes der, unsigned position, char *host, size_t size);

/* True if both have the same key and identity, and a has the hosts of b or more hosts. A key gets
 * more hosts only by authority_certify_host(), which keeps the earlier ones. */
bool certificate_can_replace(const struct certificate *a, const struct certificate *b);

/* Whether a validity is so long that only pairing a machine or `cert renew` can have given it. */
bool certificate_life_is_long(int64_t life_s);

/* How long before its end a certificate should be renewed, in seconds: a fifth of its life, but at
 * least 30 and at most 180 days. So the warning comes before a summer's holidays. */
int64_t certificate_warning_s(int64_t not_before_s, int64_t not_after_s);

#endif
