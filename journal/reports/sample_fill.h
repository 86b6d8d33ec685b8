/* Chooses the entries that an auditor's tables get for a sample (sample.h). An entry that was left
 * out is added as soon as a later one needs it.
 *
 *     sample_fill_open()  →  each record: sample_fill_needs(), and if so sample_fill_add()
 *         →  sample_fill_close()
 *
 * Failures are those of the fill. Threads: those of the reader. */
#ifndef JOURNAL_REPORTS_SAMPLE_FILL_H
#define JOURNAL_REPORTS_SAMPLE_FILL_H

#include "journal/reports/fill.h"

struct sample_fill {
    struct fill *fill;
    const struct journal_reader *reader;
    sqlite3_stmt *find_signed, *find_index;
    uint32_t signed_day; /* The last day of the periods that are signed so far. 0: none is. */
};

/* `fill` and `reader` are borrowed. If the fill has no sample, it gets every entry. */
void sample_fill_open(
    struct sample_fill *sampling, struct fill *fill, const struct journal_reader *reader);
void sample_fill_close(struct sample_fill *sampling);

/* Whether the tables need this entry. It does not decode the entry. */
bool sample_fill_needs(const struct sample_fill *sampling, const struct record *record);
/* Calls fill_add() for the earlier entries that this one needs, and then for this one. */
void sample_fill_add(
    struct sample_fill *sampling, const struct record *record, const struct verdict *verdict);

#endif
