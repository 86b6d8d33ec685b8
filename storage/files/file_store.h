/* A node's copies of the files of homework: DATA/files/SCHOOL/HASH, as blob_path() names them. A
 * copy has the bytes of the file and nothing else, so sha256sum checks it.
 *
 * Threads: any, but not an event loop. */
#ifndef STORAGE_FILES_FILE_STORE_H
#define STORAGE_FILES_FILE_STORE_H

#include "storage/files/blob.h"

#define FILE_STORE_NAME "files"

struct file_store {
    char path[DIRECTORY_PATH_SIZE];
};

/* Computes the path, without access to the disk. STATUS_TOO_LARGE: `data` is too long. */
int file_store_init(struct file_store *store, const char *data, struct error *err);

/* Stores a copy. The caller has checked the hash. STATUS_FULL: it would use the disk's last GiB. */
int file_store_write(const struct file_store *store, const struct stored_file *file,
    struct bytes data, struct error *err);

/* Reads a copy and checks its hash. The caller frees *data. STATUS_NOT_FOUND, STATUS_CORRUPT,
 * STATUS_IO or STATUS_NO_MEMORY. from_disk: as for blob_read(). */
int file_store_read(
    const struct file_store *store, const struct stored_file *file, bool from_disk, uint8_t **data);
/* Like file_store_read(), but does not return the bytes. */
int file_store_check(
    const struct file_store *store, const struct stored_file *file, bool from_disk);
/* Reads a piece of a copy without checking the hash. False: the copy does not have that piece. */
bool file_store_read_piece(const struct file_store *store, const struct stored_file *file,
    uint64_t offset, uint8_t *piece, size_t size);

/* Whether there is a copy of the right size. */
bool file_store_has(const struct file_store *store, const struct stored_file *file);
/* Whether a good copy of the file is stored already. If so, flushes it and renews its time. */
bool file_store_renew(const struct file_store *store, const struct stored_file *file);

/* Removes a copy that was written before before_ms, or at any time if that is INT64_MAX. Returns
 * false if nothing was removed. */
bool file_store_remove(
    const struct file_store *store, const struct stored_file *file, int64_t before_ms);

#endif
