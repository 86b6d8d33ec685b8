/* Which entry ids were recorded, so that each entry has its effect once.
 *
 * Table `entries`, key: school u64 ‖ entry id (16); value: index, a number (row.h). No entry is
 * ever removed. All else about an entry is in its row of verdicts.h, which takes less room: those
 * rows are appended, while these are inserted anywhere, and so leave their pages half empty. */
#ifndef JOURNAL_FACTS_ENTRIES_H
#define JOURNAL_FACTS_ENTRIES_H

#include "journal/entry/submission.h"
#include "journal/facts/checked.h"

/* The index of the first entry under this id. 0: the id is free, or txn has failed. */
uint64_t entries_find(struct txn *txn, struct checked_table table, uint64_t school,
    const uint8_t entry_id[ENTRY_ID_SIZE]);

/* Stores the index of an entry. Its id must not be in the table yet. */
void entries_add(struct txn *txn, struct checked_table table, uint64_t school,
    const uint8_t entry_id[ENTRY_ID_SIZE], uint64_t index);

#endif
