/* /api/lists/…: imports («Загрузить список»). docs/api/portal-http.md has the contract.
 *
 * The portal keeps nothing between two requests. Each brings the file and the answers, so any
 * portal can serve the next one. Files are read and compared on libuv's pool (import_work.h). An
 * import that is being recorded continues if the browser leaves. Threads: the loop's. */
#ifndef PORTAL_API_IMPORTS_H
#define PORTAL_API_IMPORTS_H

#include "portal/api/context.h"

#define IMPORTS_PATH "/api/lists/"
#define IMPORTS_TYPE "application/octet-stream"

enum {
    /* Imports at a time in the whole process, because each may take much memory. Recording is slow,
     * so an import that records never gets the last free place. */
    IMPORTS_MAX = 3,
    IMPORTS_BODY_MAX = 11 << 20, /* The files, and the line of JSON before them. */
};

void imports_take(struct portal *portal, struct http_request *request);

#endif
