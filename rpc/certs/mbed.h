/* Differences between mbedTLS 2.28 (Debian 12) and 3.x (Debian 13), and helpers that other files
 * share. Any thread. */
#ifndef RPC_CERTS_MBED_H
#define RPC_CERTS_MBED_H

#include "base/bytes.h"
#include "base/status.h"

#include <mbedtls/pk.h>
#include <mbedtls/version.h>
#include <mbedtls/x509_crt.h>

#define MBED_IS_3 (MBEDTLS_VERSION_NUMBER >= 0x03000000)

/* mbedTLS 3 has fields that only this macro can reach. mbedTLS 2 lacks the macro. */
#ifndef MBEDTLS_PRIVATE
#define MBEDTLS_PRIVATE(member) member
#endif

/* Random bytes from the kernel, with the signature that mbedTLS needs. Always succeeds. */
int mbed_random(void *unused, unsigned char *out, size_t size);

/* Sets err to `what` and mbedTLS's text for code. Returns status, or STATUS_NO_MEMORY if that was
 * the cause. */
int mbed_error(struct error *err, int status, int code, const char *what);

/* pem is text; a NUL at the end is not needed. The caller initializes the object before and frees
 * it after. */
int mbed_parse_certificates(mbedtls_x509_crt *chain, struct bytes pem, struct error *err);
int mbed_parse_key(mbedtls_pk_context *key, struct bytes pem, struct error *err);
/* Parses exactly one certificate. Extra bytes after it are an error. */
int mbed_parse_der(mbedtls_x509_crt *crt, struct bytes der, struct error *err);

/* True if crt has the name and the key of one of the roots. A renewed root has both. */
bool mbed_is_one_of(const mbedtls_x509_crt *crt, const mbedtls_x509_crt *roots);

/* True if key is the private key of public. */
bool mbed_is_pair(const mbedtls_pk_context *public, const mbedtls_pk_context *key);

/* Converts to seconds since 1970 UTC. */
int64_t mbed_seconds(const mbedtls_x509_time *time);

#endif
