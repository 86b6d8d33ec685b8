#include "storage/backup_file.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

static int fail(const struct backup_file *file, const char *what, struct error *err)
{
    int status = errno == ENOSPC || errno == EDQUOT ? STATUS_FULL
        : errno == EEXIST                           ? STATUS_EXISTS
                                                    : STATUS_IO;
    return error_set(err, status, "cannot %s %s: %s", what, file->path, strerrordesc_np(errno));
}

enum { FLUSH_BYTES = 16 << 20 };

/* Locks the file. Returns false if another process writes it, or has just renamed it. Network
 * filesystems may have no locks. */
static bool is_ours(const struct backup_file *file)
{
    struct stat opened;
    struct stat named;
    return (flock(file->fd, LOCK_EX | LOCK_NB) == 0 || errno != EWOULDBLOCK) &&
        fstat(file->fd, &opened) == 0 && lstat(file->fresh, &named) == 0 &&
        opened.st_ino == named.st_ino;
}

int backup_file_create(struct backup_file *file, const char *path, struct error *err)
{
    struct stat st;
    file->fd = -1;
    file->unflushed = 0;
    file->fresh[0] = '\0';
    (void)snprintf(file->path, sizeof file->path, "%s", path);
    if (lstat(path, &st) == 0) {
        errno = EEXIST;
        return fail(file, "make", err);
    }
    int n = snprintf(file->fresh, sizeof file->fresh, "%s.new", path);
    if (n < 0 || (size_t)n >= sizeof file->fresh) {
        file->fresh[0] = '\0';
        return error_set(err, STATUS_TOO_LARGE, "the path is too long: %s", path);
    }
    file->fd = open(file->fresh, O_WRONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, S_IRUSR | S_IWUSR);
    if (file->fd >= 0 && !is_ours(file)) {
        file->fresh[0] = '\0'; /* Keeps backup_file_abandon() from removing it. */
        return error_set(err, STATUS_LOCKED, "another process writes %s", path);
    }
    return file->fd >= 0 && ftruncate(file->fd, 0) == 0 ? STATUS_OK : fail(file, "make", err);
}

/* Flushes the file, and drops it from the page cache, which the log and the views need. */
static bool flush(int fd)
{
    bool flushed = fdatasync(fd) == 0;
    int why = errno;
    (void)posix_fadvise(fd, 0, 0, POSIX_FADV_DONTNEED);
    errno = why;
    return flushed;
}

int backup_file_add(struct backup_file *file, struct bytes data, struct error *err)
{
    file->unflushed += data.size;
    while (data.size > 0) {
        ssize_t n = write(file->fd, data.data, data.size);
        if (n < 0 && errno != EINTR) {
            return fail(file, "write", err);
        }
        size_t written = n > 0 ? (size_t)n : 0;
        data = bytes_of(data.data + written, data.size - written);
    }
    if (file->unflushed < FLUSH_BYTES) {
        return STATUS_OK;
    }
    file->unflushed = 0;
    return flush(file->fd) ? STATUS_OK : fail(file, "flush", err);
}

int backup_file_flush(struct backup_file *file, struct error *err)
{
    return flush(file->fd) ? STATUS_OK : fail(file, "flush", err);
}

static void unlock(struct backup_file *file)
{
    if (file->fd >= 0) {
        (void)close(file->fd);
        file->fd = -1;
    }
}

int backup_file_install(struct backup_file *file, struct error *err)
{
    if (renameat2(AT_FDCWD, file->fresh, AT_FDCWD, file->path, RENAME_NOREPLACE) != 0) {
        /* Some network filesystems do not support RENAME_NOREPLACE. */
        struct stat st;
        bool free_name = errno == EINVAL && lstat(file->path, &st) != 0;
        if (!free_name || rename(file->fresh, file->path) != 0) {
            return fail(file, "make", err);
        }
    }
    file->fresh[0] = '\0';
    unlock(file);
    return directory_sync_parent(file->path) == STATUS_OK ? STATUS_OK : fail(file, "flush", err);
}

void backup_file_abandon(struct backup_file *file)
{
    if (file->fresh[0] != '\0') {
        (void)unlink(file->fresh);
        file->fresh[0] = '\0';
    }
    unlock(file);
}
