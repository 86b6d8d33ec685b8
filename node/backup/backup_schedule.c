#include "node/backup/backup_schedule.h"

#include "base/time/time_units.h"
#include "base/time/wall_clock.h"
#include "node/backup/backup_disk.h"
#include "node/backup/backup_retention.h"
#include "node/common/logline.h"
#include "storage/files/backup_copies.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

enum { BEHIND_MAX = 1000, SETTLE_MS = 1000, LOOK_MS = 3600 * 1000 };

enum { MIB = 1 << 20, GROWTH_PARTS = 8 /* A full backup may be larger than its chain by one. */ };

/* ---- the directory ---- */

static struct own_backups no_backups(const struct backup_schedule *schedule)
{
    return (struct own_backups){.directory = schedule->config->directory,
        .node = &schedule->service->store->state.identity};
}

static struct backup_retention keeping_of(const struct backup_schedule *schedule,
    const struct own_backups *own, const struct own_backup *newest, int64_t now_ms)
{
    return (struct backup_retention){
        .config = schedule->config, .own = own, .present_ms = newest->chain_ms, .now_ms = now_ms};
}

/* The newest links go first. So what a kill leaves of a chain can still be restored. */
static void remove_old(struct backup_schedule *schedule)
{
    struct own_backups *own = &schedule->own;
    char path[DIRECTORY_PATH_SIZE];
    (void)own_backups_read(own, NULL);
    const struct own_backup *made = own_backups_newest(own, schedule->began_ms);
    if (made == NULL || !own_backups_is_unbroken(own, made)) {
        return;
    }
    const struct backup_retention retention = keeping_of(schedule, own, made, schedule->began_ms);
    for (size_t i = 0; i < own->count; i++) {
        if (backup_retention_goes(&retention, &own->at[i]) &&
            own_backups_path(own, &own->at[i], path, NULL) == STATUS_OK) {
            (void)unlink(path);
        }
    }
}

/* How many bytes the disk lacks, if so many are to be written. */
static uint64_t room_lacking(const struct backup_schedule *schedule, uint64_t bytes)
{
    struct statvfs found;
    if (statvfs(schedule->config->directory, &found) != 0) {
        return 0;
    }
    const uint64_t free_bytes = (uint64_t)found.f_bavail * found.f_frsize;
    return free_bytes < bytes + BACKUP_LEAVES ? bytes + BACKUP_LEAVES - free_bytes : 0;
}

/* ---- the stages, on the pool ---- */

static int check_disk(const struct backup_schedule *schedule, struct error *err)
{
    const struct backup_disk disk = {.directory = schedule->config->directory,
        .data = schedule->service->store->path,
        .fstab = "/etc/fstab"};
    return backup_disk_check(&disk, err);
}

static int look(struct backup_schedule *schedule)
{
    int status = check_disk(schedule, &schedule->err);
    if (status == STATUS_OK) {
        status = directory_make(schedule->config->directory, &schedule->err);
    }
    if (status == STATUS_OK) {
        own_backups_remove_unfinished(&schedule->own);
        status = own_backups_read(&schedule->own, &schedule->err);
    }
    if (status == STATUS_OK) {
        const struct own_backup *newest = own_backups_newest(&schedule->own, wall_clock_ms());
        schedule->made_ms = newest != NULL ? newest->at_ms : 0;
        schedule->stage = BACKUP_WAIT;
    }
    return status;
}

static int create_file(struct backup_schedule *schedule)
{
    char path[DIRECTORY_PATH_SIZE];
    const struct own_backup named = {
        .at_ms = schedule->began_ms, .is_increment = backup_is_increment(&schedule->head)};
    schedule->stage = BACKUP_WRITE;
    backup_begin(&schedule->writer, &schedule->head, group_log(schedule->service->group));
    int status = own_backups_path(&schedule->own, &named, path, &schedule->err);
    return status == STATUS_OK ? backup_file_create(&schedule->file, path, &schedule->err) : status;
}

static int create_full(struct backup_schedule *schedule)
{
    schedule->head.previous = (struct backup_previous){0};
    schedule->removes = true;
    schedule->put_off = (struct error){0};
    return create_file(schedule);
}

