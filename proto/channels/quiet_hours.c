#include "proto/channels/quiet_hours.h"

#include "base/time_units.h"

#include <string.h>

#define DIGITS "0123456789"

/* Parses "08:00" into milliseconds since midnight. Negative: the text is not a time. */
static int64_t read_time(const char *text)
{
    enum { DECIMAL = 10, HOURS = 24, MINUTES = 60 };
    if (strspn(text, DIGITS) != 2 || text[2] != ':' || strspn(text + 3, DIGITS) != 2) {
        return -1;
    }
    const int64_t hour = (text[0] - '0') * DECIMAL + (text[1] - '0');
    const int64_t minute = (text[3] - '0') * DECIMAL + (text[4] - '0');
    return hour < HOURS && minute < MINUTES ? hour * MS_IN_HOUR + minute * MS_IN_MINUTE : -1;
}

static bool read_quiet(const char *text, int64_t *from_ms, int64_t *to_ms)
{
    const size_t half = strlen("21:00");
    if (strlen(text) != 2 * half + 1 || text[half] != '-') {
        return false;
    }
    *from_ms = read_time(text);
    *to_ms = read_time(text + half + 1);
    return *from_ms >= 0 && *to_ms >= 0 && *from_ms != *to_ms;
}

bool quiet_hours_are_valid(const char *hours)
{
    int64_t from_ms, to_ms;
    return read_quiet(hours, &from_ms, &to_ms);
}

bool quiet_hours_include(const char *hours, int64_t school_time_ms)
{
    int64_t from_ms, to_ms;
    if (!read_quiet(hours, &from_ms, &to_ms)) {
        return false;
    }
    const int64_t length_ms = (to_ms - from_ms + MS_IN_DAY) % MS_IN_DAY;
    const int64_t passed_ms = (school_time_ms % MS_IN_DAY - from_ms + MS_IN_DAY) % MS_IN_DAY;
    return passed_ms < length_ms;
}
