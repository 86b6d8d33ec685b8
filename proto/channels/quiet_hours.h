/* The hours in which a channel's notifications wait, such as "21:00-08:00". Pure; any thread. */
#ifndef PROTO_CHANNELS_QUIET_HOURS_H
#define PROTO_CHANNELS_QUIET_HOURS_H

#include <stdbool.h>
#include <stdint.h>

#define QUIET_HOURS_FORM \
    "two different times below 24:00, with leading zeros and no spaces: 21:00-08:00"

bool quiet_hours_are_valid(const char *hours);
/* Whether this local time of the school is within the quiet hours. An empty text sets none. */
bool quiet_hours_include(const char *hours, int64_t school_time_ms);

#endif
