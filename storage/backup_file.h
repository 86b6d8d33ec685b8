/* Writes a file that is either whole or not there, such as a backup. It grows as PATH.new, for its
 * owner alone. When it is flushed and verified, it gets its name.
 *
 *     backup_file_create()  →  backup_file_add()  →  backup_file_flush()  →  verify file.fresh
 *     →  backup_file_install()
 *
 * Threads: one at a time. */
#ifndef STORAGE_BACKUP_FILE_H
#define STORAGE_BACKUP_FILE_H

#include "base/bytes.h"
#include "base/directory.h"

struct backup_file {
    char path[DIRECTORY_PATH_SIZE];
    char fresh[DIRECTORY_PATH_SIZE]; /* PATH.new */
    int fd;
    size_t unflushed; /* Private: bytes written since the last flush. */
};

/* Creates PATH.new, and replaces what an earlier attempt may have left. STATUS_EXISTS: PATH exists.
 * STATUS_LOCKED: another process writes the file. */
int backup_file_create(struct backup_file *file, const char *path, struct error *err);
/* Appends data, and flushes now and then: one large flush would delay the flushes of the log. */
int backup_file_add(struct backup_file *file, struct bytes data, struct error *err);
/* Flushes the file. Later reads of it come from the disk, not from the page cache. */
int backup_file_flush(struct backup_file *file, struct error *err);
/* Renames the file to PATH, and flushes that. If PATH exists, it fails with STATUS_EXISTS. */
int backup_file_install(struct backup_file *file, struct error *err);
/* Removes PATH.new. Does nothing after backup_file_install(). */
void backup_file_abandon(struct backup_file *file);

#endif
