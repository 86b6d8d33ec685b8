#include "storage/files/backup_copies.h"

#include "base/array.h"
#include "base/hex.h"
#include "base/integer.h"
#include "base/text_match.h"
#include "storage/disk/crc32c.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

enum {
    MAGIC_SIZE = 16,
    CRC_SIZE = 4,
    HEADER_AT = MAGIC_SIZE + BACKUP_CIPHER_SEALED_KEY_SIZE,
    CONTENT_AT = HEADER_AT + BACKUP_CIPHER_HEADER_SIZE,
    NAME_SIZE = 8 + SHA256_SIZE, /* A file's name is its school and its hash. */
    ROW_SIZE = NAME_SIZE + 8,
    LIST_MAX = 1 << 30,
    RECIPIENT_DIGITS = 16,
    NAMES_SIZE = 160, /* The part of a path after the directory. */
};

static const char copy_magic[] = "zhurnal sealed 1";
static const char list_magic[] = "zhurnal listed 1";
static_assert(sizeof copy_magic == MAGIC_SIZE + 1 && sizeof list_magic == MAGIC_SIZE + 1, "format");

int backup_copies_init(struct backup_copies *copies, const char *backup_path,
    const struct backup_head *head, struct error *err)
{
    char recipient[RECIPIENT_DIGITS + 1] = "clear";
    char name[NAMES_SIZE];
    const char *slash = strrchr(backup_path, '/');
    copies->has_list = head->has_list;
    if (strlen(backup_path) + NAMES_SIZE >= DIRECTORY_PATH_SIZE) {
        return error_set(err, STATUS_TOO_LARGE, "the path is too long: %s", backup_path);
    }
    (void)snprintf(copies->directory, sizeof copies->directory, "%.*s",
        slash != NULL && slash != backup_path ? (int)(slash - backup_path) : 1,
        slash != NULL ? backup_path : ".");
    copies->sealed = head->sealed;
    if (head->sealed) {
        (void)hex_encode(head->recipient, RECIPIENT_DIGITS / 2, recipient);
    }
    (void)snprintf(name, sizeof name, BACKUP_COPIES_NAME "/%s", recipient);
    (void)directory_join(copies->root, copies->directory, name);
    (void)snprintf(name, sizeof name, "%" PRIx64 "-%" PRId64 ".list", head->node, head->made_at_ms);
    return directory_join(copies->list, copies->root, name);
}

/* Unlike on a node, a file has one path here, even if it was deleted and uploaded again. */
static bool path_of(const char *root, struct stored_file file, char path[DIRECTORY_PATH_SIZE])
{
    file.generation = 0;
    return blob_path(path, root, &file);
}

static void put_name(uint8_t name[NAME_SIZE], const struct stored_file *file)
{
    put_u64_le(name, file->school);
    memcpy(name + 8, file->sha256, SHA256_SIZE);
}

static void put_frame(uint8_t *data, size_t size, const char *magic)
{
    memcpy(data, magic, MAGIC_SIZE);
    put_u32_le(data + size - CRC_SIZE, crc32c(0, data, size - CRC_SIZE));
}

static bool has_frame(struct bytes data, const char *magic)
{
    return data.size >= MAGIC_SIZE + CRC_SIZE && memcmp(data.data, magic, MAGIC_SIZE) == 0 &&
        get_u32_le(data.data + data.size - CRC_SIZE) == crc32c(0, data.data, data.size - CRC_SIZE);
}

/* ---- one copy ---- */

size_t backup_copy_size(bool sealed, uint64_t size)
{
    return (size_t)size + (sealed ? CONTENT_AT + BACKUP_CIPHER_MORE + CRC_SIZE : 0);
}

int backup_copy_seal(const struct stored_file *file, struct bytes data,
    const uint8_t recipient[BACKUP_CIPHER_KEY_SIZE], uint8_t *out, struct error *err)
{
    struct backup_cipher seal;
    uint8_t name[NAME_SIZE];
    int status = backup_cipher_begin(&seal, recipient, out + MAGIC_SIZE, out + HEADER_AT, err);
    if (status == STATUS_OK) {
        put_name(name, file);
        backup_cipher_push(&seal, data, bytes_of(name, sizeof name), true, out + CONTENT_AT);
        put_frame(out, backup_copy_size(true, data.size), copy_magic);
    }
    return status;
}

