#include "storage/chain/backup_chain.h"

#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>
#include <sys/stat.h>

static void close_file(struct backup_chain *chain)
{
    backup_close(&chain->file);
    chain->is_open = false;
}

/* ---- finding the backups of the chain ---- */

static int say_broken(const struct backup_link *link, struct error *err)
{
    if (link->is_cut) {
        return error_set(err, STATUS_CORRUPT,
            "%s is cut short after %" PRIu64 " bytes, or its end is damaged", link->path,
            link->size);
    }
    return error_set(err, STATUS_NOT_FOUND,
        "%s is an incremental backup, and the backup before it is missing: that one ends at index "
        "%" PRIu64,
        link->path, link->head.previous.last_index);
}

int backup_chain_take(struct backup_chain *chain, const struct backup_link *last, struct error *err)
{
    chain->last = last;
    chain->count = chain->at = 0;
    /* A full backup alone is not checked here: reading it gives a more exact error message. */
    chain->broken =
        backup_is_increment(&last->head) ? backup_catalogue_break(&chain->catalogue, last) : NULL;
    if (chain->broken != NULL) {
        return say_broken(chain->broken, err);
    }
    const size_t count = (size_t)last->head.previous.links + 1;
    free((void *)chain->links);
    chain->links = (const struct backup_link **)calloc(count, sizeof *chain->links);
    if (chain->links == NULL) {
        return error_no_memory(err);
    }
    chain->count = count;
    for (size_t i = count; i > 0; last = backup_catalogue_previous(&chain->catalogue, last)) {
        chain->links[--i] = last;
    }
    return STATUS_OK;
}

int backup_chain_open(struct backup_chain *chain, const char *path, struct error *err)
{
    struct stat st;
    int status = backup_open(&chain->file, path, err);
    if (status == STATUS_OK) {
        status = backup_catalogue_add(&chain->catalogue, &chain->file, err);
    }
    if (status != STATUS_OK) {
        return status;
    }
    chain->file.path = chain->catalogue.links[0].path;
    chain->is_open = true;
    if (backup_is_increment(&chain->file.head)) {
        close_file(chain);
    }
    if (stat(path, &st) == 0 && S_ISREG(st.st_mode)) {
        status = backup_catalogue_add_beside(&chain->catalogue, path, err);
    }
    return status == STATUS_OK ? backup_chain_take(chain, &chain->catalogue.links[0], err) : status;
}

void backup_chain_close(struct backup_chain *chain)
{
    close_file(chain);
    free((void *)chain->links);
    backup_catalogue_free(&chain->catalogue);
    sodium_memzero(chain, sizeof *chain);
}

/* ---- reading ---- */

static int open_link(struct backup_chain *chain, struct error *err)
{
    const struct backup_link *link = chain->links[chain->at];
    int status = chain->is_open ? STATUS_OK : backup_open(&chain->file, link->path, err);
    chain->is_open = status == STATUS_OK;
    if (status == STATUS_OK && memcmp(chain->file.head.id, link->head.id, SHA256_SIZE) != 0) {
        return error_set(err, STATUS_CORRUPT, "%s was replaced while it was read", link->path);
    }
    return status == STATUS_OK && chain->has_key && !backup_is_readable(&chain->file)
        ? backup_unseal(&chain->file, chain->private_key, err)
        : status;
}

int backup_chain_unseal(struct backup_chain *chain,
    const uint8_t private_key[BACKUP_CIPHER_KEY_SIZE], struct error *err)
{
    assert(chain->last->head.sealed && chain->at == 0);

    memcpy(chain->private_key, private_key, BACKUP_CIPHER_KEY_SIZE);
    chain->has_key = true;
    int status = open_link(chain, err);
    chain->has_key = status == STATUS_OK;
    return status;
}

bool backup_chain_is_readable(const struct backup_chain *chain)
{
    return !chain->last->head.sealed || chain->has_key;
}

int backup_chain_next(struct backup_chain *chain, struct error *err)
{
    for (;;) {
        int status = open_link(chain, err);
        status = status == STATUS_OK ? backup_next(&chain->file, err) : status;
        if (status != STATUS_OK) {
            chain->broken = chain->links[chain->at];
            return status;
        }
        if (chain->file.count > 0 || chain->at + 1 == chain->count) {
            return STATUS_OK;
        }
        close_file(chain);
        chain->at++;
    }
}

void backup_chain_rewind(struct backup_chain *chain)
{
    /* A file that is still at its beginning stays open, because it may be a pipe. */
    if (chain->at > 0 || chain->file.first > 0) {
        close_file(chain);
    }
    chain->at = 0;
}
