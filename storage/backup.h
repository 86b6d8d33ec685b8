/* One file of a backup, encrypted or not. A full backup has the records 1 to last_index of a log.
 * An increment has only those behind another file, which its head names. A full backup and its
 * increments form a backup chain: storage/chain/backup_chain.h reads them as one journal.
 * docs/internals/formats.md describes the file for programs that read it without this code.
 * Integers are little-endian:
 *
 *     "zhurnal backup 1" or, for an increment, "zhurnal follow 1", and then blocks:
 *     offset  size  field
 *          0     4  size of the content
 *          4     4  number of records
 *          8     8  index of the first record. 0: the content is a zhurnal.v1.BackupHead
 *         16     4  CRC-32C of the content
 *         20     4  CRC-32C of the 20 bytes before
 *         24     …  content: records as in storage/record.h, one after the other
 *
 * The first block is the head. The last one has no records, and the index last_index + 1. So
 * anybody can see that a backup is whole, also without the key of an encrypted one.
 *
 * In an encrypted backup (storage/backup_cipher.h) the contents are encrypted, except for the head.
 * Each block is bound to the SHA-256 of the head, and to its bytes 4 to 15.
 *
 * Threads: one at a time for each writer or reader. */
#ifndef STORAGE_BACKUP_H
#define STORAGE_BACKUP_H

#include "base/sha256.h"
#include "base/uuid.h"
#include "storage/backup_cipher.h"
#include "storage/log.h"

#include <stdio.h>

enum {
    BACKUP_BLOCK_BYTES = 1 << 20, /* A block ends when its records have this many bytes. */
    BACKUP_BLOCK_MAX = 4 << 20,
    BACKUP_VERSION_SIZE = 32,
};

/* Describes the backups before an increment. All zero in a full backup. */
struct backup_previous {
    uint32_t links; /* The number of earlier backups in the chain, including the full one. */
    /* The next four fields are from the head of the previous backup. */
    uint8_t id[SHA256_SIZE];
    int64_t made_at_ms;
    uint64_t last_index;
    uint8_t digest[SHA256_SIZE];
    /* The next two fields are from the head of the full backup. */
    uint8_t full_id[SHA256_SIZE];
    int64_t full_made_at_ms;
};

struct backup_head {
    uint8_t id[SHA256_SIZE]; /* The hash of the encoded header. Writing and reading set it. */
    uint8_t cluster[UUID_SIZE];
    uint64_t epoch;
    uint32_t group;
    uint64_t node; /* The node that made the backup. */
    char version[BACKUP_VERSION_SIZE];
    int64_t made_at_ms;
    uint64_t last_index, last_term; /* The backup's last record, which is committed. */
    uint8_t digest[SHA256_SIZE];    /* The running digest at last_index. */
    int64_t newest_ms;              /* When the newest entry was recorded. */
    uint64_t scrubbed_index; /* Texts erased up to this index were gone when the backup began. */
    bool sealed;             /* The backup is encrypted for the key `recipient`. */
    uint8_t recipient[BACKUP_CIPHER_KEY_SIZE];
    struct backup_previous previous;
    bool has_list; /* A list of the homework files, even if empty, must lie beside the backup. */
    /* The next two fields are only for automatic backups. Older releases wrote neither. */
    uint64_t number;   /* The sequence number of the backup in its directory. */
    int64_t agreed_ms; /* made_at_ms by the clocks of the members. 0: they did not agree. */
};

static inline bool backup_is_of_epoch(
    const struct backup_head *head, const struct state_identity *node)
{
    return head->epoch == node->epoch && head->group == node->group &&
        memcmp(head->cluster, node->cluster, UUID_SIZE) == 0;
}

static inline bool backup_is_increment(const struct backup_head *head)
{
    return head->previous.links > 0;
}

/* Returns the id of the full backup. It is the same for all backups of a chain. */
static inline const uint8_t *backup_full_id(const struct backup_head *head)
{
    return backup_is_increment(head) ? head->previous.full_id : head->id;
}

static inline int64_t backup_full_made_at_ms(const struct backup_head *head)
{
    return backup_is_increment(head) ? head->previous.full_made_at_ms : head->made_at_ms;
}

/* ---- writing ---- */

struct backup_writer {
    struct backup_head head;
    const struct log *log;
    uint64_t next; /* The index of the next record to write. 0: the head comes next. */
    bool ended;
    struct backup_cipher seal;
};

/* Turns the head of a full backup of this log into the head of an increment after `last`. No
 * private key is needed, and the increment may have no records. STATUS_PRECONDITION: no increment
 * can follow `last`. Then err has the reason, and the head is unchanged. */
int backup_follow(struct backup_head *head, const struct backup_head *last, const struct log *log,
    struct error *err);

/* Begins a backup of the log, which must hold head->last_index. Nothing is read yet. */
void backup_begin(
    struct backup_writer *writer, const struct backup_head *head, const struct log *log);
/* Makes the next bytes of the file. The caller frees *data. *size 0: there are no more. */
int backup_make(struct backup_writer *writer, uint8_t **data, size_t *size, struct error *err);
/* Returns the index of the last record up to the end of this block, for showing progress. */
uint64_t backup_block_end(struct bytes block);

/* ---- reading ---- */

struct backup {
    struct backup_head head;
    uint64_t first, count; /* The first index and the number of records of the current block. */
    uint64_t size;         /* The size of the file. */
    uint64_t at;           /* The offset of the next block. */
    const char *path;
    /* Private. */
    FILE *file;
    uint64_t expected; /* The index with which the next block must begin. */
    bool ended, readable;
    struct backup_cipher seal;
    uint8_t sealed_key[BACKUP_CIPHER_SEALED_KEY_SIZE], stream_header[BACKUP_CIPHER_HEADER_SIZE];
    uint8_t *content, *plain; /* A block as read, and decrypted. BACKUP_BLOCK_MAX bytes each. */
    struct bytes rest;        /* The block's records that are not read yet. */
    uint64_t next;
};

/* Opens one file, which may be an increment, and reads its head. path is borrowed. For damage,
 * every function below returns STATUS_CORRUPT, with the position in the message. */
int backup_open(struct backup *backup, const char *path, struct error *err);
void backup_close(struct backup *backup);
/* Reads the head from the beginning of a file that is in memory. */
int backup_decode_head(struct bytes beginning, struct backup_head *head, struct error *err);
/* Whether the file ends with its last block, so that it is not cut short. It reads nothing else. */
bool backup_has_end(const struct backup *backup);

/* Makes the records of an encrypted backup readable. Call it before backup_next(). STATUS_DENIED:
 * the backup is for another key. */
int backup_unseal(
    struct backup *backup, const uint8_t private_key[BACKUP_CIPHER_KEY_SIZE], struct error *err);
/* Returns false if the backup is encrypted, and backup_unseal() was not called. */
bool backup_is_readable(const struct backup *backup);

/* Reads the next block and verifies it. count 0: the backup ends here, and is whole. */
int backup_next(struct backup *backup, struct error *err);
/* Continues at a block that was reached before, given its offset and its first record. Do not call
 * it after backup_unseal(): an encrypted block can only be decrypted after the one before it. */
int backup_seek(struct backup *backup, uint64_t at, uint64_t first, struct error *err);
/* Gets the next record of the block, which is valid until backup_next(). Returns false at the end
 * of the block (err->status is STATUS_OK), or if the record cannot be read (err says why). */
bool backup_record(struct backup *backup, struct record *record, struct error *err);

#endif
