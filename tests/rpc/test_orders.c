/* The set of orders, its file and its exchange. The capitals name rules of
 * rpc/orders/README.md.
 */
#include "proto/credentials/mail_setting.h"
#include "rpc/certs/mbed.h"
#include "rpc/orders/exchange.h"
#include "rpc/orders/orders_file.h"
#include "rpc/orders/orders_sign.h"
#include "rpc/orders/orders_tls.h"
#include "rpc/orders/settings.h"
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
    struct orders *orders, *other; /* Both of this authority. */
    struct orders_signer signer;   /* Into `orders`. */
    struct tmpdir dir;
    int64_t now_s;
};

static struct orders *empty_set(const struct authority *authority)
{
    struct orders *orders;
    assert_int_equal(orders_create(&orders, authority_certificate(authority), NULL), STATUS_OK);
    return orders;
}

static int set_up(void **state)
{
    static struct fixture f;
    f.authority = certificates_authority(CLUSTER);
    f.orders = empty_set(f.authority);
    f.other = empty_set(f.authority);
    f.signer =
        (struct orders_signer){.orders = f.orders, .authority = f.authority, .now_ms = NOW_MS};
    f.now_s = (int64_t)time(NULL);
    tmpdir_make(&f.dir);
    *state = &f;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;
    orders_destroy(f->orders);
    orders_destroy(f->other);
    authority_destroy(f->authority);
    tmpdir_remove(&f->dir);
    return 0;
}

static void revoke_operator(const struct orders_signer *signer, const char *name)
{
    assert_int_equal(orders_revoke(signer, IDENTITY_OPERATOR, name, NULL), STATUS_OK);
}

/* Issues a certificate, adds it, and describes it. */
static struct certificate certify(
    const struct orders_signer *signer, struct certificate_request request)
{
    struct certificate certificate;
    struct issued issued = certificates_issue(signer->authority, &request, 0);
    const struct bytes pem = buffer_bytes(&issued.certificate);
    assert_int_equal(orders_add_pem(signer->orders, pem, NULL), STATUS_OK);
    assert_int_equal(certificate_parse(pem, &certificate, NULL), STATUS_OK);
    issued_deinit(&issued);
    return certificate;
}

static void assert_same_sets(const struct orders *a, const struct orders *b)
{
    uint8_t first[SHA256_SIZE];
    uint8_t second[SHA256_SIZE];
    orders_digest(a, true, first);
    orders_digest(b, true, second);
    assert_int_equal(orders_count(a), orders_count(b));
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
        struct order *order;
        assert_int_equal(order_encode(orders_at(f->orders, i % 2), &encoded), STATUS_OK);
        encoded.bytes[random_below(&random, (unsigned)encoded.size)] ^=
            (uint8_t)(1U << random_below(&random, 8));
        if (order_decode(&order, buffer_bytes(&encoded), NULL) == STATUS_OK) {
            (void)orders_take(f->other, order, NULL);
        }
        buffer_deinit(&encoded);
    }
    for (size_t i = 0; i < orders_count(f->other); i++) {
        assert_non_null(
            orders_find(f->orders, bytes_of(orders_at(f->other, i)->id, ORDER_ID_SIZE)));
    }
}

static void another_authority_orders_nothing(void **state)
{
    struct fixture *f = *state;
    static const uint8_t key[ORDER_RECIPIENT_SIZE] = {9};
    for (int cluster = CLUSTER; cluster <= CLUSTER + 1; cluster++) {
        struct authority *stranger = certificates_authority((uint8_t)cluster);
        const struct orders_signer signer = {.orders = empty_set(stranger), .authority = stranger};
        revoke_operator(&signer, "duty");
        assert_int_equal(orders_set_recipient(&signer, key, NULL), STATUS_OK);
        (void)certify(&signer, certificates_node(0xa1));
        assert_int_equal(
            orders_add_pem(signer.orders, authority_certificate(stranger), NULL), STATUS_OK);
        for (size_t i = 0; i < orders_count(signer.orders); i++) {
            assert_int_equal(
                orders_add(f->orders, &orders_at(signer.orders, i)->message, NULL), STATUS_INVALID);
        }
        orders_destroy(signer.orders);
        authority_destroy(stranger);
    }
    assert_int_equal(orders_count(f->orders), 0);
}

