/* /api/notices: the addresses of a person's notifications, and the codes that confirm them.
 * docs/api/portal-http.md has the contract. Threads: the loop's. */
#ifndef PORTAL_API_SUBSCRIPTIONS_H
#define PORTAL_API_SUBSCRIPTIONS_H

#include "portal/api/context.h"
#include <zhurnal/v1/notice.pb-c.h>

#define SUBSCRIPTIONS_PUSH_PATH "/api/notices/push"

void subscriptions_take(struct portal *portal, struct http_request *request);

/* Whether the subscription has the code that was sent to its address. A subscription with another
 * code, for example after the portals' key was changed, gets no notifications. */
bool subscriptions_is_proved(
    const struct portal *portal, uint64_t person, const Zhurnal__V1__Subscription *subscription);

#endif
