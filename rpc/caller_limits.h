/* Counts how much of a server the connections and calls with one certificate use. Each certificate
 * has a share, so that one program cannot keep the others out. Private to the server. */
#ifndef RPC_CALLER_LIMITS_H
#define RPC_CALLER_LIMITS_H

#include "rpc/certs/identity.h"
#include "rpc/http2/http2.h"

#include <sys/queue.h>

enum { CALLER_LIMITS_SHARE = 4 }; /* A caller gets at most a quarter of the server. */

struct caller_limits {
    LIST_ENTRY(caller_limits) link;
    uint8_t certificate_sha256[SHA256_SIZE];
    unsigned refs;                   /* One for each connection and each call. */
    unsigned connections;            /* How many client connection slots it uses. */
    size_t held;                     /* Bytes of memory that its calls use. */
    struct http2_reading reading;    /* The reading time of its connections. */
    TAILQ_HEAD(, rpc_call) due;      /* Requests that wait (turns.h). */
    TAILQ_ENTRY(caller_limits) turn; /* In the queue of callers while `due` is not empty. */
    uint64_t reported_ms;            /* When one of its limits was last reported; 0: never. */
};

LIST_HEAD(callers, caller_limits);

/* Finds or adds the caller and takes a reference. Returns NULL without memory. */
struct caller_limits *caller_limits_get(struct callers *callers, const struct identity *identity);

/* Both functions accept NULL, because a connection without TLS has no caller. */
void caller_limits_ref(struct caller_limits *caller);
void caller_limits_unref(struct caller_limits *caller);

#endif
