#include "cli/client/district_settings.h"

#include "base/wall_clock.h"
#include "cli/client/revoked_nodes.h"
#include "rpc/cluster/signed_settings/exchange.h"
#include "rpc/cluster/signed_settings/settings_file.h"
#include "storage/members.h"

#include <stdio.h>
#include <time.h>
#include <unistd.h>

enum { CALL_TIMEOUT_MS = 5000 };

static bool is_there(const char *directory, const char *file, char path[CLI_PATH_SIZE])
{
    int size = snprintf(path, CLI_PATH_SIZE, "%s/%s", directory, file);
    return size > 0 && size < CLI_PATH_SIZE && access(path, F_OK) == 0;
}

static int load_authority(struct district_settings *district, const char *directory, bool must_sign)
{
    char path[CLI_PATH_SIZE];
    struct error err;
    if (directory != NULL && is_there(directory, "ca.key", path)) {
        if (must_sign) {
            say_if_key_is_open(path);
        }
        int status = authority_load(&district->authority, directory, &err);
        return status == STATUS_OK || !must_sign ? EXIT_OK : say_error(&err);
    }
    if (must_sign) {
        say("only the CA can sign this: give --tls with the directory that has ca.key");
        return directory == NULL ? EXIT_WRONG_USE : EXIT_REFUSED;
    }
    return EXIT_OK;
}

static int load_signed_settings(struct district_settings *district, const char *path)
{
    struct settings_loading loading = {0};
    struct error err;
    if (signed_settings_load(district->settings, path, &loading, &err) != STATUS_OK) {
        return say_error(&err);
    }
    if (loading.bad_lines > 0) {
        say("%s has %zu damaged lines, which are left out. The nodes send back the signed settings "
            "that they have",
            path, loading.bad_lines);
    }
    district->saved = loading.bad_lines > 0 ? SIZE_MAX : signed_settings_count(district->settings);
    district->saved_version = signed_settings_version(district->settings);
    return EXIT_OK;
}

/* Uses the CA certificate that expires last. Another copy of the directory may have renewed it. */
static void adopt_longest(struct district_settings *district)
{
    struct certificate own;
    struct buffer pem = {0};
    if (district->authority == NULL ||
        certificate_parse(authority_certificate(district->authority), &own, NULL) != STATUS_OK) {
        return;
    }
    const struct signed_setting *longer =
        signed_settings_longest(district->settings, &own, (int64_t)time(NULL));
    /* After a failure the authority keeps the certificate that it has. */
    if (longer != NULL && certificate_to_pem(signed_setting_der(longer), &pem, NULL) == STATUS_OK) {
        (void)authority_adopt(district->authority, buffer_bytes(&pem), NULL);
    }
    buffer_deinit(&pem);
}

int district_settings_open(
    struct district_settings *district, const struct context *context, bool must_sign)
{
    char ca[CLI_PATH_SIZE] = "";
    struct error err;
    *district = (struct district_settings){0};
    int code = load_authority(district, context->tls, must_sign);
    if (code != EXIT_OK) {
        return code;
    }
    if (context->tls == NULL && context->ca == NULL) {
        say("which cluster? give --tls DIR, or --ca FILE");
        return EXIT_WRONG_USE;
    }
    bool by_option = context->ca != NULL && (context->tls == NULL || district->authority == NULL);
    (void)(by_option || is_there(context->tls, "ca.pem", ca));
    if (signed_settings_create_for(&district->settings, by_option ? context->ca : ca, &err) !=
        STATUS_OK) {
        return say_error(&err);
    }
    if (context->tls == NULL ||
        (!is_there(context->tls, SIGNED_SETTINGS_FILE, district->path) &&
            district->authority == NULL)) {
        district->path[0] = '\0';
        return EXIT_OK;
    }
    code = load_signed_settings(district, district->path);
    adopt_longest(district);
    return code;
}

