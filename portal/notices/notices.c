#include "portal/notices/notices.h"

#include "base/steady_clock.h"
#include "base/time_units.h"
#include "base/wall_clock.h"
#include "portal/notices/backlog.h"
#include "portal/notices/courier_push.h"
#include "portal/notices/message.h"
#include "portal/notices/pacing.h"
#include "portal/notices/unsent.h"
#include "portal/notices/unsubscribe_link.h"
#include "portal/notices/weekly.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

/* ---- pushes ---- */

/* The notices that go out by Web Push. A push only says that there is news, so one notice stands
 * for all that wait for a device. Each device has its own pause after a failure, and a service that
 * is blocked holds up no other. */

struct pushes {
    struct courier_push *courier;
    struct unsent *unsent;      /* Borrowed, */
    struct batch_list *batches; /* as these are. */
    uint64_t logged_ms;         /* When the log last got a failure. 0: never. */
    unsigned unanswered;        /* Pushes in a row, to any services. */
};

enum { LOG_PAUSE_MS = 10 * 60000 }; /* A service that is blocked fails for thousands of devices. */

static const char TEXT[] = "В дневнике есть новое";

/* Whether no service seems to be within reach. */
static bool pushes_are_failing(const struct pushes *pushes)
{
    return pushes->unanswered >= PACING_REFUSALS_MAX;
}

static bool pushes_is_due(const struct pushes *pushes, const struct item *item, uint64_t now_ms)
{
    return item->push.number == 0 && item->push.due_ms <= now_ms &&
        courier_push_has_room(pushes->courier, item->notice->address);
}

static void postpone(const struct pushes *pushes, struct item *item, uint64_t asked_ms)
{
    const uint64_t pause_ms =
        pacing_pause_ms(pushes->unsent->config->retry_s * MS_IN_S, item->push.failures++);
    item->push.due_ms = steady_clock_ms() + (asked_ms > pause_ms ? asked_ms : pause_ms);
}

/* The message has all that waits for one device. Begins its push, unless the device has a pause.
 * Returns how many of the message's first items are to be finished now. */
static size_t pushes_begin(struct pushes *pushes, struct message *message)
{
    struct push_address address;
    const size_t others = message->summary.count - 1;
    struct item *newest = message->items[others];
    for (size_t i = 0; i < others; i++) {
        const struct item *item = message->items[i];
        if (item->push.due_ms > newest->push.due_ms) {
            newest->push = item->push;
            newest->taken_ms = item->taken_ms;
        }
    }
    /* The configuration may have changed since the person has subscribed. */
    if (!push_address_read(&address, newest->notice->address, pushes->unsent->config->push_hosts)) {
        newest->result.has_failed = true;
        return others + 1;
    }
    if (pushes_is_due(pushes, newest, steady_clock_ms())) {
        newest->push.number = courier_push_begin(pushes->courier, &address, TEXT);
        if (newest->push.number == 0) {
            postpone(pushes, newest, 0);
        }
    }
    return others;
}

/* NULL: it was given up meanwhile, or the cluster was restored. */
static struct item *find_item(const struct pushes *pushes, uint64_t number)
{
    struct batch *batch;
    TAILQ_FOREACH (batch, pushes->batches, next) {
        for (size_t i = 0; i < batch->count; i++) {
            if (batch->items[i].push.number == number && !batch->items[i].is_done) {
                return &batch->items[i];
            }
        }
    }
    return NULL;
}

/* The origin is one of push_hosts. The rest of an endpoint names a device, and is never logged. */
static void log_failure(struct pushes *pushes, const struct courier_pushed *pushed)
{
    const uint64_t now_ms = steady_clock_ms();
    if (pushes->logged_ms == 0 || now_ms - pushes->logged_ms >= LOG_PAUSE_MS) {
        pushes->logged_ms = now_ms;
        (void)fprintf(stderr,
            "zhurnal-portal: school %" PRIu64 ": a push to %s %s: %s (answer %u)\n",
            pushes->unsent->config->school, pushed->origin,
            pushed->outcome == COURIER_LATER ? "waits" : "is given up", pushed->failure,
            pushed->code);
    }
}

