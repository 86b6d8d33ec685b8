/* Makes directories that a power cut does not undo. The name of a new file is on stable storage
 * only when the directory that holds it has been flushed.
 *
 * Threads: any. */
#ifndef BASE_DIRECTORY_H
#define BASE_DIRECTORY_H

#include "base/status.h"

#include <stdbool.h>
#include <stddef.h>

/* The longest path that this program builds. */
enum { DIRECTORY_PATH_SIZE = 4096 };

bool directory_exists(const char *path);

/* Whether both paths exist and lead to the same directory or file, also through links. */
bool directory_is_same(const char *one, const char *other);

/* Makes path and the directories above it, if they are missing, with mode 0700. Flushes the name
 * of each one, also of those that exist: the process that made them may have been killed before it
 * did. */
int directory_make(const char *path, struct error *err);

/* Like directory_make(), but makes only path itself: the directory above it must exist. */
int directory_make_one(const char *path, struct error *err);

/* Makes and flushes only the directories that are missing. The umask decides who may read them. */
int directory_make_by_umask(const char *path, struct error *err);

/* Both flush the names in the directory to the disk. After a failure errno has the reason. */
int directory_sync(const char *path);
int directory_sync_fd(int fd);

/* Flushes the name of path itself, in the directory that holds it. */
int directory_sync_parent(const char *path);

/* Writes the parent directory of path to out, and returns out. out is empty if it is too small. */
const char *directory_parent(const char *path, char out[DIRECTORY_PATH_SIZE]);

/* Writes path/name to out. Returns STATUS_TOO_LARGE if it does not fit. */
int directory_join(char out[DIRECTORY_PATH_SIZE], const char *path, const char *name);

#endif
