#include "portal/api/archiving.h"

#include "base/hex.h"
#include "documents/archive/year_archive.h"
#include "portal/api/calls.h"
#include "portal/auth/signin.h"
#include "portal/common/nodes_blocking.h"
#include "portal/http/body.h"

#include <jansson.h>

#include <stdlib.h>

enum { YEAR_SIZE = 64, RETRY_S = 30, CALL_MS = 60000 };

/* While the job runs, the pool's thread owns all fields except `percent`. */
struct archiving {
    struct portal *portal;
    struct http_request *request;
    struct year_archive_options options;
    char year[YEAR_SIZE];
    struct heavy_job work;
    struct nodes_blocking caller;
    unsigned place; /* The node that has answered last. */
    atomic_uint percent;
    struct year_archive *archive;
    FILE *zip;
    int status;
    struct error err;
};

/* ---- on the pool ---- */

/* Tries the call at one node after another. A stream that breaks off does no harm, because the
 * archive skips the data that it already has. */
static int ask(struct archiving *job, struct nodes_question question)
{
    enum grpc_code code = GRPC_UNAVAILABLE;
    question.timeout_ms = CALL_MS;
    question.needs_newest = true;
    question.arg = job;
    job->status = STATUS_OK;
    for (unsigned tried = 0; tried < CONTACTS_NODES_MAX; tried++) {
        code = nodes_blocking_ask(&job->caller, job->place, &question);
        if (job->status != STATUS_OK || code == GRPC_OK) {
            return job->status;
        }
        if (!grpc_code_is_of_node(code)) {
            break;
        }
        job->place = (job->place + 1) % CONTACTS_NODES_MAX;
    }
    int status = code == GRPC_PERMISSION_DENIED ? STATUS_DENIED
        : code == GRPC_FAILED_PRECONDITION      ? STATUS_PRECONDITION
        : code == GRPC_NOT_FOUND                ? STATUS_NOT_FOUND
                                                : STATUS_UNAVAILABLE;
    return error_set(&job->err, status, "%s", job->caller.sentence);
}

static bool take_message(void *arg, struct bytes message)
{
    struct archiving *job = arg;
    const struct document_calls *calls = year_archive_calls(job->archive);
    job->status = calls->take(calls->arg, message, &job->err);
    return job->status == STATUS_OK;
}

/* portal/api/document_job.h cannot make these calls: an archive needs the newest data, and the
 * messages of a stream one by one. */
static void make_on_pool(void *arg)
{
    struct archiving *job = arg;
    job->archive = year_archive_create(&job->options);
    if (job->archive == NULL) {
        job->status = error_no_memory(&job->err);
        return;
    }
    const struct document_calls *calls = year_archive_calls(job->archive);
    int status = STATUS_OK;
    while (status == STATUS_OK && calls->next.request != NULL) {
        const struct document_call call = calls->next;
        status = ask(job, (struct nodes_question){.request = call.request, .take = take_message});
        if (status == STATUS_OK && call.is_stream) {
            status = calls->end_stream(calls->arg, &job->err);
        }
        if (status == STATUS_OK) {
            atomic_store(&job->percent, year_archive_progress(job->archive).percent);
        }
    }
    status = status != STATUS_OK ? status : year_archive_finish(job->archive, &job->err);
    job->status =
        status != STATUS_OK ? status : year_archive_zip(job->archive, &job->zip, &job->err);
}

/* ---- on the loop ---- */

static void refuse(const struct archiving *job)
{
    const char *russian = job->status == STATUS_DENIED ? "Архив года собирает директор."
        : job->status == STATUS_NOT_FOUND ? "Такого учебного года в журнале нет."
        : job->status == STATUS_PRECONDITION
        ? "Серверы журнала не выдают отпечатки. Скажите администратору."
        : job->status == STATUS_UNAVAILABLE
        ? "Серверы журнала не ответили. Попробуйте ещё раз."
        : "Архив не прошёл проверку или не поместился на сервере. Скажите администратору.";
    answer_error(job->request,
        &(struct answer_error){.code = (enum grpc_code)status_to_grpc(job->status),
            .message = job->err.text,
            .russian = russian});
}