/* Lets the pushes move until one ends, or for this time. Returns an item that is to be finished,
 * with its result filled in. NULL: there is none. */
static struct item *pushes_wait(struct pushes *pushes, unsigned ms)
{
    struct courier_pushed pushed;
    struct item *item =
        courier_push_wait(pushes->courier, ms, &pushed) ? find_item(pushes, pushed.number) : NULL;
    if (item == NULL) {
        return NULL;
    }
    pushes->unanswered = pushed.code == 0 ? pushes->unanswered + 1 : 0;
    item->push.number = 0;
    item->result.code = pushed.code;
    if (pushed.is_gone) {
        unsent_end_push(pushes->unsent, item->notice);
    } else if (pushed.outcome != COURIER_SENT) {
        log_failure(pushes, &pushed);
    }
    if (pushed.outcome == COURIER_LATER) {
        postpone(pushes, item, pushed.wait_ms);
        return NULL;
    }
    item->result.has_failed = pushed.outcome != COURIER_SENT;
    return item;
}

/* ---- what the thread holds ---- */

static const uint64_t ID_MAX = (UINT64_C(1) << 53) - 1; /* JavaScript holds it exactly. */

enum {
    POLL_MS = 1000,   /* Between two looks at the journal. */
    STUCK_MS = 30000, /* `zhurnalctl check` does not warn of a shorter pause: a server restarts. */
    /* So many are taken over and wait. The others stay in the journal. */
    OPEN_OF_ALL_MAX = 10000,
    QUIET_ENTRIES = 20000, /* Progress is recorded after so many entries without a notice. */
};

struct notices {
    uv_thread_t thread;
    struct unsent unsent;
    const struct portal_config *config;
    struct courier *courier;
    struct spool spool;
    int weekly; /* Of weekly_open(). */
    struct batch_list batches;
    struct message message; /* The one that is being handed over. */
    uint64_t deliverer;
    uint64_t seen_index;    /* The journal is read up to here. */
    struct backlog backlog; /* What was found there, and is not taken over yet. */
    uint64_t looked_ms;     /* When the journal last had nothing more. */
    struct pacing pacing;
    struct pushes pushes;
    bool is_mailbox_closed; /* It is blocked, or has no room for notices. */
    struct {
        size_t open;                   /* Notices that wait, in all batches. */
        _Atomic uint64_t paused_at_ms; /* Since when notices wait for that server. 0: none do. */
    } channels[COURIER_CHANNELS];
    /* The atomic members are shared with the loop's thread. */
    _Atomic uint32_t waiting;
    atomic_bool cannot_take, has_other_sender;
};

static bool is_stopped(const struct notices *n)
{
    return atomic_load(&n->unsent.caller.is_stopped);
}

static void drop(struct notices *n, struct batch *batch)
{
    TAILQ_REMOVE(&n->batches, batch, next);
    arena_reset(&batch->arena);
    free(batch);
}

static void drop_all(struct notices *n)
{
    struct batch *next;
    for (struct batch *batch = TAILQ_FIRST(&n->batches); batch != NULL; batch = next) {
        next = TAILQ_NEXT(batch, next);
        drop(n, batch);
    }
    for (int i = 0; i < COURIER_CHANNELS; i++) {
        n->channels[i].open = 0;
    }
}

static void end_if_finished(struct notices *n, struct batch *batch)
{
    if (batch->open == 0 && unsent_report(&n->unsent, batch)) {
        spool_remove(&batch->spool);
        drop(n, batch);
    }
}

/* Meanwhile no other portal may count on this one. */
static void wait_unable(struct notices *n)
{
    atomic_store(&n->cannot_take, true);
    (void)nodes_blocking_wait(&n->unsent.caller, PACING_PAUSE_MAX_MS);
    atomic_store(&n->cannot_take, false);
}

/* The journal has refused a NoticeProgress. Each refusal stands in its log, so do not hurry. */
static void wait_after_refusal(struct notices *n, enum grpc_code code)
{
    if (code == GRPC_ABORTED) {
        (void)nodes_blocking_wait(&n->unsent.caller, POLL_MS);
        return;
    }
    (void)fprintf(stderr, "zhurnal-portal: notices wait, the journal has refused them: %s\n",
        n->unsent.caller.sentence);
    wait_unable(n);
}

