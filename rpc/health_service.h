/* The standard service grpc.health.v1.Health, for load balancers and monitoring
 * (https://github.com/grpc/grpc/blob/master/doc/health-checking.md). Check answers once; Watch
 * sends every change. The service "" stands for the whole server.
 *
 * Threads: the server's loop. */
#ifndef RPC_HEALTH_SERVICE_H
#define RPC_HEALTH_SERVICE_H

#include "rpc/server.h"

struct health_service;

enum {
    HEALTH_SERVICE_SERVICES_MAX = 16,
    /* The most calls of Watch. One certificate gets a quarter. More get RESOURCE_EXHAUSTED. */
    HEALTH_SERVICE_WATCHERS_MAX = 256,
    HEALTH_SERVICE_NAME_SIZE = 128, /* With the NUL. */
};

/* Creates the service and registers it. It knows the service "" as not serving. Returns NULL
 * without memory or if the server has no room for more methods. */
struct health_service *health_service_create(struct rpc_server *server);

/* Adds the service or changes its state, and informs watchers. Returns STATUS_FULL if there are too
 * many services, STATUS_INVALID if the name is too long. */
int health_service_set(struct health_service *health, const char *service, bool serving);

/* Call it after rpc_server_destroy(). NULL is allowed. */
void health_service_destroy(struct health_service *health);

#endif
