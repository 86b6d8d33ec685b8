/* The epochs that the log has been in before its present one. One row for each restore or recovery,
 * in table `state`:
 *
 *     'e' ‖ index of the new epoch's first record u64  →  the epoch before u64 ‖ certain index u64
 */
#ifndef JOURNAL_FACTS_EPOCHS_H
#define JOURNAL_FACTS_EPOCHS_H

#include "base/arena.h"
#include "journal/facts/checked.h"

/* Notes that the record at `index` begins a new epoch, and that up to the index `certain` the log
 * is the same as the epoch `ended` had committed. */
void epochs_end(
    struct txn *txn, struct checked_table table, uint64_t ended, uint64_t index, uint64_t certain);

/* Returns up to which index this log equals what a reader saw in an earlier epoch. That is the
 * lowest certain index of all recoveries since, or 0 if the log was never in that epoch. */
uint64_t epochs_certain(struct txn *txn, struct checked_table table, uint64_t epoch);

struct epochs_recovery {
    uint64_t epoch;   /* The epoch that the recovery began. */
    uint64_t certain; /* Up to this index the log was kept for certain. */
    uint64_t index;   /* The index of the first record of that epoch. */
};

/* All restores and recoveries, the oldest first. present is the epoch of the last record that was
 * applied. The list is in the arena; NULL: the arena is full. */
struct epochs_recovery *epochs_list(struct txn *txn, struct checked_table table, uint64_t present,
    struct arena *arena, size_t *count);

#endif
