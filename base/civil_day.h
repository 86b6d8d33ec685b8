/* A date of the Gregorian calendar as a number: 20261123. Any thread. */
#ifndef BASE_CIVIL_DAY_H
#define BASE_CIVIL_DAY_H

#include <stdbool.h>
#include <stdint.h>

/* Returns false for numbers that are not a date, such as 0 and 20261332. */
bool civil_day_exists(uint32_t day);

/* Convert a day to the days since 1 January 1970, and back. The day must exist; the number must be
 * in the years 1 to 9999. Algorithm: https://howardhinnant.github.io/date_algorithms.html */
int64_t civil_day_number(uint32_t day);
uint32_t civil_day_of_number(int64_t number);

/* Returns the day that is `days` later, or earlier if `days` is negative. `day` must exist. */
uint32_t civil_day_add(uint32_t day, int64_t days);

/* Returns the day of the week: 1 is Monday, 7 is Sunday. The day must exist. */
unsigned civil_day_weekday(uint32_t day);

/* Formats a day as "2026-11-23", and returns text. The day need not exist. */
enum { CIVIL_DAY_TEXT_SIZE = 16 };
const char *civil_day_text(uint32_t day, char text[CIVIL_DAY_TEXT_SIZE]);

#endif
