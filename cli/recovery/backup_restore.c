/* zhurnalctl backup restore: makes a data directory from a backup.
 *
 * The backup is read twice. First it is verified, and the end is found. Then its records are judged
 * anew and written, in one passage. The node can start only if their digest is that of the backup.
 */
#include "cli/common/moment.h"
#include "cli/common/options.h"
#include "cli/common/scratch.h"
#include "cli/recovery/backup.h"
#include "cli/recovery/backup_until.h"
#include "cli/recovery/new_epoch.h"
#include "node/journal/entry/entry.h"
#include "proto/base/hex.h"
#include "proto/base/wall_clock.h"
#include "storage/disk/lock.h"
#include "storage/founding.h"

#include <jansson.h>

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

static struct {
    const struct context *context;
    const struct backup_options *options;
    const char *path;
    uint64_t until; /* The last record to restore. */
    struct backup_until by_time;
    char views[CLI_PATH_SIZE];
    struct founding_site site;
    struct log_bounds bounds; /* Of what is written. */
    struct new_epoch alone;
    uint64_t epoch; /* Of the newest membership in the backup, restored or not. */
} restore;

/* ---- the end ---- */

static int look_at(void *arg, const struct record *records, size_t count, struct error *err)
{
    (void)arg, (void)err;
    for (size_t i = 0; i < count; i++) {
        backup_until_look(&restore.by_time, &records[i]);
    }
    return STATUS_OK;
}

static int choose_place(struct error *err)
{
    const struct backup_until *found = &restore.by_time;
    char time[MOMENT_SIZE];
    if (found->count == 0) {
        return error_set(err, STATUS_NOT_FOUND, "%s has no entry of %s or before", restore.path,
            restore.options->until);
    }
    if (found->count == 1) {
        restore.until = found->places[0].index;
        return STATUS_OK;
    }
    say("the clock was set back in this journal, so it came to %s more than once:",
        restore.options->until);
    for (unsigned i = 0; i < found->count; i++) {
        say("  --until %-10" PRIu64 "  the newest entry is of %s", found->places[i].index,
            moment_text(found->places[i].time_ms, time));
    }
    return error_set(err, STATUS_INVALID, "choose one of these indexes");
}

static bool is_index(const char *text)
{
    return text[strspn(text, "0123456789")] == '\0';
}

/* Verifies the whole backup and sets restore.until. */
static int find_end(struct backup *backup, struct error *err)
{
    const char *until = restore.options->until;
    struct backup_pass pass = {0};
    restore.until = backup->head.last_index;
    bool by_time = until != NULL && !is_index(until);
    if (by_time && !moment_parse(until, &restore.by_time.time_ms)) {
        return error_set(err, STATUS_INVALID,
            "--until is an index or a time such as 2026-12-17T14:03, not '%s'", until);
    }
    if (until != NULL && !by_time &&
        !options_number("until", until, 1, backup->head.last_index, &restore.until)) {
        return error_set(err, STATUS_INVALID, "the backup ends there");
    }
    pass.take = by_time ? look_at : NULL;
    progress_begin(&pass.progress, "verifying", backup->head.last_index);
    int status = backup_pass(backup, &pass, err);
    if (status == STATUS_OK && by_time) {
        backup_until_end(&restore.by_time);
        status = choose_place(err);
    }
    return status;
}

/* ---- the log ---- */

static int check_terms(const struct record *records, size_t count, struct error *err)
{
    uint64_t term = restore.bounds.last_term;
    for (size_t i = 0; i < count; i++) {
        if (records[i].term < term || records[i].term == 0) {
            return error_set(err, STATUS_CORRUPT, "%s, index %" PRIu64 ": the term is wrong",
                restore.path, records[i].index);
        }
        term = records[i].term;
    }
    return STATUS_OK;
}

/* A recovery may have kept a tail that its epoch had never committed. If that recovery is left out,
 * nothing else in the log says so. */
static void follow_epoch(const struct record *record)
{
    if (record->kind != RECORD_MEMBERSHIP || new_epoch_number_in(record) == restore.epoch) {
        return;
    }
    restore.epoch = new_epoch_number_in(record);
    if (record->index > restore.until &&
        new_epoch_certain_in(record) < restore.alone.certain_index) {
        restore.alone.certain_index = new_epoch_certain_in(record);
    }
}

static int write_records(void *arg, const struct record *records, size_t count, struct error *err)
{
    struct log_bounds *bounds = &restore.bounds;
    (void)arg;
    for (size_t i = 0; i < count; i++) {
        follow_epoch(&records[i]);
    }
    while (count > 0 && records[count - 1].index > restore.until) {
        count--;
    }
    int status = check_terms(records, count, err);
    if (status != STATUS_OK || count == 0) {
        return status;
    }
    for (size_t i = 0; i < count; i++) {
        int64_t stamp_ms =
            records[i].kind == RECORD_COMMAND ? entry_recorded_at(records[i].payload) : 0;
        bounds->last_stamp_ms = stamp_ms > bounds->last_stamp_ms ? stamp_ms : bounds->last_stamp_ms;
        if (records[i].kind == RECORD_MEMBERSHIP) {
            bounds->membership_index = records[i].index;
        }
    }
    bounds->last_index = records[count - 1].index;
    bounds->last_term = records[count - 1].term;
    const struct log_write write = {.records = records,
        .count = count,
        .committed = bounds->last_index,
        .membership_index = bounds->membership_index,
        .last_stamp_ms = bounds->last_stamp_ms,
        .write_term = bounds->last_term};
    status = log_write(&restore.site.log, &write);
    return error_set(
        err, status, "%s cannot be written: %s", restore.options->data, status_text(status));
}