/* A later version's statement must survive a node of this version. */
static void a_statement_of_a_later_version_is_kept_once(void **state)
{
    struct fixture *f = *state;
    uint8_t statement[2 + UUID_SIZE + 2] = {0x0A, UUID_SIZE, [2 + UUID_SIZE] = 0x78, 1};
    uint8_t id[ORDER_ID_SIZE];
    memset(statement + 2, CLUSTER, UUID_SIZE);
    order_statement_id(bytes_of(statement, sizeof statement), id);
    for (int i = 0; i < 2; i++) {
        struct buffer signature = {0};
        Zhurnal__V1__Order order = ZHURNAL__V1__ORDER__INIT;
        assert_int_equal(authority_sign(f->authority, id, &signature, NULL), STATUS_OK);
        order.statement = (ProtobufCBinaryData){.data = statement, .len = sizeof statement};
        order.signature = (ProtobufCBinaryData){.data = signature.bytes, .len = signature.size};
        assert_int_equal(orders_add(f->orders, &order, NULL), STATUS_OK);
        buffer_deinit(&signature);
    }
    assert_int_equal(orders_count(f->orders), 1);
    assert_int_equal(orders_at(f->orders, 0)->kind, ORDER_UNKNOWN);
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
    assert_true(orders_revoked(f->orders, &before.identity));
    assert_true(orders_revoked(f->orders, &after.identity));
    assert_non_null(orders_revocation(f->orders, IDENTITY_OPERATOR, "a"));
    assert_non_null(orders_revocation(f->orders, IDENTITY_OPERATOR, "z"));
    assert_null(orders_revocation(f->orders, IDENTITY_AUDITOR, "m"));
    assert_null(orders_revocation(f->orders, IDENTITY_OPERATOR, "M"));
    size_t count = orders_count(f->orders);
    revoke_operator(&f->signer, "m");
    assert_int_equal(orders_count(f->orders), count);
}

static void a_machine_is_revoked_with_its_portal(void **state)
{
    struct fixture *f = *state;
    const struct certificate own =
        certify(&f->signer, certificates_client(IDENTITY_FRONTEND, "portal-00000000000000a1"));
    const struct certificate other =
        certify(&f->signer, certificates_client(IDENTITY_FRONTEND, "portal-00000000000000a2"));
    const struct certificate node = certify(&f->signer, certificates_node(0xa1));
    assert_int_equal(orders_revoke_machine(&f->signer, 0xa1, NULL), STATUS_OK);
    assert_true(orders_revoked(f->orders, &node.identity));
    assert_true(orders_revoked(f->orders, &own.identity));
    assert_false(orders_revoked(f->orders, &other.identity));
}

static void the_last_recipient_holds_whatever_the_clock_and_the_way(void **state)
{
    enum { KEYS = 6 };
    struct fixture *f = *state;
    uint8_t key[ORDER_RECIPIENT_SIZE] = {0};
    for (key[0] = 1; key[0] <= KEYS; key[0]++) {
        f->signer.now_ms--;
        assert_int_equal(orders_set_recipient(&f->signer, key, NULL), STATUS_OK);
        assert_int_equal(orders_recipient(f->orders)->recipient[0], key[0]);
    }
    assert_int_equal(orders_add(f->other, &orders_recipient(f->orders)->message, NULL), STATUS_OK);
    for (size_t i = 0; i < KEYS; i++) {
        assert_int_equal(orders_add(f->other, &orders_at(f->orders, i)->message, NULL), STATUS_OK);
        assert_int_equal(orders_recipient(f->other)->recipient[0], KEYS);
    }
}

/* ---- the file ---- */

static void damage_costs_only_the_line_that_it_hits(void **state)
{
    struct fixture *f = *state;
    struct buffer text = {0};
    struct buffer mailed = {0};
    struct orders_loading loading = {0};
    revoke_operator(&f->signer, "a");
    revoke_operator(&f->signer, "b");
    (void)certify(&f->signer, certificates_node(0xa1));
    assert_int_equal(orders_text(f->orders, &text), STATUS_OK);
    text.bytes[text.size - 10] = text.bytes[text.size - 10] == 'A' ? 'B' : 'A';
    for (size_t i = 0; i < text.size; i++) {
        bool is_end = text.bytes[i] == '\n';
        (void)buffer_append(
            &mailed, is_end ? (const void *)"\r\n" : &text.bytes[i], is_end ? 2 : 1);
    }
    assert_int_equal(orders_read_text(f->other, buffer_bytes(&mailed), &loading, NULL), STATUS_OK);
    assert_int_equal(loading.bad_lines, 1);
    assert_int_equal(orders_count(f->other), 2);
    buffer_deinit(&text);
    buffer_deinit(&mailed);
}

