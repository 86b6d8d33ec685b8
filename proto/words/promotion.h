/* What the end of a school year means for each grade. GetYearResults and the import use these
 * functions. No verdict depends on them. Pure; any thread. */
#ifndef PROTO_WORDS_PROMOTION_H
#define PROTO_WORDS_PROMOTION_H

#include <zhurnal/v1/school.pb-c.h>

#include <stdbool.h>

#define YEAR_DECISION(name) ZHURNAL__V1__YEAR_DECISION__YEAR_DECISION_##name

/* The last grades of the three stages. */
enum { PROMOTION_PRIMARY = 4, PROMOTION_BASIC = 9, PROMOTION_SECONDARY = 11 };

/* top_grade is the school's highest grade in that year. An evening school has a twelfth grade. */
static inline bool promotion_ends_school(uint32_t grade, uint32_t top_grade)
{
    return grade >= PROMOTION_SECONDARY && grade >= top_grade;
}

static inline bool promotion_has_exams(uint32_t grade, uint32_t top_grade)
{
    return grade == PROMOTION_BASIC || promotion_ends_school(grade, top_grade);
}

/* A pupil who has failed a subject cannot be promoted conditionally into the next stage. */
static inline bool promotion_may_be_conditional(uint32_t grade, uint32_t top_grade)
{
    return grade != PROMOTION_PRIMARY && !promotion_has_exams(grade, top_grade);
}

static inline bool promotion_is_admission(uint32_t decision)
{
    return decision == YEAR_DECISION(ADMITTED) || decision == YEAR_DECISION(NOT_ADMITTED);
}

#endif
