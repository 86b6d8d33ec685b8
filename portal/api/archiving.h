/* /api/archive: the head saves the archive of a year, made by documents/archive/ on the pool.
 * Threads: the loop's. */
#ifndef PORTAL_API_ARCHIVING_H
#define PORTAL_API_ARCHIVING_H

#include "portal/api/context.h"

/* POST: answers with the zip when it is ready. */
void archiving_take(struct portal *portal, struct http_request *request);
/* GET: answers with the progress of this person's archive. */
void archiving_take_progress(struct portal *portal, struct http_request *request);
/* Cancels the school's archive, if one is being made. The loop later answers its request. */
void archiving_cancel(struct portal *portal);

#endif
