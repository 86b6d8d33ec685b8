#include "rpc/certs/signer.h"

#include "rpc/certs/mbed.h"

#include <stdlib.h>
#include <string.h>

struct signer {
    mbedtls_pk_context key;
};

int signer_create(struct signer **signer, struct bytes key, struct error *err)
{
    struct signer *made = malloc(sizeof *made);
    *signer = NULL;
    if (made == NULL) {
        return error_no_memory(err);
    }
    mbedtls_pk_init(&made->key);
    int status = mbed_parse_key(&made->key, key, err);
    if (status == STATUS_OK) {
        *signer = made;
    } else {
        signer_destroy(made);
    }
    return status;
}

void signer_destroy(struct signer *signer)
{
    if (signer != NULL) {
        mbedtls_pk_free(&signer->key);
        free(signer);
    }
}

size_t signer_sign(
    struct signer *signer, const uint8_t hash[SHA256_SIZE], uint8_t out[SIGNER_SIGNATURE_MAX])
{
    uint8_t signature[MBEDTLS_PK_SIGNATURE_MAX_SIZE];
    size_t size = 0;
#if MBED_IS_3
    int code = mbedtls_pk_sign(&signer->key, MBEDTLS_MD_SHA256, hash, SHA256_SIZE, signature,
        sizeof signature, &size, mbed_random, NULL);
#else
    int code = mbedtls_pk_sign(
        &signer->key, MBEDTLS_MD_SHA256, hash, SHA256_SIZE, signature, &size, mbed_random, NULL);
#endif
    if (code != 0 || size > SIGNER_SIGNATURE_MAX) {
        return 0;
    }
    memcpy(out, signature, size);
    return size;
}

bool signer_verify(
    struct bytes certificate, const uint8_t hash[SHA256_SIZE], struct bytes signature)
{
    mbedtls_x509_crt parsed;
    mbedtls_x509_crt_init(&parsed);
    bool is_right = mbedtls_x509_crt_parse_der(&parsed, certificate.data, certificate.size) == 0 &&
        mbedtls_pk_verify(
            &parsed.pk, MBEDTLS_MD_SHA256, hash, SHA256_SIZE, signature.data, signature.size) == 0;
    mbedtls_x509_crt_free(&parsed);
    return is_right;
}
