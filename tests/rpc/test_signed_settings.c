/* The set of orders, its file and its exchange. The capitals name rules of
 * rpc/cluster/signed_settings/README.md.
 */
#include "proto/channels/mail_setting.h"
#include "rpc/certs/mbed.h"
#include "rpc/cluster/signed_settings/exchange.h"
#include "rpc/cluster/signed_settings/settings.h"
#include "rpc/cluster/signed_settings/settings_file.h"
#include "rpc/cluster/signed_settings/settings_sign.h"
#include "rpc/cluster/signed_settings/settings_tls.h"
#include "tests/lib/certificates.h"
#include "tests/lib/random.h"
#include "tests/lib/test.h"
#include "tests/lib/tmpdir.h"

#include <stdio.h>
#include <stdlib.h>
#include <time.h>

enum { CLUSTER = 7, DAY_S = 86400, NOW_MS = 1000000 };

struct fixture {
    struct authority *authority;
    struct signed_settings *settings, *other; /* Both of this authority. */
    struct settings_signer signer;            /* Into `orders`. */
    struct tmpdir dir;
    int64_t now_s;
};

static struct signed_settings *empty_set(const struct authority *authority)
{
    struct signed_settings *settings;
    assert_int_equal(
        signed_settings_create(&settings, authority_certificate(authority), NULL), STATUS_OK);
    return settings;
}

static int set_up(void **state)
{
    static struct fixture f;
    f.authority = certificates_authority(CLUSTER);
    f.settings = empty_set(f.authority);
    f.other = empty_set(f.authority);
    f.signer = (struct settings_signer){
        .settings = f.settings, .authority = f.authority, .now_ms = NOW_MS};
    f.now_s = (int64_t)time(NULL);
    tmpdir_make(&f.dir);
    *state = &f;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;
    signed_settings_destroy(f->settings);
    signed_settings_destroy(f->other);
    authority_destroy(f->authority);
    tmpdir_remove(&f->dir);
    return 0;
}

static void revoke_operator(const struct settings_signer *signer, const char *name)
{
    assert_int_equal(signed_settings_revoke(signer, IDENTITY_OPERATOR, name, NULL), STATUS_OK);
}

/* Issues a certificate, adds it, and describes it. */
static struct certificate certify(
    const struct settings_signer *signer, struct certificate_request request)
{
    struct certificate certificate;
    struct issued issued = certificates_issue(signer->authority, &request, 0);
    const struct bytes pem = buffer_bytes(&issued.certificate);
    assert_int_equal(signed_settings_add_pem(signer->settings, pem, NULL), STATUS_OK);
    assert_int_equal(certificate_parse(pem, &certificate, NULL), STATUS_OK);
    issued_deinit(&issued);
    return certificate;
}

static void assert_same_sets(const struct signed_settings *a, const struct signed_settings *b)
{
    uint8_t first[SHA256_SIZE];
    uint8_t second[SHA256_SIZE];
    signed_settings_digest(a, true, first);
    signed_settings_digest(b, true, second);
    assert_int_equal(signed_settings_count(a), signed_settings_count(b));
    assert_memory_equal(first, second, SHA256_SIZE);
}

/* ---- SIGNED ---- */

/* Such a change may leave the signed part as it was, for example in an unused field. */
static void no_change_of_an_order_gives_another_one(void **state)
{
    enum { CHANGES = 150 };
    struct fixture *f = *state;
    struct random_stream random = {.state = 1};
    revoke_operator(&f->signer, "duty");
    (void)certify(&f->signer, certificates_node(0xa1));
    for (unsigned i = 0; i < 2 * CHANGES; i++) {
        struct buffer encoded = {0};
        struct signed_setting *item;
        assert_int_equal(
            signed_setting_encode(signed_settings_at(f->settings, i % 2), &encoded), STATUS_OK);
        encoded.bytes[random_below(&random, (unsigned)encoded.size)] ^=
            (uint8_t)(1U << random_below(&random, 8));
        if (signed_setting_decode(&item, buffer_bytes(&encoded), NULL) == STATUS_OK) {
            (void)signed_settings_take(f->other, item, NULL);
        }
        buffer_deinit(&encoded);
    }
    for (size_t i = 0; i < signed_settings_count(f->other); i++) {
        assert_non_null(signed_settings_find(
            f->settings, bytes_of(signed_settings_at(f->other, i)->id, SIGNED_SETTING_ID_SIZE)));
    }
}

