/* Compares this node's copies with the log, in short steps on the pool:
 *
 *     follow   acts on each file that the log has stored or deleted since the last step
 *     a round  after a start and every few hours: removes the copies that the log does not name,
 *              then looks for each file that it names. A leader also records which have expired
 *     room     on the leader: expires checked works early in a school that is near its quota
 *     scan     reads all copies from the disk, slowly and without end, and checks their hashes
 *
 * An erasure record begins a round too. The leader lets the erased files expire. Rounds repeat
 * until one finds nothing left of them, and only then the node reports the erasure.
 *
 * No step begins unless this node is up to date. */
#include "base/time_units.h"
#include "base/wall_clock.h"
#include "journal/erasure/coverage.h"
#include "journal/facts/epochs.h"
#include "journal/model/file_keeping.h"
#include "journal/rules/deadlines.h"
#include "node/files/files_private.h"
#include "proto/feature_levels.h"
#include "storage/chain/backup_disk.h"
#include "storage/crash_note.h"

#include <inttypes.h>
#include <stddef.h>
#include <stdlib.h>

enum {
    FOLLOW_MS = 200,
    ROUND_MS = 6 * 3600 * MS_IN_S,
    /* The first pause before a round is repeated because erased files remain. It doubles. */
    AGAIN_MS = 500,
    AGAIN_MAX_MS = 10 * 60 * MS_IN_S,
    /* A copy that the log does not mention is removed at this age. Uploads end far sooner. */
    UNNAMED_MS = 24 * 3600 * MS_IN_S,
    STEP_FILES = SWEEP_STEP_FILES,
    ROOM_MS = 5 * MS_IN_S,
    ROOM_PAUSE_FACTOR = 10, /* A quota check adds this many times its duration to the pause. */
    SCAN_BYTES_A_SECOND = 1 << 20,
    SCAN_FILE_MS = 20,
    SCAN_PAUSE_MS = 10 * MS_IN_S,
};
static_assert(UNNAMED_MS > 10 * FILES_CALL_MS, "no copy of an upload that is under way is removed");

/* The state of one short job of the comparison. It runs on the pool. */
struct step {
    struct files *files;
    struct sweep *sweep;
    struct files_view view;
    struct facts all; /* For walks over all schools. */
    struct journal_progress progress;
    size_t count;
    uint64_t index; /* The index of the change that was handled last. */
    bool has_purged;
    struct crash_work work;
    bool has_school; /* crash_note_begin() was called on `work` for a school. */
};

static void leave_school(struct step *step)
{
    if (step->has_school) {
        crash_note_end(&step->work);
    }
}

/* False: skip the school, though erased files may remain. Its files have caused two crashes. */
static bool turn_to_school(struct step *step, uint64_t school)
{
    leave_school(step);
    step->has_school = true;
    const bool may =
        crash_note_begin(&step->work, step->sweep->job.kind, school, NULL) == STATUS_OK;
    step->sweep->has_left = step->sweep->has_left || !may;
    return may;
}

static bool is_good(const struct step *step)
{
    return files_view_status(&step->view) == STATUS_OK;
}

static void note_if_lacking(struct step *step, const struct stored_file *file)
{
    if (!file_store_has(&step->files->store, file) &&
        !stored_files_add(&step->sweep->lacking, file)) {
        txn_fail(&step->view.views, STATUS_NO_MEMORY);
    }
}

static bool is_erased(struct step *step, const struct file_state *state)
{
    if (step->sweep->act_index == 0) {
        return false;
    }
    struct source *source = files_view_school(&step->view, state->file.school);
    return coverage_has_blocks(&source->facts) && file_keeping_need(source, state).is_erased &&
        is_good(step);
}

/* If the backup disk is not mounted, a purge finds nothing and would seem complete. A step checks
 * before its first purge and after its last one, because that may change meanwhile. */
static void check_backup_disk(struct step *step)
{
    const struct service *service = step->files->service;
    const struct backup_disk disk = {.directory = service->config->backup.directory,
        .data = service->store->path,
        .fstab = "/etc/fstab"};
    struct error err;
    if (backup_disk_check(&disk, &err) != STATUS_OK) {
        step->sweep->has_left = true;
    }
}

