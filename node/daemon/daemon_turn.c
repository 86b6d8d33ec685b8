/* Runs once in each turn of the loop, before the loop waits. The group handles all that has
 * arrived. Then the peers, the health service and the log lines are updated from its new state. */
#include "base/links.h"
#include "base/steady_clock.h"
#include "base/time_text.h"
#include "base/time_units.h"
#include "node/daemon/daemon_private.h"
#include "node/service/read.h"
#include "proto/codec/wire.h"

#include <inttypes.h>
#include <stdio.h>

enum {
    ROUNDS_MAX = 16,
    REBUILD_LOGGED = 2000, /* A rebuild of fewer entries is not logged. */
    /* Added to the data's estimated age: the agreed time may be wrong now, and may have been wrong
     * when an entry was recorded. */
    AGE_MARGIN_MS = 3 * CLOCK_TOLERANCE_MS,
};

/* ---- health ---- */

static void follow_health(struct daemon *d, const struct group_status *status)
{
    static const char *const services[] = {
        "", "zhurnal.v1.JournalService", "zhurnal.v1.LogService", "zhurnal.v1.ClusterService"};
    bool serving =
        status->driver.leader != 0 && status->parked == STATUS_OK && d->stage == DAEMON_RUNNING;
    if (serving == d->serving) {
        return;
    }
    d->serving = serving;
    for (size_t i = 0; i < sizeof services / sizeof *services; i++) {
        (void)health_service_set(d->health, services[i], serving);
    }
}

/* ---- the log ---- */

/* Logs why an election begins. After a handover or a kill, the leader was heard just now. */
static void log_silence(const struct daemon *d, uint64_t leader)
{
    const int64_t silent_ms = d->peers != NULL ? peers_standing(d->peers, leader).heard_ms_ago : 0;
    if (silent_ms > (int64_t)links_timers(d->config->slow_links)->election_ms / 2) {
        log_info(
            "this node has not heard its leader %" PRIx64 " for %" PRId64 " ms", leader, silent_ms);
    }
}

static void log_role(struct daemon *d, const struct driver_status *driver)
{
    static const char *const roles[] = {
        [DRIVER_UNAVAILABLE] = "unavailable",
        [DRIVER_FOLLOWER] = "follower",
        [DRIVER_CANDIDATE] = "candidate",
        [DRIVER_LEADER] = "leader",
    };
    struct daemon_logged *logged = &d->logged;
    char leader[HEX_ID_SIZE] = "none";
    if (logged->leader == driver->leader && logged->term == driver->term &&
        logged->role == driver->role) {
        return;
    }
    if (logged->role == DRIVER_FOLLOWER && logged->leader != 0 &&
        driver->leader != logged->leader) {
        log_silence(d, logged->leader);
    }
    if (driver->leader != 0) {
        (void)snprintf(leader, sizeof leader, "%" PRIx64, driver->leader);
    }
    log_info("role=%s term=%" PRIu64 " leader=%s", roles[driver->role], driver->term, leader);
    logged->leader = driver->leader;
    logged->term = driver->term;
    logged->role = driver->role;
}

/* The entry is not decoded, because that may be what crashes. */
static void name_crashing_entry(struct daemon *d, uint64_t index)
{
    enum { ENTRY_DRAFT = 1, DRAFT_ENTRY_ID = 1, DRAFT_SCHOOL = 2 };
    char hex[2 * ENTRY_ID_SIZE + 1], recorded[TIME_TEXT_SIZE];
    struct log_reader reader;
    struct record record;
    struct bytes draft, id;
    log_reader_open(&reader, &d->store.log);
    if (log_read(&reader, index, &record) && record_is_entry(record.kind) &&
        wire_first(record.payload, ENTRY_DRAFT, &draft) && wire_first(draft, DRAFT_ENTRY_ID, &id) &&
        id.size == ENTRY_ID_SIZE) {
        log_error("the entry that crashes the node: index=%" PRIu64 " school=%" PRIu64
                  " entry_id=%s recorded=\"%s\"",
            index, wire_scalar(draft, DRAFT_SCHOOL, 0), hex_encode(id.data, id.size, hex),
            time_text(entry_recorded_at(record.payload), TIME_AS_SECOND_UTC, recorded));
    }
    (void)log_reader_close(&reader);
}