bool backup_copy_is_whole(bool sealed, const struct stored_file *file, struct bytes copy)
{
    return sealed ? copy.size == backup_copy_size(true, file->size) && has_frame(copy, copy_magic)
                  : stored_file_is(file, copy);
}

/* Decrypts a whole copy. Returns NULL if that fails, or if the result is another file. */
static uint8_t *unseal(const struct stored_file *file, struct bytes copy, const uint8_t *key)
{
    struct backup_cipher seal;
    uint8_t name[NAME_SIZE];
    uint8_t *data = malloc(file->size + 1);
    put_name(name, file);
    if (data != NULL &&
        backup_cipher_open(&seal, key, copy.data + MAGIC_SIZE, copy.data + HEADER_AT, NULL) ==
            STATUS_OK &&
        backup_cipher_pull(&seal, bytes_of(copy.data + CONTENT_AT, file->size + BACKUP_CIPHER_MORE),
            bytes_of(name, sizeof name), true, data) &&
        stored_file_is(file, bytes_of(data, file->size))) {
        return data;
    }
    free(data);
    return NULL;
}

enum backup_copy_state backup_copies_inspect(
    const struct backup_copies *copies, const struct stored_file *file)
{
    char path[DIRECTORY_PATH_SIZE];
    struct stat st;
    if (!path_of(copies->root, *file, path) || stat(path, &st) != 0) {
        return COPY_MISSING;
    }
    return st.st_size == 0                                                   ? COPY_DELETED
        : (size_t)st.st_size == backup_copy_size(copies->sealed, file->size) ? COPY_GOOD
                                                                             : COPY_DAMAGED;
}

enum backup_copy_state backup_copies_read(const struct backup_copies *copies,
    const struct stored_file *file, const uint8_t *private_key, uint8_t **data)
{
    char path[DIRECTORY_PATH_SIZE];
    uint8_t *copy;
    size_t size;
    enum backup_copy_state state = backup_copies_inspect(copies, file);
    if (state != COPY_GOOD || !path_of(copies->root, *file, path)) {
        return state;
    }
    bool is_good = blob_read(path, backup_copy_size(copies->sealed, file->size), true, &copy,
                       &size) == STATUS_OK &&
        backup_copy_is_whole(copies->sealed, file, bytes_of(copy, size));
    if (is_good && copies->sealed) {
        uint8_t *plain =
            private_key != NULL ? unseal(file, bytes_of(copy, size), private_key) : NULL;
        is_good = private_key == NULL || plain != NULL;
        free(copy);
        copy = plain;
    }
    if (is_good && data != NULL) {
        *data = copy;
    } else {
        free(copy);
    }
    return is_good ? COPY_GOOD : COPY_DAMAGED;
}

int backup_copies_write(const struct backup_copies *copies, const struct stored_file *file,
    struct bytes copy, uint64_t leaves, struct error *err)
{
    char path[DIRECTORY_PATH_SIZE];
    return path_of(copies->root, *file, path)
        ? blob_write(path, copy, leaves, err)
        : error_set(err, STATUS_TOO_LARGE, "the path is too long: %s", copies->root);
}

/* ---- lists ---- */

/* Locks the directory, which several nodes may share. A cleaning that began before a list was
 * written would remove that list and its copies. If the filesystem has no locks, the work goes on
 * without one. Returns false if LOCK_NB was given, and another process has the lock. */
