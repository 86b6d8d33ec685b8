/* Returns unused memory to the system.
 *
 * glibc keeps most freed memory for later, so after many large calls a node would use hundreds of
 * MiB for ever. Every few seconds a thread of the pool returns the free memory. That is put off
 * while calls use much memory, because other threads cannot allocate meanwhile.
 *
 * Threads: the loop's. */
#ifndef NODE_UPKEEP_MEMORY_H
#define NODE_UPKEEP_MEMORY_H

#include "node/threads/pool.h"
#include "rpc/server.h"

struct memory {
    uv_timer_t timer; /* To be closed by the owner. */
    struct pool_job job;
    struct pool *pool;
    const struct rpc_server *server;
    bool trimming;
};

/* Call it before the process starts a thread. */
void memory_init(struct memory *memory, uv_loop_t *loop);
/* pool and server are borrowed until memory_stop(). */
void memory_start(struct memory *memory, struct pool *pool, const struct rpc_server *server);
void memory_stop(struct memory *memory);

#endif
