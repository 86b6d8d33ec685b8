#include "portal/notifications/notifications.h"

#include "base/civil_day.h"
#include "base/integer.h"
#include "base/steady_clock.h"
#include "base/time_units.h"
#include "base/wall_clock.h"
#include "portal/notifications/attempts.h"
#include "portal/notifications/backlog.h"
#include "portal/notifications/message.h"
#include "portal/notifications/pacing.h"
#include "portal/notifications/unsent_days.h"
#include "portal/notifications/unsubscribe_link.h"
#include "portal/notifications/weekly.h"
#include "proto/channels/quiet_hours.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

/* ---- what the thread holds ---- */

static const uint64_t ID_MAX = (UINT64_C(1) << 53) - 1; /* JavaScript's largest safe integer. */

enum {
    POLL_MS = 1000,   /* The time between two polls of the journal. */
    STUCK_MS = 30000, /* A channel paused this long is stuck. A shorter pause may be a restart. */
    COUNT_MS = 250,   /* The time between two counts of the waiting notifications. */
    /* The most claimed notifications that wait for their turn. The rest stay in the journal. */
    OPEN_OF_ALL_MAX = 10000,
    QUIET_ENTRIES = 20000, /* Record progress after this many entries with nothing to send. */
    DAYS_POLLS_IN_MINUTE = 4,
};

/* The numbers of waiting notifications, at the last count. */
struct waiting {
    size_t all, at_server[PACING_SERVERS];
    size_t in_line; /* Without those for refused addresses, which must not block new ones. */
    uint32_t lacking_channels;
    uint64_t waited_ms;
};

struct notifications {
    uv_thread_t thread;
    struct unsent unsent;
    const struct portal_config *config;
    struct attempts *attempts;
    struct spool spool;
    int weekly; /* The descriptor of the file that says who got a weekly checkpoint when. */
    struct batch_list batches;
    struct message message; /* The message whose attempt is being begun or ended. */
    uint64_t deliverer;
    uint64_t seen_index;    /* The journal is read up to here. */
    struct backlog backlog; /* Notifications found up to seen_index, and not claimed yet. */
    uint64_t polled_ms;     /* When a poll last found nothing more. */
    struct days_wait days;
    uint64_t days_polled_ms;
    struct pacing pacing;
    enum mailbox_state mailbox; /* Whether the daily limit allowed an e-mail when last asked. */
    struct {
        uint64_t paused_at_ms; /* Since when messages wait for this server. 0: none wait. */
        char service[COURIER_SERVICE_SIZE]; /* The push service of the last delaying answer. */
    } servers[PACING_SERVERS];
    struct waiting counted;
    uint64_t counted_ms;
    unsigned unable_ms; /* The last pause of wait_unable(). 0: a batch was claimed since. */
    /* The rest is shared with the loop's thread. */
    uv_mutex_t trouble_mutex;
    struct notifications_trouble trouble;
    _Atomic uint32_t waiting, paused_channels, stuck_channels, lacking_channels;
    atomic_bool cannot_take, has_other_sender, is_school_missing;
};

static bool is_stopped(const struct notifications *n)
{
    return atomic_load(&n->unsent.caller.is_stopped);
}

static void drop(struct notifications *n, struct batch *batch)
{
    TAILQ_REMOVE(&n->batches, batch, next);
    arena_reset(&batch->arena);
    free(batch);
}

static void drop_all(struct notifications *n)
{
    struct batch *next;
    for (struct batch *batch = TAILQ_FIRST(&n->batches); batch != NULL; batch = next) {
        next = TAILQ_NEXT(batch, next);
        drop(n, batch);
    }
}

static void end_if_finished(struct notifications *n, struct batch *batch)
{
    if (batch->open == 0 && unsent_days_report(&n->unsent, batch, false) &&
        unsent_report(&n->unsent, batch)) {
        spool_remove(&batch->spool);
        drop(n, batch);
    }
}

/* Pauses after a failed claim, and meanwhile tells other portals not to count on this one. The
 * first pauses are short, as notifications_set_registered() misses a school's brief absence. */
static void wait_unable(struct notifications *n)
{
    const unsigned pause_ms = n->unable_ms == 0 ? PACING_FAILED_PAUSE_MS : 2 * n->unable_ms;
    n->unable_ms = pause_ms < PACING_PAUSE_MAX_MS ? pause_ms : PACING_PAUSE_MAX_MS;
    atomic_store(&n->cannot_take, true);
    for (unsigned waited_ms = 0;
         waited_ms < n->unable_ms && atomic_load(&n->cannot_take) && !is_stopped(n);
         waited_ms += POLL_MS) {
        (void)nodes_blocking_wait(&n->unsent.caller, POLL_MS);
    }
    atomic_store(&n->cannot_take, false);
}