/* Deletes the copy beside the backups if the head deleted or erased the file, not if it expired. */
static void purge_backups(struct step *step, const struct file_state *state)
{
    const char *directory = step->files->service->config->backup.directory;
    if (directory[0] == '\0' ||
        !(file_is_deleted_by_head(state) || (state->was_of_staff && is_erased(step, state)))) {
        return;
    }
    if (!step->has_purged) {
        step->has_purged = true;
        check_backup_disk(step);
    }
    if (!backup_copies_purge(directory, &state->file)) {
        step->sweep->has_left = true;
    }
}

/* ---- follow ---- */

static bool follow_change(void *arg, uint64_t index, const struct stored_file *file)
{
    struct step *step = arg;
    if (step->count++ >= STEP_FILES && index != step->index) {
        return false;
    }
    if (!turn_to_school(step, file->school)) {
        step->index = index;
        return true;
    }
    const struct file_state state = files_view_state(&step->view, file);
    if (!is_good(step)) {
        return false;
    }
    step->index = index;
    if (state.file.generation > file->generation) {
        step->sweep->removed += file_store_remove(&step->files->store, file, INT64_MAX);
        purge_backups(step, &state);
    } else {
        note_if_lacking(step, file);
    }
    return true;
}

static void follow(struct step *step)
{
    struct sweep *sweep = step->sweep;
    sweep->has_ended = file_rows_each_change(&step->all, sweep->followed, follow_change, step);
    if (is_good(step)) {
        sweep->followed = sweep->has_ended ? step->progress.index : step->index;
    }
}

/* ---- a round ---- */

/* Copies older than this time are removed if the log does not mention them. They are dated by this
 * machine's clock, so they must be old both by that clock and by the trusted time. */
static int64_t unnamed_before_ms(const struct sweep *sweep)
{
    const int64_t own_ms = wall_clock_ms();
    return sweep->trusted_ms == 0
        ? INT64_MIN
        : (own_ms < sweep->trusted_ms ? own_ms : sweep->trusted_ms) - UNNAMED_MS;
}

static void check_copy(struct step *step, const struct stored_file *copy)
{
    const struct file_state state = files_view_state(&step->view, copy);
    if (is_good(step) && (state.stored_index == 0 || copy->generation != state.file.generation)) {
        bool is_deleted = copy->generation < state.file.generation;
        bool is_removed = file_store_remove(
            &step->files->store, copy, is_deleted ? INT64_MAX : unnamed_before_ms(step->sweep));
        step->sweep->removed += is_removed;
        step->sweep->has_left = step->sweep->has_left || (is_deleted && !is_removed);
    }
}

static void walk_copies(struct step *step)
{
    struct sweep *sweep = step->sweep;
    struct stored_files found = {0};
    uint64_t school = 0;
    (void)blob_schools(step->files->store.path, &found);
    for (size_t i = 0; i < found.count; i++) {
        uint64_t other = found.at[i].school;
        school = other > sweep->round_at.school && (school == 0 || other < school) ? other : school;
    }
    found.count = 0;
    sweep->round_at.school = school;
    sweep->has_ended = school == 0;
    if (school != 0 && turn_to_school(step, school)) {
        (void)blob_files(step->files->store.path, school, &found);
    }
    for (size_t i = 0; i < found.count; i++) {
        check_copy(step, &found.at[i]);
    }
    free(found.at);
}

/* Sets the reader's time to the log's time, or to the trusted time if that is earlier. */
static int64_t set_time(struct step *step)
{
    const int64_t log_ms = step->progress.last_stamp_ms;
    step->view.reader.now_ms = log_ms < step->sweep->trusted_ms ? log_ms : step->sweep->trusted_ms;
    return step->view.reader.now_ms;
}

/* Notes the school's day and the applied index, for the entry that records the expired files. */
static void note_expiry(struct step *step, struct source *source)
{
    step->sweep->day = deadlines_day_at(&source->facts, step->view.reader.now_ms);
    step->sweep->seen_index = step->progress.index;
}

/* Whether a restore has lost this file: no backup has the files of families. Only a node that was
 * the only member knows that nobody has it. A later leader may just not have fetched it yet. */
static bool is_lost_by_restore(struct step *step, const struct file_state *state)
{
    if (!step->sweep->began_alone || !state->of_family ||
        file_store_has(&step->files->store, &state->file)) {
        return false;
    }
    size_t count = 0;
    const struct epochs_recovery *list = epochs_list(
        &step->view.views, step->view.reader.journal->state, 0, &step->view.arena, &count);
    return list != NULL && count > 0 && state->stored_index < list[count - 1].index;
}

