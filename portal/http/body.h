/* The JSON in the body of a request. Threads: the loop's. */
#ifndef PORTAL_HTTP_BODY_H
#define PORTAL_HTTP_BODY_H

#include "portal/http/http.h"

struct json_t; /* jansson's. */

/* Parses the body. The caller releases the result by json_decref(). NULL: it is not JSON. */
struct json_t *body_read(const struct http_request *request);

/* Returns the string member `name`, of at most `most` bytes. NULL: it is missing, empty or too
 * long. body may be NULL. */
const char *body_text(const struct json_t *body, const char *name, size_t most);

#endif
