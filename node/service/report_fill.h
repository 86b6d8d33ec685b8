/* The first fill of the tables of reports, for many years, may take longer than its caller waits.
 * It then continues here, so that the tables are ready for the next call.
 *
 * Threads: the loop. Each piece is one job of the pool. */
#ifndef NODE_SERVICE_REPORT_FILL_H
#define NODE_SERVICE_REPORT_FILL_H

#include "node/service/service.h"

/* Does nothing if the school's tables are being filled here already. The fill ends silently at a
 * failure, which the next report meets again, and when the node stops. */
void report_fill_go_on(struct service *service, uint64_t school);

#endif
