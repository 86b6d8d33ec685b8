/* Reads an identity from a certificate's DER. mbedTLS 2.28 parses only DNS names, but it keeps
 * every alternative name with its tag (RFC 5280 §4.2.1.6), and that is enough. */
#include "rpc/certs/certificate_writer.h"
#include "rpc/certs/identity_uri.h"
#include "rpc/certs/mbed.h"

#include <mbedtls/oid.h>

struct usages {
    bool server;
    bool client;
    bool other;
};

/* mbedTLS itself accepts a certificate without extended key usages for everything, so check them
 * here. */
static struct usages usages_of(const mbedtls_x509_crt *crt)
{
    struct usages usages = {0};
    const mbedtls_x509_sequence *oid = &crt->ext_key_usage;
    for (; oid != NULL && oid->buf.p != NULL; oid = oid->next) {
        if (MBEDTLS_OID_CMP(MBEDTLS_OID_SERVER_AUTH, &oid->buf) == 0) {
            usages.server = true;
        } else if (MBEDTLS_OID_CMP(MBEDTLS_OID_CLIENT_AUTH, &oid->buf) == 0) {
            usages.client = true;
        } else {
            usages.other = true;
        }
    }
    return usages;
}

static int check_usages(
    const struct identity *identity, const mbedtls_x509_crt *crt, struct error *err)
{
    struct usages usages = usages_of(crt);
    bool node = identity->kind == IDENTITY_NODE;
    if (usages.client && !usages.other && usages.server == node) {
        return STATUS_OK;
    }
    return error_set(err, STATUS_UNAUTHENTICATED,
        node ? "a node's certificate must be for servers and clients, and nothing else"
             : "the certificate of a client must be for clients, and nothing else");
}

/* A node's certificate may contain no other node's name under .zhurnal. Otherwise it could answer
 * for that node. */
static int check_node_hosts(
    const struct identity *identity, const mbedtls_x509_crt *crt, struct error *err)
{
    char text[IDENTITY_HOST_SIZE];
    struct bytes own = bytes_of(identity_host(identity->node, text), IDENTITY_HOST_SIZE - 1);
    bool found = false;
    const mbedtls_x509_sequence *name = &crt->subject_alt_names;
    for (; name != NULL && name->buf.p != NULL; name = name->next) {
        struct bytes host = bytes_of(name->buf.p, name->buf.len);
        if (name->buf.tag != CERTIFICATE_DNS) {
            continue;
        }
        if (bytes_equal(host, own)) {
            found = true;
        } else if (identity_is_host(host)) {
            return error_set(err, STATUS_UNAUTHENTICATED,
                "the certificate of node %s has another node's host name", identity->name);
        }
    }
    return found
        ? STATUS_OK
        : error_set(err, STATUS_UNAUTHENTICATED,
              "the certificate of node %s does not name its host %s", identity->name, text);
}

static int check_hosts(
    const struct identity *identity, const mbedtls_x509_crt *crt, struct error *err)
{
    if (identity->kind == IDENTITY_NODE) {
        return check_node_hosts(identity, crt, err);
    }
    const mbedtls_x509_sequence *name = &crt->subject_alt_names;
    for (; name != NULL && name->buf.p != NULL; name = name->next) {
        if (name->buf.tag != CERTIFICATE_URI) {
            return error_set(err, STATUS_UNAUTHENTICATED,
                "the certificate of %s %s names a host: only a node's may",
                identity_kind_text(identity->kind), identity->name);
        }
    }
    return STATUS_OK;
}

static int read_names(struct identity *identity, const mbedtls_x509_crt *crt, struct error *err)
{
    const mbedtls_x509_sequence *name = &crt->subject_alt_names;
    for (; name != NULL && name->buf.p != NULL; name = name->next) {
        struct bytes value = bytes_of(name->buf.p, name->buf.len);
        if (name->buf.tag == CERTIFICATE_URI) {
            int status = identity_add_uri(identity, value, err);
            if (status != STATUS_OK) {
                return status;
            }
        } else if (name->buf.tag != CERTIFICATE_DNS && name->buf.tag != CERTIFICATE_IP) {
            return error_set(err, STATUS_UNAUTHENTICATED,
                "the certificate has a name that is not a URI, DNS name or address");
        } else if (name->buf.tag == CERTIFICATE_DNS &&
            memchr(value.data, '\0', value.size) != NULL) {
            return error_set(err, STATUS_UNAUTHENTICATED, "the certificate hides part of a name");
        }
    }
    return STATUS_OK;
}

