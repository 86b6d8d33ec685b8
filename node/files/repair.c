/* Fetches the files of which this node has no good copy, one after the other, at the rate of the
 * setting copy_mib. It tries until each file is here or the log says that it is deleted. */
#include "base/hex.h"
#include "base/integer.h"
#include "base/time_units.h"
#include "node/files/files_private.h"

#include <inttypes.h>
#include <stddef.h>
#include <stdlib.h>

struct lacking {
    struct stored_file file;
    uint64_t retry_ms; /* When to try the fetch again. 0: no attempt has failed. */
    TAILQ_ENTRY(lacking) link;
    struct lacking *next; /* The next file in the same bucket. */
};

/* Returns the place in its bucket where the file is, or would be inserted. */
static struct lacking **place_of(struct repair *repair, const struct stored_file *file)
{
    struct lacking **at = &repair->buckets[get_u32_le(file->sha256) % REPAIR_BUCKETS];
    while (*at != NULL && stored_file_compare(&(*at)->file, file) != 0) {
        at = &(*at)->next;
    }
    return at;
}

void repair_add(struct files *files, const struct stored_file *file)
{
    struct repair *repair = &files->repair;
    struct lacking **place = place_of(repair, file);
    struct lacking *lacking = *place == NULL ? malloc(sizeof *lacking) : NULL;
    if (lacking == NULL) {
        return; /* The file is already listed, or the next round finds it again. */
    }
    *lacking = (struct lacking){.file = *file};
    *place = lacking;
    TAILQ_INSERT_HEAD(&repair->list, lacking, link);
    files->service->file_counts.missing++;
}

static void forget(struct files *files)
{
    struct repair *repair = &files->repair;
    struct file_counts *counts = &files->service->file_counts;
    counts->missing--;
    counts->unfetched -= repair->at_work->retry_ms != 0;
    *place_of(repair, &repair->at_work->file) = repair->at_work->next;
    free(repair->at_work);
    repair->at_work = NULL;
}

static void put_off(struct files *files, const char *why)
{
    struct repair *repair = &files->repair;
    struct lacking *lacking = repair->at_work;
    struct file_counts *counts = &files->service->file_counts;
    char hex[STORED_FILE_HEX_SIZE];
    error_set(&counts->failure, STATUS_UNAVAILABLE, "file %s of school %" PRIu64 ": %s",
        hex_encode(lacking->file.sha256, SHA256_SIZE, hex), lacking->file.school, why);
    if (lacking->retry_ms == 0 && !files->stops) {
        log_warn("a file cannot be fetched, and will be asked for again: %s", counts->failure.text);
    }
    counts->unfetched += lacking->retry_ms == 0;
    lacking->retry_ms = uv_now(files->service->loop) + FILES_RETRY_MS;
    TAILQ_INSERT_TAIL(&repair->list, lacking, link);
    repair->at_work = NULL;
}

static void on_fetched(struct fetch_waiter *waiter, struct bytes data, const struct error *kept)
{
    struct files *files = (void *)((char *)waiter - offsetof(struct files, repair.waiter));
    struct service *service = files->service;
    files->repair.due_ms = uv_now(service->loop) + data.size * MS_IN_S / service->config->copy_rate;
    if (kept->status == STATUS_OK) {
        service->file_counts.repaired++;
        forget(files);
    } else {
        put_off(files, kept->text);
    }
}

/* Checks whether the file is still needed: it may have been deleted or uploaded again meanwhile. */
static void check_need(struct pool_job *job)
{
    struct files *files = (void *)((char *)job - offsetof(struct files, repair.job));
    struct repair *repair = &files->repair;
    struct files_view view;
    files_view_open(&view, files);
    const struct file_state state = files_view_state(&view, &repair->at_work->file);
    int status = files_view_close(&view);
    error_set(&repair->err, status, "%s", status_text(status));
    repair->file = state.file;
    repair->is_needed = status != STATUS_OK ||
        (state.stored_index != 0 &&
            file_store_check(&files->store, &state.file, true) != STATUS_OK);
    if (status == STATUS_OK && repair->is_needed) {
        (void)blob_check_room(files->store.path, state.file.size, BLOB_LEAVES, &repair->err);
    }
}

static void on_checked(struct pool_job *job)
{
    struct files *files = (void *)((char *)job - offsetof(struct files, repair.job));
    struct repair *repair = &files->repair;
    repair->waiter = (struct fetch_waiter){.done = on_fetched, .is_patient = true};
    if (!repair->is_needed) {
        forget(files);
    } else if (repair->err.status != STATUS_OK) {
        put_off(files, repair->err.text);
    } else if (fetch_join(files, &repair->file, 0, &repair->waiter) != STATUS_OK) {
        put_off(files, "this node copies too many files at once");
    }
}

/* A node that has stopped at a crash is never up to date, but its backups need their files. */
static bool may_fetch_files(const struct files *files)
{
    return group_status(files->service->group).parked == APPLY_CRASHED ||
        files_is_up_to_date(files);
}

void repair_turn(struct files *files, uint64_t now_ms)
{
    struct repair *repair = &files->repair;
    struct lacking *next = TAILQ_FIRST(&repair->list);
    if (next == NULL || repair->at_work != NULL || now_ms < repair->due_ms ||
        now_ms < next->retry_ms || !may_fetch_files(files)) {
        return;
    }
    TAILQ_REMOVE(&repair->list, next, link);
    repair->at_work = next;
    repair->job = (struct pool_job){.run = check_need,
        .done = on_checked,
        .kind = "the repair of homework files",
        .what = "the homework files"};
    pool_give(files->service->pool, &repair->job);
}

void repair_end(struct files *files)
{
    struct lacking *next;
    assert(files->repair.at_work == NULL);
    for (struct lacking *lacking = TAILQ_FIRST(&files->repair.list); lacking != NULL;
         lacking = next) {
        next = TAILQ_NEXT(lacking, link);
        free(lacking);
    }
}