/* Takes the batch over, also where that was begun before a restart, and reads what is to be sent.
 */
static void begin_batch(struct notices *n, const struct spool_batch *spool, bool is_again)
{
    enum grpc_code code = unsent_take_over(&n->unsent, spool, is_again);
    if (code == GRPC_CANCELLED) {
        return;
    }
    if (code != GRPC_OK) {
        spool_remove(spool);
        if (!is_again) { /* Otherwise a restore may have lost the batch's entries. */
            wait_after_refusal(n, code);
        }
        return;
    }
    struct batch *batch = calloc(1, sizeof *batch);
    if (batch == NULL) {
        return; /* The next start finds it. */
    }
    batch->spool = *spool;
    arena_init(&batch->arena, UNSENT_BATCH_LIMIT);
    TAILQ_INSERT_TAIL(&n->batches, batch, next);
    if (unsent_read(&n->unsent, batch)) {
        for (size_t i = 0; i < batch->count; i++) {
            struct item *item = &batch->items[i];
            item->taken_ms = steady_clock_ms();
            item->key = pacing_key_of(
                (enum courier_channel)item->notice->ref->channel, item->notice->address);
            n->channels[item->notice->ref->channel].open += !item->is_done;
        }
        end_if_finished(n, batch);
    }
}

/* Of spool_each(). */
static void resume(void *arg, const struct spool_batch *spool)
{
    begin_batch(arg, spool, true);
}

/* ---- what the nodes hear ---- */

/* Only a notice that is sent ends a pause. So a pause without notices does not count: the portal
 * would never take one again. */
static bool is_paused(const struct notices *n, int channel)
{
    return n->channels[channel].open > 0 &&
        (pacing_is_failing(&n->pacing, (enum courier_channel)channel) ||
            (channel == COURIER_EMAIL && n->is_mailbox_closed) ||
            (channel == COURIER_PUSH && pushes_are_failing(&n->pushes)));
}

static void publish(struct notices *n)
{
    size_t waiting = 0;
    for (int i = 0; i < COURIER_CHANNELS; i++) {
        waiting += n->channels[i].open;
        if (!is_paused(n, i)) {
            atomic_store(&n->channels[i].paused_at_ms, 0);
        } else if (atomic_load(&n->channels[i].paused_at_ms) == 0) {
            atomic_store(&n->channels[i].paused_at_ms, steady_clock_ms());
        }
    }
    atomic_store(&n->waiting, (uint32_t)waiting);
}

void notices_report(const struct notices *n, Zhurnal__V1__PortalSchool *report)
{
    if (n == NULL) {
        return;
    }
    const bool cannot_take = atomic_load(&n->cannot_take);
    report->waiting_notices = atomic_load(&n->waiting);
    for (int i = COURIER_EMAIL; i < COURIER_CHANNELS; i++) {
        const uint64_t paused_at_ms = atomic_load(&n->channels[i].paused_at_ms);
        const uint32_t bit = courier_has(n->config, (enum courier_channel)i) ? 1U << i : 0;
        report->channels |= bit;
        if (cannot_take || paused_at_ms != 0) {
            report->paused_channels |= bit;
            report->stuck_channels |=
                cannot_take || steady_clock_ms() - paused_at_ms >= STUCK_MS ? bit : 0;
        }
    }
}

void notices_set_other_sender(struct notices *n, bool exists)
{
    if (n != NULL) {
        atomic_store(&n->has_other_sender, exists);
    }
}

/* ---- looking for more ---- */

static void take(struct notices *n, struct spool_batch spool)
{
    spool.deliverer = n->deliverer;
    uuid7((int64_t)time(NULL) * MS_IN_S, spool.entry_id);
    if (spool_create(&n->spool, &spool)) {
        begin_batch(n, &spool, false);
    } else {
        (void)fprintf(stderr, "zhurnal-portal: notices wait: the spool cannot be written\n");
        wait_unable(n);
    }
}

