/* zhurnalctl cert list: lists the signed settings, and shows which certificates are in use. */
#include "base/numbers.h"
#include "base/time_text.h"
#include "base/time_units.h"
#include "cli/client/revoked_nodes.h"
#include "cli/common/json_out.h"
#include "cli/common/table.h"
#include "cli/common/text.h"
#include "cli/setup/cert/cert.h"
#include "cli/setup/cert/cert_limits.h"

#include <jansson.h>

#include <stdlib.h>
#include <time.h>

enum { KEY_SHOWN = 4, ROW_SCHOOLS_MAX = 256 };

const char *cert_date(int64_t unix_s, char date[CERT_DATE_SIZE])
{
    char moment[TIME_TEXT_SIZE];
    (void)snprintf(date, CERT_DATE_SIZE, "%s", time_text_of_s(unix_s, TIME_AS_DAY, moment));
    return date;
}

/* Returns the state of a certificate. Programs read these words, so never change them. */
static const char *state_of(const struct settings_round *round, const struct signed_setting *item)
{
    const struct signed_settings *settings = round->district.settings;
    int64_t now_s = (int64_t)time(NULL);
    if (item->kind == SIGNED_CERTIFICATE &&
        signed_settings_revoked(settings, &item->certificate.identity)) {
        return "revoked";
    }
    if (cert_use_of(round, item).is_shown && item->certificate.not_after_s > now_s) {
        return "in use";
    }
    if (signed_settings_longest(settings, &item->certificate, now_s) != NULL) {
        return "renewed";
    }
    return item->certificate.not_after_s > now_s ? "valid" : "expired";
}

static const char *kind_of(const struct signed_setting *item)
{
    return item->kind == SIGNED_AUTHORITY ? "authority"
                                          : identity_kind_text(item->certificate.identity.kind);
}

/* Sorts the CA first, then the certificates by name, and then the other items by their time. */
static int compare_signed_settings(const void *first, const void *second)
{
    const struct signed_setting *a = *(const struct signed_setting *const *)first;
    const struct signed_setting *b = *(const struct signed_setting *const *)second;
    const struct certificate *x = &a->certificate;
    const struct certificate *y = &b->certificate;
    const int steps[] = {numbers_compare(a->number, b->number),
        (int)x->identity.kind - (int)y->identity.kind, strcmp(x->identity.name, y->identity.name),
        numbers_compare((uint64_t)x->not_after_s, (uint64_t)y->not_after_s),
        memcmp(x->key_sha256, y->key_sha256, SHA256_SIZE),
        numbers_compare(x->identity.schools[0], y->identity.schools[0])};
    for (size_t i = 0; i < sizeof steps / sizeof *steps; i++) {
        if (steps[i] != 0) {
            return steps[i];
        }
    }
    return 0;
}

/* ---- for programs ---- */

static json_t *certificate_to_json(
    const struct settings_round *round, const struct signed_setting *item)
{
    const struct certificate *certificate = &item->certificate;
    char key[2 * SHA256_SIZE + 1];
    json_t *schools = json_array();
    for (size_t i = 0; i < certificate->identity.school_count; i++) {
        (void)json_array_append_new(
            schools, json_integer((json_int_t)certificate->identity.schools[i]));
    }
    return json_pack("{ss ss ss so ss sI sI ss sI so}", "order", "certificate", "kind",
        kind_of(item), "name", certificate->identity.name, "schools", schools, "key",
        hex_encode(certificate->key_sha256, SHA256_SIZE, key), "begins_ms",
        (json_int_t)certificate->not_before_s * MS_IN_S, "ends_ms",
        (json_int_t)certificate->not_after_s * MS_IN_S, "state", state_of(round, item), "seen_ms",
        (json_int_t)cert_use_of(round, item).last_ms, "limits",
        cert_limits_to_json(&certificate->identity));
}

