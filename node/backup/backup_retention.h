/* Which of a node's own backups go, and when. They go by whole chains. A full backup without
 * increments is a chain too.
 *
 * - The present chain stays, even if a clock was wrong and others seem newer.
 * - Of the others the newest stay, until there are `keep` full backups in all.
 * - Where the node makes chains, one that may hold erased texts goes seven days after the first
 *   full backup that does not.
 *
 * Pure. */
#ifndef NODE_BACKUP_BACKUP_RETENTION_H
#define NODE_BACKUP_BACKUP_RETENTION_H

#include "node/backup/own_backups.h"
#include "node/common/config.h"

enum { BACKUP_AFTER_SCRUB_DAYS = 7 };
#define BACKUP_AFTER_SCRUB_MS (BACKUP_AFTER_SCRUB_DAYS * INT64_C(24) * 60 * 60 * 1000)

struct backup_retention {
    const struct config_backup *config;
    const struct own_backups *own;
    int64_t present_ms; /* The chain_ms of the chain that the node adds to. */
    int64_t now_ms;
};

bool backup_retention_goes(
    const struct backup_retention *retention, const struct own_backup *backup);
bool backup_retention_any_goes(const struct backup_retention *retention);
/* The first time at which a chain goes because of a scrub. It may be past. INT64_MAX: never. */
int64_t backup_retention_next_ms(const struct backup_retention *retention);

#endif
