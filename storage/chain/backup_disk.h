/* Detects that the disk of the backups is not mounted. Its mount point is then an ordinary
 * directory, and backups would silently fill the disk below it.
 *
 * A disk is expected where /etc/fstab names one above the directory, and where the node has once
 * seen one. It notes that in the file `backup-disk` of its data directory.
 *
 * Threads: one at a time. It may wait for a disk, so not the loop. */
#ifndef STORAGE_CHAIN_BACKUP_DISK_H
#define STORAGE_CHAIN_BACKUP_DISK_H

#include "base/status.h"

struct backup_disk {
    const char *directory; /* The directory of the backups. It need not exist. */
    const char *data;      /* The node's data directory. */
    const char *fstab;
};

/* Returns STATUS_UNAVAILABLE with a sentence if an expected disk is not mounted. */
int backup_disk_check(const struct backup_disk *disk, struct error *err);

#endif
