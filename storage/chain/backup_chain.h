/* Reads a full backup and its increments as one journal, from record 1 on. A full backup alone is a
 * chain of one file. All code that needs the records of a backup reads them here.
 *
 *     backup_chain_open(), or fill the catalogue and backup_chain_take()  →  backup_chain_unseal()
 *     →  backup_chain_next() and backup_record(&chain.file, …)  →  backup_chain_close()
 *
 * Threads: one at a time for each chain, but not an event loop. */
#ifndef STORAGE_CHAIN_BACKUP_CHAIN_H
#define STORAGE_CHAIN_BACKUP_CHAIN_H

#include "storage/chain/backup_catalogue.h"

/* Zero this struct before use. Close it after a failure too. */
struct backup_chain {
    struct backup_catalogue catalogue; /* The backups in which the chain was found. */
    size_t chosen_from; /* Set by the caller: it chose `last` among catalogue.links[0 … this). */
    size_t unreadable;  /* Set by the caller: how many given files had no readable header. */
    const struct backup_link **links; /* The full backup comes first. */
    size_t count;
    const struct backup_link *last;   /* Its head describes the whole journal. */
    const struct backup_link *broken; /* After a failure: the backup that caused it, or NULL. */
    size_t at;                        /* The position in `links` that is being read. */
    struct backup file;               /* The backup at `at`, open at its current block. */
    bool has_key;
    uint8_t private_key[BACKUP_CIPHER_KEY_SIZE];
    bool is_open; /* Private. */
};

/* Finds the chain that ends with this file. The other backups must be beside it. A full backup may
 * be a pipe, which can be read once. Fails as backup_open() and backup_chain_take() do. */
int backup_chain_open(struct backup_chain *chain, const char *path, struct error *err);
/* Finds the chain that ends with this backup of the catalogue, in place of any earlier chain.
 * STATUS_NOT_FOUND: the one before `broken` is missing. STATUS_CORRUPT: `broken` is cut short. */
int backup_chain_take(
    struct backup_chain *chain, const struct backup_link *last, struct error *err);
void backup_chain_close(struct backup_chain *chain);

/* Makes the records of an encrypted chain readable. Call it before backup_chain_next().
 * STATUS_DENIED: the chain is for another key. */
int backup_chain_unseal(struct backup_chain *chain,
    const uint8_t private_key[BACKUP_CIPHER_KEY_SIZE], struct error *err);
bool backup_chain_is_readable(const struct backup_chain *chain);

/* Reads and verifies the next block of records. If file.count is then 0, the chain has ended, and
 * is whole. */
int backup_chain_next(struct backup_chain *chain, struct error *err);
void backup_chain_rewind(struct backup_chain *chain);

#endif
