/* The backups in this node's directory. Their names say which ones a node has made by itself, and
 * their heads which one follows which.
 *
 * Threads: one at a time for each list. It waits for a disk, so not the loop. */
#ifndef NODE_BACKUP_OWN_BACKUPS_H
#define NODE_BACKUP_OWN_BACKUPS_H

#include "base/directory.h"
#include "storage/backup.h"

#include <limits.h>

struct own_backup {
    char name[NAME_MAX + 1];
    uint64_t maker;          /* The node that has made it by itself. 0: it was saved by hand. */
    int64_t at_ms;           /* From the name that a node has given, so in whole seconds. */
    struct timespec changed; /* When the file was last written. */
    bool is_damaged;         /* Whoever reads it sets this. It lasts until the file changes. */
    /* The rest is zero if the head cannot be read. */
    bool has_head, has_end;
    uint64_t size;
    uint64_t scrubbed; /* How far it is scrubbed. 0 also if it is of another epoch. */
    struct backup_head head;
    struct own_backup *previous; /* Of the same maker. NULL: it is missing, or this one is full. */
};

struct own_backups {
    const char *directory;             /* Borrowed, and set by the owner. */
    const struct state_identity *node; /* The same. */
    struct own_backup *at; /* Newest first: by their last index, then by the order of making. */
    size_t count;
    size_t room;
};

/* Replaces the list by what is in the directory. It reads the head and the end of each file. */
int own_backups_read(struct own_backups *own, struct error *err);
void own_backups_free(struct own_backups *own);

int own_backups_path(const struct own_backups *own, const char *name,
    char path[DIRECTORY_PATH_SIZE], struct error *err);

/* The one that this node has made last. NULL: there is none. The time counts only for a file
 * without a head, which has nothing but its name. */
struct own_backup *own_backups_last(const struct own_backups *own, int64_t now_ms);
/* Goes back from `last`. Returns the first link that is cut or damaged, or whose predecessor is
 * missing. NULL: the chain is there, back to its full backup. */
const struct own_backup *own_backups_break(const struct own_backup *last);
/* The bytes of all links up to this one. A full backup in their place takes about as many. */
uint64_t own_backups_bytes(const struct own_backup *last);
/* For the head of the next backup. */
uint64_t own_backups_next_number(const struct own_backups *own);

/* An earlier process may have been killed while it wrote. */
void own_backups_remove_unfinished(const struct own_backups *own);

#endif
