/* What marks of lessons and final marks have in common. */
#ifndef JOURNAL_RULES_MARKS_H
#define JOURNAL_RULES_MARKS_H

#include "journal/rules/lessons.h"

enum marks_use {
    MARKS_OF_LESSON, /* «.» for a debt too. */
    MARKS_FINAL,     /* н/а and осв. too. */
};

/* False, with the entry refused: nobody marks this subject or this pupil, or the mark is not on the
 * subject's scale. */
bool marks_check_value(struct validation *j, const struct fact *subject, uint8_t grade,
    const Zhurnal__V1__Mark *mark, enum marks_use use);

/* Of the class that the pupil is in on that day; 0: of none. */
uint8_t marks_grade_of(struct validation *j, uint64_t pupil, uint32_t day);

/* Whether classes of this grade have the period. */
bool marks_period_serves(const struct fact *period, uint8_t grade);
/* A failing final mark in such a period is an academic debt (задолженность). */
bool marks_period_has_debts(const struct fact *period);
/* Whether a final mark is 2, «незачёт» or «н/а». */
bool marks_is_failing(const struct fact *final);

#endif
