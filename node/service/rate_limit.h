/* How much each caller may have recorded. A front end that writes without end, by a fault or in the
 * hands of a thief, would soon fill the disks of all nodes, and nothing is ever removed from a log.
 *
 * The leader counts, and each new leader begins anew. Uploads of files are counted apart, by the
 * node that takes them. Memory: fixed. Threads: the loop's. */
#ifndef NODE_SERVICE_RATE_LIMIT_H
#define NODE_SERVICE_RATE_LIMIT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum {
    RATE_LIMIT_BYTES = 1 << 30, /* The largest burst. A school needs some 25 MB a year. */
    /* The allowance grows back at this rate. At 5 GiB a day, operators see the disks fill up. */
    RATE_LIMIT_BYTES_PER_S = 64 << 10,
    RATE_LIMIT_CALLERS =
        64, /* The most callers tracked: those that recently wrote faster than that rate. */
};

struct rate_limits {
    struct rate_limit {
        uint64_t caller; /* The first bytes of the certificate's hash. */
        uint64_t bytes;  /* The part of the allowance in use at at_ms. 0: this slot is free. */
        uint64_t at_ms;
        uint64_t reported_ms; /* When a refusal was last logged. 0: never. */
    } each[RATE_LIMIT_CALLERS];
};

void rate_limit_note(
    struct rate_limits *rate_limits, uint64_t caller, size_t bytes, uint64_t now_ms);

/* Returns true if the caller must wait. Sets *report if it is time to log the refusal. */
bool rate_limit_is_reached(
    struct rate_limits *rate_limits, uint64_t caller, uint64_t now_ms, bool *report);

#endif
