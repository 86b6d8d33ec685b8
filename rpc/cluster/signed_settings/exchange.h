/* Both sides of ClusterService.ExchangeOrders, without the call itself. A caller does this:
 *
 *     struct settings_exchange exchange;
 *     settings_exchange_begin(&exchange, settings);
 *     do {
 *         call ExchangeOrders with exchange.request;
 *         status = settings_exchange_take(&exchange, response, &err);
 *     } while (status == STATUS_OK && exchange.again);
 *
 * Then it saves the set if signed_settings_version() has changed. If both sides have the same
 * items, that is one small call. An exchange owns no memory, and may be dropped at any point.
 * Several may use one set at the same time.
 *
 * Threads: the set's. */
#ifndef RPC_CLUSTER_SIGNED_SETTINGS_EXCHANGE_H
#define RPC_CLUSTER_SIGNED_SETTINGS_EXCHANGE_H

#include "base/arena.h"
#include "rpc/cluster/signed_settings/signed_settings.h"

/* The most signed items in one message: the receiver checks their signatures on its event loop. */
enum { SETTINGS_EXCHANGE_BATCH = 16 };

/* This struct points into itself, so do not move it. */
struct settings_exchange {
    /* The next request. A portal sets request.portal once, after settings_exchange_begin(). */
    Zhurnal__V1__ExchangeOrdersRequest request;
    bool again; /* The two sets still differ: call once more. */
    /* Do not take the list of epochs and members from answers. A node sets this after
     * settings_exchange_begin(), because it has its own list. */
    bool keeps_lineage;
    /* Set this after settings_exchange_begin() to fetch the node's items and send it none. */
    bool only_takes;

    /* The following fields are private. */
    struct signed_settings *settings;
    unsigned calls;
    Zhurnal__V1__Configured configured;
    uint8_t digest[SHA256_SIZE];
    Zhurnal__V1__Order *given[SETTINGS_EXCHANGE_BATCH];
    ProtobufCBinaryData wanted[SETTINGS_EXCHANGE_BATCH];
    uint8_t wanted_ids[SETTINGS_EXCHANGE_BATCH][SIGNED_SETTING_ID_SIZE];
};

void settings_exchange_begin(struct settings_exchange *exchange, struct signed_settings *settings);
/* Makes the request tell which keys our configuration file sets. `configured` is borrowed. */
void settings_exchange_tell(struct settings_exchange *exchange, const char *configured);

/* Adds the items of the answer, and prepares the next request. Returns the errors of
 * signed_settings_add(), and STATUS_MALFORMED with a sentence if the node does not send or keep
 * what it should. */
int settings_exchange_take(struct settings_exchange *exchange,
    const Zhurnal__V1__ExchangeOrdersResponse *response, struct error *err);

/* The node's side: adds the items of the request, and fills the answer, which points into the
 * arena and the set. Returns the errors of signed_settings_add(), and STATUS_INVALID for a request
 * above the limits. The items before a bad one stay in the set. */
int settings_exchange_answer(struct signed_settings *settings,
    const Zhurnal__V1__ExchangeOrdersRequest *request, struct arena *arena,
    Zhurnal__V1__ExchangeOrdersResponse *response, struct error *err);

#endif
