/* The access log of a node. README.md says how its parts work together.
 *
 * Threads: the loop. All work with the disk runs on the pool. */
#ifndef NODE_ACCESS_LOG_READERS_H
#define NODE_ACCESS_LOG_READERS_H

#include "node/service/service.h"

struct readers;

/* Registers the calls, and sets service->readers. The service outlives them. */
int readers_create(struct service *service, struct rpc_server *server, struct error *err);

/* The server's on_answer hook. Records the call, unless the call gives out no data of a school. */
void readers_note(struct readers *readers, struct rpc_call *call, const ProtobufCMessage *request,
    enum grpc_code code);

/* Call it in each turn of the loop. */
void readers_turn(struct readers *readers);

/* Call it when no call can be answered any more. The last lines are written by a job of the pool.
 * For this function and the next one, NULL is a no-op. */
void readers_stop(struct readers *readers);
/* Call it only when the thread pool has no jobs left. */
void readers_destroy(struct readers *readers);

#endif
