/* /api/lists/…: «Загрузить список». docs/api/portal-http.md has the contract.
 *
 * The portal keeps nothing between two requests. Each brings the file and the answers, so any
 * portal can take the next one. Files are read and compared on libuv's pool (import_work.h). A load
 * that is being recorded goes on if the browser leaves. Threads: the loop's. */
#ifndef PORTAL_API_IMPORTS_H
#define PORTAL_API_IMPORTS_H

#include "portal/api/context.h"

#define IMPORTS_PATH "/api/lists/"
#define IMPORTS_TYPE "application/octet-stream"

enum {
    /* In the whole process, because each may take much memory. Recording takes long, so it never
     * takes the last place. */
    IMPORTS_MAX = 3,
    IMPORTS_BODY_MAX = 11 << 20, /* The files, and the line of JSON before them. */
};

void imports_take(struct portal *portal, struct http_request *request);

#endif
