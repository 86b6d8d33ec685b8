/* POST /api/changes: a page that got no watch asks whether anything has changed, with the request
 * of WatchChanges. Its first question makes it a listener, so later ones need no call to a node.
 * Threads: the loop's. */
#ifndef PORTAL_API_QUESTION_H
#define PORTAL_API_QUESTION_H

#include "portal/api/context.h"

void question_take(struct portal *portal, struct http_request *request);

#endif
