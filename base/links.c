#include "base/links.h"

#include <string.h>

/* docs/limits.md documents these values. */
enum { FAST_ELECTION_MS = 1000, SLOW_ELECTION_MS = 5000 };
enum { FAST_HEARTBEAT_MS = 100, SLOW_HEARTBEAT_MS = 500, SLOW_REST_MS = 1500 };
enum { FAST_CONNECT_MS = 2000, SLOW_CONNECT_MS = 10000 };
enum { FAST_PATROL_MS = 10000, SLOW_PATROL_MS = 120000 };
enum { FAST_FRESH_MS = 5000, SLOW_FRESH_MS = 15000 };
enum { FAST_PROBE_MS = 2000, SLOW_PROBE_MS = 10000 };
enum { SLOW_MESSAGE_BYTES = 32 << 10, SLOW_FLIGHT_BYTES = 128 << 10 };

static const struct links_timers fast_timers = {.name = "fast",
    .election_ms = FAST_ELECTION_MS,
    .heartbeat_ms = FAST_HEARTBEAT_MS,
    .rest_ms = FAST_HEARTBEAT_MS,
    .keepalive_ms = 1000,
    .keepalive_timeout_ms = 2000,
    .connect_ms = FAST_CONNECT_MS,
    .pull_silence_ms = 5000,
    .call_ms = 3500,
    .patrol_ms = FAST_PATROL_MS,
    .fresh_ms = FAST_FRESH_MS,
    .silent_ms = 10000,
    .probe_ms = FAST_PROBE_MS};

/* Timers for a network that may stall for three seconds, plus one second in a modem's queue. */
static const struct links_timers slow_timers = {.name = "slow",
    .election_ms = SLOW_ELECTION_MS,
    .heartbeat_ms = SLOW_HEARTBEAT_MS,
    .rest_ms = SLOW_REST_MS,
    .keepalive_ms = 8000,
    .keepalive_timeout_ms = 10000,
    .connect_ms = SLOW_CONNECT_MS,
    .pull_silence_ms = 15000,
    .call_ms = 15000,
    .patrol_ms = SLOW_PATROL_MS,
    .fresh_ms = SLOW_FRESH_MS,
    .silent_ms = 30000,
    .probe_ms = SLOW_PROBE_MS,
    .message_bytes = SLOW_MESSAGE_BYTES,
    .flight_bytes = SLOW_FLIGHT_BYTES};

const struct links_timers *links_timers(bool slow)
{
    return slow ? &slow_timers : &fast_timers;
}

bool links_parse(const char *name, bool *slow)
{
    bool is_slow = strcmp(name, slow_timers.name) == 0;
    if (!is_slow && strcmp(name, fast_timers.name) != 0) {
        return false;
    }
    *slow = is_slow;
    return true;
}
