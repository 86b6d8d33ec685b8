#include "cli/audit/archive/archive_directory.h"

#include "base/directory.h"
#include "base/file.h"
#include "cli/common/scratch.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <fts.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

enum { FILES_MAX = 10000, NAME_SIZE = 512 };

/* Copies the path without its trailing slashes. */
static const char *trimmed(const char *path, char out[CLI_PATH_SIZE])
{
    size_t size = strlen(path);
    while (size > 1 && path[size - 1] == '/') {
        size--;
    }
    (void)snprintf(out, CLI_PATH_SIZE, "%.*s", (int)size, path);
    return out;
}

static int is_not_dots(const struct dirent *entry)
{
    return strcmp(entry->d_name, ".") != 0 && strcmp(entry->d_name, "..") != 0;
}

int archive_directory_check_free(const char *path, struct error *err)
{
    char text[DIRECTORY_PATH_SIZE];
    struct stat own;
    struct stat above;
    struct dirent **names = NULL;
    const char *parent = directory_parent(path, text);
    if (stat(parent, &above) != 0 || access(parent, W_OK) != 0) {
        return file_error(err, "write in", parent);
    }
    if (lstat(path, &own) != 0) {
        return errno == ENOENT && *path != '\0' ? STATUS_OK : file_error(err, "make", path);
    }
    const int count = S_ISDIR(own.st_mode) ? scandir(path, &names, is_not_dots, NULL) : -1;
    for (int i = 0; i < count; i++) {
        free(names[i]);
    }
    free((void *)names);
    /* Accept an empty directory, unless rename() cannot replace it: a mount point, or ".". */
    return count == 0 && own.st_dev == above.st_dev && own.st_ino != above.st_ino
        ? STATUS_OK
        : error_set(err, STATUS_EXISTS, "%s is there already: name a new directory", path);
}

static int write_file(const char *directory, const struct archive_file *file, struct error *err)
{
    char path[DIRECTORY_PATH_SIZE];
    char folder[DIRECTORY_PATH_SIZE];
    int status = directory_join(path, directory, file->name) == STATUS_OK
        ? directory_make_by_umask(directory_parent(path, folder), err)
        : error_set(err, STATUS_TOO_LARGE, "the path is too long: %s", directory);
    return status == STATUS_OK ? file_create(path, file->bytes, FILE_BY_UMASK, err) : status;
}

int archive_directory_write(const char *path, struct archive_files files, struct error *err)
{
    char text[CLI_PATH_SIZE];
    char partial[CLI_PATH_SIZE];
    (void)snprintf(partial, sizeof partial, "%s.unfinished-XXXXXX", trimmed(path, text));
    if (mkdtemp(partial) == NULL) {
        return file_error(err, "make", path);
    }
    int status = STATUS_OK;
    for (size_t i = 0; status == STATUS_OK && i < files.count; i++) {
        status = write_file(partial, &files.at[i], err);
    }
    if (status == STATUS_OK && rename(partial, text) != 0) {
        status = file_error(err, "write", path);
    }
    if (status != STATUS_OK) {
        scratch_remove(partial);
        return status;
    }
    return directory_sync_parent(path) == STATUS_OK ? STATUS_OK : file_error(err, "flush", path);
}

static int map_file(const char *path, struct bytes *bytes, struct error *err)
{
    struct stat file;
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0) {
        return file_error(err, "read", path);
    }
    const void *data = fstat(fd, &file) != 0 ? MAP_FAILED
        : file.st_size > 0 ? mmap(NULL, (size_t)file.st_size, PROT_READ, MAP_PRIVATE, fd, 0)
                           : "";
    int status = data != MAP_FAILED ? STATUS_OK : file_error(err, "read", path);
    *bytes = bytes_of(data, status == STATUS_OK ? (size_t)file.st_size : 0);
    (void)close(fd);
    return status;
}

static int add_file(
    const FTSENT *entry, size_t prefix, struct archive_file *all, size_t *count, struct error *err)
{
    if (*count == FILES_MAX) {
        return error_set(
            err, STATUS_TOO_LARGE, "an archive cannot have more than %d files", FILES_MAX);
    }
    struct archive_file *file = &all[(*count)++];
    char *name = (char *)&all[FILES_MAX] + (size_t)(file - all) * NAME_SIZE;
    (void)snprintf(name, NAME_SIZE, "%s", entry->fts_path + prefix);
    file->name = name;
    return map_file(entry->fts_path, &file->bytes, err);
}

static int by_name(const FTSENT **a, const FTSENT **b)
{
    return strcmp((*a)->fts_name, (*b)->fts_name);
}

int archive_directory_read(const char *path, struct archive_files *files, struct error *err)
{
    char top[CLI_PATH_SIZE];
    char sums[2 * CLI_PATH_SIZE];
    /* The file names are stored after the array, in the same allocation. */
    struct archive_file *all = calloc(FILES_MAX, sizeof *all + NAME_SIZE);
    *files = (struct archive_files){.at = all};
    (void)snprintf(sums, sizeof sums, "%s/" ARCHIVE_SUMS, trimmed(path, top));
    if (access(sums, F_OK) != 0) {
        return errno == ENOTDIR ? error_set(err, STATUS_INVALID,
                                      "%s is not a directory: if it is a zip, unpack it", path)
                                : file_error(err, "read", sums);
    }
    FTS *walk = all != NULL ? fts_open((char *[]){top, NULL}, FTS_LOGICAL, by_name) : NULL;
    if (walk == NULL) {
        return file_error(err, "read", path);
    }
    int status = STATUS_OK;
    const FTSENT *entry;
    while (status == STATUS_OK && (entry = fts_read(walk)) != NULL) {
        errno = entry->fts_errno;
        if (entry->fts_info == FTS_F) {
            status = add_file(entry, strlen(top) + 1, all, &files->count, err);
        } else if (entry->fts_errno != 0) {
            status = file_error(err, "read", entry->fts_path);
        }
    }
    (void)fts_close(walk);
    return status;
}

void archive_directory_free(struct archive_files *files)
{
    for (size_t i = 0; i < files->count; i++) {
        if (files->at[i].bytes.size > 0) {
            (void)munmap((void *)files->at[i].bytes.data, files->at[i].bytes.size);
        }
    }
    free((void *)files->at);
    *files = (struct archive_files){0};
}
