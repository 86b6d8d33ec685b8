#include "portal/api/download.h"

#include "documents/export/report_book.h"
#include "documents/export/school_export.h"
#include "documents/export/totals_book.h"
#include "documents/printout/person_file.h"
#include "portal/api/answer.h"
#include "portal/api/calls.h"
#include "portal/api/document_job.h"
#include "portal/auth/signin.h"
#include "proto/codec/guard.h"

#include <assert.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

enum { REQUEST_ARENA_LIMIT = 1 << 20 };

/* The loop and the pool use this struct in turns, never at the same time. */
struct download {
    struct document_job job;
    const struct download_kind *kind;
    FILE *file; /* Set when the file is finished. */

    /* Only one of the next four fields is used, depending on `kind`. */
    struct school_export *export;
    struct report_book report;
    struct person_file person;
    struct totals_book totals;

    /* For a report, a person or totals: the call that the browser's request body describes. */
    struct document_calls calls;
    struct api_method method;
    struct arena arena; /* Holds `asked`. */
    ProtobufCMessage *asked;
};

struct download_kind {
    const char *media_type;
    const char *failure; /* The sentence for the person if the file fails. */
    int (*write_file)(void *arg, struct error *err);
};

/* ---- on the pool ---- */

static int write_school(void *arg, struct error *err)
{
    struct download *download = arg;
    return school_export_finish(download->export, &download->file, err);
}

static int take_report(void *arg, struct bytes reply, struct error *err)
{
    struct download *download = arg;
    struct arena arena;
    arena_init(&arena, guard_arena_limit(NODES_REPLY_MAX));
    const void *report = guard_decode(download->method.response, reply, &arena, err);
    int status = report != NULL ? report_book_add(&download->report, report) : err->status;
    download->calls.next.request = NULL;
    arena_reset(&arena);
    return status;
}

static int write_report(void *arg, struct error *err)
{
    struct download *download = arg;
    return report_book_finish(&download->report, &download->file, err);
}

static int take_person(void *arg, struct bytes reply, struct error *err)
{
    struct download *download = arg;
    struct arena arena;
    arena_init(&arena, guard_arena_limit(NODES_REPLY_MAX));
    const void *answer = guard_decode(download->method.response, reply, &arena, NULL);
    int status = answer != NULL ? person_file_add(&download->person, answer) : STATUS_MALFORMED;
    if (status == STATUS_OK && !person_file_ask_on((void *)download->asked, answer)) {
        download->calls.next.request = NULL;
    }
    arena_reset(&arena);
    return status == STATUS_OK ? status : error_set(err, status, "%s", status_text(status));
}

static int write_person(void *arg, struct error *err)
{
    struct download *download = arg;
    int descriptor = memfd_create("person", MFD_CLOEXEC);
    FILE *file = descriptor >= 0 ? fdopen(descriptor, "w+") : NULL;
    int status = file != NULL ? person_file_write(&download->person, file) : STATUS_NO_MEMORY;
    if (status == STATUS_OK) {
        download->file = file;
    } else if (file != NULL) {
        (void)fclose(file);
    } else if (descriptor >= 0) {
        (void)close(descriptor);
    }
    return status == STATUS_OK ? status : error_set(err, status, "%s", status_text(status));
}

static int write_totals(void *arg, struct error *err)
{
    struct download *download = arg;
    return totals_book_finish(&download->totals, &download->file, err);
}

/* ---- on the loop ---- */

static const char NOT_WRITTEN[] =
    "Файл не удалось записать на сервере. Обратитесь к администратору.";
static const struct download_kind SCHOOL = {"application/zip", NOT_WRITTEN, write_school};
static const struct download_kind REPORT = {SPREADSHEET_MEDIA_TYPE, NOT_WRITTEN, write_report};
static const struct download_kind TOTALS = {SPREADSHEET_MEDIA_TYPE, NOT_WRITTEN, write_totals};
static const struct download_kind PERSON = {PERSON_FILE_MEDIA_TYPE,
    "Выписку не удалось составить. Обратитесь к администратору.", write_person};

