#include "node/service/rate_limit.h"

enum { REPORT_PAUSE_MS = 60000 };

static void regain(struct rate_limit *limit, uint64_t now_ms)
{
    uint64_t regained = (now_ms - limit->at_ms) * RATE_LIMIT_BYTES_PER_S / 1000;
    limit->bytes -= regained < limit->bytes ? regained : limit->bytes;
    limit->at_ms = now_ms;
}

/* Returns the caller's slot, or a free one, or NULL. */
static struct rate_limit *find(struct rate_limits *rate_limits, uint64_t caller, uint64_t now_ms)
{
    struct rate_limit *free = NULL;
    for (unsigned i = 0; i < RATE_LIMIT_CALLERS; i++) {
        struct rate_limit *limit = &rate_limits->each[i];
        if (limit->bytes > 0 && limit->caller == caller) {
            regain(limit, now_ms);
            return limit;
        }
    }
    for (unsigned i = 0; i < RATE_LIMIT_CALLERS && free == NULL; i++) {
        regain(&rate_limits->each[i], now_ms);
        free = rate_limits->each[i].bytes == 0 ? &rate_limits->each[i] : NULL;
    }
    return free;
}

void rate_limit_note(
    struct rate_limits *rate_limits, uint64_t caller, size_t bytes, uint64_t now_ms)
{
    struct rate_limit *limit = find(rate_limits, caller, now_ms);
    if (limit == NULL) {
        return;
    }
    if (limit->bytes == 0) {
        *limit = (struct rate_limit){.caller = caller, .at_ms = now_ms};
    }
    limit->bytes += bytes;
}

bool rate_limit_is_reached(
    struct rate_limits *rate_limits, uint64_t caller, uint64_t now_ms, bool *report)
{
    struct rate_limit *limit = find(rate_limits, caller, now_ms);
    bool spent = limit != NULL && limit->bytes >= RATE_LIMIT_BYTES;
    *report = spent && (limit->reported_ms == 0 || now_ms - limit->reported_ms >= REPORT_PAUSE_MS);
    if (*report) {
        limit->reported_ms = now_ms;
    }
    return spent;
}
