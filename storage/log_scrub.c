#include "storage/log_scrub.h"

#include "base/file.h"
#include "base/free_space.h"
#include "storage/log_private.h"

#include <assert.h>
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { PIECE_RECORDS = 1 << 16, PIECE_BYTES = 8 << 20, MEGABYTE = 1000 * 1000 };

/* The files that take the places of the old ones, in this order. */
static const char *const replaced[] = {"data.mdb", "ahead", LOG_SCRUBBED_FILE};

static int join(
    char out[DIRECTORY_PATH_SIZE], const char *path, const char *name, struct error *err)
{
    return directory_join(out, path, name) == STATUS_OK
        ? STATUS_OK
        : error_set(err, STATUS_TOO_LARGE, "the path is too long: %s", path);
}

static int delete_file(const char *directory, const char *name, struct error *err)
{
    char path[DIRECTORY_PATH_SIZE];
    int status = join(path, directory, name, err);
    return status != STATUS_OK || unlink(path) == 0 || errno == ENOENT
        ? status
        : file_error(err, "delete", path);
}

static int flush_names(const char *directory, struct error *err)
{
    return directory_sync(directory) == STATUS_OK ? STATUS_OK : file_error(err, "flush", directory);
}

int log_scrub_clear(const char *path, struct error *err)
{
    static const char *const names[] = {LOG_FILE_NAMES};
    char folder[DIRECTORY_PATH_SIZE];
    int status = join(folder, path, LOG_SCRUB_FOLDER, err);
    if (status != STATUS_OK || (access(folder, F_OK) != 0 && errno == ENOENT)) {
        return status;
    }
    for (size_t i = 0; i < sizeof names / sizeof *names && status == STATUS_OK; i++) {
        status = delete_file(folder, names[i], err);
    }
    if (status == STATUS_OK && rmdir(folder) != 0) {
        status = file_error(err, "delete", folder);
    }
    return status == STATUS_OK ? flush_names(path, err) : status;
}

/* ---- before the copy ---- */

/* Refuses a symbolic link: renaming over it would leave the erased texts in the link's target. */
static int check_file(const struct log_files *files, const char *name, struct error *err)
{
    char path[DIRECTORY_PATH_SIZE];
    struct stat st;
    log_file_path(files, name, path);
    if (lstat(path, &st) != 0 || S_ISREG(st.st_mode)) {
        return STATUS_OK;
    }
    return error_set(err, STATUS_PRECONDITION,
        "%s is a symbolic link. Stop the node, put the file itself there, and start the node. The "
        "directory may be a link",
        path);
}

/* Checks that a copy of the log will not fill the disk, which others write to as well. An erased
 * record may be a little larger than the original. */
static int check_room(const struct log *log, const char *path, struct error *err)
{
    const uint64_t size = log_size(log);
    const uint64_t needed = size + size / 8 + log->files->ahead_size + log->files->reserve.ahead;
    const uint64_t available = free_space_at_path(path);
    if (available >= needed) {
        return STATUS_OK;
    }
    return error_set(err, STATUS_FULL,
        "a copy of the log needs %" PRIu64 " MB, and the disk of %s has %" PRIu64
        " MB free. Make room, and restart the node",
        needed / MEGABYTE + 1, path, available / MEGABYTE);
}

/* Moves all records into LMDB, under both meta pages, so the write-ahead file is not needed. */
static int settle(struct log *log, struct error *err)
{
    struct log_files *files = log->files;
    if (files->group_count != 1) {
        return error_set(err, STATUS_UNIMPLEMENTED, "the directory holds more than one log");
    }
    files->fills_due = LOG_FILLS_AT_START;
    int status = log_settle(files);
    return status == STATUS_OK
        ? STATUS_OK
        : error_set(err, status, "the log cannot be written: %s", status_text(status));
}

/* ---- the copy ---- */

struct copy {
    const struct log *old;
    const struct log_scrub *scrub;
    char path[DIRECTORY_PATH_SIZE];
    struct log_bounds bounds; /* The bounds of the old log. */
    struct log_files files;
    struct log log;
};