/* A disk without room for a full backup may have enough for the increments of years. */
static bool is_full_due(struct backup_schedule *schedule, const struct own_backup *last)
{
    if (schedule->began_ms - last->chain_ms < schedule->config->full_every_ms) {
        return false;
    }
    const uint64_t bytes = own_backups_bytes(&schedule->own, last);
    if (!schedule->had_no_room && room_lacking(schedule, bytes + bytes / GROWTH_PARTS) == 0) {
        return true;
    }
    (void)error_set(&schedule->put_off, STATUS_FULL,
        "the disk of %s has no room for the next full one, so only increments are saved: it "
        "needs %" PRIu64 " MiB free",
        schedule->config->directory, (bytes + bytes / GROWTH_PARTS + BACKUP_LEAVES) / MIB + 1);
    return false;
}

static int name_broken_link(
    const struct own_backups *own, const struct own_backup *last, struct error *why)
{
    char path[DIRECTORY_PATH_SIZE] = "";
    const struct own_backup *before;
    while (last->has_end && (before = own_backups_previous(own, last)) != NULL) {
        last = before;
    }
    const struct own_backup missing = {
        .at_ms = last->head.previous.made_at_ms, .is_increment = last->head.previous.links > 1};
    (void)own_backups_path(own, last->has_end ? &missing : last, path, NULL);
    return error_set(
        why, STATUS_CORRUPT, "a link of the last chain is missing or damaged: %s", path);
}

/* The list of an increment builds on those of the earlier links. */
static int check_lists(
    const struct own_backups *own, const struct own_backup *link, struct error *why)
{
    char path[DIRECTORY_PATH_SIZE];
    struct backup_copies copies;
    for (; link != NULL; link = own_backups_previous(own, link)) {
        struct stored_files files = {0};
        const bool is_damaged = own_backups_path(own, link, path, NULL) == STATUS_OK &&
            backup_copies_init(&copies, path, &link->head, NULL) == STATUS_OK &&
            backup_copies_read_list(&copies, &files) == STATUS_CORRUPT;
        free(files.at);
        if (is_damaged) {
            return error_set(why, STATUS_CORRUPT,
                "a list of files of the last chain is lost or damaged: %s", copies.list);
        }
    }
    return STATUS_OK;
}

/* Makes the head that of an increment, or says why the backup is a full one. */
static int follow(struct backup_schedule *schedule, const struct own_backup *last)
{
    struct error *why = &schedule->why_full;
    if (!own_backups_is_unbroken(&schedule->own, last)) {
        return name_broken_link(&schedule->own, last, why);
    }
    if (check_lists(&schedule->own, last, why) != STATUS_OK) {
        return why->status;
    }
    int status =
        backup_follow(&schedule->head, &last->head, group_log(schedule->service->group), why);
    return status == STATUS_OK && is_full_due(schedule, last)
        ? error_set(why, STATUS_PRECONDITION, "the last chain is older than full_every")
        : status;
}

static int choose_kind(struct backup_schedule *schedule)
{
    struct own_backups *own = &schedule->own;
    schedule->why_full = schedule->put_off = (struct error){0};
    if (schedule->config->full_every_ms == 0) {
        return create_full(schedule);
    }
    (void)own_backups_read(own, NULL);
    const struct own_backup *last = own_backups_newest(own, schedule->began_ms);
    if (last == NULL || follow(schedule, last) != STATUS_OK) {
        return create_full(schedule);
    }
    /* No chain goes unless every byte of the present one was just read. */
    const struct backup_retention retention = keeping_of(schedule, own, last, schedule->began_ms);
    schedule->removes = backup_retention_any_goes(&retention);
    schedule->stage = BACKUP_CHECK;
    chain_check_begin(&schedule->chain, own, last, &schedule->head,
        schedule->removes ? UINT64_MAX : CHAIN_CHECK_BYTES);
    return STATUS_OK;
}

