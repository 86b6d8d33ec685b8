/* Who is away, and who can take the lessons: GetTimetable for the office's morning.
 *
 * Threads: the source's. */
#ifndef JOURNAL_READS_SHARED_AWAY_H
#define JOURNAL_READS_SHARED_AWAY_H

#include "journal/reads/shared/reading.h"

struct away_pages {
    Zhurnal__V1__PageSummary **at;
    size_t n_at; /* As SOURCE_ADD() wants it. */
};

/* Makes the answer out of the timetable of the whole school, with all its pages: only the lessons
 * of those who are away stay. Absences that ended before from_day are left out. False: no memory.
 */
bool away_answer(struct source *source, const struct away_pages *pages, uint32_t from_day,
    Zhurnal__V1__GetTimetableResponse *reply);

#endif
