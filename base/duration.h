/* A length of time for people: "30 d", "5 h", "3 min" or "40 s". Pure; any thread. */
#ifndef BASE_DURATION_H
#define BASE_DURATION_H

#include <stdbool.h>
#include <stdint.h>

enum { DURATION_SIZE = 32 };

/* Rounded, in the largest unit that fits twice: 47 h are not shown as 2 d. The sign is left out. */
const char *duration_text(int64_t ms, char text[DURATION_SIZE]);
/* A number from 1 to 99999 and one of these units, such as "24 h" or "24h". */
bool duration_parse(const char *text, int64_t *ms);

#endif
