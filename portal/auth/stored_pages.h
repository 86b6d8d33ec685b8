/* POST /api/session/pages: whether a personal device may keep its stored pages, although its
 * session is refused. docs/operating/security.md#what-a-browser-keeps has the rules.
 * Threads: the loop's. */
#ifndef PORTAL_AUTH_STORED_PAGES_H
#define PORTAL_AUTH_STORED_PAGES_H

#include "portal/api/context.h"

void stored_pages_take(struct portal *portal, struct http_request *request);

#endif
