/* Lets requests take their turn in the queue of reads (read_queue.h), of which all schools of a
 * portal share one. Threads: the loop's. */
#ifndef PORTAL_ADMISSION_ADMIT_H
#define PORTAL_ADMISSION_ADMIT_H

#include "portal/admission/read_queue.h"
#include "portal/api/context.h"

struct portal_admission {
    struct read_queue queue;
    /* Private. */
    uv_timer_t timer, log_timer;
    bool is_closed;
    uint64_t logged; /* The number of refusals that the log lines have reported. */
};

void admit_open(struct portal_admission *admission, uv_loop_t *loop);
/* Refuses all waiting and later requests. Afterwards, run the loop until it is empty. */
void admit_close(struct portal_admission *admission);

bool admit_is_background(const struct http_request *request);

enum admit_work {
    ADMIT_OTHER, /* The request may change data, so it is served even if its caller has left. */
    ADMIT_READ,
    ADMIT_REPORT, /* A report frees its place when it begins: the node queues reports itself. */
};

/* Calls `then` when it is the request's turn, perhaps at once, or refuses the request. The session
 * need not be checked yet, and may end while the request waits. */
void admit_request(struct portal *portal, struct http_request *request,
    struct portal_session *session, enum admit_work work,
    void (*then)(struct portal *, struct http_request *));

#endif
