#include "node/upkeep/backup_schedule.h"

#include "node/common/logline.h"
#include "node/service/backup.h"
#include "proto/base/wall_clock.h"

#include <dirent.h>
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/statvfs.h>
#include <time.h>
#include <unistd.h>

enum { MS_IN_S = 1000, NAME_SIZE = 64, BEHIND_MAX = 1000, SETTLE_MS = 1000, LOOK_MS = 3600 * 1000 };

/* ---- names: zhurnal-a1-20261217T140311Z.backup ---- */

static const char name_format[] = "%Y%m%dT%H%M%SZ.backup";

static int prefix_of(const struct backup_schedule *schedule, char prefix[NAME_SIZE])
{
    return snprintf(
        prefix, NAME_SIZE, "zhurnal-%" PRIx64 "-", schedule->service->store->state.identity.node);
}

/* When the backup of this name was made. 0: it is none of this node, or not complete. */
static int64_t time_of(const struct backup_schedule *schedule, const char *name)
{
    char prefix[NAME_SIZE];
    struct tm tm = {0};
    int size = prefix_of(schedule, prefix);
    if (strncmp(name, prefix, (size_t)size) != 0) {
        return 0;
    }
    const char *end = strptime(name + size, name_format, &tm);
    return end != NULL && *end == '\0' ? (int64_t)timegm(&tm) * MS_IN_S : 0;
}

static int path_of(const struct backup_schedule *schedule, int64_t at_ms,
    char path[DIRECTORY_PATH_SIZE], struct error *err)
{
    char name[NAME_SIZE];
    struct tm tm;
    time_t at = (time_t)(at_ms / MS_IN_S);
    int size = prefix_of(schedule, name);
    bool made = gmtime_r(&at, &tm) != NULL &&
        strftime(name + size, NAME_SIZE - (size_t)size, name_format, &tm) > 0 &&
        directory_join(path, schedule->config->directory, name) == STATUS_OK;
    return made
        ? STATUS_OK
        : error_set(err, STATUS_TOO_LARGE, "the path is too long: %s", schedule->config->directory);
}

/* ---- the directory ---- */

/* The times of the backups there, newest first. The caller frees *times. */
static int list(
    const struct backup_schedule *schedule, int64_t **times, size_t *count, struct error *err)
{
    DIR *directory = opendir(schedule->config->directory);
    struct dirent *entry;
    *times = NULL;
    *count = 0;
    if (directory == NULL) {
        return error_set(err, STATUS_IO, "cannot look into %s: %s", schedule->config->directory,
            strerrordesc_np(errno));
    }
    while (
        (entry = readdir(directory)) != NULL) { // NOLINT(concurrency-mt-unsafe): it is ours alone
        int64_t at = time_of(schedule, entry->d_name);
        int64_t *grown = at != 0 ? realloc(*times, (*count + 1) * sizeof **times) : NULL;
        if (grown == NULL) {
            continue;
        }
        size_t i = (*count)++;
        for (*times = grown; i > 0 && grown[i - 1] < at; i--) {
            grown[i] = grown[i - 1];
        }
        grown[i] = at;
    }
    (void)closedir(directory);
    return STATUS_OK;
}

/* An earlier process may have been killed while it wrote. */
static void remove_unfinished(const struct backup_schedule *schedule)
{
    static const char ending[] = ".backup.new";
    char prefix[NAME_SIZE];
    int size = prefix_of(schedule, prefix);
    DIR *directory = opendir(schedule->config->directory);
    const struct dirent *entry;
    while (directory != NULL &&
        (entry = readdir(directory)) != NULL) { // NOLINT(concurrency-mt-unsafe): it is ours alone
        size_t length = strlen(entry->d_name);
        if (strncmp(entry->d_name, prefix, (size_t)size) == 0 && length > sizeof ending &&
            strcmp(entry->d_name + length + 1 - sizeof ending, ending) == 0) {
            (void)unlinkat(dirfd(directory), entry->d_name, 0);
        }
    }
    if (directory != NULL) {
        (void)closedir(directory);
    }
}

/* Keeps the one that was just made, even if a clock was wrong and others seem newer. */
static void remove_old(const struct backup_schedule *schedule)
{
    int64_t *times;
    size_t count;
    size_t kept = 1;
    char path[DIRECTORY_PATH_SIZE];
    if (list(schedule, &times, &count, NULL) != STATUS_OK) {
        return;
    }
    for (size_t i = 0; i < count; i++) {
        if (times[i] / MS_IN_S == schedule->began_ms / MS_IN_S) {
            continue;
        }
        if (++kept > schedule->config->keep &&
            path_of(schedule, times[i], path, NULL) == STATUS_OK) {
            (void)unlink(path);
        }
    }
    free(times);
}

