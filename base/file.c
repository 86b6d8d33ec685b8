#include "base/file.h"

#include "base/directory.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

enum { MODE_PRIVATE = 0600, MODE_PUBLIC = 0644 };

static int set_error(struct error *err, int status, const char *verb, const char *path)
{
    const int why = errno;
    (void)error_set(err, status, "cannot %s %s: %s", verb, path, strerrordesc_np(why));
    errno = why;
    return status;
}

int file_error(struct error *err, const char *verb, const char *path)
{
    return set_error(err, errno == ENOSPC || errno == EDQUOT ? STATUS_FULL : STATUS_IO, verb, path);
}

/* A network file system may report a failed write only at close(). errno keeps the first error. */
static bool close_after(int fd, bool is_done)
{
    const int why = errno;
    const bool is_closed = close(fd) == 0;
    if (!is_done) {
        errno = why;
    }
    return is_done && is_closed;
}

/* ---- reading ---- */

/* Returns less than size only at the end of the file, and -1 after a failure. */
static ssize_t read_piece(int fd, uint8_t *room, size_t size)
{
    size_t done = 0;
    while (done < size) {
        const ssize_t got = read(fd, room + done, size - done);
        if (got == 0) {
            break;
        }
        if (got < 0 && errno != EINTR) {
            return -1;
        }
        done += got > 0 ? (size_t)got : 0;
    }
    return (ssize_t)done;
}

static bool read_from(int fd, size_t offset, size_t most, struct buffer *out)
{
    if (offset > 0 && lseek(fd, (off_t)offset, SEEK_SET) < 0) {
        return false;
    }
    while (most > 0) {
        const size_t size = most < FILE_READ_PIECE ? most : FILE_READ_PIECE;
        uint8_t *room = buffer_reserve(out, size);
        errno = ENOMEM;
        const ssize_t got = room != NULL ? read_piece(fd, room, size) : -1;
        if (got < 0) {
            return false;
        }
        buffer_commit(out, (size_t)got);
        most = (size_t)got < size ? 0 : most - size;
    }
    return true;
}

int file_read_part(
    const char *path, size_t offset, size_t most, struct buffer *out, struct error *err)
{
    const int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd >= 0 && close_after(fd, read_from(fd, offset, most, out))) {
        return STATUS_OK;
    }
    const int status = errno == ENOENT ? STATUS_NOT_FOUND
        : errno == ENOMEM              ? STATUS_NO_MEMORY
                                       : STATUS_IO;
    return set_error(err, status, "read", path);
}

int file_read(const char *path, size_t size_max, struct buffer *out, struct error *err)
{
    assert(size_max < SIZE_MAX);
    const size_t before = out->size;
    const int status = file_read_part(path, 0, size_max + 1, out, err);
    return status == STATUS_OK && out->size - before > size_max
        ? error_set(
              err, STATUS_TOO_LARGE, "%s is too large: it may have %zu KiB", path, size_max >> 10)
        : status;
}

/* ---- writing to an open file ---- */

bool file_write_all(int fd, struct bytes data)
{
    for (size_t done = 0; done < data.size;) {
        errno = EIO; /* This error is reported if write() writes nothing and sets no errno. */
        const ssize_t put = write(fd, data.data + done, data.size - done);
        if (put <= 0 && errno != EINTR) {
            return false;
        }
        done += put > 0 ? (size_t)put : 0;
    }
    return true;
}

bool file_write_and_flush(int fd, struct bytes data)
{
    return file_write_all(fd, data) && fdatasync(fd) == 0;
}

bool file_flush_with_name(int fd, const char *path)
{
    /* If we may write but not read the directory, it can be flushed only by syncfs(). */
    return fsync(fd) == 0 &&
        (directory_sync_parent(path) == STATUS_OK || (errno == EACCES && syncfs(fd) == 0));
}

/* ---- new files ---- */

static int open_new(const char *path, enum file_access access)
{
    return open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC,
        access == FILE_BY_UMASK ? DEFFILEMODE : MODE_PRIVATE);
}

