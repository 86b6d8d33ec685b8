/* Which chains of backups go, and when. A chain can go only if it is ours, the log continues its
 * history, and the present chain is newer and was just read back whole. Then it goes
 *
 * - when `keep` newer ones of that kind were just read back whole, or
 * - if it may hold erased texts and the node makes chains: seven days after the first chain that
 *   does not.
 *
 * Pure. */
#ifndef NODE_BACKUP_BACKUP_RETENTION_H
#define NODE_BACKUP_BACKUP_RETENTION_H

#include "node/backup/own_chains.h"
#include "node/common/config.h"

enum { BACKUP_AFTER_SCRUB_DAYS = 7 };
#define BACKUP_AFTER_SCRUB_MS (BACKUP_AFTER_SCRUB_DAYS * INT64_C(24) * 60 * 60 * 1000)

struct backup_retention {
    const struct config_backup *config;
    const struct own_chains *chains;
    struct own_chain *present; /* The one that the node has just added to. */
    int64_t agreed_ms;         /* The time on which the members agree. */
};

/* The next chain that must be read back before another one can go. NULL: there is none. */
struct own_chain *backup_retention_to_read(const struct backup_retention *retention);
/* Why the chain goes, for the node's log. NULL: it stays. */
const char *backup_retention_goes(
    const struct backup_retention *retention, const struct own_chain *chain);
/* The first time at which a chain goes because of a scrub. It may be past. INT64_MAX: never. */
int64_t backup_retention_next_ms(const struct backup_retention *retention);

#endif