static void saving_keeps_what_another_process_has_saved(void **state)
{
    struct fixture *f = *state;
    const char *path = tmpdir_path(&f->dir, ORDERS_FILE);
    const struct orders_signer second = {.orders = f->other, .authority = f->authority};
    assert_int_equal(orders_load(f->orders, path, NULL, NULL), STATUS_OK);
    revoke_operator(&f->signer, "a");
    revoke_operator(&second, "b");
    assert_int_equal(orders_save(f->orders, path, NULL), STATUS_OK);
    assert_int_equal(orders_save(f->other, path, NULL), STATUS_OK);
    assert_int_equal(orders_load(f->orders, path, NULL, NULL), STATUS_OK);
    assert_int_equal(orders_count(f->orders), 2);
    assert_same_sets(f->orders, f->other);
    assert_int_equal(orders_save(f->orders, tmpdir_path(&f->dir, "no/orders"), NULL), STATUS_IO);
}

/* ---- GIVE_BACK ---- */

enum manner { BOTH_GIVE, CALLER_ONLY_TAKES, NODE_WITHHOLDS, ONE_IS_OLD };

/* Returns the number of calls, or the status of a failure. */
static int exchange(struct orders *caller, struct orders *node, enum manner manner)
{
    struct order_exchange exchange;
    int calls = 0;
    int status;
    order_exchange_begin(&exchange, caller);
    exchange.only_takes = manner == CALLER_ONLY_TAKES;
    do {
        struct arena arena;
        Zhurnal__V1__ExchangeOrdersResponse response;
        arena_init(&arena, 1 << 20);
        /* An old caller does not set it, and an old node does not read it. */
        exchange.request.with_limited = exchange.request.with_limited && manner != ONE_IS_OLD;
        assert_int_equal(
            order_exchange_answer(node, &exchange.request, &arena, &response, NULL), STATUS_OK);
        response.n_orders = manner == NODE_WITHHOLDS ? 0 : response.n_orders;
        status = order_exchange_take(&exchange, &response, NULL);
        arena_reset(&arena);
        calls++;
    } while (status == STATUS_OK && exchange.again);
    return status == STATUS_OK ? calls : status;
}

