/* The means of many pupils, one pupil after another, from the code that answers pages and diaries.
 * The memory does not grow with the size of the school. Threads: the source's. */
#ifndef JOURNAL_REPORTS_PUPIL_MEANS_H
#define JOURNAL_REPORTS_PUPIL_MEANS_H

#include "journal/model/results.h"

struct pupil_means {
    const struct source *of_query;
    struct arena arena;
    struct source source;   /* It keeps the sums of the pages that it has read. */
    uint64_t pupil, period; /* The pupil and the period of `results`. 0: none. */
    struct result_list results;
};

/* Do not move `means` afterwards. */
void pupil_means_init(struct pupil_means *means, const struct source *of_query);
/* It is safe to call this on a struct that is still all zeros. */
void pupil_means_deinit(struct pupil_means *means);

/* *mean is in hundredths, and 0 where the pupil has no marks. False: no memory. */
bool pupil_means_find(
    struct pupil_means *means, uint64_t pupil, uint64_t subject, uint64_t period, uint32_t *mean);

#endif
