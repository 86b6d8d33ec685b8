#include "node/threads/pool.h"

#include <assert.h>
#include <stdbool.h>
#include <stdio.h>

static void on_run(uv_work_t *work)
{
    struct pool_job *job = work->data;
    job->run(job);
}

static struct pool_jobs *waiting_of(struct pool *pool, bool is_quick)
{
    return is_quick ? &pool->waiting_quick : &pool->waiting;
}

static size_t *active_of(struct pool *pool, bool is_quick)
{
    return is_quick ? &pool->active_quick : &pool->active;
}

static void start_waiting(struct pool *pool, bool is_quick);

static void on_done(uv_work_t *work, int rc)
{
    struct pool_job *job = work->data;
    struct pool *pool = job->pool;
    assert(rc == 0); /* No job is ever cancelled. */
    (void)rc;
    pool->running--;
    if (job->caller != NULL) {
        TAILQ_REMOVE(&pool->started, job, link);
        --*active_of(pool, job->is_quick);
        start_waiting(pool, job->is_quick);
    } else {
        TAILQ_REMOVE(&pool->own, job, link);
    }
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

static bool has_its_share(const struct pool *pool, const struct pool_job *wanted)
{
    unsigned count = 0;
    const struct pool_job *job;
    TAILQ_FOREACH (job, &pool->started, link) {
        count += job->caller == wanted->caller && job->is_quick == wanted->is_quick;
    }
    return count >= (wanted->is_quick ? 1 : POOL_SHARE);
}

static void start_waiting(struct pool *pool, bool is_quick)
{
    struct pool_jobs *waiting = waiting_of(pool, is_quick);
    size_t *active = active_of(pool, is_quick);
    struct pool_job *next;
    for (struct pool_job *job = TAILQ_FIRST(waiting);
         job != NULL && *active < (is_quick ? POOL_QUICK_MAX : POOL_CALLERS_MAX); job = next) {
        next = TAILQ_NEXT(job, link);
        if (!has_its_share(pool, job)) {
            TAILQ_REMOVE(waiting, job, link);
            TAILQ_INSERT_TAIL(&pool->started, job, link);
            ++*active;
            start(job);
        }
    }
}

void pool_init(struct pool *pool, uv_loop_t *loop)
{
    char threads[8];
    *pool = (struct pool){.loop = loop};
    TAILQ_INIT(&pool->waiting);
    TAILQ_INIT(&pool->waiting_quick);
    TAILQ_INIT(&pool->started);
    TAILQ_INIT(&pool->own);
    (void)snprintf(threads, sizeof threads, "%d", POOL_THREADS);
    (void)uv_os_setenv("UV_THREADPOOL_SIZE", threads);
}

void pool_give(struct pool *pool, struct pool_job *job)
{
    job->pool = pool;
    pool->running++;
    if (job->caller == NULL) {
        TAILQ_INSERT_TAIL(&pool->own, job, link);
        start(job);
    } else {
        struct pool_jobs *waiting = waiting_of(pool, job->is_quick);
        TAILQ_INSERT_TAIL(waiting, job, link);
        start_waiting(pool, job->is_quick);
    }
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
    const struct pool_stuck own = oldest_of(&pool->own, POOL_STUCK_MS);
    const struct pool_stuck call = oldest_of(&pool->started, POOL_CALL_STUCK_MS);
    return own.ms >= call.ms ? own : call;
}
