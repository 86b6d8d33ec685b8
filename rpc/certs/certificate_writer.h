/* Writes X.509 certificates and their keys. mbedTLS 2.28 cannot write alternative names and
 * extended key usages, so they are encoded here. authority.c decides what a certificate contains.
 * Any thread. */
#ifndef RPC_CERTS_CERTIFICATE_WRITER_H
#define RPC_CERTS_CERTIFICATE_WRITER_H

#include "base/buffer.h"
#include "base/bytes.h"
#include "base/status.h"

#include <mbedtls/pk.h>

/* Tags of GeneralName (RFC 5280 §4.2.1.6). */
enum certificate_name { CERTIFICATE_DNS = 0x82, CERTIFICATE_URI = 0x86, CERTIFICATE_IP = 0x87 };

/* This is enough for all schools of a frontend, or for all hosts of a node. */
enum { CERTIFICATE_NAMES_SIZE = 12 * 1024 };

/* Encoded alternative names. Each new name is written before the previous one. */
struct certificate_names {
    uint8_t bytes[CERTIFICATE_NAMES_SIZE];
    size_t begin;
    bool full; /* A name did not fit: certificate_write() will fail. */
};

void certificate_names_init(struct certificate_names *names);
/* For CERTIFICATE_IP, value is the address as 4 or 16 bytes. */
void certificate_names_add(
    struct certificate_names *names, enum certificate_name kind, struct bytes value);
void certificate_names_add_text(
    struct certificate_names *names, enum certificate_name kind, const char *value);

/* All pointers are borrowed until certificate_write() returns. */
struct certificate_draft {
    const char *subject; /* "O=…,CN=…", without characters that need escaping. */
    const char *issuer;
    mbedtls_pk_context *subject_key;
    mbedtls_pk_context *issuer_key;
    int64_t not_before_s;
    int64_t not_after_s;
    const struct certificate_names *names;
    bool authority; /* A CA's certificate: it may sign certificates and nothing else. */
    /* Extended key usages of certificates that are not an authority's. */
    bool server;
    bool client;
};

/* Appends PEM to out. */
int certificate_write(const struct certificate_draft *draft, struct buffer *out, struct error *err);

/* Creates a P-256 key. The caller initializes key before and frees it after, also on failure. */
int certificate_key_generate(mbedtls_pk_context *key, struct error *err);
/* Appends PEM to out. */
int certificate_key_write(mbedtls_pk_context *key, struct buffer *out, struct error *err);

#endif