static void end_download(void *arg, const struct nodes_answer *refusal)
{
    struct download *download = arg;
    struct http_request *request = download->job.request;
    const Zhurnal__V1__ExportPersonRequest *person =
        download->kind == &PERSON ? (const void *)download->asked : NULL;
    if (refusal != NULL && refusal->code == GRPC_FAILED_PRECONDITION && person != NULL &&
        person->guardian != 0) {
        answer_error(request,
            &(struct answer_error){.code = refusal->code,
                .russian = "Этот человек сейчас не представитель ученика, или доступ ему закрыт. "
                           "Выписку ему выдать нельзя."});
    } else if (refusal != NULL) {
        answer_refusal(request, refusal);
    } else if (download->job.status != STATUS_OK) {
        answer_error(request,
            &(struct answer_error){.code = GRPC_INTERNAL,
                .message = download->job.err.text,
                .russian = download->kind->failure});
    } else {
        answer_file(request, download->file, download->kind->media_type);
    }
    school_export_free(download->export);
    report_book_deinit(&download->report);
    person_file_deinit(&download->person);
    totals_book_deinit(&download->totals);
    arena_reset(&download->arena);
    free(download);
}

/* Returns NULL if it has already answered the request with an error. */
static struct download *begin_download(struct portal *portal, struct http_request *request,
    const struct portal_session *session, const struct download_kind *kind)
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
    download->kind = kind;
    download->job = (struct document_job){.portal = portal,
        .request = request,
        .kind = HEAVY_EXPORT,
        .write_file = kind->write_file,
        .done = end_download,
        .arg = download};
    arena_init(&download->arena, REQUEST_ARENA_LIMIT);
    person_file_init(&download->person);
    return download;
}

/* Makes the first call from the body. False: the download has ended. */
static bool read_call(struct download *download, const struct portal_session *session,
    const char *method, int (*take)(void *arg, struct bytes reply, struct error *err))
{
    struct error err;
    bool is_found = calls_find(method, &download->method);
    assert(is_found);
    if (calls_translate(&download->method, download->job.request->body, session, &download->arena,
            &download->asked, &err) != STATUS_OK) {
        end_download(download,
            &(struct nodes_answer){
                .code = (enum grpc_code)status_to_grpc(err.status), .sentence = err.text});
        return false;
    }
    download->calls = (struct document_calls){
        .next = {.request = download->asked}, .take = take, .arg = download};
    download->job.calls = &download->calls;
    return true;
}

void download_take_school(struct portal *portal, struct http_request *request)
{
    const struct portal_session *session = signin_session(portal, request);
    struct download *download = begin_download(portal, request, session, &SCHOOL);
    if (download == NULL) {
        return;
    }
    download->export =
        school_export_create(&(struct school_export_options){.school = session->school,
            .person = session->person,
            .role = ZHURNAL__V1__ROLE__ROLE_HEAD,
            .now_ms = signin_now_ms()});
    if (download->export == NULL) {
        end_download(download, &(struct nodes_answer){.code = GRPC_RESOURCE_EXHAUSTED});
    } else {
        download->job.calls = school_export_calls(download->export);
        document_job_run(&download->job);
    }
}

void download_take_report(struct portal *portal, struct http_request *request)
{
    const struct portal_session *session = signin_session(portal, request);
    struct download *download = begin_download(portal, request, session, &REPORT);
    if (download != NULL && read_call(download, session, "ReportService/RunReport", take_report)) {
        document_job_run(&download->job);
    }
}

void download_take_person(struct portal *portal, struct http_request *request)
{
    const struct portal_session *session = signin_session(portal, request);
    struct download *download = begin_download(portal, request, session, &PERSON);
    if (download != NULL &&
        read_call(download, session, "ReportService/ExportPerson", take_person)) {
        Zhurnal__V1__ExportPersonRequest *asked = (void *)download->asked;
        asked->after_index = asked->as_of_index = 0; /* The file always has all the data. */
        document_job_run(&download->job);
    }
}

void download_take_totals(struct portal *portal, struct http_request *request)
{
    const struct portal_session *session = signin_session(portal, request);
    struct download *download = begin_download(portal, request, session, &TOTALS);
    if (download != NULL && read_call(download, session, "ReportService/GetTotals", NULL)) {
        totals_book_init(&download->totals, (void *)download->asked);
        download->job.calls = &download->totals.calls;
        document_job_run(&download->job);
    }
}
