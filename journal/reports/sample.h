/* An auditor's own tables of reports, filled for a sample. Lessons with their marks are most of a
 * school's entries, and filling them all costs several times as much as validating the log. So of
 * these only one or two months are filled. All other events are, the final marks among them.
 *
 * So is all that the register of corrections reads, in every month: see sql/sample_needed.sql. The
 * register is the same as from tables that are filled whole. So is each row that table_rows.h reads
 * for the sample.
 *
 * Threads: those of the reader. */
#ifndef JOURNAL_REPORTS_SAMPLE_H
#define JOURNAL_REPORTS_SAMPLE_H

#include "journal/model/source.h"

enum { SAMPLE_MONTHS = 2 };

struct sample {
    uint32_t months[SAMPLE_MONTHS]; /* Months such as 202611. Both may be the same. */
};

/* Chooses two months: that of an entry of the school's last 365 days, and that of an earlier entry.
 * The seed chooses the entries. The school must have entries. */
struct sample sample_choose(const struct journal_reader *reader, uint64_t school, uint64_t seed);

/* The day on which the entry was recorded, in UTC, as civil_day_number() counts. */
int64_t sample_day_number(const struct record *record);
/* True for every day if sample is NULL. */
bool sample_has_day(const struct sample *sample, uint32_t day);

/* Whether events of this kind are filled only for the months of the sample. */
bool sample_has_kind(uint32_t kind);
/* Returns the name of the table's event kind if only the sample's months have it, or else NULL. */
const char *sample_kind_of_table(const char *table);

#endif
