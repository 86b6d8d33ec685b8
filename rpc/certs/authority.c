#include "rpc/certs/authority.h"

#include "base/directory.h"
#include "base/file.h"
#include "base/time_units.h"
#include "rpc/certs/certificate.h"
#include "rpc/certs/certificate_writer.h"
#include "rpc/certs/identity_uri.h"
#include "rpc/certs/mbed.h"
#include "rpc/certs/pem_file.h"

#include <arpa/inet.h>
#include <assert.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

enum { SUBJECT_SIZE = 128, DAYS_MAX = 36500 };

struct authority {
    uint8_t cluster[UUID_SIZE];
    mbedtls_x509_crt certificate;
    mbedtls_pk_context key;
    struct issued pem;
};

/* ---- making and loading ---- */

void issued_deinit(struct issued *issued)
{
    buffer_deinit(&issued->certificate);
    buffer_wipe(&issued->key);
}

void authority_destroy(struct authority *authority)
{
    if (authority == NULL) {
        return;
    }
    mbedtls_x509_crt_free(&authority->certificate);
    mbedtls_pk_free(&authority->key);
    issued_deinit(&authority->pem);
    free(authority);
}

static struct authority *authority_new(void)
{
    struct authority *authority = calloc(1, sizeof *authority);
    if (authority != NULL) {
        mbedtls_x509_crt_init(&authority->certificate);
        mbedtls_pk_init(&authority->key);
    }
    return authority;
}

static char *authority_subject(const uint8_t cluster[UUID_SIZE], char out[SUBJECT_SIZE])
{
    char digits[2 * UUID_SIZE + 1];
    (void)snprintf(out, SUBJECT_SIZE, "O=zhurnal,CN=%s", hex_encode(cluster, UUID_SIZE, digits));
    return out;
}

/* Issued certificates name their issuer by the text of authority_subject(). Verification fails when
 * the authority's own certificate has another subject, so check it here. */
static bool has_expected_subject(const struct authority *authority)
{
    char expected[SUBJECT_SIZE];
    char digits[2 * UUID_SIZE + 1];
    (void)snprintf(expected, sizeof expected, "O=zhurnal, CN=%s",
        hex_encode(authority->cluster, UUID_SIZE, digits));
    char subject[SUBJECT_SIZE];
    int n = mbedtls_x509_dn_gets(subject, sizeof subject, &authority->certificate.subject);
    return n > 0 && strcmp(subject, expected) == 0;
}

static int parse(struct authority *authority, struct error *err)
{
    mbedtls_x509_crt *crt = &authority->certificate;
    int status = mbed_parse_certificates(crt, buffer_bytes(&authority->pem.certificate), err);
    if (status == STATUS_OK) {
        status = mbed_parse_key(&authority->key, buffer_bytes(&authority->pem.key), err);
    }
    if (status != STATUS_OK) {
        return status;
    }
    struct bytes der = bytes_of(crt->raw.p, crt->raw.len);
    if (identity_authority_from_der(der, authority->cluster, err) != STATUS_OK) {
        return error_wrap(err, STATUS_INVALID, "the CA");
    }
    if (!mbed_is_pair(&crt->pk, &authority->key)) {
        return error_set(err, STATUS_INVALID, "ca.key is not the key of ca.pem");
    }
    if (!has_expected_subject(authority)) {
        return error_set(err, STATUS_INVALID, "ca.pem was not made by zhurnalctl");
    }
    return STATUS_OK;
}

static int write_self(const uint8_t cluster[UUID_SIZE], mbedtls_pk_context *key, int64_t now_s,
    struct buffer *out, struct error *err)
{
    char subject[SUBJECT_SIZE];
    char uri[IDENTITY_URI_SIZE];
    struct certificate_names names;
    certificate_names_init(&names);
    certificate_names_add_text(&names, CERTIFICATE_URI, identity_authority_uri(cluster, uri));
    const struct certificate_draft draft = {
        .subject = authority_subject(cluster, subject),
        .issuer = subject,
        .subject_key = key,
        .issuer_key = key,
        .not_before_s = now_s - CERTIFICATE_EARLY_S,
        .not_after_s = now_s + (int64_t)AUTHORITY_DAYS * S_IN_DAY,
        .names = &names,
        .authority = true,
    };
    return certificate_write(&draft, out, err);
}

static int write_new(
    struct issued *pem, const uint8_t cluster[UUID_SIZE], int64_t now_s, struct error *err)
{
    mbedtls_pk_context key;
    mbedtls_pk_init(&key);
    int status = certificate_key_generate(&key, err);
    if (status == STATUS_OK) {
        status = certificate_key_write(&key, &pem->key, err);
    }
    if (status == STATUS_OK) {
        status = write_self(cluster, &key, now_s, &pem->certificate, err);
    }
    mbedtls_pk_free(&key);
    return status;
}

