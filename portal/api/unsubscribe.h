/* The route /unsubscribe/SECRET, which needs no session (RFC 8058). A POST ends the subscription to
 * the address that has got the link. Any other method only shows a page with a button, because
 * filters of mail open every link. Threads: the loop's. */
#ifndef PORTAL_API_UNSUBSCRIBE_H
#define PORTAL_API_UNSUBSCRIBE_H

#include "portal/api/context.h"
#include "portal/notifications/unsubscribe_link.h"

void unsubscribe_take(struct portal *portal, struct http_request *request);

#endif
