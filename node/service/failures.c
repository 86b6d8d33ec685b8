#include "node/service/failures.h"

#include "journal/reports/reports.h"
#include "node/common/logline.h"
#include "node/service/read.h"
#include "proto/codec/guard.h"
#include "storage/crash_note.h"
#include "storage/files/file_store.h"

#include <stdlib.h>

enum { PAUSE_MS = 3000, REST_PER_WORK = 10 };

/* ---- on the pool ---- */

/* STATUS_NO_MEMORY does not count: a huge report may cause it. Status lists crashes elsewhere. */
static bool is_own_fault(int status)
{
    return status != STATUS_OK && status != STATUS_INVALID && status != STATUS_NOT_FOUND &&
        status != STATUS_DENIED && status != STATUS_TOO_LARGE && status != STATUS_NO_MEMORY &&
        status != STATUS_CANCELLED && status != CRASH_NOTE_REFUSAL;
}

/* A reports_use_cb that runs no query, and only notes that the tables are complete. */
static int note_complete(void *arg, const char *path, struct reading *reading, struct query *query)
{
    (void)path, (void)reading, (void)query;
    ((struct query_answer *)arg)->count = 1;
    return STATUS_OK;
}

/* Repeats the report as an auditor: the caller's rights may have ended. Nobody gets the answer. */
static void ask_for_report(struct pool_job *job, const struct journal_reader *of_node)
{
    struct failure *failure = (struct failure *)job;
    Zhurnal__V1__Principal auditor = ZHURNAL__V1__PRINCIPAL__INIT;
    struct journal_reader reader = *of_node;
    struct query_answer answer = {0};
    struct arena arena;
    int status;
    auditor.kind = ZHURNAL__V1__PRINCIPAL_KIND__PRINCIPAL_KIND_AUDITOR;
    reader.caller = &auditor;
    arena_init(&arena, READING_ARENA_LIMIT);
    const void *request = guard_decode(&zhurnal__v1__run_report_request__descriptor,
        bytes_of(failure->request, failure->size), &arena, NULL);
    if (failure->size > 0 && request != NULL) {
        status = reports_run(&reader, request, &failure->query, &arena, &answer, &failure->found);
    } else {
        struct reading reading = {.err = &failure->found};
        source_init(&reading.source, &reader, failure->school, 0, &arena);
        status = reports_use_tables(&reading, &failure->query, note_complete, &answer);
    }
    failure->has_more = status == STATUS_OK && answer.count == 0;
    failure->found.status = is_own_fault(status) ? status : STATUS_OK;
    arena_reset(&arena);
}

static void repeat_report(struct pool_job *job)
{
    const struct failure *failure = (const struct failure *)job;
    read_for_node(failure->service, failure->clock_ms, ask_for_report, job);
}

/* Writes a test file. Its hash of zeros is no real file's, so after a crash it is removed like any
 * failed upload. */
static void repeat_upload(struct pool_job *job)
{
    struct failure *failure = (struct failure *)job;
    const struct stored_file file = {.school = failure->school, .size = failure->size};
    struct error *err = &failure->found;
    struct file_store store;
    uint8_t *zeros = calloc(1, file.size);
    err->status = zeros != NULL ? file_store_init(&store, failure->service->store->path, err)
                                : STATUS_NO_MEMORY;
    if (zeros != NULL && err->status == STATUS_OK) {
        err->status = file_store_write(&store, &file, bytes_of(zeros, file.size), err);
        (void)file_store_remove(&store, &file, INT64_MAX);
    }
    free(zeros);
}

/* ---- on the loop ---- */

/* Sets the text for Status. It must be UTF-8, or callers would refuse the whole answer. */
static void show(struct failure *failure, const struct error *err)
{
    const bool has_failed = failure->shown.status != STATUS_OK;
    const bool has_text = err->text[0] != '\0' && guard_is_text(bytes_of_text(err->text));
    failure->shown = (struct error){0};
    if (err->status != STATUS_OK) {
        error_set(
            &failure->shown, err->status, "%s", has_text ? err->text : status_text(err->status));
    }
    if (err->status != STATUS_OK && !has_failed) {
        log_warn("%s fail: %s", failure->what, failure->shown.text);
    } else if (err->status == STATUS_OK && has_failed) {
        log_info("%s work again", failure->what);
    }
}

static void on_repeated(struct pool_job *job)
{
    struct failure *failure = (struct failure *)job;
    const uint64_t now_ms = uv_now(failure->service->loop);
    failure->works = false;
    if (!failure->has_more) {
        show(failure, &failure->found);
        failure->is_open = failure->found.status != STATUS_OK;
        failure->next_ms = now_ms + PAUSE_MS + (now_ms - failure->began_ms) * REST_PER_WORK;
    }
}

static void repeat_if_due(struct failure *failure, void (*run)(struct pool_job *job))
{
    struct service *service = failure->service;
    if (!failure->is_open || failure->works || uv_now(service->loop) < failure->next_ms ||
        read_check_views(service, NULL) != STATUS_OK) {
        return;
    }
    if (!failure->has_more) {
        failure->query = (struct query){.disk_budget = service->config->reports_disk};
        failure->began_ms = uv_now(service->loop);
    }
    failure->works = true;
    failure->found = (struct error){0};
    failure->clock_ms = group_status(service->group).clock_ms;
    failure->job = (struct pool_job){.run = run,
        .done = on_repeated,
        .kind = "repeating a failed call",
        .caller = &pool_reports};
    pool_give(service->pool, &failure->job);
}

void failures_poll(struct service *service)
{
    repeat_if_due(&service->failed_report, repeat_report);
    repeat_if_due(&service->failed_upload, repeat_upload);
}

/* Returns false if the work of an earlier failure is still being repeated. */
static bool begin(
    struct failure *failure, struct service *service, const char *what, uint64_t school)
{
    if (failure->is_open) {
        return false;
    }
    *failure = (struct failure){.service = service,
        .what = what,
        .is_open = true,
        .next_ms = uv_now(service->loop) + PAUSE_MS,
        .school = school};
    return true;
}

void failures_note_report(
    struct service *service, const Zhurnal__V1__RunReportRequest *request, const struct error *err)
{
    struct failure *failure = &service->failed_report;
    Zhurnal__V1__RunReportRequest kept = *request;
    kept.actor = NULL;
    if (is_own_fault(err->status) && begin(failure, service, "reports", request->school)) {
        if (protobuf_c_message_get_packed_size(&kept.base) <= sizeof failure->request) {
            failure->size = protobuf_c_message_pack(&kept.base, failure->request);
        }
        show(failure, err);
    }
}

void failures_suspect_tables(struct service *service, uint64_t school)
{
    (void)begin(&service->failed_report, service, "reports", school);
}

void failures_note_upload(
    struct service *service, const struct stored_file *file, const struct error *err)
{
    if (begin(&service->failed_upload, service, "uploads", file->school)) {
        service->failed_upload.size = file->size;
        show(&service->failed_upload, err);
    }
}
