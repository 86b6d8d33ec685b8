#include "node/backup/own_backups.h"

#include "base/array.h"
#include "storage/chain/backup_name.h"
#include "storage/files/blob.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

int own_backups_path(const struct own_backups *own, const char *name,
    char path[DIRECTORY_PATH_SIZE], struct error *err)
{
    return directory_join(path, own->directory, name) == STATUS_OK
        ? STATUS_OK
        : error_set(err, STATUS_TOO_LARGE, "the path is too long: %s", own->directory);
}

/* ---- reading the directory ---- */

static void read_head(const struct own_backups *own, const char *path, struct own_backup *found)
{
    struct backup backup;
    struct error err;
    if (backup_open(&backup, path, &err) != STATUS_OK) {
        return;
    }
    found->has_head = true;
    found->has_end = backup_has_end(&backup);
    found->size = backup.size;
    found->scrubbed = backup_is_of_epoch(&backup.head, own->node) ? backup.head.scrubbed_index : 0;
    found->head = backup.head;
    backup_close(&backup);
}

static bool add(void *arg, const char *name)
{
    struct own_backups *own = arg;
    char path[DIRECTORY_PATH_SIZE];
    struct stat st;
    const char *dot = strrchr(name, '.');
    /* Only regular files are read: opening a pipe would block for ever. */
    if ((dot != NULL && strcmp(dot, ".new") == 0) ||
        own_backups_path(own, name, path, NULL) != STATUS_OK || stat(path, &st) != 0 ||
        !S_ISREG(st.st_mode)) {
        return true;
    }
    const uint64_t node = backup_name_node(name);
    struct own_backup found = {.at_ms = backup_name_time(node, name), .changed = st.st_ctim};
    read_head(own, path, &found);
    if (!found.has_head && found.at_ms == 0) {
        return true;
    }
    found.maker = !found.has_head || backup_name_is_automatic(name, &found.head) ? node : 0;
    (void)snprintf(found.name, sizeof found.name, "%s", name);
    struct own_backup *grown = array_grow(own->at, own->count + 1, sizeof *grown, &own->room);
    if (grown == NULL) {
        return false;
    }
    own->at = grown;
    own->at[own->count++] = found;
    return true;
}

/* Older releases did not number backups. Names then order backups that have the same records. */
static int newest_first(const void *left, const void *right)
{
    const struct own_backup *a = left;
    const struct own_backup *b = right;
    if (a->head.last_index != b->head.last_index) {
        return a->head.last_index > b->head.last_index ? -1 : 1;
    }
    if (a->head.number != b->head.number) {
        return a->head.number > b->head.number ? -1 : 1;
    }
    return strcmp(b->name, a->name);
}

static struct own_backup *find_previous(const struct own_backups *own, size_t place)
{
    const struct own_backup *link = &own->at[place];
    for (size_t i = 1; i < own->count && backup_is_increment(&link->head); i++) {
        struct own_backup *other = &own->at[(place + i) % own->count];
        if (other->has_head && other->maker == link->maker &&
            memcmp(other->head.id, link->head.previous.id, SHA256_SIZE) == 0) {
            return other;
        }
    }
    return NULL;
}

static void keep_damage(const struct own_backups *own, const struct own_backup *known)
{
    for (size_t i = 0; known->is_damaged && i < own->count; i++) {
        struct own_backup *found = &own->at[i];
        found->is_damaged |= strcmp(found->name, known->name) == 0 &&
            found->changed.tv_sec == known->changed.tv_sec &&
            found->changed.tv_nsec == known->changed.tv_nsec;
    }
}

int own_backups_read(struct own_backups *own, struct error *err)
{
    struct own_backups found = {.directory = own->directory, .node = own->node};
    int status = STATUS_OK;
    if (access(own->directory, R_OK) != 0 || !blob_each(own->directory, add, &found)) {
        found.count = 0;
        status = error_set(err, STATUS_IO, "cannot list the directory %s: %s", own->directory,
            strerrordesc_np(errno));
    }
    if (found.count > 1) {
        qsort(found.at, found.count, sizeof *found.at, newest_first);
    }
    for (size_t i = 0; i < found.count; i++) {
        found.at[i].previous = find_previous(&found, i);
    }
    for (size_t i = 0; i < own->count; i++) {
        keep_damage(&found, &own->at[i]);
    }
    own_backups_free(own);
    *own = found;
    return status;
}

void own_backups_free(struct own_backups *own)
{
    free(own->at);
    own->at = NULL;
    own->count = own->room = 0;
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

/* Whether `link` was made after `other`, which comes before it in the list. */
static bool is_made_later(
    const struct own_backups *own, const struct own_backup *link, const struct own_backup *other)
{
    if (!link->has_head) {
        return link->at_ms > other->at_ms;
    }
    const bool is_here = backup_is_of_epoch(&link->head, own->node);
    return is_here != backup_is_of_epoch(&other->head, own->node)
        ? is_here
        : link->head.number > other->head.number;
}

struct own_backup *own_backups_last(const struct own_backups *own, int64_t now_ms)
{
    struct own_backup *last = NULL;
    for (size_t i = 0; i < own->count; i++) {
        struct own_backup *link = &own->at[i];
        if (link->maker == own->node->node && (link->has_head || link->at_ms <= now_ms) &&
            (last == NULL || is_made_later(own, link, last))) {
            last = link;
        }
    }
    return last;
}

const struct own_backup *own_backups_break(const struct own_backup *last)
{
    while (last->has_end && !last->is_damaged && last->previous != NULL) {
        last = last->previous;
    }
    return last->has_end && !last->is_damaged && !backup_is_increment(&last->head) ? NULL : last;
}

uint64_t own_backups_bytes(const struct own_backup *last)
{
    uint64_t bytes = 0;
    for (; last != NULL; last = last->previous) {
        bytes += last->size;
    }
    return bytes;
}

uint64_t own_backups_next_number(const struct own_backups *own)
{
    uint64_t most = 0;
    for (size_t i = 0; i < own->count; i++) {
        most = own->at[i].head.number > most ? own->at[i].head.number : most;
    }
    return most + 1;
}