int authority_create(struct authority **authority, const uint8_t cluster[UUID_SIZE], int64_t now_s,
    struct error *err)
{
    *authority = NULL;
    struct authority *made = authority_new();
    if (made == NULL) {
        return error_set(err, STATUS_NO_MEMORY, "CA: out of memory");
    }
    int status = write_new(&made->pem, cluster, now_s, err);
    if (status == STATUS_OK) {
        status = parse(made, err);
    }
    if (status != STATUS_OK) {
        authority_destroy(made);
        return status;
    }
    assert(memcmp(made->cluster, cluster, UUID_SIZE) == 0);
    *authority = made;
    return STATUS_OK;
}

static int paths_in(
    char certificate[PATH_MAX], char key[PATH_MAX], const char *dir, struct error *err)
{
    int status = pem_file_path(certificate, dir, "ca.pem", err);
    return status == STATUS_OK ? pem_file_path(key, dir, "ca.key", err) : status;
}

int authority_save(const struct authority *authority, const char *dir, struct error *err)
{
    char certificate[PATH_MAX];
    char key[PATH_MAX];
    int status = paths_in(certificate, key, dir, err);
    if (status == STATUS_OK) {
        status = directory_make_one(dir, err);
    }
    return status == STATUS_OK ? issued_save(&authority->pem, certificate, key, err) : status;
}

void authority_remove(const char *dir)
{
    char certificate[PATH_MAX];
    char key[PATH_MAX];
    if (paths_in(certificate, key, dir, NULL) == STATUS_OK) {
        (void)file_remove(certificate, NULL);
        (void)file_remove(key, NULL);
    }
}

int authority_load(struct authority **authority, const char *dir, struct error *err)
{
    *authority = NULL;
    char certificate[PATH_MAX];
    char key[PATH_MAX];
    int status = paths_in(certificate, key, dir, err);
    if (status != STATUS_OK) {
        return status;
    }
    struct authority *made = authority_new();
    if (made == NULL) {
        return error_set(err, STATUS_NO_MEMORY, "CA: out of memory");
    }
    status = pem_file_read(certificate, &made->pem.certificate, err);
    if (status == STATUS_OK) {
        status = pem_file_read(key, &made->pem.key, err);
    }
    if (status == STATUS_OK) {
        status = parse(made, err);
        status = status == STATUS_OK ? STATUS_OK : error_wrap(err, status, "%s", dir);
    }
    if (status != STATUS_OK) {
        authority_destroy(made);
        return status;
    }
    *authority = made;
    return STATUS_OK;
}

const uint8_t *authority_cluster(const struct authority *authority)
{
    return authority->cluster;
}

struct bytes authority_certificate(const struct authority *authority)
{
    return buffer_bytes(&authority->pem.certificate);
}

int authority_adopt(struct authority *authority, struct bytes pem, struct error *err)
{
    struct buffer copy = {0};
    mbedtls_x509_crt crt;
    mbedtls_x509_crt_init(&crt);
    int status = mbed_parse_certificates(&crt, pem, err);
    if (status == STATUS_OK &&
        (crt.next != NULL || !mbed_is_one_of(&crt, &authority->certificate))) {
        status = error_set(err, STATUS_INVALID, "the certificate belongs to another CA");
    }
    if (status == STATUS_OK && buffer_append(&copy, pem.data, pem.size) != STATUS_OK) {
        status = error_set(err, STATUS_NO_MEMORY, "CA: out of memory");
    }
    if (status != STATUS_OK) {
        mbedtls_x509_crt_free(&crt);
        return status;
    }
    mbedtls_x509_crt_free(&authority->certificate);
    buffer_deinit(&authority->pem.certificate);
    authority->certificate = crt; /* crt points only to the heap, so it can be moved. */
    authority->pem.certificate = copy;
    return STATUS_OK;
}

int authority_renew(struct authority *authority, int64_t now_s, struct error *err)
{
    struct buffer pem = {0};
    int status = write_self(authority->cluster, &authority->key, now_s, &pem, err);
    if (status == STATUS_OK) {
        status = authority_adopt(authority, buffer_bytes(&pem), err);
    }
    buffer_deinit(&pem);
    return status;
}