static void another_authority_orders_nothing(void **state)
{
    struct fixture *f = *state;
    static const uint8_t key[SIGNED_RECIPIENT_SIZE] = {9};
    for (int cluster = CLUSTER; cluster <= CLUSTER + 1; cluster++) {
        struct authority *stranger = certificates_authority((uint8_t)cluster);
        const struct settings_signer signer = {
            .settings = empty_set(stranger), .authority = stranger};
        revoke_operator(&signer, "duty");
        assert_int_equal(signed_settings_set_recipient(&signer, key, NULL), STATUS_OK);
        (void)certify(&signer, certificates_node(0xa1));
        assert_int_equal(
            signed_settings_add_pem(signer.settings, authority_certificate(stranger), NULL),
            STATUS_OK);
        for (size_t i = 0; i < signed_settings_count(signer.settings); i++) {
            assert_int_equal(signed_settings_add(f->settings,
                                 &signed_settings_at(signer.settings, i)->message, NULL),
                STATUS_INVALID);
        }
        signed_settings_destroy(signer.settings);
        authority_destroy(stranger);
    }
    assert_int_equal(signed_settings_count(f->settings), 0);
}

/* A later version's statement must survive a node of this version. */
static void a_statement_of_a_later_version_is_kept_once(void **state)
{
    struct fixture *f = *state;
    uint8_t statement[2 + UUID_SIZE + 2] = {0x0A, UUID_SIZE, [2 + UUID_SIZE] = 0x78, 1};
    uint8_t id[SIGNED_SETTING_ID_SIZE];
    memset(statement + 2, CLUSTER, UUID_SIZE);
    signed_setting_statement_id(bytes_of(statement, sizeof statement), id);
    for (int i = 0; i < 2; i++) {
        struct buffer signature = {0};
        Zhurnal__V1__Order item = ZHURNAL__V1__ORDER__INIT;
        assert_int_equal(authority_sign(f->authority, id, &signature, NULL), STATUS_OK);
        item.statement = (ProtobufCBinaryData){.data = statement, .len = sizeof statement};
        item.signature = (ProtobufCBinaryData){.data = signature.bytes, .len = signature.size};
        assert_int_equal(signed_settings_add(f->settings, &item, NULL), STATUS_OK);
        buffer_deinit(&signature);
    }
    assert_int_equal(signed_settings_count(f->settings), 1);
    assert_int_equal(signed_settings_at(f->settings, 0)->kind, SIGNED_UNKNOWN);
}

/* ---- BY_NAME, BOTH, NUMBER ---- */

static void a_revocation_ends_every_certificate_of_the_name_and_no_other(void **state)
{
    struct fixture *f = *state;
    const struct certificate before =
        certify(&f->signer, certificates_client(IDENTITY_OPERATOR, "m"));
    revoke_operator(&f->signer, "z");
    revoke_operator(&f->signer, "m");
    revoke_operator(&f->signer, "a");
    const struct certificate after =
        certify(&f->signer, certificates_client(IDENTITY_OPERATOR, "m"));
    assert_true(signed_settings_revoked(f->settings, &before.identity));
    assert_true(signed_settings_revoked(f->settings, &after.identity));
    assert_non_null(signed_settings_revocation(f->settings, IDENTITY_OPERATOR, "a"));
    assert_non_null(signed_settings_revocation(f->settings, IDENTITY_OPERATOR, "z"));
    assert_null(signed_settings_revocation(f->settings, IDENTITY_AUDITOR, "m"));
    assert_null(signed_settings_revocation(f->settings, IDENTITY_OPERATOR, "M"));
    size_t count = signed_settings_count(f->settings);
    revoke_operator(&f->signer, "m");
    assert_int_equal(signed_settings_count(f->settings), count);
}

static void a_machine_is_revoked_with_its_portal(void **state)
{
    struct fixture *f = *state;
    const struct certificate own =
        certify(&f->signer, certificates_client(IDENTITY_FRONTEND, "portal-00000000000000a1"));
    const struct certificate other =
        certify(&f->signer, certificates_client(IDENTITY_FRONTEND, "portal-00000000000000a2"));
    const struct certificate node = certify(&f->signer, certificates_node(0xa1));
    assert_int_equal(signed_settings_revoke_machine(&f->signer, 0xa1, NULL), STATUS_OK);
    assert_true(signed_settings_revoked(f->settings, &node.identity));
    assert_true(signed_settings_revoked(f->settings, &own.identity));
    assert_false(signed_settings_revoked(f->settings, &other.identity));
}

