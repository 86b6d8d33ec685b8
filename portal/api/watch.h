/* POST /api/JournalService/WatchChanges: an answer without an end, with a line of JSON for each
 * change. An empty line now and then shows whether the browser is still there. Threads: the loop's.
 */
#ifndef PORTAL_API_WATCH_H
#define PORTAL_API_WATCH_H

#include "portal/api/context.h"

#define WATCH_CALL "JournalService/WatchChanges"

/* The answer ends within half a minute after the session has ended. */
void watch_take(struct portal *portal, struct http_request *request);

/* Whether another watch is allowed. Each uses a connection, and other requests need most. */
bool watch_has_room(const struct portal *portal);

#endif
