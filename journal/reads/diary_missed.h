/* The days of a diary on which the pupil was absent. The family's screens and the digest both show
 * this one list. Threads: the source's. */
#ifndef JOURNAL_READS_DIARY_MISSED_H
#define JOURNAL_READS_DIARY_MISSED_H

#include "journal/model/diary_line.h"

/* Fills `missed_days`, and names the teachers of the missed hours if the reply has its hours.
 * lines: one for each of the reply's lessons, in their order, after diary_cache_read_line().
 * False: no memory. */
bool diary_missed_read(struct source *source, uint64_t pupil, const struct diary_lines *lines,
    Zhurnal__V1__GetDiaryResponse *reply);

#endif
