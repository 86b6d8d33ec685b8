/* The part of GetRoster that an import of old marks needs: what is already recorded where such
 * marks would go. The events are made from the facts, without texts, because there may be very
 * many. Threads: the reading's. */
#ifndef JOURNAL_READS_ROSTER_MARKS_H
#define JOURNAL_READS_ROSTER_MARKS_H

#include "journal/model/reading.h"

/* Adds the events of one row of facts to the answer, and what they count against its size limit to
 * *size. kept_from is the school's first day in this journal. False: no memory. */
bool roster_marks_add(struct reading *reading, uint32_t kept_from, const struct fact_row *row,
    struct fact_list list, Zhurnal__V1__GetRosterResponse *out, size_t *size);
/* Like roster_marks_add(), for one fact that refers to this row's page or class. The event in the
 * answer has only that reference. */
bool roster_marks_add_reference(struct reading *reading, const struct fact_row *row,
    const struct fact *fact, Zhurnal__V1__GetRosterResponse *out, size_t *size);

#endif