/* The journal has refused a NoticeProgress. It stores each refusal in its log, so retry slowly. */
static void wait_after_refusal(struct notifications *n, enum grpc_code code)
{
    if (code == GRPC_ABORTED) {
        (void)nodes_blocking_wait(&n->unsent.caller, POLL_MS);
        return;
    }
    (void)fprintf(stderr, "zhurnal-portal: notifications wait, the journal has refused them: %s\n",
        n->unsent.caller.sentence);
    wait_unable(n);
}

/* The batch's age, from its entry's UUIDv7. That is wall-clock time: base no time limit on it. */
static uint64_t age_of(const struct spool_batch *spool)
{
    enum { BITS_BEHIND_TIME = 16 };
    const int64_t age_ms =
        wall_clock_ms() - (int64_t)(get_u64_be(spool->entry_id) >> BITS_BEHIND_TIME);
    return age_ms > 0 ? (uint64_t)age_ms : 0;
}

/* Queues the batch. Changed school days go first, to get what is left of the daily e-mail limit. */
static void insert_batch(struct notifications *n, struct batch *batch)
{
    struct batch *other = TAILQ_FIRST(&n->batches);
    while (other != NULL && other->spool.is_of_days) {
        other = TAILQ_NEXT(other, next);
    }
    if (batch->spool.is_of_days && other != NULL) {
        TAILQ_INSERT_BEFORE(other, batch, next);
    } else {
        TAILQ_INSERT_TAIL(&n->batches, batch, next);
    }
}

/* Claims the batch, also if the claim began before a restart, and reads what is to be sent. */
static void begin_batch(struct notifications *n, const struct spool_batch *spool, bool is_again)
{
    enum grpc_code code = unsent_take_over(&n->unsent, spool, is_again);
    if (code == GRPC_CANCELLED) {
        return;
    }
    if (code != GRPC_OK) {
        spool_remove(spool);
        if (!is_again) { /* After a restart, a refusal may just be due to a restore: no wait. */
            wait_after_refusal(n, code);
        }
        return;
    }
    n->unable_ms = 0;
    struct batch *batch = calloc(1, sizeof *batch);
    if (batch == NULL) {
        return; /* The batch stays in the spool, where the next start finds it. */
    }
    batch->spool = *spool;
    batch->taken_ms = batch->reported_ms = steady_clock_ms();
    batch->reported_unreached = is_again ? UINT32_MAX : 0;
    batch->earlier_ms = is_again ? age_of(spool) : 0;
    arena_init(&batch->arena, UNSENT_BATCH_LIMIT);
    insert_batch(n, batch);
    if (unsent_read(&n->unsent, batch)) {
        for (size_t i = 0; i < batch->count; i++) {
            struct item *item = &batch->items[i];
            item->key =
                pacing_key_of(n->config, (enum courier_channel)item->notification->ref->channel,
                    item->notification->address);
        }
        n->counted_ms = 0; /* Count again, so that may_take() sees the new items. */
        end_if_finished(n, batch);
    }
}

static void resume(void *arg, const struct spool_batch *spool)
{
    begin_batch(arg, spool, true);
}

/* ---- the report to the nodes ---- */

static void count_item(struct notifications *n, const struct item *item)
{
    struct waiting *sum = &n->counted;
    const uint64_t waited_ms = item->batch->earlier_ms + n->counted_ms - item->batch->taken_ms;
    sum->all++;
    sum->at_server[item->key.server]++;
    sum->in_line += !pacing_is_refused(&n->pacing, item->key);
    if (item->key.server == PACING_NO_SERVER) {
        sum->lacking_channels |= 1U << item->key.channel;
    } else if (waited_ms > sum->waited_ms && !pacing_is_to_blame(&n->pacing, item->key)) {
        sum->waited_ms = waited_ms;
    }
}

static void count_waiting(struct notifications *n)
{
    const struct batch *batch;
    n->counted = (struct waiting){0};
    n->counted_ms = steady_clock_ms();
    TAILQ_FOREACH (batch, &n->batches, next) {
        for (size_t i = 0; i < batch->count; i++) {
            if (!batch->items[i].is_done) {
                count_item(n, &batch->items[i]);
            }
        }
    }
}

/* Whether the server counts as paused. Only a sent notification ends a failure, so it counts only
 * while notifications wait, or the portal would never take new ones. The exception is a server that
 * refuses every message for good: nothing waits for it, but it counts. */
