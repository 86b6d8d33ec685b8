/* What journal/rules/overall.h calculates, in the messages of answers. Threads: the source's. The
 * functions return false where there is no memory. */
#ifndef JOURNAL_READS_PROPOSALS_H
#define JOURNAL_READS_PROPOSALS_H

#include "journal/model/results.h"
#include "journal/rules/overall.h"

/* Leaves *to as it is if there is no mark. */
bool proposals_put_mark(struct source *source, struct overall_mark mark, Zhurnal__V1__Mark **to);

/* The period of the overall mark. NULL: it is not in the list. */
const struct fact *proposals_period(const struct period_list *periods);
/* Returns the CoursesSet in force, or NULL. */
const Zhurnal__V1__CoursesSet *proposals_courses(
    struct source *source, uint64_t year, uint8_t grade);

/* The SubjectDefined of all subjects that have marks. */
struct subject_list {
    const struct fact **at;
    size_t n_at;
};
bool proposals_subjects(struct source *source, struct subject_list *subjects);

/* Gives the pupil's overall result on this page its proposal, after results_add(). */
bool proposals_add(struct source *source, uint64_t pupil, const struct fact *opened,
    const struct period_list *periods, struct result_list *list);

#endif
