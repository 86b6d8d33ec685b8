#include "base/integer.h"
#include "base/links.h"
#include "base/time_units.h"
#include "node/group/group_private.h"

#include <assert.h>
#include <stdlib.h>

enum {
    PARKED_RETRY_MS = 1000,
    /* The pause between two handovers, in election time-outs. An attempt may hold up writes for two
     * of them. */
    PASS_ON_ELECTIONS = 5,
    STALLED_MS = 5000,
};

/* ---- beginning and end ---- */

static int read_state(struct group *group)
{
    struct txn txn;
    txn_begin_read(&txn, &group->options.journal->views.env);
    group->applied = journal_progress(&txn, group->options.journal);
    int status = txn.status;
    txn_abort(&txn);
    return status;
}

static void free_group(struct group *g)
{
    free((void *)g->settings_log.recorded);
    free(g);
}

int group_create(struct group **group, const struct group_options *options,
    const struct group_world *world, struct error *err)
{
    *group = NULL;
    struct group *g = calloc(1, sizeof *g);
    if (g == NULL) {
        return error_set(err, STATUS_NO_MEMORY, "out of memory for a group");
    }
    g->options = *options;
    g->options.behind_max = options->behind_max > 0 ? options->behind_max : GROUP_BEHIND_MAX;
    g->world = *world;
    g->hooks = *world->hooks;
    g->hooks.moved = world->wake;
    g->watches =
        (struct group_watch){.index = UINT64_MAX, .prev = &g->watches, .next = &g->watches};
    g->level_max = JOURNAL_LEVEL_MAX;
    g->flushing.is_flushed = options->are_views_flushed;
    pending_init(&g->pending);
    STAILQ_INIT(&g->held);
    clock_start(&g->clock, options->driver.node);
    int status = read_state(g);
    if (status == STATUS_OK) {
        status = group_take_signed_settings(g);
    }
    if (status != STATUS_OK) {
        free_group(g);
        return error_set(err, status, "the views cannot be read: %s", status_text(status));
    }
    const struct driver_world ground = {.log = options->log,
        .term = options->term,
        .vote = options->vote,
        .loss = options->loss,
        .is_uncertain = options->is_uncertain,
        .members = options->members,
        .hooks = &g->hooks,
        .arg = world->arg};
    status = driver_create(&g->driver, &options->driver, &ground, err);
    if (status != STATUS_OK) {
        free_group(g);
        return status;
    }
    driver_tell_applied(g->driver, g->applied.index);
    *group = g;
    return STATUS_OK;
}

void group_destroy(struct group *g)
{
    if (g == NULL) {
        return;
    }
    group_give_up(g);
    while (g->watches.next != &g->watches) {
        struct group_watch *watch = g->watches.next;
        group_unwatch(watch);
        watch->reached(watch, true);
    }
    group_end_early(g);
    driver_destroy(g->driver);
    free_group(g);
}

struct driver *group_driver(struct group *g)
{
    return g->driver;
}

struct log *group_log(struct group *g)
{
    return g->options.log;
}

struct journal *group_journal(struct group *g)
{
    return g->options.journal;
}

/* ---- the other members ---- */

int group_receive(
    struct group *g, uint64_t from, const Zhurnal__Peer__V1__Frame *frame, struct error *err)
{
    int status = driver_receive(g->driver, from, frame, err);
    if (status == STATUS_OK) {
        group_compare(g, from, frame);
        group_note_urgent(g, frame);
        const int64_t boot_ms = g->world.clock(g->world.arg).boot_ms;
        clock_heard(&g->clock, from, frame->clock_ms, boot_ms);
        clock_told(&g->clock, frame->agreed_ms, boot_ms);
    }
    return status;
}

/* ---- leading ---- */

static void become_leader(struct group *g, uint64_t term)
{
    g->led_term = term;
    g->led_boot_ms = g->world.clock(g->world.arg).boot_ms;
    g->found_index = driver_status(g->driver).last_index;
}

static void follow_leadership(struct group *g)
{
    const struct driver_status status = driver_status(g->driver);
    uint64_t leads = status.role == DRIVER_LEADER ? status.term : 0;
    if (leads == g->led_term) {
        return;
    }
    if (g->led_term != 0) {
        g->led_term = 0;
        group_gather_briefly(g);
        group_give_up(g);
    }
    if (leads != 0) {
        become_leader(g, leads);
    }
}

