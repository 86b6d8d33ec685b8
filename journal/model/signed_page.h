/* Decides what the signature of a page covers, and whether that has changed since.
 *
 * A signature for a period covers who was on the page and on which of the period's days, what was
 * recorded at its lessons, and the results of the pupils who stayed to the end. On a pupil's own
 * page it also covers the days of his individual plans. Names, teachers and the plan of topics are
 * not covered: a printout shows them as they were signed (documents/printout/signed_state.c). A
 * text is compared by the event that has it, so an erasure changes nothing.
 *
 * The page is read twice and compared. So no event has to say what it changes, and logs of every
 * feature level are covered. Threads: the source's. */
#ifndef JOURNAL_MODEL_SIGNED_PAGE_H
#define JOURNAL_MODEL_SIGNED_PAGE_H

#include "journal/model/source.h"

/* Finds whether the page's contents in the source differ from those at that index. opened and
 * period are the source's PageOpened and PeriodDefined. It takes no memory from the source's arena,
 * so one answer can check all pages of a school. False: no memory. */
bool signed_page_differs(const struct source *source, const struct fact *opened,
    const struct fact *period, uint64_t index, bool *differs);

/* Whether the page is listed, signed and printed for this period. From feature level 12 on, a
 * pupil's own page is left out of a quarter, trimester or half-year in which he has no individual
 * plan and the page has nothing recorded. For the whole year no page is left out, because
 * YearClosed demands that all are signed. */
bool signed_page_is_in_period(
    struct source *source, const struct fact *opened, const struct fact *period);

#endif
