#include "node/backup/own_backups.h"

#include "base/array.h"
#include "base/time/time_units.h"
#include "storage/chain/backup_name.h"
#include "storage/files/blob.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

int own_backups_path(const struct own_backups *own, const struct own_backup *backup,
    char path[DIRECTORY_PATH_SIZE], struct error *err)
{
    char name[BACKUP_NAME_SIZE];
    bool has_name = backup->is_increment
        ? backup_name_make_increment(own->node->node, backup->at_ms, name)
        : backup_name_make(own->node->node, backup->at_ms, name);
    return has_name && directory_join(path, own->directory, name) == STATUS_OK
        ? STATUS_OK
        : error_set(err, STATUS_TOO_LARGE, "the path is too long: %s", own->directory);
}

/* ---- reading the directory ---- */

static void read_head(const struct own_backups *own, struct own_backup *found)
{
    char path[DIRECTORY_PATH_SIZE];
    struct backup backup;
    struct error err;
    if (own_backups_path(own, found, path, NULL) != STATUS_OK ||
        backup_open(&backup, path, &err) != STATUS_OK) {
        return;
    }
    bool is_of_this_log = backup.head.epoch == own->node->epoch &&
        memcmp(backup.head.cluster, own->node->cluster, UUID_SIZE) == 0;
    found->has_head = true;
    found->has_end = backup_has_end(&backup);
    found->size = backup.size;
    found->scrubbed = is_of_this_log ? backup.head.scrubbed_index : 0;
    found->head = backup.head;
    backup_close(&backup);
}

static bool add(void *arg, const char *name)
{
    struct own_backups *own = arg;
    struct own_backup found = {.at_ms = backup_name_time(own->node->node, name),
        .is_increment = backup_name_is_increment(name)};
    if (found.at_ms == 0) {
        return true;
    }
    struct own_backup *grown = array_grow(own->at, own->count + 1, sizeof *grown, &own->room);
    if (grown == NULL) {
        return false;
    }
    read_head(own, &found);
    own->at = grown;
    own->at[own->count++] = found;
    return true;
}

static int newest_first(const void *left, const void *right)
{
    const struct own_backup *a = left;
    const struct own_backup *b = right;
    if (a->at_ms != b->at_ms) {
        return a->at_ms > b->at_ms ? -1 : 1;
    }
    return (int)a->is_increment - (int)b->is_increment;
}

/* The chains of all older backups are known already. */
static int64_t chain_of(const struct own_backups *own, const struct own_backup *backup)
{
    if (!backup->is_increment) {
        return backup->at_ms;
    }
    const struct own_backup *previous = own_backups_previous(own, backup);
    if (previous != NULL) {
        return previous->chain_ms;
    }
    if (backup->has_head) {
        return backup_full_made_at_ms(&backup->head) / MS_IN_S * MS_IN_S;
    }
    return backup + 1 < own->at + own->count ? backup[1].chain_ms : backup->at_ms;
}

int own_backups_read(struct own_backups *own, struct error *err)
{
    own->count = 0;
    if (access(own->directory, R_OK) != 0 || !blob_each(own->directory, add, own)) {
        own->count = 0;
        return error_set(
            err, STATUS_IO, "cannot look into %s: %s", own->directory, strerrordesc_np(errno));
    }
    if (own->count > 1) {
        qsort(own->at, own->count, sizeof *own->at, newest_first);
    }
    for (size_t i = own->count; i > 0; i--) {
        own->at[i - 1].chain_ms = chain_of(own, &own->at[i - 1]);
    }
    return STATUS_OK;
}

void own_backups_free(struct own_backups *own)
{
    free(own->at);
    own->at = NULL;
    own->count = 0;
}

static bool remove_if_unfinished(void *arg, const char *name)
{
    const struct own_backups *own = arg;
    char path[DIRECTORY_PATH_SIZE];
    if (backup_name_is_unfinished(own->node->node, name) &&
        directory_join(path, own->directory, name) == STATUS_OK) {
        (void)unlink(path);
    }
    return true;
}

void own_backups_remove_unfinished(const struct own_backups *own)
{
    (void)blob_each(own->directory, remove_if_unfinished, (void *)own);
}

/* ---- chains ---- */

const struct own_backup *own_backups_newest(const struct own_backups *own, int64_t now_ms)
{
    for (size_t i = 0; i < own->count; i++) {
        if (own->at[i].at_ms <= now_ms) {
            return &own->at[i];
        }
    }
    return NULL;
}

const struct own_backup *own_backups_previous(
    const struct own_backups *own, const struct own_backup *link)
{
    if (!backup_is_increment(&link->head)) {
        return NULL;
    }
    for (const struct own_backup *older = link + 1; older < own->at + own->count; older++) {
        if (older->has_head && memcmp(older->head.id, link->head.previous.id, SHA256_SIZE) == 0) {
            return older;
        }
    }
    return NULL;
}

bool own_backups_is_unbroken(const struct own_backups *own, const struct own_backup *last)
{
    while (last != NULL && last->has_end && backup_is_increment(&last->head)) {
        last = own_backups_previous(own, last);
    }
    return last != NULL && last->has_end;
}

uint64_t own_backups_bytes(const struct own_backups *own, const struct own_backup *last)
{
    uint64_t bytes = 0;
    for (; last != NULL; last = own_backups_previous(own, last)) {
        bytes += last->size;
    }
    return bytes;
}
