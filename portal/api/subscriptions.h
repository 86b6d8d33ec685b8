/* Where a person's notices go, and the code that proves that he reads them there: /api/notices.
 * docs/api/portal-http.md has the contract. Threads: the loop's. */
#ifndef PORTAL_API_SUBSCRIPTIONS_H
#define PORTAL_API_SUBSCRIPTIONS_H

#include "portal/api/context.h"

void subscriptions_take(struct portal *portal, struct http_request *request);

#endif
