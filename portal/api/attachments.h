/* /api/files/: uploads and fetches files. docs/api/portal-http.md has the contract.
 *
 * A browser never runs such a file. Only a raster picture, known by its bytes, gets the type of a
 * picture; every other file is a download.
 *
 * Memory: a file is whole in memory until a node has taken it, or has given it. Uploads and fetches
 * each have a limit for the whole process, beside the copies that a call to a node makes. A browser
 * takes its file from sent_files.h. Threads: the loop's. */
#ifndef PORTAL_API_ATTACHMENTS_H
#define PORTAL_API_ATTACHMENTS_H

#include "portal/api/context.h"

#define ATTACHMENTS_PATH "/api/files/"
#define ATTACHMENTS_TYPE "application/octet-stream"

enum {
    ATTACHMENTS_UPLOADS_MAX = 64 << 20,
    /* A family's upload is admitted only below this total. The rest is reserved for the staff. */
    ATTACHMENTS_FAMILY_UPLOADS_MAX = 32 << 20,
    /* A family's smaller upload counts as this size. So at most 64 run at a time, and half of the
     * calls that a connection to a node can have open remain free for marks. */
    ATTACHMENTS_FAMILY_UPLOAD_MIN = 512 << 10,
    ATTACHMENTS_FETCHES_MAX = 128 << 20,
};

/* Checks the limits for a request to ATTACHMENTS_PATH while its large body arrives. Returns 0, or
 * the HTTP status with which to refuse the request. */
unsigned attachments_admit_large(
    struct portal *portal, struct http_request *request, const struct portal_session *session);
/* Returns the sentence for the sender of this request, if its body is too large. */
const char *attachments_why_too_large(const struct http_request *request);

void attachments_take_upload(struct portal *portal, struct http_request *request);
void attachments_take_fetch(struct portal *portal, struct http_request *request);

#endif
