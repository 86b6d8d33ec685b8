#include "rpc/certs/throwaway.h"

#include "rpc/certs/certificate_writer.h"
#include "rpc/certs/identity_uri.h"
#include "rpc/certs/mbed.h"

#include <mbedtls/ecp.h>
#include <mbedtls/platform_util.h>

/* This text is used in place of a cluster id, and names the version of the pairing protocol. */
static const uint8_t CLUSTER[UUID_SIZE + 1] = "zhurnal pairing1";
static const char ISSUER[] = "O=zhurnal,CN=pairing";
static const int64_t END_OF_9999_S = INT64_C(253402300799);

static int derive_key(mbedtls_pk_context *key, struct bytes secret, struct error *err)
{
    struct sha256 sha;
    uint8_t scalar[SHA256_SIZE];
    sha256_init(&sha);
    sha256_update(&sha, CLUSTER, UUID_SIZE);
    sha256_update(&sha, secret.data, secret.size);
    sha256_final(&sha, scalar);
    scalar[0] &= 0x7f; /* This keeps the scalar below the order of P-256. */
    int code = mbedtls_pk_setup(key, mbedtls_pk_info_from_type(MBEDTLS_PK_ECKEY));
    mbedtls_ecp_keypair *pair = code == 0 ? mbedtls_pk_ec(*key) : NULL;
    if (pair != NULL) {
        code = mbedtls_ecp_read_key(MBEDTLS_ECP_DP_SECP256R1, pair, scalar, sizeof scalar);
    }
    if (pair != NULL && code == 0) {
        mbedtls_ecp_group *group = &pair->MBEDTLS_PRIVATE(grp);
        code = mbedtls_ecp_mul(group, &pair->MBEDTLS_PRIVATE(Q), &pair->MBEDTLS_PRIVATE(d),
            &group->G, mbed_random, NULL);
    }
    mbedtls_platform_zeroize(scalar, sizeof scalar);
    return code == 0 ? STATUS_OK : mbed_error(err, STATUS_INTERNAL, code, "no key can be derived");
}

static int write_both(struct throwaway *made, mbedtls_pk_context *issuer, mbedtls_pk_context *own,
    bool listens, struct error *err)
{
    char uri[IDENTITY_URI_SIZE];
    char host[IDENTITY_HOST_SIZE];
    struct certificate_names names;
    struct identity identity = {
        .kind = listens ? IDENTITY_NODE : IDENTITY_OPERATOR, .node = listens ? 1 : 0};
    struct certificate_draft draft = {.subject = ISSUER,
        .issuer = ISSUER,
        .subject_key = issuer,
        .issuer_key = issuer,
        .not_after_s = END_OF_9999_S,
        .names = &names,
        .authority = true};
    certificate_names_init(&names);
    certificate_names_add_text(&names, CERTIFICATE_URI, identity_authority_uri(CLUSTER, uri));
    int status = certificate_write(&draft, &made->authority, err);
    if (status != STATUS_OK) {
        return status;
    }
    memcpy(identity.cluster, CLUSTER, UUID_SIZE);
    (void)hex_id(1, identity.name);
    certificate_names_init(&names);
    if (listens) {
        certificate_names_add_text(&names, CERTIFICATE_DNS, identity_host(identity.node, host));
    }
    certificate_names_add_text(&names, CERTIFICATE_URI, identity_uri(&identity, uri));
    draft.subject = listens ? "O=zhurnal,CN=machine" : "O=zhurnal,CN=administrator";
    draft.subject_key = own;
    draft.authority = false;
    draft.server = listens;
    draft.client = true;
    return certificate_write(&draft, &made->certificate, err);
}

int throwaway_make(struct throwaway *made, struct bytes secret, const struct key_pair *pair,
    bool listens, struct error *err)
{
    mbedtls_pk_context issuer;
    mbedtls_pk_context own;
    *made = (struct throwaway){0};
    mbedtls_pk_init(&issuer);
    mbedtls_pk_init(&own);
    int status = derive_key(&issuer, secret, err);
    if (status == STATUS_OK) {
        status = mbed_parse_key(&own, buffer_bytes(&pair->key), err);
    }
    if (status == STATUS_OK) {
        status = write_both(made, &issuer, &own, listens, err);
    }
    mbedtls_pk_free(&issuer);
    mbedtls_pk_free(&own);
    return status;
}

void throwaway_deinit(struct throwaway *made)
{
    buffer_deinit(&made->authority);
    buffer_deinit(&made->certificate);
}
