/* zhurnalctl cert renew: renews the certificates of the CA, of the callers in its directory, and of
 * nodes and portals. Those fetch theirs from the signed settings, so no file is copied. */
#include "base/file.h"
#include "base/time_units.h"
#include "cli/common/json_out.h"
#include "cli/common/table.h"
#include "cli/setup/cert/cert.h"
#include "rpc/certs/district_name.h"
#include "rpc/certs/pem_file.h"

#include <inttypes.h>
#include <stdlib.h>
#include <time.h>

enum {
    /* A CA younger than this is not renewed, so that the command can be repeated. */
    FRESH_DAYS = 365,
};

struct renewal {
    struct settings_round round;
    int64_t now_s;
    int64_t ends_s; /* When the CA's certificate expires. */
    struct cli_table table;
    unsigned left_out; /* How many machines need a renewal, but get none. */
};

static void add_row(struct renewal *renewal, const char *kind, const struct identity *identity,
    int64_t ends_s, const char *result)
{
    char schools[TEXT_SCHOOLS_SIZE];
    char until[CERT_DATE_SIZE];
    if (renewal->round.context.json) {
        (void)json_out_print(
            json_pack("{ss so sI so}", "kind", kind, "name", json_out_text(identity->name),
                "ends_ms", (json_int_t)ends_s * MS_IN_S, "result", json_out_text(result)));
    } else {
        table_add(&renewal->table, "%s\t%s\t%s\t%s\t%s", kind, identity->name,
            text_schools(identity->schools, identity->school_count, schools),
            cert_date(ends_s, until), result);
    }
}

/* ---- the authority ---- */

static int renew_authority(struct renewal *renewal, struct error *err)
{
    struct district_settings *district = &renewal->round.district;
    struct certificate own;
    char path[CLI_PATH_SIZE];
    int status = certificate_parse(authority_certificate(district->authority), &own, err);
    bool is_due =
        own.not_after_s < renewal->now_s + (int64_t)(AUTHORITY_DAYS - FRESH_DAYS) * S_IN_DAY;
    if (status == STATUS_OK && is_due) {
        status = authority_renew(district->authority, renewal->now_s, err);
    }
    const struct bytes pem = authority_certificate(district->authority);
    if (status == STATUS_OK) {
        status = certificate_parse(pem, &own, err);
    }
    if (status == STATUS_OK) {
        status = signed_settings_add_pem(district->settings, pem, err);
    }
    if (status == STATUS_OK &&
        !bytes_equal(pem, signed_settings_authority_pem(district->settings))) {
        (void)snprintf(path, sizeof path, "%s/ca.pem", renewal->round.context.tls);
        status = file_replace(path, pem, FILE_OF_DIRECTORY_OWNER, err);
    }
    renewal->ends_s = own.not_after_s;
    if (status == STATUS_OK) {
        add_row(renewal, "authority", &own.identity, own.not_after_s, is_due ? "renewed" : "kept");
    }
    return status;
}

/* ---- the machines ---- */

static bool has_key_of(const struct certificate *a, const struct certificate *b)
{
    return memcmp(a->key_sha256, b->key_sha256, SHA256_SIZE) == 0;
}

/* The portals of several schools may have one name, and a read-only restore may have the id of a
 * node. So comparing the names is not enough. */
static bool is_for_same_job(const struct certificate *first, const struct certificate *second)
{
    const struct identity *a = &first->identity;
    const struct identity *b = &second->identity;
    bool same = a->school_count == 0 && b->school_count == 0;
    for (size_t i = 0; i < a->school_count; i++) {
        same = same || identity_names_school(b, a->schools[i]);
    }
    return same && a->kind == b->kind && strcmp(a->name, b->name) == 0 &&
        memcmp(first->hosts_sha256, second->hosts_sha256, SHA256_SIZE) == 0;
}

/* Returns when the key was first certified. A renewal does not make the key newer. */
static int64_t first_certified_s(
    const struct signed_settings *settings, const struct certificate *of)
{
    int64_t first_s = of->not_before_s;
    for (size_t i = 0; i < signed_settings_count(settings); i++) {
        const struct certificate *other = &signed_settings_at(settings, i)->certificate;
        if (has_key_of(other, of) && other->not_before_s < first_s) {
            first_s = other->not_before_s;
        }
    }
    return first_s;
}

/* Whether no newer key is certified for the same purpose. An older key was given up, and anybody
 * who still uses it may have found it on an old disk. */
static bool has_newest_key(const struct signed_settings *settings, const struct certificate *shown)
{
    int64_t since_s = first_certified_s(settings, shown);
    for (size_t i = 0; i < signed_settings_count(settings); i++) {
        const struct certificate *other = &signed_settings_at(settings, i)->certificate;
        if (signed_settings_at(settings, i)->kind == SIGNED_CERTIFICATE &&
            !has_key_of(other, shown) && is_for_same_job(shown, other) &&
            first_certified_s(settings, other) > since_s) {
            return false;
        }
    }
    return true;
}

