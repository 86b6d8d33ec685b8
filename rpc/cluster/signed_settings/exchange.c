#include "rpc/cluster/signed_settings/exchange.h"

#include "proto/codec/field_bytes.h"

#include <stdlib.h>

/* This many calls can transfer a full set, and the items that arrive meanwhile. */
enum {
    CALLS_MAX = 2 * (SIGNED_SETTINGS_CERTIFICATES_MAX + SIGNED_SETTINGS_STATEMENTS_MAX) /
        SETTINGS_EXCHANGE_BATCH
};

static bool has_digest(const uint8_t digest[SHA256_SIZE], ProtobufCBinaryData other)
{
    return bytes_equal(bytes_of(digest, SHA256_SIZE), field_bytes(other));
}

static int add_all(struct signed_settings *settings, Zhurnal__V1__Order *const *messages,
    size_t count, struct error *err)
{
    int status = STATUS_OK;
    for (size_t i = 0; i < count && status == STATUS_OK; i++) {
        status = signed_settings_add(settings, messages[i], err);
    }
    return status;
}

/* ---- the caller ---- */

void settings_exchange_begin(struct settings_exchange *exchange, struct signed_settings *settings)
{
    *exchange = (struct settings_exchange){.settings = settings};
    zhurnal__v1__exchange_orders_request__init(&exchange->request);
    exchange->request.with_limited = true;
    signed_settings_digest(settings, true, exchange->digest);
    exchange->request.digest = (ProtobufCBinaryData){.data = exchange->digest, .len = SHA256_SIZE};
    exchange->request.orders = exchange->given;
    exchange->request.wanted = exchange->wanted;
}

void settings_exchange_tell(struct settings_exchange *exchange, const char *configured)
{
    zhurnal__v1__configured__init(&exchange->configured);
    exchange->configured.keys = (char *)configured; /* The message is only encoded. */
    exchange->request.configured = &exchange->configured;
}

static int compare_ids(const void *id, const void *field)
{
    return memcmp(id, ((const ProtobufCBinaryData *)field)->data, SIGNED_SETTING_ID_SIZE);
}

static bool are_sorted_ids(const ProtobufCBinaryData *ids, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (ids[i].len != SIGNED_SETTING_ID_SIZE ||
            (i > 0 && compare_ids(ids[i - 1].data, &ids[i]) >= 0)) {
            return false;
        }
    }
    return true;
}

static void give(struct settings_exchange *exchange,
    const Zhurnal__V1__ExchangeOrdersResponse *response, bool statements)
{
    size_t *count = &exchange->request.n_orders;
    for (size_t i = 0;
         i < signed_settings_count(exchange->settings) && *count < SETTINGS_EXCHANGE_BATCH; i++) {
        const struct signed_setting *item = signed_settings_at(exchange->settings, i);
        if ((signed_setting_der(item).size == 0) == statements &&
            signed_settings_includes(item, response->with_limited) &&
            (response->n_ids == 0 ||
                bsearch(item->id, response->ids, response->n_ids, sizeof *response->ids,
                    compare_ids) == NULL)) {
            /* The cast is safe: the message is only encoded. */
            exchange->given[(*count)++] = (Zhurnal__V1__Order *)&item->message;
        }
    }
}

static void want(
    struct settings_exchange *exchange, const Zhurnal__V1__ExchangeOrdersResponse *response)
{
    size_t *count = &exchange->request.n_wanted;
    for (size_t i = 0; i < response->n_ids && *count < SETTINGS_EXCHANGE_BATCH; i++) {
        if (signed_settings_find(exchange->settings, field_bytes(response->ids[i])) == NULL) {
            uint8_t *id =
                memcpy(exchange->wanted_ids[*count], response->ids[i].data, SIGNED_SETTING_ID_SIZE);
            exchange->wanted[(*count)++] =
                (ProtobufCBinaryData){.data = id, .len = SIGNED_SETTING_ID_SIZE};
        }
    }
}

static bool got_all_wanted(const struct settings_exchange *exchange)
{
    for (size_t i = 0; i < exchange->request.n_wanted; i++) {
        if (signed_settings_find(exchange->settings, field_bytes(exchange->wanted[i])) == NULL) {
            return false;
        }
    }
    return true;
}

