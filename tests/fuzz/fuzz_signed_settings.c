/* Orders: one order, their file, both messages of the exchange, and the file of callers.
 * The authority is new, so no input is signed by it. */
#include "node/service/callers.h"
#include "proto/codec/guard.h"
#include "rpc/cluster/signed_settings/exchange.h"
#include "rpc/cluster/signed_settings/settings_file.h"
#include "rpc/cluster/signed_settings/settings_sign.h"
#include "tests/fuzz/input.h"

enum { NOW_S = 1800000000, ARENA = 16 << 20 };

static struct signed_settings *own_signed_settings(void)
{
    static const uint8_t cluster[UUID_SIZE] = {1};
    static struct authority *authority;
    static struct signed_settings *settings;
    if (settings == NULL) {
        expect(authority_create(&authority, cluster, NOW_S, NULL) == STATUS_OK);
        expect(
            signed_settings_create(&settings, authority_certificate(authority), NULL) == STATUS_OK);
        const struct settings_signer signer = {.settings = settings, .authority = authority};
        expect(signed_settings_revoke(&signer, IDENTITY_OPERATOR, "duty", NULL) == STATUS_OK);
    }
    return settings;
}

/* What was read is written and read again as the same order. */
static void one_signed_setting(struct signed_settings *settings, struct bytes bytes)
{
    struct signed_setting *item;
    struct signed_setting *again;
    struct buffer encoded = {0};
    if (signed_setting_decode(&item, bytes, NULL) != STATUS_OK) {
        return;
    }
    expect(signed_setting_encode(item, &encoded) == STATUS_OK);
    expect(signed_setting_decode(&again, buffer_bytes(&encoded), NULL) == STATUS_OK);
    expect(again->kind == item->kind && memcmp(again->id, item->id, SIGNED_SETTING_ID_SIZE) == 0);
    expect(signed_settings_append_text(item, &encoded) == STATUS_OK);
    /* With the right cluster the check comes to the signature. */
    memcpy(again->certificate.identity.cluster,
        signed_settings_at(settings, 0)->certificate.identity.cluster, UUID_SIZE);
    (void)signed_settings_take(settings, again, NULL);
    buffer_deinit(&encoded);
    free(item);
}

static void messages(struct signed_settings *settings, struct bytes bytes, struct arena *arena)
{
    Zhurnal__V1__ExchangeOrdersResponse answer;
    struct settings_exchange exchange;
    const void *request =
        guard_decode(&zhurnal__v1__exchange_orders_request__descriptor, bytes, arena, NULL);
    if (request != NULL) {
        (void)settings_exchange_answer(settings, request, arena, &answer, NULL);
    }
    const void *response =
        guard_decode(&zhurnal__v1__exchange_orders_response__descriptor, bytes, arena, NULL);
    settings_exchange_begin(&exchange, settings);
    if (response != NULL && settings_exchange_take(&exchange, response, NULL) == STATUS_OK) {
        expect(
            exchange.request.n_orders <= 1 && exchange.request.n_wanted <= SETTINGS_EXCHANGE_BATCH);
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct callers callers;
    const struct bytes bytes = bytes_of(data, size);
    struct signed_settings *settings = own_signed_settings();
    struct arena arena;
    arena_init(&arena, ARENA);
    one_signed_setting(settings, bytes);
    (void)signed_settings_read_text(settings, bytes, NULL, NULL);
    messages(settings, bytes, &arena);
    callers_decode(&callers, bytes);
    callers_deinit(&callers);
    arena_reset(&arena);
    /* Only a signed order is taken. */
    expect(signed_settings_count(settings) == 1);
    return 0;
}
