#include "journal/reports/table_files.h"

#include "base/file.h"
#include "base/free_space.h"
#include "base/integer.h"
#include "base/time_units.h"
#include "storage/files/blob.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

/* All file names begin with this prefix. Older releases delete such files when they start. */
#define PREFIX "reports-"
#define USE    "-use"
#define MADE   "-made"
#define BUSY   "-busy"
#define NEW    "-new"

enum { DECIMAL = 10, BLOCK_SIZE = 512, DISCARD_TRIES = 10, DISCARD_PAUSE_MS = 10 };

/* ---- one school ---- */

static bool join(char out[DIRECTORY_PATH_SIZE], const char *path, const char *suffix)
{
    return snprintf(out, DIRECTORY_PATH_SIZE, "%s%s", path, suffix) < DIRECTORY_PATH_SIZE;
}

static bool path_of(
    char out[DIRECTORY_PATH_SIZE], const char *directory, uint64_t school, const char *suffix)
{
    return snprintf(out, DIRECTORY_PATH_SIZE, "%s/" PREFIX "%" PRIu64 "%s", directory, school,
               suffix) < DIRECTORY_PATH_SIZE;
}

/* Opens the school's file with this suffix, and returns what open(2) returns. */
static int open_beside(const char *directory, uint64_t school, const char *suffix, int flags)
{
    char path[DIRECTORY_PATH_SIZE];
    errno = ENAMETOOLONG;
    return path_of(path, directory, school, suffix)
        ? open(path, flags | O_CLOEXEC, S_IRUSR | S_IWUSR)
        : -1;
}

static void note_use(const struct table_file *file, int64_t at_ms)
{
    const struct timespec at = {.tv_sec = at_ms / MS_IN_S};
    (void)futimens(file->lock, (const struct timespec[]){at, at});
}

/* Sets errno if it returns false. */
static bool open_lock(struct table_file *file, const char *directory, uint64_t school)
{
    (void)path_of(file->path, directory, school, "");
    (void)path_of(file->new_path, directory, school, NEW);
    file->lock = open_beside(directory, school, USE, O_RDWR | O_CREAT | O_EXCL);
    if (file->lock >= 0) {
        note_use(file, 0); /* Nobody has asked for these tables yet. */
    } else if (errno == EEXIST) {
        file->lock = open_beside(directory, school, USE, O_RDWR);
    }
    return file->lock >= 0;
}

void table_file_set_busy(const char *directory, uint64_t school, bool is_busy)
{
    char path[DIRECTORY_PATH_SIZE];
    if (is_busy) {
        const int fd = open_beside(directory, school, BUSY, O_WRONLY | O_CREAT);
        (void)(fd >= 0 && close(fd) == 0);
    } else if (path_of(path, directory, school, BUSY)) {
        (void)unlink(path);
    }
}

bool table_file_is_busy(const char *directory, uint64_t school)
{
    char path[DIRECTORY_PATH_SIZE];
    return path_of(path, directory, school, BUSY) && access(path, F_OK) == 0;
}

bool table_file_exists(const char *directory, uint64_t school)
{
    char path[DIRECTORY_PATH_SIZE];
    return path_of(path, directory, school, "") && access(path, F_OK) == 0;
}

bool table_file_has_new(const char *directory, uint64_t school)
{
    char path[DIRECTORY_PATH_SIZE];
    return path_of(path, directory, school, NEW) && access(path, F_OK) == 0;
}

void table_file_forget_made(const char *directory, uint64_t school)
{
    char path[DIRECTORY_PATH_SIZE];
    (void)(path_of(path, directory, school, MADE) && unlink(path) == 0);
}

int64_t table_file_made_ms(const char *directory, uint64_t school)
{
    uint8_t bytes[sizeof(uint64_t)];
    const int fd = open_beside(directory, school, MADE, O_RDONLY);
    if (fd < 0) {
        return 0;
    }
    const bool is_read = read(fd, bytes, sizeof bytes) == sizeof bytes;
    (void)close(fd);
    return is_read ? (int64_t)get_u64_le(bytes) : 0;
}