static void note_if_expired(struct step *step, const struct file_state *state, bool is_lost)
{
    struct sweep *sweep = step->sweep;
    struct source *source = files_view_school(&step->view, state->file.school);
    const int64_t now_ms = set_time(step);
    const struct file_need need = file_keeping_need(source, state);
    if ((need.is_erased || (sweep->knows_ages && need.until_ms <= now_ms) || is_lost) &&
        stored_files_add(&sweep->expired, &state->file)) {
        sweep->is_for_erasure[sweep->expired.count - 1] = need.is_erased;
        note_expiry(step, source);
    }
}

static bool check_row(void *arg, const struct file_state *state)
{
    struct step *step = arg;
    struct sweep *sweep = step->sweep;
    sweep->round_at = state->file;
    if (step->count++ == STEP_FILES ||
        (sweep->expired.count > 0 && sweep->expired.at[0].school != state->file.school)) {
        return false;
    }
    if (!turn_to_school(step, state->file.school)) {
        return true;
    }
    if (state->stored_index == 0) {
        /* The file was deleted after this round began, so its copy may still be here. */
        sweep->has_left = sweep->has_left ||
            (file_is_deleted_by_head(state) && state->head_index > sweep->round_index);
        purge_backups(step, state);
        return is_good(step);
    }
    sweep->has_left = sweep->has_left || is_erased(step, state);
    const bool is_lost = is_lost_by_restore(step, state);
    if (!is_lost) {
        note_if_lacking(step, &state->file);
    }
    if (sweep->may_expire) {
        note_if_expired(step, state, is_lost);
    }
    return is_good(step);
}

/* ---- room ---- */

/* Chooses files to expire early in a school near its quota. It reads all the school's files, so one
 * call handles only one school. */
static void make_room(struct step *step)
{
    struct sweep *sweep = step->sweep;
    struct journal_reader *reader = &step->view.reader;
    if (!journal_next_school(reader->views, reader->journal, &sweep->room_school)) {
        sweep->room_school = 0;
    } else if (turn_to_school(step, sweep->room_school)) {
        (void)set_time(step);
        file_keeping_choose_early(reader, sweep->room_school,
            step->files->service->config->file_quota, STEP_FILES, &sweep->expired);
        memset(sweep->is_for_erasure, 0, sizeof sweep->is_for_erasure);
        note_expiry(step, files_view_school(&step->view, sweep->room_school));
    }
}

/* ---- scan ---- */

static bool scan_row(void *arg, const struct file_state *state)
{
    struct step *step = arg;
    struct sweep *sweep = step->sweep;
    sweep->scan_at = state->file;
    if (sweep->scanned_bytes > 0 || step->count++ == STEP_FILES) {
        return false;
    }
    if (state->stored_index == 0 || !turn_to_school(step, state->file.school)) {
        return true;
    }
    sweep->scanned_bytes = state->file.size;
    int status = file_store_check(&step->files->store, &state->file, true);
    if (status != STATUS_OK && status != STATUS_NO_MEMORY) {
        (void)stored_files_add(&sweep->lacking, &state->file);
    }
    return true;
}

/* ---- steps ---- */

static struct files *files_of(struct pool_job *job)
{
    return (void *)((char *)job - offsetof(struct files, sweep.job));
}

static void run(struct pool_job *job)
{
    struct step step = {.files = files_of(job), .sweep = &files_of(job)->sweep};
    struct sweep *sweep = step.sweep;
    const struct stored_file from = sweep->step == SWEEP_SCAN ? sweep->scan_at : sweep->round_at;
    files_view_open(&step.view, step.files);
    struct journal *journal = step.view.reader.journal;
    step.progress = journal_progress(&step.view.views, journal);
    facts_init(&step.all, &step.view.views, journal->facts, &step.view.arena, 0);
    sweep->act_index = coverage_newest_erasure(&step.view.views, journal);
    if (sweep->followed == 0) {
        sweep->followed = step.progress.index; /* The first full comparison covers the past. */
    }
    if (sweep->step == SWEEP_FOLLOW) {
        follow(&step);
    } else if (sweep->step == SWEEP_COPIES) {
        walk_copies(&step);
    } else if (sweep->step == SWEEP_ROOM) {
        make_room(&step);
    } else {
        sweep->has_ended = file_rows_each(
            &step.all, &from, sweep->step == SWEEP_SCAN ? scan_row : check_row, &step);
    }
    leave_school(&step);
    sweep->status = files_view_close(&step.view);
    if (step.has_purged) {
        check_backup_disk(&step);
    }
}

