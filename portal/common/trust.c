#include "portal/common/trust.h"

#include "base/time_units.h"
#include "base/wall_clock.h"
#include "rpc/certs/pem_file.h"
#include "rpc/cluster/signed_settings/settings_file.h"
#include "rpc/cluster/signed_settings/settings_tls.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { REFUSED_MAX = 64 };

struct own {
    struct buffer authority, certificate, key;
    struct certificate described;
    struct signer *signer;
};

struct trust {
    struct own own;
    struct signed_settings *settings;
    char path[CONFIG_TEXT_SIZE]; /* The file of signed settings. Empty: only in memory. */
    size_t saved; /* The signed_settings_version() that was last written to the file. */
    char refused[REFUSED_MAX][IDENTITY_NAME_SIZE]; /* The front ends that some node refuses. */
    size_t refused_count;
};

static int64_t now_s(void)
{
    return wall_clock_ms() / MS_IN_S;
}

/* ---- files ---- */

static void release(struct own *own)
{
    buffer_deinit(&own->authority);
    buffer_deinit(&own->certificate);
    buffer_wipe(&own->key);
    signer_destroy(own->signer);
}

/* Reads the portal's certificate, key and CA. The caller releases `own`, also after a failure. */
static int read_own(struct own *own, const struct portal_config *config, struct error *err)
{
    const struct tls_files files = {.authority = config->authority,
        .certificate = config->certificate,
        .key = config->certificate_key};
    struct tls_context *context; /* Loaded only to check that the three files match. */
    int status = tls_context_load(&context, TLS_CLIENT, &files, err);
    tls_context_destroy(context);
    if (status == STATUS_OK) {
        status = pem_file_read(files.authority, &own->authority, err);
    }
    if (status == STATUS_OK) {
        status = pem_file_read(files.certificate, &own->certificate, err);
    }
    if (status == STATUS_OK) {
        status = pem_file_read(files.key, &own->key, err);
    }
    if (status == STATUS_OK) {
        status = certificate_parse(buffer_bytes(&own->certificate), &own->described, err);
    }
    if (status == STATUS_OK && identity_is_limited(&own->described.identity)) {
        status = error_set(err, STATUS_INVALID,
            "%s is limited, and so can sign nobody in: issue a certificate without --role, --call "
            "and --event, under another name",
            files.certificate);
    }
    return status == STATUS_OK ? signer_create(&own->signer, buffer_bytes(&own->key), err) : status;
}

static int load_signed_settings(struct trust *trust, struct error *err)
{
    struct settings_loading loading = {0};
    int status = signed_settings_create(&trust->settings, buffer_bytes(&trust->own.authority), err);
    if (status == STATUS_OK && trust->path[0] != '\0') {
        status = signed_settings_load(trust->settings, trust->path, &loading, err);
    }
    if (status != STATUS_OK) {
        return status;
    }
    if (loading.bad_lines > 0) {
        (void)fprintf(stderr,
            "zhurnal-portal: %zu lines of %s are damaged, or not signed by the CA. They are "
            "ignored, and the missing signed settings are fetched from the nodes\n",
            loading.bad_lines, trust->path);
    }
    trust->saved = signed_settings_version(trust->settings);
    return signed_settings_add_pem(trust->settings, buffer_bytes(&trust->own.certificate), err);
}

int trust_open(struct trust **trust, const struct portal_config *config, struct error *err)
{
    struct trust *made = calloc(1, sizeof *made);
    *trust = NULL;
    if (made == NULL) {
        return error_no_memory(err);
    }
    memcpy(made->path, config->settings, sizeof made->path);
    int status = read_own(&made->own, config, err);
    if (status == STATUS_OK) {
        status = load_signed_settings(made, err);
    }
    if (status == STATUS_OK) {
        *trust = made;
    } else {
        trust_close(made);
    }
    return status;
}

