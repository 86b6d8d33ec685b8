/* The files of homework on a node: FileService, the copies between members, expiry, and the copies
 * beside backups. README.md says how they work together.
 *
 * Threads: the loop. All work with the disk runs on the pool. */
#ifndef NODE_FILES_FILES_H
#define NODE_FILES_FILES_H

#include "node/backup/backup_schedule.h"
#include "node/service/service.h"

struct files;

/* Registers the calls, and sets service->files. Both arguments outlive the files. STATUS_NO_MEMORY,
 * or STATUS_TOO_LARGE for the path of the data directory. */
int files_create(struct service *service, struct rpc_server *server,
    const struct backup_schedule *backups, struct error *err);

/* Sets the identity that records events. Call it before the first turn, and after a renewal. */
void files_set_identity(struct files *files, const struct identity *self);

/* Call it in each turn of the loop. If `stops`, no work begins, and copying is given up. */
void files_turn(struct files *files, bool stops);

/* Call it when the pool is idle, and the peers and the group are gone. NULL is a no-op. */
void files_destroy(struct files *files);

#endif
