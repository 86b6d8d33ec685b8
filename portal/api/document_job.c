#include "portal/api/document_job.h"

#include <assert.h>

static void take_on_pool(uv_work_t *work)
{
    struct document_job *job = work->data;
    job->status = job->calls->take(job->calls->arg, buffer_bytes(&job->reply), &job->err);
    if (job->status == STATUS_OK && job->calls->next.request == NULL) {
        job->status = job->write_file(job->arg, &job->err);
    }
}

static void on_taken(uv_work_t *work, int status)
{
    struct document_job *job = work->data;
    assert(status == 0); /* Nobody cancels the work. */
    buffer_deinit(&job->reply);
    document_job_run(job);
}

static void give_to_pool(struct document_job *job, struct bytes reply)
{
    job->work.data = job;
    if (buffer_append(&job->reply, reply.data, reply.size) != STATUS_OK ||
        uv_queue_work(job->portal->loop, &job->work, take_on_pool, on_taken) != 0) {
        buffer_deinit(&job->reply);
        job->done(job->arg, &(struct nodes_answer){.code = GRPC_RESOURCE_EXHAUSTED});
    }
}

static void on_answer(void *arg, const struct nodes_answer *answer)
{
    struct document_job *job = arg;
    struct document_calls *calls = job->calls;
    if (answer->as_of_ms != 0 && (calls->old_ms == 0 || answer->as_of_ms < calls->old_ms)) {
        job->request->as_of_ms = calls->old_ms = answer->as_of_ms;
    }
    if (answer->code == GRPC_OK && job->write_file != NULL) {
        give_to_pool(job, answer->reply);
    } else if (answer->code == GRPC_OK) {
        job->status = calls->take(calls->arg, answer->reply, &job->err);
        document_job_run(job);
    } else if (calls->take_refusal != NULL && calls->take_refusal(calls->arg, answer->code)) {
        assert(job->write_file == NULL); /* Only take_on_pool() would call it. */
        document_job_run(job);
    } else {
        job->done(job->arg, answer);
    }
}

void document_job_run(struct document_job *job)
{
    const struct document_call *call = &job->calls->next;
    if (job->status != STATUS_OK || call->request == NULL) {
        job->done(job->arg, NULL);
    } else {
        assert(!call->is_stream); /* The portal joins the messages of an answer. */
        nodes_call_encoded(job->portal->cluster, call->request, on_answer, job);
    }
}
