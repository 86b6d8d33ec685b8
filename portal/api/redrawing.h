/* Makes the paper that a QR code names, as it stood then and as it is now, with the rights of the
 * person who asks. Threads: the loop's. */
#ifndef PORTAL_API_REDRAWING_H
#define PORTAL_API_REDRAWING_H

#include "documents/paper/paper.h"
#include "portal/api/context.h"

struct json_t; /* jansson's. */

/* Adds the member `paper` to the answer, sends it, and releases it. options name the reader and the
 * paper. */
void redrawing_answer(struct portal *portal, struct http_request *request,
    const struct paper_options *options, struct json_t *answer);

#endif
