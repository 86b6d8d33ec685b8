/* Lets one node continue alone in a new epoch, after a restore or the loss of most other nodes.
 *
 * Threads: one. */
#ifndef CLI_REPAIR_NEW_EPOCH_H
#define CLI_REPAIR_NEW_EPOCH_H

#include "storage/log.h"

enum { NEW_EPOCH_WHO_SIZE = 64 };

/* The default values of --why. They are stored in the replicated log, so do not reword them. */
#define NEW_EPOCH_WHY_RECOVERED "recovered: a majority was lost for good"
#define NEW_EPOCH_WHY_RESTORED(time, index) \
    "restored from the backup of " time ", up to index " index

struct new_epoch {
    uint64_t node;
    uint64_t epoch; /* The new epoch's number, from new_epoch_number(). */
    /* Up to this index, the log equals what the previous epoch had committed. Readers of a feed
     * keep their data up to it, so it may be too small, but never too large. */
    uint64_t certain_index;
    uint64_t term;       /* It must be greater than all earlier terms. */
    const char *address; /* host:port. NULL: the address in the log. */
    const char *who;     /* NULL: the user who runs the command. */
    const char *why;
};

/* Returns a new epoch number, greater than `before` and than those of epochs that began earlier. */
uint64_t new_epoch_number(uint64_t before, int64_t now_ms);

/* These two return the epoch and the certain_index (see above) stored in a membership record. */
uint64_t new_epoch_number_in(const struct record *membership);
uint64_t new_epoch_certain_in(const struct record *membership);
/* Returns the reason of --why, which points into the payload. It is empty if none was given. */
struct bytes new_epoch_typed_why_in(struct bytes payload);

/* ---- how much of the log is certain. These functions are pure. ---- */

/* Returns new_epoch.certain_index for `recover`, on a node in node_epoch. `committed` is the last
 * index that the node knows as committed, and `membership` the newest membership up to there. */
uint64_t new_epoch_certain_of_log(
    const struct record *membership, uint64_t committed, uint64_t node_epoch);

/* Finds new_epoch.certain_index for a restore. It must see all records of the backup in order, also
 * those after `until`. */
struct new_epoch_restore {
    uint64_t until;   /* The last record to restore. */
    uint64_t epoch;   /* The epoch of the newest membership so far. */
    uint64_t certain; /* The last index that no recovery seen so far puts in doubt. */
};
struct new_epoch_restore new_epoch_restore_until(uint64_t until);
void new_epoch_restore_see(struct new_epoch_restore *restore, const struct record *record);
/* Returns new_epoch.certain_index for a restore. node_epoch is that of the backup's node. */
uint64_t new_epoch_certain_of_backup(const struct new_epoch_restore *restore, uint64_t node_epoch);

/* ---- the new epoch's first record ---- */

/* Prints the new epoch, and the index up to which readers of feeds keep valid data. */
void new_epoch_explain(const struct new_epoch *new_epoch);

/* Appends the membership that names this node alone, and makes the whole log committed. */
int new_epoch_append(const struct log *log, const struct new_epoch *new_epoch, struct error *err);

#endif
