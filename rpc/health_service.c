#include "rpc/health_service.h"

#include "rpc/caller_limits.h"
#include <grpc/health/v1/health.pb-c.h>

#include <stdlib.h>
#include <string.h>

struct service {
    char name[HEALTH_SERVICE_NAME_SIZE];
    bool serving;
};

struct watcher {
    struct rpc_call *call; /* A reference; NULL: this entry is free. */
    struct health_service *health;
    char name[HEALTH_SERVICE_NAME_SIZE];
    int told; /* The status that was sent last. */
};

struct health_service {
    struct service services[HEALTH_SERVICE_SERVICES_MAX];
    size_t service_count;
    struct watcher watchers[HEALTH_SERVICE_WATCHERS_MAX];
};

enum {
    UNKNOWN = GRPC__HEALTH__V1__HEALTH_CHECK_RESPONSE__SERVING_STATUS__SERVICE_UNKNOWN,
    SERVING = GRPC__HEALTH__V1__HEALTH_CHECK_RESPONSE__SERVING_STATUS__SERVING,
    NOT_SERVING = GRPC__HEALTH__V1__HEALTH_CHECK_RESPONSE__SERVING_STATUS__NOT_SERVING,
    NOTHING_TOLD = -1,
};

enum { REQUEST_MAX = 4 << 10 }; /* A service name, and room for fields of later versions. */

static struct service *find(struct health_service *health, const char *name)
{
    for (size_t i = 0; i < health->service_count; i++) {
        if (strcmp(health->services[i].name, name) == 0) {
            return &health->services[i];
        }
    }
    return NULL;
}

static int status_of(struct health_service *health, const char *name)
{
    const struct service *service = find(health, name);
    return service == NULL ? UNKNOWN : service->serving ? SERVING : NOT_SERVING;
}

static Grpc__Health__V1__HealthCheckResponse response_of(int status)
{
    Grpc__Health__V1__HealthCheckResponse response = GRPC__HEALTH__V1__HEALTH_CHECK_RESPONSE__INIT;
    response.status = (Grpc__Health__V1__HealthCheckResponse__ServingStatus)status;
    return response;
}

static void on_check(struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    (void)encoded;
    const Grpc__Health__V1__HealthCheckRequest *request = (const void *)message;
    int status = status_of(rpc_call_context(call), request->service);
    if (status == UNKNOWN) {
        rpc_call_finish(call, GRPC_NOT_FOUND, "no such service on this server", bytes_of(NULL, 0));
        return;
    }
    Grpc__Health__V1__HealthCheckResponse response = response_of(status);
    rpc_call_reply(call, &response.base);
}

static void tell(struct watcher *watcher)
{
    if (watcher->call == NULL || !rpc_call_writable(watcher->call)) {
        return;
    }
    int status = status_of(watcher->health, watcher->name);
    if (status == watcher->told) {
        return;
    }
    watcher->told = status;
    Grpc__Health__V1__HealthCheckResponse response = response_of(status);
    (void)rpc_call_send(watcher->call, &response.base);
}

/* Returns a free slot, or NULL if there is none or the caller has used up its share. */
static struct watcher *free_watcher(struct health_service *health, const void *caller)
{
    struct watcher *found = NULL;
    unsigned own = 0;
    for (size_t i = 0; i < HEALTH_SERVICE_WATCHERS_MAX; i++) {
        struct watcher *watcher = &health->watchers[i];
        if (watcher->call == NULL) {
            found = watcher;
        } else {
            own += caller != NULL && rpc_call_caller(watcher->call) == caller;
        }
    }
    return own < HEALTH_SERVICE_WATCHERS_MAX / CALLER_LIMITS_SHARE ? found : NULL;
}

static void on_watch(struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    (void)encoded;
    const Grpc__Health__V1__HealthCheckRequest *request = (const void *)message;
    struct health_service *health = rpc_call_context(call);
    size_t size = strlen(request->service);
    if (size >= HEALTH_SERVICE_NAME_SIZE) {
        rpc_call_finish(
            call, GRPC_INVALID_ARGUMENT, "the service name is too long", bytes_of(NULL, 0));
        return;
    }
    struct watcher *watcher = free_watcher(health, rpc_call_caller(call));
    if (watcher == NULL) {
        rpc_call_finish(call, GRPC_RESOURCE_EXHAUSTED, "too many Watch calls are open: use Check",
            bytes_of(NULL, 0));
        return;
    }
    *watcher = (struct watcher){.call = call, .health = health, .told = NOTHING_TOLD};
    memcpy(watcher->name, request->service, size);
    rpc_call_ref(call);
    rpc_call_set_user(call, watcher);
    tell(watcher);
}

static void on_watch_writable(struct rpc_call *call)
{
    if (rpc_call_user(call) != NULL) {
        tell(rpc_call_user(call));
    }
}

static void on_watch_done(struct rpc_call *call)
{
    struct watcher *watcher = rpc_call_user(call);
    if (watcher != NULL) {
        watcher->call = NULL;
        rpc_call_unref(call);
    }
}

static const struct rpc_method methods[] = {
    {.path = "/grpc.health.v1.Health/Check",
        .kind = RPC_UNARY,
        .vital = true,
        .request_max = REQUEST_MAX,
        .request = &grpc__health__v1__health_check_request__descriptor,
        .on_message = on_check},
    {.path = "/grpc.health.v1.Health/Watch",
        .kind = RPC_SERVER_STREAM,
        .vital = true,
        .request_max = REQUEST_MAX,
        .request = &grpc__health__v1__health_check_request__descriptor,
        .on_message = on_watch,
        .on_writable = on_watch_writable,
        .on_done = on_watch_done},
};

struct health_service *health_service_create(struct rpc_server *server)
{
    struct health_service *health = calloc(1, sizeof *health);
    if (health == NULL) {
        return NULL;
    }
    if (health_service_set(health, "", false) != STATUS_OK ||
        rpc_server_register(server, methods, sizeof methods / sizeof methods[0], health) !=
            STATUS_OK) {
        free(health);
        return NULL;
    }
    return health;
}

int health_service_set(struct health_service *health, const char *service, bool serving)
{
    size_t size = strlen(service);
    struct service *known = find(health, service);
    if (size >= HEALTH_SERVICE_NAME_SIZE) {
        return STATUS_INVALID;
    }
    if (known == NULL) {
        if (health->service_count == HEALTH_SERVICE_SERVICES_MAX) {
            return STATUS_FULL;
        }
        known = &health->services[health->service_count++];
        memcpy(known->name, service, size + 1);
    }
    known->serving = serving;
    for (size_t i = 0; i < HEALTH_SERVICE_WATCHERS_MAX; i++) {
        tell(&health->watchers[i]);
    }
    return STATUS_OK;
}

void health_service_destroy(struct health_service *health)
{
    free(health);
}
