#include "cli/repair/backup_files.h"

#include "base/hex.h"
#include "cli/common/progress.h"
#include "storage/files/file_store.h"

#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>
#include <unistd.h>

enum { NAMED_MAX = 10 };

size_t backup_files_lacking(const struct backup_files *files)
{
    return files->counts[COPY_MISSING] + files->counts[COPY_DAMAGED] + files->unwritten;
}

void backup_files_count(struct backup_files *files, const struct stored_file *file,
    enum backup_copy_state state, const char *why)
{
    char hex[STORED_FILE_HEX_SIZE];
    files->counts[state]++;
    if ((state == COPY_MISSING || state == COPY_DAMAGED) &&
        backup_files_lacking(files) <= NAMED_MAX) {
        say("file %s of school %" PRIu64 " is %s%s%s", hex_encode(file->sha256, SHA256_SIZE, hex),
            file->school, state == COPY_MISSING ? "missing" : "damaged", why != NULL ? ": " : "",
            why != NULL ? why : "");
    }
}

/* ---- the folders of files beside the backups ---- */

static int copies_of(
    const struct backup_link *link, struct backup_copies *copies, struct error *err)
{
    return backup_copies_init(copies, link->path, &link->head, err);
}

bool backup_files_are_beside(const struct backup_chain *chain)
{
    struct backup_copies copies;
    bool found = false;
    for (size_t i = 0; i < chain->count && !found; i++) {
        found = copies_of(chain->links[i], &copies, NULL) == STATUS_OK &&
            access(copies.root, F_OK) == 0;
    }
    return found;
}

/* The backups of a chain may be in several directories, each with a folder of files. The newest
 * folder is read first, because it has the latest information on what was deleted. */
static enum backup_copy_state read_copy(
    const struct backup_chain *chain, const struct stored_file *file, uint8_t **data)
{
    struct backup_copies copies;
    char asked[DIRECTORY_PATH_SIZE] = "";
    enum backup_copy_state state = COPY_MISSING;
    for (size_t i = chain->count; i > 0 && (state == COPY_MISSING || state == COPY_DAMAGED); i--) {
        if (copies_of(chain->links[i - 1], &copies, NULL) == STATUS_OK &&
            strcmp(copies.root, asked) != 0) {
            enum backup_copy_state here =
                backup_copies_read(&copies, file, chain->has_key ? chain->private_key : NULL, data);
            state = here == COPY_MISSING ? state : here;
            (void)snprintf(asked, sizeof asked, "%s", copies.root);
        }
    }
    return state;
}

/* The list of an incremental backup has only the files that the earlier lists lack. If there are no
 * such files, an older release wrote no list. */
static int read_lists(struct backup_files *files, const struct backup_chain *chain)
{
    struct backup_copies copies;
    struct error err;
    files->is_unknown = true;
    for (size_t i = 0; i < chain->count; i++) {
        if (copies_of(chain->links[i], &copies, &err) != STATUS_OK) {
            return say_error(&err);
        }
        int status = backup_copies_read_list(&copies, &files->list);
        if (status != STATUS_OK && status != STATUS_NOT_FOUND) {
            files->is_unknown = !backup_files_are_beside(chain);
            say("%s cannot be read: %s. With the private key, the files are verified without it",
                copies.list,
                access(copies.list, F_OK) == 0
                    ? status_text(status)
                    : "it is missing. Copy the folder " BACKUP_COPIES_NAME
                      " together with a backup");
            return EXIT_REFUSED;
        }
        files->is_unknown = files->is_unknown && status == STATUS_NOT_FOUND;
    }
    stored_files_sort_once(&files->list);
    return EXIT_OK;
}

/* ---- verifying and restoring ---- */

static void advise(const struct backup_files *files, const struct backup_copies *copies)
{
    if (files->counts[COPY_MISSING] > 0) {
        say("the files of this backup belong in %s. Copy the folder " BACKUP_COPIES_NAME
            " together with a backup",
            copies->root);
    }
}

int backup_files_verify(struct backup_files *files, const struct backup_chain *chain)
{
    struct backup_copies copies;
    struct progress progress;
    struct error err;
    if (copies_of(chain->last, &copies, &err) != STATUS_OK) {
        return say_error(&err);
    }
    if (!backup_chain_is_readable(chain) && read_lists(files, chain) != EXIT_OK) {
        return EXIT_REFUSED;
    }
    progress_begin(&progress, "verifying", files->list.count);
    progress.unit = "files";
    for (size_t i = 0; i < files->list.count; i++) {
        const struct stored_file *file = &files->list.at[i];
        enum backup_copy_state state = read_copy(chain, file, NULL);
        if (state != COPY_GOOD) {
            progress_end(&progress);
        }
        backup_files_count(files, file, state, NULL);
        progress_at(&progress, i);
    }
    progress_end(&progress);
    advise(files, &copies);
    return backup_files_lacking(files) == 0 ? EXIT_OK : EXIT_REFUSED;
}

