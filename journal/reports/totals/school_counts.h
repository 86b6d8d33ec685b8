/* The counts of one school on one day. A value that is based on fewer than TOTALS_PUPILS_MIN pupils
 * never gets into them, so it cannot get into a sum either.
 *
 * Threads: any one, over read transactions. */
#ifndef JOURNAL_REPORTS_TOTALS_SCHOOL_COUNTS_H
#define JOURNAL_REPORTS_TOTALS_SCHOOL_COUNTS_H

#include "journal/reports/reports.h"
#include "journal/reports/totals/columns.h"

enum {
    TOTALS_PUPILS_MIN = 10,
    TOTALS_JOURNAL_DAYS = 30,
    TOTALS_NOTE_SIZE = 320,
    TOTALS_NOTES = 5,
};

struct totals_count {
    /* The sum of two counts gets the state that comes later in this list. */
    enum { TOTALS_UNKNOWN, TOTALS_HIDDEN, TOTALS_KNOWN } state;
    int64_t number; /* The count. It is 0 unless the state is TOTALS_KNOWN. */
};

/* In a zeroed struct, all counts are unknown. */
struct school_counts {
    struct totals_count at[TOTALS_COLUMNS];
    char notes[TOTALS_NOTES][TOTALS_NOTE_SIZE];
};

void totals_count_add(struct totals_count *sum, struct totals_count count);
/* Returns the position in `notes` of the text of a column of the kind TOTALS_NOTE. */
size_t school_counts_note_at(enum totals_column_id column);

/* Counts the school of reading->source. *is_done false: its tables lack entries yet, call again.
 * query is as for reports_run(). */
int school_counts_make(struct reading *reading, uint32_t day, struct query *query,
    struct school_counts *counts, bool *is_done);

#endif