/* ---- the stages, on the pool ---- */

static int look(struct backup_schedule *schedule)
{
    int64_t *times;
    size_t count;
    int status = directory_make(schedule->config->directory, &schedule->err);
    if (status == STATUS_OK) {
        remove_unfinished(schedule);
        status = list(schedule, &times, &count, &schedule->err);
    }
    if (status == STATUS_OK) {
        /* One from the future was made under a wrong clock. It is not the newest. */
        int64_t now_ms = wall_clock_ms();
        size_t i = 0;
        while (i < count && times[i] > now_ms) {
            i++;
        }
        schedule->made_ms = i < count ? times[i] : 0;
        free(times);
    }
    return status;
}

static int begin(struct backup_schedule *schedule)
{
    char path[DIRECTORY_PATH_SIZE];
    struct group *group = schedule->service->group;
    struct backup_head head;
    struct txn views;
    struct log_reader log;
    schedule->began_ms = wall_clock_ms();
    txn_begin_read(&views, &group_journal(group)->views.env);
    log_reader_open(&log, group_log(group));
    const struct journal_reader reader = {.views = &views,
        .journal = group_journal(group),
        .log = &log,
        .now_ms = schedule->began_ms};
    int status = backup_describe(schedule->service, &reader, &head);
    (void)log_reader_close(&log);
    txn_abort(&views);
    if (status != STATUS_OK) {
        return error_set(&schedule->err, status, "%s", status_text(status));
    }
    backup_begin(&schedule->writer, &head, group_log(group));
    status = path_of(schedule, schedule->began_ms, path, &schedule->err);
    return status == STATUS_OK ? backup_file_create(&schedule->file, path, &schedule->err) : status;
}

static int check_space(struct backup_schedule *schedule)
{
    struct statvfs found;
    bool enough = statvfs(schedule->config->directory, &found) != 0 ||
        (uint64_t)found.f_bavail * found.f_frsize >= BACKUP_LEAVES;
    return enough
        ? STATUS_OK
        : error_set(&schedule->err, STATUS_FULL, "less than 1 GiB of the disk of %s would be left",
              schedule->config->directory);
}

/* Writes one block. After the last one the file is opened again, to be verified. */
static int write_block(struct backup_schedule *schedule)
{
    uint8_t *data = NULL;
    size_t size = 0;
    struct error *err = &schedule->err;
    int status = check_space(schedule);
    if (status == STATUS_OK) {
        status = backup_make(&schedule->writer, &data, &size, err);
    }
    if (status == STATUS_OK && size > 0) {
        status = backup_file_add(&schedule->file, bytes_of(data, size), err);
    } else if (status == STATUS_OK) {
        schedule->stage = BACKUP_VERIFY;
        status = backup_file_flush(&schedule->file, err);
        status =
            status == STATUS_OK ? backup_open(&schedule->check, schedule->file.fresh, err) : status;
    }
    free(data);
    return status;
}

static int verify_block(struct backup_schedule *schedule)
{
    int status = backup_next(&schedule->check, &schedule->err);
    if (status != STATUS_OK || schedule->check.count > 0) {
        return status;
    }
    schedule->stage = BACKUP_WAIT;
    status = backup_file_install(&schedule->file, &schedule->err);
    if (status == STATUS_OK) {
        schedule->made_ms = schedule->began_ms;
        remove_old(schedule);
    }
    return status;
}

static void run(struct pool_job *job)
{
    struct backup_schedule *schedule =
        (void *)((char *)job - offsetof(struct backup_schedule, job));
    schedule->err.status = STATUS_OK;
    switch (schedule->stage) {
    case BACKUP_LOOK:
        (void)look(schedule);
        break;
    case BACKUP_BEGIN:
        (void)begin(schedule);
        break;
    case BACKUP_WRITE:
        (void)write_block(schedule);
        break;
    case BACKUP_VERIFY:
        (void)verify_block(schedule);
        break;
    case BACKUP_WAIT:
        break;
    }
}

/* ---- the loop ---- */

static void on_timer(uv_timer_t *timer);

static void go_on_after(struct backup_schedule *schedule, int64_t pause_ms)
{
    (void)uv_timer_start(&schedule->timer, on_timer, (uint64_t)pause_ms, 0);
}

