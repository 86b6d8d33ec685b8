#include "proto/proof/witness_files.h"

#include "base/directory.h"
#include "base/file.h"

#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

int witness_file_path(
    char out[WITNESS_PATH_SIZE], const char *folder, const char *name, struct error *err)
{
    int size = snprintf(out, WITNESS_PATH_SIZE, "%s/%s", folder, name);
    return size > 0 && size < WITNESS_PATH_SIZE
        ? STATUS_OK
        : error_set(err, STATUS_INVALID, "the path is too long: %s", folder);
}

bool witness_file_exists(const char *folder, const char *name)
{
    char path[WITNESS_PATH_SIZE];
    return witness_file_path(path, folder, name, NULL) == STATUS_OK && access(path, F_OK) == 0;
}

size_t witness_file_size(const char *folder, const char *name)
{
    char path[WITNESS_PATH_SIZE];
    struct stat file;
    return witness_file_path(path, folder, name, NULL) == STATUS_OK && stat(path, &file) == 0
        ? (size_t)file.st_size
        : 0;
}

int witness_file_read(
    const char *folder, const char *name, size_t most, struct buffer *out, struct error *err)
{
    return witness_file_read_at(folder, name, 0, most, out, err);
}

int witness_file_read_at(const char *folder, const char *name, size_t offset, size_t most,
    struct buffer *out, struct error *err)
{
    char path[WITNESS_PATH_SIZE];
    int status = witness_file_path(path, folder, name, err);
    return status != STATUS_OK ? status : file_read_part(path, offset, most, out, err);
}

int witness_file_extend(
    const char *folder, const char *name, size_t offset, struct bytes tail, struct error *err)
{
    char path[WITNESS_PATH_SIZE];
    int status = witness_file_path(path, folder, name, err);
    status = status != STATUS_OK ? status : directory_make_by_umask(folder, err);
    return status != STATUS_OK ? status : file_replace_tail(path, offset, tail, err);
}

int witness_file_replace(
    const char *folder, const char *name, struct bytes contents, struct error *err)
{
    char path[WITNESS_PATH_SIZE];
    char draft[WITNESS_PATH_SIZE];
    int status = witness_file_path(path, folder, name, err);
    /* The temporary name is hidden, so that nobody mistakes a crash's leftover for a checkpoint. */
    status = status != STATUS_OK ? status : witness_file_path(draft, folder, ".new", err);
    status = status != STATUS_OK ? status : directory_make_by_umask(folder, err);
    return status != STATUS_OK ? status
                               : file_replace_through(path, draft, contents, FILE_BY_UMASK, err);
}

int witness_file_remove(const char *folder, const char *name, struct error *err)
{
    char path[WITNESS_PATH_SIZE];
    int status = witness_file_path(path, folder, name, err);
    return status != STATUS_OK ? status : file_remove(path, err);
}