/* Returns for how long an index has not advanced, although it is behind its goal. */
static uint64_t stalled_ms(struct standstill *last, uint64_t index, uint64_t goal, uint64_t now)
{
    if (index != last->index || !last->is_behind) {
        last->since_ms = now;
    }
    last->index = index;
    last->is_behind = index < goal;
    return last->is_behind ? now - last->since_ms : 0;
}

/* The others have flushed entries that this node has not, and its disk makes no progress. */
static bool is_log_stalled(struct group *g, uint64_t now)
{
    const struct driver_status status = driver_status(g->driver);
    return stalled_ms(&g->storing, status.stored_index, status.commit_index, now) >= STALLED_MS;
}

static uint64_t apply_stalled_ms(struct group *g, uint64_t now)
{
    return stalled_ms(&g->validating, g->applied.index, driver_status(g->driver).applicable, now);
}

static bool is_far_behind(const struct group *g, uint64_t applied)
{
    return applied + g->options.behind_max < g->found_index;
}

/* Returns the answering voter that has applied the most. Its `node` is 0 if none has applied more
 * than this node. Among equal voters, it avoids the one that was tried last, which may have given
 * the lead back. */
static struct driver_member find_fitter(const struct group *g)
{
    struct driver_member members[DRIVER_MEMBERS_MAX];
    struct driver_member best = {.applied_index = g->applied.index};
    unsigned count = driver_members(g->driver, members);
    for (unsigned i = 0; i < count; i++) {
        const struct driver_member *member = &members[i];
        const bool was_tried = best.node != 0 && best.node == g->passed_to;
        if (member->voter && member->answers && member->loss == 0 &&
            (member->applied_index > best.applied_index ||
                (member->applied_index == best.applied_index && was_tried))) {
            best = *member;
        }
    }
    return best;
}

/* A revoked node must not lead: callers refuse it, so nobody could ask it to remove itself. */
static bool is_revoked(const struct group *g)
{
    return g->options.settings != NULL &&
        signed_settings_revoked(g->options.settings, &g->settings_log.self);
}

static bool cannot_record(const struct group *g)
{
    return g->full != STATUS_OK || g->parked != STATUS_OK || is_revoked(g);
}

/* A follower that would only hand leadership on says so. A leader never offers to lead anyway. */
static void tell_unwell(struct group *g)
{
    if (g->led_term == 0) {
        driver_tell_unwell(g->driver, g->unwell || g->retiring || cannot_record(g));
    }
}

/* A leader that cannot record entries hands over to any voter. One that cannot apply them needs a
 * voter that has applied more: if all nodes are stuck, elections would only disturb the reads. It
 * tries again later, because the successor may be equally unfit, or may have been unreachable. */
static void pass_leadership_on(struct group *g)
{
    uint64_t now = g->hooks.now_ms(g->world.arg);
    bool to_anybody = is_log_stalled(g, now) || g->full != STATUS_OK || is_revoked(g);
    bool cannot_apply = apply_stalled_ms(g, now) >= STALLED_MS || g->parked != STATUS_OK;
    if (g->led_term == 0 || now < g->pass_on_ms) {
        return;
    }
    const struct driver_member fitter = find_fitter(g);
    /* A leader that rebuilds its views delays writes until it has applied up to found_index. */
    bool is_late = is_far_behind(g, g->applied.index) && !is_far_behind(g, fitter.applied_index);
    uint64_t successor = cannot_apply || is_late ? fitter.node : 0;
    if (to_anybody || successor != 0) {
        g->pass_on_ms = now +
            (uint64_t)PASS_ON_ELECTIONS * links_timers(g->options.driver.slow_links)->election_ms;
        g->passed_to = successor;
        driver_transfer(g->driver, successor);
    }
}

/* ---- apply ---- */

/* The time from which apply may go on. UINT64_MAX: there is nothing that it can do. */
static uint64_t apply_from_ms(const struct group *g, const struct driver_status *status)
{
    if (g->applying || status->applicable <= g->applied.index ||
        g->parked == STATUS_UNIMPLEMENTED) {
        return UINT64_MAX;
    }
    return g->parked != STATUS_OK ? g->retry_ms : group_gathers_until_ms(g, status);
}

static void start_applying(struct group *g)
{
    uint64_t now = g->hooks.now_ms(g->world.arg);
    group_follow_load(g, now);
    group_settle_early(g);
    const struct driver_status status = driver_status(g->driver);
    group_note_applicable(g, &status, now);
    if (now < apply_from_ms(g, &status)) {
        group_validate_early(g);
        return;
    }
    g->applying = true;
    g->awaited_ms = now;
    g->gathering.began_ms = now;
    g->gathering.began_index = status.applicable;
    g->world.apply(
        g->world.arg, g->applied.index + 1, status.applicable, group_has_time(g, &status));
}

