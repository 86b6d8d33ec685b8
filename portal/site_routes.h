/* Finds the school of a request, and answers what belongs to none: /health and the list of schools.
 * arg is the struct site. Threads: the loop's. */
#ifndef PORTAL_SITE_ROUTES_H
#define PORTAL_SITE_ROUTES_H

#include "portal/site.h"

/* These four are the callbacks handle, answered, add_headers and admit_large of http_options. */
void site_routes_take(void *arg, struct http_request *request);
void site_routes_note_answer(void *arg, const struct http_request *request, unsigned status);
void site_routes_add_headers(
    void *arg, const struct http_request *request, struct http_field out[HTTP_HEADERS_MAX]);
unsigned site_routes_admit_large(void *arg, struct http_request *request);

/* Whether /health answers 200. */
bool site_routes_is_healthy(const struct site *site);
/* Sums the channels, the stuck channels and the waiting notifications of all schools. */
void site_routes_sum_notifications(const struct site *site, Zhurnal__V1__PortalSchool *sum);
void site_routes_take_health(const struct site *site, struct http_request *request);

#endif
