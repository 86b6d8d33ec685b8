/* Where a person's notices go, and the code that proves that he reads them there: /api/notices.
 * docs/api/portal-http.md has the contract. Threads: the loop's. */
#ifndef PORTAL_API_SUBSCRIPTIONS_H
#define PORTAL_API_SUBSCRIPTIONS_H

#include "portal/api/context.h"
#include <zhurnal/v1/notice.pb-c.h>

#define SUBSCRIPTIONS_PUSH_PATH "/api/notices/push"

void subscriptions_take(struct portal *portal, struct http_request *request);

/* Whether the subscription has the code that was sent to its address. Nothing is sent where the
 * code is another one, as after a new key of the portals. */
bool subscriptions_is_proved(
    const struct portal *portal, uint64_t person, const Zhurnal__V1__Subscription *subscription);

#endif
