/* Decides which request is handled next. Some take milliseconds, and one program can send a
 * thousand at once. So requests are handled for at most TURNS_MS in one turn of the loop. The
 * others wait, and their callers take turns, while the loop handles Raft's messages and timers.
 *
 * Private to the server. Threads: the loop's. */
#ifndef RPC_TURNS_H
#define RPC_TURNS_H

#include "rpc/caller_limits.h"

#include <uv.h>

#include <stdbool.h>

enum { TURNS_MS = 10 };

struct rpc_call;

struct turns {
    uv_idle_t idle;                      /* Active while requests wait. */
    TAILQ_HEAD(, caller_limits) waiting; /* The callers whose requests wait. */
    uint64_t loop_ms, deadline_ns; /* The loop's current turn, and the end of its time limit. */
};

void turns_start(struct turns *turns, uv_loop_t *loop);
/* Call this when a call's request is complete. Returns true if it may be handled now. Otherwise the
 * call waits, and call_deliver() is called when its turn has come. */
bool turns_admit(struct turns *turns, struct rpc_call *call);
/* Call this when a call has ended. A waiting call is removed from the queue and released. */
void turns_forget(struct turns *turns, struct rpc_call *call);
/* Call this when all connections have ended. */
void turns_stop(struct turns *turns, uv_close_cb closed);

#endif