/* ---- the views ---- */

/* Judging makes the views that the node needs. They are those of the whole backup. */
static void remove_views(void)
{
    char views[CLI_PATH_SIZE];
    scratch_remove(restore.views);
    if (directory_join(views, restore.options->data, "views") == STATUS_OK) {
        (void)rmdir(views);
    }
}

static int judge_and_write(struct backup *backup, struct error *err)
{
    const struct backup_pass pass = {.take = write_records};
    int status = directory_make(restore.views, err);
    if (status == STATUS_OK) {
        status = backup_judge(backup, &pass, restore.views, err);
    }
    /* The node that made the backup had not come to its own recovery, which may doubt any record.
     */
    if (restore.epoch != backup->head.epoch) {
        restore.alone.certain_index = 0;
    }
    if (status == STATUS_OK) {
        status = new_epoch_append(&restore.site.log, &restore.alone, err);
    }
    if (status != STATUS_OK || restore.until < backup->head.last_index) {
        remove_views();
    }
    return status;
}

/* ---- the directory ---- */

static int make_site(struct backup *backup, struct error *err)
{
    static char why[2 * MOMENT_SIZE + 64];
    char made[MOMENT_SIZE];
    const struct backup_head *head = &backup->head;
    const struct backup_options *options = restore.options;
    struct state_identity identity = {.epoch = new_epoch_number(head->epoch, wall_clock_ms()),
        .node = options->node,
        .group = head->group};
    (void)snprintf(why, sizeof why, "restored from the backup of %s, up to index %" PRIu64,
        moment_text(head->made_at_ms, made), restore.until);
    restore.alone = (struct new_epoch){.node = identity.node,
        .epoch = identity.epoch,
        .certain_index = restore.until,
        .term = head->last_term + 1,
        .address = options->address,
        .who = options->by,
        .why = options->why != NULL ? options->why : why};
    memcpy(identity.cluster, head->cluster, UUID_SIZE);
    int status =
        founding_begin(&restore.site, options->data, &identity, restore.alone.term, 0, err);
    if (status != STATUS_OK) {
        return status;
    }
    status = judge_and_write(backup, err);
    if (status != STATUS_OK) {
        founding_abandon(&restore.site);
        return status;
    }
    return founding_end(&restore.site, err);
}

/* Checks before it locks, because the lock is a file: a refused directory must not change. */
static int make_directory(struct backup *backup, struct error *err)
{
    struct file_lock lock;
    const char *data = restore.options->data;
    (void)snprintf(
        restore.views, sizeof restore.views, "%s/views/%" PRIu32, data, backup->head.group);
    int status = founding_check(data, "views", err); /* A killed restore may have left views. */
    if (status == STATUS_OK) {
        status = directory_make(data, err);
    }
    if (status == STATUS_OK) {
        status = lock_take(&lock, data, err);
    }
    if (status != STATUS_OK) {
        return status;
    }
    remove_views();
    status = make_site(backup, err);
    lock_release(&lock);
    return status;
}

/* ---- the command ---- */

/* Runs one of the two passages. */
static int run_pass(
    int (*run)(struct backup *backup, struct error *err), struct backup *backup, struct error *err)
{
    int status =
        backup_open_readable(backup, restore.path, restore.context, restore.options->key, err);
    if (status == STATUS_OK) {
        status = run(backup, err);
        backup_close(backup);
    }
    return status;
}

static int report(const struct backup_head *head)
{
    char id[HEX_ID_SIZE];
    const char *data = restore.options->data;
    uint64_t left_out = head->last_index - restore.until;
    (void)snprintf(id, sizeof id, "%" PRIx64, restore.options->node);
    if (restore.context->json) {
        printf("{\"node\":\"%s\",\"records\":%" PRIu64 ",\"left_out\":%" PRIu64
               ",\"epoch\":\"%" PRIu64 "\",\"certain_index\":%" PRIu64 "}\n",
            id, restore.until, left_out, restore.alone.epoch, restore.alone.certain_index);
        return EXIT_OK;
    }
    printf("%s: node %s has %" PRIu64 " records, and is the only member of its cluster.\n", data,
        id, restore.until);
    if (left_out > 0) {
        printf("%" PRIu64 " later records of the backup are left out.\n", left_out);
    }
    new_epoch_explain(&restore.alone);
    puts("Start it: zhurnald --config FILE. Then add the others: zhurnalctl member add");
    return EXIT_OK;
}

int backup_restore(
    const struct context *context, const struct backup_options *options, const char *path)
{
    struct backup backup;
    struct error err;
    restore.context = context;
    restore.options = options;
    restore.path = path;
    if (options->data == NULL || options->node == 0) {
        say("where to, and as which node? give --data DIR and --node ID");
        return EXIT_WRONG_USE;
    }
    int status = run_pass(find_end, &backup, &err);
    if (status == STATUS_OK) {
        status = run_pass(make_directory, &backup, &err);
    }
    return status == STATUS_OK ? report(&backup.head) : say_error(&err);
}
