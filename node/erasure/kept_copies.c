#include "node/erasure/kept_copies.h"

#include "base/directory.h"
#include "proto/codec/name_text.h"
#include "storage/backup.h"
#include "storage/chain/backup_name.h"
#include "storage/disk/crc32c.h"
#include "storage/files/backup_copies.h"
#include "storage/log.h"

#include <errno.h>
#include <fts.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

/* Limits a search: somebody may have configured a directory with a whole file system below it. */
enum { ENTRIES_MAX = 20000 };

/* ---- the list ---- */

void kept_copies_init(struct kept_copies *copies)
{
    *copies = (struct kept_copies){.own_scrubbed = UINT64_MAX, .other_scrubbed = UINT64_MAX};
}

/* Copies that an administrator must delete come before those that the node deletes itself. */
static bool comes_before(const struct kept_copy *a, const struct kept_copy *b)
{
    bool a_goes = a->kind == ZHURNAL__V1__COPY_KIND__COPY_KIND_OWN_BACKUP;
    bool b_goes = b->kind == ZHURNAL__V1__COPY_KIND__COPY_KIND_OWN_BACKUP;
    if (a->scrubbed != b->scrubbed) {
        return a->scrubbed < b->scrubbed;
    }
    return a_goes != b_goes ? b_goes : strcmp(a->path, b->path) < 0;
}

void kept_copies_add(struct kept_copies *copies, uint64_t act_index, const struct kept_copy *copy)
{
    bool is_own = copy->kind == ZHURNAL__V1__COPY_KIND__COPY_KIND_OWN_BACKUP;
    uint64_t *least = is_own ? &copies->own_scrubbed : &copies->other_scrubbed;
    *least = copy->scrubbed < *least ? copy->scrubbed : *least;
    copies->own_count += is_own && copy->made_ms != 0 && !copy->is_increment;
    if (copy->made_ms > copies->own_newest_ms) {
        copies->own_newest_ms = copy->made_ms;
    }
    if (copy->scrubbed >= act_index && copy->made_ms != 0 &&
        (copies->own_clean_ms == 0 || copy->made_ms < copies->own_clean_ms)) {
        copies->own_clean_ms = copy->made_ms;
    }
    if (copy->scrubbed >= act_index || copy->has_full) {
        return;
    }
    unsigned at = copies->count;
    if (at == KEPT_COPIES_LISTED) {
        copies->more++;
        if (!comes_before(copy, &copies->listed[--at])) {
            return;
        }
    } else {
        copies->count++;
    }
    for (; at > 0 && comes_before(copy, &copies->listed[at - 1]); at--) {
        copies->listed[at] = copies->listed[at - 1];
    }
    copies->listed[at] = *copy;
}

static struct kept_copy copy_at(const char *path, Zhurnal__V1__CopyKind kind)
{
    struct kept_copy copy = {.kind = kind};
    name_text(copy.path, sizeof copy.path, path);
    return copy;
}

void kept_copies_add_unseen(
    struct kept_copies *copies, uint64_t act_index, const char *path, const char *why)
{
    struct kept_copy copy = copy_at(path, ZHURNAL__V1__COPY_KIND__COPY_KIND_UNSEEN);
    name_text(copy.failure, sizeof copy.failure, why);
    kept_copies_add(copies, act_index, &copy);
}

/* ---- walking ---- */

/* In the data directory, each of these may be a symbolic link into a place that is searched. Its
 * target is in use and is no copy, so nobody may be told to delete it. */
static const char *const IN_USE[] = {"log", "log/data.mdb", "log/ahead", "views", "files", "reads"};
enum { IN_USE_COUNT = sizeof IN_USE / sizeof *IN_USE };

struct walk {
    const struct kept_search *search;
    struct kept_copies *copies; /* Gets the copies found. NULL: compute only `fingerprint`. */
    uint32_t fingerprint;
    struct stat other; /* A directory to skip, because a separate walk searches it. */
    struct stat in_use[IN_USE_COUNT];
    /* Called for each file, and each directory below the root. False: skip that directory. */
    bool (*visit)(struct walk *walk, const FTSENT *entry);
};

static void add(struct walk *walk, const struct kept_copy *copy)
{
    if (walk->copies != NULL) {
        kept_copies_add(walk->copies, walk->search->act_index, copy);
    }
}

