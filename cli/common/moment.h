/* Moments as an operator types them. Like all times of zhurnalctl they are in UTC.
 *
 * Threads: one. */
#ifndef CLI_COMMON_MOMENT_H
#define CLI_COMMON_MOMENT_H

#include <stdbool.h>
#include <stdint.h>

/* Takes 2026-12-17T14:03, also with seconds, with a space instead of the T, and with +03:00 at the
 * end for another time zone. Times as replay prints them are exact. A moment without seconds is the
 * end of its minute, and one without a time the end of its day: what was recorded then lies before
 * it. */
bool moment_parse(const char *text, int64_t *unix_ms);

/* Parses 2026-12-17, 17.12.2026 or 20261217 into the number 20261217. No time zone applies. */
bool moment_parse_day(const char *text, uint32_t *day);

#endif
