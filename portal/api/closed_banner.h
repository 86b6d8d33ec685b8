/* The first page of a closed school has a banner above the sign-in and above every screen. The
 * portal inserts it into the page, so open schools download nothing for it. Threads: the loop's. */
#ifndef PORTAL_API_CLOSED_BANNER_H
#define PORTAL_API_CLOSED_BANNER_H

#include "portal/api/context.h"

enum { CLOSED_BANNER_SIZE = 512 };

/* Returns the banner as HTML in the buffer, or "" if the requested file gets no banner. */
const char *closed_banner_for(const struct portal *portal, const struct http_request *request,
    char banner[CLOSED_BANNER_SIZE]);

#endif
