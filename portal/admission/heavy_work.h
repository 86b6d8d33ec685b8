/* Work that keeps a processor busy for long, and so runs on libuv's pool.
 *
 * Each kind has a share of the processors, and its jobs wait in the order of their arrival. More
 * jobs at once would end no sooner, and would take the processors from all screens. The pool has a
 * thread for each share, so one kind never waits for another.
 *
 * Memory: the caller owns the jobs. Threads: the loop's, except heavy_job.run. */
#ifndef PORTAL_ADMISSION_HEAVY_WORK_H
#define PORTAL_ADMISSION_HEAVY_WORK_H

#include "base/bytes.h"

#include <uv.h>

#include <stdbool.h>
#include <sys/queue.h>

enum heavy_kind {
    HEAVY_HASH,
    HEAVY_IMPORT,
    HEAVY_EXPORT,
    HEAVY_ARCHIVE,
    HEAVY_PRINTOUT,
    HEAVY_KINDS
};

enum {
    HEAVY_THREADS_MAX = 4, /* The limit for each kind on any machine: a job takes much memory. */
    /* Threads of the pool for work that mostly waits: sending codes and alerts, witness checks, and
     * lookups of host names. */
    HEAVY_OTHER_THREADS = 6,
};

struct heavy_job {
    void (*run)(void *arg);  /* Runs on a thread of the pool. */
    void (*done)(void *arg); /* Runs on the loop. It may free the job, or add it again. */
    void *arg;
    struct bytes origin; /* Where the request comes from, for heavy_work_has_room(). Borrowed. */
    /* Private. */
    struct heavy_share *share;
    uv_work_t work;
    TAILQ_ENTRY(heavy_job) link;
};

struct heavy_share {
    uv_loop_t *loop;
    unsigned threads, running;
    TAILQ_HEAD(, heavy_job) jobs; /* The running jobs, and then the waiting ones. */
};

struct heavy_work {
    struct heavy_share shares[HEAVY_KINDS];
};

/* Hashes get half of the processors, and each other kind a quarter, but at least one. Call it
 * before the process starts a thread: it sets the size of libuv's pool. */
void heavy_work_init(struct heavy_work *heavy, uv_loop_t *loop, unsigned processors);

/* Whether the kind has fewer than `most` jobs, and this origin has fewer than half of `most`. So
 * one origin cannot fill the queue, but can use all of the kind's threads if it is alone. */
bool heavy_work_has_room(
    const struct heavy_work *heavy, enum heavy_kind kind, struct bytes origin, unsigned most);

bool heavy_work_is_busy(const struct heavy_work *heavy, enum heavy_kind kind);

/* Queues the job. A job is never cancelled. */
void heavy_work_add(struct heavy_work *heavy, enum heavy_kind kind, struct heavy_job *job);

#endif
