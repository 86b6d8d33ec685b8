#include "node/backup/backup_schedule.h"

#include "base/time_units.h"
#include "base/trusted_time.h"
#include "base/wall_clock.h"
#include "node/common/logline.h"
#include "storage/crash_note.h"

#include <inttypes.h>
#include <string.h>

enum { BEHIND_MAX = 1000, SETTLE_MS = 1000, AGREE_MS = 5000 };

static struct backup_schedule *schedule_of(struct pool_job *job)
{
    return (void *)((char *)job - offsetof(struct backup_schedule, job));
}

static void run(struct pool_job *job)
{
    struct backup_schedule *schedule = schedule_of(job);
    schedule->err.status = backup_round_step(&schedule->round, &schedule->err);
}

/* ---- when a round begins ---- */

/* Whether the journal is new enough for a backup: not while the node catches up or rebuilds views.
 * A node paused by a crash cannot catch up, so it saves what it has, unless it once had more. */
static bool is_up_to_date(const struct backup_schedule *schedule)
{
    const struct service *service = schedule->service;
    const struct group_status status = group_status(service->group);
    if (status.parked == APPLY_CRASHED) {
        return status.applied.index >= schedule->round.last.head.last_index &&
            status.applied.index >= log_scrubbed(group_log(service->group));
    }
    return status.parked == STATUS_OK && status.driver.leader != 0 &&
        status.driver.install_to == 0 && status.applied.index >= service->store->rebuild_to &&
        status.applied.index + BEHIND_MAX >= status.driver.commit_index;
}

static void list_own_keys(const struct signed_settings *settings, struct backup_moment *moment)
{
    const size_t count =
        signed_settings_takeover(settings) != NULL ? signed_settings_count(settings) : 0;
    for (size_t i = 0; i < count && moment->own_key_count < BACKUP_OWN_KEYS_MAX; i++) {
        const struct signed_setting *item = signed_settings_at(settings, i);
        if (item->kind == SIGNED_RECIPIENT) {
            memcpy(
                moment->own_keys[moment->own_key_count++], item->recipient, SIGNED_RECIPIENT_SIZE);
        }
    }
}

static struct backup_moment moment_of(const struct backup_schedule *schedule)
{
    const struct service *service = schedule->service;
    struct backup_moment moment = {.clock_ms = wall_clock_ms(),
        .agreed_ms = group_trusted_ms(service->group),
        .recipient = backup_recipient_of(service)};
    struct driver_member members[DRIVER_MEMBERS_MAX];
    const unsigned count = driver_members(group_driver(service->group), members);
    bool is_voter = false;
    for (unsigned i = 0; i < count; i++) {
        if (members[i].node == service->store->state.identity.node) {
            is_voter = members[i].voter;
        } else {
            moment.others.nodes[i] = members[i].node;
        }
    }
    list_own_keys(service->settings_store->settings, &moment);
    moment.is_up_to_date = is_voter && is_up_to_date(schedule);
    return moment;
}

/* A backup is also due if the newest one is dated in the future: a wrong clock has dated it. */
static bool is_due(const struct backup_schedule *schedule, const struct backup_moment *moment)
{
    const int64_t every_ms = schedule->round.place.config->every_ms;
    const int64_t age_ms = moment->clock_ms - schedule->newest_ms;
    return schedule->newest_ms == 0 || age_ms >= every_ms || age_ms < -TRUSTED_TIME_JUMP_MS ||
        backup_round_is_outdated(&schedule->round, moment);
}

/* A backup begins only after the node was up to date for a while, because a node that was off
 * learns late how far behind it is. The wait is longer while the members agree on no time. */
static bool may_save(
    struct backup_schedule *schedule, const struct backup_moment *moment, uint64_t now_ms)
{
    if (schedule->findings.version == 0 || schedule->is_out_of_reach || schedule->waits_for_log ||
        now_ms < schedule->save_ms || !moment->is_up_to_date || !is_due(schedule, moment)) {
        schedule->ready_ms = 0;
        return false;
    }
    schedule->ready_ms = schedule->ready_ms != 0 ? schedule->ready_ms : now_ms;
    return now_ms - schedule->ready_ms >= (moment->agreed_ms != 0 ? SETTLE_MS : AGREE_MS);
}

static void on_timer(uv_timer_t *timer)
{
    struct backup_schedule *schedule = timer->data;
    const uint64_t now_ms = uv_now(timer->loop);
    if (crash_note_refuses(schedule->job.kind, 0)) {
        (void)uv_timer_start(timer, on_timer, SETTLE_MS, 0);
        return;
    }
    if (schedule->round.stage == BACKUP_IDLE) {
        struct backup_moment moment = moment_of(schedule);
        moment.saves = may_save(schedule, &moment, now_ms);
        if (!moment.saves && now_ms < schedule->poll_ms &&
            moment.is_up_to_date <= schedule->round.moment.is_up_to_date) {
            (void)uv_timer_start(timer, on_timer, SETTLE_MS, 0);
            return;
        }
        backup_round_begin(&schedule->round, &moment);
    }
    schedule->running = true;
    schedule->step_ms = now_ms;
    pool_give(schedule->service->pool, &schedule->job);
}

/* ---- what a round has done ---- */

