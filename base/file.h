/* Reads and writes whole files. A file is safe from a power cut only when both its contents and its
 * directory are flushed. The functions that take a path do both, unless their name says otherwise.
 *
 * An error names the file and the reason. STATUS_FULL: the disk or the quota has no room.
 *
 * Threads: any, but one writer of a file at a time. All calls wait for the disk. */
#ifndef BASE_FILE_H
#define BASE_FILE_H

#include "base/buffer.h"
#include "base/status.h"

enum file_access {
    FILE_PRIVATE, /* The mode is 0600. */
    /* Mode 0600. If root writes the file, the directory's owner (such as a service) gets it. */
    FILE_OF_DIRECTORY_OWNER,
    FILE_PUBLIC, /* The mode is 0644, whatever the umask is. */
    FILE_BY_UMASK,
};

/* Bytes per read. A smaller file needs one allocation, so buffer_wipe() misses no copy of it. */
enum { FILE_READ_PIECE = 128 << 10 };

/* Appends the file, which may be a pipe, to out. STATUS_NOT_FOUND: there is no such file.
 * STATUS_TOO_LARGE: it has more than size_max bytes. After a failure out may hold a part of it. */
int file_read(const char *path, size_t size_max, struct buffer *out, struct error *err);
/* Appends at most `most` bytes of the file to out, from offset on. A failure also sets errno. */
int file_read_part(
    const char *path, size_t offset, size_t most, struct buffer *out, struct error *err);

/* Creates a new file. STATUS_EXISTS: the name is in use. Any other failure leaves no file, so the
 * call can be repeated. */
int file_create(
    const char *path, struct bytes contents, enum file_access access, struct error *err);

/* Writes PATH.new and renames it. So a failure or a crash leaves the old file or the new one. */
int file_replace(
    const char *path, struct bytes contents, enum file_access access, struct error *err);
/* Like file_replace(), but writes `draft`, a path in the same directory, instead of PATH.new. */
int file_replace_through(const char *path, const char *draft, struct bytes contents,
    enum file_access access, struct error *err);
/* Replaces the file if its contents or mode differ. `access` is FILE_PRIVATE or FILE_PUBLIC. */
int file_replace_if_changed(
    const char *path, struct bytes contents, enum file_access access, struct error *err);

/* These two write in place, so a crash may leave a partial file. A new file is FILE_BY_UMASK. The
 * first keeps `offset` bytes and appends tail. The second also accepts a pipe. */
int file_replace_tail(const char *path, size_t offset, struct bytes tail, struct error *err);
int file_write_unflushed(const char *path, struct bytes contents, struct error *err);

/* Removes a file. A missing file is no error. */
int file_remove(const char *path, struct error *err);

/* ---- for a file that the caller has opened. If they return false, errno has the reason ---- */

bool file_write_all(int fd, struct bytes data);
/* Writes the data and flushes the file's contents, but not its directory. */
bool file_write_and_flush(int fd, struct bytes data);
/* Flushes the contents and the directory. */
bool file_flush_with_name(int fd, const char *path);

/* Sets "cannot VERB PATH: REASON" from errno, and returns STATUS_FULL or STATUS_IO. */
int file_error(struct error *err, const char *verb, const char *path);

#endif
