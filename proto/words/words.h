/* Days, marks, periods and names as Russian schools write them. Texts go to buffers of the caller.
 * Pure; any thread. */
#ifndef PAPER_WORDS_H
#define PAPER_WORDS_H

#include <zhurnal/v1/entry.pb-c.h>

#include <stddef.h>
#include <stdint.h>

enum { WORDS_SIZE = 64, WORDS_NAME_SIZE = 256 };

extern const char *const words_months[];   /* "январь" is 1. */
extern const char *const words_weekdays[]; /* "Понедельник" is 1. */

/* "17.12" and "17.12.2026". */
const char *words_day(uint32_t day, char out[WORDS_SIZE]);
const char *words_date(uint32_t day, char out[WORDS_SIZE]);
/* "17.12.2026 10:43" */
const char *words_moment(int64_t ms, int32_t offset_minutes, char out[WORDS_SIZE]);
/* "II четверть" */
const char *words_period(const Zhurnal__V1__PeriodDefined *period, char out[WORDS_SIZE]);
/* "5", "зач", "н/а"; "•" for a debt. "": there is none. */
const char *words_mark(const Zhurnal__V1__Mark *mark, char out[WORDS_SIZE]);
/* Hundredths: 367 is "3,67". */
const char *words_mean(uint32_t mean, char out[WORDS_SIZE]);
/* "Магомадов И. А." */
const char *words_initials(const char *name, char out[WORDS_NAME_SIZE]);
/* "Магомадов Ислам": the first `count` words. */
const char *words_first(const char *name, unsigned count, char out[WORDS_NAME_SIZE]);
/* Where the buffer was too small: without the beginning of a character at its end. */
const char *words_cut(char out[WORDS_NAME_SIZE]);

#endif