static void the_last_recipient_holds_whatever_the_clock_and_the_way(void **state)
{
    enum { KEYS = 6 };
    struct fixture *f = *state;
    uint8_t key[SIGNED_RECIPIENT_SIZE] = {0};
    for (key[0] = 1; key[0] <= KEYS; key[0]++) {
        f->signer.now_ms--;
        assert_int_equal(signed_settings_set_recipient(&f->signer, key, NULL), STATUS_OK);
        assert_int_equal(signed_settings_recipient(f->settings)->recipient[0], key[0]);
    }
    assert_int_equal(
        signed_settings_add(f->other, &signed_settings_recipient(f->settings)->message, NULL),
        STATUS_OK);
    for (size_t i = 0; i < KEYS; i++) {
        assert_int_equal(
            signed_settings_add(f->other, &signed_settings_at(f->settings, i)->message, NULL),
            STATUS_OK);
        assert_int_equal(signed_settings_recipient(f->other)->recipient[0], KEYS);
    }
}

/* ---- the file ---- */

static void damage_costs_only_the_line_that_it_hits(void **state)
{
    struct fixture *f = *state;
    struct buffer text = {0};
    struct buffer mailed = {0};
    struct settings_loading loading = {0};
    revoke_operator(&f->signer, "a");
    revoke_operator(&f->signer, "b");
    (void)certify(&f->signer, certificates_node(0xa1));
    assert_int_equal(signed_settings_text(f->settings, &text), STATUS_OK);
    text.bytes[text.size - 10] = text.bytes[text.size - 10] == 'A' ? 'B' : 'A';
    for (size_t i = 0; i < text.size; i++) {
        bool is_end = text.bytes[i] == '\n';
        (void)buffer_append(
            &mailed, is_end ? (const void *)"\r\n" : &text.bytes[i], is_end ? 2 : 1);
    }
    assert_int_equal(
        signed_settings_read_text(f->other, buffer_bytes(&mailed), &loading, NULL), STATUS_OK);
    assert_int_equal(loading.bad_lines, 1);
    assert_int_equal(signed_settings_count(f->other), 2);
    buffer_deinit(&text);
    buffer_deinit(&mailed);
}

static void saving_keeps_what_another_process_has_saved(void **state)
{
    struct fixture *f = *state;
    const char *path = tmpdir_path(&f->dir, SIGNED_SETTINGS_FILE);
    const struct settings_signer second = {.settings = f->other, .authority = f->authority};
    assert_int_equal(signed_settings_load(f->settings, path, NULL, NULL), STATUS_OK);
    revoke_operator(&f->signer, "a");
    revoke_operator(&second, "b");
    assert_int_equal(signed_settings_save(f->settings, path, NULL), STATUS_OK);
    assert_int_equal(signed_settings_save(f->other, path, NULL), STATUS_OK);
    assert_int_equal(signed_settings_load(f->settings, path, NULL, NULL), STATUS_OK);
    assert_int_equal(signed_settings_count(f->settings), 2);
    assert_same_sets(f->settings, f->other);
    assert_int_equal(
        signed_settings_save(f->settings, tmpdir_path(&f->dir, "no/orders"), NULL), STATUS_IO);
}

/* ---- GIVE_BACK ---- */

enum manner { BOTH_GIVE, CALLER_ONLY_TAKES, NODE_WITHHOLDS, ONE_IS_OLD };

/* Returns the number of calls, or the status of a failure. */
static int exchange(
    struct signed_settings *caller, struct signed_settings *node, enum manner manner)
{
    struct settings_exchange exchange;
    int calls = 0;
    int status;
    settings_exchange_begin(&exchange, caller);
    exchange.only_takes = manner == CALLER_ONLY_TAKES;
    do {
        struct arena arena;
        Zhurnal__V1__ExchangeOrdersResponse response;
        arena_init(&arena, 1 << 20);
        /* An old caller does not set it, and an old node does not read it. */
        exchange.request.with_limited = exchange.request.with_limited && manner != ONE_IS_OLD;
        assert_int_equal(
            settings_exchange_answer(node, &exchange.request, &arena, &response, NULL), STATUS_OK);
        response.n_orders = manner == NODE_WITHHOLDS ? 0 : response.n_orders;
        status = settings_exchange_take(&exchange, &response, NULL);
        arena_reset(&arena);
        calls++;
    } while (status == STATUS_OK && exchange.again);
    return status == STATUS_OK ? calls : status;
}

