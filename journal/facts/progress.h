/* How far the log is applied, and the state at that index. It is one row, in table `state`:
 *
 *     version u8 ‖ index u64 ‖ digest (32) ‖ level u32 ‖ clock epoch u32 ‖ last stamp i64
 *     ‖ epoch u64 ‖ epoch's index u64 */
#ifndef JOURNAL_FACTS_PROGRESS_H
#define JOURNAL_FACTS_PROGRESS_H

#include "base/sha256.h"
#include "journal/facts/checked.h"

struct journal_progress {
    uint64_t index;              /* The last record that was applied. */
    uint8_t digest[SHA256_SIZE]; /* The hash over all records up to `index`. */
    uint32_t level;              /* The feature level that validates the next entry. */
    uint32_t clock_epoch;
    /* When the last entry was recorded. The next entry may have an earlier time only if it is a
     * ClockReset, which opens a new clock epoch. */
    int64_t last_stamp_ms;
    /* The cluster's epoch, which changes at each restore or recovery, and the index of the
     * membership record that began it. */
    uint64_t epoch, epoch_index;
};

/* Returns zeros and feature level 1 if the journal has applied nothing yet. */
struct journal_progress progress_get(struct txn *txn, struct checked_table table);
void progress_put(
    struct txn *txn, struct checked_table table, const struct journal_progress *progress);

#endif
