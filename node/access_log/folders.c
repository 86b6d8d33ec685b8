#include "node/access_log/folders.h"

#include "base/array.h"
#include "base/civil_day.h"
#include "base/directory.h"
#include "base/file.h"
#include "base/integer.h"
#include "base/status.h"
#include "base/time_units.h"
#include "node/access_log/day_file.h"
#include "node/common/logline.h"
#include "storage/disk/crc32c.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

/* ---- the sizes of days ---- */

/* The least size that the file of a day must have. A file that was cut or removed looks like a day
 * with few reads, so the node saves the sizes in the folder's file `sizes`. */

struct day_size {
    uint32_t day;
    int64_t size;
};

/* The sizes of a folder's days, in ascending order of days. Zero it at first, and free `at`. */
struct day_sizes {
    struct day_size *at;
    size_t count, room;
};

/* The file has a day and its size for each day, and then the CRC-32C of all that. Each of these is
 * a big-endian u64. */

#define NAME "sizes"

enum { NUMBER = 8, ROW = 2 * NUMBER, FILE_MAX = 1 << 20 };

/* Adds the day, or raises its size if the day is listed. Returns false without memory. */
static bool add(struct day_sizes *sizes, uint32_t day, int64_t size)
{
    size_t i = sizes->count;
    while (i > 0 && sizes->at[i - 1].day > day) {
        i--;
    }
    if (i > 0 && sizes->at[i - 1].day == day) {
        sizes->at[i - 1].size = size > sizes->at[i - 1].size ? size : sizes->at[i - 1].size;
        return true;
    }
    struct day_size *at = array_grow(sizes->at, sizes->count + 1, sizeof *at, &sizes->room);
    if (at == NULL) {
        return false;
    }
    memmove(at + i + 1, at + i, (sizes->count++ - i) * sizeof *at);
    at[i] = (struct day_size){day, size};
    sizes->at = at;
    return true;
}

static bool add_noted(struct day_sizes *sizes, const char *folder)
{
    char path[DIRECTORY_PATH_SIZE];
    struct buffer file = {0};
    bool ok = true;
    const bool is_whole = directory_join(path, folder, NAME) == STATUS_OK &&
        file_read(path, FILE_MAX, &file, NULL) == STATUS_OK && file.size % ROW == NUMBER &&
        get_u64_be(file.bytes + file.size - NUMBER) == crc32c(1, file.bytes, file.size - NUMBER);
    for (size_t at = 0; ok && is_whole && at + ROW < file.size; at += ROW) {
        const uint32_t day = (uint32_t)get_u64_be(file.bytes + at);
        ok = !civil_day_exists(day) ||
            add(sizes, day, (int64_t)get_u64_be(file.bytes + at + NUMBER));
    }
    buffer_deinit(&file);
    return ok;
}

/* Adds the days that have a file in the folder or are listed in `sizes`, each with its greatest
 * known size. If `sizes` is missing or damaged, it is ignored. */
static int day_sizes_add(struct day_sizes *sizes, const char *folder, struct error *err)
{
    struct day_files days;
    const int status = day_files_list(folder, &days, err);
    bool ok = add_noted(sizes, folder);
    for (size_t i = 0; ok && i < days.count; i++) {
        ok = add(sizes, days.at[i], day_file_size(folder, days.at[i]));
    }
    free(days.at);
    return ok ? status : error_no_memory(err);
}

/* Writes the folder's file `sizes`, without the first `skipped` days. */
static int day_sizes_save(
    const struct day_sizes *sizes, size_t skipped, const char *folder, struct error *err)
{
    char path[DIRECTORY_PATH_SIZE];
    if (directory_join(path, folder, NAME) != STATUS_OK) {
        return error_set(err, STATUS_TOO_LARGE, "the path %s is too long", folder);
    }
    uint8_t *file = calloc(sizes->count + 1, ROW);
    size_t size = 0;
    if (file == NULL) {
        return error_no_memory(err);
    }
    for (size_t i = skipped; i < sizes->count; i++, size += ROW) {
        put_u64_be(file + size, sizes->at[i].day);
        put_u64_be(file + size + NUMBER, (uint64_t)sizes->at[i].size);
    }
    put_u64_be(file + size, crc32c(1, file, size));
    const int status =
        file_replace_if_changed(path, bytes_of(file, size + NUMBER), FILE_PRIVATE, err);
    free(file);
    return status;
}

enum { COPY_PIECE = 8 << 20 };

static bool goes_on(struct reads_wish wish)
{
    return wish.is_wanted == NULL || wish.is_wanted(wish.arg);
}

/* ---- all folders ---- */

typedef int (*folder_cb)(void *arg, const char *folder, struct error *err);

static int may_be_folder(const struct dirent *entry)
{
    return entry->d_name[0] != '.' && entry->d_type != DT_REG;
}