/* Gives each side about so many percent of all orders. Returns how many either has got. */
static size_t deal(const struct signed_settings *all, struct signed_settings *sides[2],
    const unsigned shares[2], struct random_stream *random)
{
    enum { PERCENT = 100 };
    size_t count = 0;
    for (size_t i = 0; i < signed_settings_count(all); i++) {
        bool is_anywhere = false;
        for (size_t side = 0; side < 2; side++) {
            if (random_below(random, PERCENT) < shares[side]) {
                (void)signed_settings_add(sides[side], &signed_settings_at(all, i)->message, NULL);
                is_anywhere = true;
            }
        }
        count += is_anywhere;
    }
    return count;
}

static void a_caller_that_only_takes_gives_nothing(void **state)
{
    struct fixture *f = *state;
    revoke_operator(&f->signer, "duty");
    revoke_operator(
        &(struct settings_signer){.settings = f->other, .authority = f->authority}, "own");
    assert_int_equal(exchange(f->other, f->settings, CALLER_ONLY_TAKES), 2);
    assert_int_equal(signed_settings_count(f->other), 2);
    assert_int_equal(signed_settings_count(f->settings), 1);
}

static void any_two_sets_become_their_union(void **state)
{
    enum { SIGNED_SETTINGS = 2 * SETTINGS_EXCHANGE_BATCH + 3 };
    static const unsigned shares[][2] = {{0, 100}, {100, 0}, {50, 50}, {90, 10}, {0, 0}};
    struct fixture *f = *state;
    struct random_stream random = {.state = 2};
    for (unsigned i = 0; i < SIGNED_SETTINGS; i++) {
        char name[IDENTITY_NAME_SIZE];
        (void)snprintf(name, sizeof name, "n%u", i);
        revoke_operator(&f->signer, name);
    }
    for (size_t round = 0; round < sizeof shares / sizeof *shares; round++) {
        struct signed_settings *sides[] = {empty_set(f->authority), empty_set(f->authority)};
        size_t count = deal(f->settings, sides, shares[round], &random);
        assert_in_range(exchange(sides[0], sides[1], BOTH_GIVE), 1, 4);
        assert_int_equal(signed_settings_count(sides[0]), count);
        assert_same_sets(sides[0], sides[1]);
        assert_int_equal(exchange(sides[0], sides[1], BOTH_GIVE), 1);
        signed_settings_destroy(sides[0]);
        signed_settings_destroy(sides[1]);
    }
}

static void a_node_that_holds_back_does_not_keep_its_caller(void **state)
{
    struct fixture *f = *state;
    revoke_operator(&f->signer, "a");
    assert_int_equal(exchange(f->other, f->settings, NODE_WITHHOLDS), STATUS_MALFORMED);
}

static struct certificate certify_limited(struct fixture *f)
{
    static const struct identity_limits limits = {{"guardian", "Append", "AbsenceReported"}};
    struct certificate_request request = certificates_client(IDENTITY_FRONTEND, "vendor");
    request.limits = &limits;
    return certify(&f->signer, request);
}

static void a_limited_certificate_goes_only_to_those_who_can_read_it(void **state)
{
    struct fixture *f = *state;
    (void)certify_limited(f);
    revoke_operator(&f->signer, "duty");
    for (size_t node_has_it = 0; node_has_it < 2; node_has_it++) {
        struct signed_settings *other = empty_set(f->authority);
        struct signed_settings *sides[] = {f->settings, other};
        assert_int_equal(exchange(sides[node_has_it], sides[!node_has_it], ONE_IS_OLD), 2);
        assert_int_equal(signed_settings_count(other), 1);
        assert_non_null(signed_settings_revocation(other, IDENTITY_OPERATOR, "duty"));
        assert_int_equal(exchange(sides[node_has_it], sides[!node_has_it], BOTH_GIVE), 2);
        assert_same_sets(f->settings, other);
        signed_settings_destroy(other);
    }
}

