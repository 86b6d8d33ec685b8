/* Whether a written work is checked, for the teacher's gaps and for the report of gaps.
 *
 * It is checked when its teacher says so, by WrittenWorkChecked. Without that event it is checked
 * once each pupil who was at the lesson has a mark. A debt counts as a mark here: it is the
 * teacher's way to say that the work is missing.
 *
 * No verdict depends on this. Threads: the source's. */
#ifndef JOURNAL_MODEL_WORK_CHECKING_H
#define JOURNAL_MODEL_WORK_CHECKING_H

#include "journal/model/source.h"

struct work_checking {
    uint32_t waiting_pupils; /* The pupils who still wait for a mark. 0: the work is checked. */
    uint32_t finished_day;   /* 0: the work is not checked, or there is no such lesson. */
};

/* Finds out whether and when the work was checked. Returns false if there is no memory. */
bool work_checking_find(
    struct source *source, uint64_t lesson, uint64_t work, struct work_checking *checking);

/* The day that WrittenWorkChecked names among the facts of a lesson. 0: there is no such event. */
uint32_t work_checking_stated_day(
    const struct source *source, struct fact_list facts, uint64_t work);

#endif
