/* Makes the answer of GetTotals from the counts of the schools. All is in the source's arena, and
 * each function returns false where that has no room.
 *
 * Threads: those of the source. */
#ifndef JOURNAL_REPORTS_TOTALS_TOTALS_REPLY_H
#define JOURNAL_REPORTS_TOTALS_TOTALS_REPLY_H

#include "journal/reports/totals/school_counts.h"

struct totals_reply {
    struct source *source;
    Zhurnal__V1__GetTotalsResponse *out;
    struct school_counts sum;
    size_t schools[TOTALS_COLUMNS]; /* How many schools are in the sum of each column. */
    int64_t oldest_ms;
};

/* Starts the answer, with the descriptions of its columns and sections. */
bool totals_reply_begin(struct totals_reply *reply, struct source *source);
/* Copies the row, which is complete except for its cells, and adds cells from the counts. */
bool totals_reply_add_row(struct totals_reply *reply, const Zhurnal__V1__TotalsRow *row,
    const struct school_counts *counts);
/* Ends the answer with the row that sums up all schools. */
bool totals_reply_end(struct totals_reply *reply);

#endif
