/* How long a school year may be. The rule and the import ask here. Pure; any thread. */
#ifndef PROTO_WORDS_SCHOOL_YEAR_H
#define PROTO_WORDS_SCHOOL_YEAR_H

#include "base/civil_day.h"

/* Including the first and the last day. Verdicts depend on this number, so it never changes. */
enum { SCHOOL_YEAR_DAYS_MAX = 500 };

/* A day that does not exist has no distance from another one, so it never fits. */
static inline bool school_year_fits(uint32_t first_day, uint32_t last_day)
{
    return civil_day_exists(first_day) && civil_day_exists(last_day) &&
        civil_day_number(last_day) - civil_day_number(first_day) < SCHOOL_YEAR_DAYS_MAX;
}

#endif