int authority_sign(const struct authority *authority, const uint8_t hash[SHA256_SIZE],
    struct buffer *out, struct error *err)
{
    uint8_t signature[MBEDTLS_PK_SIGNATURE_MAX_SIZE];
    size_t size;
    /* mbedTLS takes a key without const, but does not change it. */
    mbedtls_pk_context *key = (mbedtls_pk_context *)&authority->key;
#if MBED_IS_3
    int code = mbedtls_pk_sign(key, MBEDTLS_MD_SHA256, hash, SHA256_SIZE, signature,
        sizeof signature, &size, mbed_random, NULL);
#else
    int code = mbedtls_pk_sign(
        key, MBEDTLS_MD_SHA256, hash, SHA256_SIZE, signature, &size, mbed_random, NULL);
#endif
    if (code != 0) {
        return mbed_error(err, STATUS_INTERNAL, code, "the CA cannot sign");
    }
    return buffer_append(out, signature, size) == STATUS_OK
        ? STATUS_OK
        : error_set(err, STATUS_NO_MEMORY, "CA: out of memory");
}

/* ---- issuing ---- */

static int set_identity(struct identity *identity, const struct authority *authority,
    const struct certificate_request *request, struct error *err)
{
    *identity = (struct identity){.kind = request->kind};
    memcpy(identity->cluster, authority->cluster, UUID_SIZE);
    if (request->limits != NULL) {
        identity->limits = *request->limits;
    }
    if (request->kind == IDENTITY_NODE) {
        if (request->node == 0) {
            return error_set(err, STATUS_INVALID, "a node's id must not be 0");
        }
        identity->node = request->node;
        (void)hex_id(request->node, identity->name);
        return STATUS_OK;
    }
    if (request->kind < IDENTITY_NODE || request->kind > IDENTITY_WITNESS) {
        return error_set(err, STATUS_INVALID, "no such kind of certificate");
    }
    if (request->name == NULL || !identity_name_is_valid(request->name)) {
        return error_set(err, STATUS_INVALID,
            "a name is 1 to %d of the characters A-Z a-z 0-9 . _ -", IDENTITY_NAME_SIZE - 1);
    }
    memcpy(identity->name, request->name, strlen(request->name) + 1);
    return STATUS_OK;
}

static bool is_host_name(const char *host)
{
    static const char CHARACTERS[] =
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789.-";
    enum { HOST_MAX = 253 };
    size_t size = strlen(host);
    return size > 0 && size <= HOST_MAX && strspn(host, CHARACTERS) == size && host[0] != '.' &&
        !identity_is_host(bytes_of(host, size));
}

static int add_host(struct certificate_names *names, const char *host, struct error *err)
{
    unsigned char address[sizeof(struct in6_addr)];
    if (inet_pton(AF_INET, host, address) == 1) {
        certificate_names_add(names, CERTIFICATE_IP, bytes_of(address, sizeof(struct in_addr)));
    } else if (inet_pton(AF_INET6, host, address) == 1) {
        certificate_names_add(names, CERTIFICATE_IP, bytes_of(address, sizeof(struct in6_addr)));
    } else if (is_host_name(host)) {
        certificate_names_add_text(names, CERTIFICATE_DNS, host);
    } else {
        return error_set(
            err, STATUS_INVALID, "\"%.64s\" is not a valid host name or address for a node", host);
    }
    return STATUS_OK;
}

static int add_hosts(
    struct certificate_names *names, const struct certificate_request *request, struct error *err)
{
    if (request->kind != IDENTITY_NODE) {
        return request->host_count == 0
            ? STATUS_OK
            : error_set(err, STATUS_INVALID, "only a node's certificate names hosts");
    }
    if (request->host_count > CERTIFICATE_HOSTS_MAX) {
        return error_set(err, STATUS_INVALID, "at most %d hosts", CERTIFICATE_HOSTS_MAX);
    }
    for (size_t i = 0; i < request->host_count; i++) {
        int status = add_host(names, request->hosts[i], err);
        if (status != STATUS_OK) {
            return status;
        }
    }
    char host[IDENTITY_HOST_SIZE];
    certificate_names_add_text(names, CERTIFICATE_DNS, identity_host(request->node, host));
    return STATUS_OK;
}

static int add_schools(struct certificate_names *names, const struct identity *identity,
    const struct certificate_request *request, struct error *err)
{
    if (!identity_kind_has_schools(request->kind) && request->school_count > 0) {
        return error_set(
            err, STATUS_INVALID, "only the certificate of a front end or an auditor names schools");
    }
    if (request->school_count > IDENTITY_SCHOOLS_MAX) {
        return error_set(err, STATUS_INVALID, "at most %d schools", IDENTITY_SCHOOLS_MAX);
    }
    for (size_t i = 0; i < request->school_count; i++) {
        uint64_t school = request->schools[i];
        if (school < 1 || school > IDENTITY_SCHOOL_MAX) {
            return error_set(err, STATUS_INVALID, "a school's id is 1 ... 2^53 - 1");
        }
        char uri[IDENTITY_URI_SIZE];
        certificate_names_add_text(
            names, CERTIFICATE_URI, identity_school_uri(identity->cluster, school, uri));
    }
    return STATUS_OK;
}

