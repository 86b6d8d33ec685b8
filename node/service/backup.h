/* What BackupService and the node's own backups share. */
#ifndef NODE_SERVICE_BACKUP_H
#define NODE_SERVICE_BACKUP_H

#include "node/journal/reads/shared/source.h"
#include "node/service/service.h"
#include "storage/backup.h"

/* Begins a backup of the journal as the reader sees it. It is encrypted if the configuration names
 * a recipient. Any thread. */
int backup_describe(
    const struct service *service, const struct journal_reader *reader, struct backup_head *head);

#endif