static void give_up(struct backup_schedule *schedule)
{
    backup_close(&schedule->check);
    backup_file_abandon(&schedule->file);
    schedule->stage = BACKUP_LOOK;
}

/* How long until the next backup. A backup from the future was made under a wrong clock. */
static int64_t wait_ms(const struct backup_schedule *schedule)
{
    int64_t every_ms = schedule->config->every_ms;
    int64_t age_ms = wall_clock_ms() - schedule->newest_ms;
    if (schedule->newest_ms == 0 || age_ms >= every_ms || age_ms < -every_ms) {
        return 0;
    }
    return every_ms - age_ms < LOOK_MS ? every_ms - age_ms : LOOK_MS;
}

static bool is_voter(const struct service *service)
{
    struct driver_member members[DRIVER_MEMBERS_MAX];
    unsigned count = driver_members(group_driver(service->group), members);
    for (unsigned i = 0; i < count; i++) {
        if (members[i].node == service->store->state.identity.node) {
            return members[i].voter;
        }
    }
    return false;
}

/* While a node catches up or rebuilds its views, its journal is an old one. */
static bool is_up_to_date(const struct service *service)
{
    const struct group_status status = group_status(service->group);
    return status.parked == STATUS_OK && status.driver.leader != 0 &&
        status.driver.install_to == 0 && status.applied.index >= service->store->rebuild_to &&
        status.applied.index + BEHIND_MAX >= status.driver.commit_index && is_voter(service);
}

/* A node that was off hears from the leader first, and then learns how much it lacks. So it must
 * still be up to date a moment later. */
static bool may_begin(struct backup_schedule *schedule)
{
    bool was = schedule->settled;
    schedule->settled = is_up_to_date(schedule->service);
    return was && schedule->settled;
}

static void on_timer(uv_timer_t *timer)
{
    struct backup_schedule *schedule = timer->data;
    int64_t pause_ms = 0;
    if (schedule->stage == BACKUP_WAIT) {
        pause_ms = wait_ms(schedule);
        schedule->stage = pause_ms == 0 ? BACKUP_BEGIN : BACKUP_WAIT;
        schedule->settled = false;
    }
    if (schedule->stage == BACKUP_BEGIN && !may_begin(schedule)) {
        pause_ms = SETTLE_MS;
    }
    if (pause_ms > 0) {
        go_on_after(schedule, pause_ms);
        return;
    }
    schedule->running = true;
    schedule->step_ms = uv_now(timer->loop);
    pool_give(schedule->service->pool, &schedule->job);
}

static void on_done(struct pool_job *job)
{
    struct backup_schedule *schedule =
        (void *)((char *)job - offsetof(struct backup_schedule, job));
    schedule->running = false;
    schedule->newest_ms = schedule->made_ms;
    if (schedule->stopping) {
        give_up(schedule);
        return;
    }
    if (schedule->err.status != STATUS_OK) {
        log_error("this node's backup failed, and will be tried again: %s", schedule->err.text);
        schedule->failure = schedule->err;
        give_up(schedule);
        go_on_after(schedule, BACKUP_RETRY_MS);
        return;
    }
    if (schedule->stage == BACKUP_WAIT) {
        backup_close(&schedule->check);
        schedule->failure = (struct error){0};
        log_info("a backup was made: file=%s records=%" PRIu64, schedule->file.path,
            schedule->writer.head.last_index);
    } else if (schedule->stage == BACKUP_LOOK) {
        schedule->stage = BACKUP_WAIT;
    } else if (schedule->stage == BACKUP_BEGIN) {
        schedule->stage = BACKUP_WRITE;
    }
    go_on_after(schedule, (int64_t)(uv_now(schedule->timer.loop) - schedule->step_ms));
}

void backup_schedule_init(struct backup_schedule *schedule, uv_loop_t *loop)
{
    *schedule = (struct backup_schedule){.job = {.run = run, .done = on_done}, .file.fd = -1};
    (void)uv_timer_init(loop, &schedule->timer);
    schedule->timer.data = schedule;
}

void backup_schedule_start(struct backup_schedule *schedule, const struct service *service,
    const struct config_backup *config)
{
    schedule->service = service;
    schedule->config = config;
    if (config->directory[0] != '\0') {
        go_on_after(schedule, 0);
    }
}

void backup_schedule_stop(struct backup_schedule *schedule)
{
    schedule->stopping = true;
    (void)uv_timer_stop(&schedule->timer);
    if (!schedule->running) {
        give_up(schedule);
    }
}
