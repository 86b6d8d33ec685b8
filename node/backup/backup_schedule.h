/* Saves the journal in a directory of this machine, at the times that the configuration sets. A
 * backup gets its name only when it was flushed, read again and verified. Only then are old ones
 * removed.
 *
 * With `full_every` a backup is an increment to the newest one, unless something speaks for a full
 * one: the age of the chain, what backup_follow() refuses, or what node/backup/chain_check.h finds.
 *
 * The work is done on the pool, a block at a time, with a pause after each. So it takes at most
 * half of one thread, and clients do not notice it.
 *
 * Threads: the loop's. */
#ifndef NODE_BACKUP_BACKUP_SCHEDULE_H
#define NODE_BACKUP_BACKUP_SCHEDULE_H

#include "node/backup/chain_check.h"
#include "node/common/config.h"
#include "node/service/backup.h"
#include "storage/backup_file.h"

enum {
    BACKUP_RETRY_MS = 10 * 60 * 1000,
    BACKUP_WATCH_MS = 10 * 1000,
    BACKUP_LEAVES = 1 << 30, /* No backup takes the last GiB of a disk. The journal needs it. */
};

enum backup_stage {
    BACKUP_LOOK,
    BACKUP_BEGIN,
    BACKUP_CHECK,
    BACKUP_WRITE,
    BACKUP_VERIFY,
    BACKUP_WAIT
};

/* Looks between two backups whether their disk is mounted, for whom they are encrypted,
 * whether they follow the last scrub, and whether their chain has all links. Private. */
struct backup_watch {
    struct pool_job job;
    bool running, is_missing;
    uint64_t due_ms;
    /* The thread writes these. */
    struct error err;
    struct timespec changed; /* The directory's time when the backups were last opened. */
    unsigned clear_count;
    struct own_backup newest; /* Zeros: there is none with a head. */
    bool is_broken;           /* No increment can follow the files that are there. */
    int64_t goes_ms;          /* As backup_retention_next_ms() says. */
};

struct backup_schedule {
    uv_timer_t timer; /* To be closed by the owner. */
    /* When the newest verified backup was made, in milliseconds since 1970 UTC. 0: there is none.
     */
    int64_t newest_ms;
    struct error failure; /* Of the last attempt. Its text is empty if that did not fail. */
    unsigned clear_count; /* So many of this node's backups in the directory are not encrypted. */
    /* Private. */
    struct pool_job job;
    struct backup_recipient recipient; /* Of the present backup. */
    struct backup_watch watch;
    const struct service *service;
    const struct config_backup *config;
    enum backup_stage stage, given; /* The next step, and the one that the pool has got last. */
    bool running, stopping, settled;
    uint64_t step_ms;          /* When the present step began, in uv_now(). */
    int64_t began_ms, made_ms; /* The thread writes them: the present backup, and the newest. */
    bool had_no_room;          /* The last attempt failed for that reason. */
    bool removes;              /* Old backups may go when the present one is there. */
    struct own_backups own;
    struct backup_head head;
    struct chain_check chain;
    struct error why_full; /* Its text is empty if there was no chain to add to. */
    struct error put_off;  /* Why the full backup that is due is not made. */
    struct backup_writer writer;
    struct backup_file file;
    struct backup check;
    struct error err;
};

void backup_schedule_init(struct backup_schedule *schedule, uv_loop_t *loop);
/* The configuration must name a directory. service and config are borrowed. */
void backup_schedule_start(struct backup_schedule *schedule, const struct service *service,
    const struct config_backup *config);
/* For each turn of the loop. It makes a backup at once if the disk has come back, or if the newest
 * one is not for the present recipient or is older than the scrub of the log. With chains it also
 * does so if a link is missing, after a restore, and when an older chain must go. */
void backup_schedule_look(struct backup_schedule *schedule, uint64_t now_ms);
/* Gives up a backup that is not complete. */
void backup_schedule_stop(struct backup_schedule *schedule);

#endif
