/* The day from which a school has another name or time zone. A distant day is a mistyped year: it
 * would rename all old printouts, or never come. Pure; any thread. */
#ifndef JOURNAL_RULES_CHANGE_DAY_H
#define JOURNAL_RULES_CHANGE_DAY_H

#include <stdbool.h>
#include <stdint.h>

enum { CHANGE_DAY_YEARS_MAX = 5 };

static inline bool change_day_is_near(uint32_t day, uint32_t today)
{
    enum { ONE_YEAR = 10000 }; /* One year in a day that is written as 20270901. */
    return (day > today ? day - today : today - day) <= CHANGE_DAY_YEARS_MAX * ONE_YEAR;
}

#endif
