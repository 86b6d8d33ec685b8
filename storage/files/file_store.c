#include "storage/files/file_store.h"

#include <assert.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

enum { NAMES_SIZE = 128 }; /* Enough for a school, a hash and a generation in a path. */

int file_store_init(struct file_store *store, const char *data, struct error *err)
{
    return strlen(data) + NAMES_SIZE < DIRECTORY_PATH_SIZE
        ? directory_join(store->path, data, FILE_STORE_NAME)
        : error_set(err, STATUS_TOO_LARGE, "the path is too long: %s", data);
}

static const char *path_of(
    const struct file_store *store, const struct stored_file *file, char path[DIRECTORY_PATH_SIZE])
{
    bool fits = blob_path(path, store->path, file);
    assert(fits);
    (void)fits;
    return path;
}

int file_store_write(const struct file_store *store, const struct stored_file *file,
    struct bytes data, struct error *err)
{
    char path[DIRECTORY_PATH_SIZE];
    assert(data.size == file->size);
    return blob_write(path_of(store, file, path), data, BLOB_LEAVES, err);
}

int file_store_read(
    const struct file_store *store, const struct stored_file *file, bool from_disk, uint8_t **data)
{
    char path[DIRECTORY_PATH_SIZE];
    size_t size;
    int status = blob_read(path_of(store, file, path), file->size, from_disk, data, &size);
    if (status == STATUS_OK && !stored_file_is(file, bytes_of(*data, size))) {
        free(*data);
        *data = NULL;
        return STATUS_CORRUPT;
    }
    return status;
}

int file_store_check(const struct file_store *store, const struct stored_file *file, bool from_disk)
{
    uint8_t *data;
    int status = file_store_read(store, file, from_disk, &data);
    free(data);
    return status;
}

bool file_store_read_piece(const struct file_store *store, const struct stored_file *file,
    uint64_t offset, uint8_t *piece, size_t size)
{
    char path[DIRECTORY_PATH_SIZE];
    int fd = open(path_of(store, file, path), O_RDONLY | O_CLOEXEC);
    if (fd < 0) {
        return false;
    }
    bool is_read = pread(fd, piece, size, (off_t)offset) == (ssize_t)size;
    (void)close(fd);
    return is_read;
}

bool file_store_has(const struct file_store *store, const struct stored_file *file)
{
    char path[DIRECTORY_PATH_SIZE];
    struct stat st;
    return stat(path_of(store, file, path), &st) == 0 && (uint64_t)st.st_size == file->size;
}

bool file_store_renew(const struct file_store *store, const struct stored_file *file)
{
    char path[DIRECTORY_PATH_SIZE];
    return file_store_check(store, file, false) == STATUS_OK &&
        blob_touch(path_of(store, file, path));
}

bool file_store_remove(
    const struct file_store *store, const struct stored_file *file, int64_t before_ms)
{
    char path[DIRECTORY_PATH_SIZE];
    return blob_remove_older(path_of(store, file, path), before_ms);
}