/* Gives each side about so many percent of all orders. Returns how many either has got. */
static size_t deal(const struct orders *all, struct orders *sides[2], const unsigned shares[2],
    struct random_stream *random)
{
    enum { PERCENT = 100 };
    size_t count = 0;
    for (size_t i = 0; i < orders_count(all); i++) {
        bool is_anywhere = false;
        for (size_t side = 0; side < 2; side++) {
            if (random_below(random, PERCENT) < shares[side]) {
                (void)orders_add(sides[side], &orders_at(all, i)->message, NULL);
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
    revoke_operator(&(struct orders_signer){.orders = f->other, .authority = f->authority}, "own");
    assert_int_equal(exchange(f->other, f->orders, CALLER_ONLY_TAKES), 2);
    assert_int_equal(orders_count(f->other), 2);
    assert_int_equal(orders_count(f->orders), 1);
}

static void any_two_sets_become_their_union(void **state)
{
    enum { ORDERS = 2 * ORDER_EXCHANGE_BATCH + 3 };
    static const unsigned shares[][2] = {{0, 100}, {100, 0}, {50, 50}, {90, 10}, {0, 0}};
    struct fixture *f = *state;
    struct random_stream random = {.state = 2};
    for (unsigned i = 0; i < ORDERS; i++) {
        char name[IDENTITY_NAME_SIZE];
        (void)snprintf(name, sizeof name, "n%u", i);
        revoke_operator(&f->signer, name);
    }
    for (size_t round = 0; round < sizeof shares / sizeof *shares; round++) {
        struct orders *sides[] = {empty_set(f->authority), empty_set(f->authority)};
        size_t count = deal(f->orders, sides, shares[round], &random);
        assert_in_range(exchange(sides[0], sides[1], BOTH_GIVE), 1, 4);
        assert_int_equal(orders_count(sides[0]), count);
        assert_same_sets(sides[0], sides[1]);
        assert_int_equal(exchange(sides[0], sides[1], BOTH_GIVE), 1);
        orders_destroy(sides[0]);
        orders_destroy(sides[1]);
    }
}

static void a_node_that_holds_back_does_not_keep_its_caller(void **state)
{
    struct fixture *f = *state;
    revoke_operator(&f->signer, "a");
    assert_int_equal(exchange(f->other, f->orders, NODE_WITHHOLDS), STATUS_MALFORMED);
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
        struct orders *other = empty_set(f->authority);
        struct orders *sides[] = {f->orders, other};
        assert_int_equal(exchange(sides[node_has_it], sides[!node_has_it], ONE_IS_OLD), 2);
        assert_int_equal(orders_count(other), 1);
        assert_non_null(orders_revocation(other, IDENTITY_OPERATOR, "duty"));
        assert_int_equal(exchange(sides[node_has_it], sides[!node_has_it], BOTH_GIVE), 2);
        assert_same_sets(f->orders, other);
        orders_destroy(other);
    }
}

/* ---- renewal ---- */

static const struct order *renew(struct fixture *f, const struct certificate *old, int64_t at_s)
{
    struct buffer pem = {0};
    struct certificate renewed;
    const struct order *order = orders_find(f->orders, bytes_of(old->signed_sha256, SHA256_SIZE));
    assert_int_equal(
        authority_certify_again(f->authority, order_der(order), at_s, &pem, NULL), STATUS_OK);
    assert_int_equal(orders_add_pem(f->orders, buffer_bytes(&pem), NULL), STATUS_OK);
    assert_int_equal(certificate_parse(buffer_bytes(&pem), &renewed, NULL), STATUS_OK);
    buffer_deinit(&pem);
    return orders_find(f->orders, bytes_of(renewed.signed_sha256, SHA256_SIZE));
}

static void a_machine_takes_only_a_longer_certificate_for_its_key_that_has_begun(void **state)
{
    struct fixture *f = *state;
    const struct certificate own = certify(&f->signer, certificates_node(0xa1));
    const struct certificate of_other_key = certify(&f->signer, certificates_node(0xa1));
    (void)renew(f, &of_other_key, f->now_s);
    assert_null(orders_longest(f->orders, &own, f->now_s));
    const struct order *renewed = renew(f, &own, f->now_s + DAY_S);
    assert_null(orders_longest(f->orders, &own, f->now_s));
    assert_ptr_equal(orders_longest(f->orders, &own, f->now_s + DAY_S), renewed);
    assert_null(orders_longest(f->orders, &renewed->certificate, f->now_s + DAY_S));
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
        const struct order *order =
            orders_find(f->orders, bytes_of(own.signed_sha256, SHA256_SIZE));
        assert_int_equal(mbed_parse_der(&crt, order_der(order), NULL), STATUS_OK);
        requests[0].schools = schools + 1;
        requests[1].hosts = hosts + 1;
        requests[i].days = AUTHORITY_DAYS;
        assert_int_equal(authority_certify(f->authority, &requests[i],
                             bytes_of(crt.pk_raw.p, crt.pk_raw.len), f->now_s, &pem, NULL),
            STATUS_OK);
        assert_int_equal(orders_add_pem(f->orders, buffer_bytes(&pem), NULL), STATUS_OK);
        assert_null(orders_longest(f->orders, &own, f->now_s));
        mbedtls_x509_crt_free(&crt);
        buffer_deinit(&pem);
    }
}

static void a_moved_node_takes_one_more_host_and_gains_no_time(void **state)
{
    static const char *const hosts[] = {"b.example", "192.0.2.7", "b.example.example"};
    struct fixture *f = *state;
    const struct certificate own = certify(&f->signer, certificates_node(0xa1));
    const struct order *last = orders_find(f->orders, bytes_of(own.signed_sha256, SHA256_SIZE));
    for (unsigned i = 0; i < sizeof hosts / sizeof *hosts; i++) {
        struct buffer pem = {0};
        assert_int_equal(
            authority_certify_host(f->authority, order_der(last), hosts[i], f->now_s, &pem, NULL),
            STATUS_OK);
        assert_int_equal(orders_add_pem(f->orders, buffer_bytes(&pem), NULL), STATUS_OK);
        last = orders_longest(f->orders, &own, f->now_s);
        assert_non_null(last);
        assert_int_equal(last->certificate.host_count, own.host_count + i + 1);
        assert_int_equal(last->certificate.not_after_s, own.not_after_s);
        assert_int_equal(
            authority_certify_host(f->authority, order_der(last), hosts[0], f->now_s, &pem, NULL),
            STATUS_EXISTS);
        buffer_deinit(&pem);
    }
    char host[32];
    unsigned found = 0;
    unsigned count = 0;
    for (; certificate_host(order_der(last), count, host, sizeof host); count++) {
        for (unsigned i = 0; i < sizeof hosts / sizeof *hosts; i++) {
            found |= strcmp(host, hosts[i]) == 0 ? 1U << i : 0;
        }
    }
    assert_int_equal(count, 3);
    assert_int_equal(found, 7);
    const struct order *renewed = renew(f, &last->certificate, f->now_s);
    assert_ptr_equal(orders_longest(f->orders, &own, f->now_s), renewed);
}

static void a_renewed_authority_lasts_thirty_years_and_is_chosen(void **state)
{
    struct fixture *f = *state;
    struct orders_choice choice;
    const struct tls_credentials given = {.authority = orders_authority_pem(f->orders)};
    int64_t later_s = f->now_s + DAY_S;
    assert_int_equal(authority_renew(f->authority, later_s, NULL), STATUS_OK);
    assert_int_equal(
        orders_add_pem(f->orders, authority_certificate(f->authority), NULL), STATUS_OK);
    assert_int_equal(orders_choose(f->orders, &given, later_s, &choice, NULL), STATUS_OK);
    assert_true(choice.of_authority.not_after_s >= later_s + (INT64_C(30) * 365 + 7) * DAY_S);
    assert_false(orders_have_longer(f->orders, &choice, later_s));
    orders_choice_deinit(&choice);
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
        assert_int_equal(
            orders_set(&f->signer, settings[id].key, last[id], bytes_of(NULL, 0), NULL), STATUS_OK);
    }
    for (size_t i = orders_count(f->orders); i > 0; i--) {
        assert_int_equal(
            orders_add(f->other, &orders_at(f->orders, i - 1)->message, NULL), STATUS_OK);
    }
    for (enum setting_id id = 0; id < SETTING_COUNT; id++) {
        const struct order *held = settings_held(f->other, id);
        assert_string_equal(held != NULL ? held->value : "unset", last[id][0] ? last[id] : "unset");
    }
}

