/* Moments as an operator types them. Like all times of zhurnalctl they are in UTC.
 *
 * Threads: one. */
#ifndef CLI_COMMON_MOMENT_H
#define CLI_COMMON_MOMENT_H

#include <stdbool.h>
#include <stdint.h>

/* Parses 2026-12-17T14:03, also with seconds, with a space instead of the T, and with +03:00 at the
 * end for another time zone. A time in the form that `replay` prints is exact. A time without
 * seconds means the end of its minute, and a date alone means the end of its day, so that all
 * entries of that minute or day are before it. */
bool moment_parse(const char *text, int64_t *unix_ms);

/* Parses 2026-12-17, 17.12.2026 or 20261217 into the number 20261217. No time zone applies. */
bool moment_parse_day(const char *text, uint32_t *day);

#endif