static bool is_paused(const struct notifications *n, unsigned server)
{
    return pacing_drops_all(&n->pacing, server, n->counted_ms) ||
        (n->counted.at_server[server] > 0 &&
            (pacing_is_failing(&n->pacing, server) ||
                (server == COURIER_EMAIL && n->mailbox != MAILBOX_OPEN)));
}

static void name_service(struct notifications_trouble *trouble, const char *service)
{
    const size_t size = strlen(trouble->push_refusal);
    (void)snprintf(trouble->push_refusal + size, sizeof trouble->push_refusal - size, "%s%s",
        size > 0 && service[0] != '\0' ? ", " : "", service);
}

static void publish(struct notifications *n)
{
    struct notifications_trouble trouble = {.waited_ms = n->counted.waited_ms};
    uint32_t paused = 0, stuck = 0;
    for (unsigned i = COURIER_EMAIL; i < PACING_SERVERS; i++) {
        const uint32_t bit = 1U << (i < COURIER_PUSH ? i : COURIER_PUSH);
        uint64_t *paused_at_ms = &n->servers[i].paused_at_ms;
        if (!is_paused(n, i)) {
            *paused_at_ms = 0;
            continue;
        }
        *paused_at_ms = *paused_at_ms != 0 ? *paused_at_ms : n->counted_ms;
        paused |= bit;
        if (n->counted_ms - *paused_at_ms >= STUCK_MS) {
            stuck |= bit;
            name_service(&trouble, n->servers[i].service);
        }
    }
    uv_mutex_lock(&n->trouble_mutex);
    n->trouble = trouble;
    uv_mutex_unlock(&n->trouble_mutex);
    atomic_store(&n->waiting, (uint32_t)n->counted.all);
    atomic_store(&n->paused_channels, paused);
    atomic_store(&n->stuck_channels, stuck);
    atomic_store(&n->lacking_channels, n->counted.lacking_channels);
}

void notifications_report(const struct notifications *n, Zhurnal__V1__PortalSchool *report)
{
    if (n == NULL) {
        return;
    }
    for (int i = COURIER_EMAIL; i < COURIER_CHANNELS; i++) {
        report->channels |= courier_has(n->config, (enum courier_channel)i) ? 1U << i : 0;
    }
    /* If the journal lacks the school, that is reported separately, and nobody needs notifying. */
    const bool cannot_take = atomic_load(&n->cannot_take) && !atomic_load(&n->is_school_missing);
    report->waiting_notices = atomic_load(&n->waiting);
    report->paused_channels = cannot_take ? report->channels : atomic_load(&n->paused_channels);
    report->stuck_channels = cannot_take ? report->channels : atomic_load(&n->stuck_channels);
    report->lacking_channels = atomic_load(&n->lacking_channels) & ~report->channels;
}

void notifications_get_trouble(struct notifications *n, struct notifications_trouble *out)
{
    *out = (struct notifications_trouble){0};
    if (n != NULL) {
        uv_mutex_lock(&n->trouble_mutex);
        *out = n->trouble;
        uv_mutex_unlock(&n->trouble_mutex);
    }
}

void notifications_set_other_sender(struct notifications *n, bool exists)
{
    if (n != NULL) {
        atomic_store(&n->has_other_sender, exists);
    }
}

void notifications_set_registered(struct notifications *n, bool is_registered)
{
    if (n != NULL && atomic_exchange(&n->is_school_missing, !is_registered) && is_registered) {
        atomic_store(&n->cannot_take, false);
    }
}

/* ---- polling the journal ---- */

static void take(struct notifications *n, struct spool_batch spool)
{
    spool.deliverer = n->deliverer;
    uuid7((int64_t)time(NULL) * MS_IN_S, spool.entry_id);
    if (spool_create(&n->spool, &spool)) {
        begin_batch(n, &spool, false);
    } else {
        (void)fprintf(stderr, "zhurnal-portal: notifications wait: the spool cannot be written\n");
        wait_unable(n);
    }
}

/* Whether to let another portal send new notifications. A batch has all channels, so one failing
 * server is enough. Push services do not count: they would refuse the other portal too. */
static bool leaves_to_other(const struct notifications *n)
{
    for (unsigned i = COURIER_EMAIL; i < COURIER_PUSH; i++) {
        if (n->counted.at_server[i] > 0 && atomic_load(&n->has_other_sender) &&
            pacing_is_avoided(&n->pacing, i, steady_clock_ms())) {
            return true;
        }
    }
    return false;
}

static bool may_take(const struct notifications *n)
{
    return !leaves_to_other(n) && n->counted.in_line < OPEN_OF_ALL_MAX;
}

