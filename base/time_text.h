/* A moment as text, in UTC. Pure; any thread. */
#ifndef BASE_TIME_TEXT_H
#define BASE_TIME_TEXT_H

#include <stdint.h>

enum { TIME_TEXT_SIZE = 32 };

enum time_format {
    TIME_AS_DAY,        /* 2026-12-17 */
    TIME_AS_MINUTE,     /* 2026-12-17 14:03 */
    TIME_AS_MINUTE_UTC, /* 2026-12-17 14:03 UTC */
    TIME_AS_SECOND_UTC, /* 2026-12-17 14:03:11 UTC */
    TIME_AS_RUSSIAN,    /* 17.12.2026 14:03:11 UTC */
    TIME_AS_ISO,        /* 2026-12-17T14:03:11.250Z */
    TIME_AS_ISO_BASIC,  /* 20261217T140311Z */
    TIME_AS_DIGITS,     /* 20261217140311 */
};

/* Formats the time. Any value of unix_ms is accepted. Returns text. */
const char *time_text(int64_t unix_ms, enum time_format format, char text[TIME_TEXT_SIZE]);
/* Like time_text(), for seconds. The text is "?" if they overflow as milliseconds. */
const char *time_text_of_s(int64_t unix_s, enum time_format format, char text[TIME_TEXT_SIZE]);

#endif