static int begin(struct backup_schedule *schedule)
{
    struct group *group = schedule->service->group;
    struct txn views;
    struct log_reader log;
    if (check_disk(schedule, &schedule->err) != STATUS_OK) {
        return schedule->err.status;
    }
    schedule->began_ms = wall_clock_ms();
    txn_begin_read(&views, &group_journal(group)->views.env);
    log_reader_open(&log, group_log(group));
    const struct journal_reader reader = {.views = &views,
        .journal = group_journal(group),
        .log = &log,
        .now_ms = schedule->began_ms};
    int status = backup_describe(schedule->service, &reader, &schedule->recipient, &schedule->head);
    (void)log_reader_close(&log);
    txn_abort(&views);
    return status == STATUS_OK ? choose_kind(schedule)
                               : error_set(&schedule->err, status, "%s", status_text(status));
}

static int check_chain(struct backup_schedule *schedule)
{
    struct group *group = schedule->service->group;
    if (chain_check_step(&schedule->chain, group_journal(group), group_log(group),
            &schedule->why_full) != STATUS_OK) {
        chain_check_end(&schedule->chain);
        return create_full(schedule);
    }
    return schedule->chain.link == NULL ? create_file(schedule) : STATUS_OK;
}

static int check_space(struct backup_schedule *schedule)
{
    return room_lacking(schedule, 0) == 0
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
    }
    if (status == STATUS_OK && schedule->removes) {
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
    case BACKUP_CHECK:
        (void)check_chain(schedule);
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
    chain_check_end(&schedule->chain);
    own_backups_free(&schedule->own);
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
    schedule->given = schedule->stage;
    schedule->recipient = backup_recipient_of(schedule->service);
    schedule->step_ms = uv_now(timer->loop);
    pool_give(schedule->service->pool, &schedule->job);
}

static void report_made(struct backup_schedule *schedule)
{
    const struct backup_head *head = &schedule->head;
    /* Only its text is taken: it is for the administrator, and holds no backup back. */
    schedule->failure = schedule->put_off;
    schedule->failure.status = STATUS_OK;
    schedule->had_no_room = false;
    if (schedule->put_off.status != STATUS_OK) {
        log_warn("a full backup is due: %s", schedule->put_off.text);
    }
    const struct error *why = &schedule->why_full;
    if (!backup_is_increment(head) && why->status == STATUS_PRECONDITION) {
        log_info("a chain of backups has begun: reason=\"%s\"", why->text);
    } else if (!backup_is_increment(head) && why->status != STATUS_OK) {
        /* The disk may be failing, and copies of the last chain may have the same fault. */
        log_warn("a chain of backups has begun: reason=\"%s\"", why->text);
    }
    log_info("a backup was made: file=%s records=%" PRIu64, schedule->file.path,
        head->last_index - head->previous.last_index);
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
        schedule->had_no_room =
            schedule->err.status == STATUS_FULL && !backup_is_increment(&schedule->head);
        schedule->watch.is_missing = schedule->err.status == STATUS_UNAVAILABLE;
        give_up(schedule);
        go_on_after(schedule, BACKUP_RETRY_MS);
        return;
    }
    if (schedule->stage == BACKUP_WAIT) {
        backup_close(&schedule->check);
        own_backups_free(&schedule->own);
        schedule->watch.due_ms = 0; /* The last watch may have come before this step. */
    }
    if (schedule->stage == BACKUP_WAIT && schedule->given == BACKUP_VERIFY) {
        report_made(schedule);
    }
    go_on_after(schedule, (int64_t)(uv_now(schedule->timer.loop) - schedule->step_ms));
}

/* ---- between two backups ---- */

static struct backup_schedule *schedule_of_watch(struct pool_job *job)
{
    return (void *)((char *)job - offsetof(struct backup_schedule, watch.job));
}

static void read_heads(struct backup_schedule *schedule)
{
    struct backup_watch *watch = &schedule->watch;
    struct own_backups own = no_backups(schedule);
    const int64_t now_ms = wall_clock_ms();
    (void)own_backups_read(&own, NULL);
    watch->clear_count = 0;
    for (size_t i = 0; i < own.count; i++) {
        watch->clear_count += own.at[i].has_head && !own.at[i].head.sealed;
    }
    const struct own_backup *newest = own_backups_newest(&own, now_ms);
    watch->newest = (struct own_backup){0};
    if (newest != NULL && newest->has_head) {
        const struct backup_retention retention = keeping_of(schedule, &own, newest, now_ms);
        watch->newest = *newest;
        watch->is_broken =
            newest->head.epoch != own.node->epoch || !own_backups_is_unbroken(&own, newest);
        watch->goes_ms = backup_retention_next_ms(&retention);
    }
    own_backups_free(&own);
}