/* Each of these two functions returns the first failure, and goes on after it. */
static int each_below(
    const char *parent, const char *except, folder_cb each, void *arg, struct error *err)
{
    struct dirent **names;
    int count = scandir(parent, &names, may_be_folder, NULL);
    int status = STATUS_OK;
    if (count < 0) {
        return errno == ENOENT || errno == ENOTDIR
            ? STATUS_OK
            : error_set(err, STATUS_IO, "cannot list the directory %s: %s", parent,
                  strerrordesc_np(errno));
    }
    for (int i = 0; i < count; i++) {
        char path[DIRECTORY_PATH_SIZE];
        if (directory_join(path, parent, names[i]->d_name) == STATUS_OK &&
            strcmp(path, except) != 0 && directory_exists(path)) {
            int own = each(arg, path, status == STATUS_OK ? err : NULL);
            status = status == STATUS_OK ? own : status;
        }
        free(names[i]);
    }
    free((void *)names);
    return status;
}

/* Skips the node's own copy, which is handled together with the node's own folder. */
static int each_folder(
    const struct reads_folders *folders, folder_cb each, void *arg, struct error *err)
{
    const char *const parents[] = {folders->own, folders->copies};
    int status = each(arg, folders->own, err);
    for (size_t i = 0; i < 2 && parents[i][0] != '\0'; i++) {
        int own =
            each_below(parents[i], folders->copy, each, arg, status == STATUS_OK ? err : NULL);
        status = status == STATUS_OK ? own : status;
    }
    return status;
}

/* ---- searching ---- */

struct search {
    const struct reads_folders *folders;
    struct found_reads *found;
    struct reads_wish wish;
    struct day_search day;
    bool is_damaged; /* Damage was found in the file that is being read. */
};

static void take_line(void *arg, const struct read_line *line, uint64_t offset)
{
    struct search *search = arg;
    (void)offset;
    if (line != NULL) {
        found_add(search->found, line);
    } else {
        search->is_damaged = true;
    }
}

/* Returns the search keys: each wanted line has one of them. The first key is that of gaps. */
static uint32_t *keys_of(const Zhurnal__Peer__V1__ScanReadsRequest *filter, size_t *count)
{
    uint32_t *keys = calloc(filter->n_objects + filter->n_readers + 3, sizeof *keys);
    if (keys == NULL) {
        return NULL;
    }
    *count = 0;
    keys[(*count)++] = day_key_of_gaps();
    keys[(*count)++] = day_key_of_object(0, READ_OBJECT_SCHOOL, 0);
    if (filter->n_objects > 0 && filter->n_schools == 1) {
        for (size_t i = 0; i < filter->n_objects; i++) {
            keys[(*count)++] = day_key_of_object(filter->schools[0],
                (enum read_object_kind)filter->objects[i]->kind, filter->objects[i]->id);
        }
    } else if (filter->n_readers > 0) {
        for (size_t i = 0; i < filter->n_readers; i++) {
            keys[(*count)++] = day_key_of_person(filter->readers[i]);
        }
    } else {
        keys[(*count)++] = day_key_of_certificate(filter->certificate);
    }
    return keys;
}

/* Whether no line of this day can get onto the page that is asked for. */
static bool is_off_page(struct found_reads *found, uint32_t day)
{
    const Zhurnal__Peer__V1__ScanReadsRequest *filter = found->filter;
    if (filter->summary) {
        return false;
    }
    found_sort(found);
    return (filter->before_ms != 0 && filter->before_ms < filter->to_ms &&
               day > day_file_day(filter->before_ms)) ||
        (found->count == filter->limit &&
            day < day_file_day(found->at[found->count - 1].line.time_ms));
}

/* Searches the file of a day and its copy, which may be NULL. Lines have no checksums, so a changed
 * digit in one file can be noticed only through the other file. */
static void search_day(
    struct search *search, const char *folder, const char *copy, struct day_size wanted)
{
    struct found_reads *found = search->found;
    const char *const places[] = {folder, copy};
    const uint64_t lost_before = found->lost;
    uint64_t lost = lost_before;
    bool is_whole = false;
    struct day_search asked = search->day;
    /* A day outside this page of results is searched only for lost reads: all pages show them. */
    asked.key_count = is_off_page(found, wanted.day) ? 1 : asked.key_count;
    for (size_t i = 0; i < 2 && places[i] != NULL; i++) {
        found->lost = lost_before; /* Each copy reports the same unrecorded reads: count once. */
        search->is_damaged = day_file_size(places[i], wanted.day) < wanted.size;
        const int status = day_file_search(places[i], wanted.day, &asked, NULL);
        found->status = status == STATUS_NO_MEMORY ? status : found->status;
        is_whole = is_whole || (status == STATUS_OK && !search->is_damaged);
        lost = found->lost > lost ? found->lost : lost;
    }
    found->lost = lost;
    if (!is_whole) {
        found->damaged_days++;
        found->damaged_day = wanted.day > found->damaged_day ? wanted.day : found->damaged_day;
    }
}

