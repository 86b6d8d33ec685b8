/* Limits the recorded times that a ClockReset has declared wrong. Code that waits for a recorded
 * time uses this module, so that it does not wait for a time that wrong clocks showed.
 *
 * Table `facts`, key: school 0 u64 ‖ ROW_RESETS u8 ‖ index u64; value: the entry's time i64. The
 * rows use no arena, so they count against no limit of the validator.
 *
 * Threads: those of the facts' transaction. Failures are the transaction's. */
#ifndef JOURNAL_FACTS_CLOCK_RESETS_H
#define JOURNAL_FACTS_CLOCK_RESETS_H

#include "journal/facts/facts.h"

void clock_resets_add(struct txn *txn, struct checked_table table, uint64_t index, int64_t at_ms);

/* Returns `ms`, a time of the entry at `index`, but at most the time of any later ClockReset. */
int64_t clock_resets_cap(struct facts *facts, uint64_t index, int64_t ms);
/* Returns clock_resets_cap() of the time at which the fact was recorded. */
int64_t clock_resets_time_of(struct facts *facts, const struct fact *fact);
/* Moves a day of the fact back by as many whole days as a ClockReset has moved its time back. */
uint32_t clock_resets_day_of(struct facts *facts, const struct fact *fact, uint32_t day);

#endif
