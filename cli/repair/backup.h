/* The declarations that the parts of zhurnalctl backup share.
 *
 * Threads: one. */
#ifndef CLI_REPAIR_BACKUP_H
#define CLI_REPAIR_BACKUP_H

#include "cli/common/command.h"
#include "cli/common/progress.h"
#include "cli/repair/backup_files.h"
#include "cli/repair/backup_find.h"
#include "journal/verifier.h"
#include "storage/backup_file.h"

struct backup_options {
    bool clear, read_only;
    const char *key; /* The private key. NULL: backup.key in the directory of --tls. */
    const char *after, *data, *until, *address, *by, *why;
    uint64_t node;
};

int backup_save(
    const struct context *context, const struct backup_options *options, const char *path);
/* Writes an encrypted backup of this node into a file that was just created, and reads it back.
 * `after` is the backup that the new one should follow in its chain, or NULL. */
int backup_receive(
    struct cli_session *session, unsigned endpoint, const char *after, struct backup_file *file);
int backup_verify(
    const struct context *context, const struct backup_options *options, struct backup_paths paths);
int backup_make_key(const char *path);
int backup_restore(
    const struct context *context, const struct backup_options *options, struct backup_paths paths);
int backup_repair(
    const struct context *context, const struct backup_options *options, struct backup_paths paths);
/* If text is NULL, prints the current recipient (the public key that encrypts backups). */
int backup_recipient(
    const struct context *context, const struct backup_options *options, const char *text);

/* Makes an encrypted backup readable. The private key is the file `key`, or if that is NULL
 * backup.key in the directory of --tls. */
int backup_make_readable(
    struct backup_chain *chain, const struct context *context, const char *key, struct error *err);
/* Prints why a backup could not be read, and what to do. Returns the exit code. */
int backup_say_failure(struct backup_chain *chain, const struct error *err);

struct backup_pass {
    struct progress progress;
    /* Gets the records of each block. If NULL, only the blocks are verified. */
    int (*take)(void *arg, const struct record *records, size_t count, struct error *err);
    void *arg;
    struct backup_files *files; /* For backup_validate(), which fills its list. May be NULL. */
    /* For backup_validate(): the first index at which to compare other backups. */
    uint64_t compare_at;
    struct backup_others *others; /* Notes a backup of another history. NULL: that is an error. */
};
/* Reads a backup from its first record to its end. With `take`, the backup must be readable. */
int backup_pass(struct backup_chain *chain, struct backup_pass *pass, struct error *err);

/* Validates all records again, and compares the digest with that of each header. `also`, if not
 * NULL, gets the records too. The views that this needs are made in the empty directory `views`,
 * and are left there for a node. If `views` is NULL, a temporary directory is used. */
int backup_validate(struct backup_chain *chain, const struct backup_pass *also, const char *views,
    struct error *err);

/* Prints a summary of a backup, in one line or as JSON. `others` may be NULL. */
int backup_print(const struct context *context, const struct backup_chain *chain,
    const struct backup_files *files, const struct backup_others *others);
/* Prints a line about the backups of a chain, and nothing for a single full backup. */
void backup_print_links(const struct backup_chain *chain);

#endif
