#include "base/links.h"
#include "node/files/files_private.h"

#include <stdlib.h>

/* ---- the journal ---- */

void files_view_open(struct files_view *view, const struct files *files)
{
    struct group *group = files->service->group;
    txn_begin_read(&view->views, &group_journal(group)->views.env);
    log_reader_open(&view->log, group_log(group));
    view->reader = (struct journal_reader){
        .views = &view->views, .journal = group_journal(group), .log = &view->log};
    arena_init(&view->arena, READ_ARENA_LIMIT);
}

struct source *files_view_school(struct files_view *view, uint64_t school)
{
    arena_reset(&view->arena);
    source_init(&view->source, &view->reader, school, 0, &view->arena);
    return &view->source;
}

struct file_state files_view_state(struct files_view *view, const struct stored_file *file)
{
    return file_rows_state(&files_view_school(view, file->school)->facts, file->sha256);
}

int files_view_status(const struct files_view *view)
{
    return view->views.status != STATUS_OK ? view->views.status : log_reader_status(&view->log);
}

int files_view_close(struct files_view *view)
{
    int status = files_view_status(view);
    arena_reset(&view->arena);
    (void)log_reader_close(&view->log);
    txn_abort(&view->views);
    return status;
}

bool files_is_up_to_date(const struct files *files)
{
    const struct service *service = files->service;
    struct driver *driver = group_driver(service->group);
    const struct group_status status = group_status(service->group);
    uint64_t confirmed = driver_fresh(driver).applied;
    return status.parked == STATUS_OK && status.driver.install_to == 0 &&
        read_check_views(service, NULL) == STATUS_OK &&
        fresh_age_ms(confirmed, driver_stamp(driver)) <=
        links_timers(service->config->slow_links)->fresh_ms;
}

/* ---- memory ---- */

bool files_hold(struct files *files, struct files_hold *hold, struct rpc_call *call, size_t size)
{
    static const struct error err = {.status = STATUS_UNAVAILABLE,
        .text = "this node transfers too many files at once: use another node, or try again"};
    const struct files_hold *other;
    size_t all = size;
    size_t own = size;
    assert(size > 0);
    files_let_go(hold);
    hold->caller = rpc_call_caller(call);
    LIST_FOREACH(other, &files->holds, link)
    {
        all += other->size;
        own += other->caller == hold->caller ? other->size : 0;
    }
    if (all > FILES_HELD_MAX || own > FILES_HELD_MAX / 2) {
        rpc_call_fail(call, &err);
        return false;
    }
    hold->size = size;
    LIST_INSERT_HEAD(&files->holds, hold, link);
    return true;
}

void files_let_go(struct files_hold *hold)
{
    if (hold->size > 0) {
        LIST_REMOVE(hold, link);
        hold->size = 0;
    }
}

/* ---- copies ---- */

int files_keep(
    const struct files *files, const struct stored_file *file, struct bytes data, struct error *err)
{
    struct files_view view;
    int status = file_store_write(&files->store, file, data, err);
    if (status != STATUS_OK) {
        return status;
    }
    /* Check for a deletion only after the write. A later deletion finds the copy itself. */
    files_view_open(&view, files);
    bool is_deleted = files_view_state(&view, file).file.generation > file->generation;
    if (files_view_close(&view) == STATUS_OK && is_deleted) {
        (void)file_store_remove(&files->store, file, INT64_MAX);
        return error_set(err, STATUS_UNAVAILABLE, "the file was deleted meanwhile");
    }
    return STATUS_OK;
}

/* ---- beginning and end ---- */

int files_create(struct service *service, struct rpc_server *server,
    const struct backup_schedule *backups, struct error *err)
{
    const struct rpc_method *const methods[] = {&files_put_method, &files_get_method,
        &files_save_method, &files_keep_method, &files_piece_method};
    struct files *files = calloc(1, sizeof *files);
    int status = files != NULL ? files_lists_register(service, server) : STATUS_NO_MEMORY;
    for (size_t i = 0; i < sizeof methods / sizeof *methods && status == STATUS_OK; i++) {
        status = rpc_server_register(server, methods[i], 1, service);
    }
    if (status != STATUS_OK) {
        free(files);
        return error_set(err, STATUS_NO_MEMORY, "out of memory for the files");
    }
    files->service = service;
    files->backups = backups;
    files->sweep.round = SWEEP_NONE;
    TAILQ_INIT(&files->repair.list);
    service->files = files;
    return file_store_init(&files->store, service->store->path, err);
}

void files_set_identity(struct files *files, const struct identity *self)
{
    files->self = *self;
}

void files_turn(struct files *files, bool stops)
{
    uint64_t now_ms = uv_now(files->service->loop);
    files->fetches_wait = files->fetches_wait || stops;
    files->stops = stops;
    /* A read-only restore has no other members, and must not touch the cluster's backups. */
    if (!stops && !files->service->is_read_only) {
        sweep_turn(files, now_ms);
        repair_turn(files, now_ms);
        beside_turn(files, now_ms);
    }
    fetch_turn(files);
}

void files_destroy(struct files *files)
{
    if (files == NULL) {
        return;
    }
    files->stops = files->fetches_wait = true;
    fetch_turn(files);
    assert(files->fetch_count == 0);
    repair_end(files);
    free(files->sweep.lacking.at);
    free(files->sweep.expired.at);
    free(files->beside.files.at);
    free(files->beside.lacking.at);
    files->service->files = NULL;
    free(files);
}
