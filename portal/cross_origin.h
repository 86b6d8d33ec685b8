/* Who gets what at a sub-name. The app lives at the main name alone, because a browser keeps its
 * waiting entries by origin. It may call the sub-names (CORS), and no other page may.
 * Threads: the loop's. */
#ifndef PORTAL_CROSS_ORIGIN_H
#define PORTAL_CROSS_ORIGIN_H

#include "portal/common/config.h"
#include "portal/http/http.h"

/* Answers a preflight, a request of another site, and one for the app. False: the request goes on
 * to its route. */
bool cross_origin_take(const struct portal_config *config, struct http_request *request);

/* The headers that let the app read an answer of a sub-name. out is zeroed. */
void cross_origin_headers(const struct portal_config *config, const struct http_request *request,
    struct http_field out[HTTP_HEADERS_MAX]);

#endif