int settings_exchange_take(struct settings_exchange *exchange,
    const Zhurnal__V1__ExchangeOrdersResponse *response, struct error *err)
{
    /* The set may have grown since the request, so compare with the digest that was sent. */
    bool was_equal = has_digest(exchange->digest, response->digest);
    exchange->again = false;
    if (response->n_orders > SETTINGS_EXCHANGE_BATCH ||
        !are_sorted_ids(response->ids, response->n_ids) || ++exchange->calls > CALLS_MAX) {
        return error_set(err, STATUS_MALFORMED,
            "the node does not follow the protocol for exchanging signed settings");
    }
    if (!exchange->keeps_lineage &&
        signed_settings_hear_lineage(exchange->settings, response->lineage) != STATUS_OK) {
        return error_set(err, STATUS_NO_MEMORY, "signed settings: out of memory");
    }
    int status = add_all(exchange->settings, response->orders, response->n_orders, err);
    if (status != STATUS_OK) {
        return status;
    }
    if (!got_all_wanted(exchange)) {
        return error_set(
            err, STATUS_MALFORMED, "the node does not send the signed settings that it lists");
    }
    exchange->request.n_orders = exchange->request.n_wanted = 0;
    exchange->request.with_limited = response->with_limited;
    signed_settings_digest(exchange->settings, response->with_limited, exchange->digest);
    if (has_digest(exchange->digest, response->digest)) {
        return STATUS_OK;
    }
    if (!was_equal) {
        want(exchange, response);
    }
    if (!was_equal && !exchange->only_takes) {
        give(exchange, response, true); /* A revocation must not wait behind certificates. */
        give(exchange, response, false);
    }
    exchange->again = !exchange->only_takes || exchange->request.n_wanted > 0;
    return STATUS_OK;
}

/* ---- the node ---- */

int settings_exchange_answer(struct signed_settings *settings,
    const Zhurnal__V1__ExchangeOrdersRequest *request, struct arena *arena,
    Zhurnal__V1__ExchangeOrdersResponse *response, struct error *err)
{
    zhurnal__v1__exchange_orders_response__init(response);
    if (request->n_orders > SETTINGS_EXCHANGE_BATCH ||
        request->n_wanted > SETTINGS_EXCHANGE_BATCH) {
        return error_set(err, STATUS_INVALID,
            "one call may send and request at most %d signed settings: send the rest in further "
            "calls",
            SETTINGS_EXCHANGE_BATCH);
    }
    int status = add_all(settings, request->orders, request->n_orders, err);
    if (status != STATUS_OK) {
        return status;
    }
    size_t count = signed_settings_count(settings);
    uint8_t *digest = arena_alloc(arena, SHA256_SIZE);
    response->ids = arena_alloc(arena, (count + 1) * sizeof *response->ids);
    response->orders = arena_alloc(arena, SETTINGS_EXCHANGE_BATCH * sizeof(Zhurnal__V1__Order *));
    if (digest == NULL || response->ids == NULL || response->orders == NULL) {
        return error_set(err, STATUS_NO_MEMORY, "signed settings: out of memory");
    }
    response->with_limited = request->with_limited;
    signed_settings_digest(settings, request->with_limited, digest);
    response->digest = (ProtobufCBinaryData){.data = digest, .len = SHA256_SIZE};
    /* The casts are safe: the message is only encoded. */
    const size_t listed = has_digest(digest, request->digest) ? 0 : count;
    for (size_t i = 0; i < listed; i++) {
        if (signed_settings_includes(signed_settings_at(settings, i), request->with_limited)) {
            response->ids[response->n_ids++] =
                (ProtobufCBinaryData){.data = (uint8_t *)signed_settings_at(settings, i)->id,
                    .len = SIGNED_SETTING_ID_SIZE};
        }
    }
    for (size_t i = 0; i < request->n_wanted; i++) {
        const struct signed_setting *item =
            signed_settings_find(settings, field_bytes(request->wanted[i]));
        if (item != NULL) {
            response->orders[response->n_orders++] = (Zhurnal__V1__Order *)&item->message;
        }
    }
    return STATUS_OK;
}
