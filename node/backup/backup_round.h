/* One round of work in the backup directory, in short steps. A round saves a backup and then
 * deletes those that are no longer needed, or it only checks what the directory contains.
 *
 * A backup gets its name only after it was flushed, read again and verified. With `full_every` it
 * is incremental, unless a full one is needed: the chain is too old, backup_follow() refuses, or
 * chain_check.h finds a fault. A full backup recomputes all hashes.
 *
 * A round reads no clock and asks no member, so a test can simulate years.
 *
 * Threads: one at a time. It waits for disks, so not the loop. */
#ifndef NODE_BACKUP_BACKUP_ROUND_H
#define NODE_BACKUP_BACKUP_ROUND_H

#include "node/backup/chain_check.h"
#include "node/backup/own_chains.h"
#include "node/common/backup_findings.h"
#include "storage/backup_file.h"

/* No backup takes the last GiB of a disk. The journal needs it. */
enum { BACKUP_LEAVES = 1 << 30, BACKUP_OWN_KEYS_MAX = 32 };

enum backup_stage {
    BACKUP_IDLE,
    BACKUP_POLL,
    BACKUP_BEGIN,
    BACKUP_CHECK,
    BACKUP_WRITE,
    BACKUP_VERIFY,
    BACKUP_COMPARE,
    BACKUP_READ_BACK,
    BACKUP_DELETE,
};

/* All pointers are borrowed. */
struct backup_place {
    const struct config_backup *config;
    const struct state_identity *node;
    const char *data; /* The data directory. */
    struct journal *journal;
    const struct log *log;
    struct log_differs *differs; /* If it reports a changed log: no deletion, no new full backup. */
};

/* The state of the node when a round begins. */
struct backup_moment {
    bool saves;         /* If false, the round only checks, and deletes nothing. */
    bool is_up_to_date; /* The node is not catching up. */
    int64_t clock_ms;   /* This machine's clock. It is used only for file names. */
    int64_t agreed_ms;  /* The trusted time. 0: the members disagree, so nothing is deleted. */
    struct backup_recipient recipient;
    struct other_members others;
    /* The backup encryption keys that the CA has named. Set only if it has replaced another CA. */
    unsigned own_key_count;
    uint8_t own_keys[BACKUP_OWN_KEYS_MAX][BACKUP_CIPHER_KEY_SIZE];
};

struct backup_round {
    enum backup_stage stage; /* The next step. */
    /* ---- results of the last step ---- */
    const struct own_backup *deleted; /* The backup that was deleted. NULL: none. */
    const char *why_deleted;
    struct error trouble; /* A problem that does not end the round, but must be reported. */
    /* ---- results of the last round ---- */
    struct backup_moment moment;
    struct backup_head head;
    struct backup_file file;
    struct error why_full; /* Why the backup is a full one. Empty: there was no chain to extend. */
    struct error put_off;  /* Why the full backup that is due is not made. */
    /* ---- the state of the directory, after a successful round ---- */
    struct backup_findings findings;
    struct own_backup last; /* The last backup that this node has made. Zeros: none. */
    bool is_broken;         /* No incremental backup can follow `last`. */
    int64_t goes_ms; /* When a chain first becomes due for deletion because texts were erased. */
    unsigned clear_count; /* How many of this node's backups are not encrypted. */
    /* ---- private ---- */
    struct backup_place place;
    struct timespec changed; /* The directory's mtime when the backups were last opened. */
    bool is_known;      /* `findings` is valid as long as the directory's mtime equals `changed`. */
    bool was_measured;  /* The backups were compared with the log when they were last opened. */
    bool had_no_room;   /* The last full backup failed for lack of space. */
    bool waits_to_save; /* A backup follows the check of old ones, which may show a changed log. */
    bool deletes;
    struct own_backups own;
    struct own_backup *follows; /* The backup before the new incremental one. */
    struct own_chains chains;
    struct own_chain *reading;
    size_t next_link; /* The position in own.at of the next backup to consider for deletion. */
    struct chain_check chain;
    struct backup_writer writer;
    struct hash_check hashes;
    struct backup check;
};

void backup_round_init(struct backup_round *round, const struct backup_place *place);
/* Gives up a backup that is not complete. */
void backup_round_close(struct backup_round *round);

void backup_round_begin(struct backup_round *round, const struct backup_moment *moment);
/* Does one step. Call it until the stage is BACKUP_IDLE; a failure sets that stage too. Returns
 * STATUS_UNAVAILABLE if the disk is not mounted. */
int backup_round_step(struct backup_round *round, struct error *err);

/* Whether a backup should be made early: the last one is for another recipient, or is older than a
 * scrub or a restore. With chains, also if no incremental backup can follow the last one, or an
 * older chain is due for deletion. Does not access the disk. */
bool backup_round_is_outdated(const struct backup_round *round, const struct backup_moment *moment);

#endif
