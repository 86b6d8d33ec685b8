/* Where the log has signed settings. One row for each accepted entry with an OrderRecorded, in
 * table `state`:
 *
 *     0xF0 ‖ index u64  →  the same index u64
 *
 * No rule reads these rows. They let a node find its settings without reading the whole log. */
#ifndef JOURNAL_FACTS_SETTING_ENTRIES_H
#define JOURNAL_FACTS_SETTING_ENTRIES_H

#include "journal/facts/checked.h"

void setting_entries_add(struct txn *txn, struct checked_table table, uint64_t index);

/* Returns the first entry with settings after `after`. 0: there is none, or txn has failed. */
uint64_t setting_entries_next(struct txn *txn, struct checked_table table, uint64_t after);

#endif
