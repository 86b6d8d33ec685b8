#include "portal/api/download.h"

#include "base/buffer.h"
#include "documents/export/report_book.h"
#include "documents/export/school_export.h"
#include "portal/api/answer.h"
#include "portal/api/calls.h"
#include "portal/api/signin.h"
#include "proto/codec/guard.h"

#include <assert.h>
#include <stdlib.h>

enum { REQUEST_ARENA_LIMIT = 1 << 20 };

/* The loop and the pool use it in turns. */
struct download {
    struct portal *portal;
    struct http_request *request;
    uv_work_t work;
    struct school_export *export; /* NULL: it is a report. */
    struct buffer reply;          /* Of the last call. */
    FILE *file;                   /* Once it is finished. */
    int status;
    struct error err;
};

static void end(struct download *download)
{
    school_export_free(download->export);
    buffer_deinit(&download->reply);
    free(download);
}

static void fail(struct download *download, const struct answer_error *error)
{
    answer_error(download->request, error);
    end(download);
}

/* ---- on the pool ---- */

static int write_report(struct download *download)
{
    struct report_book book = {0};
    struct arena arena;
    arena_init(&arena, guard_arena_limit(NODES_REPLY_MAX));
    const Zhurnal__V1__RunReportResponse *report =
        (const void *)guard_decode(&zhurnal__v1__run_report_response__descriptor,
            buffer_bytes(&download->reply), &arena, &download->err);
    int status = report != NULL ? report_book_add(&book, report) : download->err.status;
    if (status == STATUS_OK) {
        status = report_book_finish(&book, &download->file, &download->err);
    }
    report_book_deinit(&book);
    arena_reset(&arena);
    return status;
}

static int write_school(struct download *download)
{
    struct school_export *export = download->export;
    int status = school_export_take(export, buffer_bytes(&download->reply), &download->err);
    return status == STATUS_OK && school_export_next(export) == NULL
        ? school_export_finish(export, &download->file, &download->err)
        : status;
}

static void write_reply(uv_work_t *work)
{
    struct download *download = work->data;
    download->status = download->export != NULL ? write_school(download) : write_report(download);
}

/* ---- on the loop ---- */

static void on_answer(void *arg, const struct nodes_answer *answer);

static void ask_next(struct download *download)
{
    const struct school_export_call *call = school_export_next(download->export);
    nodes_call(download->portal->cluster, call->path, call->request, on_answer, download);
}

static void on_written(uv_work_t *work, int status)
{
    struct download *download = work->data;
    assert(status == 0); /* Nobody cancels the work. */
    if (download->status != STATUS_OK) {
        fail(download,
            &(struct answer_error){.code = GRPC_INTERNAL,
                .message = download->err.text,
                .russian = "Файл не удалось записать на сервере. Обратитесь к администратору."});
    } else if (download->file == NULL) {
        ask_next(download);
    } else {
        answer_file(download->request, download->file,
            download->export != NULL ? "application/zip" : SPREADSHEET_MEDIA_TYPE);
        end(download);
    }
}

static void on_answer(void *arg, const struct nodes_answer *answer)
{
    struct download *download = arg;
    if (answer->code != GRPC_OK) {
        answer_refusal(download->request, answer);
        end(download);
        return;
    }
    if (answer->as_of_ms != 0) {
        download->request->as_of_ms = answer->as_of_ms;
        if (download->export != NULL) {
            school_export_note_old(download->export, answer->as_of_ms);
        }
    }
    buffer_clear(&download->reply);
    download->work.data = download;
    if (buffer_append(&download->reply, answer->reply.data, answer->reply.size) != STATUS_OK ||
        uv_queue_work(download->portal->loop, &download->work, write_reply, on_written) != 0) {
        fail(download, &(struct answer_error){.code = GRPC_RESOURCE_EXHAUSTED});
    }
}

/* NULL: the request is answered. */
static struct download *begin(
    struct portal *portal, struct http_request *request, const struct portal_session *session)
{
    struct download *download = NULL;
    enum grpc_code code = GRPC_RESOURCE_EXHAUSTED;
    if (session == NULL || session->needs_password) {
        code = GRPC_UNAUTHENTICATED;
    } else if (calls_admit(portal, request, session, SHARE_OF_PRINT)) {
        download = calloc(1, sizeof *download);
    }
    if (download == NULL) {
        answer_error(request, &(struct answer_error){.code = code});
        return NULL;
    }
    *download = (struct download){.portal = portal, .request = request};
    return download;
}

void download_take_school(struct portal *portal, struct http_request *request)
{
    const struct portal_session *session = signin_session(portal, request);
    struct download *download = begin(portal, request, session);
    if (download == NULL) {
        return;
    }
    download->export =
        school_export_create(&(struct school_export_options){.school = session->school,
            .person = session->person,
            .role = ZHURNAL__V1__ROLE__ROLE_HEAD,
            .now_ms = signin_now_ms()});
    if (download->export == NULL) {
        fail(download, &(struct answer_error){.code = GRPC_RESOURCE_EXHAUSTED});
    } else {
        ask_next(download);
    }
}

void download_take_report(struct portal *portal, struct http_request *request)
{
    const struct portal_session *session = signin_session(portal, request);
    struct download *download = begin(portal, request, session);
    struct calls_method method;
    struct arena arena;
    ProtobufCMessage *message;
    struct error err;
    if (download == NULL) {
        return;
    }
    bool is_found = calls_find("ReportService/RunReport", &method);
    assert(is_found);
    arena_init(&arena, REQUEST_ARENA_LIMIT);
    if (calls_translate(&method, request->body, session, &arena, &message, &err) == STATUS_OK) {
        nodes_call(portal->cluster, method.path, message, on_answer, download);
    } else {
        fail(download,
            &(struct answer_error){
                .code = (enum grpc_code)status_to_grpc(err.status), .message = err.text});
    }
    arena_reset(&arena);
}
