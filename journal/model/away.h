/* Finds the absent teachers and possible substitutes, for the office's GetTimetable.
 *
 * Threads: the source's. */
#ifndef JOURNAL_MODEL_AWAY_H
#define JOURNAL_MODEL_AWAY_H

#include "journal/model/whole_school.h"

/* Adds the absent and the free teachers to the timetable of the whole school. If `away` is asked
 * for, the reply keeps only the lessons of absent teachers. Returns false if there is no memory. */
bool away_answer(const struct whole_school *school, const Zhurnal__V1__GetTimetableRequest *asked,
    Zhurnal__V1__GetTimetableResponse *reply);

/* Adds the substitutions that the office may take back if this teacher returns early. */
bool away_add_substitutions(struct source *source, uint64_t teacher, uint32_t from_day,
    Zhurnal__V1__GetTimetableResponse *reply);

#endif
