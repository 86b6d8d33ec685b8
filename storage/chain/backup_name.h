/* The names of the backups that a node makes by itself:
 *
 *     zhurnal-a1-20261217T140311Z.backup              a full one
 *     zhurnal-a1-20261218T140311Z.increment.backup    an increment
 *
 * A node deletes no file of another name. So a release that knows no increments neither counts nor
 * deletes one, and because of the last word it keeps their files of homework too. Pure. */
#ifndef STORAGE_CHAIN_BACKUP_NAME_H
#define STORAGE_CHAIN_BACKUP_NAME_H

#include "storage/backup.h"

enum { BACKUP_NAME_SIZE = 64 };

/* Both write the name of a backup. They return false if the time is out of range. */
bool backup_name_make(uint64_t node, int64_t at_ms, char name[BACKUP_NAME_SIZE]);
bool backup_name_make_increment(uint64_t node, int64_t at_ms, char name[BACKUP_NAME_SIZE]);
/* Returns the time in the name of a full or incremental backup. Returns 0 if it is not a name of
 * this node, or the backup is unfinished. */
int64_t backup_name_time(uint64_t node, const char *name);
/* Returns the id of the node in a backup's name, or 0 if the name has none. */
uint64_t backup_name_node(const char *name);
/* Whether a node has made this backup by itself, and it still has a name of that node. */
bool backup_name_is_automatic(const char *name, const struct backup_head *head);
bool backup_name_is_increment(const char *name);
/* Whether this is the temporary name of a full or incremental backup that this node writes. */
bool backup_name_is_unfinished(uint64_t node, const char *name);

#endif
