#include "cli/audit/compare/rebuild.h"

#include "cli/common/scratch.h"
#include "journal/reports/refresh.h"
#include "journal/reports/table_files.h"
#include "journal/reports/table_rows.h"

#include <inttypes.h>
#include <stdio.h>

enum { BATCH_BYTES = 4 << 20 };

/* ---- the log ---- */

/* Closes the rebuild, which frees the disk space of its log for the verifier. */
static void fail_rebuild(struct rebuild *rebuild, int status)
{
    (void)error_set(&rebuild->failure, status, "%s", status_text(status));
    rebuild_close(rebuild);
}

void rebuild_open(struct rebuild *rebuild, struct verifier *verifier, const char *directory)
{
    const struct log_options options = {.no_ahead = true, .no_flush = true};
    char path[DIRECTORY_PATH_SIZE];
    rebuild->verifier = verifier;
    arena_init(&rebuild->batch_arena, SIZE_MAX);
    int status = directory_join(path, directory, "log");
    if (status == STATUS_OK) {
        status = log_files_open(&rebuild->files, path, &options, NULL);
        status = status == STATUS_OK
            ? log_open(&rebuild->log, &rebuild->files, verifier->group, NULL)
            : status;
        scratch_remove(path);
    }
    if (status != STATUS_OK) {
        fail_rebuild(rebuild, status);
    }
}

void rebuild_close(struct rebuild *rebuild)
{
    rebuild_wait(rebuild);
    log_files_close(&rebuild->files);
    arena_reset(&rebuild->batch_arena);
    rebuild->batch_count = 0;
}

static void write_batch(struct rebuild *rebuild)
{
    const size_t count = rebuild->batch_count;
    const int status = count == 0 ? STATUS_OK
                                  : log_write(&rebuild->log,
                                        &(struct log_write){.records = rebuild->batch,
                                            .count = count,
                                            .committed = rebuild->batch[count - 1].index});
    rebuild->batch_count = 0;
    arena_reuse(&rebuild->batch_arena);
    if (status != STATUS_OK) {
        fail_rebuild(rebuild, status);
    }
}

void rebuild_keep(struct rebuild *rebuild, const struct record *record)
{
    if (rebuild->verifier == NULL || rebuild->failure.status != STATUS_OK) {
        return;
    }
    const char *copy =
        arena_copy(&rebuild->batch_arena, record->payload.data, record->payload.size);
    if (copy == NULL) {
        fail_rebuild(rebuild, STATUS_NO_MEMORY);
        return;
    }
    /* Replay does not send Raft terms, and no row depends on them. */
    rebuild->batch[rebuild->batch_count++] = (struct record){.index = record->index,
        .term = 1,
        .kind = record->kind,
        .payload = bytes_of(copy, record->payload.size)};
    if (rebuild->batch_count == REBUILD_BATCH || rebuild->batch_arena.used >= BATCH_BYTES) {
        write_batch(rebuild);
    }
}

/* ---- catching up ---- */

void rebuild_note_withheld(void *arg, const Zhurnal__V1__ReplayResponse *response)
{
    struct verifier *verifier = arg;
    verifier->withheld = (struct erased_withheld){.parts = response->withheld_parts,
        .count = response->n_withheld_parts,
        .is_stored_whole = response->kind != ZHURNAL__V1__RECORD_KIND__RECORD_KIND_ERASED};
}

static void note_newer(void *arg, const Zhurnal__V1__ReplayResponse *response)
{
    rebuild_note_withheld(((struct rebuild *)arg)->verifier, response);
}

static int take_newer(
    void *arg, const struct record *record, const struct verdict *said, struct error *err)
{
    struct rebuild *rebuild = arg;
    const int status = verifier_take(rebuild->verifier, record, said, err);
    if (status == STATUS_OK) {
        rebuild_keep(rebuild, record);
    }
    return status;
}

int rebuild_catch_up(
    struct rebuild *rebuild, const struct rebuild_source *source, uint64_t index, struct error *err)
{
    const struct records_taker taker = {.take = take_newer, .note = note_newer, .arg = rebuild};
    if (index <= rebuild_index(rebuild)) {
        return STATUS_OK;
    }
    Zhurnal__V1__ReplayRequest request = records_request_all(index - rebuild_index(rebuild));
    request.from_index = rebuild_index(rebuild) + 1;
    request.epoch = source->epoch;
    (void)records_read(source->session, source->endpoint, &request, &taker, err);
    const int status =
        err->status == STATUS_OK ? verifier_end(rebuild->verifier, err) : err->status;
    if (status != STATUS_OK) {
        fail_rebuild(rebuild, status);
    }
    return status;
}