/* Older versions refuse a larger statement, and then exchange no orders at all. */
static void the_largest_setting_passes_an_older_node(void **state)
{
    static const uint8_t sealed[ORDER_STATEMENT_MAX];
    struct fixture *f = *state;
    char why[ORDER_WHY_MAX + 1] = "";
    f->signer.why = memset(why, 'a', ORDER_WHY_MAX);
    assert_int_equal(ORDER_STATEMENT_MAX, 2048);
    assert_int_equal(
        orders_set(&f->signer, "mail", "", bytes_of(sealed, MAIL_SETTING_SEALED_SIZE), NULL),
        STATUS_OK);
    assert_int_equal(
        orders_set(&f->signer, "mail", "", bytes_of(sealed, sizeof sealed), NULL), STATUS_INVALID);
}

static void a_confirmation_holds_for_its_epoch_and_ends_no_other(void **state)
{
    struct fixture *f = *state;
    assert_int_equal(orders_confirm(&f->signer, SETTINGS_PREFIX_MAIL, 1, NULL), STATUS_OK);
    assert_false(settings_confirmed(f->orders, SETTINGS_PREFIX_MAIL, UINT64_MAX));
    assert_int_equal(orders_confirm(&f->signer, SETTINGS_PREFIX_MAIL, UINT64_MAX, NULL), STATUS_OK);
    assert_true(settings_confirmed(f->orders, SETTINGS_PREFIX_MAIL, UINT64_MAX) &&
        settings_confirmed(f->orders, SETTINGS_PREFIX_MAIL, 1));
}