static void send_zip(const struct archiving *job)
{
    char sums[2 * SHA256_SIZE + 1];
    const struct archive_findings *findings = year_archive_findings(job->archive);
    const struct http_answer answer = {.status = answer_status(GRPC_OK),
        .headers = {{"Content-Type", "application/zip"}, {"Content-Disposition", "attachment"},
            {"Cache-Control", "no-store"}, {"X-Content-Type-Options", "nosniff"},
            {"Archive-Name", year_archive_name(job->archive)},
            {"Archive-Disputed", year_archive_dispute(job->archive)},
            {"Archive-Sums", hex_encode(findings->sums_sha256, SHA256_SIZE, sums)}}};
    http_answer_file(job->request, &answer, fileno(job->zip));
}

static void end(struct archiving *job)
{
    job->portal->shared->archiving = NULL;
    nodes_blocking_close(&job->caller);
    if (job->zip != NULL) {
        (void)fclose(job->zip);
    }
    if (job->archive != NULL) {
        year_archive_free(job->archive);
    }
    free(job);
}

static void on_made(void *arg)
{
    struct archiving *job = arg;
    if (job->status == STATUS_OK) {
        send_zip(job);
    } else {
        refuse(job);
    }
    end(job);
}

static void begin(struct archiving *job)
{
    struct portal *portal = job->portal;
    portal->shared->archiving = job;
    if (nodes_blocking_open(&job->caller, &portal->config, &job->err) != STATUS_OK) {
        answer_error(job->request, &(struct answer_error){.code = GRPC_UNAVAILABLE});
        end(job);
        return;
    }
    job->work = (struct heavy_job){.run = make_on_pool, .done = on_made, .arg = job};
    heavy_work_add(&portal->shared->heavy, HEAVY_ARCHIVE, &job->work);
}

/* An archive takes a thread of the pool for up to a minute, so a portal makes one at a time. */
void archiving_take(struct portal *portal, struct http_request *request)
{
    const struct portal_session *session = signin_session(portal, request);
    if (session == NULL || session->needs_password) {
        answer_error(request, &(struct answer_error){.code = GRPC_UNAUTHENTICATED});
        return;
    }
    struct archiving *job =
        portal->shared->archiving == NULL && calls_admit(portal, request, session, SHARE_OF_PRINT)
        ? calloc(1, sizeof *job)
        : NULL;
    if (job == NULL) {
        answer_error(request,
            &(struct answer_error){.code = GRPC_RESOURCE_EXHAUSTED,
                .message = "the portal is making another archive",
                .russian = "Сейчас собирается другой архив. Повторите через минуту.",
                .retry_after_s = RETRY_S});
        return;
    }
    json_t *body = body_read(request);
    const char *year = body_text(body, "year", YEAR_SIZE - 1);
    (void)snprintf(job->year, sizeof job->year, "%s", year != NULL ? year : "");
    json_decref(body);
    if (job->year[0] == '\0') {
        answer_error(request,
            &(struct answer_error){
                .code = GRPC_INVALID_ARGUMENT, .message = "year is missing: send its id as text"});
        free(job);
        return;
    }
    job->portal = portal;
    job->request = request;
    job->options = (struct year_archive_options){.school = session->school,
        .person = session->person,
        .year = job->year,
        .now_ms = signin_now_ms()};
    begin(job);
}

void archiving_take_progress(struct portal *portal, struct http_request *request)
{
    const struct portal_session *session = signin_session(portal, request);
    const struct archiving *job = portal->shared->archiving;
    if (session == NULL) {
        answer_error(request, &(struct answer_error){.code = GRPC_UNAUTHENTICATED});
    } else if (job == NULL || job->portal != portal || job->options.person != session->person) {
        answer_text(request, "{}");
    } else {
        answer_json(request, json_pack("{s:i}", "percent", (int)atomic_load(&job->percent)));
    }
}

void archiving_cancel(struct portal *portal)
{
    struct archiving *job = portal->shared->archiving;
    if (job != NULL && job->portal == portal) {
        nodes_blocking_stop(&job->caller);
    }
}
