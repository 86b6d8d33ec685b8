/* The hours of a diary: a pupil's timetable, joined with the lines of the diary. The screens, the
 * printout and the calendar all show this one list. Threads: the source's. */
#ifndef JOURNAL_READS_DIARY_HOURS_H
#define JOURNAL_READS_DIARY_HOURS_H

#include "journal/model/diary_line.h"

enum { DIARY_HOURS_DAYS_MAX = 366 };

/* Fills `hours`, `days` and `next_school_day`. `lines` has one line for each of the reply's
 * lessons, in their order. The first day must be a valid date, and so must the last one unless the
 * reply has a next_day. False: no memory. */
bool diary_hours_read(struct source *source, uint64_t pupil, struct day_span days,
    const struct diary_lines *lines, Zhurnal__V1__GetDiaryResponse *reply);

#endif
