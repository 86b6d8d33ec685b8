/* Makes directories that a power cut does not undo. The name of a new file is on stable storage
 * only when the directory that holds it has been flushed.
 *
 * Threads: any. */
#ifndef STORAGE_DISK_DIRECTORY_H
#define STORAGE_DISK_DIRECTORY_H

#include "base/status.h"

#include <stddef.h>

/* The longest path that this program builds. */
enum { DIRECTORY_PATH_SIZE = 4096 };

/* Makes path and the directories above it, if they are missing, with mode 0700. Flushes the name
 * of each one, also of those that exist: the process that made them may have been killed before it
 * did. */
int directory_make(const char *path, struct error *err);

/* Flushes the names in the directory. */
int directory_sync(const char *path);

/* Flushes the name of path itself, in the directory that holds it. */
int directory_sync_parent(const char *path);

/* Writes path/name to out. STATUS_TOO_LARGE if it does not fit. */
int directory_join(char out[DIRECTORY_PATH_SIZE], const char *path, const char *name);

#endif