static void log_apply(struct daemon *d, const struct group_status *status)
{
    struct daemon_logged *logged = &d->logged;
    if (logged->parked != status->parked) {
        logged->parked = status->parked;
        if (status->parked == STATUS_OK) {
            log_info("committed entries are applied again: index=%" PRIu64, status->applied.index);
        } else {
            log_error("committed entries are not applied, writes are refused: index=%" PRIu64
                      " reason=\"%s\"",
                status->applied.index, group_parked_text(status->parked));
        }
        if (status->parked == APPLY_CRASHED) {
            name_crashing_entry(d, status->applied.index + 1);
        }
    }
}

static void log_rebuild(struct daemon *d, uint64_t applied)
{
    struct daemon_logged *logged = &d->logged;
    if (!logged->rebuilding && applied + REBUILD_LOGGED < d->store.rebuild_to) {
        logged->rebuilding = true;
        log_info("the views are being rebuilt, reads are refused until then: index=%" PRIu64
                 " to=%" PRIu64,
            applied, d->store.rebuild_to);
    } else if (logged->rebuilding && applied >= d->store.rebuild_to) {
        logged->rebuilding = false;
        log_info("the views are rebuilt: index=%" PRIu64, applied);
    }
}

static void log_clock(struct daemon *d, const struct group_status *status)
{
    struct daemon_logged *logged = &d->logged;
    if (logged->clock_untrusted != status->clock_untrusted) {
        logged->clock_untrusted = status->clock_untrusted;
        if (status->clock_untrusted) {
            log_warn("no majority of the clocks agrees: the leader counts the elapsed time itself, "
                     "and entries are marked clock_untrusted");
        } else {
            log_info("entries are not marked clock_untrusted any more");
        }
    }
    if (logged->clock_behind != status->clock_behind) {
        logged->clock_behind = status->clock_behind;
        if (status->clock_behind) {
            log_error(
                "the newest entry is ahead of the clocks, writes are refused. If the clocks "
                "are wrong, set them: timedatectl set-ntp true. If they are right: zhurnalctl "
                "clock reset");
        } else {
            log_info("the newest entry is not ahead of the clocks, writes are accepted");
        }
    }
}

/* Only logs that the cluster has a newer epoch. The node keeps running: see "Two clusters after a
 * recovery" in docs/internals/consensus.md. */
static void log_epoch(struct daemon *d)
{
    uint64_t newer = d->peers != NULL ? peers_newer_epoch(d->peers) : 0;
    if (newer > d->logged.newer_epoch) {
        log_error("the cluster was recovered or restored without this node. Stop this node: what "
                  "it records now is missing there");
        d->logged.newer_epoch = newer;
    }
}

void daemon_note_flush(struct daemon *d, uint64_t took_ms)
{
    uint64_t now_ms = daemon_hooks.now_ms(d);
    uint64_t slow_ms = slow_flush_note(&d->flushes, now_ms, took_ms);
    if (slow_ms > 0) {
        log_warn("the disk is slow and delays writes: flush_ms=%" PRIu64, slow_ms);
    }
    d->service.slowest_flush_ms = slow_flush_slowest(&d->flushes, now_ms);
}

/* ---- who leads ---- */

static void follow_fitness(struct daemon *d, const struct group_status *status)
{
    struct daemon_logged *logged = &d->logged;
    group_set_unwell(d->group,
        status->applied.index < d->store.rebuild_to || logged->disk_low ||
            d->service.damaged_index != 0 || log_differs_index(&d->log_differs) != 0);
    const struct driver_slowness slowness = driver_slowness(group_driver(d->group));
    if (slowness.hand_overs != logged->slow_hand_overs) {
        log_warn("this node is much slower than another, and transfers the leadership: "
                 "log_ms=%" PRIu32 " views_ms=%" PRIu32 " loop_ms=%" PRIu32,
            slowness.log_ms, slowness.apply_ms, slowness.loop_ms);
        logged->slow_hand_overs = slowness.hand_overs;
    }
}

static bool is_member(struct daemon *d, uint64_t node)
{
    struct driver_member members[DRIVER_MEMBERS_MAX];
    unsigned count = driver_members(group_driver(d->group), members);
    bool found = false;
    for (unsigned i = 0; i < count; i++) {
        found = found || members[i].node == node;
    }
    return found;
}

