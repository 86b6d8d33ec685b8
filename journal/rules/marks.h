/* What marks of lessons and final marks have in common. */
#ifndef JOURNAL_RULES_MARKS_H
#define JOURNAL_RULES_MARKS_H

#include "journal/rules/lessons.h"

enum marks_use {
    MARKS_OF_LESSON, /* A debt, written «.», is allowed too. */
    MARKS_FINAL,     /* «н/а» (not assessed) and «осв.» (exempt) are allowed too. */
};

/* Refuses the entry and returns false if this subject or this pupil gets no marks, or the mark is
 * not on the subject's scale. */
bool marks_check_value(struct validation *j, const struct fact *subject, uint8_t grade,
    const Zhurnal__V1__Mark *mark, enum marks_use use);

/* Returns the grade of the pupil's class on that day, or 0 if he is in no class. */
uint8_t marks_grade_of(struct validation *j, uint64_t pupil, uint32_t day);

bool marks_period_serves(const struct fact *period, uint8_t grade);
/* Whether a failing final mark in this period is an academic debt (задолженность). */
bool marks_period_has_debts(const struct fact *period);
/* Whether a final mark is 2, «незачёт» (fail) or «н/а» (not assessed). */
bool marks_is_failing(const struct fact *final);

#endif