/* ---- renewal ---- */

static const struct signed_setting *renew(
    struct fixture *f, const struct certificate *old, int64_t at_s)
{
    struct buffer pem = {0};
    struct certificate renewed;
    const struct signed_setting *item =
        signed_settings_find(f->settings, bytes_of(old->signed_sha256, SHA256_SIZE));
    assert_int_equal(
        authority_certify_again(f->authority, signed_setting_der(item), at_s, &pem, NULL),
        STATUS_OK);
    assert_int_equal(signed_settings_add_pem(f->settings, buffer_bytes(&pem), NULL), STATUS_OK);
    assert_int_equal(certificate_parse(buffer_bytes(&pem), &renewed, NULL), STATUS_OK);
    buffer_deinit(&pem);
    return signed_settings_find(f->settings, bytes_of(renewed.signed_sha256, SHA256_SIZE));
}

static void a_machine_takes_only_a_longer_certificate_for_its_key_that_has_begun(void **state)
{
    struct fixture *f = *state;
    const struct certificate own = certify(&f->signer, certificates_node(0xa1));
    const struct certificate of_other_key = certify(&f->signer, certificates_node(0xa1));
    (void)renew(f, &of_other_key, f->now_s);
    assert_null(signed_settings_longest(f->settings, &own, f->now_s));
    const struct signed_setting *renewed = renew(f, &own, f->now_s + DAY_S);
    assert_null(signed_settings_longest(f->settings, &own, f->now_s));
    assert_ptr_equal(signed_settings_longest(f->settings, &own, f->now_s + DAY_S), renewed);
    assert_null(signed_settings_longest(f->settings, &renewed->certificate, f->now_s + DAY_S));
}

static void a_renewal_keeps_the_limits(void **state)
{
    struct fixture *f = *state;
    const struct certificate own = certify_limited(f);
    struct certificate renewed = renew(f, &own, f->now_s)->certificate;
    assert_string_equal(renewed.identity.limits.lists[IDENTITY_EVENTS], "AbsenceReported");
    assert_true(certificate_can_replace(&renewed, &own));
    renewed.identity.limits.lists[IDENTITY_EVENTS][0] = '\0';
    assert_false(certificate_can_replace(&renewed, &own));
}

static void the_same_key_for_another_school_or_host_is_no_renewal(void **state)
{
    static const uint64_t schools[] = {77, 78};
    static const char *const hosts[] = {"a.example", "b.example"};
    struct fixture *f = *state;
    struct certificate_request requests[] = {
        certificates_client(IDENTITY_FRONTEND, "portal"), certificates_node(0xa1)};
    for (size_t i = 0; i < 2; i++) {
        mbedtls_x509_crt crt;
        struct buffer pem = {0};
        requests[0].school_count = requests[1].host_count = 1;
        requests[0].schools = schools;
        requests[1].hosts = hosts;
        const struct certificate own = certify(&f->signer, requests[i]);
        mbedtls_x509_crt_init(&crt);
        const struct signed_setting *item =
            signed_settings_find(f->settings, bytes_of(own.signed_sha256, SHA256_SIZE));
        assert_int_equal(mbed_parse_der(&crt, signed_setting_der(item), NULL), STATUS_OK);
        requests[0].schools = schools + 1;
        requests[1].hosts = hosts + 1;
        requests[i].days = AUTHORITY_DAYS;
        assert_int_equal(authority_certify(f->authority, &requests[i],
                             bytes_of(crt.pk_raw.p, crt.pk_raw.len), f->now_s, &pem, NULL),
            STATUS_OK);
        assert_int_equal(signed_settings_add_pem(f->settings, buffer_bytes(&pem), NULL), STATUS_OK);
        assert_null(signed_settings_longest(f->settings, &own, f->now_s));
        mbedtls_x509_crt_free(&crt);
        buffer_deinit(&pem);
    }
}