/* A batch has notices of all channels, so one pause is enough to leave it to another portal. */
static bool may_take(const struct notices *n)
{
    size_t all = 0;
    for (int i = 0; i < COURIER_CHANNELS; i++) {
        if (n->channels[i].open > 0 && atomic_load(&n->has_other_sender) &&
            pacing_is_avoided(&n->pacing, (enum courier_channel)i, steady_clock_ms())) {
            return false;
        }
        all += n->channels[i].open;
    }
    return all < OPEN_OF_ALL_MAX;
}

/* The next answer begins after the newest NoticeProgress. */
static void look_anew(struct notices *n)
{
    n->seen_index = 0;
    n->backlog = (struct backlog){0};
}

/* False: there is nothing more for now. */
static bool take_found(struct notices *n, const Zhurnal__V1__ListNoticesResponse *reply)
{
    const uint64_t progress = reply->progress_index;
    const uint64_t through = progress != 0 ? reply->through_index : reply->index;
    const bool is_more = reply->through_index < reply->index;
    const uint64_t now = steady_clock_ms();
    if (n->seen_index != 0 && progress != n->backlog.progress_index) {
        look_anew(n); /* Another portal has taken some over. */
        return true;
    }
    backlog_note(&n->backlog, reply, unsent_school_day(&n->unsent), now);
    if (progress == 0 || (n->backlog.found == 0 && through - progress >= QUIET_ENTRIES) ||
        backlog_is_whole(&n->backlog, is_more, now, n->config->retry_s * MS_IN_S)) {
        take(n,
            (struct spool_batch){
                .from_index = progress, .through_index = through, .day = unsent_today()});
        look_anew(n);
        return true;
    }
    n->seen_index = through;
    return is_more;
}

/* False: there is nothing more for now. */
static bool look_for_more(struct notices *n)
{
    struct arena arena;
    const void *message;
    arena_init(&arena, UNSENT_ARENA_LIMIT);
    bool is_more =
        may_take(n) && unsent_list(&n->unsent, n->seen_index, &arena, &message) == GRPC_OK;
    const Zhurnal__V1__ListNoticesResponse *reply = is_more ? message : NULL;
    if (reply != NULL && reply->due_digest != NULL) {
        take(n,
            (struct spool_batch){.from_index = reply->due_digest->from_index,
                .through_index = reply->due_digest->through_index,
                .digest_hour = reply->due_digest->hour,
                .day = reply->due_digest_day});
    } else if (reply != NULL) {
        is_more = take_found(n, reply);
    }
    arena_reset(&arena);
    n->looked_ms = is_more ? n->looked_ms : steady_clock_ms();
    return is_more;
}

/* ---- handing over ---- */

/* It has waited for too long, and is given up. */
static bool is_late(const struct item *item, uint64_t now)
{
    return now - item->taken_ms >= PACING_GIVE_UP_MS;
}

static bool is_due(const struct notices *n, const struct item *item, uint64_t now)
{
    return item->key.channel == COURIER_PUSH ? pushes_is_due(&n->pushes, item, now)
                                             : pacing_is_due(&n->pacing, item->key, now);
}

static bool are_quiet_hours(const struct notices *n)
{
    return n->unsent.knows_time &&
        sms_setting_is_quiet(&n->config->of_sms, wall_clock_ms() + n->unsent.school_ahead_ms);
}

/* When the quiet hours end, a child may have left for a first lesson that is cancelled. */
static bool keeps_quiet_hours(const struct item *item)
{
    return item->key.channel == COURIER_SMS &&
        (!item->notice->changes_start || item->batch->spool.digest_hour != 0);
}

/* Addresses that work come first. Of the others, what was tried last comes last: a server may fail
 * at one message again and again. */
