/* The maximum length of a school year, for the validator and the import. Pure; any thread. */
#ifndef PROTO_WORDS_SCHOOL_YEAR_H
#define PROTO_WORDS_SCHOOL_YEAR_H

#include "base/civil_day.h"

/* The count includes the first and the last day. Verdicts depend on it, so it never changes. */
enum { SCHOOL_YEAR_DAYS_MAX = 500 };

/* Whether a year with these days is short enough. Returns false if one of them is not a date. */
static inline bool school_year_fits(uint32_t first_day, uint32_t last_day)
{
    return civil_day_exists(first_day) && civil_day_exists(last_day) &&
        civil_day_number(last_day) - civil_day_number(first_day) < SCHOOL_YEAR_DAYS_MAX;
}

#endif