static void a_moved_node_takes_one_more_host_and_gains_no_time(void **state)
{
    static const char *const hosts[] = {"b.example", "192.0.2.7", "b.example.example"};
    struct fixture *f = *state;
    const struct certificate own = certify(&f->signer, certificates_node(0xa1));
    const struct signed_setting *last =
        signed_settings_find(f->settings, bytes_of(own.signed_sha256, SHA256_SIZE));
    for (unsigned i = 0; i < sizeof hosts / sizeof *hosts; i++) {
        struct buffer pem = {0};
        assert_int_equal(authority_certify_host(f->authority, signed_setting_der(last), hosts[i],
                             f->now_s, &pem, NULL),
            STATUS_OK);
        assert_int_equal(signed_settings_add_pem(f->settings, buffer_bytes(&pem), NULL), STATUS_OK);
        last = signed_settings_longest(f->settings, &own, f->now_s);
        assert_non_null(last);
        assert_int_equal(last->certificate.host_count, own.host_count + i + 1);
        assert_int_equal(last->certificate.not_after_s, own.not_after_s);
        assert_int_equal(authority_certify_host(f->authority, signed_setting_der(last), hosts[0],
                             f->now_s, &pem, NULL),
            STATUS_EXISTS);
        buffer_deinit(&pem);
    }
    char host[32];
    unsigned found = 0;
    unsigned count = 0;
    for (; certificate_host(signed_setting_der(last), count, host, sizeof host); count++) {
        for (unsigned i = 0; i < sizeof hosts / sizeof *hosts; i++) {
            found |= strcmp(host, hosts[i]) == 0 ? 1U << i : 0;
        }
    }
    assert_int_equal(count, 3);
    assert_int_equal(found, 7);
    const struct signed_setting *renewed = renew(f, &last->certificate, f->now_s);
    assert_ptr_equal(signed_settings_longest(f->settings, &own, f->now_s), renewed);
}

static void a_renewed_authority_lasts_thirty_years_and_is_chosen(void **state)
{
    struct fixture *f = *state;
    struct settings_choice choice;
    const struct tls_credentials given = {.authority = signed_settings_authority_pem(f->settings)};
    int64_t later_s = f->now_s + DAY_S;
    assert_int_equal(authority_renew(f->authority, later_s, NULL), STATUS_OK);
    assert_int_equal(
        signed_settings_add_pem(f->settings, authority_certificate(f->authority), NULL), STATUS_OK);
    assert_int_equal(
        signed_settings_choose(f->settings, &given, later_s, &choice, NULL), STATUS_OK);
    assert_true(choice.of_authority.not_after_s >= later_s + (INT64_C(30) * 365 + 7) * DAY_S);
    assert_false(signed_settings_have_longer(f->settings, &choice, later_s));
    settings_choice_deinit(&choice);
}

/* ---- settings ---- */

static void the_last_order_of_each_key_holds_whatever_the_clock_and_the_way(void **state)
{
    enum { CHANGES = 24 };
    static const char *const VALUES[] = {"", "1", "2"};
    struct fixture *f = *state;
    struct random_stream random = {.state = 1};
    const char *last[SETTING_COUNT];
    for (enum setting_id id = 0; id < SETTING_COUNT; id++) {
        last[id] = "";
    }
    for (int i = 0; i < CHANGES; i++) {
        const unsigned id = random_below(&random, SETTING_COUNT);
        last[id] = VALUES[random_below(&random, 3)];
        f->signer.now_ms = random_below(&random, NOW_MS);
        assert_int_equal(signed_settings_set(
                             &f->signer, setting_table[id].key, last[id], bytes_of(NULL, 0), NULL),
            STATUS_OK);
    }
    for (size_t i = signed_settings_count(f->settings); i > 0; i--) {
        assert_int_equal(
            signed_settings_add(f->other, &signed_settings_at(f->settings, i - 1)->message, NULL),
            STATUS_OK);
    }
    for (enum setting_id id = 0; id < SETTING_COUNT; id++) {
        const struct signed_setting *held = settings_held(f->other, id);
        assert_string_equal(held != NULL ? held->value : "unset", last[id][0] ? last[id] : "unset");
    }
}

