/* The files of homework beside a backup, for backup save, verify, restore and mend.
 *
 * Threads: one. */
#ifndef CLI_REPAIR_BACKUP_FILES_H
#define CLI_REPAIR_BACKUP_FILES_H

#include "cli/client/session.h"
#include "storage/chain/backup_chain.h"
#include "storage/files/backup_copies.h"

#include <jansson.h>

/* Zeroed at first. The owner frees list.at. */
struct backup_files {
    uint64_t until; /* backup_validate() lists the files that the log had at this index. */
    struct stored_files list;
    bool is_unknown;    /* Neither the log nor a list beside the backup could say which it needs. */
    bool is_purge_left; /* The copy of a file that a head has deleted could not be removed. */
    size_t counts[COPY_STATES]; /* How their copies were found. */
    size_t written;             /* So many copies were made. */
    size_t unwritten;           /* So many good ones could not be put into a data directory. */
    /* Sorted: what the log of that directory names by now. NULL: the same as the backup. */
    const struct stored_files *named;
    size_t unnamed; /* So many good copies were left out for that reason. */
};

/* These three name each file that is missing or damaged on standard error, up to a limit. */

/* Reads each copy, beside whichever link it lies. If the chain is not readable, so that judging has
 * listed nothing, it takes the lists that lie beside the links. Returns an exit code. */
int backup_files_verify(struct backup_files *files, const struct backup_chain *chain);
/* Puts each listed file into the data directory, unless a good copy is there. */
void backup_files_restore(
    struct backup_files *files, const struct backup_chain *chain, const char *data);
/* Gets the list and all copies that are not beside the last link yet from this node. Then removes
 * what no backup of the directory needs. Returns an exit code. */
int backup_files_save(struct backup_files *files, const struct backup_chain *chain,
    struct cli_session *session, unsigned endpoint);

/* Whether a folder of files lies beside any link. */
bool backup_files_are_beside(const struct backup_chain *chain);

/* For backup_files_save.c: counts a copy, and names it if it is missing or damaged. */
void backup_files_count(struct backup_files *files, const struct stored_file *file,
    enum backup_copy_state state, const char *why);

/* How many are not there, although nobody has deleted them. */
size_t backup_files_lacking(const struct backup_files *files);
/* Prints nothing if the backup is known to need no files. */
void backup_files_print(const struct backup_files *files);
/* The caller frees the object. NULL: no memory. */
json_t *backup_files_json(const struct backup_files *files);

#endif
