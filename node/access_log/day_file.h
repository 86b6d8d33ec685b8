/* The files of the access log: one for each day in UTC, named YYYYMMDD. A large file has an index
 * beside it. Lines are only appended. A partly written ("torn") line is skipped, and any other
 * invalid line counts as damage.
 *
 * Threads: any, but only one appends. All functions wait for the disk, so not the loop. */
#ifndef NODE_ACCESS_LOG_DAY_FILE_H
#define NODE_ACCESS_LOG_DAY_FILE_H

#include "base/directory.h"
#include "node/access_log/read_line.h"
#include "storage/disk/reserve.h"

#include <assert.h>

#define DAY_FILES_FOLDER "reads"
#define DAY_INDEX_SUFFIX ".index"

enum {
    /* No line is written with less free space: the log and the views need it as a reserve. */
    DAY_FILES_LEAVE = 256 << 20,
    DAY_INDEX_FROM = 256 << 10, /* A smaller file is read faster than an index. */
};
static_assert(DAY_FILES_LEAVE >= 4 * RESERVE_AHEAD, "both reserves can be made twice");

uint32_t day_file_day(int64_t time_ms);
/* Builds the path of a day's file. suffix may be "". Returns false if the path is too long. */
bool day_file_path(
    char path[DIRECTORY_PATH_SIZE], const char *folder, uint32_t day, const char *suffix);

/* Returns -1 if the day has no file. */
int64_t day_file_size(const char *folder, uint32_t day);

/* The days that have a file, in ascending order. A missing folder has none. Free `at`. */
struct day_files {
    uint32_t *at;
    size_t count;
};
int day_files_list(const char *folder, struct day_files *days, struct error *err);

/* Returns STATUS_FULL if `size` more bytes would leave less than DAY_FILES_LEAVE on path's disk. */
int day_files_check_room(const char *path, uint64_t size, struct error *err);

/* Appends whole lines of one day, and flushes them. Makes the folder if it is missing. */
int day_file_append(const char *folder, uint32_t day, struct bytes lines, struct error *err);
/* Appends any bytes to a copy of a day. It repairs no torn line, and makes no folder. */
int day_file_extend(const char *folder, uint32_t day, struct bytes data, struct error *err);

/* offset is where the line begins in its file. line is NULL for damage. */
typedef void (*day_line_cb)(void *arg, const struct read_line *line, uint64_t offset);

/* Calls `each` for the lines that begin at `from` or later. *end is the last whole line's end. */
int day_file_scan(int fd, uint64_t from, day_line_cb each, void *arg, uint64_t *end);

/* ---- the index: day_index.c ---- */

/* The search keys of a line. Different things may have the same key. */
uint32_t day_key_of_object(uint64_t school, enum read_object_kind kind, uint64_t id);
uint32_t day_key_of_person(uint64_t person);
uint32_t day_key_of_certificate(const char *certificate);
uint32_t day_key_of_gaps(void);

/* Writes the index of a day, unless the file is small or the index covers it. */
int day_index_make(const char *folder, uint32_t day, struct error *err);

struct day_search {
    const uint32_t *keys;
    size_t key_count;
    day_line_cb each;
    void *arg;
};

/* Calls search->each once for each line that has one of the keys, and maybe for other lines. Reads
 * the whole file if the index is missing or damaged. A missing file has no lines. */
int day_file_search(
    const char *folder, uint32_t day, const struct day_search *search, struct error *err);

#endif
