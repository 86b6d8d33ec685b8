/* Puts the files beside this node's newest backup, after each backup and after a start. A backup
 * does not wait for its files, and never fails because of them.
 *
 * The work is done on the pool, in steps with a pause after each. */
#include "base/hex.h"
#include "node/backup/backup_lists.h"
#include "node/files/files_private.h"
#include "storage/crash_note.h"

#include <inttypes.h>
#include <stddef.h>
#include <stdlib.h>

#define WORK "the backup of homework files"

enum {
    STEP_FILES = 256,
    /* After each backup, about this many bytes of older copies are verified, in rotation. */
    REREAD_BYTES = 1 << 30,
};

static struct files *files_of(struct pool_job *job)
{
    return (void *)((char *)job - offsetof(struct files, beside.job));
}

/* ---- the list ---- */

static int begin_with(
    struct files *files, const struct own_backups *own, const struct own_backup *newest)
{
    struct beside *beside = &files->beside;
    struct chain_files found = {.listed = beside->files};
    beside->head = newest->head;
    /* Disk space to leave free: the next full backup is made before the oldest is deleted. */
    beside->leaves = BLOB_LEAVES + 2 * own_backups_bytes(newest);
    int status = own_backups_path(own, newest->name, beside->path, &beside->failure);
    if (status == STATUS_OK) {
        status = backup_copies_init(&beside->copies, beside->path, &beside->head, &beside->failure);
    }
    if (status == STATUS_OK) {
        status = backup_lists_complete(
            own, newest, group_journal(files->service->group), &found, &beside->failure);
    }
    beside->files = found.listed;
    for (size_t i = 0; i < found.deleted.count; i++) {
        (void)backup_copies_purge(beside->copies.directory, &found.deleted.at[i]);
    }
    free(found.deleted.at);
    /* Remove unlisted copies only if the backup has a sequence number. A chain of an older release
     * has none, and may have lost a list unnoticed. Its next backup repairs that. */
    if (status == STATUS_OK && newest->head.number != 0) {
        beside->removed = backup_copies_clean(&beside->copies);
    }
    uint64_t bytes = 0;
    for (size_t i = 0; i < beside->files.count; i++) {
        bytes += beside->files.at[i].size;
    }
    beside->stride = bytes / REREAD_BYTES + 1;
    return status;
}

static int begin(struct files *files)
{
    struct beside *beside = &files->beside;
    struct own_backups own = {.directory = files->service->config->backup.directory,
        .node = &files->service->store->state.identity};
    beside->files.count = beside->next = beside->written = beside->missing = 0;
    (void)own_backups_read(&own, NULL);
    const struct own_backup *newest = own_backups_last(&own, beside->backup_ms);
    /* If the backup is gone, Status reports that, and there are no files to copy. */
    int status = newest != NULL && newest->has_head ? begin_with(files, &own, newest) : STATUS_OK;
    own_backups_free(&own);
    return status;
}

/* ---- the copies ---- */

static int state_of(
    const struct files *files, const struct stored_file *file, struct file_state *state)
{
    struct files_view view;
    files_view_open(&view, files);
    *state = files_view_state(&view, file);
    return files_view_close(&view);
}

static int write_copy(struct files *files, const struct stored_file *file, struct error *err)
{
    struct beside *beside = &files->beside;
    size_t size = backup_copy_size(beside->head.sealed, file->size);
    uint8_t *data;
    int status = file_store_read(&files->store, file, false, &data);
    if (status != STATUS_OK) {
        (void)stored_files_add(&beside->lacking, file);
        return error_set(err, status, "this node has no good copy of it");
    }
    uint8_t *copy = beside->head.sealed ? malloc(size) : data;
    if (copy == NULL) {
        status = error_no_memory(err);
    } else if (beside->head.sealed) {
        status =
            backup_copy_seal(file, bytes_of(data, file->size), beside->head.recipient, copy, err);
    }
    if (status == STATUS_OK) {
        status =
            backup_copies_write(&beside->copies, file, bytes_of(copy, size), beside->leaves, err);
    }
    if (copy != data) {
        free(copy);
    }
    free(data);
    return status;
}

/* Copies a file beside the backup. A file that has expired since does not count as missing. */
static int renew_copy(struct files *files, const struct stored_file *file, struct error *err)
{
    struct beside *beside = &files->beside;
    struct file_state state;
    int status = state_of(files, file, &state);
    error_set(err, status, "%s", status_text(status));
    if (status == STATUS_OK && state.stored_index != 0) {
        status = write_copy(files, &state.file, err);
        beside->written += status == STATUS_OK;
    }
    /* The school's head may have deleted the file while it was being copied. */
    if (state_of(files, file, &state) == STATUS_OK && file_is_deleted_by_head(&state)) {
        return backup_copies_write(&beside->copies, file, bytes_of(NULL, 0), 0, err);
    }
    return status;
}