static void add_unseen(struct walk *walk, const char *path, const char *why)
{
    walk->fingerprint = crc32c(walk->fingerprint, why, strlen(why));
    if (walk->copies != NULL) {
        kept_copies_add_unseen(walk->copies, walk->search->act_index, path, why);
    }
}

static bool is_same_file(const struct stat *a, const struct stat *b)
{
    return a->st_dev == b->st_dev && a->st_ino == b->st_ino;
}

static void find_in_use(struct walk *walk)
{
    char path[DIRECTORY_PATH_SIZE];
    for (size_t i = 0; i < IN_USE_COUNT; i++) {
        if (directory_join(path, walk->search->data, IN_USE[i]) != STATUS_OK ||
            stat(path, &walk->in_use[i]) != 0) {
            walk->in_use[i] = (struct stat){0};
        }
    }
}

static bool is_in_use(const struct walk *walk, const FTSENT *entry)
{
    bool is_so = false;
    for (size_t i = 0; i < IN_USE_COUNT; i++) {
        is_so = is_so || is_same_file(entry->fts_statp, &walk->in_use[i]);
    }
    return is_so;
}

/* Whether anything that is in use lies below this directory. */
static bool holds_in_use(const struct walk *walk, const FTSENT *entry)
{
    char path[DIRECTORY_PATH_SIZE];
    char folder[PATH_MAX];
    char real[PATH_MAX];
    if (realpath(entry->fts_path, folder) == NULL) {
        return false;
    }
    const size_t size = strlen(folder);
    for (size_t i = 0; i < IN_USE_COUNT; i++) {
        if (directory_join(path, walk->search->data, IN_USE[i]) == STATUS_OK &&
            realpath(path, real) != NULL && strncmp(real, folder, size) == 0 && real[size] == '/') {
            return true;
        }
    }
    return false;
}

static void note(struct walk *walk, const FTSENT *entry)
{
    const struct stat *st = entry->fts_statp;
    const int64_t facts[] = {
        (int64_t)st->st_ino, st->st_size, st->st_ctim.tv_sec, st->st_ctim.tv_nsec};
    walk->fingerprint = crc32c(walk->fingerprint, entry->fts_path, entry->fts_pathlen);
    walk->fingerprint = crc32c(walk->fingerprint, facts, sizeof facts);
}

/* Ignores lost+found, which a separate disk has and only root may read. Also ignores a file that
 * was removed after it was listed. */
static void take_failure(struct walk *walk, const FTSENT *entry)
{
    if (entry->fts_errno != ENOENT && strcmp(entry->fts_name, "lost+found") != 0) {
        add_unseen(walk, entry->fts_path, strerrordesc_np(entry->fts_errno));
    }
}

static void take(struct walk *walk, FTS *tree, FTSENT *entry)
{
    int info = entry->fts_info;
    if (info == FTS_D && entry->fts_level > FTS_ROOTLEVEL) {
        if (is_same_file(entry->fts_statp, &walk->other) || !walk->visit(walk, entry)) {
            (void)fts_set(tree, entry, FTS_SKIP);
        }
    } else if (info == FTS_F && entry->fts_statp->st_size > 0) {
        note(walk, entry);
        (void)walk->visit(walk, entry);
    } else if (info == FTS_DNR || info == FTS_NS || info == FTS_ERR) {
        take_failure(walk, entry);
    }
}

/* Symbolic links are followed: a backup that is only linked here can be restored all the same. */
static void walk_through(struct walk *walk, const char *root, const char *other)
{
    char *const roots[] = {(char *)root, NULL};
    if (other == NULL || stat(other, &walk->other) != 0) {
        walk->other = (struct stat){0};
    }
    find_in_use(walk);
    FTS *tree = fts_open(roots, FTS_LOGICAL | FTS_NOCHDIR, NULL);
    if (tree == NULL) {
        add_unseen(walk, root, strerrordesc_np(errno));
        return;
    }
    for (unsigned seen = 0;; seen++) {
        errno = 0;
        FTSENT *entry = fts_read(tree);
        if (entry == NULL && errno != 0) {
            add_unseen(walk, root, strerrordesc_np(errno));
        } else if (entry != NULL && seen == ENTRIES_MAX) {
            add_unseen(walk, root, "it has too many files that are not backups");
        }
        if (entry == NULL || seen == ENTRIES_MAX) {
            break;
        }
        take(walk, tree, entry);
    }
    (void)fts_close(tree);
}