static int set_names(struct certificate_names *names, const struct identity *identity,
    const struct certificate_request *request, struct error *err)
{
    certificate_names_init(names);
    int status = add_hosts(names, request, err);
    if (status == STATUS_OK) {
        status = add_schools(names, identity, request, err);
    }
    char uri[IDENTITY_LIMIT_URI_SIZE];
    for (enum identity_limit limit = 0; limit < IDENTITY_LIMITS; limit++) {
        if (identity->limits.lists[limit][0] != '\0') {
            certificate_names_add_text(
                names, CERTIFICATE_URI, identity_limit_uri(identity, limit, uri));
        }
    }
    certificate_names_add_text(names, CERTIFICATE_URI, identity_uri(identity, uri));
    return status;
}

static int set_validity(struct certificate_draft *draft, const struct authority *authority,
    int days, int64_t now_s, struct error *err)
{
    if (days < 0 || days > DAYS_MAX) {
        return error_set(err, STATUS_INVALID, "a certificate lasts 1 to %d days", DAYS_MAX);
    }
    int64_t from = mbed_seconds(&authority->certificate.valid_from);
    int64_t to = mbed_seconds(&authority->certificate.valid_to);
    if (now_s < from || now_s >= to) {
        return error_set(
            err, STATUS_PRECONDITION, "the CA itself has expired, or the clock is wrong");
    }
    int64_t wanted = now_s + (int64_t)(days == 0 ? CERTIFICATE_DAYS : days) * S_IN_DAY;
    draft->not_before_s = now_s - CERTIFICATE_EARLY_S;
    draft->not_after_s = wanted < to ? wanted : to;
    return STATUS_OK;
}

/* Reads the new certificate back: it must say what was requested, and every node must accept it. */
static int check_issued(struct bytes pem, const struct identity *identity, struct error *err)
{
    struct certificate read;
    int status = certificate_parse(pem, &read, err);
    if (status == STATUS_UNAUTHENTICATED) {
        return error_wrap(err, STATUS_INVALID, "such a certificate would not be accepted");
    }
    assert(status != STATUS_OK || read.identity.kind == identity->kind);
    assert(status != STATUS_OK || strcmp(read.identity.name, identity->name) == 0);
    return status;
}

/* The contents of a certificate, except for its key. */
struct contents {
    struct identity identity;
    struct certificate_names names;
    struct certificate_draft draft; /* The other fields, including the validity dates. */
};

static int set_contents(struct contents *contents, const struct authority *authority,
    const struct certificate_request *request, int64_t now_s, struct error *err)
{
    contents->draft = (struct certificate_draft){0};
    int status = set_identity(&contents->identity, authority, request, err);
    if (status == STATUS_OK) {
        status = set_names(&contents->names, &contents->identity, request, err);
    }
    return status == STATUS_OK
        ? set_validity(&contents->draft, authority, request->days, now_s, err)
        : status;
}

static int sign_key(const struct authority *authority, const struct contents *contents,
    mbedtls_pk_context *key, struct buffer *out, struct error *err)
{
    const struct identity *identity = &contents->identity;
    struct certificate_draft draft = contents->draft;
    char subject[SUBJECT_SIZE];
    char issuer[SUBJECT_SIZE];
    (void)snprintf(subject, sizeof subject, "O=zhurnal,OU=%s,CN=%s",
        identity_kind_text(identity->kind), identity->name);
    /* mbedTLS takes a key without const, but does not change it. */
    draft.issuer_key = (mbedtls_pk_context *)&authority->key;
    draft.subject_key = key;
    draft.subject = subject;
    draft.issuer = authority_subject(authority->cluster, issuer);
    draft.names = &contents->names;
    draft.server = identity->kind == IDENTITY_NODE;
    draft.client = true;
    size_t before = out->size;
    int status = certificate_write(&draft, out, err);
    if (status != STATUS_OK) {
        return status;
    }
    return check_issued(
        bytes_of(buffer_bytes(out).data + before, out->size - before), identity, err);
}

