/* Lists the available backup files, and finds which one follows which, by their heads alone. So no
 * private key is needed, files may be renamed, and chains of several nodes may share a directory.
 *
 * Threads: one at a time for each catalogue, but not an event loop. */
#ifndef STORAGE_CHAIN_BACKUP_CATALOGUE_H
#define STORAGE_CHAIN_BACKUP_CATALOGUE_H

#include "storage/backup.h"

#include <sys/stat.h>

/* A full backup or an increment. */
struct backup_link {
    char *path;
    struct backup_head head;
    uint64_t size;
    bool is_cut; /* The file lacks its end. Other damage is found only by reading all of it. */
};

/* Zeroed at first. Adding a backup may move the array `links`. */
struct backup_catalogue {
    struct backup_link *links; /* In the order in which they were added. */
    size_t count;
    size_t room;
    /* Private: the directories that were read. */
    struct stat *directories;
    size_t directory_count;
    size_t directory_room;
};

int backup_catalogue_add(
    struct backup_catalogue *catalogue, const struct backup *opened, struct error *err);
/* Opens a backup file and adds it. Fails as backup_open() does. */
int backup_catalogue_add_file(
    struct backup_catalogue *catalogue, const char *path, struct error *err);
/* Adds the backups in this directory by the order of their names, but not those below it. It skips
 * the files whose head cannot be read, and the unfinished ones, which end in ".new". It reads no
 * directory twice. */
int backup_catalogue_add_directory(
    struct backup_catalogue *catalogue, const char *path, struct error *err);
/* Adds the backups in the directory of this file, and in that of its target if it is a symbolic
 * link. A directory that cannot be read is skipped. */
int backup_catalogue_add_beside(
    struct backup_catalogue *catalogue, const char *path, struct error *err);
void backup_catalogue_free(struct backup_catalogue *catalogue);

/* Returns the backup that this increment follows. Of several copies it prefers the first that is
 * not cut short. NULL: it is missing, or `link` is a full backup. */
const struct backup_link *backup_catalogue_previous(
    const struct backup_catalogue *catalogue, const struct backup_link *link);
/* Goes back from `last`. Returns the first backup that is cut short, or whose predecessor is
 * missing. NULL: the chain is complete, back to its full backup. */
const struct backup_link *backup_catalogue_break(
    const struct backup_catalogue *catalogue, const struct backup_link *last);

#endif
