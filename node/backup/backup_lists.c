#include "node/backup/backup_lists.h"

#include "journal/files/file_rows.h"
#include "storage/files/backup_copies.h"

#include <stdlib.h>

static int copies_of(const struct own_backups *own, const struct own_backup *link,
    struct backup_copies *copies, struct error *err)
{
    char path[DIRECTORY_PATH_SIZE];
    int status = own_backups_path(own, link->name, path, err);
    return status == STATUS_OK ? backup_copies_init(copies, path, &link->head, err) : status;
}

int backup_lists_check(
    const struct own_backups *own, const struct own_backup *link, struct error *err)
{
    struct backup_copies copies;
    for (; link != NULL; link = link->previous) {
        struct stored_files files = {0};
        const bool is_damaged = copies_of(own, link, &copies, NULL) == STATUS_OK &&
            backup_copies_read_list(&copies, &files) == STATUS_CORRUPT;
        free(files.at);
        if (is_damaged) {
            return error_set(err, STATUS_CORRUPT,
                "a list of homework files in the last backup chain is lost or damaged: %s",
                copies.list);
        }
    }
    return STATUS_OK;
}

/* Adds the files that the earlier backups list. Returns the log index that they cover, or 0. */
static uint64_t read_earlier_lists(
    const struct own_backups *own, const struct own_backup *link, struct stored_files *files)
{
    uint64_t listed_to = link->previous != NULL ? link->previous->head.last_index : 0;
    while ((link = link->previous) != NULL) {
        struct backup_copies copies;
        /* A missing list need not be damage: an older release may have written none. */
        if (copies_of(own, link, &copies, NULL) != STATUS_OK ||
            backup_copies_read_list(&copies, files) != STATUS_OK) {
            listed_to = 0;
        }
    }
    stored_files_sort_once(files);
    return listed_to;
}

struct listing {
    struct journal *journal;
    struct txn views;
    struct arena arena;
    uint64_t last_index;
    struct stored_files kept, *deleted;
};

static bool add_change(void *arg, uint64_t index, const struct stored_file *file)
{
    struct listing *listing = arg;
    struct facts facts;
    (void)index;
    facts_init(&facts, &listing->views, listing->journal->facts, &listing->arena, file->school);
    const struct file_state state = file_rows_state(&facts, file->sha256);
    arena_reset(&listing->arena);
    if (file_is_for_backup(&state, listing->last_index)) {
        return stored_files_add(&listing->kept, &state.file);
    }
    return !file_is_deleted_by_head(&state) || stored_files_add(listing->deleted, &state.file);
}

/* Collects the journal's homework files; if `after` is not 0, only changes after that index. */
static int ask_journal(struct listing *listing, uint64_t after, struct error *err)
{
    struct facts facts;
    bool has_memory = true;
    txn_begin_read(&listing->views, &listing->journal->views.env);
    arena_init(&listing->arena, JOURNAL_ARENA_LIMIT);
    facts_init(&facts, &listing->views, listing->journal->facts, &listing->arena, 0);
    if (after == 0) {
        file_rows_for_backup(&facts, listing->last_index, &listing->kept, listing->deleted);
    } else {
        has_memory = file_rows_each_change(&facts, after, add_change, listing);
        stored_files_sort_once(&listing->kept);
    }
    const int status = has_memory ? listing->views.status : STATUS_NO_MEMORY;
    arena_reset(&listing->arena);
    txn_abort(&listing->views);
    return error_set(err, status, "%s", status_text(status));
}

/* Writes a list of the files that are in `kept` but not in `listed`, and adds them to `listed`. */
static int write_list(const struct backup_copies *copies, struct stored_files *listed,
    struct stored_files *kept, struct error *err)
{
    const size_t earlier = listed->count;
    size_t count = 0;
    for (size_t i = 0; i < kept->count; i++) {
        if (earlier > 0 &&
            bsearch(&kept->at[i], listed->at, earlier, sizeof *kept->at, stored_file_compare) !=
                NULL) {
            continue;
        }
        kept->at[count++] = kept->at[i];
        if (!stored_files_add(listed, &kept->at[i])) {
            return error_no_memory(err);
        }
    }
    kept->count = count;
    return count > 0 || copies->has_list ? backup_copies_write_list(copies, kept, err) : STATUS_OK;
}

/* No list is written for a backup from before a restore: this journal does not know its files. */
int backup_lists_complete(const struct own_backups *own, const struct own_backup *link,
    struct journal *journal, struct chain_files *files, struct error *err)
{
    struct backup_copies copies;
    struct listing listing = {
        .journal = journal, .last_index = link->head.last_index, .deleted = &files->deleted};
    const bool is_of_log = backup_is_of_epoch(&link->head, own->node);
    const uint64_t listed_to = read_earlier_lists(own, link, &files->listed);
    const size_t earlier = files->listed.count;
    int status = copies_of(own, link, &copies, err);
    status = status == STATUS_OK ? ask_journal(&listing, is_of_log ? listed_to : 0, err) : status;
    if (status == STATUS_OK && backup_copies_read_list(&copies, &files->listed) != STATUS_OK) {
        files->listed.count = earlier;
        status = is_of_log ? write_list(&copies, &files->listed, &listing.kept, err) : STATUS_OK;
    }
    free(listing.kept.at);
    return status;
}
