/* Calls to the cluster that block, for a thread of its own: it has a loop and connections that no
 * other thread uses. Threads: that one, but for caller_stop(). */
#ifndef PORTAL_CALLER_H
#define PORTAL_CALLER_H

#include "portal/cluster.h"
#include "proto/arena.h"

#include <stdatomic.h>

enum { CALLER_SENTENCE_SIZE = 300 };

struct caller {
    uv_loop_t loop;
    uv_async_t wake;
    uv_timer_t timer;
    struct cluster *cluster;
    atomic_bool is_stopped;
    char sentence[CALLER_SENTENCE_SIZE]; /* What the cluster said to the last call, or "". */
    bool has_verdict;                    /* The journal itself has refused it. */
};

int caller_open(struct caller *caller, const struct config *config, struct error *err);
void caller_close(struct caller *caller);

/* Any thread. What blocks returns at once from now on. */
void caller_stop(struct caller *caller);
/* False: the caller was stopped meanwhile. */
bool caller_wait(struct caller *caller, uint64_t ms);

/* The answer's code. *reply, of this type, lives in the arena. GRPC_CANCELLED: the caller was
 * stopped. */
enum grpc_code caller_call(struct caller *caller, const char *path, const ProtobufCMessage *request,
    const ProtobufCMessageDescriptor *type, struct arena *arena, const void **reply);

#endif