static int search_folder(void *arg, const char *folder, struct error *err)
{
    struct search *search = arg;
    const struct reads_folders *folders = search->folders;
    struct found_reads *found = search->found;
    const char *copy = folder == folders->own && folders->copy[0] != '\0' ? folders->copy : NULL;
    const uint32_t first = day_file_day(found->filter->from_ms);
    const uint32_t last = day_file_day(found->filter->to_ms);
    struct day_sizes days = {0};
    int status = day_sizes_add(&days, folder, err);
    if (copy != NULL) {
        (void)day_sizes_add(&days, copy, NULL); /* On failure, go on with the node's own files. */
    }
    if (days.count > 0 && (found->first_day == 0 || days.at[0].day < found->first_day)) {
        found->first_day = days.at[0].day;
    }
    for (size_t i = days.count; i > 0 && status == STATUS_OK && found->status == STATUS_OK; i--) {
        struct day_size wanted = days.at[i - 1];
        /* An empty file is damaged unless it is the newest: files are made for their first line. */
        wanted.size += wanted.size == 0 && i < days.count;
        if (!goes_on(search->wish)) {
            status = error_set(err, STATUS_CANCELLED, "the caller no longer waits for the answer");
        } else if (wanted.day >= first && wanted.day <= last) {
            search_day(search, folder, copy, wanted);
        }
    }
    free(days.at);
    return status;
}

int reads_folders_search(const struct reads_folders *folders, struct found_reads *found,
    struct reads_wish wish, struct error *err)
{
    struct search search = {.folders = folders,
        .found = found,
        .wish = wish,
        .day = {.each = take_line, .arg = &search}};
    uint32_t *keys = keys_of(found->filter, &search.day.key_count);
    if (keys == NULL) {
        return error_no_memory(err);
    }
    search.day.keys = keys;
    int status = each_folder(folders, search_folder, &search, err);
    free(keys);
    found_sort(found);
    return status == STATUS_OK && found->status != STATUS_OK
        ? error_set(err, found->status, "%s", status_text(found->status))
        : status;
}

uint32_t reads_folders_find_lost(
    const struct reads_folders *folders, const struct reads_round *round)
{
    Zhurnal__Peer__V1__ScanReadsRequest filter = ZHURNAL__PEER__V1__SCAN_READS_REQUEST__INIT;
    const int64_t first = (int64_t)civil_day_number(round->today) - READS_KEPT_DAYS;
    filter.limit = 1;
    filter.from_ms = first > 0 ? first * MS_IN_DAY : 0;
    filter.to_ms = READ_LINE_TIME_MAX;
    while (found_filter_is_valid(&filter)) {
        char path[DIRECTORY_PATH_SIZE];
        struct found_reads found;
        found_init(&found, &filter);
        (void)reads_folders_search(folders, &found, round->wish, NULL);
        const uint32_t day = found.status == STATUS_OK ? found.damaged_day : 0;
        found_deinit(&found);
        if (day == 0 || !day_file_path(path, folders->own, day, READS_LOST_SUFFIX) ||
            access(path, F_OK) != 0) {
            return day;
        }
        filter.to_ms = (int64_t)civil_day_number(day) * MS_IN_DAY - 1;
    }
    return 0;
}

/* ---- removing, indexing and copying ---- */

static bool is_too_old(const struct reads_round *round, uint32_t day)
{
    return round->trusted_day != 0 &&
        civil_day_number(round->trusted_day) - civil_day_number(day) > READS_KEPT_DAYS;
}

/* Updates the file `sizes` first, so that no search reports the removed days as lost. */
static void remove_old(const struct reads_round *round, const char *folder)
{
    struct day_sizes days = {0};
    size_t old = 0;
    const bool is_listed = day_sizes_add(&days, folder, NULL) == STATUS_OK;
    while (is_listed && old < days.count && old < READS_REMOVED_MAX &&
        is_too_old(round, days.at[old].day)) {
        old++;
    }
    if (old > 0) {
        (void)day_sizes_save(&days, old, folder, NULL); /* If this fails, the next round saves. */
    }
    for (size_t i = 0; i < old; i++) {
        char path[DIRECTORY_PATH_SIZE];
        if (day_file_path(path, folder, days.at[i].day, DAY_INDEX_SUFFIX)) {
            (void)unlink(path);
        }
        if (day_file_path(path, folder, days.at[i].day, "") && unlink(path) == 0) {
            log_info("an old day of the access log was deleted: file=%s", path);
        }
    }
    free(days.at);
}