/* ---- views ---- */

bool rebuild_begin_view(struct rebuild *rebuild, struct rebuild_view *view)
{
    write_batch(rebuild);
    if (rebuild->failure.status != STATUS_OK) {
        return false;
    }
    verifier_open_views(rebuild->verifier, &view->views);
    log_reader_open(&view->log, &rebuild->log);
    zhurnal__v1__principal__init(&view->auditor);
    view->auditor.kind = ZHURNAL__V1__PRINCIPAL_KIND__PRINCIPAL_KIND_AUDITOR;
    view->reader = (struct journal_reader){.views = &view->views,
        .journal = &rebuild->verifier->journal,
        .log = &view->log,
        .caller = &view->auditor,
        .now_ms = rebuild->verifier->counts.last_ms};
    return true;
}

void rebuild_end_view(struct rebuild_view *view)
{
    (void)log_reader_close(&view->log);
    verifier_close_views(&view->views);
}

/* ---- the tables of reports ---- */

static int fill_tables(const struct rebuild_view *view, uint64_t school,
    const struct sample *sample, char path[DIRECTORY_PATH_SIZE], struct error *err)
{
    enum refresh_result result = REFRESH_PARTIAL;
    int status = STATUS_OK;
    (void)snprintf(
        path, DIRECTORY_PATH_SIZE, "%s/reports-%" PRIu64, view->reader.journal->views.path, school);
    while (status == STATUS_OK && result != REFRESH_COMPLETE) {
        status = refresh_piece(&view->reader, path, school, sample, &result, err);
    }
    return status;
}

static void fill_ahead(void *arg)
{
    struct rebuild_ahead *ahead = arg;
    char path[DIRECTORY_PATH_SIZE];
    struct error err;
    (void)fill_tables(&ahead->view, ahead->school, ahead->sample, path, &err);
}

void rebuild_fill_ahead(struct rebuild *rebuild, uint64_t school, const struct sample *sample)
{
    struct rebuild_ahead *ahead = &rebuild->ahead;
    if (!rebuild_begin_view(rebuild, &ahead->view)) {
        return;
    }
    ahead->school = school;
    ahead->sample = sample;
    ahead->is_running = uv_thread_create(&ahead->thread, fill_ahead, ahead) == 0;
    if (!ahead->is_running) {
        rebuild_end_view(&ahead->view);
    }
}

void rebuild_wait(struct rebuild *rebuild)
{
    struct rebuild_ahead *ahead = &rebuild->ahead;
    if (ahead->is_running) {
        (void)uv_thread_join(&ahead->thread);
        rebuild_end_view(&ahead->view);
        ahead->is_running = false;
    }
}

void rebuild_drop_tables(struct rebuild *rebuild, uint64_t school)
{
    struct table_file file;
    struct error err;
    if (table_file_hold(&file, rebuild->verifier->journal.views.path, school, 0, &err) ==
        STATUS_OK) {
        (void)table_file_discard(&file);
        table_file_release(&file);
    }
}

/* ---- pieces ---- */

int rebuild_read_piece(struct rebuild_view *view, const struct sample *sample,
    struct row_piece *piece, struct error *err)
{
    if (!piece->choice->of_reports) {
        const int status = row_piece_read_views(piece, &view->views, view->reader.journal);
        return error_set(err, status, "%s", status_text(status));
    }
    char path[DIRECTORY_PATH_SIZE];
    int status = fill_tables(view, piece->school, sample, path, err);
    status = status == STATUS_OK ? table_rows_read(piece, path, false, err) : status;
    return status == STATUS_FULL
        ? error_set(
              err, status, "not enough disk space for the report tables: 1 GiB must stay free")
        : status;
}

/* ---- reports ---- */

int rebuild_run_report(struct rebuilt_tables tables, const struct query *query, struct arena *arena,
    struct query_answer *answer, struct error *err)
{
    char path[DIRECTORY_PATH_SIZE];
    struct rebuild_view view;
    struct source source;
    if (!rebuild_begin_view(tables.rebuild, &view)) {
        *err = tables.rebuild->failure;
        return err->status;
    }
    source_init(&source, &view.reader, tables.school, 0, arena);
    int status = fill_tables(&view, tables.school, tables.sample, path, err);
    status = status == STATUS_OK ? query_run(path, query, &source, answer, err) : status;
    if (status == STATUS_OK && (status = source_status(&source)) != STATUS_OK) {
        (void)error_set(err, status, "%s", status_text(status));
    }
    rebuild_end_view(&view);
    return status;
}
