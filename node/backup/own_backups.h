/* The backups in this node's directory. A file's name shows whether a node has made the backup
 * automatically, and its head shows which backup it follows.
 *
 * Threads: one at a time for each list. It waits for a disk, so not the loop. */
#ifndef NODE_BACKUP_OWN_BACKUPS_H
#define NODE_BACKUP_OWN_BACKUPS_H

#include "base/directory.h"
#include "storage/backup.h"

#include <limits.h>

struct own_backup {
    char name[NAME_MAX + 1];
    uint64_t maker;          /* The node that has made it automatically. 0: it was saved by hand. */
    int64_t at_ms;           /* The time in the file's name, so in whole seconds. */
    struct timespec changed; /* When the file was last written. */
    bool is_damaged;         /* Set by a reader that finds damage, until the file changes. */
    /* The fields below are zero if the head cannot be read. */
    bool has_head, has_end;
    uint64_t size;
    uint64_t scrubbed; /* Its scrubbed index (node/erasure/README.md); 0 if of another epoch. */
    struct backup_head head;
    struct own_backup *previous; /* Has the same maker. NULL: it is missing, or this one is full. */
};

struct own_backups {
    const char *directory;             /* Borrowed, and set by the owner. */
    const struct state_identity *node; /* This node's identity. Borrowed, and set by the owner. */
    struct own_backup *at; /* Newest first: by their last index, then by the order of making. */
    size_t count;
    size_t room;
};

/* Replaces the list by what is in the directory. It reads the head and the end of each file. */
int own_backups_read(struct own_backups *own, struct error *err);
void own_backups_free(struct own_backups *own);

int own_backups_path(const struct own_backups *own, const char *name,
    char path[DIRECTORY_PATH_SIZE], struct error *err);

/* Returns the backup that this node has made last, or NULL. A file without a readable head is dated
 * by its name, and is ignored if that date is after now_ms. */
struct own_backup *own_backups_last(const struct own_backups *own, int64_t now_ms);
/* Follows the chain back from `last`. Returns the first backup that is truncated or damaged, or
 * whose predecessor is missing. NULL: the chain is complete, back to its full backup. */
const struct own_backup *own_backups_break(const struct own_backup *last);
/* Returns the size of the chain up to `last`. A new full backup needs about as many bytes. */
uint64_t own_backups_bytes(const struct own_backup *last);
/* Returns the number for the head of the next backup. */
uint64_t own_backups_next_number(const struct own_backups *own);

/* Removes the files of an earlier process that was killed while it wrote a backup. */
void own_backups_remove_unfinished(const struct own_backups *own);

#endif