/* Ignores errors: if the disk fails, the writing of lines and copies reports that. */
static void note_sizes(const char *folder)
{
    struct day_sizes days = {0};
    if (day_sizes_add(&days, folder, NULL) == STATUS_OK && days.count > 0) {
        (void)day_sizes_save(&days, 0, folder, NULL);
    }
    free(days.at);
}

/* Removes a folder's old days, and indexes the others. Today's file still grows, and is skipped. */
static int keep_folder(void *arg, const char *folder, struct error *err)
{
    const struct reads_round *round = arg;
    struct day_files days;
    remove_old(round, folder);
    int status = day_files_list(folder, &days, err);
    for (size_t i = days.count; i > 0 && status == STATUS_OK && goes_on(round->wish); i--) {
        if (days.at[i - 1] < round->today) {
            status = day_index_make(folder, days.at[i - 1], err);
        }
    }
    free(days.at);
    return status;
}

/* Appends bytes that the copy lacks, and gives their number in *done. A copy never shrinks, also if
 * somebody cuts the node's own file. */
static int copy_piece(const char *copy, uint32_t day, int source, size_t *done, struct error *err)
{
    struct stat found;
    const int64_t copied = day_file_size(copy, day);
    const off_t from = copied > 0 ? copied : 0;
    *done = 0;
    if (fstat(source, &found) != 0 || found.st_size <= from) {
        return STATUS_OK;
    }
    size_t size = found.st_size - from < COPY_PIECE ? (size_t)(found.st_size - from) : COPY_PIECE;
    uint8_t *piece = malloc(size);
    ssize_t got = piece != NULL ? pread(source, piece, size, from) : -1;
    int status = got > 0 ? day_files_check_room(copy, size, err)
                         : error_set(err, STATUS_IO, "cannot read the access log of day %u", day);
    if (status == STATUS_OK) {
        status = day_file_extend(copy, day, bytes_of(piece, (size_t)got), err);
        *done = (size_t)got;
    }
    free(piece);
    return status;
}

static int is_visible(const struct dirent *entry)
{
    return entry->d_name[0] != '.';
}

/* Whether the disk of the backups is still mounted. If it is not, their directory is missing or is
 * an empty mount point, and a copy there would fill the disk below it. */
static bool has_backups(const struct reads_folders *folders)
{
    char directory[DIRECTORY_PATH_SIZE];
    struct dirent **names;
    memcpy(directory, folders->copies, sizeof directory);
    char *slash = strrchr(directory, '/');
    if (slash != NULL) {
        slash[1] = '\0';
    }
    const int count = scandir(directory, &names, is_visible, NULL);
    for (int i = 0; i < count; i++) {
        free(names[i]);
    }
    if (count >= 0) {
        free((void *)names);
    }
    return count > 0;
}

/* Creates no parent directories, because the disk of the backups may be unmounted. */
static int make_copy(const struct reads_folders *folders, struct error *err)
{
    const char *const paths[] = {folders->copies, folders->copy};
    for (size_t i = 0; i < 2; i++) {
        if (mkdir(paths[i], S_IRWXU) == 0) {
            (void)directory_sync_parent(paths[i]);
        } else if (errno != EEXIST) {
            return error_set(
                err, STATUS_IO, "cannot make %s: %s", paths[i], strerrordesc_np(errno));
        }
    }
    return STATUS_OK;
}

static int copy_days(
    const struct reads_folders *folders, const struct reads_round *round, struct error *err)
{
    struct day_files days;
    int status = day_files_list(folders->own, &days, err);
    status = status == STATUS_OK && days.count > 0 ? make_copy(folders, err) : status;
    for (size_t i = days.count; i > 0 && status == STATUS_OK && goes_on(round->wish); i--) {
        const uint32_t day = days.at[i - 1];
        char path[DIRECTORY_PATH_SIZE];
        int source = !is_too_old(round, day) && day_file_path(path, folders->own, day, "")
            ? open(path, O_RDONLY | O_CLOEXEC)
            : -1;
        if (source < 0) {
            continue;
        }
        for (size_t done = COPY_PIECE; status == STATUS_OK && done == COPY_PIECE;) {
            status = copy_piece(folders->copy, day, source, &done, err);
        }
        (void)close(source);
    }
    free(days.at);
    return status;
}

int reads_folders_keep(
    const struct reads_folders *folders, const struct reads_round *round, struct error *err)
{
    int status = STATUS_OK;
    if (round->copies && folders->copy[0] != '\0' && has_backups(folders)) {
        status = copy_days(folders, round, err);
        note_sizes(folders->copy);
        int kept = keep_folder((void *)round, folders->copy, status == STATUS_OK ? err : NULL);
        status = status == STATUS_OK ? kept : status;
    }
    note_sizes(folders->own);
    int kept = each_folder(folders, keep_folder, (void *)round, status == STATUS_OK ? err : NULL);
    return status == STATUS_OK ? kept : status;
}
