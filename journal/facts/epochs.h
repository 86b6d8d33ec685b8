/* The epochs that the log has been in before its present one. One row for each restore or recovery,
 * in table `state`:
 *
 *     'e' ‖ index of the new epoch's first record u64  →  the epoch before u64 ‖ certain index u64
 */
#ifndef JOURNAL_FACTS_EPOCHS_H
#define JOURNAL_FACTS_EPOCHS_H

#include "base/arena.h"
#include "journal/facts/checked.h"

/* The record at `index` begins another epoch. It says that the log is what the epoch `ended` had
 * committed, up to the index `certain`. */
void epochs_end(
    struct txn *txn, struct checked_table table, uint64_t ended, uint64_t index, uint64_t certain);

/* Up to which index this log is what a reader has seen in an earlier epoch: the least that any
 * recovery since then has kept for certain. 0 if the log has not been in that epoch. */
uint64_t epochs_certain(struct txn *txn, struct checked_table table, uint64_t epoch);

struct epochs_recovery {
    uint64_t epoch;   /* The one that began. */
    uint64_t certain; /* An index of the log. */
    uint64_t index;   /* Of the first record of that epoch. */
};

/* All restores and recoveries, the oldest first. present is the epoch of the last record that was
 * applied. The list is in the arena; NULL: the arena is full. */
struct epochs_recovery *epochs_list(struct txn *txn, struct checked_table table, uint64_t present,
    struct arena *arena, size_t *count);

#endif
