/* A pupil's results in a subject and a period: the mean, debts, absences, the final mark.
 *
 * Marks count wherever they were given: on the page of a former class or group too, and those that
 * another school's sheet names. Two quarters may have one mean (rules/half_years.h). Threads: the
 * source's. */
#ifndef JOURNAL_MODEL_RESULTS_H
#define JOURNAL_MODEL_RESULTS_H

#include "journal/model/pages.h"

struct period_list {
    const struct fact **at;
    size_t n_at;
};

/* Finds the periods of this year and grade that include one of the days. A year or grade of 0
 * matches all. The functions return false if there is no memory. */
bool results_periods(struct source *source, struct day_span days, uint64_t year, uint8_t grade,
    struct period_list *periods);
/* Returns the period's PeriodDefined that is in force, or NULL. */
const struct fact *results_find_period(struct source *source, uint64_t id);
/* Returns the day whose pupils count in the period's results: its last day. For exams and overall
 * marks it is the year's last day if that is earlier, because graduates leave in between. */
uint32_t results_list_day(struct source *source, const struct fact *period);
/* Returns the days from the start of the first period to the end of the last one. */
struct day_span results_days(const struct period_list *periods);

struct result_list {
    Zhurnal__V1__SubjectResult **at;
    size_t n_at;
};
/* Adds the pupil's result for each subject and period, except the empty ones. `pages` must be
 * pages_of_marks() for results_days(). Subject 0 means all subjects. */
bool results_add(struct source *source, uint64_t pupil, uint64_t subject,
    const struct page_list *pages, const struct period_list *periods, struct result_list *list);

/* Encodes the pupil's results in all subjects as the field `results` of GetDiaryResponse. They
 * change only with the pupil's own marks, and a family that goes through the weeks of a quarter
 * asks for the same results each time. So they are cached (journal/facts/cache.h). */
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
