/* The first page of a closed school says so, above the sign-in and above every screen. The portal
 * puts the notice into the page, so open schools load no byte for it. Threads: the loop's. */
#ifndef PORTAL_API_CLOSED_BANNER_H
#define PORTAL_API_CLOSED_BANNER_H

#include "portal/api/context.h"

enum { CLOSED_BANNER_SIZE = 512 };

/* Returns notice, which is HTML, or "" if the request is for no page with a notice. */
const char *closed_banner_for(const struct portal *portal, const struct http_request *request,
    char notification[CLOSED_BANNER_SIZE]);

#endif
