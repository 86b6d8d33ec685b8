#include "base/time_text.h"

#include "base/time_units.h"

#include <assert.h>
#include <stdio.h>
#include <time.h>

static_assert(sizeof(time_t) == sizeof(int64_t), "gmtime_r() takes any moment");

static size_t put_time(const struct tm *utc, enum time_format format, char text[TIME_TEXT_SIZE])
{
    switch (format) {
    case TIME_AS_DAY:
        return strftime(text, TIME_TEXT_SIZE, "%Y-%m-%d", utc);
    case TIME_AS_MINUTE:
        return strftime(text, TIME_TEXT_SIZE, "%Y-%m-%d %H:%M", utc);
    case TIME_AS_MINUTE_UTC:
        return strftime(text, TIME_TEXT_SIZE, "%Y-%m-%d %H:%M UTC", utc);
    case TIME_AS_SECOND_UTC:
        return strftime(text, TIME_TEXT_SIZE, "%Y-%m-%d %H:%M:%S UTC", utc);
    case TIME_AS_RUSSIAN:
        return strftime(text, TIME_TEXT_SIZE, "%d.%m.%Y %H:%M:%S UTC", utc);
    case TIME_AS_ISO:
        return strftime(text, TIME_TEXT_SIZE, "%Y-%m-%dT%H:%M:%S", utc);
    case TIME_AS_ISO_BASIC:
        return strftime(text, TIME_TEXT_SIZE, "%Y%m%dT%H%M%SZ", utc);
    case TIME_AS_DIGITS:
        return strftime(text, TIME_TEXT_SIZE, "%Y%m%d%H%M%S", utc);
    }
    return 0;
}

const char *time_text(int64_t unix_ms, enum time_format format, char text[TIME_TEXT_SIZE])
{
    const int rest_ms = (int)(unix_ms % MS_IN_S); /* The remainder is negative before 1970. */
    const time_t unix_s = unix_ms / MS_IN_S - (rest_ms < 0);
    struct tm utc;
    const size_t size = gmtime_r(&unix_s, &utc) != NULL ? put_time(&utc, format, text) : 0;
    assert(size > 0);
    if (format == TIME_AS_ISO) {
        (void)snprintf(text + size, TIME_TEXT_SIZE - size, ".%03dZ", (rest_ms + MS_IN_S) % MS_IN_S);
    }
    return text;
}

const char *time_text_of_s(int64_t unix_s, enum time_format format, char text[TIME_TEXT_SIZE])
{
    if (unix_s < INT64_MIN / MS_IN_S || unix_s > INT64_MAX / MS_IN_S) {
        (void)snprintf(text, TIME_TEXT_SIZE, "?");
        return text;
    }
    return time_text(unix_s * MS_IN_S, format, text);
}