int authority_issue(const struct authority *authority, const struct certificate_request *request,
    int64_t now_s, struct issued *issued, struct error *err)
{
    *issued = (struct issued){0};
    struct contents contents;
    mbedtls_pk_context key;
    mbedtls_pk_init(&key);
    int status = set_contents(&contents, authority, request, now_s, err);
    if (status == STATUS_OK) {
        status = certificate_key_generate(&key, err);
    }
    if (status == STATUS_OK) {
        status = certificate_key_write(&key, &issued->key, err);
    }
    if (status == STATUS_OK) {
        status = sign_key(authority, &contents, &key, &issued->certificate, err);
    }
    mbedtls_pk_free(&key);
    return status;
}

int authority_certify(const struct authority *authority, const struct certificate_request *request,
    struct bytes public_key, int64_t now_s, struct buffer *out, struct error *err)
{
    enum { KEY_BITS = 256 };
    struct contents contents;
    mbedtls_pk_context key;
    mbedtls_pk_init(&key);
    int status = set_contents(&contents, authority, request, now_s, err);
    if (status == STATUS_OK &&
        (public_key.size == 0 ||
            mbedtls_pk_parse_public_key(&key, public_key.data, public_key.size) != 0 ||
            !mbedtls_pk_can_do(&key, MBEDTLS_PK_ECDSA) ||
            mbedtls_pk_get_bitlen(&key) != KEY_BITS)) {
        status = error_set(err, STATUS_INVALID, "the public key is not an ECDSA key of 256 bits");
    }
    if (status == STATUS_OK) {
        status = sign_key(authority, &contents, &key, out, err);
    }
    mbedtls_pk_free(&key);
    return status;
}

/* Reads der into crt, and takes over its identity and names. */
static int copy_contents(struct contents *contents, const struct authority *authority,
    mbedtls_x509_crt *crt, struct bytes der, int64_t now_s, struct error *err)
{
    int status = mbed_parse_der(crt, der, err);
    status = status == STATUS_OK ? identity_from_der(&contents->identity, der, err) : status;
    certificate_names_init(&contents->names);
    const mbedtls_x509_sequence *name = &crt->subject_alt_names;
    for (; status == STATUS_OK && name != NULL && name->buf.p != NULL; name = name->next) {
        certificate_names_add(&contents->names, (enum certificate_name)name->buf.tag,
            bytes_of(name->buf.p, name->buf.len));
    }
    return status == STATUS_OK
        ? set_validity(&contents->draft, authority, AUTHORITY_DAYS, now_s, err)
        : status;
}

int authority_certify_again(const struct authority *authority, struct bytes der, int64_t now_s,
    struct buffer *out, struct error *err)
{
    struct contents contents = {0};
    mbedtls_x509_crt crt;
    mbedtls_x509_crt_init(&crt);
    int status = copy_contents(&contents, authority, &crt, der, now_s, err);
    if (status == STATUS_OK) {
        status = sign_key(authority, &contents, &crt.pk, out, err);
    }
    mbedtls_x509_crt_free(&crt);
    return status;
}

/* Adds a host, and fails for a duplicate: its encoded bytes are then among the older names. */
static int add_new_host(struct certificate_names *names, const char *host, struct error *err)
{
    const size_t old = names->begin;
    int status = add_host(names, host, err);
    if (status == STATUS_OK && !names->full &&
        memmem(names->bytes + old, sizeof names->bytes - old, names->bytes + names->begin,
            old - names->begin) != NULL) {
        return error_set(err, STATUS_EXISTS, "the certificate names %s already", host);
    }
    return status;
}

int authority_certify_host(const struct authority *authority, struct bytes der, const char *host,
    int64_t now_s, struct buffer *out, struct error *err)
{
    struct contents contents = {0};
    mbedtls_x509_crt crt;
    mbedtls_x509_crt_init(&crt);
    int status = copy_contents(&contents, authority, &crt, der, now_s, err);
    status = status == STATUS_OK ? add_new_host(&contents.names, host, err) : status;
    if (status == STATUS_OK) {
        contents.draft.not_after_s = mbed_seconds(&crt.valid_to);
        status = sign_key(authority, &contents, &crt.pk, out, err);
    }
    mbedtls_x509_crt_free(&crt);
    return status;
}

int issued_save(
    const struct issued *issued, const char *certificate, const char *key, struct error *err)
{
    if (access(certificate, F_OK) == 0) {
        return error_set(
            err, STATUS_EXISTS, "%s is there already and is not overwritten", certificate);
    }
    int status = file_create(key, buffer_bytes(&issued->key), FILE_PRIVATE, err);
    if (status != STATUS_OK) {
        return status;
    }
    status = file_create(certificate, buffer_bytes(&issued->certificate), FILE_PRIVATE, err);
    if (status != STATUS_OK) {
        unlink(key); /* A key without its certificate is useless. */
    }
    return status;
}
