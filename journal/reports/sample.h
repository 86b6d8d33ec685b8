/* An auditor's own tables of reports, filled for a sample. Lessons with their marks are most of a
 * school's entries, and filling them all costs several times as much as judging the log. So of
 * these only one or two months are filled. All other events are, the final marks among them.
 *
 * A row that table_rows.h reads for these months is the same as in tables that are filled whole.
 * For that, an entry that was left out is added as soon as a later one refers to it.
 *
 * Threads: those of the reader. */
#ifndef JOURNAL_REPORTS_SAMPLE_H
#define JOURNAL_REPORTS_SAMPLE_H

#include "journal/reads/shared/source.h"

enum { SAMPLE_MONTHS = 2 };

struct sample {
    uint32_t months[SAMPLE_MONTHS]; /* 202611. They may be the same. */
};

/* The month of one entry of the school's last 365 days, and of one entry before them. The seed
 * chooses the entries. The school must have some. */
struct sample sample_choose(const struct journal_reader *reader, uint64_t school, uint64_t seed);

/* True for every day if sample is NULL. */
bool sample_has_day(const struct sample *sample, uint32_t day);

/* The kind of event that this table belongs to, if only months of it are filled. Otherwise NULL. */
const char *sample_kind_of_table(const char *table);

/* ---- for refresh.c ---- */

struct fill;

/* Whether the tables need this entry. It does not decode the entry. */
bool sample_needs(const struct sample *sample, const struct record *record);
/* Call it before fill_add() of the record. */
void sample_add_referred(
    struct fill *fill, const struct journal_reader *reader, const struct record *record);

#endif
