/* Lets one node go on alone, in a new epoch: after a restore, or when most of the others are lost.
 *
 * Threads: one. */
#ifndef CLI_REPAIR_NEW_EPOCH_H
#define CLI_REPAIR_NEW_EPOCH_H

#include "storage/log.h"

enum { NEW_EPOCH_WHO_SIZE = 64 };

/* The reasons that are recorded without --why. They are stored in logs, so do not reword them. */
#define NEW_EPOCH_WHY_RECOVERED "recovered: a majority was lost for good"
#define NEW_EPOCH_WHY_RESTORED(time, index) \
    "restored from the backup of " time ", up to index " index

struct new_epoch {
    uint64_t node;
    uint64_t epoch; /* Of new_epoch_number(). */
    /* Up to this index, the log equals what the previous epoch had committed. Readers of a feed
     * keep their data up to it, so it may be too small, but never too large. */
    uint64_t certain_index;
    uint64_t term;       /* Greater than all before. */
    const char *address; /* host:port. NULL: the one that the log has. */
    const char *who;     /* NULL: the user who runs this. */
    const char *why;
};

/* A new epoch: greater than the one before, and greater than those that began earlier. */
uint64_t new_epoch_number(uint64_t before, int64_t now_ms);

/* These two return the epoch and the certain index of a membership record. */
uint64_t new_epoch_number_in(const struct record *membership);
uint64_t new_epoch_certain_in(const struct record *membership);
/* The reason that was given by --why, as a part of the payload. Empty: there was none. */
struct bytes new_epoch_typed_why_in(struct bytes payload);

/* ---- how much of the log is certain. These functions are pure. ---- */

/* For `recover`, on a node that is in node_epoch. `committed` is its commit marker, and membership
 * the newest one up to there. */
uint64_t new_epoch_certain_of_log(
    const struct record *membership, uint64_t committed, uint64_t node_epoch);

/* For `restore`, which passes in every record of the backup in order, also those that it omits. */
struct new_epoch_restore {
    uint64_t until;   /* The last record to restore. */
    uint64_t epoch;   /* Of the newest membership so far. */
    uint64_t certain; /* So far. */
};
struct new_epoch_restore new_epoch_restore_until(uint64_t until);
void new_epoch_restore_see(struct new_epoch_restore *restore, const struct record *record);
/* node_epoch is that of the node which has made the backup. */
uint64_t new_epoch_certain_of_backup(const struct new_epoch_restore *restore, uint64_t node_epoch);

/* ---- the new epoch's first record ---- */

/* Tells the operator what readers of feeds will be told. */
void new_epoch_explain(const struct new_epoch *new_epoch);

/* Appends the membership that names this node alone, and makes the whole log committed. */
int new_epoch_append(const struct log *log, const struct new_epoch *new_epoch, struct error *err);

#endif