/* Saves when the tables were begun. No flush: if the time is lost, they are only renewed sooner. */
static void note_made(const char *directory, uint64_t school, int64_t now_ms)
{
    uint8_t bytes[sizeof(uint64_t)];
    const int fd = open_beside(directory, school, MADE, O_WRONLY | O_CREAT);
    if (fd >= 0) {
        put_u64_le(bytes, (uint64_t)now_ms);
        (void)file_write_all(fd, bytes_of(bytes, sizeof bytes));
        (void)close(fd);
    }
}

int table_file_hold_unasked(struct table_file *file, const char *directory, uint64_t school,
    int64_t now_ms, struct error *err)
{
    if (!open_lock(file, directory, school) ||
        TEMP_FAILURE_RETRY(flock(file->lock, LOCK_SH)) != 0) {
        int status = error_set(err, errno == ENOSPC ? STATUS_FULL : STATUS_IO,
            "the tables of reports cannot be opened: %s", strerrordesc_np(errno));
        table_file_release(file);
        return status;
    }
    if (access(file->path, F_OK) != 0) {
        note_made(directory, school, now_ms);
    }
    return STATUS_OK;
}

int table_file_hold(struct table_file *file, const char *directory, uint64_t school, int64_t now_ms,
    struct error *err)
{
    int status = table_file_hold_unasked(file, directory, school, now_ms, err);
    if (status == STATUS_OK) {
        note_use(file, now_ms);
    }
    return status;
}

void table_file_release(struct table_file *file)
{
    if (file->lock >= 0) {
        (void)close(file->lock);
        file->lock = -1;
    }
}

/* A power cut must not leave a database without its WAL file, or with that of another one. */
static void delete_database(const char *database)
{
    static const char *const companions[] = {"-wal", "-shm", "-journal"};
    char path[DIRECTORY_PATH_SIZE];
    (void)unlink(database);
    (void)directory_sync_parent(database);
    for (size_t i = 0; i < sizeof companions / sizeof *companions; i++) {
        (void)(join(path, database, companions[i]) && unlink(path) == 0);
    }
    (void)directory_sync_parent(database);
}

/* Deletes the tables unless they are in use. With takes_new the new tables replace them, but not if
 * those still have a WAL file: SQLite then has not copied all of it into the database. */
static bool delete_if_unused(const struct table_file *file, bool takes_new)
{
    char wal[DIRECTORY_PATH_SIZE];
    if (flock(file->lock, LOCK_EX | LOCK_NB) != 0) {
        return false;
    }
    delete_database(file->path);
    if (takes_new && join(wal, file->new_path, "-wal") && access(wal, F_OK) != 0) {
        (void)rename(file->new_path, file->path);
    }
    delete_database(file->new_path);
    return true;
}

static bool delete_soon(const struct table_file *file, bool takes_new)
{
    (void)flock(file->lock, LOCK_UN); /* Two threads that delete must not wait for each other. */
    for (int i = 0; i < DISCARD_TRIES; i++) {
        if (delete_if_unused(file, takes_new)) {
            return true;
        }
        (void)sqlite3_sleep(DISCARD_PAUSE_MS);
    }
    return false;
}

bool table_file_discard(struct table_file *file)
{
    return delete_soon(file, false);
}

bool table_file_replace(struct table_file *file)
{
    return delete_soon(file, true);
}

bool table_file_begin_new(
    const struct table_file *file, const char *directory, uint64_t school, int64_t now_ms)
{
    delete_database(file->new_path);
    note_made(directory, school, now_ms);
    /* Go on only if the time was saved. Otherwise the same tables would be renewed for ever. */
    const int fd = table_file_made_ms(directory, school) == now_ms
        ? open_beside(directory, school, NEW, O_WRONLY | O_CREAT | O_EXCL)
        : -1;
    return fd >= 0 && close(fd) == 0;
}

/* ---- all schools ---- */

