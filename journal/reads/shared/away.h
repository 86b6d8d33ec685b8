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

/* Adds the absences and the free teachers to the timetable of the whole school, which has these
 * pages. If `away` is asked for, only the lessons of those who are away stay. False: no memory. */
bool away_answer(struct source *source, const struct away_pages *pages,
    const Zhurnal__V1__GetTimetableRequest *asked, Zhurnal__V1__GetTimetableResponse *reply);

#endif