/* Takes on the notifications of changed school days once their wait is over, or at once if is_now
 * and there are any. A long queue does not delay them. False: the nodes have not answered. */
static bool take_days(struct notifications *n, bool is_now)
{
    const struct days_wait *wait = &n->days;
    if (!unsent_days_poll(&n->unsent, &n->days)) {
        return false;
    }
    const bool is_first = wait->seen_index != 0 && wait->progress_index == 0;
    if (is_first || (is_now && days_wait_has_difference(wait)) ||
        days_wait_is_over(wait, (int64_t)steady_clock_ms(), unsent_days_minute_ms(&n->unsent))) {
        take(n,
            (struct spool_batch){.from_index = wait->progress_index,
                .through_index = is_first ? wait->seen_index : wait->index,
                .is_of_days = true,
                .day = is_first ? unsent_school_day(&n->unsent) : wait->hashed_day});
        n->days = (struct days_wait){0};
    }
    return true;
}

/* Records how many families were not reached: periodically, but at once if the mailbox is full or
 * blocked, because that may last for hours. */
static void report_unreached(struct notifications *n)
{
    const int64_t period_ms = UNSENT_DAYS_REPORT_MINUTES * unsent_days_minute_ms(&n->unsent);
    const bool is_closed = n->mailbox == MAILBOX_FULL || n->mailbox == MAILBOX_BLOCKED;
    struct batch *batch;
    TAILQ_FOREACH (batch, &n->batches, next) {
        if ((int64_t)(steady_clock_ms() - batch->reported_ms) >= period_ms ||
            (is_closed && batch->reported_unreached == 0)) {
            (void)unsent_days_report(&n->unsent, batch, is_closed);
        }
    }
}

static bool must_poll_days(const struct notifications *n)
{
    return n->days_polled_ms == 0 ||
        (int64_t)(steady_clock_ms() - n->days_polled_ms) >=
        unsent_days_minute_ms(&n->unsent) / DAYS_POLLS_IN_MINUTE;
}

static void poll_days(struct notifications *n)
{
    report_unreached(n);
    if (!leaves_to_other(n)) {
        (void)take_days(n, false);
    }
    n->days_polled_ms = steady_clock_ms();
}

/* Resets the poll, so that the next answer begins after the newest NoticeProgress. */
static void reset_poll(struct notifications *n)
{
    n->seen_index = 0;
    n->backlog = (struct backlog){0};
}

/* Claims the listed notifications, or waits for more. False: there is nothing more for now. */
static bool take_found(struct notifications *n, const Zhurnal__V1__ListNoticesResponse *reply)
{
    const uint64_t progress = reply->progress_index;
    const uint64_t through = progress != 0 ? reply->through_index : reply->index;
    const bool is_more = reply->through_index < reply->index;
    const uint64_t now = steady_clock_ms();
    if (n->seen_index != 0 && progress != n->backlog.progress_index) {
        reset_poll(n); /* Another portal has claimed some notifications. */
        return true;
    }
    backlog_note(&n->backlog, reply, unsent_school_day(&n->unsent), now);
    if (progress == 0 || (n->backlog.found == 0 && through - progress >= QUIET_ENTRIES) ||
        backlog_is_whole(&n->backlog, is_more, now, n->config->retry_s * MS_IN_S)) {
        take(n,
            (struct spool_batch){
                .from_index = progress, .through_index = through, .day = unsent_today()});
        reset_poll(n);
        return true;
    }
    n->seen_index = through;
    return is_more;
}

/* Asks the journal for notifications and digests to send. False: nothing more for now. */
static bool poll_journal(struct notifications *n)
{
    struct arena arena;
    const void *message;
    arena_init(&arena, UNSENT_ARENA_LIMIT);
    bool is_more =
        may_take(n) && unsent_list(&n->unsent, n->seen_index, &arena, &message) == GRPC_OK;
    const Zhurnal__V1__ListNoticesResponse *reply = is_more ? message : NULL;
    /* Claim changed days before a digest names them, or nobody would be told if they are undone. */
    if (reply != NULL && reply->due_digest != NULL && !take_days(n, true)) {
        is_more = false;
    } else if (reply != NULL && reply->due_digest != NULL) {
        take(n,
            (struct spool_batch){.from_index = reply->due_digest->from_index,
                .through_index = reply->due_digest->through_index,
                .digest_hour = reply->due_digest->hour,
                .day = reply->due_digest_day});
    } else if (reply != NULL) {
        is_more = take_found(n, reply);
    }
    arena_reset(&arena);
    n->polled_ms = is_more ? n->polled_ms : steady_clock_ms();
    return is_more;
}

