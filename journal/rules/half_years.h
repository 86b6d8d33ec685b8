/* Subjects that are marked by half-years in a grade that has quarters (HalfYearMarksSet). Rules,
 * reads and reports all ask here. The browser has the same in portal/web/lib/mean.js.
 *
 * `period` is a PeriodDefined, and `opened` a PageOpened. Threads: those of the facts' transaction.
 */
#ifndef JOURNAL_RULES_HALF_YEARS_H
#define JOURNAL_RULES_HALF_YEARS_H

#include "journal/facts/facts.h"

bool half_years_has(struct facts *facts, uint64_t year, uint8_t grade, uint64_t subject);

/* Whether the subject gets no final mark in this period: it is quarter I or III. */
bool half_years_skips(
    struct facts *facts, const struct fact *period, uint8_t grade, uint64_t subject);
/* The first period whose marks count in this one's mean: quarter I for II, and III for IV. In any
 * other case it is the period itself. */
const struct fact *half_years_first_part(
    struct facts *facts, const struct fact *period, uint8_t grade, uint64_t subject);

/* Whether the page is of a class of that grade, or has ever had a pupil of such a class. */
bool half_years_is_page_of(struct facts *facts, const struct fact *opened, uint8_t grade);
/* The first day whose marks count in the period for a pupil of the page. A signature of the period
 * protects the lessons from this day on. */
uint32_t half_years_first_day_on(struct facts *facts, const struct fact *period, uint64_t page);

#endif