/* Whether the holder will fetch a renewed certificate. A portal reports with only one of its
 * certificates, but fetches all those of its key. */
static bool fetches_signed_settings(
    const struct settings_round *round, const struct certificate *shown)
{
    const struct signed_settings *settings = round->district.settings;
    bool fetches = shown->identity.kind == IDENTITY_NODE;
    for (size_t i = 0; i < signed_settings_count(settings) && !fetches; i++) {
        const struct signed_setting *item = signed_settings_at(settings, i);
        fetches = has_key_of(&item->certificate, shown) && cert_use_of(round, item).is_reported;
    }
    return fetches;
}

static int certify_again(
    struct renewal *renewal, const struct signed_setting *shown, struct error *err)
{
    struct district_settings *district = &renewal->round.district;
    struct buffer pem = {0};
    int status = authority_certify_again(
        district->authority, signed_setting_der(shown), renewal->now_s, &pem, err);
    if (status == STATUS_OK) {
        status = signed_settings_add_pem(district->settings, buffer_bytes(&pem), err);
    }
    buffer_deinit(&pem);
    return status;
}

/* Only a certificate that its holder uses now is renewed. The signed settings may lack a newer key,
 * after a restore with an old copy of the directory. */
static int renew_one(struct renewal *renewal, const struct signed_setting *item, struct error *err)
{
    const struct signed_settings *settings = renewal->round.district.settings;
    const struct certificate *certificate = &item->certificate;
    const struct identity *identity = &certificate->identity;
    const char *kind = identity_kind_text(identity->kind);
    const struct cert_use use = cert_use_of(&renewal->round, item);
    const struct signed_setting *longest =
        signed_settings_longest(settings, certificate, renewal->now_s);
    int64_t ends_s = (longest != NULL ? longest : item)->certificate.not_after_s;
    bool fetches = use.is_shown && fetches_signed_settings(&renewal->round, certificate);
    const char *why_not = !use.is_shown          ? "not renewed: no node hears it now"
        : !has_newest_key(settings, certificate) ? "not renewed: a newer key has this name"
        : !fetches ? "not renewed: it fetches no orders. Upgrade it, or use cert issue"
                   : NULL;
    /* An unused certificate is listed only if a portal should be using it. So a key that was given
     * up is not listed, nor is a front end that calls only occasionally. */
    bool is_expected = use.is_reported && longest == NULL && has_newest_key(settings, certificate);
    if (!use.is_shown && (!is_expected || ends_s >= renewal->ends_s)) {
        return STATUS_OK;
    }
    if (ends_s >= renewal->ends_s) {
        add_row(renewal, kind, identity, ends_s, "kept");
    } else if (why_not != NULL) {
        add_row(renewal, kind, identity, ends_s, why_not);
        renewal->left_out++;
    } else if (certify_again(renewal, item, err) == STATUS_OK) {
        add_row(renewal, kind, identity, renewal->ends_s, "renewed");
    } else {
        return err->status;
    }
    return STATUS_OK;
}

static int compare_names(const void *first, const void *second)
{
    const struct identity *a =
        &(*(const struct signed_setting *const *)first)->certificate.identity;
    const struct identity *b =
        &(*(const struct signed_setting *const *)second)->certificate.identity;
    int by_name = a->kind != b->kind ? (int)a->kind - (int)b->kind : strcmp(a->name, b->name);
    return by_name != 0 ? by_name
                        : (a->schools[0] > b->schools[0]) - (a->schools[0] < b->schools[0]);
}

/* Lists the witnesses as not renewed. A witness may not fetch signed settings, so it needs a new
 * directory from `cert issue`. */
static void name_witnesses(struct renewal *renewal)
{
    const struct signed_settings *settings = renewal->round.district.settings;
    for (size_t i = 0; i < signed_settings_count(settings); i++) {
        const struct certificate *certificate = &signed_settings_at(settings, i)->certificate;
        const struct identity *identity = &certificate->identity;
        if (signed_settings_at(settings, i)->kind == SIGNED_CERTIFICATE &&
            identity->kind == IDENTITY_WITNESS && !signed_settings_revoked(settings, identity) &&
            has_newest_key(settings, certificate)) {
            add_row(renewal, identity_kind_text(identity->kind), identity, certificate->not_after_s,
                "kept: only cert issue renews a witness");
        }
    }
}

static int renew_machines(struct renewal *renewal, struct error *err)
{
    const struct signed_settings *settings = renewal->round.district.settings;
    size_t count = 0;
    /* Renewing adds items to the signed settings, so list the certificates first. */
    const struct signed_setting **list =
        calloc(signed_settings_count(settings) + 1, sizeof(const struct signed_setting *));
    if (list == NULL) {
        return error_no_memory(err);
    }
    for (size_t i = 0; i < signed_settings_count(settings); i++) {
        const struct signed_setting *item = signed_settings_at(settings, i);
        const struct identity *identity = &item->certificate.identity;
        if (item->kind == SIGNED_CERTIFICATE && !signed_settings_revoked(settings, identity) &&
            (identity->kind == IDENTITY_NODE || identity->kind == IDENTITY_FRONTEND)) {
            list[count++] = item;
        }
    }
    qsort((void *)list, count, sizeof(const struct signed_setting *), compare_names);
    int status = STATUS_OK;
    for (size_t i = 0; i < count && status == STATUS_OK; i++) {
        status = renew_one(renewal, list[i], err);
    }
    free((void *)list);
    return status;
}