/* ---- handing over ---- */

static bool is_due(const struct notifications *n, const struct item *item, uint64_t now)
{
    return pacing_is_due(&n->pacing, item->key, now) &&
        attempts_have_room(n->attempts, item->key, pacing_has_failed(&n->pacing, item->key));
}

static bool are_quiet_hours(const struct notifications *n, enum courier_channel channel)
{
    return n->unsent.knows_time &&
        quiet_hours_include(
            courier_quiet_hours(n->config, channel), unsent_school_time_ms(&n->unsent));
}

/* Whether the notification changes the start of the coming morning (after noon: tomorrow's). It
 * then ignores quiet hours: when they end, a child may have left for a closed school. */
static bool changes_coming_morning(
    const struct notifications *n, const Zhurnal__V1__Notice *notification)
{
    const uint32_t day =
        civil_day_of_number((unsent_school_time_ms(&n->unsent) + MS_IN_DAY / 2) / MS_IN_DAY);
    bool changes = notification->changes_start && notification->day == day;
    for (size_t i = 0; i < notification->n_day_changes; i++) {
        changes = changes ||
            (notification->day_changes[i]->changes_start &&
                notification->day_changes[i]->after->day == day);
    }
    return changes;
}

static bool keeps_quiet_hours(const struct notifications *n, const struct item *item)
{
    return item->batch->spool.digest_hour != 0 || !changes_coming_morning(n, item->notification);
}

/* Returns the next item to send. Addresses that work come first. Of the others, the item that was
 * tried last comes last, because a server may fail at one message again and again. */
static struct item *find_due(struct notifications *n)
{
    const uint64_t now = steady_clock_ms();
    const bool is_quiet[COURIER_CHANNELS] = {[COURIER_SMS] = are_quiet_hours(n, COURIER_SMS),
        [COURIER_APP] = are_quiet_hours(n, COURIER_APP)};
    struct item *first = NULL;
    struct batch *batch;
    TAILQ_FOREACH (batch, &n->batches, next) {
        for (size_t i = 0; i < batch->count; i++) {
            struct item *item = &batch->items[i];
            if (item->is_done || item->is_under_way) {
                continue;
            }
            const bool waits = (is_quiet[item->key.channel] && keeps_quiet_hours(n, item)) ||
                !is_due(n, item, now);
            if (waits && !pacing_is_late(batch->taken_ms, now)) {
                continue;
            }
            if (item->tried_ms == 0 && !pacing_has_failed(&n->pacing, item->key)) {
                return item;
            }
            first = first == NULL || item->tried_ms < first->tried_ms ? item : first;
        }
    }
    return first;
}

/* If the mailbox is not open, holds back all e-mails for a short time and returns false. */
static bool is_mailbox_open(struct notifications *n)
{
    n->mailbox = mailbox_ask(n->config->mailbox, wall_clock_ms());
    if (n->mailbox != MAILBOX_OPEN) {
        pacing_hold(&n->pacing, COURIER_EMAIL, steady_clock_ms() + POLL_MS / 2);
    }
    return n->mailbox == MAILBOX_OPEN;
}

/* Finishes the items, which may free them. The items of one batch must be adjacent. */
static void finish(struct notifications *n, struct item *const *items, size_t count)
{
    const struct spool_line *lines[MESSAGE_NOTIFICATIONS_MAX];
    for (size_t i = 0; i < count;) {
        struct batch *batch = items[i]->batch;
        size_t size = 0;
        for (; i < count && items[i]->batch == batch; i++) {
            items[i]->is_done = true;
            batch->open--;
            lines[size++] = &items[i]->result;
        }
        if (!spool_add(&batch->spool, lines, size)) {
            (void)fprintf(stderr, "zhurnal-portal: the spool of notifications cannot be written\n");
        }
        end_if_finished(n, batch);
    }
}

/* The journal gets one outcome for the message, under its first notification. */
static void finish_message(struct notifications *n, const struct courier_answer *answer)
{
    struct spool_line *result = &n->message.items[0]->result;
    result->has_failed = answer->outcome != COURIER_SENT;
    result->code = answer->code;
    memcpy(result->provider_id, answer->provider_id, sizeof answer->provider_id);
    for (size_t i = 0; i < n->message.summary.count; i++) {
        n->message.items[i]->has_failed = result->has_failed;
    }
    finish(n, n->message.items, n->message.summary.count);
}

/* The answer may quote an address, so the log has only its code and our own words. A server that
 * accepts nothing may fail for thousands of addresses, and is logged only once. */