static void follow_preference(struct daemon *d, const struct group_status *status)
{
    struct daemon_logged *logged = &d->logged;
    uint64_t prefer = d->config->prefer;
    if (prefer == 0) {
        return;
    }
    bool hands_over = status->driver.successor == prefer;
    if (hands_over && !logged->hands_to_preferred) {
        log_info("the leadership is transferred to the preferred node %" PRIx64, prefer);
    }
    logged->hands_to_preferred = hands_over;
    /* A node whose log is behind may not know the preferred member yet. */
    bool is_stranger = !is_member(d, prefer);
    if (is_stranger && !logged->prefers_stranger &&
        driver_fresh(group_driver(d->group)).applied > 0) {
        log_warn("the configuration prefers %" PRIx64
                 ", which is not a member, so any voter may lead: set prefer to an id of "
                 "zhurnalctl member list",
            prefer);
        logged->prefers_stranger = true;
    }
    logged->prefers_stranger = logged->prefers_stranger && is_stranger;
}

/* ---- the age of a node that has stopped at a crash ---- */

/* The time of the first entry that is not applied, or an earlier one. */
static int64_t next_entry_ms(struct daemon *d, const struct journal_progress *applied)
{
    struct log_reader reader;
    struct record record;
    log_reader_open(&reader, &d->store.log);
    const int64_t ms =
        log_read(&reader, applied->index + 1, &record) && record_is_entry(record.kind)
        ? entry_recorded_at(record.payload)
        : applied->last_stamp_ms;
    (void)log_reader_close(&reader);
    return ms;
}

/* Estimates the data's age on a node that is paused at an entry that crashes it. A leader confirms
 * only indexes that this node cannot reach. The missing entries were acknowledged after the
 * crashing one was recorded, which was before this start. */
static void follow_age(struct daemon *d, const struct group_status *status)
{
    struct driver *driver = group_driver(d->group);
    const bool is_unknown = status->parked == APPLY_CRASHED && driver_fresh(driver).applied == 0;
    const int64_t agreed_ms = is_unknown ? group_agreed_ms(d->group) : 0;
    if (agreed_ms == 0) {
        return;
    }
    const uint64_t now = driver_stamp(driver);
    const int64_t age_ms = agreed_ms - next_entry_ms(d, &status->applied) + AGE_MARGIN_MS;
    if (age_ms > 0 && (uint64_t)age_ms < now / US_IN_MS) {
        const uint64_t stamp = now - (uint64_t)age_ms * US_IN_MS;
        driver_tell_fresh(
            driver, stamp < d->service.started_stamp ? stamp : d->service.started_stamp);
    }
}

/* ---- the turn ---- */

static void arm_timer(struct daemon *d, bool reads_wait)
{
    uint64_t now = steady_clock_ms();
    uint64_t deadline = group_deadline(d->group);
    uint64_t wait = d->woken || deadline <= now ? 0 : deadline - now;
    wait = reads_wait && wait > READ_TURN_MS ? READ_TURN_MS : wait;
    uv_update_time(&d->loop);
    (void)uv_timer_start(&d->timer, daemon_on_timer, wait, 0);
}

static bool is_voter(const struct daemon *d)
{
    struct driver_member members[DRIVER_MEMBERS_MAX];
    unsigned count = driver_members(group_driver(d->group), members);
    for (unsigned i = 0; i < count; i++) {
        if (members[i].node == d->store.state.identity.node) {
            return members[i].voter;
        }
    }
    return false;
}

/* Makes a new node answer no reads until it has all entries known to be committed: it has never had
 * all data. A voter that catches up only has old data, as any node may. After a restart install_to
 * may be 0, but the node still knows the membership with which it joined. */
static void follow_first_copy(struct daemon *d, uint64_t install_to)
{
    uint64_t committed = install_to > d->known.index ? install_to : d->known.index;
    if (committed > d->store.rebuild_to && !is_voter(d)) {
        d->store.rebuild_to = committed;
    }
}

static void follow(struct daemon *d)
{
    const struct group_status status = group_status(d->group);
    daemon_follow_members(d);
    if (d->peers != NULL) {
        group_set_level_max(d->group, peers_level_max(d->peers));
    }
    follow_first_copy(d, status.driver.install_to);
    uint64_t differs_at = group_differs(d->group);
    if (differs_at > 0) {
        daemon_differs(d, differs_at);
    }
    follow_health(d, &status);
    follow_age(d, &status);
    follow_fitness(d, &status);
    follow_preference(d, &status);
    log_role(d, &status.driver);
    log_apply(d, &status);
    log_rebuild(d, status.applied.index);
    log_clock(d, &status);
    log_epoch(d);
    if (d->stage == DAEMON_RUNNING && !d->is_read_only) {
        admission_turn(&d->admission, daemon_hooks.now_ms(d));
    }
}

