/* A length of time for people: "30 d", "5 h", "3 min" or "40 s". Pure; any thread. */
#ifndef BASE_DURATION_H
#define BASE_DURATION_H

#include <stdbool.h>
#include <stdint.h>

enum { DURATION_SIZE = 32 };

/* Formats a duration without its sign, rounded, in the largest unit that fits twice. So 47 hours
 * are "47 h", not "2 d". */
const char *duration_text(int64_t ms, char text[DURATION_SIZE]);
/* Parses a number from 1 to 99999 and a unit (d, h, min or s), such as "24 h" or "24h". */
bool duration_parse(const char *text, int64_t *ms);

#endif
