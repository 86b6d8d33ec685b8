/* Moments as an operator types and reads them. Like all times of zhurnalctl they are in UTC.
 *
 * Threads: one. */
#ifndef CLI_COMMON_MOMENT_H
#define CLI_COMMON_MOMENT_H

#include <stdbool.h>
#include <stdint.h>

enum { MOMENT_SIZE = 32 };

/* "2026-12-17 14:03:11 UTC". Returns text. */
const char *moment_text(int64_t unix_ms, char text[MOMENT_SIZE]);

/* Takes 2026-12-17T14:03, also with seconds, with a space instead of the T, and with +03:00 at the
 * end for another time zone. Times as replay prints them are exact. A moment without seconds is the
 * end of its minute, and one without a time the end of its day: what was recorded then lies before
 * it. */
bool moment_parse(const char *text, int64_t *unix_ms);

#endif