static void log_disk(struct daemon *d)
{
    const struct disk_space *disk = &d->service.disk;
    if (disk->size != 0 && disk->left < DISK_SPACE_LITTLE && !d->logged.disk_low) {
        log_warn("the disk is nearly full: free some space before this node has to refuse writes: "
                 "left_mib=%" PRIu64,
            disk->left >> 20);
        d->logged.disk_low = true;
    } else if (disk->left > 2 * DISK_SPACE_LITTLE) {
        d->logged.disk_low = false;
    }
}

static struct pool_stuck find_stuck_job(const struct daemon *d, uint64_t now_ms)
{
    if (views_check_delays_jobs(&d->views_check, now_ms)) {
        return (struct pool_stuck){0};
    }
    const struct pool_stuck apply = {.what = "the views", .ms = group_apply_hangs_ms(d->group)};
    return apply.ms >= POOL_STUCK_MS ? apply : pool_find_stuck(&d->pool);
}

static void follow_stuck_jobs(struct daemon *d, uint64_t now_ms)
{
    const struct pool_stuck stuck = find_stuck_job(d, now_ms);
    if (stuck.what != NULL && d->service.stuck.what == NULL) {
        log_warn("an operation on %s does not finish, so that disk may be hanging: ms=%" PRIu64,
            stuck.what, stuck.ms);
    } else if (stuck.what == NULL && d->service.stuck.what != NULL) {
        log_info("no disk operation hangs any more");
    }
    d->service.stuck = stuck;
}

static void follow_crash(struct daemon *d, uint64_t now_ms)
{
    if (crash_check_turn(&d->crash_check, &d->service, now_ms)) {
        journal_distrust(&d->store.journal);
        daemon_fatal(d, STATUS_VIEWS_DAMAGED,
            "no other member has crashed at that entry, so the views may be damaged. The next "
            "start rebuilds them from the log");
    }
}

/* Runs in each turn of the loop, because the timer is always postponed while messages arrive. */
static void poll_disk(struct daemon *d)
{
    uint64_t now_ms = daemon_hooks.now_ms(d);
    if (d->stage == DAEMON_RUNNING) {
        disk_space_poll(&d->service.disk, &d->pool, d->store.path, now_ms);
        log_disk(d);
        follow_stuck_jobs(d, now_ms);
        follow_crash(d, now_ms);
        log_check_poll(&d->log_check, &d->pool, now_ms);
        views_check_poll(&d->views_check, &d->pool, now_ms);
        reports_upkeep_poll(&d->reports_upkeep, &d->service);
        schools_check_poll(&d->schools_check, &d->service);
        failures_poll(&d->service);
        time_file_poll(&d->time_file, &d->pool, now_ms);
        d->service.damaged_index = d->log_check.lost_index;
        d->service.repaired_records = d->log_check.repaired;
        d->service.compared_ms = d->log_check.compared_ms;
        copied_log_turn(&d->copied_log, &d->service);
        d->backups.waits_for_log = d->copied_log.is_pending;
        erasure_progress_turn(&d->erasure_progress, d->copied_log.is_pending, now_ms);
        d->service.backup_ms = d->backups.newest_ms;
        d->service.clear_backups = d->backups.clear_count;
    }
}

void daemon_on_turn(uv_prepare_t *prepare)
{
    struct daemon *d = prepare->data;
    daemon_follow_signed_settings(d, uv_now(&d->loop));
    bool turned = d->woken;
    daemon_check_views(d);
    bool more = append_go_on(&d->service);
    for (unsigned i = 0; i < ROUNDS_MAX && d->woken; i++) {
        d->woken = false;
        group_turn(d->group);
    }
    bool reads_wait = read_turn(&d->service);
    service_watch_turn(&d->service);
    if (d->peers != NULL) {
        peers_turn(d->peers);
    }
    /* Wake the applier only after the entries are sent: its thread may take this processor. */
    if (d->gave_early) {
        d->gave_early = false;
        applier_wake(d->applier);
    }
    if (turned) {
        follow(d);
    }
    poll_disk(d);
    files_turn(d->service.files, d->stage > DAEMON_RETIRING);
    readers_turn(d->service.readers);
    d->woken = d->woken || more;
    arm_timer(d, reads_wait);
}

void daemon_on_timer(uv_timer_t *timer)
{
    struct daemon *d = timer->data;
    uint64_t now_ms = daemon_hooks.now_ms(d);
    if (now_ms >= group_deadline(d->group)) {
        group_tick(d->group);
    }
    daemon_note_flush(d, writer_slowest_ms(d->writer));
    daemon_warn_of_expiry(d, now_ms);
    d->woken = true;
}
