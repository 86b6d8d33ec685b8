/* Changes of lessons that have lost their cause: the teacher is back, or the lesson is gone.
 *
 * Threads: the source's. */
#ifndef JOURNAL_READS_STALE_CHANGES_H
#define JOURNAL_READS_STALE_CHANGES_H

#include "journal/model/whole_school.h"

struct stale_changes {
    size_t max; /* The search ends when it has found this many. */
    Zhurnal__V1__Conflict **at;
    size_t n_at;
};

/* Adds the conflicts TEACHER_IS_BACK and LESSON_IS_GONE. False: no memory. */
bool stale_changes_find(const struct whole_school *school, struct stale_changes *found);

#endif
