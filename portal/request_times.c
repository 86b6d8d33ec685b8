#include "portal/request_times.h"

#include "base/time_units.h"
#include "rpc/cluster/health/slow_screens.h"

#include <string.h>

enum {
    HTTP_TOO_MANY = 429,
    HTTP_SERVER_ERROR = 500,
    HTTP_UNKNOWN_CALL = 501,
    SLOWEST_PART = 4, /* The report has the time of the slowest quarter. */
};

/* SLOW_SCREENS_MS is one of the limits, so that no bucket has both slow and fast requests. */
const uint32_t request_times_limits_ms[REQUEST_TIMES_BUCKETS - 1] = {
    50, 100, 250, 500, 1000, SLOW_SCREENS_MS, 4000, 8000};

/* Only errors of signed-in people count, because a stranger can cause errors at will. */
static bool has_failed(const struct answered_request *request)
{
    return request->is_signed_in &&
        (request->status == HTTP_TOO_MANY ||
            (request->status >= HTTP_SERVER_ERROR && request->status != HTTP_UNKNOWN_CALL));
}

/* Whether a slow or failed request starts a new incident. Requests that mostly waited together are
 * one. A small overlap does not count, because the kernel's coarse clock may cause it. */
static bool is_new_moment(uint64_t *last_ms, uint64_t took_ms, uint64_t now_ms)
{
    const uint64_t since_ms = now_ms - *last_ms;
    if (*last_ms != 0 && (since_ms < REQUEST_TIMES_MOMENT_MS || since_ms < took_ms / 2)) {
        return false;
    }
    *last_ms = now_ms;
    return true;
}

static void add_request(struct request_sums *sums, const struct answered_request *request)
{
    size_t bucket = 0;
    while (
        bucket < REQUEST_TIMES_BUCKETS - 1 && request->took_ms > request_times_limits_ms[bucket]) {
        bucket++;
    }
    sums->all.counts[bucket]++;
    sums->all.sums_ms[bucket] += request->took_ms;
    if (request->is_signed_in) {
        sums->signed_in.counts[bucket]++;
        sums->signed_in.sums_ms[bucket] += request->took_ms;
    }
    sums->failed += has_failed(request);
}

void request_times_note(
    struct request_times *times, const struct answered_request *request, uint64_t now_ms)
{
    /* Ignore a refusal by the person's own limit: it says nothing about the screens of others. */
    if (request->status == HTTP_TOO_MANY && !request->is_overload) {
        return;
    }
    const uint64_t number = now_ms / MS_IN_MINUTE;
    struct request_minute *minute = &times->minutes[number % REQUEST_TIMES_MINUTES];
    if (minute->number != number) {
        *minute = (struct request_minute){.number = number};
    }
    add_request(&times->total, request);
    add_request(&minute->sums, request);
    if (request->took_ms > SLOW_SCREENS_MS) {
        minute->sums.slow_moments += is_new_moment(&times->slow_ms, request->took_ms, now_ms);
    }
    if (has_failed(request)) {
        minute->sums.failed_moments += is_new_moment(&times->failed_ms, request->took_ms, now_ms);
    }
}

void request_times_forget(struct request_times *times)
{
    memset(times->minutes, 0, sizeof times->minutes);
}

/* ---- the report ---- */

static void add_histogram(struct request_histogram *sum, const struct request_histogram *more)
{
    for (size_t i = 0; i < REQUEST_TIMES_BUCKETS; i++) {
        sum->counts[i] += more->counts[i];
        sum->sums_ms[i] += more->sums_ms[i];
    }
}

static uint32_t count_all(const struct request_histogram *histogram)
{
    uint64_t count = 0;
    for (size_t i = 0; i < REQUEST_TIMES_BUCKETS; i++) {
        count += histogram->counts[i];
    }
    return (uint32_t)count;
}

/* Estimates the 75th percentile of the request times, as the mean of the bucket that has it. */
static uint32_t time_of_slowest(const struct request_histogram *histogram)
{
    const uint32_t all = count_all(histogram);
    uint64_t slower = 0;
    for (size_t i = REQUEST_TIMES_BUCKETS; i-- > 0;) {
        slower += histogram->counts[i];
        if (histogram->counts[i] > 0 && slower * SLOWEST_PART >= all) {
            return (uint32_t)(histogram->sums_ms[i] / histogram->counts[i]);
        }
    }
    return 0;
}

Zhurnal__V1__PortalRequests *request_times_report(
    const struct request_times *times, uint64_t now_ms, Zhurnal__V1__PortalRequests *out)
{
    struct request_histogram all = {0}, signed_in = {0};
    zhurnal__v1__portal_requests__init(out);
    for (size_t i = 0; i < REQUEST_TIMES_MINUTES; i++) {
        const struct request_sums *sums = &times->minutes[i].sums;
        if (now_ms / MS_IN_MINUTE - times->minutes[i].number < REQUEST_TIMES_MINUTES) {
            add_histogram(&all, &sums->all);
            add_histogram(&signed_in, &sums->signed_in);
            out->failed += (uint32_t)sums->failed;
            out->slow_moments += (uint32_t)sums->slow_moments;
            out->failed_moments += (uint32_t)sums->failed_moments;
        }
    }
    out->count = count_all(&all);
    out->signed_in = count_all(&signed_in);
    /* Requests without a session need no node. Many of them must not hide that nodes are slow. */
    const uint32_t of_all_ms = time_of_slowest(&all);
    const uint32_t of_signed_in_ms = time_of_slowest(&signed_in);
    out->took_ms = of_all_ms > of_signed_in_ms ? of_all_ms : of_signed_in_ms;
    return out->count > 0 ? out : NULL;
}