static bool is_one_of(const char *name, const char *const *names)
{
    while (*names != NULL && strcmp(name, *names) != 0) {
        names++;
    }
    return *names != NULL;
}

/* ---- one backup ---- */

/* Returns the finding about a backup's chain, or NULL. A file without a head is its own chain. */
static const struct backup_finding *finding_of(
    const struct kept_search *search, const char *name, const struct backup_head *head)
{
    for (unsigned i = 0; search->findings != NULL && i < search->findings->count; i++) {
        const struct backup_finding *found = &search->findings->at[i];
        if (head != NULL ? memcmp(found->full_id, backup_full_id(head), SHA256_SIZE) == 0
                         : strcmp(found->name, name) == 0) {
            return found;
        }
    }
    return NULL;
}

static bool goes_by_itself(
    const struct kept_search *search, const char *name, const struct backup_head *head)
{
    const uint64_t node = search->node->node;
    const struct backup_finding *found = finding_of(search, name, head);
    if (head != NULL && !backup_name_is_automatic(name, head)) {
        return false;
    }
    return found == NULL ? backup_name_time(node, name) != 0
                         : found->reason == ZHURNAL__V1__LEFT_REASON__LEFT_REASON_UNSPECIFIED ||
            found->reason == ZHURNAL__V1__LEFT_REASON__LEFT_REASON_DAMAGED;
}

static bool has_full(const FTSENT *entry, const struct backup_head *head)
{
    char name[BACKUP_NAME_SIZE];
    char path[DIRECTORY_PATH_SIZE];
    struct stat st;
    const int folder = entry->fts_pathlen - entry->fts_namelen;
    return backup_name_make(head->node, backup_full_made_at_ms(head), name) &&
        snprintf(path, sizeof path, "%.*s%s", folder, entry->fts_path, name) < (int)sizeof path &&
        stat(path, &st) == 0 && st.st_size > 0;
}

/* Whether a backup is of this log. Its epoch is not enough: an old copy of a node has it too. */
static bool is_of_this_log(const struct kept_search *search, const struct backup_head *head)
{
    const struct backup_finding *found = finding_of(search, "", head);
    return backup_is_of_epoch(head, search->node) &&
        (found == NULL || found->reason != ZHURNAL__V1__LEFT_REASON__LEFT_REASON_OTHER_HISTORY);
}

/* A backup's head is never encrypted, and is written first. So it shows the scrubbed index even of
 * an encrypted or unfinished backup. */
static void add_backup(struct walk *walk, const FTSENT *entry, bool may_be_own)
{
    const struct kept_search *search = walk->search;
    const char *name = entry->fts_name;
    struct backup backup;
    struct error err;
    const int status =
        walk->copies != NULL ? backup_open(&backup, entry->fts_path, &err) : STATUS_NOT_FOUND;
    if (status == STATUS_NOT_FOUND) {
        return;
    }
    backup_close(&backup);
    const struct backup_head *head = status == STATUS_OK ? &backup.head : NULL;
    struct kept_copy copy = copy_at(entry->fts_path,
        head != NULL ? ZHURNAL__V1__COPY_KIND__COPY_KIND_OTHER_EPOCH
                     : ZHURNAL__V1__COPY_KIND__COPY_KIND_UNKNOWN_FILE);
    if (head != NULL && is_of_this_log(search, head)) {
        copy.kind = ZHURNAL__V1__COPY_KIND__COPY_KIND_OTHER_BACKUP;
        copy.scrubbed = head->scrubbed_index;
    }
    if (may_be_own &&
        (backup_name_is_unfinished(search->node->node, name) ||
            goes_by_itself(search, name, head))) {
        const int64_t made_ms = backup_name_time(backup_name_node(name), name);
        copy.kind = ZHURNAL__V1__COPY_KIND__COPY_KIND_OWN_BACKUP;
        copy.made_ms = made_ms < search->now_ms ? made_ms : search->now_ms;
        copy.is_increment = backup_name_is_increment(name);
        copy.has_full = copy.is_increment && head != NULL && has_full(entry, head);
    }
    add(walk, &copy);
}

/* ---- the data directory ---- */

/* node/files/ is responsible for the homework files. The other folders hold no texts. */
static const char *const NODE_FOLDERS[] = {"views", "files", "reads", "tls", NULL};
static const char *const LOG_KEYS[] = {"log.key", "log.pub", "log.key.new", "log.pub.new", NULL};

