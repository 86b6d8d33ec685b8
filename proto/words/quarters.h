/* Which quarters make a half-year: I with II, and III with IV. The rules and the printouts use
 * these functions. kind is a zhurnal.v1.PeriodKind. Pure; any thread. */
#ifndef PROTO_WORDS_QUARTERS_H
#define PROTO_WORDS_QUARTERS_H

#include <zhurnal/v1/school.pb-c.h>

#include <stdbool.h>

enum { QUARTERS_HALF_YEAR_SUBJECTS_MAX = 60 }; /* The limit for one HalfYearMarksSet. */

static inline bool quarters_begins_half(uint32_t kind, uint32_t number)
{
    return kind == ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_QUARTER && (number == 1 || number == 3);
}

static inline bool quarters_ends_half(uint32_t kind, uint32_t number)
{
    return quarters_begins_half(kind, number - 1);
}

#endif
