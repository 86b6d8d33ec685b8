/* Makes the calls of a document for one request, one after the other. None of them may be a stream.
 *
 * If the browser goes away, the job may end with GRPC_CANCELLED. The request stays valid until
 * done() answers it (portal/http/http.h). Threads: the loop's. */
#ifndef PORTAL_API_DOCUMENT_JOB_H
#define PORTAL_API_DOCUMENT_JOB_H

#include "base/buffer.h"
#include "documents/document_calls.h"
#include "portal/api/context.h"

/* The caller sets the first group of fields, and zeroes the others. */
struct document_job {
    struct portal *portal;
    struct http_request *request;
    struct document_calls *calls;
    enum heavy_kind kind; /* The kind of pool job that processes each answer (heavy_work.h). */
    bool records; /* One call records an entry, so the job finishes even if the browser has left. */
    /* Runs once on the pool, after the last answer. It may be NULL. */
    int (*write_file)(void *arg, struct error *err);
    /* Runs once, maybe inside document_job_run(), and may free the job. If `refusal` is NULL, no
     * call has failed, and `status` says whether the document was made. */
    void (*done)(void *arg, const struct nodes_answer *refusal);
    void *arg;

    int status;
    struct error err;
    struct heavy_job step;
    struct buffer reply; /* The node's answer, while the pool processes it. */
};

void document_job_run(struct document_job *job);

#endif
