/* Keeps service->erasure up to date: how far the erasure records have been carried out in this
 * node's log, its homework files, its backups and its other copies.
 *
 * The disks are searched only if the journal has an erasure record. Until the first search has
 * ended, the node reports nothing as erased.
 *
 * Threads: the loop's. The search runs on the pool. */
#ifndef NODE_ERASURE_ERASURE_PROGRESS_H
#define NODE_ERASURE_ERASURE_PROGRESS_H

#include "journal/erasure/coverage.h"
#include "node/erasure/kept_copies.h"
#include "node/service/service.h"

enum {
    ERASURE_PROGRESS_EVERY_MS = 10000,
    /* The pause while entries come or an erasure is unfinished, as somebody may be waiting. */
    ERASURE_PROGRESS_SOON_MS = 1000,
};

struct erasure_progress_found {
    struct kept_copies copies;
    uint64_t act_index;
    struct coverage_erasure open; /* The oldest erasure that this node has not finished. */
};

/* All fields but the first are private. The struct must exist until no job of the pool runs. */
struct erasure_progress {
    struct service *service;
    Zhurnal__V1__ErasureStatus status;
    struct backup_findings findings; /* The service's backup_findings, copied for the pool. */
    struct pool_job job;
    bool running, has_searched;
    uint64_t searched_ms, searched_applied;
    struct erasure_progress_found shown;
    Zhurnal__V1__KeptCopy listed[KEPT_COPIES_LISTED], *list[KEPT_COPIES_LISTED];
    /* The pool's thread owns these while the job runs. */
    struct erasure_progress_found found;
    uint64_t own_index;            /* The lesser scrubbed index of the log and the files. */
    struct kept_copies in_backups; /* Cached while the next two fields are unchanged. */
    uint32_t fingerprint;
    uint64_t backups_erasure;
};

/* Sets service->erasure. */
void erasure_progress_init(struct erasure_progress *progress, struct service *service);
/* Call it in each turn of the loop while the node runs. waits_for_log is true while the scrubbed
 * index of the log is not known yet. */
void erasure_progress_turn(struct erasure_progress *progress, bool waits_for_log, uint64_t now_ms);

/* Returns when the schedule deletes a backup that has `newer` newer ones, in milliseconds since
 * 1970 UTC. newest_ms is the time of the newest backup. Pure. */
int64_t erasure_progress_backup_goes_ms(
    const struct config_backup *config, int64_t newest_ms, unsigned newer);
/* Returns the latest time at which a backup chain with erased texts is deleted. clean_ms is the
 * time of the first backup without those texts, or 0. */
int64_t erasure_progress_chain_goes_ms(int64_t clean_ms, int64_t now_ms);

#endif
