#include "storage/files/blob.h"

#include "base/file.h"
#include "base/free_space.h"
#include "base/hex.h"
#include "base/time_units.h"
#include "base/uuid.h"
#include "base/wall_clock.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

enum {
    PIECE_BYTES = 1 << 20,
    UNFINISHED_MS = 3600 * MS_IN_S,
    HEX_DIGITS = 2 * SHA256_SIZE,
    NUMBER_SIZE = 24,
};

static const char unfinished[] = "unfinished-";

static void parent_of(const char *path, char parent[DIRECTORY_PATH_SIZE])
{
    const char *slash = strrchr(path, '/');
    (void)snprintf(parent, DIRECTORY_PATH_SIZE, "%.*s", slash != NULL ? (int)(slash - path) : 1,
        slash != NULL ? path : ".");
}

/* Locks the file's directory, so that a write cannot come between the check of a file's time and
 * its removal. Closing the descriptor unlocks it. Network filesystems may have no locks. */
static int lock_parent(const char *path)
{
    char parent[DIRECTORY_PATH_SIZE];
    parent_of(path, parent);
    int fd = open(parent, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (fd >= 0) {
        (void)flock(fd, LOCK_EX);
    }
    return fd;
}

static void unlock(int fd)
{
    int why = errno;
    if (fd >= 0) {
        (void)close(fd);
    }
    errno = why;
}

/* ---- writing ---- */

int blob_check_room(const char *directory, uint64_t size, uint64_t leaves, struct error *err)
{
    bool enough = leaves == 0 || free_space_at_path(directory) >= size + leaves;
    return enough ? STATUS_OK
                  : error_set(err, STATUS_FULL,
                        "the disk of %s is nearly full, and its last %" PRIu64
                        " MiB are reserved for the journal: free some space",
                        directory, leaves >> 20);
}

/* Sets the file's time by our clock, for blob_remove_older(). A file server's clock may differ. */
static bool stamp(int fd)
{
    const struct timespec now = {.tv_sec = (time_t)(wall_clock_ms() / MS_IN_S)};
    return futimens(fd, (struct timespec[]){now, now}) == 0 || errno == EPERM;
}

/* Flushes each piece before it writes the next, so a flush of the log waits for one at most. */
static bool fill(int fd, struct bytes data)
{
    for (size_t at = 0; at < data.size;) {
        size_t left = data.size - at;
        ssize_t n = write(fd, data.data + at, left < PIECE_BYTES ? left : PIECE_BYTES);
        if (n < 0 && errno != EINTR) {
            return false;
        }
        at += n > 0 ? (size_t)n : 0;
        if (at < data.size && fdatasync(fd) != 0) {
            return false;
        }
    }
    return stamp(fd) && fsync(fd) == 0;
}

/* The free space is checked a second time, because other writers may have used some meanwhile. */
static int write_fresh(
    const char *parent, const char *fresh, struct bytes data, uint64_t leaves, struct error *err)
{
    int fd = open(fresh, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, S_IRUSR | S_IWUSR);
    if (fd < 0) {
        return file_error(err, "write", fresh);
    }
    int status = STATUS_OK;
    if (data.size > 0 && fallocate(fd, 0, 0, (off_t)data.size) == 0) {
        status = blob_check_room(parent, 0, leaves, err);
    }
    if (status == STATUS_OK && !fill(fd, data)) {
        status = file_error(err, "write", fresh);
    }
    (void)close(fd);
    return status;
}

int blob_write(const char *path, struct bytes data, uint64_t leaves, struct error *err)
{
    char parent[DIRECTORY_PATH_SIZE];
    char fresh[DIRECTORY_PATH_SIZE];
    char name[sizeof unfinished + HEX_ID_SIZE];
    parent_of(path, parent);
    (void)snprintf(name, sizeof name, "%s%" PRIx64, unfinished, random_id());
    if (directory_join(fresh, parent, name) != STATUS_OK) {
        return error_set(err, STATUS_TOO_LARGE, "the path is too long: %s", path);
    }
    int status = directory_make(parent, err);
    status = status == STATUS_OK ? blob_check_room(parent, data.size, leaves, err) : status;
    status = status == STATUS_OK ? write_fresh(parent, fresh, data, leaves, err) : status;
    if (status == STATUS_OK) {
        int lock = lock_parent(path);
        status = rename(fresh, path) == 0 ? STATUS_OK : file_error(err, "write", path);
        unlock(lock);
    }
    if (status != STATUS_OK) {
        (void)unlink(fresh);
        return status;
    }
    return directory_sync(parent) == STATUS_OK ? STATUS_OK : file_error(err, "write", path);
}

/* ---- reading ---- */

static int read_all(int fd, size_t most, uint8_t **data, size_t *size)
{
    struct stat st;
    if (fstat(fd, &st) != 0 || !S_ISREG(st.st_mode) || (uint64_t)st.st_size > most) {
        return STATUS_CORRUPT;
    }
    *size = (size_t)st.st_size;
    *data = malloc(*size + 1);
    if (*data == NULL) {
        return STATUS_NO_MEMORY;
    }
    for (size_t at = 0; at < *size;) {
        ssize_t n = read(fd, *data + at, *size - at);
        if (n == 0 || (n < 0 && errno != EINTR)) {
            free(*data);
            *data = NULL;
            return STATUS_CORRUPT;
        }
        at += n > 0 ? (size_t)n : 0;
    }
    return STATUS_OK;
}

int blob_read(const char *path, size_t most, bool from_disk, uint8_t **data, size_t *size)
{
    *data = NULL;
    *size = 0;
    int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    if (fd < 0) {
        return errno == ENOENT || errno == ENOTDIR ? STATUS_NOT_FOUND : STATUS_IO;
    }
    if (from_disk) {
        (void)posix_fadvise(fd, 0, 0, POSIX_FADV_DONTNEED);
    }
    int status = read_all(fd, most, data, size);
    if (from_disk) {
        (void)posix_fadvise(fd, 0, 0, POSIX_FADV_DONTNEED);
    }
    (void)close(fd);
    return status;
}

/* ---- times ---- */

bool blob_remove_older(const char *path, int64_t before_ms)
{
    struct stat st;
    int lock = lock_parent(path);
    bool removed =
        lstat(path, &st) == 0 && (int64_t)st.st_mtime < before_ms / MS_IN_S && unlink(path) == 0;
    unlock(lock);
    return removed;
}

bool blob_touch(const char *path)
{
    int lock = lock_parent(path);
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    bool touched = fd >= 0 && stamp(fd);
    unlock(lock);
    if (fd >= 0) {
        touched = fsync(fd) == 0 && touched;
        (void)close(fd);
    }
    return touched && directory_sync_parent(path) == STATUS_OK;
}

/* ---- directories ---- */

bool blob_each(const char *directory, bool (*each)(void *arg, const char *name), void *arg)
{
    DIR *opened = opendir(directory);
    if (opened == NULL) {
        return errno == ENOENT || errno == ENOTDIR;
    }
    bool goes_on = true;
    while (goes_on) {
        errno = 0;
        const struct dirent *entry = readdir(opened); // NOLINT(concurrency-mt-unsafe): it is ours
        if (entry == NULL) {
            goes_on = errno == 0;
            break;
        }
        goes_on = entry->d_name[0] == '.' || each(arg, entry->d_name);
    }
    (void)closedir(opened);
    return goes_on;
}

bool blob_path(
    char path[DIRECTORY_PATH_SIZE], const char *directory, const struct stored_file *file)
{
    char hex[STORED_FILE_HEX_SIZE];
    char generation[NUMBER_SIZE] = "";
    if (file->generation != 0) {
        (void)snprintf(generation, sizeof generation, ".%" PRIu64, file->generation);
    }
    int n = snprintf(path, DIRECTORY_PATH_SIZE, "%s/%" PRIu64 "/%s%s", directory, file->school,
        hex_encode(file->sha256, SHA256_SIZE, hex), generation);
    return n > 0 && n < DIRECTORY_PATH_SIZE;
}

/* Parses a number in a name. Returns 0 if blob_path() would not write the number in this way. */
static uint64_t number_in(const char *text)
{
    char again[NUMBER_SIZE];
    uint64_t number = strtoull(text, NULL, 10);
    (void)snprintf(again, sizeof again, "%" PRIu64, number);
    return strcmp(again, text) == 0 ? number : 0;
}

static bool add_school(void *arg, const char *name)
{
    const struct stored_file school = {.school = number_in(name)};
    return school.school == 0 || stored_files_add(arg, &school);
}

bool blob_schools(const char *directory, struct stored_files *schools)
{
    return blob_each(directory, add_school, schools);
}

struct listing {
    const char *directory;
    uint64_t school;
    struct stored_files *files;
};

static bool add_file(void *arg, const char *name)
{
    const struct listing *listing = arg;
    struct stored_file file = {.school = listing->school};
    char path[DIRECTORY_PATH_SIZE];
    char hex[STORED_FILE_HEX_SIZE];
    if (strncmp(name, unfinished, sizeof unfinished - 1) == 0 &&
        directory_join(path, listing->directory, name) == STATUS_OK) {
        (void)blob_remove_older(path, wall_clock_ms() - UNFINISHED_MS);
    }
    if (strspn(name, "0123456789abcdef") != HEX_DIGITS) {
        return true;
    }
    (void)snprintf(hex, sizeof hex, "%.*s", HEX_DIGITS, name);
    file.generation = name[HEX_DIGITS] == '.' ? number_in(name + HEX_DIGITS + 1) : 0;
    bool is_ours = (name[HEX_DIGITS] == '\0' || file.generation != 0) &&
        hex_decode(hex, file.sha256, SHA256_SIZE);
    return !is_ours || stored_files_add(listing->files, &file);
}

bool blob_files(const char *directory, uint64_t school, struct stored_files *files)
{
    char path[DIRECTORY_PATH_SIZE];
    char name[NUMBER_SIZE];
    struct listing listing = {.directory = path, .school = school, .files = files};
    (void)snprintf(name, sizeof name, "%" PRIu64, school);
    return directory_join(path, directory, name) == STATUS_OK &&
        blob_each(path, add_file, &listing);
}
