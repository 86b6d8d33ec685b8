/* Finds the backup that the user has specified: a full backup, the last backup of a chain, a
 * directory, or several of these. If the chain is broken, it explains why.
 *
 * Threads: one. */
#ifndef CLI_REPAIR_BACKUP_FIND_H
#define CLI_REPAIR_BACKUP_FIND_H

#include "storage/chain/backup_chain.h"

struct backup_paths {
    const char *const *at;
    size_t count;
    bool is_quiet; /* Do not print which backups are left out. */
};

/* One file means the chain up to that file. Otherwise the chain that reaches furthest is chosen.
 * Other backups of the chain may be beside the given files. Prints any error, and returns an exit
 * code. `chain` is zeroed, and must be closed in any case. */
int backup_find(struct backup_chain *chain, struct backup_paths paths);
/* Prints the messages that backup_find() omits with is_quiet. */
void backup_find_say_left_out(const struct backup_chain *chain);

/* Checks that the chain has all records of the other specified backups. First call it with *next 0
 * and digest NULL, then with the running digest at each index that it puts in *next, until that is
 * 0. STATUS_PRECONDITION: there are several histories, their ends were printed, *next is 0. */
int backup_find_compare(
    const struct backup_chain *chain, uint64_t *next, const uint8_t *digest, struct error *err);

/* The backups that were specified, but are not part of the chain. */
struct backup_others {
    size_t count;
    size_t damaged; /* How many are damaged, or lack the previous backup of their chain. */
    bool has_other_history;
};
/* Reads the blocks of the other backups, counts these backups, and prints any damage. */
void backup_find_read_others(const struct backup_chain *chain, struct backup_others *others);

/* Prints what can still be restored without the damaged backup. Call it after printing why the
 * chain is unreadable. The chain cannot be read afterwards. */
void backup_find_advise(struct backup_chain *chain);

#endif
