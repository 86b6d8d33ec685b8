/* GetTotals. One caller at a time counts, one school in each job of the pool. So the department
 * never takes more than one thread, and several callers never count the same school twice. After
 * TOTALS_TURN_MS a caller gets what is counted so far, and the next caller's turn begins.
 *
 * Threads: the loop. */
#ifndef NODE_SERVICE_TOTALS_SERVICE_H
#define NODE_SERVICE_TOTALS_SERVICE_H

#include "node/service/service.h"

enum { TOTALS_TURN_MS = 1000 };

/* Returns the status of rpc_server_register(), or STATUS_NO_MEMORY. */
int totals_service_register(struct service *service, struct rpc_server *server);
/* Call it when no job of the pool runs, and no call is open. */
void totals_service_close(struct service *service);

#endif