static bool wants_room(int status)
{
    return status == STATUS_FULL || status == STATUS_MAP_FULL;
}

static void answer_result(struct group *g, const struct apply_result *result)
{
    struct pending *pending = pending_find(&g->pending, result->school, result->entry_id);
    if (pending == NULL || pending->index != result->index) {
        return;
    }
    histogram_add(&g->commits, (g->hooks.now_ms(g->world.arg) - pending->since_ms) * US_IN_MS);
    const struct group_answer answer = {.index = result->index,
        .recorded_at_ms = result->recorded_at_ms,
        .verdict = &result->verdict};
    pending_answer(&g->pending, pending, &answer);
}

/* Reports the time for a piece of the usual size, because a follower applies larger pieces. */
static void tell_apply_time(struct group *g, uint64_t records)
{
    const uint64_t took_ms = g->hooks.now_ms(g->world.arg) - g->awaited_ms;
    driver_tell_apply_time(g->driver,
        records > APPLY_PIECE_RECORDS ? took_ms * APPLY_PIECE_RECORDS / records : took_ms);
}

void group_applied(struct group *g, const struct apply_piece *piece, int status)
{
    assert(g->applying);

    g->applying = false;
    group_end_early(g);
    /* A damaged record is repaired if possible: another member may still have it. */
    bool waits =
        status == STATUS_CORRUPT && piece->log_failed && driver_repair(g->driver, piece->upto + 1);
    bool parks = apply_parks(status) || waits;
    if (status != STATUS_OK && !parks && piece->log_failed) {
        log_fail(g->options.log, piece->upto + 1, status, g->hooks.fatal, g->world.arg);
        return;
    }
    if (status != STATUS_OK && !parks) {
        g->hooks.fatal(g->world.arg, STATUS_INTERNAL, "a committed entry cannot be applied");
        return;
    }
    if (piece->has_settings && group_take_signed_settings(g) != STATUS_OK) {
        g->hooks.fatal(
            g->world.arg, STATUS_INTERNAL, "the signed settings in an entry cannot be applied");
        return;
    }
    if (parks && g->parked == STATUS_OK) {
        g->pass_on_ms = 0;
    }
    g->parked = status;
    g->retry_ms = parks ? g->hooks.now_ms(g->world.arg) + PARKED_RETRY_MS : 0;
    group_note_load(g, piece);
    if (piece->upto > g->applied.index) {
        tell_apply_time(g, piece->upto - g->applied.index);
        g->applied = piece->progress;
        driver_tell_applied(g->driver, g->applied.index);
    }
    for (size_t i = 0; i < piece->digests.count; i++) {
        const struct digest_at *at = &piece->digests.at[i];
        digests_add(&g->digests, at->index, at->digest);
        driver_tell_digest(g->driver, at->index, get_u64_be(at->digest));
    }
    for (size_t i = 0; i < piece->count && piece->results[i].index <= g->applied.index; i++) {
        g->school_indexes[piece->results[i].school % GROUP_SCHOOL_PLACES] = piece->results[i].index;
    }
    for (size_t i = 0; i < piece->count && g->pending.count > 0; i++) {
        answer_result(g, &piece->results[i]);
    }
    if (status == STATUS_UNIMPLEMENTED || status == APPLY_CRASHED) {
        /* Only newer software can apply this entry. Callers must try a node that may run it. */
        group_give_up(g);
    }
    if (parks) {
        pass_leadership_on(g);
    }
    g->world.wake(g->world.arg);
}

/* ---- watches ---- */

/* Most watches wait for the next entry, so the search for a place begins at the front. */
void group_watch(struct group *g, struct group_watch *watch)
{
    assert(watch->next == NULL);

    struct group_watch *next = g->watches.next;
    while (next->index < watch->index) {
        next = next->next;
    }
    watch->next = next;
    watch->prev = next->prev;
    watch->prev->next = next->prev = watch;
    g->world.wake(g->world.arg);
}

void group_unwatch(struct group_watch *watch)
{
    if (watch->next != NULL) {
        watch->prev->next = watch->next;
        watch->next->prev = watch->prev;
        watch->next = watch->prev = NULL;
    }
}

uint64_t group_school_index(const struct group *g, uint64_t school)
{
    return g->school_indexes[school % GROUP_SCHOOL_PLACES];
}

