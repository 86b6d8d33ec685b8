/* A pupil's results in a subject and a period: the mean, debts, absences, the final mark.
 *
 * Marks count wherever they were given: on the page of a former class or group too, and those that
 * another school's sheet names. Two quarters may have one mean (rules/half_years.h). Threads: the
 * source's. */
#ifndef JOURNAL_MODEL_RESULTS_H
#define JOURNAL_MODEL_RESULTS_H

#include "journal/model/pages.h"

/* PeriodDefined facts. */
struct period_list {
    const struct fact **at;
    size_t n_at;
};

/* Periods of this year and grade that have one of the days. 0: of all years, of all grades. The
 * functions return false where there is no memory. */
bool results_periods(struct source *source, struct day_span days, uint64_t year, uint8_t grade,
    struct period_list *periods);
/* The PeriodDefined in force. NULL: there is none. */
const struct fact *results_find_period(struct source *source, uint64_t id);
/* The day whose pupils count in the period's results: its last one. Exams and overall marks take
 * that of the year if it is earlier, because graduates leave in between. */
uint32_t results_list_day(struct source *source, const struct fact *period);
/* From the first day of the first period to the last day of the last. */
struct day_span results_days(const struct period_list *periods);

struct result_list {
    Zhurnal__V1__SubjectResult **at;
    size_t n_at;
};
/* One result for each subject and period, but for those that are empty. pages: pages_of_marks() of
 * results_days(); subject 0: all of them. */
bool results_add(struct source *source, uint64_t pupil, uint64_t subject,
    const struct page_list *pages, const struct period_list *periods, struct result_list *list);

/* The results of a diary, in all subjects, as the field `results` of GetDiaryResponse. They change
 * with the pupil's own marks alone, and a family that leafs through the weeks of a quarter asks for
 * the same ones each time. So they are kept (journal/facts/cache.h). */
bool results_encoded(struct source *source, uint64_t pupil, const struct period_list *periods,
    struct bytes *encoded);

/* The marks in this subject that are on other pages, or on the sheets of other schools. */
struct brought_list {
    Zhurnal__V1__BroughtMark **at;
    size_t n_at;
};
bool results_brought(struct source *source, uint64_t pupil, const struct fact *opened,
    const struct page_list *pages, const struct period_list *periods, struct brought_list *list);

#endif