int trust_reload(struct trust *trust, const struct portal_config *config, struct error *err)
{
    struct own own = {0};
    int status = read_own(&own, config, err);
    if (status == STATUS_OK) {
        status = signed_settings_add_pem(trust->settings, buffer_bytes(&own.certificate), err);
        if (status != STATUS_OK) {
            status = error_wrap(err, status, "%s belongs to another CA, and that needs a restart",
                config->certificate);
        }
    }
    if (status == STATUS_OK) {
        const struct own before = trust->own;
        trust->own = own;
        own = before;
    }
    release(&own);
    return status;
}

void trust_close(struct trust *trust)
{
    if (trust != NULL) {
        release(&trust->own);
        signed_settings_destroy(trust->settings);
        free(trust);
    }
}

struct signed_settings *trust_settings(struct trust *trust)
{
    return trust->settings;
}

int trust_save(struct trust *trust, struct error *err)
{
    if (trust->path[0] == '\0' || trust->saved == signed_settings_version(trust->settings)) {
        return STATUS_OK;
    }
    int status = signed_settings_save(trust->settings, trust->path, err);
    trust->saved = status == STATUS_OK ? signed_settings_version(trust->settings) : trust->saved;
    return status;
}

/* ---- refused and revoked portals ---- */

static bool is_refused(const struct trust *trust, const char *name)
{
    for (size_t i = 0; i < trust->refused_count; i++) {
        if (strcmp(trust->refused[i], name) == 0) {
            return true;
        }
    }
    return false;
}

void trust_refuse(struct trust *trust, const char *caller)
{
    static const char kind[] = "frontend ";
    if (strncmp(caller, kind, strlen(kind)) == 0 && trust->refused_count < REFUSED_MAX &&
        !is_refused(trust, caller + strlen(kind))) {
        (void)snprintf(trust->refused[trust->refused_count++], IDENTITY_NAME_SIZE, "%s",
            caller + strlen(kind));
    }
}

void trust_forget_refused(struct trust *trust)
{
    trust->refused_count = 0;
}

static bool is_of_key(const struct trust *trust, const struct signed_setting *item,
    const uint8_t *key, size_t key_size)
{
    const struct certificate *certificate = &item->certificate;
    return item->kind == SIGNED_CERTIFICATE && certificate->identity.kind == IDENTITY_FRONTEND &&
        memcmp(certificate->key_sha256, key, key_size) == 0 &&
        !signed_settings_revoked(trust->settings, &certificate->identity);
}

/* ---- the portal's own certificates ---- */

static bool is_own(const struct trust *trust, const struct signed_setting *item)
{
    return is_of_key(trust, item, trust->own.described.key_sha256, SHA256_SIZE);
}

/* Returns the lowest school number above `after` that this portal may serve, or 0. */
static uint64_t next_school(const struct trust *trust, uint64_t after)
{
    uint64_t least = 0;
    for (size_t i = 0; i < signed_settings_count(trust->settings); i++) {
        const struct signed_setting *item = signed_settings_at(trust->settings, i);
        const struct identity *identity = &item->certificate.identity;
        size_t count = is_own(trust, item) ? identity->school_count : 0;
        for (size_t s = 0; s < count; s++) {
            if (identity->schools[s] > after && (least == 0 || identity->schools[s] < least)) {
                least = identity->schools[s];
            }
        }
    }
    return least;
}

size_t trust_schools(const struct trust *trust, uint64_t *schools, size_t most)
{
    size_t count = 0;
    for (uint64_t school = 0; (school = next_school(trust, school)) != 0; count++) {
        if (count < most) {
            schools[count] = school;
        }
    }
    return count;
}

static bool is_valid_now(const struct certificate *certificate)
{
    return certificate->not_before_s <= now_s() && now_s() <= certificate->not_after_s;
}

/* Whether a is better than b: valid now, then for fewer schools, then longer-lasting. A certificate
 * of many schools enlarges each entry, and those schools share its limits. */
static bool is_better(const struct certificate *a, const struct certificate *b)
{
    if (is_valid_now(a) != is_valid_now(b)) {
        return is_valid_now(a);
    }
    return a->identity.school_count != b->identity.school_count
        ? a->identity.school_count < b->identity.school_count
        : a->not_after_s > b->not_after_s;
}

