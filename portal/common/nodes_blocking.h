/* Blocking calls to the cluster, for one thread. That thread has a loop and connections that no
 * other thread uses. Threads: only that one, except for nodes_blocking_stop(). */
#ifndef PORTAL_COMMON_NODES_BLOCKING_H
#define PORTAL_COMMON_NODES_BLOCKING_H

#include "base/arena.h"
#include "portal/common/nodes.h"

#include <stdatomic.h>

enum { NODES_BLOCKING_SENTENCE_SIZE = 300 };

struct nodes_blocking {
    uv_loop_t loop;
    uv_async_t wake;
    uv_timer_t timer;
    struct nodes *cluster;
    atomic_bool is_stopped;
    char sentence[NODES_BLOCKING_SENTENCE_SIZE]; /* The last call's status message, or "". */
    bool has_verdict;                            /* The journal itself has refused the last call. */
};

int nodes_blocking_open(
    struct nodes_blocking *caller, const struct portal_config *config, struct error *err);
void nodes_blocking_close(struct nodes_blocking *caller);

/* Any thread may call this. From then on, all blocking functions return at once. */
void nodes_blocking_stop(struct nodes_blocking *caller);
/* Sleeps for this time. Returns false if nodes_blocking_stop() was called. */
bool nodes_blocking_wait(struct nodes_blocking *caller, uint64_t ms);

/* Returns the answer's code, or GRPC_CANCELLED after a stop. *reply is allocated in the arena. */
enum grpc_code nodes_blocking_call(struct nodes_blocking *caller, const ProtobufCMessage *request,
    struct arena *arena, const void **reply);

/* A call to one node. */
struct nodes_question {
    const ProtobufCMessage *request;
    bool needs_newest; /* The node refuses unless it has all that is committed. */
    uint64_t timeout_ms;
    /* Gets each message of the answer. False ends the call. */
    bool (*take)(void *arg, struct bytes message);
    void *arg;
};
/* Calls the node at `place` (below CONTACTS_NODES_MAX). An unused place gives GRPC_UNAVAILABLE. */
enum grpc_code nodes_blocking_ask(
    struct nodes_blocking *caller, unsigned place, const struct nodes_question *question);

#endif