/* ---- the directory's own certificates ---- */

/* Whether the directory has this key's certificate. setup names the file by school, or by kind. */
static bool is_in_directory(const char *directory, const struct certificate *certificate)
{
    const struct identity *identity = &certificate->identity;
    char path[CLI_PATH_SIZE];
    struct buffer pem = {0};
    struct certificate found;
    if (identity->school_count > 0) {
        (void)snprintf(
            path, sizeof path, "%s/school-%" PRIu64 ".pem", directory, identity->schools[0]);
    } else {
        (void)snprintf(
            path, sizeof path, "%s/%s.pem", directory, identity_kind_text(identity->kind));
    }
    const bool is_there = pem_file_read(path, &pem, NULL) == STATUS_OK &&
        certificate_parse(buffer_bytes(&pem), &found, NULL) == STATUS_OK &&
        has_key_of(&found, certificate);
    buffer_deinit(&pem);
    return is_there;
}

/* Whether this is a caller of the district's directory, which is renewed even if not seen in use:
 * its key is beside ca.key. A caller of a spare copy of the directory is recognized by its
 * long-lived certificate, which must not be ended or replaced. */
static bool is_of_district(const struct renewal *renewal, const struct signed_setting *item)
{
    const struct signed_settings *settings = renewal->round.district.settings;
    const struct certificate *certificate = &item->certificate;
    if (item->kind != SIGNED_CERTIFICATE || !district_is_own_name(certificate->identity.name) ||
        signed_settings_revoked(settings, &certificate->identity)) {
        return false;
    }
    return is_in_directory(renewal->round.context.tls, certificate) ||
        (certificate_life_is_long(certificate->not_after_s - certificate->not_before_s) &&
            certificate->not_after_s > renewal->now_s && has_newest_key(settings, certificate));
}

/* Renewing adds signed items during the loop. That only moves items to later positions, so none is
 * missed. */
static int renew_district(struct renewal *renewal, struct error *err)
{
    const struct signed_settings *settings = renewal->round.district.settings;
    for (size_t i = 0; i < signed_settings_count(settings); i++) {
        const struct signed_setting *item = signed_settings_at(settings, i);
        const struct identity *identity = &item->certificate.identity;
        if (!is_of_district(renewal, item) || item->certificate.not_after_s >= renewal->ends_s ||
            signed_settings_longest(settings, &item->certificate, renewal->now_s) != NULL) {
            continue;
        }
        int status = certify_again(renewal, item, err);
        if (status != STATUS_OK) {
            return status;
        }
        add_row(renewal, identity_kind_text(identity->kind), identity, renewal->ends_s, "renewed");
    }
    return STATUS_OK;
}

/* ---- the command ---- */

static int renew(struct renewal *renewal)
{
    struct settings_round *round = &renewal->round;
    struct error err;
    int status = renew_authority(renewal, &err);
    if (status == STATUS_OK) {
        status = renew_district(renewal, &err);
    }
    if (status == STATUS_OK) {
        status = renew_machines(renewal, &err);
    }
    if (status != STATUS_OK) {
        (void)district_settings_save(&round->district);
        return say_error(&err);
    }
    name_witnesses(renewal);
    if (!round->context.json) {
        (void)table_write(&renewal->table, stdout);
    }
    if (round->district.reached == 0) {
        say("only the CA and its directory are renewed, because no node reports which certificates "
            "are in use: run this again with --endpoint and an operator's certificate");
        return district_settings_save(&round->district) == EXIT_OK ? EXIT_UNREACHABLE
                                                                   : EXIT_REFUSED;
    }
    for (unsigned i = 0; i < round->context.endpoint_count; i++) {
        if (round->status[i] == NULL || round->status[i]->certificate_order.len == 0) {
            say("the node at %s is not renewed: run this again when it %s",
                round->context.endpoints[i], round->status[i] == NULL ? "answers" : "is upgraded");
            renewal->left_out++;
        }
    }
    int code = settings_round_spread(round);
    settings_round_print(round);
    return code == EXIT_OK && renewal->left_out > 0 ? EXIT_REFUSED : code;
}

int cert_renew(const struct context *context)
{
    static struct renewal renewal;
    struct settings_round *round = &renewal.round;
    renewal.now_s = (int64_t)time(NULL);
    table_init(&renewal.table, "kind\tname\tschools\tuntil\tresult");
    int code = settings_round_open(round, context, true);
    if (code == EXIT_OK) {
        code = renew(&renewal);
    }
    table_deinit(&renewal.table);
    settings_round_close(round);
    return code;
}
