#include "rpc/certs/key_pair.h"

#include "rpc/certs/certificate_writer.h"
#include "rpc/certs/mbed.h"

static int write_public(mbedtls_pk_context *key, struct buffer *out, struct error *err)
{
    enum { DER_MAX = 256 };
    uint8_t der[DER_MAX];
    int size = mbedtls_pk_write_pubkey_der(key, der, sizeof der);
    if (size <= 0) {
        return mbed_error(err, STATUS_INVALID, size, "the public key cannot be written");
    }
    /* mbedTLS writes at the end of the buffer. */
    return buffer_append(out, der + sizeof der - size, (size_t)size) == STATUS_OK
        ? STATUS_OK
        : error_set(err, STATUS_NO_MEMORY, "key: out of memory");
}

int key_pair_make(struct key_pair *pair, struct error *err)
{
    mbedtls_pk_context key;
    *pair = (struct key_pair){0};
    mbedtls_pk_init(&key);
    int status = certificate_key_generate(&key, err);
    if (status == STATUS_OK) {
        status = certificate_key_write(&key, &pair->key, err);
    }
    if (status == STATUS_OK) {
        status = write_public(&key, &pair->public_key, err);
    }
    mbedtls_pk_free(&key);
    return status;
}

void key_pair_deinit(struct key_pair *pair)
{
    buffer_wipe(&pair->key);
    buffer_deinit(&pair->public_key);
}

int key_pair_public_of(struct bytes certificate, struct buffer *out, struct error *err)
{
    mbedtls_x509_crt crt;
    mbedtls_x509_crt_init(&crt);
    int code = mbedtls_x509_crt_parse_der(&crt, certificate.data, certificate.size);
    int status = code == 0 ? write_public(&crt.pk, out, err)
                           : mbed_error(err, STATUS_INVALID, code, "no certificate");
    mbedtls_x509_crt_free(&crt);
    return status;
}
