#include "rpc/orders/exchange.h"

#include <stdlib.h>

/* Enough to move a full set, with room for orders that arrive meanwhile. */
enum { CALLS_MAX = 2 * (ORDERS_CERTIFICATES_MAX + ORDERS_STATEMENTS_MAX) / ORDER_EXCHANGE_BATCH };

static struct bytes id_of(ProtobufCBinaryData field)
{
    return bytes_of(field.data, field.len);
}

static bool has_digest(const uint8_t digest[SHA256_SIZE], ProtobufCBinaryData other)
{
    return bytes_equal(bytes_of(digest, SHA256_SIZE), bytes_of(other.data, other.len));
}

static int add_all(
    struct orders *orders, Zhurnal__V1__Order *const *messages, size_t count, struct error *err)
{
    int status = STATUS_OK;
    for (size_t i = 0; i < count && status == STATUS_OK; i++) {
        status = orders_add(orders, messages[i], err);
    }
    return status;
}

/* ---- the caller ---- */

void order_exchange_begin(struct order_exchange *exchange, struct orders *orders)
{
    *exchange = (struct order_exchange){.orders = orders};
    zhurnal__v1__exchange_orders_request__init(&exchange->request);
    exchange->request.with_limited = true;
    orders_digest(orders, true, exchange->digest);
    exchange->request.digest = (ProtobufCBinaryData){.data = exchange->digest, .len = SHA256_SIZE};
    exchange->request.orders = exchange->given;
    exchange->request.wanted = exchange->wanted;
}

void order_exchange_tell(struct order_exchange *exchange, const char *configured)
{
    zhurnal__v1__configured__init(&exchange->configured);
    exchange->configured.keys = (char *)configured; /* The message is only encoded. */
    exchange->request.configured = &exchange->configured;
}

static int compare_ids(const void *id, const void *field)
{
    return memcmp(id, ((const ProtobufCBinaryData *)field)->data, ORDER_ID_SIZE);
}

static bool are_sorted_ids(const ProtobufCBinaryData *ids, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (ids[i].len != ORDER_ID_SIZE || (i > 0 && compare_ids(ids[i - 1].data, &ids[i]) >= 0)) {
            return false;
        }
    }
    return true;
}

static void give(struct order_exchange *exchange,
    const Zhurnal__V1__ExchangeOrdersResponse *response, bool statements)
{
    size_t *count = &exchange->request.n_orders;
    for (size_t i = 0; i < orders_count(exchange->orders) && *count < ORDER_EXCHANGE_BATCH; i++) {
        const struct order *order = orders_at(exchange->orders, i);
        if ((order_der(order).size == 0) == statements &&
            orders_includes(order, response->with_limited) &&
            (response->n_ids == 0 ||
                bsearch(order->id, response->ids, response->n_ids, sizeof *response->ids,
                    compare_ids) == NULL)) {
            /* The cast is safe: the message is only encoded. */
            exchange->given[(*count)++] = (Zhurnal__V1__Order *)&order->message;
        }
    }
}

static void want(
    struct order_exchange *exchange, const Zhurnal__V1__ExchangeOrdersResponse *response)
{
    size_t *count = &exchange->request.n_wanted;
    for (size_t i = 0; i < response->n_ids && *count < ORDER_EXCHANGE_BATCH; i++) {
        if (orders_find(exchange->orders, id_of(response->ids[i])) == NULL) {
            uint8_t *id =
                memcpy(exchange->wanted_ids[*count], response->ids[i].data, ORDER_ID_SIZE);
            exchange->wanted[(*count)++] = (ProtobufCBinaryData){.data = id, .len = ORDER_ID_SIZE};
        }
    }
}

static bool got_all_wanted(const struct order_exchange *exchange)
{
    for (size_t i = 0; i < exchange->request.n_wanted; i++) {
        if (orders_find(exchange->orders, id_of(exchange->wanted[i])) == NULL) {
            return false;
        }
    }
    return true;
}

int order_exchange_take(struct order_exchange *exchange,
    const Zhurnal__V1__ExchangeOrdersResponse *response, struct error *err)
{
    /* The set may have grown since the request, so the node's silence about ids goes by that one.
     */
    bool was_equal = has_digest(exchange->digest, response->digest);
    exchange->again = false;
    if (response->n_orders > ORDER_EXCHANGE_BATCH ||
        !are_sorted_ids(response->ids, response->n_ids) || ++exchange->calls > CALLS_MAX) {
        return error_set(err, STATUS_MALFORMED,
            "the node does not follow the protocol for exchanging signed settings");
    }
    if (!exchange->keeps_lineage &&
        orders_hear_lineage(exchange->orders, response->lineage) != STATUS_OK) {
        return error_set(err, STATUS_NO_MEMORY, "signed settings: out of memory");
    }
    int status = add_all(exchange->orders, response->orders, response->n_orders, err);
    if (status != STATUS_OK) {
        return status;
    }
    if (!got_all_wanted(exchange)) {
        return error_set(
            err, STATUS_MALFORMED, "the node does not send the signed settings that it lists");
    }
    exchange->request.n_orders = exchange->request.n_wanted = 0;
    exchange->request.with_limited = response->with_limited;
    orders_digest(exchange->orders, response->with_limited, exchange->digest);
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

int order_exchange_answer(struct orders *orders, const Zhurnal__V1__ExchangeOrdersRequest *request,
    struct arena *arena, Zhurnal__V1__ExchangeOrdersResponse *response, struct error *err)
{
    zhurnal__v1__exchange_orders_response__init(response);
    if (request->n_orders > ORDER_EXCHANGE_BATCH || request->n_wanted > ORDER_EXCHANGE_BATCH) {
        return error_set(err, STATUS_INVALID,
            "one call may send and request at most %d signed settings: send the rest in further "
            "calls",
            ORDER_EXCHANGE_BATCH);
    }
    int status = add_all(orders, request->orders, request->n_orders, err);
    if (status != STATUS_OK) {
        return status;
    }
    size_t count = orders_count(orders);
    uint8_t *digest = arena_alloc(arena, SHA256_SIZE);
    response->ids = arena_alloc(arena, (count + 1) * sizeof *response->ids);
    response->orders = arena_alloc(arena, ORDER_EXCHANGE_BATCH * sizeof(Zhurnal__V1__Order *));
    if (digest == NULL || response->ids == NULL || response->orders == NULL) {
        return error_set(err, STATUS_NO_MEMORY, "signed settings: out of memory");
    }
    response->with_limited = request->with_limited;
    orders_digest(orders, request->with_limited, digest);
    response->digest = (ProtobufCBinaryData){.data = digest, .len = SHA256_SIZE};
    /* The casts are safe: the message is only encoded. */
    const size_t listed = has_digest(digest, request->digest) ? 0 : count;
    for (size_t i = 0; i < listed; i++) {
        if (orders_includes(orders_at(orders, i), request->with_limited)) {
            response->ids[response->n_ids++] = (ProtobufCBinaryData){
                .data = (uint8_t *)orders_at(orders, i)->id, .len = ORDER_ID_SIZE};
        }
    }
    for (size_t i = 0; i < request->n_wanted; i++) {
        const struct order *order = orders_find(orders, id_of(request->wanted[i]));
        if (order != NULL) {
            response->orders[response->n_orders++] = (Zhurnal__V1__Order *)&order->message;
        }
    }
    return STATUS_OK;
}