struct restoring {
    struct backup_files *files;
    struct backup_copies copies;
    struct file_store store;
    const struct backup_chain *chain;
    struct progress progress;
};

/* Finds the file in `named`, whose generation (part of a copy's name) differs if the file was
 * uploaded again. NULL: the node does not need the file, and would remove its copy. */
static const struct stored_file *as_named(
    const struct stored_files *named, const struct stored_file *file)
{
    if (named == NULL) {
        return file;
    }
    return named->count > 0
        ? bsearch(file, named->at, named->count, sizeof *file, stored_file_compare)
        : NULL;
}

static void restore_one(struct restoring *r, const struct stored_file *file)
{
    struct backup_files *files = r->files;
    struct error err;
    uint8_t *data = NULL;
    assert(file != NULL);
    const struct stored_file *own = as_named(files->named, file);
    enum backup_copy_state state =
        own != NULL && file_store_check(&r->store, own, true) == STATUS_OK
        ? COPY_GOOD
        : read_copy(r->chain, file, &data);
    if (state != COPY_GOOD) {
        progress_end(&r->progress);
    }
    backup_files_count(files, file, state, NULL);
    if (data == NULL) {
        return;
    }
    if (own == NULL) {
        files->unnamed++;
    } else if (file_store_write(&r->store, own, bytes_of(data, file->size), &err) == STATUS_OK) {
        files->written++;
    } else if (files->unwritten++ == 0) {
        progress_end(&r->progress);
        say("%s", err.text);
    }
    free(data);
}

void backup_files_restore(
    struct backup_files *files, const struct backup_chain *chain, const char *data)
{
    struct restoring r = {.files = files, .chain = chain};
    struct error err;
    if (copies_of(chain->last, &r.copies, &err) != STATUS_OK ||
        file_store_init(&r.store, data, &err) != STATUS_OK) {
        say("%s", err.text);
        files->unwritten = files->list.count;
        return;
    }
    progress_begin(&r.progress, "restoring", files->list.count);
    r.progress.unit = "files";
    for (size_t i = 0; i < files->list.count; i++) {
        restore_one(&r, &files->list.at[i]);
        progress_at(&r.progress, i);
    }
    progress_end(&r.progress);
    advise(files, &r.copies);
    if (backup_files_lacking(files) > 0) {
        say("the journal works without these files. backup mend adds them from another backup");
    }
    if (files->counts[COPY_DELETED] > 0) {
        say("heads have deleted files that this backup still lists. If the node's log does not "
            "have the deletions, status reports the files as lost until they are deleted again");
    }
}

void backup_files_print(const struct backup_files *files)
{
    const struct {
        size_t count;
        const char *what;
    } parts[] = {{files->counts[COPY_MISSING], "missing"}, {files->counts[COPY_DAMAGED], "damaged"},
        {files->unwritten, "not written"},
        {files->counts[COPY_DELETED], "deleted by a head since"}};
    if (files->is_unknown) {
        puts("files of homework: none are listed beside it. If its schools have files, the "
             "folder\n" BACKUP_COPIES_NAME
             " is missing or incomplete: copy it together with the backup");
    }
    if (files->list.count == 0) {
        return;
    }
    printf("files of homework: %zu of %zu", files->counts[COPY_GOOD] - files->unwritten,
        files->list.count);
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++) {
        if (parts[i].count > 0) {
            printf(", %zu %s", parts[i].count, parts[i].what);
        }
    }
    (void)putchar('\n');
}

json_t *backup_files_json(const struct backup_files *files)
{
    const size_t missing = files->counts[COPY_MISSING] + files->unwritten;
    return json_pack("{sI sI sI sI sI so*}", "count", (json_int_t)files->list.count, "written",
        (json_int_t)files->written, "missing", (json_int_t)missing, "damaged",
        (json_int_t)files->counts[COPY_DAMAGED], "deleted", (json_int_t)files->counts[COPY_DELETED],
        "unknown", files->is_unknown ? json_true() : NULL);
}
