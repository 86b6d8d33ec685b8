/* Each backup of a chain has a list of its homework files. The list of an incremental backup names
 * only the files that are not in the lists of the earlier backups.
 *
 * Threads: any. It waits for a disk, so not the loop. */
#ifndef NODE_BACKUP_BACKUP_LISTS_H
#define NODE_BACKUP_BACKUP_LISTS_H

#include "journal/journal.h"
#include "node/backup/own_backups.h"
#include "storage/files/stored_file.h"

/* The homework files of a backup chain. Zero it first; the owner frees both `at` arrays. */
struct chain_files {
    struct stored_files listed;  /* Listed by any backup of the chain. */
    struct stored_files deleted; /* Deleted by a school's head: no copy may remain. */
};

/* Reads the chain's lists up to `link`. Writes the list of `link` if it is missing or damaged. */
int backup_lists_complete(const struct own_backups *own, const struct own_backup *link,
    struct journal *journal, struct chain_files *files, struct error *err);

/* STATUS_CORRUPT: the list of this backup or of an earlier one is lost or damaged. */
int backup_lists_check(
    const struct own_backups *own, const struct own_backup *link, struct error *err);

#endif
