/* Saves the journal in a directory of this machine, at the times that the configuration sets. A
 * backup gets its name only when it was flushed, read again and verified. Only then are old ones
 * removed.
 *
 * The work is done on the pool, a block at a time, with a pause after each. So it takes at most
 * half of one thread, and clients do not notice it.
 *
 * Threads: the loop's. */
#ifndef NODE_UPKEEP_BACKUP_SCHEDULE_H
#define NODE_UPKEEP_BACKUP_SCHEDULE_H

#include "node/common/config.h"
#include "node/service/service.h"
#include "storage/backup.h"
#include "storage/backup_file.h"

enum {
    BACKUP_RETRY_MS = 10 * 60 * 1000,
    BACKUP_LEAVES = 1 << 30, /* No backup takes the last GiB of a disk. The journal needs it. */
};

enum backup_stage { BACKUP_LOOK, BACKUP_BEGIN, BACKUP_WRITE, BACKUP_VERIFY, BACKUP_WAIT };

struct backup_schedule {
    uv_timer_t timer; /* To be closed by the owner. */
    /* When the newest verified backup was made, in milliseconds since 1970 UTC. 0: there is none.
     */
    int64_t newest_ms;
    struct error failure; /* Of the last attempt. Its text is empty if that did not fail. */
    /* Private. */
    struct pool_job job;
    const struct service *service;
    const struct config_backup *config;
    enum backup_stage stage;
    bool running, stopping, settled;
    uint64_t step_ms;          /* When the present step began, in uv_now(). */
    int64_t began_ms, made_ms; /* The thread writes them: the present backup, and the newest. */
    struct backup_writer writer;
    struct backup_file file;
    struct backup check;
    struct error err;
};

void backup_schedule_init(struct backup_schedule *schedule, uv_loop_t *loop);
/* Does nothing if the configuration names no directory. service and config are borrowed. */
void backup_schedule_start(struct backup_schedule *schedule, const struct service *service,
    const struct config_backup *config);
/* Gives up a backup that is not complete. */
void backup_schedule_stop(struct backup_schedule *schedule);

#endif
