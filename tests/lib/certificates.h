/* Makes certificates for tests. If one of these functions fails, assert() ends the test. */
#ifndef TESTS_LIB_CERTIFICATES_H
#define TESTS_LIB_CERTIFICATES_H

#include "rpc/certs/authority.h"
#include "rpc/tls/tls.h"

/* Makes an authority for a cluster whose id consists of 16 times this byte. */
struct authority *certificates_authority(uint8_t cluster);

struct certificate_request certificates_node(uint64_t node);
struct certificate_request certificates_client(enum identity_kind kind, const char *name);

/* age_days: how many days ago it was issued. Free the result with issued_deinit(). */
struct issued certificates_issue(
    const struct authority *authority, const struct certificate_request *request, int age_days);

/* The context trusts `authority`. `issuer` signs its own certificate. */
struct tls_context *certificates_context(const struct authority *authority,
    const struct authority *issuer, enum tls_role role, const struct certificate_request *request);

/* Converts a PEM certificate to DER. `out` has IDENTITY_DER_MAX bytes. */
struct bytes certificates_der(const struct issued *issued, uint8_t *out);

#endif