/* Older versions refuse a larger statement, and then exchange no orders at all. */
static void the_largest_setting_passes_an_older_node(void **state)
{
    static const uint8_t sealed[SIGNED_SETTING_STATEMENT_MAX];
    struct fixture *f = *state;
    char why[SIGNED_SETTING_WHY_MAX + 1] = "";
    f->signer.why = memset(why, 'a', SIGNED_SETTING_WHY_MAX);
    assert_int_equal(SIGNED_SETTING_STATEMENT_MAX, 2048);
    assert_int_equal(signed_settings_set(
                         &f->signer, "mail", "", bytes_of(sealed, MAIL_SETTING_SEALED_SIZE), NULL),
        STATUS_OK);
    assert_int_equal(
        signed_settings_set(&f->signer, "mail", "", bytes_of(sealed, sizeof sealed), NULL),
        STATUS_INVALID);
}

static void a_confirmation_holds_for_its_epoch_and_ends_no_other(void **state)
{
    struct fixture *f = *state;
    assert_int_equal(signed_settings_confirm(&f->signer, SETTINGS_PREFIX_MAIL, 1, NULL), STATUS_OK);
    assert_false(settings_confirmed(f->settings, SETTINGS_PREFIX_MAIL, UINT64_MAX));
    assert_int_equal(
        signed_settings_confirm(&f->signer, SETTINGS_PREFIX_MAIL, UINT64_MAX, NULL), STATUS_OK);
    assert_true(settings_confirmed(f->settings, SETTINGS_PREFIX_MAIL, UINT64_MAX) &&
        settings_confirmed(f->settings, SETTINGS_PREFIX_MAIL, 1));
}

/* ---- EPOCH, LINEAGE ---- */

enum { MACHINE = 0xa1, REAL = 50, BENCH = 60, LATER = 70 };

static void hear(struct signed_settings *settings, uint64_t epoch, uint64_t earlier,
    uint64_t member, uint64_t index)
{
    Zhurnal__V1__Lineage lineage = ZHURNAL__V1__LINEAGE__INIT;
    lineage.epoch = epoch;
    lineage.earlier_epochs = &earlier;
    lineage.n_earlier_epochs = earlier != 0;
    lineage.members = &member;
    lineage.n_members = member != 0;
    lineage.membership_index = index;
    assert_int_equal(signed_settings_hear_lineage(settings, &lineage), STATUS_OK);
}

static void revoke_in(struct fixture *f, uint64_t epoch)
{
    f->signer.epoch = epoch;
    assert_int_equal(signed_settings_revoke_machine(&f->signer, MACHINE, NULL), STATUS_OK);
    assert_int_equal(signed_settings_revoke_portal(&f->signer, "beside", MACHINE, NULL), STATUS_OK);
}

static bool is_machine_revoked(const struct signed_settings *settings)
{
    const bool is_revoked =
        signed_settings_revocation(settings, IDENTITY_NODE, "00000000000000a1") != NULL;
    assert_int_equal(
        signed_settings_revocation(settings, IDENTITY_FRONTEND, "beside") != NULL, is_revoked);
    return is_revoked;
}

static void copy_by_file(const struct signed_settings *from, struct signed_settings *to)
{
    struct buffer text = {0};
    assert_int_equal(signed_settings_text(from, &text), STATUS_OK);
    assert_int_equal(signed_settings_read_text(to, buffer_bytes(&text), NULL, NULL), STATUS_OK);
    buffer_deinit(&text);
}

static void only_a_member_of_a_cluster_that_never_had_the_epoch_is_spared(void **state)
{
    static const struct {
        uint64_t epoch, earlier, member;
        bool holds;
    } cases[] = {{REAL, 0, MACHINE, false}, {LATER, REAL, MACHINE, false}, {REAL, 0, 0xb2, true},
        {LATER, REAL, 0xb2, true}, {BENCH, 0, MACHINE, true}, {LATER, BENCH, MACHINE, true}};
    struct fixture *f = *state;
    revoke_in(f, BENCH);
    revoke_operator(&f->signer, "duty");
    assert_false(is_machine_revoked(f->settings));
    hear(f->settings, BENCH, 0, 0xd1, 1);
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct signed_settings *holder = empty_set(f->authority);
        hear(holder, cases[i].epoch, cases[i].earlier, cases[i].member, 1);
        copy_by_file(f->settings, holder);
        assert_int_equal(is_machine_revoked(holder), cases[i].holds);
        assert_non_null(signed_settings_any_revocation(holder, IDENTITY_FRONTEND, "beside"));
        assert_non_null(signed_settings_revocation(holder, IDENTITY_OPERATOR, "duty"));
        signed_settings_destroy(holder);
    }
}