static json_t *signed_setting_to_json(
    const struct settings_round *round, const struct signed_setting *item)
{
    char key[2 * SIGNED_RECIPIENT_SIZE + 1];
    switch (item->kind) {
    case SIGNED_CERTIFICATE:
    case SIGNED_AUTHORITY:
        return certificate_to_json(round, item);
    case SIGNED_REVOCATION:
        return json_pack("{ss ss ss sI so sb}", "order", "revocation", "kind", kind_of(item),
            "name", item->certificate.identity.name, "number", (json_int_t)item->number, "why",
            json_out_text(item->why), "holds",
            !signed_settings_ignore(round->district.settings, item));
    case SIGNED_RECIPIENT:
        return json_pack("{ss ss sI so sb}", "order", "recipient", "key",
            hex_encode(item->recipient, SIGNED_RECIPIENT_SIZE, key), "number",
            (json_int_t)item->number, "why", json_out_text(item->why), "holds",
            item == signed_settings_recipient(round->district.settings));
    case SIGNED_VALUE:
        return json_pack("{ss ss sI so sb}", "order", "setting", "key", item->key, "number",
            (json_int_t)item->number, "why", json_out_text(item->why), "holds",
            item == signed_settings_value(round->district.settings, item->key));
    case SIGNED_TAKEOVER:
        return json_pack("{ss ss sI sb sb}", "order", "takeover", "former_key",
            hex_encode(item->former_key_sha256, SHA256_SIZE, key), "number",
            (json_int_t)item->number, "stolen", item->is_stolen, "new_portal_key",
            item->has_new_portal_key);
    case SIGNED_UNKNOWN:
        break;
    }
    return json_pack("{ss sI}", "order", "unknown", "number", (json_int_t)item->number);
}

static int print_json(
    const struct settings_round *round, const struct signed_setting **sorted, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (json_out_print(signed_setting_to_json(round, sorted[i])) != EXIT_OK) {
            return EXIT_REFUSED;
        }
    }
    return EXIT_OK;
}

/* ---- for people ---- */

/* A portal has a certificate for each school. These certificates share one row of the table. */
static bool share_row(const struct settings_round *round, const struct signed_setting *a,
    const struct signed_setting *b)
{
    const struct certificate *x = &a->certificate;
    const struct certificate *y = &b->certificate;
    return a->kind == b->kind && x->identity.kind == y->identity.kind &&
        strcmp(x->identity.name, y->identity.name) == 0 && x->not_after_s == y->not_after_s &&
        memcmp(x->key_sha256, y->key_sha256, SHA256_SIZE) == 0 &&
        strcmp(state_of(round, a), state_of(round, b)) == 0;
}

/* Returns how many certificates the row represents. */
static size_t add_row(struct cli_table *table, const struct settings_round *round,
    const struct signed_setting **sorted, size_t count)
{
    const struct certificate *certificate = &sorted[0]->certificate;
    uint64_t schools[ROW_SCHOOLS_MAX];
    size_t school_count = 0;
    size_t taken = 0;
    int64_t last_ms = 0;
    for (; taken < count && (taken == 0 || share_row(round, sorted[0], sorted[taken])); taken++) {
        const struct identity *identity = &sorted[taken]->certificate.identity;
        for (size_t i = 0; i < identity->school_count && school_count < ROW_SCHOOLS_MAX; i++) {
            schools[school_count++] = identity->schools[i];
        }
        int64_t seen_ms = cert_use_of(round, sorted[taken]).last_ms;
        last_ms = seen_ms > last_ms ? seen_ms : last_ms;
    }
    char listed[TEXT_SCHOOLS_SIZE];
    char key[2 * KEY_SHOWN + 1];
    char until[CERT_DATE_SIZE];
    char seen[CERT_DATE_SIZE];
    const char *state = state_of(round, sorted[0]);
    if (strcmp(state, "renewed") != 0) {
        table_add(table, "%s\t%s\t%s\t%s\t%s\t%s\t%s", kind_of(sorted[0]),
            certificate->identity.name, text_schools(schools, school_count, listed),
            hex_encode(certificate->key_sha256, KEY_SHOWN, key),
            cert_date(certificate->not_after_s, until), state,
            last_ms != 0 ? cert_date(last_ms / MS_IN_S, seen) : "");
    }
    return taken;
}

