/* Starts the rounds of backup_round.h. At the configured times a round saves a backup. Between
 * them, rounds check whether the disk is mounted and what has changed on it.
 *
 * The work is done on the pool, a step at a time, with a pause after each. So it takes at most half
 * of one thread, and clients do not notice it.
 *
 * Threads: the loop's. */
#ifndef NODE_BACKUP_BACKUP_SCHEDULE_H
#define NODE_BACKUP_BACKUP_SCHEDULE_H

#include "node/backup/backup_round.h"

enum { BACKUP_RETRY_MS = 10 * 60 * 1000, BACKUP_WATCH_MS = 10 * 1000 };

struct backup_schedule {
    uv_timer_t timer; /* To be closed by the owner. */
    /* When the last verified backup was made, in milliseconds since 1970 UTC. 0: there is none. */
    int64_t newest_ms;
    struct error failure; /* Why the last attempt failed. Its text is empty after a success. */
    unsigned clear_count; /* How many of this node's backups in the directory are not encrypted. */
    struct backup_findings findings;
    bool waits_for_log; /* Set by the owner until it knows how far the log has no erased texts. */
    /* Private. */
    struct pool_job job;
    const struct service *service;
    bool running, stopping;
    bool is_out_of_reach; /* The last check of the directory has failed. */
    /* In uv_now(): when the step began, since when a backup could begin (0: it cannot), and the
     * earliest times of the next check and of the next backup. */
    uint64_t step_ms, ready_ms, poll_ms, save_ms;
    /* The pool's thread writes the fields below. */
    struct backup_round round;
    struct error err;
};

void backup_schedule_init(struct backup_schedule *schedule, uv_loop_t *loop);
/* The configuration must name a directory. service and config are borrowed. */
void backup_schedule_start(struct backup_schedule *schedule, const struct service *service,
    const struct config_backup *config);
/* Gives up a backup that is not complete. */
void backup_schedule_stop(struct backup_schedule *schedule);

#endif