static void tell_watchers(struct group *g)
{
    while (g->watches.next->index <= g->applied.index) {
        struct group_watch *watch = g->watches.next;
        group_unwatch(watch);
        watch->reached(watch, false);
    }
}

/* ---- questions to the leader ---- */

/* A question is repeated, because it or its answer may be lost, or a new leader may have been
 * elected. */
bool group_hurry(struct group *g)
{
    const struct links_timers *timers = links_timers(g->options.driver.slow_links);
    uint64_t now = driver_stamp(g->driver);
    if (driver_fresh(g->driver).stamp < g->asked_stamp &&
        now < g->asked_stamp + (uint64_t)timers->heartbeat_ms * US_IN_MS) {
        return false;
    }
    g->asked_stamp = now;
    driver_hurry(g->driver);
    return true;
}

void group_expect_commit(struct group *g, uint64_t index)
{
    if (index > g->expected_index && index > driver_status(g->driver).commit_index) {
        g->expected_index = index;
        g->world.wake(g->world.arg);
    }
}

/* Asks the leader for its commit index, unless new entries have already brought that index. */
static void ask_for_commit(struct group *g)
{
    if (g->expected_index != 0 &&
        (g->led_term != 0 || g->expected_index <= driver_status(g->driver).commit_index ||
            group_hurry(g))) {
        g->expected_index = 0;
    }
}

/* ---- the loop's part ---- */

void group_turn(struct group *g)
{
    tell_unwell(g);
    follow_leadership(g);
    group_follow_time(g);
    group_release(g);
    group_record_signed_settings(g);
    group_send_queued(g);
    follow_leadership(g);
    ask_for_commit(g);
    start_applying(g);
    tell_watchers(g);
}

uint64_t group_deadline(const struct group *g)
{
    uint64_t driver_ms = driver_deadline(g->driver);
    const struct driver_status status = driver_status(g->driver);
    uint64_t apply_ms = g->applying ? group_early_deadline(g) : apply_from_ms(g, &status);
    return apply_ms < driver_ms ? apply_ms : driver_ms;
}

void group_tick(struct group *g)
{
    driver_tick(g->driver);
    (void)group_now(g); /* Notes the agreed time, even while nothing is written. */
    pass_leadership_on(g);
    g->world.wake(g->world.arg);
}

void group_set_full(struct group *g, int why)
{
    g->full = why;
    g->pass_on_ms = 0;
    pass_leadership_on(g);
}

void group_prefer(struct group *g, uint64_t node)
{
    g->options.driver.prefer = node;
    driver_prefer(g->driver, node);
    tell_unwell(g);
}

void group_set_unwell(struct group *g, bool unwell)
{
    g->unwell = unwell;
}

void group_set_level_max(struct group *g, uint32_t level)
{
    g->level_max = level;
}

void group_retire(struct group *g)
{
    g->retiring = true;
    driver_transfer(g->driver, 0);
}

void group_note_commit(struct group *g)
{
    driver_note_commit(g->driver);
}

bool group_is_quiet(const struct group *g)
{
    const struct driver_status status = driver_status(g->driver);
    bool hands_over = status.role == DRIVER_LEADER && !status.accepts;
    return g->pending.count == 0 && g->held_count == 0 && !hands_over;
}

/* ---- status ---- */

const char *group_parked_text(int parked)
{
    return parked == APPLY_CRASHED ? "the node has crashed at an entry, and accepts no "
                                     "writes: see docs/operating/repair.md"
                                   : status_text(parked);
}

uint64_t group_apply_hangs_ms(struct group *g)
{
    uint64_t ms = apply_stalled_ms(g, g->hooks.now_ms(g->world.arg));
    return g->parked == STATUS_OK ? ms : 0;
}

struct group_status group_status(struct group *g)
{
    const struct clock_time now = group_now(g);
    bool untrusted =
        g->led_term != 0 && (now.source == CLOCK_GOES_ON || now.source == CLOCK_NEAREST);
    return (struct group_status){.driver = driver_status(g->driver),
        .applied = g->applied,
        .digests = &g->digests,
        .commits = &g->commits,
        .parked = g->parked,
        .full = g->full != STATUS_OK || wants_room(g->parked),
        .clock_ms = now.ms,
        .clock_untrusted = untrusted,
        .clock_agreed_ms =
            untrusted && g->clock.has_agreed ? g->clock.agreed_boot_ms + g->clock.offset_ms : 0,
        .clock_behind = group_clock_lag(g, now) > 0,
        .waiting = g->pending.count + g->held_count,
        .waiting_bytes = g->pending.bytes + g->held_bytes};
}