static struct item *find_due(struct notices *n)
{
    const uint64_t now = steady_clock_ms();
    const bool is_quiet = are_quiet_hours(n);
    struct item *first = NULL;
    struct batch *batch;
    TAILQ_FOREACH (batch, &n->batches, next) {
        for (size_t i = 0; i < batch->count; i++) {
            struct item *item = &batch->items[i];
            if (item->is_done) {
                continue;
            }
            const bool waits = (is_quiet && keeps_quiet_hours(item)) || !is_due(n, item, now);
            if (waits && !is_late(item, now)) {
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

/* False: it holds all e-mails back, and is asked again soon. */
static bool is_mailbox_open(struct notices *n)
{
    n->is_mailbox_closed = mailbox_ask(n->config->mailbox, wall_clock_ms()) != MAILBOX_OPEN;
    if (n->is_mailbox_closed) {
        pacing_hold(&n->pacing, COURIER_EMAIL, steady_clock_ms() + POLL_MS / 2);
    }
    return !n->is_mailbox_closed;
}

/* Those of one batch stand together. The items may be freed. */
static void finish(struct notices *n, struct item *const *items, size_t count)
{
    const struct spool_line *lines[MESSAGE_NOTICES_MAX];
    for (size_t i = 0; i < count;) {
        struct batch *batch = items[i]->batch;
        size_t size = 0;
        for (; i < count && items[i]->batch == batch; i++) {
            items[i]->is_done = true;
            batch->open--;
            n->channels[items[i]->notice->ref->channel].open--;
            lines[size++] = &items[i]->result;
        }
        if (!spool_add(&batch->spool, lines, size)) {
            (void)fprintf(stderr, "zhurnal-portal: the spool of notices cannot be written\n");
        }
        end_if_finished(n, batch);
    }
}

/* The answer may quote an address, so the log has only its number and our own words. */
static enum pacing_verdict note_answer(
    struct notices *n, const struct item *item, const struct courier_answer *answer)
{
    static const char *const fates[] = {[PACING_ENDED] = "is given up",
        [PACING_AGAIN] = "waits",
        [PACING_REST] = "is given up, and its address rests"};
    const char *name = courier_channel_name(item->key.channel);
    const bool was_failing = pacing_is_failing(&n->pacing, item->key.channel);
    const enum pacing_verdict verdict =
        pacing_note(&n->pacing, item->key, answer, steady_clock_ms());
    const bool is_refused = answer->outcome != COURIER_SENT && answer->code != 0 &&
        (answer->outcome != COURIER_DOWN || answer->is_held);
    if (is_refused && (verdict != PACING_AGAIN || answer->code != item->result.code)) {
        (void)fprintf(stderr,
            "zhurnal-portal: school %" PRIu64 ": a notice by %s %s: %s (answer %u)\n",
            n->config->school, name, fates[verdict], answer->reason, answer->code);
    }
    if (!was_failing && pacing_is_failing(&n->pacing, item->key.channel)) {
        (void)fprintf(stderr,
            "zhurnal-portal: notices by %s wait, the server takes none (answer %u): %s. "
            "`zhurnal-portal notice` says more\n",
            name, answer->code, answer->reason);
    }
    if (verdict == PACING_REST && unsent_rest_address(&n->unsent, item->notice, answer->code)) {
        pacing_forget(&n->pacing, item->key);
    }
    return verdict;
}

/* Between a fact and its notice hours may pass. False: the message is not to be sent now, or not as
 * it is. Its items that are not wanted any more are finished. */
static bool is_wanted_still(struct notices *n, struct message *message)
{
    const uint32_t today = unsent_school_day(&n->unsent);
    enum grpc_code codes[MESSAGE_NOTICES_MAX];
    size_t unwanted = 0;
    for (size_t i = 0; i < message->summary.count; i++) {
        const Zhurnal__V1__Notice *notice = message->notices[i];
        size_t first = 0; /* About this pupil. The journal is asked once for each. */
        while (message->notices[first]->ref->pupil != notice->ref->pupil) {
            first++;
        }
        codes[i] = first < i ? codes[first] : unsent_check(&n->unsent, notice);
        if (codes[i] == GRPC_NOT_FOUND || (notice->last_day != 0 && notice->last_day < today)) {
            message->items[unwanted++] = message->items[i];
        } else if (codes[i] != GRPC_OK) {
            (void)nodes_blocking_wait(&n->unsent.caller, POLL_MS);
            return false;
        }
    }
    finish(n, message->items, unwanted);
    return unwanted == 0 && !unsent_is_outdated(&n->unsent);
}

/* An SMS stays short. An e-mail also says who sends it, and how to end the subscription. */
static void send_message(struct notices *n, const Zhurnal__V1__NoticeRef *ref,
    struct courier_message message, struct courier_answer *answer)
{
    char link[sizeof n->config->address + sizeof UNSUBSCRIBE_PATH + UNSUBSCRIBE_SECRET_SIZE] = "";
    char secret[UNSUBSCRIBE_SECRET_SIZE];
    char footer[NOTICE_TEXT_SIZE];
    char checkpoint[WEEKLY_TEXT_SIZE];
    char text[SUMMARY_TEXT_SIZE + NOTICE_TEXT_SIZE + WEEKLY_TEXT_SIZE];
    bool has_checkpoint = false;
    if (message.channel == COURIER_EMAIL) {
        if (n->config->address[0] != '\0') {
            const struct keys_owner owner = {.school = n->config->school, .person = ref->person};
            unsubscribe_link_secret(n->unsent.keys, &owner, message.address, secret);
            snprintf(link, sizeof link, "%s%s%s", n->config->address, &UNSUBSCRIBE_PATH[1], secret);
        }
        has_checkpoint = weekly_text(n->weekly, &n->unsent, ref, checkpoint);
        snprintf(text, sizeof text, "%s%s%s", message.text,
            notice_footer(n->unsent.school_name, link, footer), checkpoint);
        message.text = text;
        message.unsubscribe = link;
        message.sender_name = n->unsent.school_name;
        message.use = MAILBOX_NOTICE;
    }
    courier_send(n->courier, &message, answer);
    if (has_checkpoint && answer->outcome == COURIER_SENT) {
        weekly_note_sent(n->weekly, ref->person);
    }
}

/* Sends the item that is due, with all that goes in one message with it. */
static void hand_over(struct notices *n, struct item *item)
{
    char subject[NOTICE_TEXT_SIZE];
    char text[SUMMARY_TEXT_SIZE];
    struct courier_answer answer = {.outcome = COURIER_REFUSED, .code = item->result.code};
    enum pacing_verdict verdict = PACING_ENDED;
    const struct summary *summary = &n->message.summary;
    const bool is_given_up = is_late(item, steady_clock_ms()); /* Younger notices still wait. */
    if (!is_given_up && item->key.channel == COURIER_EMAIL && !is_mailbox_open(n)) {
        return;
    }
    message_gather(&n->message, is_given_up ? NULL : &n->batches, item, wall_clock_ms());
    if (!is_wanted_still(n, &n->message)) {
        return;
    }
    const enum courier_channel channel = (enum courier_channel)item->notice->ref->channel;
    if (channel == COURIER_PUSH && !is_given_up) {
        finish(n, n->message.items, pushes_begin(&n->pushes, &n->message));
        return;
    }
    struct courier_message message = {.channel = channel,
        .address = item->notice->address,
        .subject = summary_subject(summary, subject),
        .text = channel == COURIER_SMS ? summary_sms(summary, n->unsent.school_name, text)
                                       : summary_text(summary, text)};
    message_id(&n->message, message.id);
    /* One that waited for a server that the school has given up would hold up the others. */
    if (courier_has(n->config, message.channel) && !is_given_up &&
        !pacing_rests(&n->pacing, item->key, steady_clock_ms())) {
        send_message(n, item->notice->ref, message, &answer);
        verdict = note_answer(n, item, &answer);
    }
    if (verdict == PACING_AGAIN) {
        for (size_t i = 0; i < summary->count; i++) {
            n->message.items[i]->tried_ms = steady_clock_ms();
            n->message.items[i]->result.code = answer.code;
        }
        return;
    }
    /* The journal gets one outcome for the message, under its first notice. */
    struct spool_line *result = &n->message.items[0]->result;
    result->has_failed = answer.outcome != COURIER_SENT;
    result->code = answer.code;
    memcpy(result->provider_id, answer.provider_id, sizeof answer.provider_id);
    finish(n, n->message.items, summary->count);
}

/* ---- the thread ---- */

/* After a restore no index in memory counts, and a notice that waits may be of a fact that is gone.
 * So all goes on as after a start: the journal says which batches of the spool it still has. */
static void begin_anew(struct notices *n)
{
    drop_all(n);
    unsent_renew(&n->unsent);
    look_anew(n);
    spool_each(&n->spool, resume, n);
}

/* A restored cluster may be a rehearsal, which must not write to real families. The epoch is that
 * of this thread's own connections, because they may reach a restored node first. */
static bool is_held_back(const struct notices *n)
{
    return n->config->needs_confirmation && n->unsent.epoch != n->config->confirmed_epoch;
}

/* An attempt at an address that fails may take a minute. New notices do not wait for many such. */
static bool must_look_first(const struct notices *n, const struct item *item)
{
    return pacing_has_failed(&n->pacing, item->key) && steady_clock_ms() - n->looked_ms >= POLL_MS;
}

/* Waits for at most this time, or until a push that is under way has ended. */
static void wait_for_pushes(struct notices *n, unsigned ms)
{
    if (courier_push_is_busy(n->pushes.courier)) {
        struct item *item = pushes_wait(&n->pushes, ms);
        finish(n, &item, item != NULL ? 1 : 0);
    } else if (ms > 0) {
        (void)nodes_blocking_wait(&n->unsent.caller, ms);
    }
}

static void run(void *arg)
{
    struct notices *n = arg;
    spool_each(&n->spool, resume, n);
    while (!is_stopped(n)) {
        wait_for_pushes(n, 0);
        struct item *item = find_due(n);
        publish(n);
        if (unsent_is_outdated(&n->unsent)) {
            begin_anew(n);
        } else if (item != NULL && !is_held_back(n) && must_look_first(n, item)) {
            (void)look_for_more(n);
        } else if (item != NULL && !is_held_back(n)) {
            hand_over(n, item);
        } else if (is_held_back(n) || !look_for_more(n)) {
            wait_for_pushes(n, POLL_MS);
        }
    }
    drop_all(n);
}

static bool is_wanted(const struct portal_config *config)
{
    return courier_has(config, COURIER_EMAIL) || courier_has(config, COURIER_SMS) ||
        courier_has(config, COURIER_APP) || courier_has(config, COURIER_PUSH);
}

int notices_start(struct notices **out, const struct portal_config *config, const struct keys *keys,
    struct error *err)
{
    *out = NULL;
    if (!is_wanted(config) || (config->needs_confirmation && config->confirmed_epoch == 0)) {
        return STATUS_OK;
    }
    struct notices *n = calloc(1, sizeof *n);
    if (n == NULL) {
        return error_set(err, STATUS_NO_MEMORY, "out of memory");
    }
    n->config = config;
    n->unsent.config = config;
    n->unsent.keys = keys;
    n->pacing.retry_ms = config->retry_s * MS_IN_S;
    n->deliverer = random_id() % ID_MAX + 1;
    TAILQ_INIT(&n->batches);
    int status = spool_open(&n->spool, config->spool, err);
    if (status != STATUS_OK) {
        free(n);
        return status;
    }
    n->weekly = weekly_open(config);
    status = nodes_blocking_open(&n->unsent.caller, config, err);
    n->courier = courier_open(config, &n->unsent.caller.is_stopped);
    n->pushes = (struct pushes){.courier = courier_push_open(config, keys->push_key),
        .unsent = &n->unsent,
        .batches = &n->batches};
    if (status == STATUS_OK &&
        (n->courier == NULL || n->pushes.courier == NULL ||
            uv_thread_create(&n->thread, run, n) != 0)) {
        status = error_set(err, STATUS_NO_MEMORY, "out of memory for the thread of notices");
    }
    if (status == STATUS_OK) {
        *out = n;
    } else {
        n->thread = 0;
        notices_stop(n);
    }
    return status;
}

void notices_stop(struct notices *n)
{
    if (n == NULL) {
        return;
    }
    nodes_blocking_stop(&n->unsent.caller);
    if (n->thread != 0) {
        (void)uv_thread_join(&n->thread);
    }
    courier_close(n->courier);
    courier_push_close(n->pushes.courier);
    pacing_deinit(&n->pacing);
    nodes_blocking_close(&n->unsent.caller);
    spool_close(&n->spool);
    if (n->weekly >= 0) {
        (void)close(n->weekly);
    }
    free(n);
}