/* Checks the copy of file i, and renews it if needed. Returns true if the disk had much to do. */
static bool check_copy(struct files *files, size_t i)
{
    struct beside *beside = &files->beside;
    const struct stored_file *file = &beside->files.at[i];
    char hex[STORED_FILE_HEX_SIZE];
    struct error err;
    uint64_t turn = (uint64_t)(beside->backup_ms / files->service->config->backup.every_ms);
    bool rereads = beside->rereads && (i + turn) % beside->stride == 0;
    enum backup_copy_state state = rereads ? backup_copies_read(&beside->copies, file, NULL, NULL)
                                           : backup_copies_inspect(&beside->copies, file);
    if (state != COPY_GOOD && renew_copy(files, file, &err) != STATUS_OK) {
        beside->missing++;
        error_set(&beside->failure, err.status, "file %s of school %" PRIu64 ": %s",
            hex_encode(file->sha256, SHA256_SIZE, hex), file->school, err.text);
    }
    return rereads || state != COPY_GOOD;
}

static void run(struct pool_job *job)
{
    struct files *files = files_of(job);
    struct beside *beside = &files->beside;
    if (!beside->is_begun && begin(files) != STATUS_OK) {
        beside->missing = beside->next = beside->files.count;
    } else if (beside->is_begun) {
        size_t end = beside->next + STEP_FILES;
        while (beside->next < beside->files.count && beside->next < end &&
            !check_copy(files, beside->next++)) {
        }
    }
}

/* ---- the loop ---- */

static void report(struct files *files)
{
    const struct beside *beside = &files->beside;
    struct file_counts *counts = &files->service->file_counts;
    if (beside->missing > 0 && beside->missing != counts->backup_missing) {
        log_error("homework files of the newest backup are not copied to the backup directory, and "
                  "will be tried again: missing=%zu reason=\"%s\"",
            beside->missing, beside->failure.text);
    } else if (beside->missing == 0 && beside->files.count > 0) {
        log_info("the homework files of a backup are in the backup directory: file=%s files=%zu "
                 "copied=%zu",
            beside->path, beside->files.count, beside->written);
    }
    counts->backup_missing = beside->missing;
    counts->backup_failure = beside->failure;
}

static void on_done(struct pool_job *job)
{
    struct files *files = files_of(job);
    struct beside *beside = &files->beside;
    uint64_t now_ms = uv_now(files->service->loop);
    beside->is_running = false;
    for (size_t i = 0; i < beside->lacking.count; i++) {
        repair_add(files, &beside->lacking.at[i]);
    }
    if (beside->removed > 0) {
        log_info("copies of files that no backup lists were deleted: files=%zu", beside->removed);
    }
    beside->lacking.count = beside->removed = 0;
    beside->is_begun = beside->next < beside->files.count;
    beside->due_ms = 2 * now_ms - beside->began_ms;
    if (!beside->is_begun) {
        report(files);
        /* Retry if files are missing, 1 ms later for each file: a long list is slow to check. */
        beside->due_ms =
            beside->missing > 0 ? now_ms + FILES_RETRY_MS + beside->files.count : UINT64_MAX;
        beside->rereads = false;
    }
}

/* A node that is paused after a crash knows the files of a backup only up to its applied index. */
static bool may_copy(const struct files *files)
{
    const struct group_status status = group_status(files->service->group);
    return status.parked == APPLY_CRASHED ? !files->backups->running &&
            files->backups->round.last.head.last_index <= status.applied.index
                                          : files_is_up_to_date(files);
}

void beside_turn(struct files *files, uint64_t now_ms)
{
    struct beside *beside = &files->beside;
    int64_t newest_ms = files->backups->newest_ms;
    bool is_new = newest_ms != beside->backup_ms;
    if (beside->is_running || newest_ms == 0 || (!is_new && now_ms < beside->due_ms) ||
        !may_copy(files) || crash_note_refuses(WORK, 0)) {
        return;
    }
    if (is_new) {
        beside->backup_ms = newest_ms;
        beside->is_begun = false;
        beside->rereads = true;
    }
    beside->is_running = true;
    beside->began_ms = now_ms;
    beside->job = (struct pool_job){.run = run,
        .done = on_done,
        .kind = WORK,
        .is_optional = true,
        .what = "the backups or the homework files"};
    pool_give(files->service->pool, &beside->job);
}
