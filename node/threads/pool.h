/* Reads on libuv's pool. They may wait for the disk, so they do not run on the loop.
 *
 * The reads of one caller use at most a third of the threads; the others wait for their turn. So
 * one caller with many slow reads does not delay the others. The node's own reads never wait, and
 * quick ones wait only for each other.
 *
 * Reports have threads of their own too, and compute with a low priority. That might never end on
 * a busy machine, so a report is patient only for POOL_PATIENCE_MS.
 *
 * A job begins and ends its own read transactions, and reads at most a few MiB. Nothing that jobs
 * read may be closed before `running` is 0.
 *
 * Threads: all on the loop, except pool_job.run and pool_name_thread(). */
#ifndef NODE_THREADS_POOL_H
#define NODE_THREADS_POOL_H

#include <uv.h>

#include <stdbool.h>
#include <sys/queue.h>

enum {
    POOL_SHARE = 2,       /* The most threads that one caller uses. */
    POOL_CALLERS_MAX = 6, /* The most threads that all callers use together. */
    POOL_QUICK_MAX = 2,   /* Further threads for quick jobs, one of each caller at a time. */
    POOL_REPORTS_MAX = 2, /* Further threads for reports. */
    /* The 2 extra threads are for the node's own reads, and for lookups of host names. */
    POOL_THREADS = POOL_CALLERS_MAX + POOL_QUICK_MAX + POOL_REPORTS_MAX + 2,
    POOL_STUCK_MS = 15000,
    POOL_CALL_STUCK_MS = 25000, /* The largest report computes for about ten seconds. */
    POOL_PATIENCE_MS = 5000,
};

/* Its address serves as pool_job.caller for all reports, and for all work on their tables. */
extern const char pool_reports;

struct pool_job;
TAILQ_HEAD(pool_jobs, pool_job);

/* The pool's queues ("lanes"). A job waits only for jobs of its own queue. */
enum { POOL_OWN, POOL_CALLERS, POOL_QUICK, POOL_REPORTS, POOL_LANES };
struct pool_lane {
    size_t active;                     /* Jobs that are on a thread. */
    struct pool_jobs waiting, started; /* Private. The oldest job is the first. */
};

struct pool {
    uv_loop_t *loop;
    size_t running; /* Jobs that are not done, including those that wait. */
    struct pool_lane lanes[POOL_LANES];
};

/* A job belongs to the pool from pool_give() until `done` is called. */
struct pool_job {
    void (*run)(struct pool_job *job);  /* On a thread of the pool. */
    void (*done)(struct pool_job *job); /* On the loop; may free the job. */
    const void *caller; /* Any pointer that identifies the caller; NULL: the node itself. */
    const char *what;   /* What it works on, for a warning. NULL: the data directory. */
    const char *kind;   /* What it does, for the note of a crash (storage/crash_note.h). */
    /* The node can work without this job, so it is disabled after two crashes. Its owner must not
     * submit it while crash_note_refuses(kind, 0). */
    bool is_optional;
    /* The job reads only a few rows, and a write may wait for it. So it overtakes slow jobs. */
    bool is_quick;
    /* Until when a report has a low priority. The pool sets it when the job is first given. */
    uint64_t patient_until_ms;
    struct pool *pool; /* This field and all below it are private. */
    uint64_t started_ms;
    uv_work_t work;
    TAILQ_ENTRY(pool_job) link;
};

/* Call it before anything in the process uses libuv's pool: it sets the number of threads. */
void pool_init(struct pool *pool, uv_loop_t *loop);
void pool_give(struct pool *pool, struct pool_job *job);

/* Call it on a thread to which job->run passes its work, so that a crash there names the job. */
void pool_name_thread(const struct pool_job *job);

struct pool_stuck {
    const char *what; /* The job's `what`. NULL: no job is stuck. */
    uint64_t ms;
};
/* Finds a job that should have returned long ago, usually because a disk hangs. */
struct pool_stuck pool_find_stuck(const struct pool *pool);

#endif
