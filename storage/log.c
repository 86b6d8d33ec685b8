#include "storage/log.h"

#include "base/directory.h"
#include "storage/disk/damage.h"
#include "storage/log_private.h"

#include <assert.h>
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

enum { ASIDE_MAX = 1000 };

/* ---- the files ---- */

int log_files_open(
    struct log_files *files, const char *path, const struct log_options *options, struct error *err)
{
    static const size_t map_size_default = (size_t)256 << 30;
    char data[DIRECTORY_PATH_SIZE];
    const struct env_options env_options = {
        .map_size = options->map_size > 0 ? options->map_size : map_size_default,
        .tables_max = LOG_GROUPS_MAX + 1,
        .sync = !options->no_flush,
        .tables_exist = options->must_exist,
        .fault = options->fault,
        .fault_arg = options->fault_arg,
    };
    *files = (struct log_files){.reserve.fd = -1,
        .ahead.fd = -1,
        .ahead_io = options->ahead_io,
        .ahead_size = options->ahead_size > 0 ? options->ahead_size : WRITE_AHEAD_SIZE,
        .no_ahead = options->no_ahead,
        .no_flush = options->no_flush,
        .found = options->found,
        .found_arg = options->found_arg,
        .fills_due = LOG_FILLS_AT_START};
    if (directory_join(data, path, "data.mdb") != STATUS_OK) {
        return error_set(err, STATUS_TOO_LARGE, "the path is too long: %s", path);
    }
    struct error why = {0};
    int status = env_open(&files->log_env, path, &env_options, &why);
    if (status != STATUS_OK) {
        return status == STATUS_CORRUPT
            ? error_set(err, status, "%s. %s", why.text, DAMAGED_LOG_ADVICE)
            : error_set(err, status, "%s", why.text);
    }
    (void)pthread_mutex_init(&files->lock, NULL);
    if (options->ahead > 0) {
        status = reserve_open(&files->reserve, data, options->ahead, err);
    }
    if (status != STATUS_OK) {
        log_files_close(files);
    }
    return status;
}

int log_files_check_writable(const struct log_files *files, struct error *err)
{
    const struct env *env = &files->log_env;
    return env->is_free_list_damaged
        ? error_set(err, STATUS_CORRUPT, "the list of free pages in %s/data.mdb is damaged. %s",
              env->free_list.directory, DAMAGED_LOG_ADVICE)
        : STATUS_OK;
}

static void forget_groups(struct log_files *files)
{
    for (size_t i = 0; i < files->group_count; i++) {
        log_tail_unref(files->groups[i]->staged.tail);
        log_tail_unref(files->groups[i]->flushed.tail);
        free(files->groups[i]);
    }
    files->group_count = 0;
    files->waiting = 0;
    write_ahead_close(&files->ahead);
}

void log_files_close(struct log_files *files)
{
    if (files->log_env.mdb == NULL) {
        return;
    }
    forget_groups(files);
    (void)pthread_mutex_destroy(&files->lock);
    reserve_close(&files->reserve);
    env_close(&files->log_env);
}

const char *log_directory(const struct log_files *files)
{
    const char *directory = NULL;
    int rc = mdb_env_get_path(files->log_env.mdb, &directory);
    assert(rc == MDB_SUCCESS);
    (void)rc;
    return directory;
}

void log_file_path(const struct log_files *files, const char *name, char path[DIRECTORY_PATH_SIZE])
{
    int status = directory_join(path, log_directory(files), name);
    assert(status == STATUS_OK); /* log_files_open() has checked that a name this long fits. */
    (void)status;
}

uint64_t log_size(const struct log *log)
{
    return env_used(&log->files->log_env);
}

bool log_is_uncertain(const struct log *log)
{
    return log->files->ahead.is_uncertain;
}

uint64_t log_bad_copies(const struct log *log)
{
    return log->files->ahead.bad_copies;
}

