/* Decides which backup chains are deleted, and when. A chain can be deleted only if it is ours, the
 * log continues its history, and the present chain is newer and was just read back whole. Then it
 * is deleted
 * - when `keep` newer ones of that kind were just read back whole, or
 * - if it may hold erased texts and its owner makes chains: 7 days after the first chain that does
 *   not hold them.
 *
 * All times are trusted times (base/trusted_time.h). A jump of a clock may still begin a chain
 * early. Such a chain displaces only those that are old enough for `keep` chains at the usual pace.
 *
 * A chain that is encrypted for the key of a former CA stays until somebody deletes it.
 *
 * Nodes and off-site backup copies both use this module. Pure. */
#ifndef STORAGE_CHAIN_BACKUP_RETENTION_H
#define STORAGE_CHAIN_BACKUP_RETENTION_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum { BACKUP_AFTER_SCRUB_DAYS = 7 };
#define BACKUP_AFTER_SCRUB_MS (BACKUP_AFTER_SCRUB_DAYS * INT64_C(24) * 60 * 60 * 1000)

enum chain_history { HISTORY_CONTINUED, HISTORY_UNKNOWN, HISTORY_OTHER };

struct own_chain {
    size_t last;  /* The position of its last backup in the owner's list. */
    bool is_ours; /* The chain was made automatically, and no other node is responsible for it. */
    enum chain_history history;
    bool is_damaged;
    bool has_former_key; /* It is encrypted for a replaced CA's key. The caller sets this. */
    bool is_read;        /* The chain was just read from the disk, and found whole. */
    int64_t agreed_ms;   /* The earliest agreed_ms in its backups' headers. 0: none has one. */
    int64_t ahead_ms;    /* How far the clock of the machine that made it was ahead of agreed_ms. */
    uint64_t scrubbed;   /* It has no texts erased up to this log index. 0 if of another epoch. */
};

struct backup_retention {
    uint64_t keep;
    bool makes_chains;
    int64_t every_ms;         /* The usual time from one chain to the next. */
    struct own_chain *chains; /* The newest first. */
    size_t count;
    struct own_chain *present; /* The chain to which the owner has just added a backup. */
    int64_t agreed_ms;         /* The time on which the members agree. */
};

/* Returns the next chain that must be read back before another can be deleted, or NULL. */
struct own_chain *backup_retention_to_read(const struct backup_retention *retention);
/* Returns the reason to delete the chain, for the owner's log lines, or NULL if it is kept. */
const char *backup_retention_goes(
    const struct backup_retention *retention, const struct own_chain *chain);
/* When a chain is first due for deletion for its erased texts. May be past. INT64_MAX: never. */
int64_t backup_retention_next_ms(const struct backup_retention *retention);

#endif