static bool set_access(int fd, const char *path, enum file_access access)
{
    char parent[DIRECTORY_PATH_SIZE];
    struct stat owner;
    if (access == FILE_OF_DIRECTORY_OWNER && geteuid() == 0 &&
        stat(directory_parent(path, parent), &owner) == 0 &&
        fchown(fd, owner.st_uid, owner.st_gid) != 0) {
        errno = 0; /* Ignore a failure: a memory stick's file system may have no owners. */
    }
    return access != FILE_PUBLIC || fchmod(fd, MODE_PUBLIC) == 0;
}

static int flush_name(const char *path, struct error *err)
{
    return directory_sync_parent(path) == STATUS_OK ? STATUS_OK : file_error(err, "flush", path);
}

int file_create(const char *path, struct bytes contents, enum file_access access, struct error *err)
{
    const int fd = open_new(path, access);
    if (fd < 0) {
        return errno == EEXIST
            ? error_set(err, STATUS_EXISTS, "%s is there already and is not overwritten", path)
            : file_error(err, "create", path);
    }
    const bool is_written = set_access(fd, path, access) && file_write_all(fd, contents) &&
        file_flush_with_name(fd, path);
    if (close_after(fd, is_written)) {
        return STATUS_OK;
    }
    const int status = file_error(err, "write", path);
    (void)unlink(path);
    return status;
}

int file_replace_through(const char *path, const char *draft, struct bytes contents,
    enum file_access access, struct error *err)
{
    (void)unlink(draft); /* A crash may have left this file, even one of another user. */
    const int fd = open_new(draft, access);
    if (fd < 0) {
        return file_error(err, "write", path);
    }
    const bool is_written =
        set_access(fd, draft, access) && file_write_all(fd, contents) && fsync(fd) == 0;
    if (close_after(fd, is_written) && rename(draft, path) == 0) {
        return flush_name(path, err);
    }
    const int status = file_error(err, "write", path);
    (void)unlink(draft);
    return status;
}

int file_replace(
    const char *path, struct bytes contents, enum file_access access, struct error *err)
{
    char draft[DIRECTORY_PATH_SIZE];
    return snprintf(draft, sizeof draft, "%s.new", path) < (int)sizeof draft
        ? file_replace_through(path, draft, contents, access, err)
        : error_set(err, STATUS_TOO_LARGE, "the path is too long: %.60s…", path);
}

int file_replace_if_changed(
    const char *path, struct bytes contents, enum file_access access, struct error *err)
{
    assert(access == FILE_PRIVATE || access == FILE_PUBLIC);
    const mode_t mode = S_IFREG | (access == FILE_PUBLIC ? MODE_PUBLIC : MODE_PRIVATE);
    struct stat file;
    struct buffer there = {0};
    const bool is_same = lstat(path, &file) == 0 && file.st_mode == mode &&
        file_read(path, contents.size, &there, NULL) == STATUS_OK &&
        bytes_equal(buffer_bytes(&there), contents);
    buffer_wipe(&there);
    /* The process that wrote it may have been killed before it flushed the name. */
    return is_same ? flush_name(path, err) : file_replace(path, contents, access, err);
}

/* ---- changes in place ---- */

int file_replace_tail(const char *path, size_t offset, struct bytes tail, struct error *err)
{
    const int fd = open(path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, DEFFILEMODE);
    if (fd < 0 ||
        !close_after(
            fd, ftruncate(fd, (off_t)offset) == 0 && file_write_all(fd, tail) && fsync(fd) == 0)) {
        return file_error(err, "write", path);
    }
    /* If offset is not 0, the name was already flushed when the first bytes were written. */
    return offset > 0 ? STATUS_OK : flush_name(path, err);
}

int file_write_unflushed(const char *path, struct bytes contents, struct error *err)
{
    const int fd = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, DEFFILEMODE);
    return fd >= 0 && close_after(fd, file_write_all(fd, contents))
        ? STATUS_OK
        : file_error(err, "write", path);
}

int file_remove(const char *path, struct error *err)
{
    if (unlink(path) != 0) {
        return errno == ENOENT ? STATUS_OK : file_error(err, "remove", path);
    }
    return flush_name(path, err);
}
