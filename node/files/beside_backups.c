/* Puts the files beside this node's newest backup, after each backup and after a start. A backup
 * does not wait for its files, and never fails because of them.
 *
 * The list of an increment names only the files that the lists of the earlier links lack.
 *
 * The work is done on the pool, in steps with a pause after each. */
#include "base/hex.h"
#include "node/backup/own_backups.h"
#include "node/files/files_private.h"

#include <errno.h>
#include <inttypes.h>
#include <stddef.h>
#include <stdlib.h>
#include <unistd.h>

enum {
    STEP_FILES = 256,
    /* About so much of the older copies is read again for each backup, each time another part. */
    REREAD_BYTES = 1 << 30,
};

static struct files *files_of(struct pool_job *job)
{
    return (void *)((char *)job - offsetof(struct files, beside.job));
}

/* ---- the list ---- */

struct listing {
    struct files_view view;
    uint64_t last_index;
    struct stored_files kept, deleted;
};

static void sort_once(struct stored_files *files)
{
    size_t count = 0;
    if (files->count > 1) {
        qsort(files->at, files->count, sizeof *files->at, stored_file_compare);
    }
    for (size_t i = 0; i < files->count; i++) {
        if (count == 0 || stored_file_compare(&files->at[count - 1], &files->at[i]) != 0) {
            files->at[count++] = files->at[i];
        }
    }
    files->count = count;
}

/* Adds what the links before this one list. Returns the index up to which that is complete. */
static uint64_t read_earlier_lists(
    struct beside *beside, const struct own_backups *own, const struct own_backup *link)
{
    uint64_t listed_to = 0;
    while ((link = own_backups_previous(own, link)) != NULL) {
        struct backup_copies copies;
        int status = backup_copies_init(&copies, beside->path, &link->head, NULL);
        status = status == STATUS_OK ? backup_copies_read_list(&copies, &beside->files) : status;
        /* A later list speaks only for the changes since this one. */
        if (status != STATUS_OK && (status != STATUS_NOT_FOUND || !link->is_increment)) {
            listed_to = UINT64_MAX;
        } else if (status == STATUS_OK && listed_to == 0) {
            listed_to = link->head.last_index;
        }
    }
    sort_once(&beside->files);
    return listed_to == UINT64_MAX ? 0 : listed_to;
}

static bool add_change(void *arg, uint64_t index, const struct stored_file *file)
{
    struct listing *listing = arg;
    const struct file_state state = files_view_state(&listing->view, file);
    (void)index;
    if (state.stored_index != 0 && state.stored_index <= listing->last_index) {
        return stored_files_add(&listing->kept, &state.file);
    }
    return !file_is_deleted_by_head(&state) || stored_files_add(&listing->deleted, &state.file);
}

/* After an index other than 0 only the changes are read, and not all files that there ever were. */
static int ask_journal(struct files *files, uint64_t after, struct listing *listing)
{
    bool has_memory = true;
    files_view_open(&listing->view, files);
    struct facts *facts = &files_view_school(&listing->view, 0)->facts;
    if (after == 0) {
        file_rows_for_backup(facts, listing->last_index, &listing->kept, &listing->deleted);
    } else {
        has_memory = file_rows_each_change(facts, after, add_change, listing);
        sort_once(&listing->kept);
    }
    int status = files_view_close(&listing->view);
    status = status == STATUS_OK && !has_memory ? STATUS_NO_MEMORY : status;
    return error_set(&files->beside.failure, status, "%s", status_text(status));
}

/* Lists those of `kept` that beside->files lacks, and adds them there. */
static int write_list(struct beside *beside, struct stored_files *kept)
{
    const size_t earlier = beside->files.count;
    size_t count = 0;
    for (size_t i = 0; i < kept->count; i++) {
        if (earlier > 0 &&
            bsearch(&kept->at[i], beside->files.at, earlier, sizeof *kept->at,
                stored_file_compare) != NULL) {
            continue;
        }
        kept->at[count++] = kept->at[i];
        if (!stored_files_add(&beside->files, &kept->at[i])) {
            return error_set(
                &beside->failure, STATUS_NO_MEMORY, "%s", status_text(STATUS_NO_MEMORY));
        }
    }
    kept->count = count;
    return count > 0 ? backup_copies_write_list(&beside->copies, kept, &beside->failure)
                     : STATUS_OK;
}

