#include "node/access_log/day_file.h"

#include "base/civil_day.h"
#include "base/file.h"
#include "base/free_space.h"
#include "base/time_units.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

enum { PIECE_SIZE = 64 << 10, DAY_DIGITS = 8, DECIMAL = 10, PRIVATE = 0600 };

uint32_t day_file_day(int64_t time_ms)
{
    return civil_day_of_number(time_ms / MS_IN_DAY);
}

bool day_file_path(
    char path[DIRECTORY_PATH_SIZE], const char *folder, uint32_t day, const char *suffix)
{
    int size = snprintf(path, DIRECTORY_PATH_SIZE, "%s/%08" PRIu32 "%s", folder, day, suffix);
    return size > 0 && size < DIRECTORY_PATH_SIZE;
}

int64_t day_file_size(const char *folder, uint32_t day)
{
    char path[DIRECTORY_PATH_SIZE];
    struct stat found;
    return day_file_path(path, folder, day, "") && stat(path, &found) == 0 ? found.st_size : -1;
}

/* ---- the folder ---- */

static uint32_t day_of_name(const char *name)
{
    bool has_digits = strspn(name, "0123456789") == DAY_DIGITS && name[DAY_DIGITS] == '\0';
    uint32_t day = has_digits ? (uint32_t)strtoul(name, NULL, DECIMAL) : 0;
    return civil_day_exists(day) ? day : 0;
}

static int is_day(const struct dirent *entry)
{
    return day_of_name(entry->d_name) != 0 && entry->d_type != DT_DIR;
}

static int by_name(const struct dirent **a, const struct dirent **b)
{
    return strcmp((*a)->d_name, (*b)->d_name);
}

int day_files_list(const char *folder, struct day_files *days, struct error *err)
{
    struct dirent **names;
    *days = (struct day_files){0};
    int count = scandir(folder, &names, is_day, by_name);
    if (count < 0) {
        return errno == ENOENT ? STATUS_OK : file_error(err, "list the directory", folder);
    }
    days->at = calloc((size_t)count + 1, sizeof *days->at);
    for (int i = 0; i < count; i++) {
        if (days->at != NULL) {
            days->at[days->count++] = day_of_name(names[i]->d_name);
        }
        free(names[i]);
    }
    free((void *)names);
    return days->at != NULL ? STATUS_OK : error_no_memory(err);
}

int day_files_check_room(const char *path, uint64_t size, struct error *err)
{
    return free_space_at_path(path) >= DAY_FILES_LEAVE + size
        ? STATUS_OK
        : error_set(err, STATUS_FULL, "the disk of %s has less than %d MiB left", path,
              DAY_FILES_LEAVE >> 20);
}

/* ---- writing ---- */

/* A torn last line gets its line end, so that it does not spoil the next one. */
static bool append_to(int fd, struct bytes lines, bool repairs, bool *was_empty)
{
    struct stat file;
    char last = '\n';
    if (fstat(fd, &file) != 0 || (file.st_size > 0 && pread(fd, &last, 1, file.st_size - 1) < 0)) {
        return false;
    }
    *was_empty = file.st_size == 0;
    return (last == '\n' || !repairs || file_write_all(fd, bytes_of("\n", 1))) &&
        file_write_and_flush(fd, lines);
}

static int append(
    const char *folder, uint32_t day, struct bytes lines, bool repairs, struct error *err)
{
    const int flags = O_RDWR | O_APPEND | O_CREAT | O_CLOEXEC;
    char path[DIRECTORY_PATH_SIZE];
    bool was_empty = false;
    if (!day_file_path(path, folder, day, "")) {
        return error_set(err, STATUS_TOO_LARGE, "the path %s is too long", folder);
    }
    int fd = open(path, flags, PRIVATE);
    if (fd < 0 && errno == ENOENT && repairs) {
        int made = directory_make(folder, err);
        if (made != STATUS_OK) {
            return made;
        }
        fd = open(path, flags, PRIVATE);
    }
    if (fd < 0) {
        return file_error(err, "open", path);
    }
    int status =
        append_to(fd, lines, repairs, &was_empty) ? STATUS_OK : file_error(err, "write", path);
    (void)close(fd);
    return status == STATUS_OK && was_empty && directory_sync(folder) != STATUS_OK
        ? file_error(err, "flush", folder)
        : status;
}

int day_file_append(const char *folder, uint32_t day, struct bytes lines, struct error *err)
{
    return append(folder, day, lines, true, err);
}

int day_file_extend(const char *folder, uint32_t day, struct bytes data, struct error *err)
{
    return append(folder, day, data, false, err);
}

/* ---- reading ---- */

static bool is_unfinished(struct bytes last)
{
    struct read_line line;
    return read_line_is_torn(last) || read_line_parse(last, &line);
}

int day_file_scan(int fd, uint64_t from, day_line_cb each, void *arg, uint64_t *end)
{
    uint8_t *piece = malloc(PIECE_SIZE);
    bool is_inside = false; /* Inside a line that is longer than a piece, and so is damaged. */
    ssize_t got = 0;
    *end = from;
    while (piece != NULL && (got = pread(fd, piece, PIECE_SIZE, (off_t)from)) > 0) {
        size_t at = 0;
        for (const uint8_t *stop; (stop = memchr(piece + at, '\n', (size_t)got - at)) != NULL;) {
            const struct bytes text = bytes_of(piece + at, (size_t)(stop - piece) - at);
            struct read_line line;
            if (!is_inside && read_line_parse(text, &line)) {
                each(arg, &line, from + at);
            } else if (!read_line_is_torn(text)) {
                each(arg, NULL, from + at);
            }
            is_inside = false;
            at += text.size + 1;
            *end = from + at;
        }
        if (at == 0 && !is_unfinished(bytes_of(piece, (size_t)got))) {
            each(arg, NULL, from);
        }
        if (at == 0 && got < PIECE_SIZE) {
            break; /* The last line is torn, or is being written. */
        }
        is_inside = at == 0;
        from += at > 0 ? at : PIECE_SIZE;
    }
    int status = piece == NULL ? STATUS_NO_MEMORY : got < 0 ? STATUS_IO : STATUS_OK;
    free(piece);
    return status;
}