static void on_expiry_recorded(void *arg, uint64_t index, const struct error *err)
{
    struct sweep *sweep = arg;
    sweep->is_recording = false;
    if (err->status == STATUS_OK) {
        log_info("files have expired: index=%" PRIu64, index);
    } else {
        log_info("the expiry of files is left to the next round: %s", err->text);
    }
}

/* Records a FileDeleted for each expired file. The validator refuses the entry if one of the files
 * was uploaded or referred to after seen_index. */
static void record_expiry(struct files *files)
{
    struct sweep *sweep = &files->sweep;
    struct {
        Zhurnal__V1__FileDeleted deleted[STEP_FILES];
        Zhurnal__V1__Event events[STEP_FILES], *list[STEP_FILES];
    } *room = malloc(sizeof *room);
    struct draft_builder builder;
    if (room == NULL) {
        return;
    }
    assert(sweep->expired.count <= STEP_FILES);
    for (size_t i = 0; i < sweep->expired.count; i++) {
        zhurnal__v1__file_deleted__init(&room->deleted[i]);
        room->deleted[i].sha256 =
            (ProtobufCBinaryData){.data = sweep->expired.at[i].sha256, .len = SHA256_SIZE};
        room->deleted[i].seen_index = sweep->seen_index;
        room->deleted[i].for_erasure = sweep->is_for_erasure[i];
        room->list[i] = &room->events[i];
        zhurnal__v1__event__init(room->list[i]);
        room->list[i]->day = sweep->day;
        room->list[i]->kind_case = ZHURNAL__V1__EVENT__KIND_FILE_DELETED;
        room->list[i]->file_deleted = &room->deleted[i];
    }
    draft_builder_init(&builder, sweep->expired.at[0].school);
    builder.draft.n_events = sweep->expired.count;
    builder.draft.events = room->list;
    sweep->is_recording = true;
    files_record(files, &builder, on_expiry_recorded, sweep);
    free(room);
}

static void end_round(struct files *files, uint64_t now_ms)
{
    struct sweep *sweep = &files->sweep;
    struct file_counts *counts = &files->service->file_counts;
    counts->compared = true;
    counts->erased_index = sweep->has_left ? counts->erased_index : sweep->round_index;
    if (!sweep->has_left || sweep->act_index <= counts->erased_index) {
        sweep->again_ms = 0;
        sweep->round_ms = now_ms + ROUND_MS;
        return;
    }
    sweep->again_ms = sweep->again_ms == 0 ? AGAIN_MS : 2 * sweep->again_ms;
    sweep->again_ms = sweep->again_ms < AGAIN_MAX_MS ? sweep->again_ms : AGAIN_MAX_MS;
    sweep->round_ms = now_ms + sweep->again_ms;
}

/* A round pauses after each step for as long as the step took. */
static void plan_next(struct files *files, uint64_t now_ms)
{
    struct sweep *sweep = &files->sweep;
    if (sweep->step == SWEEP_FOLLOW) {
        sweep->follow_ms = now_ms + FOLLOW_MS;
    } else if (sweep->step == SWEEP_ROOM) {
        sweep->room_ms = now_ms + (sweep->room_school == 0 ? ROOM_MS : 0) +
            ROOM_PAUSE_FACTOR * (now_ms - sweep->began_ms);
    } else if (sweep->step == SWEEP_SCAN) {
        sweep->scan_ms = now_ms + SCAN_FILE_MS +
            sweep->scanned_bytes * MS_IN_S / SCAN_BYTES_A_SECOND +
            (sweep->has_ended ? SCAN_PAUSE_MS : 0);
        if (sweep->has_ended) {
            sweep->scan_at = (struct stored_file){0};
        }
    } else if (!sweep->has_ended) {
        sweep->round_ms = 2 * now_ms - sweep->began_ms;
    } else {
        bool is_last = sweep->step == SWEEP_ROWS;
        sweep->round = is_last ? SWEEP_NONE : SWEEP_ROWS;
        sweep->round_at = (struct stored_file){0};
        sweep->round_ms = now_ms;
        if (is_last) {
            end_round(files, now_ms);
        }
    }
}

