/* The conflicts of the school's timetable: GetTimetable with `conflicts`. They are computed from
 * the lessons as they will be, so it does not matter which form or program has caused them.
 *
 * Threads: the source's. */
#ifndef JOURNAL_READS_CONFLICTS_H
#define JOURNAL_READS_CONFLICTS_H

#include "journal/model/whole_school.h"

/* Call whole_school_put_classes() first. False: no memory. */
bool conflicts_answer(struct reading *reading, const struct whole_school *school,
    Zhurnal__V1__GetTimetableResponse *reply);

#endif
