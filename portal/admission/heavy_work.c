#include "portal/admission/heavy_work.h"

#include <assert.h>
#include <stdio.h>

static unsigned threads_for(enum heavy_kind kind, unsigned processors)
{
    const unsigned share = kind == HEAVY_HASH ? processors / 2 : processors / 4;
    if (share == 0) {
        return 1;
    }
    return share < HEAVY_THREADS_MAX ? share : HEAVY_THREADS_MAX;
}

void heavy_work_init(struct heavy_work *heavy, uv_loop_t *loop, unsigned processors)
{
    unsigned threads = HEAVY_OTHER_THREADS;
    for (enum heavy_kind kind = 0; kind < HEAVY_KINDS; kind++) {
        struct heavy_share *share = &heavy->shares[kind];
        *share = (struct heavy_share){.loop = loop, .threads = threads_for(kind, processors)};
        TAILQ_INIT(&share->jobs);
        threads += share->threads;
    }
    char text[16];
    (void)snprintf(text, sizeof text, "%u", threads);
    (void)uv_os_setenv("UV_THREADPOOL_SIZE", text);
}

bool heavy_work_has_room(
    const struct heavy_work *heavy, enum heavy_kind kind, struct bytes origin, unsigned most)
{
    unsigned all = 0, of_origin = 0;
    const struct heavy_job *job;
    TAILQ_FOREACH (job, &heavy->shares[kind].jobs, link) {
        all++;
        of_origin += bytes_equal(job->origin, origin);
    }
    return all < most && of_origin < most / 2;
}

bool heavy_work_is_busy(const struct heavy_work *heavy, enum heavy_kind kind)
{
    return heavy->shares[kind].running == heavy->shares[kind].threads;
}

static void run_on_pool(uv_work_t *work)
{
    const struct heavy_job *job = work->data;
    job->run(job->arg);
}

static void begin_next(struct heavy_share *share);

static void on_job_done(uv_work_t *work, int status)
{
    struct heavy_job *job = work->data;
    struct heavy_share *share = job->share;
    assert(status == 0); /* Nobody cancels the work. */

    TAILQ_REMOVE(&share->jobs, job, link);
    share->running--;
    begin_next(share);
    job->done(job->arg);
}

static void begin_next(struct heavy_share *share)
{
    struct heavy_job *job = TAILQ_FIRST(&share->jobs);
    for (unsigned i = 0; i < share->running; i++) {
        job = TAILQ_NEXT(job, link);
    }
    if (job != NULL && share->running < share->threads) {
        share->running++;
        /* This call fails only if the work function is NULL. */
        (void)uv_queue_work(share->loop, &job->work, run_on_pool, on_job_done);
    }
}

void heavy_work_add(struct heavy_work *heavy, enum heavy_kind kind, struct heavy_job *job)
{
    job->share = &heavy->shares[kind];
    job->work.data = job;
    TAILQ_INSERT_TAIL(&job->share->jobs, job, link);
    begin_next(job->share);
}
