/* Gives each request of a school to the function of its route. Threads: the loop's. */
#ifndef PORTAL_ROUTES_H
#define PORTAL_ROUTES_H

#include "portal/api/context.h"

/* request->path is the part after the school's prefix. */
void routes_take(struct portal *portal, struct http_request *request);
/* Returns 0 if the request may send a large body, or else the HTTP status that refuses it. */
unsigned routes_admit_large(struct portal *portal, struct http_request *request);
/* Answers a request whose body was refused with this HTTP status. */
void routes_refuse_body(struct http_request *request, unsigned status);

#endif