static void log_failure(const struct notifications *n, const struct courier_answer *answer,
    enum pacing_verdict verdict, bool was_failing, unsigned last_code)
{
    static const char *const fates[] = {[PACING_ENDED] = "is given up",
        [PACING_AGAIN] = "waits",
        [PACING_REST] = "is given up, and sending to its address is suspended"};
    const struct item *item = n->message.items[0];
    const char *name = courier_channel_name(item->key.channel);
    const bool has_service = answer->service[0] != '\0';
    const bool is_news = answer->outcome != COURIER_DOWN && answer->code != last_code &&
        !(was_failing && answer->outcome == COURIER_FAILED);
    char code[COURIER_CODE_SIZE];
    if (verdict != PACING_AGAIN || is_news) {
        (void)fprintf(stderr,
            "zhurnal-portal: school %" PRIu64 ": a notification by %s %s: %s%s%s%s\n",
            n->config->school, name, fates[verdict], answer->reason,
            courier_code_text(answer, code), has_service ? ": " : "", answer->service);
    }
    if (!was_failing && pacing_is_failing(&n->pacing, item->key.server)) {
        (void)fprintf(stderr,
            "zhurnal-portal: notifications by %s wait, the server accepts none%s: %s%s\n", name,
            courier_code_text(answer, code), has_service ? answer->service : answer->reason,
            has_service ? "" : ". `zhurnal-portal notice` says more");
    }
}

/* Ends the attempt to send n->message. */
static void note_answer(struct notifications *n, const struct courier_answer *answer)
{
    struct item *first = n->message.items[0];
    const bool was_failing = pacing_is_failing(&n->pacing, first->key.server);
    const unsigned last_code = first->result.code;
    enum pacing_verdict verdict = pacing_note(&n->pacing, first->key, answer, steady_clock_ms());
    for (size_t i = 0; i < n->message.summary.count; i++) {
        n->message.items[i]->is_under_way = false;
        n->message.items[i]->tried_ms = steady_clock_ms();
        n->message.items[i]->result.code = answer->code;
    }
    if (answer->outcome == COURIER_UNCLEAR && message_note_unclear(&n->message)) {
        verdict = PACING_ENDED;
    }
    if (answer->outcome != COURIER_SENT) {
        log_failure(n, answer, verdict, was_failing, last_code);
    } else if (first->has_checkpoint) {
        weekly_note_sent(n->weekly, first->notification->ref->person);
    }
    if (verdict == PACING_REST &&
        unsent_rest_address(&n->unsent, first->notification, answer->code)) {
        pacing_forget(&n->pacing, first->key);
    }
    if (verdict != PACING_AGAIN) {
        finish_message(n, answer);
        return;
    }
    memcpy(n->servers[first->key.server].service, answer->service, sizeof answer->service);
    /* A push has no text of its own. Keep its oldest notification, which shows how long the device
     * has waited, and its newest, which expires last. The others would only fill the memory. */
    if (first->key.channel == COURIER_PUSH && n->message.summary.count > 2) {
        finish(n, n->message.items + 1, n->message.summary.count - 2);
    }
}

/* Hours may pass between a fact and its notification. Returns false if the message must not be sent
 * now, or not as it is. Its items that are no longer wanted are finished. */
static bool is_wanted_still(struct notifications *n, struct message *message)
{
    enum grpc_code codes[MESSAGE_NOTIFICATIONS_MAX];
    size_t unwanted = 0;
    for (size_t i = 0; i < message->summary.count; i++) {
        const Zhurnal__V1__Notice *notification = message->notifications[i];
        size_t first = 0; /* The first notification about this pupil. Ask only once per pupil. */
        while (message->notifications[first]->ref->pupil != notification->ref->pupil) {
            first++;
        }
        codes[i] = first < i && notification->ref->pupil != 0
            ? codes[first]
            : unsent_check(&n->unsent, message->items[i]);
        if (codes[i] == GRPC_NOT_FOUND || unsent_is_past(&n->unsent, notification)) {
            message->items[unwanted++] = message->items[i];
        } else if (codes[i] != GRPC_OK) {
            (void)nodes_blocking_wait(&n->unsent.caller, POLL_MS);
            return false;
        }
    }
    if (unwanted == 0 && unsent_days_renew(&n->unsent, message) != GRPC_OK) {
        (void)nodes_blocking_wait(&n->unsent.caller, POLL_MS);
        return false;
    }
    if (unwanted == 0 && !summary_has_news(&message->summary)) {
        unwanted = message->summary.count;
    }
    finish(n, message->items, unwanted);
    return unwanted == 0 && !unsent_is_outdated(&n->unsent);
}

