/* What BackupService and the node's own backups share. */
#ifndef NODE_SERVICE_BACKUP_H
#define NODE_SERVICE_BACKUP_H

#include "journal/hash_check.h"
#include "journal/model/source.h"
#include "node/service/service.h"
#include "storage/backup.h"

/* For whom a backup is encrypted. */
struct backup_recipient {
    bool is_set;
    uint8_t key[BACKUP_CIPHER_KEY_SIZE];
};

/* Returns a copy of the present recipient, for another thread. Call it on the loop. */
struct backup_recipient backup_recipient_of(const struct service *service);

/* Registers the calls of backup_copy.c. service_backup_register() calls it. */
int backup_copy_register(struct service *service, struct rpc_server *server);

/* Whether the caller may have a backup. STATUS_PRECONDITION: yes, but no key to encrypt for. */
int backup_check_caller(
    const struct service *service, const struct identity *identity, bool clear, struct error *err);

/* Begins a backup of the journal as the reader sees it. Any thread. */
int backup_describe(const struct state_identity *own, const struct log *log,
    const struct journal_reader *reader, const struct backup_recipient *recipient,
    struct backup_head *head);

/* After each block of a full backup: compares its records with the digest and with the trees of the
 * schools. `check` begins as zeros. A difference is noted in `differs`. The call also fails if
 * `differs` already has one. Any thread. */
int backup_compare_hashes(struct hash_check *check, const struct backup_writer *writer,
    const struct journal_reader *reader, struct log_differs *differs, struct error *err);

/* The digest at the end of a chain, while it is extended by the records of the next incremental
 * backup. It shows whether the chain belongs to this journal. Terms alone do not, because an old
 * copy of a node may have used a term a second time. Any thread. */
struct backup_digest {
    uint64_t index;
    uint8_t value[SHA256_SIZE];
};

struct backup_digest backup_digest_of(const struct backup_head *last);
/* Extends the digest for some milliseconds. Repeat until digest->index is head->last_index. */
int backup_digest_extend(struct backup_digest *digest, const struct backup_head *head,
    const struct journal_reader *reader, struct error *err);
/* Call it when the digest is complete. STATUS_PRECONDITION: the backup would not fit the chain. */
int backup_digest_compare(
    const struct backup_digest *digest, const struct backup_head *head, struct error *err);

#endif