/* A link without a list may have added no file. Only the journal tells that from a loss. */
struct losses {
    struct files_view view;
    struct beside *beside;
    const struct own_backups *own;
    const struct own_backup *newest;
    int status;
};

static bool lacks_list(
    const struct beside *beside, const struct own_backup *link, struct backup_copies *copies)
{
    return backup_copies_init(copies, beside->path, &link->head, NULL) == STATUS_OK &&
        access(copies->list, F_OK) != 0 && errno == ENOENT;
}

static bool mark_if_unlisted(void *arg, uint64_t index, const struct stored_file *file)
{
    struct losses *losses = arg;
    struct beside *beside = losses->beside;
    struct backup_copies copies;
    const struct file_state state = files_view_state(&losses->view, file);
    const struct own_backup *link = losses->newest;
    (void)index;
    if (state.stored_index == 0 || state.stored_index > link->head.previous.last_index ||
        (beside->files.count > 0 &&
            bsearch(&state.file, beside->files.at, beside->files.count, sizeof state.file,
                stored_file_compare) != NULL)) {
        return true;
    }
    while (link != NULL && state.stored_index <= link->head.previous.last_index) {
        link = own_backups_previous(losses->own, link);
    }
    if (link != NULL && lacks_list(beside, link, &copies)) {
        losses->status = blob_write(copies.list, bytes_of(NULL, 0), 0, &beside->failure);
    }
    return losses->status == STATUS_OK;
}

/* Puts an empty file in the place of each list that is lost. That is a damaged list: no copy is
 * removed while its link is there, and the next backup begins a chain. */
static int mark_lost_lists(
    struct files *files, const struct own_backups *own, const struct own_backup *newest)
{
    struct losses losses = {.beside = &files->beside, .own = own, .newest = newest};
    struct backup_copies copies;
    uint64_t after = UINT64_MAX;
    for (const struct own_backup *link = newest;
         (link = own_backups_previous(own, link)) != NULL;) {
        after = lacks_list(losses.beside, link, &copies) ? link->head.previous.last_index : after;
    }
    if (after == UINT64_MAX) {
        return STATUS_OK;
    }
    sort_once(&files->beside.files);
    files_view_open(&losses.view, files);
    (void)file_rows_each_change(
        &files_view_school(&losses.view, 0)->facts, after, mark_if_unlisted, &losses);
    const int status = files_view_close(&losses.view);
    return status != STATUS_OK
        ? error_set(&files->beside.failure, status, "%s", status_text(status))
        : losses.status;
}

/* A backup from before a restore is of another log, so only its own lists say what it needs. */
static int find_files(struct files *files, const struct own_backups *own,
    const struct own_backup *newest, struct stored_files *deleted)
{
    struct beside *beside = &files->beside;
    struct listing listing = {.last_index = beside->head.last_index};
    bool is_own = beside->head.epoch == own->node->epoch &&
        memcmp(beside->head.cluster, own->node->cluster, UUID_SIZE) == 0;
    const uint64_t listed_to = read_earlier_lists(beside, own, newest);
    const size_t earlier = beside->files.count;
    int status = ask_journal(files, is_own ? listed_to : 0, &listing);
    if (status == STATUS_OK &&
        backup_copies_read_list(&beside->copies, &beside->files) != STATUS_OK) {
        beside->files.count = earlier;
        status = is_own ? write_list(beside, &listing.kept) : STATUS_OK;
    }
    free(listing.kept.at);
    *deleted = listing.deleted;
    return status == STATUS_OK && is_own ? mark_lost_lists(files, own, newest) : status;
}