static void add_aside(struct walk *walk, const FTSENT *entry)
{
    const struct kept_copy copy = copy_at(entry->fts_path, ZHURNAL__V1__COPY_KIND__COPY_KIND_ASIDE);
    add(walk, &copy);
}

static bool is_in_log(const FTSENT *entry)
{
    while (entry->fts_level > 1) {
        entry = entry->fts_parent;
    }
    return strcmp(entry->fts_name, "log") == 0;
}

/* The log's scrubbed index covers only the files that a scrub replaces or that hold no texts. Any
 * other file in the folder counts as a copy. */
static bool visit_log(struct walk *walk, const FTSENT *entry)
{
    static const char *const own[] = {LOG_FILE_NAMES, NULL};
    if (entry->fts_level > 1 && is_in_use(walk, entry)) {
        return false;
    }
    if (entry->fts_info == FTS_F && (entry->fts_level != 2 || !is_one_of(entry->fts_name, own))) {
        add_aside(walk, entry);
    }
    return true;
}

static bool visit_data(struct walk *walk, const FTSENT *entry)
{
    const char *name = entry->fts_name;
    bool is_top = entry->fts_level == 1;
    if (is_in_log(entry)) {
        return visit_log(walk, entry);
    }
    if (is_in_use(walk, entry) ||
        (is_top && (is_one_of(name, NODE_FOLDERS) || is_one_of(name, LOG_KEYS)))) {
        return false;
    }
    if ((is_top && strncmp(name, "log", strlen("log")) == 0 && !holds_in_use(walk, entry)) ||
        strcmp(name, "data.mdb") == 0) {
        add_aside(walk, entry);
        return false;
    }
    if (entry->fts_info == FTS_F && strstr(name, ".backup") != NULL) {
        add_backup(walk, entry, false);
    }
    return strcmp(name, BACKUP_COPIES_NAME) != 0;
}

static bool is_one_directory(const struct kept_search *search)
{
    struct stat data;
    struct stat backups;
    return search->backups != NULL && stat(search->data, &data) == 0 &&
        stat(search->backups, &backups) == 0 && is_same_file(&data, &backups);
}

/* Used if the backups lie in the data directory. The node's own files there are no copies. */
static bool visit_both(struct walk *walk, const FTSENT *entry)
{
    if (entry->fts_info == FTS_F && entry->fts_level == 1 &&
        strstr(entry->fts_name, ".backup") != NULL) {
        add_backup(walk, entry, true);
        return true;
    }
    return visit_data(walk, entry);
}

void kept_copies_find_aside(struct kept_copies *copies, const struct kept_search *search)
{
    struct walk walk = {.search = search,
        .copies = copies,
        .visit = is_one_directory(search) ? visit_both : visit_data};
    walk_through(&walk, search->data, search->backups);
}

/* ---- the backup directory ---- */

static bool visit_backups(struct walk *walk, const FTSENT *entry)
{
    static const char *const folders[] = {BACKUP_COPIES_NAME, "reads", NULL};
    if (is_in_use(walk, entry)) {
        return false;
    }
    if (entry->fts_info == FTS_F) {
        add_backup(walk, entry, entry->fts_level == 1);
        return true;
    }
    if (entry->fts_level == 1) {
        return !is_one_of(entry->fts_name, folders);
    }
    /* A copy of the folder of homework files is reported: the node deletes nothing in it. */
    if (strcmp(entry->fts_name, BACKUP_COPIES_NAME) == 0) {
        const struct kept_copy copy =
            copy_at(entry->fts_path, ZHURNAL__V1__COPY_KIND__COPY_KIND_UNKNOWN_FILE);
        note(walk, entry);
        add(walk, &copy);
        return false;
    }
    return true;
}

static uint32_t walk_backups(struct kept_copies *copies, const struct kept_search *search)
{
    struct walk walk = {.search = search, .copies = copies, .visit = visit_backups};
    if (search->backups != NULL && !is_one_directory(search)) {
        walk_through(&walk, search->backups, search->data);
    }
    return walk.fingerprint;
}

void kept_copies_find_backups(struct kept_copies *copies, const struct kept_search *search)
{
    (void)walk_backups(copies, search);
}

uint32_t kept_copies_fingerprint(const struct kept_search *search)
{
    return walk_backups(NULL, search);
}
