/* The plan of a page, and which topic comes next. Threads: the source's. */
#ifndef JOURNAL_MODEL_PLAN_H
#define JOURNAL_MODEL_PLAN_H

#include "journal/model/source.h"
#include <zhurnal/v1/journal.pb-c.h>

struct plan {
    const Zhurnal__V1__PlanSet *set; /* NULL: the page has no plan. */
    size_t at;                       /* The position of the topic that was taught last. */
    uint32_t hours;                  /* The lessons spent on that topic. */
    uint32_t day;                    /* The day of the last lesson, or 0 if there was none. */
};

/* Positions the plan after the last lesson of the page. */
void plan_open(struct plan *plan, struct source *source, const struct fact *opened);
/* Sets the topic of the next unrecorded lesson, or changes nothing if the plan has ended. A day
 * before the last recorded lesson is a skipped lesson, and uses up no topic. */
void plan_next(struct plan *plan, uint32_t day, uint32_t *number, char **topic);

#endif
