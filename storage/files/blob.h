/* Small files that are written and read whole, and the directories that hold them.
 *
 * Threads: any, but not an event loop. */
#ifndef STORAGE_FILES_BLOB_H
#define STORAGE_FILES_BLOB_H

#include "base/bytes.h"
#include "base/directory.h"
#include "storage/files/stored_file.h"

/* Homework files may not use the last GiB of a disk, because the journal needs it. */
enum { BLOB_LEAVES = 1 << 30 };

/* Returns STATUS_FULL if writing `size` bytes would leave less than `leaves` bytes on that disk. */
int blob_check_room(const char *directory, uint64_t size, uint64_t leaves, struct error *err);

/* Makes or replaces the file, for its owner alone, and its directories, and flushes them. After a
 * power cut the file is whole or unchanged. `leaves` is as for blob_check_room(). */
int blob_write(const char *path, struct bytes data, uint64_t leaves, struct error *err);

/* Reads the file. The caller frees *data. STATUS_NOT_FOUND; STATUS_CORRUPT: it is longer than
 * `most`, or unreadable. from_disk: the file is dropped from the page cache before and after. */
int blob_read(const char *path, size_t most, bool from_disk, uint8_t **data, size_t *size);

/* Removes the file if nobody has written or touched it since before_ms. */
bool blob_remove_older(const char *path, int64_t before_ms);
/* Updates the time for blob_remove_older(), and flushes the file and its name. False: no file. */
bool blob_touch(const char *path);

/* Calls each() with the name of each entry of a directory. Returns false if the directory exists
 * and cannot be read, or if each() has returned false. */
bool blob_each(const char *directory, bool (*each)(void *arg, const char *name), void *arg);

/* Writes DIRECTORY/SCHOOL/HASH, and ".GENERATION" behind it if that is not 0. False: too long. */
bool blob_path(
    char path[DIRECTORY_PATH_SIZE], const char *directory, const struct stored_file *file);
/* For each school's folder in the directory, adds an item in which only `school` is set. */
bool blob_schools(const char *directory, struct stored_files *schools);
/* Adds the files of one school that are named as by blob_path(), without their sizes. It removes
 * the temporary files that a killed blob_write() has left there over an hour ago. */
bool blob_files(const char *directory, uint64_t school, struct stored_files *files);

#endif
