/* Fills the tables of reports in the background, one school after another.
 *
 * The first round after a start brings all up to date, so that no deputy waits after an upgrade.
 * Then tables are renewed: new ones are filled beside them, and replace them when they are
 * complete. That is done at once for those that have outlived an upgrade or a rebuild, and at night
 * for the oldest. A page whose newest write the disk has lost has a valid checksum, so only renewal
 * ends its wrong answers.
 *
 * By day all this waits while the views are unflushed, so that it takes no CPU time from writes. At
 * night it continues slowly, or a node that is always busy would never renew its tables.
 *
 * Threads: one at a time, over read transactions. */
#ifndef JOURNAL_REPORTS_ROUNDS_H
#define JOURNAL_REPORTS_ROUNDS_H

#include "journal/model/source.h"

/* Percent of a thread's time for filling. FIRST: the first pass after a start, on flushed views. */
enum { ROUNDS_NIGHT_PERCENT = 10, ROUNDS_FIRST_PERCENT = 50 };

/* Before the first use, set disk_budget, and zero the other fields. */
struct report_rounds {
    uint64_t disk_budget;
    bool is_first_done;
    uint64_t school; /* The school that was started last. */
    bool is_filling, has_discarded, is_flushed;
    uint64_t failed_school; /* The last school whose fill has failed. The caller may clear it. */
};

/* Fills one piece of a school's tables. False: there is nothing to do now. After a failure the
 * school is tried again the next night, or at its next report, which shows the reason. */
bool rounds_step(struct report_rounds *rounds, const struct journal_reader *reader, bool is_night);

/* Returns how long to pause after a step that took took_ms. */
uint64_t rounds_pause_ms(const struct report_rounds *rounds, uint64_t took_ms);

#endif
