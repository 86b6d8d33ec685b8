/* /api/archive: the head saves the archive of a year, made by documents/archive/ on the pool.
 * Threads: the loop's. */
#ifndef PORTAL_API_ARCHIVING_H
#define PORTAL_API_ARCHIVING_H

#include "portal/api/context.h"

/* POST: answers with the zip when it is ready. */
void archiving_take(struct portal *portal, struct http_request *request);
/* GET: how far this person's archive is. */
void archiving_take_progress(struct portal *portal, struct http_request *request);
/* Ends the school's archive, if one is being made. Its request gets an answer from the loop. */
void archiving_cancel(struct portal *portal);

#endif
