/* Puts the overall marks that journal/rules/overall.h proposes into the messages of answers.
 * Threads: the source's. The functions return false if there is no memory. */
#ifndef JOURNAL_READS_PROPOSALS_H
#define JOURNAL_READS_PROPOSALS_H

#include "journal/model/results.h"
#include "journal/rules/overall.h"

/* Leaves *to as it is if there is no mark. */
bool proposals_put_mark(struct source *source, struct overall_mark mark, Zhurnal__V1__Mark **to);

/* Returns the period of the overall mark, or NULL if it is not in the list. */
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

/* Adds the proposed mark to the pupil's overall result on this page. Call results_add() first. */
bool proposals_add(struct source *source, uint64_t pupil, const struct fact *opened,
    const struct period_list *periods, struct result_list *list);

#endif
