/* Sorts the backups of the directory into chains, and finds out whether the log continues the
 * history of each. A full backup without increments is a chain too.
 *
 * The log continues a backup if the digest in its head, extended by the later records of the log,
 * gives the digest of the journal. That needs no key, and trusts no name, date or epoch.
 *
 * Threads: one at a time. It waits for disks, so not the loop. */
#ifndef NODE_BACKUP_OWN_CHAINS_H
#define NODE_BACKUP_OWN_CHAINS_H

#include "node/backup/own_backups.h"
#include "node/service/backup.h"
#include "storage/chain/backup_retention.h"

/* The other members, which manage their own backups. Unused elements are 0. */
struct other_members {
    uint64_t nodes[DRIVER_MEMBERS_MAX];
};

/* Zeroed at first. A backup that was added by hand is never the `last` of an automatic chain. */
struct own_chains {
    struct own_chain *at; /* Automatic chains come first, and the newest of them first. */
    size_t count;
    size_t *of_link; /* For each backup of the list: the position of its chain in `at`. */
    bool is_early;   /* A backup has records that the node has not applied yet. */
    const struct own_backup
        *changed; /* The log has changed since this backup was saved. NULL: none. */
    /* Private. */
    const struct own_backups *own;
    size_t next;                      /* The backup that is being compared. */
    const struct backup_head *proven; /* Of the oldest backup that the log is known to continue. */
    const struct own_backup *newer;   /* The backup whose head is `proven`. */
    struct backup_digest digest;
};

/* `present` describes the journal as it is. If it is NULL, the log cannot be compared now, and all
 * histories stay unknown. `present` and `own` are borrowed. False: out of memory. */
bool own_chains_begin(struct own_chains *chains, const struct own_backups *own,
    const struct other_members *others, const struct backup_head *present);
/* Does some milliseconds of the work. The histories are valid only after it has returned false. */
bool own_chains_compare(struct own_chains *chains, const struct journal_reader *reader);
void own_chains_free(struct own_chains *chains);

#endif
