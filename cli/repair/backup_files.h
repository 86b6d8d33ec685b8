/* Handles the homework files beside a backup, for backup save, verify, restore and mend.
 *
 * Threads: one. */
#ifndef CLI_REPAIR_BACKUP_FILES_H
#define CLI_REPAIR_BACKUP_FILES_H

#include "cli/client/session.h"
#include "storage/chain/backup_chain.h"
#include "storage/files/backup_copies.h"

#include <jansson.h>

/* Zero this struct before use. The owner frees list.at. */
struct backup_files {
    uint64_t until; /* backup_validate() lists the files that the log had at this index. */
    struct stored_files list;
    bool is_unknown;    /* No log or stored list shows which files the backup needs. */
    bool is_purge_left; /* The copy of a file that a head has deleted could not be removed. */
    size_t counts[COPY_STATES]; /* The number of copies in each state. */
    size_t written;             /* How many copies were made. */
    size_t unwritten;           /* How many good copies the data directory could not take. */
    /* The files that the data directory's log needs now, sorted. NULL: the same as the backup. */
    const struct stored_files *named;
    size_t unnamed; /* How many good copies were left out because `named` lacks them. */
};

/* These three print each missing or damaged file to standard error, up to a limit. */

/* Verifies the copy of each homework file, beside any backup of the chain. If the chain cannot be
 * decrypted, the lists stored beside the backups say which files exist. Returns an exit code. */
int backup_files_verify(struct backup_files *files, const struct backup_chain *chain);
/* Puts each listed file into the data directory, unless a good copy is there. */
void backup_files_restore(
    struct backup_files *files, const struct backup_chain *chain, const char *data);
/* Downloads from this node the list, and all copies that are not beside the last backup yet. Then
 * removes the copies that no backup of the directory needs. Returns an exit code. */
int backup_files_save(struct backup_files *files, const struct backup_chain *chain,
    struct cli_session *session, unsigned endpoint);

/* Returns whether there is a folder of files beside any backup of the chain. */
bool backup_files_are_beside(const struct backup_chain *chain);

/* Counts one file's copy, and prints it if it is missing or damaged. For backup_files_save.c. */
void backup_files_count(struct backup_files *files, const struct stored_file *file,
    enum backup_copy_state state, const char *why);

/* Returns how many files are lacking although nobody has deleted them. */
size_t backup_files_lacking(const struct backup_files *files);
/* Prints a summary of the homework files, or nothing if the backup is known to need none. */
void backup_files_print(const struct backup_files *files);
/* Returns an object that the caller frees, or NULL if memory runs out. */
json_t *backup_files_json(const struct backup_files *files);

#endif