/* Opens the backups only if the directory has changed, so that a disk may stay asleep. */
static void run_watch(struct pool_job *job)
{
    struct backup_schedule *schedule = schedule_of_watch(job);
    struct backup_watch *watch = &schedule->watch;
    struct stat directory;
    watch->err.status = STATUS_OK;
    if (check_disk(schedule, &watch->err) == STATUS_OK &&
        stat(schedule->config->directory, &directory) == 0 &&
        (directory.st_mtim.tv_sec != watch->changed.tv_sec ||
            directory.st_mtim.tv_nsec != watch->changed.tv_nsec)) {
        watch->changed = directory.st_mtim;
        read_heads(schedule);
    }
}

/* An older chain goes after a backup, because that checks the present one. If it could not be
 * removed then, the backups that are due anyway try again. */
static bool chain_needs_backup(const struct backup_schedule *schedule)
{
    const struct backup_watch *watch = &schedule->watch;
    return schedule->config->full_every_ms != 0 &&
        (watch->is_broken ||
            (schedule->newest_ms < watch->goes_ms && watch->goes_ms <= wall_clock_ms()));
}

/* The newest backup is for another recipient, or the log was scrubbed after it. */
static bool is_outdated(const struct backup_schedule *schedule)
{
    const struct own_backup *had = &schedule->watch.newest;
    const struct backup_recipient wanted = backup_recipient_of(schedule->service);
    /* The look may be older than the newest backup. A name has whole seconds. */
    if (schedule->newest_ms == 0 || had->at_ms != schedule->newest_ms / MS_IN_S * MS_IN_S) {
        return false;
    }
    return had->scrubbed < log_scrubbed(&schedule->service->store->log) ||
        chain_needs_backup(schedule) ||
        (wanted.is_set &&
            (!had->head.sealed || memcmp(had->head.recipient, wanted.key, sizeof wanted.key) != 0));
}

static void on_watched(struct pool_job *job)
{
    struct backup_schedule *schedule = schedule_of_watch(job);
    struct backup_watch *watch = &schedule->watch;
    bool was_missing = watch->is_missing;
    watch->running = false;
    watch->is_missing = watch->err.status != STATUS_OK;
    schedule->clear_count = watch->clear_count;
    if (watch->is_missing && strcmp(schedule->failure.text, watch->err.text) != 0) {
        log_error("this node can save no backup: %s", watch->err.text);
        schedule->failure = watch->err;
    } else if (was_missing && !watch->is_missing) {
        log_info("the disk of the backups is mounted again");
        schedule->failure = (struct error){0};
    }
    bool is_idle = !schedule->running && !schedule->stopping && !watch->is_missing &&
        (schedule->stage == BACKUP_WAIT || schedule->stage == BACKUP_LOOK);
    if (is_idle && was_missing) {
        schedule->stage = BACKUP_LOOK;
        go_on_after(schedule, 0);
    } else if (is_idle && schedule->failure.status == STATUS_OK && is_outdated(schedule)) {
        schedule->stage = BACKUP_BEGIN;
        schedule->settled = false;
        go_on_after(schedule, 0);
    }
}

void backup_schedule_look(struct backup_schedule *schedule, uint64_t now_ms)
{
    struct backup_watch *watch = &schedule->watch;
    if (schedule->service != NULL && !watch->running && now_ms >= watch->due_ms) {
        watch->running = true;
        watch->due_ms = now_ms + BACKUP_WATCH_MS;
        watch->job = (struct pool_job){.run = run_watch, .done = on_watched};
        pool_give(schedule->service->pool, &watch->job);
    }
}

/* ---- beginning and end ---- */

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
    schedule->own = no_backups(schedule);
    go_on_after(schedule, 0);
}

void backup_schedule_stop(struct backup_schedule *schedule)
{
    schedule->stopping = true;
    (void)uv_timer_stop(&schedule->timer);
    if (!schedule->running) {
        give_up(schedule);
    }
}
