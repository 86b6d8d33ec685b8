/* The works that teachers have announced. From level 12 on, each is a WorkPlanned. At older levels
 * the portal recorded homework whose text is the name of a work. Only this module knows that.
 *
 * Results live in the source's arena. Threads: the source's. */
#ifndef JOURNAL_MODEL_PLANNED_WORKS_H
#define JOURNAL_MODEL_PLANNED_WORKS_H

#include "journal/model/bells.h"
#include "journal/model/pages.h"

/* Returns the kind of work that this HomeworkSet announces, or 0 for ordinary homework. */
Zhurnal__V1__WorkKind planned_works_announced_by(
    struct source *source, const struct fact *homework);
/* Whether the list has homework in force that is for all pupils, and is no announcement. */
bool planned_works_has_task(struct source *source, struct fact_list list);

/* Returns the work in the form of homework, as levels below 12 had it. NULL: no memory. */
Zhurnal__V1__PageHomework *planned_works_as_homework(
    struct source *source, const Zhurnal__V1__PlannedWork *work);

/* A list of planned works, with the options for filling it. Initialize it with zeros. */
struct planned_works {
    Zhurnal__V1__PlannedWork **at; /* Sorted by day and slot. */
    size_t n_at;
    bool skips_homework; /* Set it to omit the works that were announced as homework. */
    uint64_t pupil;      /* If not 0, the days off of this pupil's class apply too. */
    struct bells bells;  /* Private: the calendar, read when the first work is found. */
};

/* These add the works of the days: of one page, or of all pages while the pupil is on them.
 * False: no memory. */
bool planned_works_add(struct source *source, const struct fact *opened, struct day_span days,
    struct planned_works *works);
bool planned_works_of_pupil(
    struct source *source, uint64_t pupil, struct day_span days, struct planned_works *works);

#endif
