/* Writes and reads the archive of a school year as a directory. Threads: one. */
#ifndef CLI_AUDIT_ARCHIVE_ARCHIVE_DIRECTORY_H
#define CLI_AUDIT_ARCHIVE_ARCHIVE_DIRECTORY_H

#include "documents/archive/archive_check.h"

/* Fails unless `path` is free or an empty directory, and can be made. */
int archive_directory_check_free(const char *path, struct error *err);

/* Writes the directory under another name, flushes it and renames it, so `path` has all files or
 * none. Only its owner can open the directory. */
int archive_directory_write(const char *path, struct archive_files files, struct error *err);

/* Maps all files in and below the directory. Call archive_directory_free() in every case. */
int archive_directory_read(const char *path, struct archive_files *files, struct error *err);
void archive_directory_free(struct archive_files *files);

#endif