static void report_made(struct backup_schedule *schedule)
{
    const struct backup_round *round = &schedule->round;
    const struct backup_head *head = &round->head;
    schedule->newest_ms = head->made_at_ms;
    schedule->failure = round->put_off;
    if (round->put_off.status != STATUS_OK) {
        log_warn("a full backup is due: %s", round->put_off.text);
    }
    const struct error *why = &round->why_full;
    if (!backup_is_increment(head) && why->status == STATUS_PRECONDITION) {
        log_info("a chain of backups has begun: reason=\"%s\"", why->text);
    } else if (!backup_is_increment(head) && why->status != STATUS_OK) {
        /* Warn: the disk may be failing, and copies of the last chain may be damaged too. */
        log_warn("a chain of backups has begun: reason=\"%s\"", why->text);
    }
    if (round->moment.agreed_ms == 0) {
        log_warn("no backup is deleted while the clocks of the members do not agree");
    }
    log_info("a backup was made: file=%s records=%" PRIu64, round->file.path,
        head->last_index - head->previous.last_index);
}

static void end_save(struct backup_schedule *schedule, uint64_t now_ms)
{
    schedule->ready_ms = 0;
    if (schedule->err.status == STATUS_OK) {
        report_made(schedule);
        return;
    }
    log_error("this node's backup failed, and will be tried again: %s", schedule->err.text);
    schedule->failure = schedule->err;
    schedule->is_out_of_reach = schedule->err.status == STATUS_UNAVAILABLE;
    /* Status reports the failure until the next attempt, so retry within the usual interval. */
    const int64_t every_ms = schedule->round.place.config->every_ms;
    schedule->save_ms =
        now_ms + (every_ms < BACKUP_RETRY_MS ? (uint64_t)every_ms : BACKUP_RETRY_MS);
}

static void end_poll(struct backup_schedule *schedule)
{
    const bool was_out_of_reach = schedule->is_out_of_reach;
    schedule->is_out_of_reach = schedule->err.status != STATUS_OK;
    if (schedule->is_out_of_reach && strcmp(schedule->failure.text, schedule->err.text) != 0) {
        log_error("this node can save no backup: %s", schedule->err.text);
        schedule->failure = schedule->err;
    } else if (was_out_of_reach && !schedule->is_out_of_reach) {
        log_info("the disk of the backups is mounted again");
        schedule->failure = (struct error){0};
        schedule->save_ms = 0;
    }
    /* A known newest_ms is otherwise kept, even if somebody has removed that backup. */
    if (schedule->newest_ms == 0 || was_out_of_reach) {
        schedule->newest_ms = schedule->round.last.at_ms;
    }
}

static void on_done(struct pool_job *job)
{
    struct backup_schedule *schedule = schedule_of(job);
    const struct backup_round *round = &schedule->round;
    const uint64_t now_ms = uv_now(schedule->timer.loop);
    uint64_t pause_ms = now_ms - schedule->step_ms;
    schedule->running = false;
    if (round->deleted != NULL) {
        log_info("a backup was deleted: file=%s/%s last_index=%" PRIu64 " reason=\"%s\"",
            round->own.directory, round->deleted->name, round->deleted->head.last_index,
            round->why_deleted);
        pause_ms += 2 * MS_IN_S / LOGLINE_BURST; /* Otherwise the log would skip lines. */
    }
    if (round->trouble.status != STATUS_OK) {
        log_warn("%s", round->trouble.text);
    }
    if (schedule->stopping) {
        backup_round_close(&schedule->round);
        return;
    }
    if (round->stage == BACKUP_IDLE) {
        if (round->moment.saves) {
            end_save(schedule, now_ms);
        } else {
            end_poll(schedule);
        }
        schedule->findings = round->findings;
        schedule->clear_count = round->clear_count;
        schedule->poll_ms = now_ms + BACKUP_WATCH_MS;
    }
    /* A step that has hung must not be followed by a pause of the same length. */
    (void)uv_timer_start(&schedule->timer, on_timer, pause_ms < MS_IN_S ? pause_ms : MS_IN_S, 0);
}

/* ---- beginning and end ---- */

void backup_schedule_init(struct backup_schedule *schedule, uv_loop_t *loop)
{
    *schedule = (struct backup_schedule){.job = {.run = run,
                                             .done = on_done,
                                             .kind = "a backup",
                                             .is_optional = true,
                                             .what = "the backups"}};
    (void)uv_timer_init(loop, &schedule->timer);
    schedule->timer.data = schedule;
}

void backup_schedule_start(struct backup_schedule *schedule, const struct service *service,
    const struct config_backup *config)
{
    const struct backup_place place = {.config = config,
        .node = &service->store->state.identity,
        .data = service->store->path,
        .journal = group_journal(service->group),
        .log = group_log(service->group),
        .differs = service->log_differs};
    schedule->service = service;
    backup_round_init(&schedule->round, &place);
    (void)uv_timer_start(&schedule->timer, on_timer, 0, 0);
}

void backup_schedule_stop(struct backup_schedule *schedule)
{
    schedule->stopping = true;
    (void)uv_timer_stop(&schedule->timer);
    if (schedule->service != NULL && !schedule->running) {
        backup_round_close(&schedule->round);
    }
}
