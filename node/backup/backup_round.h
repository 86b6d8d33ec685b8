/* One round of work in the directory of the backups, in short steps. It saves a backup and then
 * deletes those that may go, or it only looks at what is there.
 *
 * A backup gets its name only when it was flushed, read again and verified. With `full_every` it is
 * an increment to the last one, unless something speaks for a full one: the age of the chain, what
 * backup_follow() refuses, or what chain_check.h finds. A full one recomputes all hashes.
 *
 * It reads no clock and asks no member, so a test can lead it through years.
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

/* All of it is borrowed. */
struct backup_place {
    const struct config_backup *config;
    const struct state_identity *node;
    const char *data; /* The data directory. */
    struct journal *journal;
    const struct log *log;
    struct log_differs *differs; /* While it does, no backup goes, and no full one is added. */
};

/* How things stand when a round begins. */
struct backup_moment {
    bool saves;         /* Otherwise the round only looks, and deletes nothing. */
    bool is_up_to_date; /* The node is not catching up. */
    int64_t clock_ms;   /* Of this machine. It gives only names. */
    int64_t agreed_ms;  /* The sure time. 0: the members do not agree, and nothing is deleted. */
    struct backup_recipient recipient;
    struct other_members others;
    /* Only under an authority that has replaced another one: the recipients that it has named. */
    unsigned own_key_count;
    uint8_t own_keys[BACKUP_OWN_KEYS_MAX][BACKUP_CIPHER_KEY_SIZE];
};

struct backup_round {
    enum backup_stage stage; /* The next step. */
    /* ---- of the last step ---- */
    const struct own_backup *deleted; /* NULL: none. */
    const char *why_deleted;
    struct error trouble; /* It ends nothing, but the administrator should know. */
    /* ---- of the last round ---- */
    struct backup_moment moment;
    struct backup_head head;
    struct backup_file file;
    struct error why_full; /* Its text is empty if there was no chain to add to. */
    struct error put_off;  /* Why the full backup that is due is not made. */
    /* ---- of the directory, when a round has ended well ---- */
    struct backup_findings findings;
    struct own_backup last; /* That this node has made. Zeros: there is none. */
    bool is_broken;         /* No increment can follow it. */
    int64_t goes_ms;        /* As backup_retention_next_ms() says. */
    unsigned clear_count;   /* So many of this node's backups are not encrypted. */
    /* ---- private ---- */
    struct backup_place place;
    struct timespec changed; /* The directory's time when the backups were last opened. */
    bool is_known;           /* What was found then still holds, if that time is the same. */
    bool was_measured;       /* They were compared with the log then. */
    bool had_no_room;        /* The last full backup failed for that reason. */
    bool waits_to_save; /* It looks first, because the backups may show that the log was changed. */
    bool deletes;
    struct own_backups own;
    struct own_backup *follows; /* The link before the increment. */
    struct own_chains chains;
    struct own_chain *reading;
    size_t next_link; /* To be deleted, if it may go. */
    struct chain_check chain;
    struct backup_writer writer;
    struct hash_check hashes;
    struct backup check;
};

void backup_round_init(struct backup_round *round, const struct backup_place *place);
/* Gives up a backup that is not complete. */
void backup_round_close(struct backup_round *round);

void backup_round_begin(struct backup_round *round, const struct backup_moment *moment);
/* Call it until the stage is BACKUP_IDLE, as it is after a failure too. STATUS_UNAVAILABLE: the
 * disk is not mounted. */
int backup_round_step(struct backup_round *round, struct error *err);

/* Whether a backup should be made before its time: the last one is for another recipient, or is
 * older than a scrub or a restore. With chains also if no increment can follow it, and when an
 * older chain must go. It touches no disk. */
bool backup_round_is_outdated(const struct backup_round *round, const struct backup_moment *moment);

#endif