/* An e-mail also links to the portal, and says who sends it and how to end the subscription. */
static bool begin_email(struct notifications *n, struct item *first, struct courier_message message)
{
    const Zhurnal__V1__NoticeRef *ref = first->notification->ref;
    char link[sizeof n->config->address + sizeof UNSUBSCRIBE_PATH + UNSUBSCRIBE_SECRET_SIZE] = "";
    char secret[UNSUBSCRIBE_SECRET_SIZE];
    char footer[NOTIFICATION_TEXT_SIZE];
    char checkpoint[WEEKLY_TEXT_SIZE];
    char text[SUMMARY_TEXT_SIZE + NOTIFICATION_TEXT_SIZE + WEEKLY_TEXT_SIZE];
    if (n->config->address[0] != '\0') {
        const struct keys_owner owner = {.school = n->config->school, .person = ref->person};
        unsubscribe_link_secret(n->unsent.keys, &owner, message.address, secret);
        snprintf(link, sizeof link, "%s%s%s", n->config->address, &UNSUBSCRIBE_PATH[1], secret);
    }
    first->has_checkpoint = weekly_text(n->weekly, &n->unsent, ref, checkpoint);
    snprintf(text, sizeof text, "%s%s%s", message.text,
        notification_footer(n->config->address, first->notification->is_for_staff,
            n->unsent.school_name, link, footer),
        checkpoint);
    message.text = text;
    message.unsubscribe = link;
    message.sender_name = n->unsent.school_name;
    message.use = MAILBOX_NOTIFICATION;
    return attempts_begin(n->attempts, first->key, &message);
}

/* Writes the text of n->message and starts to send it. False: out of memory. */
static bool begin_message(struct notifications *n)
{
    char subject[NOTIFICATION_TEXT_SIZE];
    char text[SUMMARY_TEXT_SIZE];
    const struct summary *summary = &n->message.summary;
    struct item *first = n->message.items[0];
    struct courier_message message = {.channel = first->key.channel,
        .address = first->notification->address,
        .subject = summary_subject(summary, subject)};
    message.text = message.channel == COURIER_PUSH ? summary_push(summary, text)
        : message.channel == COURIER_SMS ? summary_sms(summary, n->unsent.school_name, text)
                                         : summary_text(summary, text);
    message_id(&n->message, message.id);
    for (size_t i = 0; i < summary->count; i++) {
        n->message.items[i]->is_under_way = true;
    }
    return message.channel == COURIER_EMAIL ? begin_email(n, first, message)
                                            : attempts_begin(n->attempts, first->key, &message);
}

/* Begins to send the item that is due, with all that goes in one message with it. */
static void hand_over(struct notifications *n, struct item *item)
{
    static const struct courier_answer no_server = {
        .outcome = COURIER_FAILED, .reason = "the portal's settings name no server for them"};
    static const struct courier_answer no_memory = {
        .outcome = COURIER_DOWN, .reason = "out of memory"};
    /* A batch past its time limit is gathered alone, so newer ones are not given up with it. */
    const bool is_late = pacing_is_late(item->batch->taken_ms, steady_clock_ms());
    if (!is_late && item->key.server == COURIER_EMAIL && !is_mailbox_open(n)) {
        return;
    }
    message_gather(&n->message, is_late ? NULL : &n->batches, item, wall_clock_ms());
    n->message.summary.today = unsent_school_day(&n->unsent);
    if (!is_wanted_still(n, &n->message)) {
        return;
    }
    if (is_late || pacing_rests(&n->pacing, item->key, steady_clock_ms())) {
        finish_message(
            n, &(struct courier_answer){.outcome = COURIER_REFUSED, .code = item->result.code});
    } else if (item->key.server == PACING_NO_SERVER) {
        note_answer(n, &no_server);
    } else if (!begin_message(n)) {
        note_answer(n, &no_memory);
    }
}

static void wait_for_answer(struct notifications *n, unsigned ms)
{
    struct pacing_key key;
    struct courier_answer answer;
    if (attempts_wait(n->attempts, ms, &key, &answer)) {
        message_find(&n->message, &n->batches, key);
        note_answer(n, &answer);
    }
}

/* ---- the thread ---- */

/* After a restore, the log indexes in memory are invalid, and a waiting notification may be about a
 * lost fact. So start over from the batches on disk, and keep those that the journal still has. */
