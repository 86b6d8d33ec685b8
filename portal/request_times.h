/* How long people's requests took in the last ten minutes, and how many have failed. It does no
 * I/O, and allocates nothing. All times are of a steady clock. Threads: one. */
#ifndef PORTAL_REQUEST_TIMES_H
#define PORTAL_REQUEST_TIMES_H

#include <zhurnal/v1/order.pb-c.h>

#include <stdbool.h>

enum {
    REQUEST_TIMES_MINUTES = 10,
    REQUEST_TIMES_BUCKETS = 9,
    /* Slow or failed answers within this time count as one incident, such as a Raft election. */
    REQUEST_TIMES_MOMENT_MS = 4000,
};

/* The longest time in each bucket. The last bucket has no limit. */
extern const uint32_t request_times_limits_ms[REQUEST_TIMES_BUCKETS - 1];

struct request_histogram {
    uint64_t counts[REQUEST_TIMES_BUCKETS], sums_ms[REQUEST_TIMES_BUCKETS];
};

struct request_sums {
    struct request_histogram all, signed_in;
    uint64_t failed, slow_moments, failed_moments;
};

/* The statistics of the requests. Zero the struct before the first use. */
struct request_times {
    struct request_sums total; /* The sums of all requests since the portal started. */

    /* Private. */
    struct request_minute {
        uint64_t number;
        struct request_sums sums;
    } minutes[REQUEST_TIMES_MINUTES];
    uint64_t slow_ms, failed_ms; /* When the last slow and the last failed incident were counted. */
};

struct answered_request {
    uint64_t took_ms;
    unsigned status; /* The HTTP status. */
    bool is_signed_in;
    bool is_overload; /* It is refused because of the load from other people. */
};

void request_times_note(
    struct request_times *times, const struct answered_request *request, uint64_t now_ms);
/* Forgets the requests of the last minutes, but keeps the totals. */
void request_times_forget(struct request_times *times);
/* Returns out, or NULL if no request came in the last minutes. */
Zhurnal__V1__PortalRequests *request_times_report(
    const struct request_times *times, uint64_t now_ms, Zhurnal__V1__PortalRequests *out);

#endif
