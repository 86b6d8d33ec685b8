#include "rpc/caller_limits.h"

#include <assert.h>
#include <stdlib.h>

struct caller_limits *caller_limits_get(struct callers *callers, const struct identity *identity)
{
    struct caller_limits *caller;
    LIST_FOREACH(caller, callers, link)
    {
        if (memcmp(caller->certificate_sha256, identity->certificate_sha256, SHA256_SIZE) == 0) {
            caller->refs++;
            return caller;
        }
    }
    caller = calloc(1, sizeof *caller);
    if (caller != NULL) {
        memcpy(caller->certificate_sha256, identity->certificate_sha256, SHA256_SIZE);
        caller->refs = 1;
        TAILQ_INIT(&caller->due);
        LIST_INSERT_HEAD(callers, caller, link);
    }
    return caller;
}

void caller_limits_ref(struct caller_limits *caller)
{
    if (caller != NULL) {
        assert(caller->refs > 0);
        caller->refs++;
    }
}

void caller_limits_unref(struct caller_limits *caller)
{
    if (caller == NULL || --caller->refs > 0) {
        return;
    }
    assert(caller->connections == 0 && caller->held == 0);
    LIST_REMOVE(caller, link);
    free(caller);
}