static int read_identity(struct identity *identity, const mbedtls_x509_crt *crt, struct error *err)
{
    if (crt->MBEDTLS_PRIVATE(ca_istrue) != 0) {
        return error_set(
            err, STATUS_UNAUTHENTICATED, "a CA certificate does not identify a node or a client");
    }
    int status = read_names(identity, crt, err);
    if (status != STATUS_OK) {
        return status;
    }
    if (identity->kind == 0) {
        return error_set(
            err, STATUS_UNAUTHENTICATED, "the certificate has no identity (no zhurnal:// URI)");
    }
    if (!identity_kind_has_schools(identity->kind) && identity->school_count > 0) {
        return error_set(err, STATUS_UNAUTHENTICATED,
            "the certificate of %s %s names schools: only a frontend's or an auditor's may",
            identity_kind_text(identity->kind), identity->name);
    }
    if (identity->kind != IDENTITY_FRONTEND && identity_is_limited(identity)) {
        return error_set(err, STATUS_UNAUTHENTICATED,
            "the certificate of %s %s names roles, calls or events: only a frontend's may",
            identity_kind_text(identity->kind), identity->name);
    }
    status = check_usages(identity, crt, err);
    return status == STATUS_OK ? check_hosts(identity, crt, err) : status;
}

static int parse(mbedtls_x509_crt *crt, struct bytes der, struct error *err)
{
    if (der.size == 0 || der.size > IDENTITY_DER_MAX) {
        return error_set(err, STATUS_UNAUTHENTICATED, "the certificate is empty or too large");
    }
    int code = mbedtls_x509_crt_parse_der(crt, der.data, der.size);
    if (code != 0) {
        return mbed_error(err, STATUS_UNAUTHENTICATED, code, "the certificate does not parse");
    }
    if (crt->raw.len != der.size) {
        return error_set(err, STATUS_UNAUTHENTICATED, "there is extra data after the certificate");
    }
    return STATUS_OK;
}

int identity_from_der(struct identity *identity, struct bytes der, struct error *err)
{
    struct identity read = {0};
    mbedtls_x509_crt crt;
    mbedtls_x509_crt_init(&crt);
    int status = parse(&crt, der, err);
    if (status == STATUS_OK) {
        status = read_identity(&read, &crt, err);
    }
    mbedtls_x509_crt_free(&crt);
    if (status == STATUS_OK) {
        sha256_of(der, read.certificate_sha256);
    } else {
        read = (struct identity){0};
    }
    *identity = read;
    return status;
}

static bool find_authority(const mbedtls_x509_crt *crt, uint8_t cluster[UUID_SIZE])
{
    const mbedtls_x509_sequence *name = &crt->subject_alt_names;
    for (; name != NULL && name->buf.p != NULL; name = name->next) {
        struct bytes value = bytes_of(name->buf.p, name->buf.len);
        if (name->buf.tag == CERTIFICATE_URI && identity_read_authority_uri(value, cluster)) {
            return true;
        }
    }
    return false;
}

int identity_authority_from_der(struct bytes der, uint8_t cluster[UUID_SIZE], struct error *err)
{
    mbedtls_x509_crt crt;
    mbedtls_x509_crt_init(&crt);
    int status = parse(&crt, der, err);
    if (status == STATUS_OK &&
        (crt.MBEDTLS_PRIVATE(ca_istrue) == 0 || !find_authority(&crt, cluster))) {
        status = error_set(err, STATUS_UNAUTHENTICATED,
            "the certificate is not the CA of a cluster (no zhurnal://<cluster>/authority)");
    }
    mbedtls_x509_crt_free(&crt);
    return status;
}