static bool lock_directory(const struct backup_copies *copies, int how, int *fd)
{
    *fd = open(copies->directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    return *fd < 0 || flock(*fd, how) == 0 || errno != EWOULDBLOCK;
}

static void unlock_directory(int fd)
{
    if (fd >= 0) {
        (void)close(fd);
    }
}

int backup_copies_write_list(
    const struct backup_copies *copies, const struct stored_files *files, struct error *err)
{
    size_t size = MAGIC_SIZE + files->count * ROW_SIZE + CRC_SIZE;
    uint8_t *data = malloc(size);
    if (data == NULL) {
        return error_no_memory(err);
    }
    for (size_t i = 0; i < files->count; i++) {
        put_name(data + MAGIC_SIZE + i * ROW_SIZE, &files->at[i]);
        put_u64_le(data + MAGIC_SIZE + i * ROW_SIZE + NAME_SIZE, files->at[i].size);
    }
    put_frame(data, size, list_magic);
    int lock;
    (void)lock_directory(copies, LOCK_SH, &lock);
    int status = blob_write(copies->list, bytes_of(data, size), 0, err);
    unlock_directory(lock);
    free(data);
    return status;
}

static int read_list(const char *path, struct stored_files *files)
{
    uint8_t *data;
    size_t size;
    int status = blob_read(path, LIST_MAX, false, &data, &size);
    if (status == STATUS_OK &&
        (!has_frame(bytes_of(data, size), list_magic) ||
            (size - MAGIC_SIZE - CRC_SIZE) % ROW_SIZE != 0)) {
        status = STATUS_CORRUPT;
    }
    for (size_t at = MAGIC_SIZE; status == STATUS_OK && at + ROW_SIZE <= size; at += ROW_SIZE) {
        struct stored_file file = {
            .school = get_u64_le(data + at), .size = get_u64_le(data + at + NAME_SIZE)};
        memcpy(file.sha256, data + at + 8, SHA256_SIZE);
        status = file.size == 0 || file.size > STORED_FILE_MAX ? STATUS_CORRUPT
            : stored_files_add(files, &file)                   ? STATUS_OK
                                                               : STATUS_NO_MEMORY;
    }
    free(data);
    return status;
}

int backup_copies_read_list(const struct backup_copies *copies, struct stored_files *files)
{
    const int status = read_list(copies->list, files);
    return status == STATUS_NOT_FOUND && copies->has_list ? STATUS_CORRUPT : status;
}

/* ---- removing ---- */

/* A walk over the folders zhurnal-files/RECIPIENT. There is one for each encryption key. */
struct roots {
    const char *directory;
    char top[DIRECTORY_PATH_SIZE];
    char root[DIRECTORY_PATH_SIZE];
    void (*visit)(struct roots *roots);
    const struct stored_file *purged;
    bool has_failed; /* A copy of the file `purged` could be neither emptied nor removed. */
    const struct backup_copies *newest;
    /* For cleaning one folder: the files that the backups need, and the names of their lists. */
    struct stored_files needed;
    char (*lists)[NAMES_SIZE];
    size_t list_count, removed;
    size_t list_room;
};

static bool visit_root(void *arg, const char *name)
{
    struct roots *roots = arg;
    bool is_root = strcmp(name, "clear") == 0 ||
        (strlen(name) == RECIPIENT_DIGITS && strspn(name, "0123456789abcdef") == RECIPIENT_DIGITS);
    if (is_root && directory_join(roots->root, roots->top, name) == STATUS_OK) {
        roots->visit(roots);
    }
    return true;
}

static void visit_roots(struct roots *roots)
{
    if (directory_join(roots->top, roots->directory, BACKUP_COPIES_NAME) == STATUS_OK) {
        (void)blob_each(roots->top, visit_root, roots);
    }
}

static void purge_in(struct roots *roots)
{
    char path[DIRECTORY_PATH_SIZE];
    struct stat st;
    if (path_of(roots->root, *roots->purged, path) && lstat(path, &st) == 0 && st.st_size > 0 &&
        blob_write(path, bytes_of(NULL, 0), 0, NULL) != STATUS_OK) {
        /* A full disk may have no space even for an empty file, so remove the copy instead. */
        roots->has_failed = unlink(path) != 0 || roots->has_failed;
    }
}

bool backup_copies_purge(const char *directory, const struct stored_file *file)
{
    struct roots roots = {.directory = directory, .visit = purge_in, .purged = file};
    visit_roots(&roots);
    return !roots.has_failed;
}

static bool keep_list(struct roots *roots, const char *name)
{
    char(*grown)[NAMES_SIZE] =
        array_grow(roots->lists, roots->list_count + 1, sizeof *grown, &roots->list_room);
    if (grown == NULL) {
        return false;
    }
    roots->lists = grown;
    (void)snprintf(grown[roots->list_count++], NAMES_SIZE, "%s", name);
    return true;
}

static bool add_list(struct roots *roots, const struct backup_copies *copies)
{
    /* Skip a backup for another key. Compare only the last name: the rest may differ in form. */
    if (strcmp(strrchr(copies->root, '/'), strrchr(roots->root, '/')) != 0) {
        return true;
    }
    int status = backup_copies_read_list(copies, &roots->needed);
    return (status == STATUS_OK || status == STATUS_NOT_FOUND) &&
        keep_list(roots, strrchr(copies->list, '/') + 1);
}

/* Adds the files that this entry of the directory needs. Returns false if they are not known. */
static bool add_needs(void *arg, const char *name)
{
    struct roots *roots = arg;
    char path[DIRECTORY_PATH_SIZE];
    struct backup_copies copies;
    struct backup backup;
    struct error err;
    struct stat st;
    if (directory_join(path, roots->directory, name) != STATUS_OK || stat(path, &st) != 0 ||
        !S_ISREG(st.st_mode) || backup_open(&backup, path, &err) != STATUS_OK) {
        return !text_ends_with(name, ".backup");
    }
    backup.head.has_list &= !text_ends_with(name, ".new"); /* Unfinished: no list yet. */
    int status = backup_copies_init(&copies, path, &backup.head, NULL);
    backup_close(&backup);
    return status == STATUS_OK && add_list(roots, &copies);
}

static bool remove_list(void *arg, const char *name)
{
    const struct roots *roots = arg;
    char path[DIRECTORY_PATH_SIZE];
    bool is_kept = !text_ends_with(name, ".list");
    for (size_t i = 0; i < roots->list_count && !is_kept; i++) {
        is_kept = strcmp(roots->lists[i], name) == 0;
    }
    if (!is_kept && directory_join(path, roots->root, name) == STATUS_OK) {
        (void)unlink(path);
    }
    return true;
}

static void remove_copies(struct roots *roots, uint64_t school)
{
    const struct stored_files *needed = &roots->needed;
    struct stored_files files = {0};
    char path[DIRECTORY_PATH_SIZE];
    (void)blob_files(roots->root, school, &files);
    for (size_t i = 0; i < files.count; i++) {
        bool is_needed = needed->count > 0 &&
            bsearch(&files.at[i], needed->at, needed->count, sizeof *needed->at,
                stored_file_compare) != NULL;
        roots->removed +=
            !is_needed && blob_path(path, roots->root, &files.at[i]) && unlink(path) == 0;
    }
    free(files.at);
}

static void clean_in(struct roots *roots)
{
    struct stored_files schools = {0};
    if (add_list(roots, roots->newest) && blob_each(roots->directory, add_needs, roots) &&
        blob_schools(roots->root, &schools)) {
        if (roots->needed.count > 1) {
            qsort(roots->needed.at, roots->needed.count, sizeof *roots->needed.at,
                stored_file_compare);
        }
        (void)blob_each(roots->root, remove_list, roots);
        for (size_t i = 0; i < schools.count; i++) {
            remove_copies(roots, schools.at[i].school);
        }
    }
    roots->needed.count = roots->list_count = 0;
    free(schools.at);
}

size_t backup_copies_clean(const struct backup_copies *newest)
{
    struct roots roots = {.directory = newest->directory, .visit = clean_in, .newest = newest};
    int lock;
    if (lock_directory(newest, LOCK_EX | LOCK_NB, &lock)) {
        visit_roots(&roots);
    }
    unlock_directory(lock);
    free(roots.needed.at);
    free((void *)roots.lists);
    return roots.removed;
}