static void a_revocation_of_an_epoch_hides_no_later_one(void **state)
{
    struct fixture *f = *state;
    hear(f->settings, REAL, 0, MACHINE, 1);
    revoke_in(f, BENCH);
    revoke_in(f, REAL);
    assert_true(is_machine_revoked(f->settings));
    revoke_in(f, 0);
    hear(f->settings, LATER, 0, MACHINE, 1);
    assert_true(is_machine_revoked(f->settings));
}

static void a_lineage_is_saved_and_no_node_that_is_behind_replaces_it(void **state)
{
    struct fixture *f = *state;
    revoke_in(f, BENCH);
    hear(f->settings, BENCH, REAL, 0xd1, 1);
    hear(f->settings, REAL, 0, MACHINE, 9);
    copy_by_file(f->settings, f->other);
    assert_true(is_machine_revoked(f->other));
    hear(f->other, REAL, 0, MACHINE, 9);
    hear(f->other, REAL, 0, 0xb2, 8);
    hear(f->other, LATER, 0, 0, 0);
    assert_false(is_machine_revoked(f->other));
    const size_t version = signed_settings_version(f->other);
    hear(f->other, REAL, 0, 0xb2, 10);
    assert_true(is_machine_revoked(f->other) && signed_settings_version(f->other) > version);
}

static void no_false_lineage_outlasts_the_true_one(void **state)
{
    static const uint64_t lies[][2] = {{UINT64_MAX, 0}, {UINT64_MAX, LATER}, {LATER, BENCH}};
    struct fixture *f = *state;
    revoke_in(f, REAL);
    for (size_t i = 0; i < sizeof lies / sizeof *lies; i++) {
        hear(f->settings, lies[i][0], lies[i][1], MACHINE, UINT64_MAX);
        hear(f->settings, LATER, REAL, 0xd1, 1);
        assert_true(is_machine_revoked(f->settings));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(no_change_of_an_order_gives_another_one),
        TEST_WITH_FIXTURE(another_authority_orders_nothing),
        TEST_WITH_FIXTURE(a_statement_of_a_later_version_is_kept_once),
        TEST_WITH_FIXTURE(a_revocation_ends_every_certificate_of_the_name_and_no_other),
        TEST_WITH_FIXTURE(a_machine_is_revoked_with_its_portal),
        TEST_WITH_FIXTURE(the_last_recipient_holds_whatever_the_clock_and_the_way),
        TEST_WITH_FIXTURE(damage_costs_only_the_line_that_it_hits),
        TEST_WITH_FIXTURE(saving_keeps_what_another_process_has_saved),
        TEST_WITH_FIXTURE(a_caller_that_only_takes_gives_nothing),
        TEST_WITH_FIXTURE(any_two_sets_become_their_union),
        TEST_WITH_FIXTURE(a_node_that_holds_back_does_not_keep_its_caller),
        TEST_WITH_FIXTURE(a_machine_takes_only_a_longer_certificate_for_its_key_that_has_begun),
        TEST_WITH_FIXTURE(a_limited_certificate_goes_only_to_those_who_can_read_it),
        TEST_WITH_FIXTURE(a_renewal_keeps_the_limits),
        TEST_WITH_FIXTURE(the_same_key_for_another_school_or_host_is_no_renewal),
        TEST_WITH_FIXTURE(a_moved_node_takes_one_more_host_and_gains_no_time),
        TEST_WITH_FIXTURE(a_renewed_authority_lasts_thirty_years_and_is_chosen),
        TEST_WITH_FIXTURE(the_last_order_of_each_key_holds_whatever_the_clock_and_the_way),
        TEST_WITH_FIXTURE(the_largest_setting_passes_an_older_node),
        TEST_WITH_FIXTURE(a_confirmation_holds_for_its_epoch_and_ends_no_other),
        TEST_WITH_FIXTURE(only_a_member_of_a_cluster_that_never_had_the_epoch_is_spared),
        TEST_WITH_FIXTURE(a_revocation_of_an_epoch_hides_no_later_one),
        TEST_WITH_FIXTURE(a_lineage_is_saved_and_no_node_that_is_behind_replaces_it),
        TEST_WITH_FIXTURE(no_false_lineage_outlasts_the_true_one),
    };
    tls_library_init();
    return cmocka_run_group_tests(tests, NULL, NULL);
}
