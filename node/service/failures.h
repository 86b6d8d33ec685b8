/* Tracks whether reports and uploads fail on this node by its own fault. The node repeats the
 * failed work until it succeeds. So Status reports any cause, and stops reporting it when it ends,
 * even if nobody calls again.
 *
 * Threads: the loop's. The work is repeated on the pool. */
#ifndef NODE_SERVICE_FAILURES_H
#define NODE_SERVICE_FAILURES_H

#include "journal/reports/query.h"
#include "node/threads/pool.h"
#include "storage/files/stored_file.h"

enum { FAILURE_REQUEST_MAX = 512 };

struct service;

/* One kind of failed work. Zeroed at first. All fields but `shown` and `works` are private. */
struct failure {
    struct pool_job job;
    struct error shown; /* The error for Status. Its text is empty while the work succeeds. */
    struct service *service;
    const char *what;
    bool is_open, works;
    uint64_t next_ms, began_ms;
    int64_t clock_ms;
    /* The work to repeat: a file of this size, this encoded report, or else only the tables. */
    uint64_t school;
    size_t size;
    uint8_t request[FAILURE_REQUEST_MAX];
    /* The pool's thread writes the fields below. */
    struct query query;
    bool has_more;
    struct error found;
};

/* Notes that a report has ended with err->status. A success, or a bad request, changes nothing. */
void failures_note_report(
    struct service *service, const Zhurnal__V1__RunReportRequest *request, const struct error *err);
/* Notes that the school's tables could not be filled in the background. */
void failures_suspect_tables(struct service *service, uint64_t school);
/* Notes that an intact copy of this file could not be written. */
void failures_note_upload(
    struct service *service, const struct stored_file *file, const struct error *err);

/* Call it often while the node runs. */
void failures_poll(struct service *service);

#endif