/* ---- EPOCH, LINEAGE ---- */

enum { MACHINE = 0xa1, REAL = 50, BENCH = 60, LATER = 70 };

static void hear(
    struct orders *orders, uint64_t epoch, uint64_t earlier, uint64_t member, uint64_t index)
{
    Zhurnal__V1__Lineage lineage = ZHURNAL__V1__LINEAGE__INIT;
    lineage.epoch = epoch;
    lineage.earlier_epochs = &earlier;
    lineage.n_earlier_epochs = earlier != 0;
    lineage.members = &member;
    lineage.n_members = member != 0;
    lineage.membership_index = index;
    assert_int_equal(orders_hear_lineage(orders, &lineage), STATUS_OK);
}

static void revoke_in(struct fixture *f, uint64_t epoch)
{
    f->signer.epoch = epoch;
    assert_int_equal(orders_revoke_machine(&f->signer, MACHINE, NULL), STATUS_OK);
    assert_int_equal(orders_revoke_portal(&f->signer, "beside", MACHINE, NULL), STATUS_OK);
}

static bool is_machine_revoked(const struct orders *orders)
{
    const bool is_revoked = orders_revocation(orders, IDENTITY_NODE, "00000000000000a1") != NULL;
    assert_int_equal(orders_revocation(orders, IDENTITY_FRONTEND, "beside") != NULL, is_revoked);
    return is_revoked;
}

static void copy_by_file(const struct orders *from, struct orders *to)
{
    struct buffer text = {0};
    assert_int_equal(orders_text(from, &text), STATUS_OK);
    assert_int_equal(orders_read_text(to, buffer_bytes(&text), NULL, NULL), STATUS_OK);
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
    assert_false(is_machine_revoked(f->orders));
    hear(f->orders, BENCH, 0, 0xd1, 1);
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct orders *holder = empty_set(f->authority);
        hear(holder, cases[i].epoch, cases[i].earlier, cases[i].member, 1);
        copy_by_file(f->orders, holder);
        assert_int_equal(is_machine_revoked(holder), cases[i].holds);
        assert_non_null(orders_any_revocation(holder, IDENTITY_FRONTEND, "beside"));
        assert_non_null(orders_revocation(holder, IDENTITY_OPERATOR, "duty"));
        orders_destroy(holder);
    }
}

static void a_revocation_of_an_epoch_hides_no_later_one(void **state)
{
    struct fixture *f = *state;
    hear(f->orders, REAL, 0, MACHINE, 1);
    revoke_in(f, BENCH);
    revoke_in(f, REAL);
    assert_true(is_machine_revoked(f->orders));
    revoke_in(f, 0);
    hear(f->orders, LATER, 0, MACHINE, 1);
    assert_true(is_machine_revoked(f->orders));
}

static void a_lineage_is_saved_and_no_node_that_is_behind_replaces_it(void **state)
{
    struct fixture *f = *state;
    revoke_in(f, BENCH);
    hear(f->orders, BENCH, REAL, 0xd1, 1);
    hear(f->orders, REAL, 0, MACHINE, 9);
    copy_by_file(f->orders, f->other);
    assert_true(is_machine_revoked(f->other));
    hear(f->other, REAL, 0, MACHINE, 9);
    hear(f->other, REAL, 0, 0xb2, 8);
    hear(f->other, LATER, 0, 0, 0);
    assert_false(is_machine_revoked(f->other));
    const size_t version = orders_version(f->other);
    hear(f->other, REAL, 0, 0xb2, 10);
    assert_true(is_machine_revoked(f->other) && orders_version(f->other) > version);
}

static void no_false_lineage_outlasts_the_true_one(void **state)
{
    static const uint64_t lies[][2] = {{UINT64_MAX, 0}, {UINT64_MAX, LATER}, {LATER, BENCH}};
    struct fixture *f = *state;
    revoke_in(f, REAL);
    for (size_t i = 0; i < sizeof lies / sizeof *lies; i++) {
        hear(f->orders, lies[i][0], lies[i][1], MACHINE, UINT64_MAX);
        hear(f->orders, LATER, REAL, 0xd1, 1);
        assert_true(is_machine_revoked(f->orders));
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
