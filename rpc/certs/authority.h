/* The certificate authority of a cluster. zhurnalctl creates and uses it; so does the first start
 * of a node on loopback. A running node needs only the authority's certificate, never its key.
 *
 * The authority's own certificate contains the cluster's id (as CN and as
 * zhurnal://<cluster>/authority), so issuing needs no other input. All keys are ECDSA on P-256.
 * Issued certificates follow the rules of identity.h.
 *
 * The caller passes the time, in seconds since 1970 UTC. Certificates are valid from one hour
 * earlier, because clocks differ, and never longer than the authority's.
 *
 * Threads: one at a time. Errors, each with a sentence: STATUS_INVALID for a request that cannot be
 * granted, STATUS_EXISTS for a file that would be overwritten, STATUS_IO. */
#ifndef RPC_CERTS_AUTHORITY_H
#define RPC_CERTS_AUTHORITY_H

#include "base/buffer.h"
#include "rpc/certs/identity.h"

enum {
    AUTHORITY_DAYS = 10958, /* 30 years. */
    CERTIFICATE_DAYS = 730,
    CERTIFICATE_HOSTS_MAX = 16,
};

struct authority;

struct certificate_request {
    enum identity_kind kind;
    uint64_t node;    /* Only for a node. */
    const char *name; /* For every kind except a node. */
    /* Only for a node: the DNS names and IP addresses that clients and peers connect to. */
    const char *const *hosts;
    size_t host_count;
    const uint64_t *schools; /* Only for a frontend. */
    size_t school_count;
    const struct identity_limits *limits; /* Only for a frontend. NULL: it has none. */
    int days;                             /* 0 means CERTIFICATE_DAYS. */
};

/* A certificate and its key, as PEM text. */
struct issued {
    struct buffer certificate;
    struct buffer key;
};

/* Creates a new authority in memory. The caller owns *authority; it is NULL on failure. */
int authority_create(struct authority **authority, const uint8_t cluster[UUID_SIZE], int64_t now_s,
    struct error *err);

/* The files are <dir>/ca.pem and <dir>/ca.key. authority_save() creates dir with mode 0700 if it
 * does not exist. */
int authority_save(const struct authority *authority, const char *dir, struct error *err);
/* Undoes authority_save(), for an authority that has signed nothing. */
void authority_remove(const char *dir);
int authority_load(struct authority **authority, const char *dir, struct error *err);

/* NULL is allowed. */
void authority_destroy(struct authority *authority);

/* Both results are borrowed and valid as long as the authority. */
const uint8_t *authority_cluster(const struct authority *authority);
struct bytes authority_certificate(const struct authority *authority); /* In PEM. */

/* Call issued_deinit() on *issued in every case, also on failure. */
int authority_issue(const struct authority *authority, const struct certificate_request *request,
    int64_t now_s, struct issued *issued, struct error *err);

/* Signs a certificate for a key that stays with its owner, and appends its PEM text to out.
 * public_key is a SubjectPublicKeyInfo in DER, on P-256. With request->days = AUTHORITY_DAYS the
 * certificate lasts as long as the authority. */
int authority_certify(const struct authority *authority, const struct certificate_request *request,
    struct bytes public_key, int64_t now_s, struct buffer *out, struct error *err);

/* Signs the key, identity, limits and hosts of a certificate once more, for as long as the
 * authority lasts, and appends the PEM text to out. The caller has checked that this authority
 * signed der. */
int authority_certify_again(const struct authority *authority, struct bytes der, int64_t now_s,
    struct buffer *out, struct error *err);

/* Like authority_certify_again(), for a node that has moved. Adds one host. The result expires with
 * `der`, so an abandoned key is not valid for longer. STATUS_EXISTS: `der` has that host. */
int authority_certify_host(const struct authority *authority, struct bytes der, const char *host,
    int64_t now_s, struct buffer *out, struct error *err);

/* Gives the authority a new certificate of AUTHORITY_DAYS, with the same name and key. So all that
 * it has signed stays valid. Only the memory changes. */
int authority_renew(struct authority *authority, int64_t now_s, struct error *err);
/* Like authority_renew(), but takes the certificate of an earlier renewal, as PEM text. */
int authority_adopt(struct authority *authority, struct bytes pem, struct error *err);

/* Appends an ECDSA signature of the hash, in DER, to out. */
int authority_sign(const struct authority *authority, const uint8_t hash[SHA256_SIZE],
    struct buffer *out, struct error *err);

/* Writes both files with mode 0600 and flushes them. If either file exists, writes neither. */
int issued_save(
    const struct issued *issued, const char *certificate, const char *key, struct error *err);

/* Frees both texts, and erases the key from memory. */
void issued_deinit(struct issued *issued);

#endif
