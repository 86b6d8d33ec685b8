/* The backups that this node has made in its directory. Their names say which are its own, and
 * their heads which one follows which.
 *
 * Threads: one at a time for each list. It waits for a disk, so not the loop. */
#ifndef NODE_BACKUP_OWN_BACKUPS_H
#define NODE_BACKUP_OWN_BACKUPS_H

#include "base/directory.h"
#include "storage/backup.h"

struct own_backup {
    int64_t at_ms; /* From its name, so in whole seconds. */
    bool is_increment;
    /* The at_ms of the full backup of its chain, which may be missing. An increment without a head
     * counts to the chain before it. */
    int64_t chain_ms;
    /* The rest is zero if the head cannot be read. */
    bool has_head, has_end;
    uint64_t size;
    uint64_t scrubbed; /* How far it is scrubbed. 0 also if it is of another log. */
    struct backup_head head;
};

struct own_backups {
    const char *directory;             /* Borrowed, and set by the owner. */
    const struct state_identity *node; /* The same. */
    struct own_backup *at;             /* Newest first. */
    size_t count;
    size_t room;
};

/* Replaces the list by what is in the directory. It reads the head and the end of each file. */
int own_backups_read(struct own_backups *own, struct error *err);
void own_backups_free(struct own_backups *own);

/* Only at_ms and is_increment of the backup count. */
int own_backups_path(const struct own_backups *own, const struct own_backup *backup,
    char path[DIRECTORY_PATH_SIZE], struct error *err);

/* One from the future was made under a wrong clock, and is not the newest. NULL: there is none. */
const struct own_backup *own_backups_newest(const struct own_backups *own, int64_t now_ms);
/* The link that this one follows. NULL: it is missing, or this one is a full backup. */
const struct own_backup *own_backups_previous(
    const struct own_backups *own, const struct own_backup *link);
/* Whether all links up to this one are there, each with its head and its end. */
bool own_backups_is_unbroken(const struct own_backups *own, const struct own_backup *last);
/* The bytes of all links up to this one. A full backup in their place takes about as many. */
uint64_t own_backups_bytes(const struct own_backups *own, const struct own_backup *last);

/* An earlier process may have been killed while it wrote. */
void own_backups_remove_unfinished(const struct own_backups *own);

#endif
