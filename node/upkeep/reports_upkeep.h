/* Fills and renews the tables of reports on the pool (journal/reports/rounds.h). Also tells the
 * service the schools' time zone, which that work needs.
 *
 * Threads: the loop's. */
#ifndef NODE_UPKEEP_REPORTS_UPKEEP_H
#define NODE_UPKEEP_REPORTS_UPKEEP_H

#include "journal/reports/rounds.h"
#include "node/service/service.h"

/* The state of the background work on the tables of reports. Zeroed at first. */
struct reports_upkeep {
    struct pool_job job; /* Private, like all fields except `works`. */
    bool works;
    struct service *service;
    uint64_t next_ms;
    int64_t clock_ms;
    bool may_fill;
    /* The pool's thread writes the fields below. */
    struct report_rounds rounds;
    int32_t zone_minutes;
    bool has_zone;
    uint64_t pause_ms;
};

/* Call it often: it starts the next step when that is due. */
void reports_upkeep_poll(struct reports_upkeep *upkeep, struct service *service);

#endif