/* Returns the school's best certificate in the signed settings. NULL: use the portal's own. */
static const struct signed_setting *find_for_school(const struct trust *trust, uint64_t school)
{
    const struct signed_setting *best = NULL;
    if (school == 0 || identity_serves(&trust->own.described.identity, school)) {
        return NULL;
    }
    for (size_t i = 0; i < signed_settings_count(trust->settings); i++) {
        const struct signed_setting *item = signed_settings_at(trust->settings, i);
        if (is_own(trust, item) && identity_serves(&item->certificate.identity, school) &&
            (best == NULL || is_better(&item->certificate, &best->certificate))) {
            best = item;
        }
    }
    return best;
}

static bool list_revoked_nodes(const struct trust *trust, struct buffer *ids)
{
    for (size_t i = 0; i < signed_settings_count(trust->settings); i++) {
        const struct signed_setting *item = signed_settings_at(trust->settings, i);
        const struct identity *identity = &item->certificate.identity;
        if (item->kind == SIGNED_REVOCATION && identity->kind == IDENTITY_NODE &&
            !signed_settings_ignore(trust->settings, item) &&
            buffer_append(ids, &identity->node, sizeof identity->node) != STATUS_OK) {
            return false;
        }
    }
    return true;
}

int trust_set_contacts(const struct trust *trust, uint64_t school,
    const struct node_addresses *addresses, struct contacts *contacts, struct certificate *chosen,
    struct error *err)
{
    const struct signed_setting *of_school = find_for_school(trust, school);
    struct buffer pem = {0}, revoked = {0};
    struct settings_choice choice = {0};
    struct tls_credentials credentials = {.authority = buffer_bytes(&trust->own.authority),
        .certificate = buffer_bytes(&trust->own.certificate),
        .key = buffer_bytes(&trust->own.key)};
    int status = STATUS_OK;
    if (of_school != NULL) {
        status = certificate_to_pem(signed_setting_der(of_school), &pem, err);
        credentials.certificate = buffer_bytes(&pem);
    }
    if (status == STATUS_OK) {
        status = signed_settings_choose(trust->settings, &credentials, now_s(), &choice, err);
    }
    if (status == STATUS_OK) {
        credentials.authority = buffer_bytes(&choice.authority);
        credentials.certificate = buffer_bytes(&choice.certificate);
        *chosen = choice.of_certificate;
        if (!list_revoked_nodes(trust, &revoked) ||
            !contacts_set(contacts, addresses, &credentials, buffer_bytes(&revoked))) {
            status = error_no_memory(err);
        }
    }
    settings_choice_deinit(&choice);
    buffer_deinit(&pem);
    buffer_deinit(&revoked);
    return status;
}

/* ---- cookies ---- */

const uint8_t *trust_own_issuer(const struct trust *trust)
{
    return trust->own.described.key_sha256;
}

size_t trust_sign(
    struct trust *trust, const uint8_t hash[SHA256_SIZE], uint8_t out[SIGNER_SIGNATURE_MAX])
{
    return signer_sign(trust->own.signer, hash, out);
}

/* A portal whose own certificate has expired still knows its own cookies. So people are told that
 * the journal cannot be reached, and are not signed out. */
struct bytes trust_issuer(
    const struct trust *trust, const uint8_t issuer[TRUST_ISSUER_SIZE], uint64_t school)
{
    for (size_t i = 0; i < signed_settings_count(trust->settings); i++) {
        const struct signed_setting *item = signed_settings_at(trust->settings, i);
        const struct certificate *certificate = &item->certificate;
        if (is_of_key(trust, item, issuer, TRUST_ISSUER_SIZE) &&
            identity_serves(&certificate->identity, school) &&
            !is_refused(trust, certificate->identity.name) &&
            (now_s() <= certificate->not_after_s || is_own(trust, item))) {
            return signed_setting_der(item);
        }
    }
    return bytes_of(NULL, 0);
}
