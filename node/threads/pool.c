#include "node/threads/pool.h"

#include "base/steady_clock.h"
#include "storage/bad_page.h"
#include "storage/crash_note.h"

#include <assert.h>
#include <stdbool.h>
#include <stdio.h>

const char pool_reports = 0;

static const struct {
    size_t threads, share; /* The most threads of the lane, and of one caller in it. */
    uint64_t stuck_ms;
} LIMITS[POOL_LANES] = {
    [POOL_OWN] = {SIZE_MAX, SIZE_MAX, POOL_STUCK_MS},
    [POOL_CALLERS] = {POOL_CALLERS_MAX, POOL_SHARE, POOL_CALL_STUCK_MS},
    [POOL_QUICK] = {POOL_QUICK_MAX, 1, POOL_CALL_STUCK_MS},
    [POOL_REPORTS] = {POOL_REPORTS_MAX, POOL_REPORTS_MAX, POOL_PATIENCE_MS + POOL_CALL_STUCK_MS},
};

void pool_name_thread(const struct pool_job *job)
{
    bad_page_use_stack();
    crash_note_name(job->kind);
}

static void on_run(uv_work_t *work)
{
    struct pool_job *job = work->data;
    struct crash_work optional;
    pool_name_thread(job);
    if (job->is_optional) {
        (void)crash_note_begin(&optional, job->kind, 0, NULL); /* The owner checked the crashes. */
        job->run(job);
        crash_note_end(&optional);
    } else {
        job->run(job);
    }
    crash_note_name(NULL);
}

static unsigned lane_of(const struct pool_job *job)
{
    if (job->caller == NULL) {
        return POOL_OWN;
    }
    return job->caller == &pool_reports ? POOL_REPORTS : job->is_quick ? POOL_QUICK : POOL_CALLERS;
}

static void start_waiting(struct pool *pool, unsigned number);

static void on_done(uv_work_t *work, int rc)
{
    struct pool_job *job = work->data;
    struct pool *pool = job->pool;
    struct pool_lane *lane = &pool->lanes[lane_of(job)];
    assert(rc == 0); /* No job is ever cancelled. */
    (void)rc;
    pool->running--;
    lane->active--;
    TAILQ_REMOVE(&lane->started, job, link);
    start_waiting(pool, lane_of(job));
    job->done(job);
}

static void start(struct pool_job *job)
{
    job->work.data = job;
    job->started_ms = uv_now(job->pool->loop);
    int rc = uv_queue_work(job->pool->loop, &job->work, on_run, on_done);
    assert(rc == 0); /* It fails only without a function to run. */
    (void)rc;
}

static size_t count_started(const struct pool_lane *lane, const void *caller)
{
    size_t count = 0;
    const struct pool_job *job;
    TAILQ_FOREACH (job, &lane->started, link) {
        count += job->caller == caller;
    }
    return count;
}

static void start_waiting(struct pool *pool, unsigned number)
{
    struct pool_lane *lane = &pool->lanes[number];
    struct pool_job *next;
    for (struct pool_job *job = TAILQ_FIRST(&lane->waiting);
         job != NULL && lane->active < LIMITS[number].threads; job = next) {
        next = TAILQ_NEXT(job, link);
        if (count_started(lane, job->caller) < LIMITS[number].share) {
            TAILQ_REMOVE(&lane->waiting, job, link);
            TAILQ_INSERT_TAIL(&lane->started, job, link);
            lane->active++;
            start(job);
        }
    }
}

void pool_init(struct pool *pool, uv_loop_t *loop)
{
    char threads[8];
    *pool = (struct pool){.loop = loop};
    for (unsigned i = 0; i < POOL_LANES; i++) {
        TAILQ_INIT(&pool->lanes[i].waiting);
        TAILQ_INIT(&pool->lanes[i].started);
    }
    (void)snprintf(threads, sizeof threads, "%d", POOL_THREADS);
    (void)uv_os_setenv("UV_THREADPOOL_SIZE", threads);
}

void pool_give(struct pool *pool, struct pool_job *job)
{
    const unsigned number = lane_of(job);
    job->pool = pool;
    pool->running++;
    if (number == POOL_REPORTS && job->patient_until_ms == 0) {
        job->patient_until_ms = steady_clock_ms() + POOL_PATIENCE_MS;
    }
    TAILQ_INSERT_TAIL(&pool->lanes[number].waiting, job, link);
    start_waiting(pool, number);
}

static struct pool_stuck oldest_of(const struct pool_jobs *jobs, uint64_t limit_ms)
{
    const struct pool_job *job = TAILQ_FIRST(jobs);
    const uint64_t ms = job != NULL ? uv_now(job->pool->loop) - job->started_ms : 0;
    if (job == NULL || ms < limit_ms) {
        return (struct pool_stuck){0};
    }
    return (struct pool_stuck){
        .what = job->what != NULL ? job->what : "the data directory", .ms = ms};
}

struct pool_stuck pool_find_stuck(const struct pool *pool)
{
    struct pool_stuck longest = {0};
    for (unsigned i = 0; i < POOL_LANES; i++) {
        const struct pool_stuck stuck = oldest_of(&pool->lanes[i].started, LIMITS[i].stuck_ms);
        if (stuck.ms > longest.ms) {
            longest = stuck;
        }
    }
    return longest;
}