static void begin_anew(struct notifications *n)
{
    while (attempts_are_under_way(n->attempts, true)) {
        wait_for_answer(n, POLL_MS);
    }
    drop_all(n);
    unsent_renew(&n->unsent);
    reset_poll(n);
    n->days = (struct days_wait){0};
    spool_each(&n->spool, resume, n);
}

/* Whether sending awaits confirmation: a restored cluster may be a test, and must not write to real
 * families. It uses this thread's own epoch, as its connections may see a restore first. */
static bool is_held_back(const struct notifications *n)
{
    return n->config->needs_confirmation && n->unsent.epoch != n->config->confirmed_epoch;
}

/* Attempts at failing addresses may be slow. Poll between them, so new notifications get out. */
static bool must_poll_first(const struct notifications *n, const struct item *item)
{
    return pacing_has_failed(&n->pacing, item->key) && steady_clock_ms() - n->polled_ms >= POLL_MS;
}

static void idle(struct notifications *n)
{
    if (attempts_are_under_way(n->attempts, true)) {
        wait_for_answer(n, POLL_MS);
    } else {
        (void)nodes_blocking_wait(&n->unsent.caller, POLL_MS);
    }
}

static void run(void *arg)
{
    struct notifications *n = arg;
    spool_each(&n->spool, resume, n);
    while (!is_stopped(n)) {
        do {
            wait_for_answer(n, attempts_patience_ms(n->attempts));
        } while (attempts_patience_ms(n->attempts) > 0);
        if (steady_clock_ms() - n->counted_ms >= COUNT_MS) {
            count_waiting(n);
        }
        struct item *item = find_due(n);
        publish(n);
        if (unsent_is_outdated(&n->unsent)) {
            begin_anew(n);
        } else if (!is_held_back(n) && must_poll_days(n)) {
            poll_days(n);
        } else if (item != NULL && !is_held_back(n) && must_poll_first(n, item)) {
            (void)poll_journal(n);
        } else if (item != NULL && !is_held_back(n)) {
            hand_over(n, item);
        } else if (is_held_back(n) || !poll_journal(n)) {
            idle(n);
        }
    }
    while (attempts_are_under_way(n->attempts, false)) { /* Not for pushes: a repeat is harmless. */
        wait_for_answer(n, POLL_MS);
    }
    drop_all(n);
    arena_reset(&n->message.renewed);
}

/* Notifications of a channel that is off are claimed too, or the nodes would find them overdue. */
static bool is_wanted(const struct portal_config *config)
{
    return config->smtp[0] != '\0' || config->sms[0] != '\0' || config->app[0] != '\0' ||
        config->push[0] != '\0';
}

int notifications_start(struct notifications **out, const struct portal_config *config,
    const struct keys *keys, struct error *err)
{
    *out = NULL;
    if (!is_wanted(config) || (config->needs_confirmation && config->confirmed_epoch == 0)) {
        return STATUS_OK;
    }
    struct notifications *n = calloc(1, sizeof *n);
    if (n == NULL || uv_mutex_init(&n->trouble_mutex) != 0) {
        free(n);
        return error_no_memory(err);
    }
    n->config = config;
    n->unsent.config = config;
    n->unsent.keys = keys;
    n->pacing.retry_ms = config->retry_s * MS_IN_S;
    n->deliverer = random_id() % ID_MAX + 1;
    TAILQ_INIT(&n->batches);
    int status = spool_open(&n->spool, config->spool, err);
    if (status != STATUS_OK) {
        uv_mutex_destroy(&n->trouble_mutex);
        free(n);
        return status;
    }
    n->weekly = weekly_open(config);
    status = nodes_blocking_open(&n->unsent.caller, config, err);
    n->attempts = attempts_open(config, keys->push_key, &n->unsent.caller.is_stopped);
    if (status == STATUS_OK && (n->attempts == NULL || uv_thread_create(&n->thread, run, n) != 0)) {
        status = error_set(err, STATUS_NO_MEMORY, "out of memory for the thread of notifications");
    }
    if (status == STATUS_OK) {
        *out = n;
    } else {
        n->thread = 0;
        notifications_stop(n);
    }
    return status;
}

void notifications_stop(struct notifications *n)
{
    if (n == NULL) {
        return;
    }
    nodes_blocking_stop(&n->unsent.caller);
    if (n->thread != 0) {
        (void)uv_thread_join(&n->thread);
    }
    attempts_close(n->attempts);
    uv_mutex_destroy(&n->trouble_mutex);
    pacing_deinit(&n->pacing);
    nodes_blocking_close(&n->unsent.caller);
    spool_close(&n->spool);
    if (n->weekly >= 0) {
        (void)close(n->weekly);
    }
    free(n);
}
