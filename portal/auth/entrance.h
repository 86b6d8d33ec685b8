/* Signing in and out: /api/session. docs/api/portal-http.md has the contract. Threads: the loop's.
 */
#ifndef PORTAL_AUTH_ENTRANCE_H
#define PORTAL_AUTH_ENTRANCE_H

#include "portal/api/context.h"

/* These serve /api/session: GET and other methods, POST, and DELETE, in this order. */
void entrance_take(struct portal *portal, struct http_request *request);
void entrance_take_password(struct portal *portal, struct http_request *request);
void entrance_take_end(struct portal *portal, struct http_request *request);
/* POST /api/session/device: sets the cookie again, after the page has changed COOKIE_OWN. */
void entrance_take_device(struct portal *portal, struct http_request *request);

#endif
