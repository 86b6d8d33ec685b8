#include "portal/api/document_job.h"

#include <assert.h>

static void take_on_pool(void *arg)
{
    struct document_job *job = arg;
    job->status = job->calls->take(job->calls->arg, buffer_bytes(&job->reply), &job->err);
    buffer_deinit(&job->reply);
}

static void write_on_pool(void *arg)
{
    struct document_job *job = arg;
    job->status = job->write_file(job->arg, &job->err);
    job->write_file = NULL;
}

static void on_step_done(void *arg)
{
    document_job_run(arg);
}

static void give_to_pool(struct document_job *job, void (*step)(void *arg))
{
    job->step = (struct heavy_job){.run = step, .done = on_step_done, .arg = job};
    heavy_work_add(&job->portal->shared->heavy, job->kind, &job->step);
}

static void on_answer(void *arg, const struct nodes_answer *answer)
{
    struct document_job *job = arg;
    struct document_calls *calls = job->calls;
    if (answer->as_of_ms != 0 && (calls->old_ms == 0 || answer->as_of_ms < calls->old_ms)) {
        job->request->as_of_ms = calls->old_ms = answer->as_of_ms;
    }
    if (answer->code != GRPC_OK) {
        if (calls->take_refusal != NULL && calls->take_refusal(calls->arg, answer->code)) {
            document_job_run(job);
        } else {
            job->done(job->arg, answer);
        }
    } else if (buffer_append(&job->reply, answer->reply.data, answer->reply.size) == STATUS_OK) {
        give_to_pool(job, take_on_pool);
    } else {
        job->done(job->arg, &(struct nodes_answer){.code = GRPC_RESOURCE_EXHAUSTED});
    }
}

/* A job whose client has left is dropped only while other jobs wait, because a client may close its
 * sending half of the connection and still read. */
static bool is_needless(const struct document_job *job)
{
    return !job->records && heavy_work_is_busy(&job->portal->shared->heavy, job->kind) &&
        http_has_left(job->request);
}

void document_job_run(struct document_job *job)
{
    const struct document_call *call = &job->calls->next;
    if (job->status == STATUS_OK && call->request != NULL && is_needless(job)) {
        job->done(job->arg, &(struct nodes_answer){.code = GRPC_CANCELLED});
    } else if (job->status == STATUS_OK && call->request != NULL) {
        assert(!call->is_stream); /* Unsupported: the portal joins a stream's messages into one. */
        nodes_call_encoded(job->portal->cluster, call->request, on_answer, job);
    } else if (job->status == STATUS_OK && job->write_file != NULL) {
        give_to_pool(job, write_on_pool);
    } else {
        job->done(job->arg, NULL);
    }
}