static void on_done(struct pool_job *job)
{
    struct files *files = files_of(job);
    struct sweep *sweep = &files->sweep;
    uint64_t now_ms = uv_now(files->service->loop);
    sweep->is_running = false;
    files->service->file_counts.removed += sweep->removed;
    for (size_t i = 0; i < sweep->lacking.count; i++) {
        repair_add(files, &sweep->lacking.at[i]);
    }
    if (sweep->status != STATUS_OK) {
        log_warn("the files cannot be compared with the log: %s", status_text(sweep->status));
        sweep->follow_ms = sweep->round_ms = sweep->room_ms = sweep->scan_ms =
            now_ms + FILES_RETRY_MS;
        return;
    }
    if (sweep->expired.count > 0 && !files->stops) {
        record_expiry(files);
    }
    plan_next(files, now_ms);
}

static bool is_alone(const struct files *files)
{
    struct driver_member members[DRIVER_MEMBERS_MAX];
    return driver_members(group_driver(files->service->group), members) == 1;
}

/* Begins a full comparison of the files with the log: by the timer, after an erasure record, when
 * this node has become the leader, when the log's time has jumped, or the clocks agree again. */
static void begin_round_if_due(
    struct files *files, const struct group_status *status, uint64_t now_ms)
{
    struct sweep *sweep = &files->sweep;
    bool is_due = now_ms >= sweep->round_ms || sweep->act_index > sweep->round_index ||
        (sweep->has_lacked_time && sweep->trusted_ms != 0) ||
        (sweep->may_expire &&
            (status->driver.term != sweep->round_term ||
                status->applied.last_stamp_ms - sweep->round_stamp_ms >= ROUND_MS));
    if (sweep->round == SWEEP_NONE && is_due) {
        sweep->round = SWEEP_COPIES;
        sweep->round_ms = now_ms;
        sweep->round_index = status->applied.index;
        sweep->has_left = sweep->has_lacked_time = false;
        sweep->began_alone = is_alone(files);
        sweep->round_term = sweep->may_expire ? status->driver.term : 0;
        sweep->round_stamp_ms = status->applied.last_stamp_ms;
    }
}

void sweep_turn(struct files *files, uint64_t now_ms)
{
    struct sweep *sweep = &files->sweep;
    if (sweep->is_running || sweep->is_recording || now_ms < sweep->poll_ms) {
        return;
    }
    const struct group_status status = group_status(files->service->group);
    sweep->poll_ms = now_ms + SCAN_FILE_MS;
    if (status.applied.level < LEVEL_OF_PROMISES || !files_is_up_to_date(files)) {
        return;
    }
    sweep->trusted_ms = group_trusted_ms(files->service->group);
    sweep->knows_ages = group_trusted_for_old_ms(files->service->group) != 0;
    sweep->may_expire = status.driver.role == DRIVER_LEADER && sweep->trusted_ms != 0;
    begin_round_if_due(files, &status, now_ms);
    sweep->has_lacked_time |= sweep->round != SWEEP_NONE && sweep->trusted_ms == 0;
    bool has_news = sweep->followed != 0 && status.applied.index > sweep->followed;
    sweep->step = has_news && now_ms >= sweep->follow_ms          ? SWEEP_FOLLOW
        : sweep->may_expire && now_ms >= sweep->room_ms           ? SWEEP_ROOM
        : sweep->round != SWEEP_NONE && now_ms >= sweep->round_ms ? sweep->round
        : sweep->round == SWEEP_NONE && now_ms >= sweep->scan_ms  ? SWEEP_SCAN
                                                                  : SWEEP_NONE;
    if (sweep->step != SWEEP_NONE) {
        sweep->is_running = true;
        sweep->began_ms = now_ms;
        sweep->lacking.count = sweep->expired.count = sweep->removed = 0;
        sweep->scanned_bytes = 0;
        sweep->job = (struct pool_job){.run = run,
            .done = on_done,
            .kind = "the check of homework files",
            .what = "the homework files"};
        pool_give(files->service->pool, &sweep->job);
    }
}
