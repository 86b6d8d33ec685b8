/* The plan of a page, and which topic comes next. Threads: the source's. */
#ifndef JOURNAL_MODEL_PLAN_H
#define JOURNAL_MODEL_PLAN_H

#include "journal/model/source.h"
#include <zhurnal/v1/journal.pb-c.h>

struct plan {
    const Zhurnal__V1__PlanSet *set; /* NULL: the page has none. */
    size_t at;                       /* The topic that was taught last. */
    uint32_t hours;                  /* That it has had. */
    uint32_t day;                    /* Of the last lesson; 0: there was none. */
};

/* Stands after the last lesson of the page. */
void plan_open(struct plan *plan, struct source *source, const struct fact *opened);
/* The topic of the next lesson that is not recorded; leaves both as they are where the plan has
 * ended. One before the last lesson was skipped, and takes no topic from those to come. */
void plan_next(struct plan *plan, uint32_t day, uint32_t *number, char **topic);

#endif