static int begin_with(
    struct files *files, const struct own_backups *own, const struct own_backup *newest)
{
    struct beside *beside = &files->beside;
    struct stored_files deleted = {0};
    beside->head = newest->head;
    /* The next full backup needs its room before the oldest one goes. */
    beside->leaves = BLOB_LEAVES + 2 * own_backups_bytes(own, newest);
    int status = own_backups_path(own, newest, beside->path, &beside->failure);
    if (status == STATUS_OK) {
        status = backup_copies_init(&beside->copies, beside->path, &beside->head, &beside->failure);
    }
    status = status == STATUS_OK ? find_files(files, own, newest, &deleted) : status;
    for (size_t i = 0; i < deleted.count; i++) {
        (void)backup_copies_purge(beside->copies.directory, &deleted.at[i]);
    }
    free(deleted.at);
    if (status == STATUS_OK) {
        (void)backup_copies_clean(&beside->copies);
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
    const struct own_backup *newest = own_backups_newest(&own, beside->backup_ms);
    /* Status tells of a backup that is gone, and it needs no files. */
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
        status = error_set(err, STATUS_NO_MEMORY, "%s", status_text(STATUS_NO_MEMORY));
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

/* A file that has expired since the backup cannot be copied any more, and is missed by nobody. */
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
    /* The head may have deleted it while it was written. */
    if (state_of(files, file, &state) == STATUS_OK && file_is_deleted_by_head(&state)) {
        return backup_copies_write(&beside->copies, file, bytes_of(NULL, 0), 0, err);
    }
    return status;
}

/* True if the disk had much to do. */
static bool look_at(struct files *files, size_t i)
{
    struct beside *beside = &files->beside;
    const struct stored_file *file = &beside->files.at[i];
    char hex[STORED_FILE_HEX_SIZE];
    struct error err;
    uint64_t turn = (uint64_t)(beside->backup_ms / files->service->config->backup.every_ms);
    bool rereads = beside->rereads && (i + turn) % beside->stride == 0;
    enum backup_copy_state state = rereads ? backup_copies_read(&beside->copies, file, NULL, NULL)
                                           : backup_copies_look(&beside->copies, file);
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
            !look_at(files, beside->next++)) {
        }
    }
}

/* ---- the loop ---- */

static void report(struct files *files)
{
    const struct beside *beside = &files->beside;
    struct file_counts *counts = &files->service->file_counts;
    if (beside->missing > 0 && beside->missing != counts->backup_missing) {
        log_error("files of the newest backup are not beside it, and will be tried again: "
                  "missing=%zu reason=\"%s\"",
            beside->missing, beside->failure.text);
    } else if (beside->missing == 0 && beside->files.count > 0) {
        log_info("the files of a backup are beside it: file=%s files=%zu copied=%zu", beside->path,
            beside->files.count, beside->written);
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
        mend_add(files, &beside->lacking.at[i]);
    }
    beside->lacking.count = 0;
    beside->is_begun = beside->next < beside->files.count;
    beside->due_ms = 2 * now_ms - beside->began_ms;
    if (!beside->is_begun) {
        report(files);
        /* A long list takes longer to go through. */
        beside->due_ms =
            beside->missing > 0 ? now_ms + FILES_RETRY_MS + beside->files.count : UINT64_MAX;
        beside->rereads = false;
    }
}

void beside_turn(struct files *files, uint64_t now_ms)
{
    struct beside *beside = &files->beside;
    int64_t newest_ms = files->backups->newest_ms;
    bool is_new = newest_ms != beside->backup_ms;
    if (beside->is_running || newest_ms == 0 || (!is_new && now_ms < beside->due_ms) ||
        !files_is_up_to_date(files)) {
        return;
    }
    if (is_new) {
        beside->backup_ms = newest_ms;
        beside->is_begun = false;
        beside->rereads = true;
    }
    beside->is_running = true;
    beside->began_ms = now_ms;
    beside->job = (struct pool_job){.run = run, .done = on_done};
    pool_give(files->service->pool, &beside->job);
}
