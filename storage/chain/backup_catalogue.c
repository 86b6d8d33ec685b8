#include "storage/chain/backup_catalogue.h"

#include "base/array.h"
#include "base/directory.h"

#include <dirent.h>
#include <errno.h>
#include <libgen.h>
#include <limits.h>
#include <stdlib.h>

int backup_catalogue_add(
    struct backup_catalogue *catalogue, const struct backup *opened, struct error *err)
{
    struct backup_link *grown =
        array_grow(catalogue->links, catalogue->count + 1, sizeof *grown, &catalogue->room);
    if (grown == NULL) {
        return error_no_memory(err);
    }
    catalogue->links = grown;
    struct backup_link *link = &grown[catalogue->count];
    *link = (struct backup_link){
        .head = opened->head, .size = opened->size, .is_cut = !backup_has_end(opened)};
    /* With strdup(), gcc's analyzer loses the pointer in the array and reports a leak. */
    if (asprintf(&link->path, "%s", opened->path) < 0) {
        return error_no_memory(err);
    }
    catalogue->count++;
    return STATUS_OK;
}

int backup_catalogue_add_file(
    struct backup_catalogue *catalogue, const char *path, struct error *err)
{
    struct backup backup;
    int status = backup_open(&backup, path, err);
    if (status == STATUS_OK) {
        status = backup_catalogue_add(catalogue, &backup, err);
        backup_close(&backup);
    }
    return status;
}

/* Notes the directory, and returns true if it was noted before. Without memory it is read again. */
static bool note_directory(struct backup_catalogue *catalogue, const char *path)
{
    struct stat st;
    if (stat(path, &st) != 0) {
        return false;
    }
    for (size_t i = 0; i < catalogue->directory_count; i++) {
        const struct stat *known = &catalogue->directories[i];
        if (known->st_dev == st.st_dev && known->st_ino == st.st_ino) {
            return true;
        }
    }
    struct stat *grown = array_grow(catalogue->directories, catalogue->directory_count + 1,
        sizeof st, &catalogue->directory_room);
    if (grown != NULL) {
        catalogue->directories = grown;
        grown[catalogue->directory_count++] = st;
    }
    return false;
}

/* Joins a path without a needless "./" or "/", because the path is shown to the user. */
static bool join(char out[DIRECTORY_PATH_SIZE], const char *directory, const char *name)
{
    const size_t size = strlen(directory);
    const bool is_here = strcmp(directory, ".") == 0;
    const bool has_slash = size > 0 && directory[size - 1] == '/';
    return snprintf(out, DIRECTORY_PATH_SIZE, "%s%s%s", is_here ? "" : directory,
               is_here || has_slash ? "" : "/", name) < DIRECTORY_PATH_SIZE;
}

static int is_finished(const struct dirent *entry)
{
    const char *dot = strrchr(entry->d_name, '.');
    return dot == NULL || strcmp(dot, ".new") != 0;
}

int backup_catalogue_add_directory(
    struct backup_catalogue *catalogue, const char *path, struct error *err)
{
    struct dirent **entries;
    int status = STATUS_OK;
    if (note_directory(catalogue, path)) {
        return STATUS_OK;
    }
    int count = scandir(path, &entries, is_finished, alphasort);
    if (count < 0) {
        return error_set(
            err, STATUS_IO, "cannot list the directory %s: %s", path, strerrordesc_np(errno));
    }
    for (int i = 0; i < count; i++) {
        char file[DIRECTORY_PATH_SIZE];
        struct stat st;
        struct error failure;
        /* Only regular files are opened, because opening a pipe would block for ever. */
        if (join(file, path, entries[i]->d_name) && stat(file, &st) == 0 && S_ISREG(st.st_mode) &&
            backup_catalogue_add_file(catalogue, file, &failure) == STATUS_NO_MEMORY) {
            status = error_no_memory(err);
        }
        free(entries[i]);
    }
    free((void *)entries);
    return status;
}

int backup_catalogue_add_beside(
    struct backup_catalogue *catalogue, const char *path, struct error *err)
{
    char file[PATH_MAX];
    (void)snprintf(file, sizeof file, "%s", path);
    /* NOLINTBEGIN(concurrency-mt-unsafe): the dirname() of glibc changes only its argument. */
    int status = backup_catalogue_add_directory(catalogue, dirname(file), err);
    if (status != STATUS_NO_MEMORY && realpath(path, file) != NULL) {
        status = backup_catalogue_add_directory(catalogue, dirname(file), err);
    }
    /* NOLINTEND(concurrency-mt-unsafe) */
    return status == STATUS_NO_MEMORY ? status : STATUS_OK;
}

void backup_catalogue_free(struct backup_catalogue *catalogue)
{
    for (size_t i = 0; i < catalogue->count; i++) {
        free(catalogue->links[i].path);
    }
    free(catalogue->links);
    free(catalogue->directories);
    *catalogue = (struct backup_catalogue){0};
}

/* Whether `head` continues `before`. Matching ids are not enough: anybody can forge a header. */
static bool follows(const struct backup_head *head, const struct backup_head *before)
{
    const struct backup_previous *previous = &head->previous;
    return memcmp(previous->id, before->id, SHA256_SIZE) == 0 &&
        previous->links - 1 == before->previous.links &&
        previous->last_index == before->last_index &&
        memcmp(previous->digest, before->digest, SHA256_SIZE) == 0 &&
        memcmp(previous->full_id, backup_full_id(before), SHA256_SIZE) == 0 &&
        memcmp(head->cluster, before->cluster, UUID_SIZE) == 0 && head->epoch == before->epoch &&
        head->group == before->group && head->sealed == before->sealed &&
        memcmp(head->recipient, before->recipient, sizeof head->recipient) == 0 &&
        head->scrubbed_index == before->scrubbed_index &&
        (head->last_index > before->last_index ||
            (head->last_term == before->last_term &&
                memcmp(head->digest, before->digest, SHA256_SIZE) == 0));
}

const struct backup_link *backup_catalogue_previous(
    const struct backup_catalogue *catalogue, const struct backup_link *link)
{
    const struct backup_link *found = NULL;
    for (size_t i = 0; i < catalogue->count && backup_is_increment(&link->head); i++) {
        const struct backup_link *other = &catalogue->links[i];
        if (follows(&link->head, &other->head) &&
            (found == NULL || (found->is_cut && !other->is_cut))) {
            found = other;
        }
    }
    return found;
}

const struct backup_link *backup_catalogue_break(
    const struct backup_catalogue *catalogue, const struct backup_link *last)
{
    while (!last->is_cut && backup_is_increment(&last->head)) {
        const struct backup_link *previous = backup_catalogue_previous(catalogue, last);
        if (previous == NULL) {
            return last;
        }
        last = previous;
    }
    return last->is_cut ? last : NULL;
}
