#include "base/directory.h"

#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

int directory_join(char out[DIRECTORY_PATH_SIZE], const char *path, const char *name)
{
    int n = snprintf(out, DIRECTORY_PATH_SIZE, "%s/%s", path, name);
    return n >= 0 && n < DIRECTORY_PATH_SIZE ? STATUS_OK : STATUS_TOO_LARGE;
}

const char *directory_parent(const char *path, char out[DIRECTORY_PATH_SIZE])
{
    char copy[DIRECTORY_PATH_SIZE];
    const bool fits = snprintf(copy, sizeof copy, "%s", path) < (int)sizeof copy;
    // NOLINTNEXTLINE(concurrency-mt-unsafe): glibc's is safe
    (void)snprintf(out, DIRECTORY_PATH_SIZE, "%s", fits ? dirname(copy) : "");
    return out;
}

int directory_sync_fd(int fd)
{
    /* EINVAL: the filesystem has nothing to flush for a directory. */
    return fsync(fd) == 0 || errno == EINVAL ? STATUS_OK : STATUS_IO;
}

int directory_sync(const char *path)
{
    int fd = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (fd < 0) {
        return STATUS_IO;
    }
    int status = directory_sync_fd(fd);
    (void)close(fd);
    return status;
}

int directory_sync_parent(const char *path)
{
    char parent[DIRECTORY_PATH_SIZE];
    return directory_sync(directory_parent(path, parent));
}

bool directory_exists(const char *path)
{
    struct stat st;
    return stat(path, &st) == 0 && S_ISDIR(st.st_mode);
}

bool directory_is_same(const char *one, const char *other)
{
    struct stat a;
    struct stat b;
    return stat(one, &a) == 0 && stat(other, &b) == 0 && a.st_dev == b.st_dev &&
        a.st_ino == b.st_ino;
}

static int make_in(const char *parent, const char *path, mode_t mode, struct error *err)
{
    bool made = mkdir(path, mode) == 0;
    if (!made && (errno != EEXIST || !directory_exists(path))) {
        int status = errno == ENOSPC || errno == EDQUOT ? STATUS_FULL : STATUS_IO;
        return error_set(err, status, "cannot make directory %s: %s", path, strerrordesc_np(errno));
    }
    /* The process that made the directory may have been killed before it flushed the name. But if
     * we may not read the parent, then this program did not make the directory. */
    return directory_sync(parent) == STATUS_OK || (!made && errno == EACCES)
        ? STATUS_OK
        : error_set(err, STATUS_IO, "cannot flush the directory above %s: %s", path,
              strerrordesc_np(errno));
}

int directory_make_one(const char *path, struct error *err)
{
    char parent[DIRECTORY_PATH_SIZE];
    /* directory_parent() would give the wrong result if path is ".". */
    return directory_join(parent, path, "..") == STATUS_OK
        ? make_in(parent, path, S_IRWXU, err)
        : error_set(err, STATUS_TOO_LARGE, "the path is too long: %s", path);
}

static int make_private(const char *path, struct error *err)
{
    char parent[DIRECTORY_PATH_SIZE];
    return make_in(directory_parent(path, parent), path, S_IRWXU, err);
}

static int make_if_missing(const char *path, struct error *err)
{
    char parent[DIRECTORY_PATH_SIZE];
    return directory_exists(path) ? STATUS_OK
                                  : make_in(directory_parent(path, parent), path, ACCESSPERMS, err);
}

static int make_each(
    const char *path, int (*make_one)(const char *, struct error *), struct error *err)
{
    char upto[DIRECTORY_PATH_SIZE];
    size_t size = strlen(path);
    while (size > 1 && path[size - 1] == '/') {
        size--;
    }
    if (size == 0 || size >= sizeof upto) {
        return error_set(err, STATUS_TOO_LARGE, "not a usable directory name: '%s'", path);
    }
    memcpy(upto, path, size);
    upto[size] = 0;
    for (char *at = upto + 1; *at != 0; at++) {
        if (*at != '/') {
            continue;
        }
        *at = 0;
        int status = make_one(upto, err);
        *at = '/';
        if (status != STATUS_OK) {
            return status;
        }
    }
    return make_one(upto, err);
}

int directory_make(const char *path, struct error *err)
{
    return make_each(path, make_private, err);
}

int directory_make_by_umask(const char *path, struct error *err)
{
    return make_each(path, make_if_missing, err);
}
