/* Gives each request of a school to the function of its route. Threads: the loop's. */
#ifndef PORTAL_ROUTES_H
#define PORTAL_ROUTES_H

#include "portal/api/context.h"

/* request->path is the part after the school's prefix. */
void routes_take(struct portal *portal, struct http_request *request);
/* Like the callback admit_large of struct http_options. */
unsigned routes_admit_large(struct portal *portal, struct http_request *request);
/* Like the callback refuse of struct http_options. */
void routes_refuse_body(struct http_request *request, unsigned status);

#endif
