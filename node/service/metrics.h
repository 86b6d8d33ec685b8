/* The state of the node, as text for Prometheus. docs/man/zhurnald.8 has the list. The text holds
 * no names of persons and none of callers.
 * Threads: the loop's. */
#ifndef NODE_SERVICE_METRICS_H
#define NODE_SERVICE_METRICS_H

#include "node/service/service.h"
#include "node/threads/writer.h"

enum { METRICS_CODES = GRPC_UNAUTHENTICATED + 1 };

struct metrics_method {
    const char *path;
    uint64_t calls[METRICS_CODES];
};

/* All counts begin at the start of the node. */
struct metrics {
    const struct service *service;
    const struct rpc_server *server;
    struct writer *writer;
    struct metrics_method methods[RPC_METHODS_MAX];
    unsigned method_count;
    uint64_t refused_connections;
    uint64_t limits_reached; /* How often a caller was logged for reaching one of its limits. */
};

/* Counts one finished call. `path` must be a static string. */
void metrics_count_call(struct metrics *metrics, const char *path, enum grpc_code code);

/* The caller frees the text. NULL: out of memory. */
char *metrics_text(const struct metrics *metrics, size_t *size);

#endif
