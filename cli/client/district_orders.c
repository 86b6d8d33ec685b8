#include "cli/client/district_orders.h"

#include "base/wall_clock.h"
#include "cli/client/revoked_nodes.h"
#include "rpc/orders/exchange.h"
#include "rpc/orders/orders_file.h"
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

static int load_authority(struct district_orders *district, const char *directory, bool must_sign)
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

static int load_orders(struct district_orders *district, const char *path)
{
    struct orders_loading loading = {0};
    struct error err;
    if (orders_load(district->orders, path, &loading, &err) != STATUS_OK) {
        return say_error(&err);
    }
    if (loading.bad_lines > 0) {
        say("%s has %zu damaged lines, which are left out. The nodes send back the signed settings "
            "that they have",
            path, loading.bad_lines);
    }
    district->saved = loading.bad_lines > 0 ? SIZE_MAX : orders_count(district->orders);
    district->saved_version = orders_version(district->orders);
    return EXIT_OK;
}

/* Another copy of the directory may have renewed the authority. */
static void adopt_longest(struct district_orders *district)
{
    struct certificate own;
    struct buffer pem = {0};
    if (district->authority == NULL ||
        certificate_parse(authority_certificate(district->authority), &own, NULL) != STATUS_OK) {
        return;
    }
    const struct order *longer = orders_longest(district->orders, &own, (int64_t)time(NULL));
    /* After a failure the authority goes on with the certificate that it has. */
    if (longer != NULL && certificate_to_pem(order_der(longer), &pem, NULL) == STATUS_OK) {
        (void)authority_adopt(district->authority, buffer_bytes(&pem), NULL);
    }
    buffer_deinit(&pem);
}

int district_orders_open(
    struct district_orders *district, const struct context *context, bool must_sign)
{
    char ca[CLI_PATH_SIZE] = "";
    struct error err;
    *district = (struct district_orders){0};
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
    if (orders_create_for(&district->orders, by_option ? context->ca : ca, &err) != STATUS_OK) {
        return say_error(&err);
    }
    if (context->tls == NULL ||
        (!is_there(context->tls, ORDERS_FILE, district->path) && district->authority == NULL)) {
        district->path[0] = '\0';
        return EXIT_OK;
    }
    code = load_orders(district, district->path);
    adopt_longest(district);
    return code;
}

void district_orders_close(struct district_orders *district)
{
    orders_destroy(district->orders);
    authority_destroy(district->authority);
    district->orders = NULL;
    district->authority = NULL;
}

const struct orders_signer *district_orders_signer(
    struct district_orders *district, const char *why)
{
    district->signer = (struct orders_signer){.orders = district->orders,
        .authority = district->authority,
        .now_ms = wall_clock_ms(),
        .why = why,
        .epoch = district->epoch};
    return &district->signer;
}

int district_orders_save(struct district_orders *district)
{
    struct error err;
    if (district->path[0] == '\0') {
        return EXIT_OK;
    }
    const bool has_grown = district->saved != orders_count(district->orders);
    if (!has_grown && district->saved_version == orders_version(district->orders)) {
        return EXIT_OK;
    }
    /* A new lineage alone must not fail a command whose directory cannot be written. */
    if (orders_save(district->orders, district->path, &err) != STATUS_OK) {
        return has_grown ? say_error(&err) : EXIT_OK;
    }
    district->saved = orders_count(district->orders);
    district->saved_version = orders_version(district->orders);
    return EXIT_OK;
}

/* Returns false with the reason in why. */
static bool exchange_with(struct orders *orders, struct cli_session *session, unsigned endpoint,
    bool gives, struct error *why)
{
    struct order_exchange exchange;
    int status;
    order_exchange_begin(&exchange, orders);
    exchange.keeps_lineage = revoked_nodes_only_look();
    exchange.only_takes = !gives;
    do {
        struct rpc_answer answer;
        enum grpc_code code =
            session_call_at(session, endpoint, &exchange.request.base, CALL_TIMEOUT_MS, &answer);
        if (code == GRPC_OK) {
            status = order_exchange_take(&exchange, (const void *)answer.message, why);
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

void district_orders_fetch(struct cli_session *session, unsigned endpoint, uint64_t epoch)
{
    struct district_orders district;
    struct error err;
    if (district_orders_open(&district, session->context, false) == EXIT_OK &&
        district.path[0] != '\0') {
        const Zhurnal__V1__Lineage *lineage = orders_lineage(district.orders);
        if (epoch == (lineage != NULL ? lineage->epoch : MEMBERS_FIRST_EPOCH) &&
            exchange_with(district.orders, session, endpoint, false, &err) &&
            orders_version(district.orders) != district.saved_version) {
            (void)orders_save(district.orders, district.path, &err); /* It may be read-only. */
        }
    }
    district_orders_close(&district);
}

int district_orders_exchange(struct district_orders *district, struct cli_session *session)
{
    unsigned count = session->context->endpoint_count;
    size_t has[ENDPOINTS_MAX] = {0};
    int code = district_orders_save(district);
    /* The second round gives the earlier nodes what only a later one had. */
    for (unsigned turn = 0; turn < 2 * count; turn++) {
        unsigned i = turn < count ? turn : turn - count;
        if (turn < count || (district->has_all[i] && has[i] != orders_count(district->orders))) {
            district->has_all[i] =
                exchange_with(district->orders, session, i, true, &district->why_not[i]);
            has[i] = orders_count(district->orders);
        }
    }
    district->reached = 0;
    for (unsigned i = 0; i < count; i++) {
        district->reached += district->has_all[i];
    }
    adopt_longest(district);
    return code == EXIT_OK ? district_orders_save(district) : code;
}