int log_set_aside(const char *path, struct error *err)
{
    char aside[DIRECTORY_PATH_SIZE];
    struct stat st;
    bool taken = true;
    for (int i = 1; taken && i <= ASIDE_MAX; i++) {
        int n = snprintf(aside, sizeof aside, "%s.damaged-%d", path, i);
        if (n < 0 || (size_t)n >= sizeof aside) {
            return error_set(err, STATUS_TOO_LARGE, "the path is too long: %s", path);
        }
        taken = lstat(aside, &st) == 0;
    }
    if (taken || rename(path, aside) != 0) {
        return error_set(err, STATUS_IO, "cannot set %s aside: %s", path,
            strerrordesc_np(taken ? EEXIST : errno));
    }
    return directory_sync_parent(path) == STATUS_OK
        ? STATUS_OK
        : error_set(err, STATUS_IO, "cannot flush the directory that holds %s", path);
}

/* ---- error messages ---- */

int log_explain(const struct log *log, uint64_t index, int status, struct error *err)
{
    char where[sizeof " at index 18446744073709551615"] = "";
    if (index > 0) {
        (void)snprintf(where, sizeof where, " at index %" PRIu64, index);
    }
    switch (status) {
    case STATUS_CORRUPT:
        return error_set(err, status, "log %" PRIu32 " does not verify%s. %s", log->group, where,
            index > 0 ? DAMAGED_RECORD_ADVICE : DAMAGED_LOG_ADVICE);
    case STATUS_UNIMPLEMENTED:
        return error_set(err, status,
            "log %" PRIu32 " was written by a newer zhurnald%s: install that", log->group, where);
    default:
        return error_set(err, status, "log %" PRIu32 " cannot be read%s: %s", log->group, where,
            status_text(status));
    }
}

int log_check_end(const struct log *log, struct error *err)
{
    struct log_bounds bounds;
    int status = log_flushed(log, &bounds);
    if (status != STATUS_OK || !log_is_uncertain(log)) {
        return status == STATUS_OK ? STATUS_OK : log_explain(log, 0, status, err);
    }
    return error_set(err, STATUS_CORRUPT,
        "log %" PRIu32 " has an uncertain end after index %" PRIu64
        ": its write-ahead file does not verify there. A power cut in a write can do this, and so "
        "can a bad disk. A node that has other voters asks them when it starts. Without them it "
        "needs zhurnalctl recover",
        log->group, bounds.last_index);
}

void log_fail(const struct log *log, uint64_t index, int status,
    void (*fatal)(void *arg, int status, const char *why), void *arg)
{
    struct error err;
    log_explain(log, index, status, &err);
    fatal(arg, status, err.text);
}

/* ---- opening ---- */

static int refuse_missing(const struct log *log, struct error *err)
{
    return error_set(err, STATUS_CORRUPT,
        "log %" PRIu32 " is missing from its database, which is damaged. %s", log->group,
        DAMAGED_LOG_ADVICE);
}

static int recover(struct log_files *files, uint32_t group, struct error *err)
{
    int status = log_recover(files, group, err);
    if (status != STATUS_OK) {
        forget_groups(files);
    }
    files->recovered = status == STATUS_OK;
    return status;
}

int log_open(struct log *log, struct log_files *files, uint32_t group, struct error *err)
{
    bool may_create = !files->log_env.options.tables_exist;
    *log = (struct log){.files = files, .group = group};
    int status = env_table(&files->log_env, "bounds", &files->bounds, err);
    if (status == STATUS_OK && !files->recovered) {
        status = recover(files, group, err);
    }
    if (status == STATUS_OK) {
        status = log_group_get(files, group, may_create, &log->state, err);
    }
    if (status == STATUS_NOT_FOUND) {
        return refuse_missing(log, err);
    }
    if (status != STATUS_OK) {
        return status;
    }
    *log = log->state->log;
    log_scrubbed_load(files, log->state->flushed.bounds.committed);
    if (log->state->is_new) {
        /* A new log is on stable storage before anything is written to it. */
        files->fills_due = LOG_FILLS_AT_START;
        status = log_settle(files);
        log->state->is_new = status != STATUS_OK;
    }
    return status == STATUS_OK
        ? STATUS_OK
        : error_set(err, status, "cannot make log %" PRIu32 ": %s", group, status_text(status));
}
