/* The lists of files of homework that belong to the links of a chain. The list of an increment
 * names only the files that the lists of the earlier links lack.
 *
 * Threads: any. It waits for a disk, so not the loop. */
#ifndef NODE_BACKUP_BACKUP_LISTS_H
#define NODE_BACKUP_BACKUP_LISTS_H

#include "journal/journal.h"
#include "node/backup/own_backups.h"
#include "storage/files/stored_file.h"

/* Zeroed at first. The owner frees the two `at`. */
struct chain_files {
    struct stored_files listed;  /* By all links. */
    struct stored_files deleted; /* By a head, so no copy of them may stay. */
};

/* Reads the lists up to this link. If its own list is missing or damaged, it writes that one. */
int backup_lists_complete(const struct own_backups *own, const struct own_backup *link,
    struct journal *journal, struct chain_files *files, struct error *err);

/* STATUS_CORRUPT: the list of this link or of an earlier one is lost or damaged. */
int backup_lists_check(
    const struct own_backups *own, const struct own_backup *link, struct error *err);

#endif