/* Returns the name of the next file of reports, or NULL if there is none. */
static const char *next_name(DIR *directory)
{
    const struct dirent *entry;
    /* Nobody else reads this stream. NOLINTNEXTLINE(concurrency-mt-unsafe) */
    while ((entry = readdir(directory)) != NULL) {
        if (strncmp(entry->d_name, PREFIX, strlen(PREFIX)) == 0) {
            return entry->d_name;
        }
    }
    return NULL;
}

struct survey {
    uint64_t bytes;  /* The size of all files. */
    uint64_t school; /* The school whose tables are idle longest. 0: none are idle. */
    int64_t used_ms;
};

/* Returns 0 if the time is unknown, or is so far ahead that it comes from a wrong clock. */
static int64_t last_use_ms(DIR *directory, const char *name, int64_t now_ms)
{
    char use[DIRECTORY_PATH_SIZE];
    struct stat about;
    bool is_known = join(use, name, USE) && fstatat(dirfd(directory), use, &about, 0) == 0 &&
        about.st_mtim.tv_sec <= (now_ms + TABLE_FILES_IDLE_MS) / MS_IN_S;
    return is_known ? about.st_mtim.tv_sec * MS_IN_S : 0;
}

static struct survey survey_files(DIR *directory, int64_t now_ms)
{
    struct survey survey = {.used_ms = now_ms - TABLE_FILES_IDLE_MS};
    rewinddir(directory);
    for (const char *name = next_name(directory); name != NULL; name = next_name(directory)) {
        struct stat about;
        char *end;
        if (fstatat(dirfd(directory), name, &about, 0) != 0) {
            continue;
        }
        survey.bytes += (uint64_t)about.st_blocks * BLOCK_SIZE;
        uint64_t school = strtoull(name + strlen(PREFIX), &end, DECIMAL);
        int64_t used_ms = *end == '\0' ? last_use_ms(directory, name, now_ms) : INT64_MAX;
        if (used_ms < survey.used_ms) {
            survey.school = school;
            survey.used_ms = used_ms;
        }
    }
    return survey;
}

/* Whether tables of this size are within the budget, and leave enough disk space for the log. */
static bool fits(DIR *directory, uint64_t bytes, uint64_t budget)
{
    return (budget == 0 || bytes <= budget) &&
        bytes + BLOB_LEAVES <= free_space_at_file(dirfd(directory));
}

void table_files_evict(const char *directory, uint64_t budget, int64_t now_ms)
{
    DIR *files = opendir(directory);
    if (files == NULL) {
        return;
    }
    /* The loop ends when nothing more was freed. The next report tries again. */
    for (uint64_t before = UINT64_MAX;;) {
        struct table_file file;
        const struct survey survey = survey_files(files, now_ms);
        if (survey.school == 0 || survey.bytes >= before || fits(files, survey.bytes, budget) ||
            !open_lock(&file, directory, survey.school)) {
            break;
        }
        (void)delete_if_unused(&file, false);
        table_file_release(&file);
        before = survey.bytes;
    }
    (void)closedir(files);
}

bool table_files_have_room(const char *directory, uint64_t budget)
{
    DIR *files = opendir(directory);
    if (files == NULL) {
        return false;
    }
    const uint64_t bytes = survey_files(files, 0).bytes;
    const bool has_room = fits(files, bytes + bytes / 4, budget);
    (void)closedir(files);
    return has_room;
}

static void delete_names_with(const char *directory, const char *part)
{
    DIR *files = opendir(directory);
    bool has_deleted = false;
    if (files == NULL) {
        return;
    }
    for (const char *name = next_name(files); name != NULL; name = next_name(files)) {
        has_deleted |= strstr(name, part) != NULL && unlinkat(dirfd(files), name, 0) == 0;
    }
    (void)closedir(files);
    if (has_deleted) {
        (void)directory_sync(directory);
    }
}

void table_files_clear(const char *directory)
{
    delete_names_with(directory, PREFIX);
}

void table_files_forget_made(const char *directory)
{
    delete_names_with(directory, MADE);
}
