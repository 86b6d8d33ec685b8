/* The first page of a closed school says so, above the sign-in and above every screen. The portal
 * puts the notice into the page, so open schools load no byte for it. Threads: the loop's. */
#ifndef PORTAL_CLOSED_NOTICE_H
#define PORTAL_CLOSED_NOTICE_H

#include "portal/api/context.h"

/* Returns false, and does not answer, if the request is for no page with a notice. */
bool closed_notice_take(const struct portal *portal, struct http_request *request);

#endif