static int refuse_write(const struct copy *copy, int status, struct error *err)
{
    return error_set(
        err, status, "cannot write the copy of the log in %s: %s", copy->path, status_text(status));
}

/* Opens the copy. A new one has no write-ahead file, so that each record is written only once. */
static int open_copy(struct copy *copy, bool is_new, struct error *err)
{
    const struct log_files *old = copy->old->files;
    const struct log_options options = {.map_size = old->log_env.options.map_size,
        .must_exist = !is_new,
        .ahead_size = old->ahead_size,
        .no_ahead = is_new,
        .no_flush = old->no_flush,
        .fault = old->log_env.options.fault,
        .fault_arg = old->log_env.options.fault_arg};
    struct error why = {0};
    int status = log_files_open(&copy->files, copy->path, &options, &why);
    if (status == STATUS_OK) {
        status = log_files_check_writable(&copy->files, &why);
    }
    if (status == STATUS_OK) {
        status = log_open(&copy->log, &copy->files, copy->old->group, &why);
    }
    /* The message in `why` is dropped: it would call the log damaged, but only the copy failed. */
    return status == STATUS_OK ? STATUS_OK : refuse_write(copy, status, err);
}

static int stage(struct copy *copy, struct record record, struct error *err)
{
    const struct record before = record;
    int status = copy->scrub->change(copy->scrub->arg, &record, err);
    if (status != STATUS_OK) {
        return status;
    }
    assert(record.index == before.index && record.term == before.term);
    const struct log_write write = {.records = &record, .count = 1};
    if (!log_fits(copy->log.state, &write)) {
        return log_explain(copy->old, record.index, STATUS_CORRUPT, err);
    }
    status = log_stage(copy->log.state, &write);
    return status == STATUS_OK ? STATUS_OK : refuse_write(copy, status, err);
}

/* Copies some records from *next on, and moves *next behind them. */
static int copy_piece(struct copy *copy, uint64_t *next, struct error *err)
{
    struct record *records;
    struct log_reader reader;
    log_reader_open(&reader, copy->old);
    const size_t count = log_read_range(&reader, *next, PIECE_RECORDS, PIECE_BYTES, &records);
    int status = log_reader_close(&reader);
    if (status == STATUS_CORRUPT) {
        return error_set(err, status,
            "the record at index %" PRIu64
            " is damaged. The log is scrubbed at the first start after that record is repaired",
            log_find_damaged(copy->old));
    }
    if (status != STATUS_OK) {
        return log_explain(copy->old, *next, status, err);
    }
    assert(count > 0);
    for (size_t i = 0; i < count && status == STATUS_OK; i++) {
        status = stage(copy, records[i], err);
    }
    free(records);
    if (status != STATUS_OK) {
        return status;
    }
    *next += count;
    status = log_batch_commit(&(struct log_batch){.files = &copy->files});
    return status == STATUS_OK ? STATUS_OK : refuse_write(copy, status, err);
}

static int finish(struct copy *copy, struct error *err)
{
    const struct log_write write = {.committed = copy->bounds.committed,
        .membership_index = copy->bounds.membership_index,
        .last_stamp_ms = copy->bounds.last_stamp_ms,
        .write_term = copy->bounds.write_term};
    int status = log_stage(copy->log.state, &write);
    if (status == STATUS_OK) {
        status = log_begin_ahead(&copy->files, copy->old->files->filled);
    }
    if (status == STATUS_OK) {
        status = log_scrubbed_write(&copy->files, copy->scrub->scrubbed, copy->files.filled);
    }
    return status == STATUS_OK ? STATUS_OK : refuse_write(copy, status, err);
}

static int write_copy(struct copy *copy, struct error *err)
{
    const struct log_scrub *scrub = copy->scrub;
    int status = open_copy(copy, true, err);
    for (uint64_t next = 1; status == STATUS_OK && next <= copy->bounds.last_index;) {
        status = copy_piece(copy, &next, err);
        if (status == STATUS_OK && scrub->progress != NULL) {
            scrub->progress(scrub->arg, next - 1, copy->bounds.last_index);
        }
    }
    if (status == STATUS_OK) {
        status = finish(copy, err);
    }
    log_files_close(&copy->files);
    return status;
}

