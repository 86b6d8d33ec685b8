/* Certificates: the identity in a DER, and PEM files. */
#include "rpc/certs/certificate.h"
#include "rpc/certs/identity_uri.h"
#include "rpc/certs/mbed.h"
#include "tests/fuzz/input.h"

static void check(const struct identity *identity)
{
    char uri[IDENTITY_LIMIT_URI_SIZE];
    struct identity again = {0};
    expect(identity->kind >= IDENTITY_NODE && identity->kind <= IDENTITY_FOUNDER);
    expect(identity->school_count <= IDENTITY_SCHOOLS_MAX);
    expect(identity->kind == IDENTITY_FRONTEND || identity->school_count == 0);
    expect(identity->kind == IDENTITY_FRONTEND || !identity_is_limited(identity));
    (void)identity_uri(identity, uri);
    expect(identity_add_uri(&again, bytes_of(uri, strlen(uri)), NULL) == STATUS_OK);
    expect(again.kind == identity->kind && strcmp(again.name, identity->name) == 0);
    for (enum identity_limit limit = 0; limit < IDENTITY_LIMITS; limit++) {
        (void)identity_limit_uri(identity, limit, uri);
        (void)identity_add_uri(&again, bytes_of(uri, strlen(uri)), NULL);
    }
    expect(identity_limits_equal(&again.limits, &identity->limits));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct bytes bytes = bytes_of(data, size);
    uint8_t cluster[UUID_SIZE];
    struct identity identity;
    struct certificate certificate;
    mbedtls_pk_context key;
    if (identity_from_der(&identity, bytes, NULL) == STATUS_OK) {
        check(&identity);
    }
    (void)identity_authority_from_der(bytes, cluster, NULL);
    identity = (struct identity){0};
    (void)identity_add_uri(&identity, bytes, NULL);
    (void)certificate_parse(bytes, &certificate, NULL);
    mbedtls_pk_init(&key);
    (void)mbed_parse_key(&key, bytes, NULL);
    mbedtls_pk_free(&key);
    return 0;
}