static void print_statement(
    const struct signed_settings *settings, const struct signed_setting *item)
{
    const struct identity *identity = &item->certificate.identity;
    char date[CERT_DATE_SIZE];
    char key[2 * SIGNED_RECIPIENT_SIZE + 1];
    (void)cert_date((int64_t)(item->number / MS_IN_S), date);
    if (item == signed_settings_revocation(settings, identity->kind, identity->name)) {
        printf("%s %s is revoked since %s", kind_of(item), identity->name, date);
    } else if (signed_settings_ignore(settings, item)) {
        printf("This cluster ignores a revocation of %s %s from another epoch, of %s\n",
            kind_of(item), identity->name, date);
        return; /* Omit the reason, because the revocation does not apply here. */
    } else if (item == signed_settings_recipient(settings)) {
        printf("The recipient of backups since %s is %s", date,
            hex_encode(item->recipient, SIGNED_RECIPIENT_SIZE, key));
    } else if (item == signed_settings_takeover(settings)) {
        printf("This CA has replaced a %s one on %s", item->is_stolen ? "stolen" : "lost", date);
    } else {
        return;
    }
    (void)fputs(item->why[0] != '\0' ? ": " : "", stdout);
    text_write(item->why, strlen(item->why), stdout);
    (void)putchar('\n');
}

/* The certificates of a name are adjacent in `sorted`, and share a line. */
static void print_limits(
    const struct signed_settings *settings, const struct signed_setting **sorted, size_t count)
{
    const struct identity *last = NULL;
    for (size_t i = 0; i < count; i++) {
        const struct identity *identity = &sorted[i]->certificate.identity;
        const bool is_told = last != NULL && strcmp(last->name, identity->name) == 0 &&
            identity_limits_equal(&last->limits, &identity->limits);
        if (identity_is_limited(identity) && !is_told &&
            !signed_settings_revoked(settings, identity)) {
            cert_limits_print(stdout, identity->name, &identity->limits);
            last = identity;
        }
    }
}

static int print_table(
    const struct settings_round *round, const struct signed_setting **sorted, size_t count)
{
    struct cli_table table;
    size_t at = 0;
    table_init(&table, "kind\tname\tschools\tkey\tuntil\tstate\tlast seen");
    while (at < count && signed_setting_der(sorted[at]).size > 0) {
        at += add_row(&table, round, sorted + at, count - at);
    }
    int status = table_write(&table, stdout);
    table_deinit(&table);
    print_limits(round->district.settings, sorted, at);
    for (; at < count; at++) {
        print_statement(round->district.settings, sorted[at]);
    }
    return status == STATUS_OK ? EXIT_OK : EXIT_REFUSED;
}

static int print_signed_settings(const struct settings_round *round)
{
    size_t count = signed_settings_count(round->district.settings);
    const struct signed_setting **sorted = calloc(count + 1, sizeof(const struct signed_setting *));
    if (sorted == NULL) {
        say("out of memory");
        return EXIT_REFUSED;
    }
    for (size_t i = 0; i < count; i++) {
        sorted[i] = signed_settings_at(round->district.settings, i);
    }
    qsort((void *)sorted, count, sizeof(const struct signed_setting *), compare_signed_settings);
    int code = (round->context.json ? print_json : print_table)(round, sorted, count);
    free((void *)sorted);
    return code;
}

/* The list is printed even if a node did not answer, but a script must learn that it may be old. */
static int say_who_is_missing(const struct settings_round *round)
{
    const struct district_settings *district = &round->district;
    for (unsigned i = 0; round->is_online && i < round->context.endpoint_count; i++) {
        if (!district->has_all[i]) {
            say("%s did not send the signed settings: %s", round->context.endpoints[i],
                district->why_not[i].text);
        }
    }
    if (district->reached == 0) {
        say("no node was asked or has answered, so this is only what the directory knows");
    }
    return district->reached == 0 && round->context.endpoint_count > 0 ? EXIT_UNREACHABLE : EXIT_OK;
}

int cert_list(const struct context *context)
{
    static struct settings_round round;
    revoked_nodes_allow(WAY_BACK_TO_READ);
    int code = settings_round_open(&round, context, false);
    if (code == EXIT_OK) {
        code = print_signed_settings(&round);
    }
    if (code == EXIT_OK) {
        code = say_who_is_missing(&round);
    }
    settings_round_close(&round);
    return code;
}