static bool are_equal(const struct log_bounds *a, const struct log_bounds *b)
{
    return a->last_index == b->last_index && a->last_term == b->last_term &&
        a->committed == b->committed && a->membership_index == b->membership_index &&
        a->last_stamp_ms == b->last_stamp_ms && a->write_term == b->write_term;
}

/* Checks that a node could open the copy and read all of it, before it replaces the old log. */
static int check_copy(struct copy *copy, struct error *err)
{
    struct log_bounds bounds;
    int status = open_copy(copy, false, err);
    if (status == STATUS_OK &&
        (log_flushed(&copy->log, &bounds) != STATUS_OK || !are_equal(&bounds, &copy->bounds) ||
            copy->files.filled != copy->old->files->filled || log_is_uncertain(&copy->log) ||
            log_scrubbed(&copy->log) != copy->scrub->scrubbed ||
            log_find_damaged(&copy->log) != 0)) {
        status = error_set(err, STATUS_IO,
            "the copy of the log in %s does not read back as it was written. Check the disk",
            copy->path);
    }
    log_files_close(&copy->files);
    return status;
}

int log_scrub_copy(struct log *log, const struct log_scrub *scrub, struct error *err)
{
    const char *path = log_directory(log->files);
    struct copy copy = {.old = log, .scrub = scrub, .bounds = log->state->flushed.bounds};
    assert(scrub->scrubbed > 0 && !log->files->no_ahead);
    if (scrub->scrubbed > copy.bounds.committed) {
        return error_set(err, STATUS_PRECONDITION,
            "the node stopped before its log marked the erasure record as committed. The next "
            "start scrubs the log");
    }
    int status = join(copy.path, path, LOG_SCRUB_FOLDER, err);
    if (status == STATUS_OK) {
        status = log_scrub_clear(path, err);
    }
    for (size_t i = 0; i < sizeof replaced / sizeof *replaced && status == STATUS_OK; i++) {
        status = check_file(log->files, replaced[i], err);
    }
    if (status == STATUS_OK) {
        status = check_room(log, path, err);
    }
    if (status == STATUS_OK) {
        status = settle(log, err);
    }
    if (status != STATUS_OK) {
        return status;
    }
    status = write_copy(&copy, err);
    if (status == STATUS_OK) {
        status = check_copy(&copy, err);
    }
    if (status != STATUS_OK) {
        (void)log_scrub_clear(path, NULL); /* If this fails, the next start removes the copy. */
    }
    return status;
}

/* ---- putting it in place ---- */

static int move(const char *folder, const char *path, const char *name, struct error *err)
{
    char from[DIRECTORY_PATH_SIZE];
    char to[DIRECTORY_PATH_SIZE];
    int status = join(from, folder, name, err);
    if (status == STATUS_OK) {
        status = join(to, path, name, err);
    }
    if (status == STATUS_OK && rename(from, to) != 0) {
        status = file_error(err, "replace", to);
    }
    return status == STATUS_OK ? flush_names(path, err) : status;
}

int log_scrub_install(const char *path, struct error *err)
{
    char folder[DIRECTORY_PATH_SIZE];
    int status = join(folder, path, LOG_SCRUB_FOLDER, err);
    /* free.sum describes the old database. It could make the new one look damaged. */
    if (status == STATUS_OK) {
        status = delete_file(path, FREE_LIST_NOTE, err);
    }
    if (status == STATUS_OK) {
        status = flush_names(path, err);
    }
    for (size_t i = 0; i < sizeof replaced / sizeof *replaced && status == STATUS_OK; i++) {
        status = move(folder, path, replaced[i], err);
    }
    int cleared = log_scrub_clear(path, status == STATUS_OK ? err : NULL);
    return status == STATUS_OK ? cleared : status;
}