void district_settings_close(struct district_settings *district)
{
    signed_settings_destroy(district->settings);
    authority_destroy(district->authority);
    district->settings = NULL;
    district->authority = NULL;
}

const struct settings_signer *district_settings_signer(
    struct district_settings *district, const char *why)
{
    district->signer = (struct settings_signer){.settings = district->settings,
        .authority = district->authority,
        .now_ms = wall_clock_ms(),
        .why = why,
        .epoch = district->epoch};
    return &district->signer;
}

int district_settings_save(struct district_settings *district)
{
    struct error err;
    if (district->path[0] == '\0') {
        return EXIT_OK;
    }
    const bool has_grown = district->saved != signed_settings_count(district->settings);
    if (!has_grown && district->saved_version == signed_settings_version(district->settings)) {
        return EXIT_OK;
    }
    /* Saving may fail without an error if only the cluster's epochs or members have changed. */
    if (signed_settings_save(district->settings, district->path, &err) != STATUS_OK) {
        return has_grown ? say_error(&err) : EXIT_OK;
    }
    district->saved = signed_settings_count(district->settings);
    district->saved_version = signed_settings_version(district->settings);
    return EXIT_OK;
}

/* On failure returns false, with the reason in `why`. */
static bool exchange_with(struct signed_settings *settings, struct cli_session *session,
    unsigned endpoint, bool gives, struct error *why)
{
    struct settings_exchange exchange;
    int status;
    settings_exchange_begin(&exchange, settings);
    exchange.keeps_lineage = revoked_nodes_only_read();
    exchange.only_takes = !gives;
    do {
        struct rpc_answer answer;
        enum grpc_code code =
            session_call_at(session, endpoint, &exchange.request.base, CALL_TIMEOUT_MS, &answer);
        if (code == GRPC_OK) {
            status = settings_exchange_take(&exchange, (const void *)answer.message, why);
        } else if (code == GRPC_UNIMPLEMENTED) {
            status = error_set(why, STATUS_UNIMPLEMENTED,
                "its version does not support signed settings: upgrade it");
        } else {
            status = error_set(why, STATUS_UNAVAILABLE, "%s", answer.sentence);
        }
        rpc_answer_deinit(&answer);
    } while (status == STATUS_OK && exchange.again);
    return status == STATUS_OK;
}

void district_settings_fetch(struct cli_session *session, unsigned endpoint, uint64_t epoch)
{
    struct district_settings district;
    struct error err;
    if (district_settings_open(&district, session->context, false) == EXIT_OK &&
        district.path[0] != '\0') {
        const Zhurnal__V1__Lineage *lineage = signed_settings_lineage(district.settings);
        if (epoch == (lineage != NULL ? lineage->epoch : MEMBERS_FIRST_EPOCH) &&
            exchange_with(district.settings, session, endpoint, false, &err) &&
            signed_settings_version(district.settings) != district.saved_version) {
            (void)signed_settings_save(
                district.settings, district.path, &err); /* May fail in a read-only directory. */
        }
    }
    district_settings_close(&district);
}

int district_settings_exchange(struct district_settings *district, struct cli_session *session)
{
    unsigned count = session->context->endpoint_count;
    size_t has[ENDPOINTS_MAX] = {0};
    int code = district_settings_save(district);
    /* Visit the nodes twice, so that the first ones get the items that only a later node had. */
    for (unsigned turn = 0; turn < 2 * count; turn++) {
        unsigned i = turn < count ? turn : turn - count;
        if (turn < count ||
            (district->has_all[i] && has[i] != signed_settings_count(district->settings))) {
            district->has_all[i] =
                exchange_with(district->settings, session, i, true, &district->why_not[i]);
            has[i] = signed_settings_count(district->settings);
        }
    }
    district->reached = 0;
    for (unsigned i = 0; i < count; i++) {
        district->reached += district->has_all[i];
    }
    adopt_longest(district);
    return code == EXIT_OK ? district_settings_save(district) : code;
}
