/* Fills the tables that nobody has asked for, one school after another.
 *
 * The first round after a start brings all up to date, so that no deputy waits after an upgrade.
 * Then tables are renewed: new ones are filled beside them, and take their place when they are
 * complete. That is done at once for those that have outlived an upgrade or a rebuild, and at night
 * for the oldest. A page whose newest write the disk has lost has a valid checksum, so only that
 * ends its wrong answers.
 *
 * By day all this waits while the views are busy, because it would take the processor from writes.
 * At night it goes on slowly, or a node that is never calm would never renew its tables.
 *
 * Threads: one at a time, over read transactions. */
#ifndef JOURNAL_REPORTS_ROUNDS_H
#define JOURNAL_REPORTS_ROUNDS_H

#include "journal/model/source.h"

/* The work takes this share of the time of one thread: the larger one in a calm first round. */
enum { ROUNDS_NIGHT_PERCENT = 10, ROUNDS_FIRST_PERCENT = 50 };

/* Set disk_budget at first, and the rest to zeros. */
struct report_rounds {
    uint64_t disk_budget;
    bool is_first_done;
    uint64_t school; /* The last one that was taken. */
    bool is_filling, has_discarded, is_flushed;
    uint64_t failed_school; /* The last one whose fill has failed. The caller may clear it. */
};

/* Does one piece. False: nothing is to be done now. A school that fails is left to the next night,
 * or to its next report, which tells the reason. */
bool rounds_step(struct report_rounds *rounds, const struct journal_reader *reader, bool is_night);

/* How long to rest after a step that took so long. */
uint64_t rounds_pause_ms(const struct report_rounds *rounds, uint64_t took_ms);

#endif
