#include "rpc/certs/certificate.h"

#include "base/time_units.h"
#include "rpc/certs/certificate_writer.h"
#include "rpc/certs/identity_uri.h"
#include "rpc/certs/mbed.h"
#include "rpc/certs/pem_file.h"

#include <mbedtls/pem.h>

#include <arpa/inet.h>
#include <stdio.h>

/* Hashes the certificate's hosts, and returns how many there are. */
static unsigned hash_hosts(const mbedtls_x509_crt *crt, uint8_t hash[SHA256_SIZE])
{
    unsigned count = 0;
    struct sha256 sha;
    uint8_t one[SHA256_SIZE];
    memset(hash, 0, SHA256_SIZE);
    const mbedtls_x509_sequence *name = &crt->subject_alt_names;
    for (; name != NULL && name->buf.p != NULL; name = name->next) {
        if (name->buf.tag == CERTIFICATE_URI) {
            continue;
        }
        sha256_init(&sha);
        sha256_update_u8(&sha, (uint8_t)name->buf.tag);
        sha256_update(&sha, name->buf.p, name->buf.len);
        sha256_final(&sha, one);
        /* A sum does not depend on the order of the hosts. */
        for (size_t i = 0; i < SHA256_SIZE; i++) {
            hash[i] = (uint8_t)(hash[i] + one[i]);
        }
        count++;
    }
    return count;
}

static int describe(const mbedtls_x509_crt *crt, struct certificate *certificate, struct error *err)
{
    struct bytes der = bytes_of(crt->raw.p, crt->raw.len);
    uint8_t *cluster = certificate->identity.cluster;
    certificate->not_before_s = mbed_seconds(&crt->valid_from);
    certificate->not_after_s = mbed_seconds(&crt->valid_to);
    sha256_of(bytes_of(crt->pk_raw.p, crt->pk_raw.len), certificate->key_sha256);
    sha256_of(bytes_of(crt->tbs.p, crt->tbs.len), certificate->signed_sha256);
    certificate->host_count = hash_hosts(crt, certificate->hosts_sha256);
    certificate->authority = identity_authority_from_der(der, cluster, NULL) == STATUS_OK;
    return certificate->authority ? STATUS_OK : identity_from_der(&certificate->identity, der, err);
}

int certificate_parse(struct bytes pem, struct certificate *certificate, struct error *err)
{
    *certificate = (struct certificate){0};
    mbedtls_x509_crt crt;
    mbedtls_x509_crt_init(&crt);
    int status = mbed_parse_certificates(&crt, pem, err);
    if (status == STATUS_OK) {
        status = describe(&crt, certificate, err);
    }
    mbedtls_x509_crt_free(&crt);
    return status;
}

int certificate_parse_der(struct bytes der, struct certificate *certificate, struct error *err)
{
    *certificate = (struct certificate){0};
    mbedtls_x509_crt crt;
    mbedtls_x509_crt_init(&crt);
    int status = mbed_parse_der(&crt, der, err);
    if (status == STATUS_OK) {
        status = describe(&crt, certificate, err);
    }
    mbedtls_x509_crt_free(&crt);
    return status;
}

int certificate_describe(const char *path, struct certificate *certificate, struct error *err)
{
    *certificate = (struct certificate){0};
    struct buffer pem = {0};
    int status = pem_file_read(path, &pem, err);
    if (status == STATUS_OK) {
        status = certificate_parse(buffer_bytes(&pem), certificate, err);
        status = status == STATUS_OK ? STATUS_OK : error_wrap(err, status, "%s", path);
    }
    buffer_deinit(&pem);
    return status;
}

int certificate_to_der(struct bytes pem, struct buffer *out, struct error *err)
{
    mbedtls_x509_crt crt;
    mbedtls_x509_crt_init(&crt);
    int status = mbed_parse_certificates(&crt, pem, err);
    if (status == STATUS_OK && buffer_append(out, crt.raw.p, crt.raw.len) != STATUS_OK) {
        status = error_set(err, STATUS_NO_MEMORY, "certificate: out of memory");
    }
    mbedtls_x509_crt_free(&crt);
    return status;
}

int certificate_to_pem(struct bytes der, struct buffer *out, struct error *err)
{
    enum { FRAME_MAX = 128 };
    size_t room_size = 2 * der.size + FRAME_MAX;
    size_t size;
    uint8_t *room = buffer_reserve(out, room_size);
    int code = room == NULL
        ? MBEDTLS_ERR_X509_ALLOC_FAILED
        : mbedtls_pem_write_buffer("-----BEGIN CERTIFICATE-----\n", "-----END CERTIFICATE-----\n",
              der.data, der.size, room, room_size, &size);
    if (code != 0) {
        return error_set(err, STATUS_NO_MEMORY, "certificate: out of memory");
    }
    buffer_commit(out, size - 1); /* The final NUL is left out. */
    return STATUS_OK;
}

static bool read_host(const mbedtls_x509_buf *name, char *host, size_t size)
{
    if (name->tag == CERTIFICATE_DNS) {
        return name->len < size && !identity_is_host(bytes_of(name->p, name->len)) &&
            snprintf(host, size, "%.*s", (int)name->len, (const char *)name->p) > 0;
    }
    const bool is_ipv4 = name->len == sizeof(struct in_addr);
    return name->tag == CERTIFICATE_IP && (is_ipv4 || name->len == sizeof(struct in6_addr)) &&
        inet_ntop(is_ipv4 ? AF_INET : AF_INET6, name->p, host, (socklen_t)size) != NULL;
}

bool certificate_host(struct bytes der, unsigned position, char *host, size_t size)
{
    unsigned count = 0;
    mbedtls_x509_crt crt;
    mbedtls_x509_crt_init(&crt);
    const mbedtls_x509_sequence *name =
        mbed_parse_der(&crt, der, NULL) == STATUS_OK ? &crt.subject_alt_names : NULL;
    for (; name != NULL && name->buf.p != NULL && count <= position; name = name->next) {
        count += read_host(&name->buf, host, size) ? 1 : 0;
    }
    mbedtls_x509_crt_free(&crt);
    return count > position;
}

bool certificate_can_replace(const struct certificate *a, const struct certificate *b)
{
    return a->authority == b->authority && identity_equal(&a->identity, &b->identity) &&
        memcmp(a->key_sha256, b->key_sha256, SHA256_SIZE) == 0 &&
        (memcmp(a->hosts_sha256, b->hosts_sha256, SHA256_SIZE) == 0 ||
            a->host_count > b->host_count);
}

bool certificate_life_is_long(int64_t life_s)
{
    enum { ISSUED_DAYS_MAX = 3651 }; /* The longest validity of `zhurnalctl cert issue`. */
    return life_s > ISSUED_DAYS_MAX * (int64_t)S_IN_DAY;
}

int64_t certificate_warning_s(int64_t not_before_s, int64_t not_after_s)
{
    enum { LEAST_S = 30 * S_IN_DAY, MOST_S = 180 * S_IN_DAY, PARTS = 5 };
    int64_t fifth_s = (not_after_s - not_before_s) / PARTS;
    return fifth_s < LEAST_S ? LEAST_S : fifth_s > MOST_S ? MOST_S : fifth_s;
}
