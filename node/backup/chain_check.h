/* Checks a chain of backups before an increment is added to it:
 *
 * - The digest at its end, extended by the new records, must be the digest of the journal.
 * - A part of its files is read again. That part has a limit, so the work does not grow with the
 *   journal: the newest increments, and each time the next piece of the full backup.
 *
 * Threads: one at a time. It waits for disks, so not the loop. */
#ifndef NODE_BACKUP_CHAIN_CHECK_H
#define NODE_BACKUP_CHAIN_CHECK_H

#include "journal/journal.h"
#include "node/backup/own_backups.h"
#include "node/service/backup.h"

enum { CHAIN_CHECK_BYTES = 32 << 20 }; /* Read limit for increments, and for the full backup. */

/* The state of the check of one backup chain. Zero it before its first use. */
struct chain_check {
    struct own_backup *link; /* The backup to read next. NULL: the check has ended. */
    /* Private. */
    const struct own_backups *own;
    const struct backup_head *head;
    struct backup_digest digest;
    uint64_t bytes_max, bytes;
    char path[DIRECTORY_PATH_SIZE];
    struct backup file;
    bool is_open;
    struct { /* Where the last check stopped reading a full backup. The next goes on there. */
        uint8_t id[SHA256_SIZE];
        uint64_t at, first;
    } stop;
};

/* `head` describes the increment that will follow `last`. `own`, `last` and `head` are borrowed.
 * bytes_max is CHAIN_CHECK_BYTES, or UINT64_MAX to read all files from their beginnings. If `head`
 * is that of `last`, only the files are checked, and a step needs no journal and no log. */
void chain_check_begin(struct chain_check *check, const struct own_backups *own,
    struct own_backup *last, const struct backup_head *head, uint64_t bytes_max);
/* Does some milliseconds of the work. After a failure, err says why the chain must not be extended,
 * and a backup that could not be read is marked as damaged. */
int chain_check_step(
    struct chain_check *check, struct journal *journal, const struct log *log, struct error *err);
/* Ends the check. It may be called at any time, also before the check is complete. */
void chain_check_end(struct chain_check *check);

#endif
