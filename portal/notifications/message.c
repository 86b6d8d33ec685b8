#include "portal/notifications/message.h"

#include "base/hex.h"
#include "base/sha256.h"

#include <string.h>

static bool is_in_digest(const struct item *item)
{
    return item->batch->spool.digest_hour != 0;
}

/* A change of the timetable is urgent, so it is never put among the marks of a backlog. */
static bool is_change(const struct item *item)
{
    return item->notification->topic == ZHURNAL__V1__NOTICE_TOPIC__NOTICE_TOPIC_TIMETABLE ||
        item->notification->topic == ZHURNAL__V1__NOTICE_TOPIC__NOTICE_TOPIC_SUBSTITUTION;
}

/* Whether the item describes changed days. A device may have subscribed without such texts. */
static bool tells_days(const struct item *item)
{
    return item->batch->spool.is_of_days &&
        (item->key.channel != COURIER_PUSH || item->notification->with_day_texts);
}

/* A plain push has no text of its own, so one push covers all waiting notifications. */
static bool is_push(const struct item *item)
{
    return item->key.channel == COURIER_PUSH && !tells_days(item);
}

static bool are_of_one_kind(const struct item *item, const struct item *due)
{
    if (tells_days(item) || tells_days(due)) {
        const bool is_short = due->key.channel == COURIER_SMS || due->key.channel == COURIER_PUSH;
        return item->batch == due->batch &&
            (!is_short || item->notification->ref->pupil == due->notification->ref->pupil);
    }
    return is_push(due) ||
        (is_in_digest(item) == is_in_digest(due) &&
            (is_in_digest(due) || is_change(item) == is_change(due)));
}

static bool may_join(const struct item *item, const struct item *due)
{
    return !item->is_done && !item->is_under_way &&
        item->notification->ref->person == due->notification->ref->person &&
        item->notification->ref->channel == due->notification->ref->channel &&
        item->notification->ref->device == due->notification->ref->device &&
        are_of_one_kind(item, due) &&
        strcmp(item->notification->address, due->notification->address) == 0;
}

static void add_item(struct message *message, struct item *item)
{
    struct summary *summary = &message->summary;
    message->items[summary->count] = item;
    message->notifications[summary->count++] = item->notification;
    if (is_in_digest(item) && item->batch->spool.day > summary->digest_day) {
        summary->digest_day = item->batch->spool.day;
    }
}

static void add_batch(struct message *message, struct batch *batch, const struct item *due)
{
    for (size_t i = 0; i < batch->count && message->summary.count < MESSAGE_NOTIFICATIONS_MAX;
         i++) {
        if (may_join(&batch->items[i], due)) {
            add_item(message, &batch->items[i]);
        }
    }
}

static bool is_backlog(const struct summary *summary, int64_t now_ms)
{
    bool is_piled_up = false;
    for (size_t i = 0; i < summary->count && !is_piled_up; i++) {
        const Zhurnal__V1__Notice *notification = summary->notifications[i];
        is_piled_up = notification->day != summary->notifications[0]->day ||
            (notification->recorded_at_ms != 0 &&
                notification->recorded_at_ms <= now_ms - MESSAGE_BACKLOG_AGE_MS);
    }
    return is_piled_up && summary->count >= MESSAGE_BACKLOG_MIN;
}

void message_gather(
    struct message *message, struct batch_list *batches, struct item *due, int64_t now_ms)
{
    struct summary *summary = &message->summary;
    struct batch *batch;
    *summary =
        (struct summary){.notifications = message->notifications, .is_of_days = tells_days(due)};
    arena_reset(&message->renewed);
    arena_init(&message->renewed, UNSENT_ARENA_LIMIT);
    if (batches == NULL) {
        add_batch(message, due->batch, due);
    } else {
        TAILQ_FOREACH (batch, batches, next) {
            add_batch(message, batch, due);
        }
    }
    if (!is_push(due) && !is_in_digest(due) && !is_change(due) && !is_backlog(summary, now_ms)) {
        summary->count = 0;
        add_item(message, due);
    }
}

void message_find(struct message *message, struct batch_list *batches, struct pacing_key key)
{
    struct batch *batch;
    message->summary = (struct summary){.notifications = message->notifications};
    TAILQ_FOREACH (batch, batches, next) {
        for (size_t i = 0; i < batch->count; i++) {
            if (batch->items[i].is_under_way && batch->items[i].key.hash == key.hash) {
                add_item(message, &batch->items[i]);
            }
        }
    }
}

bool message_note_unclear(struct message *message)
{
    size_t spent = 0;
    for (size_t i = 0; i < message->summary.count; i++) {
        if (++message->items[i]->unclear >= PACING_UNCLEAR_ATTEMPTS_MAX) {
            message->items[spent] = message->items[i];
            message->notifications[spent++] = message->notifications[i];
        }
    }
    message->summary.count = spent > 0 ? spent : message->summary.count;
    return spent > 0;
}

/* The hash includes the batch's entry id, because a restore reuses log indexes. Hashing the epoch
 * instead would give a new id to a message that is sent again after a restore. */
void message_id(const struct message *message, char id[COURIER_ID_SIZE])
{
    uint8_t hash[SHA256_SIZE];
    struct sha256 sha;
    sha256_init(&sha);
    for (size_t i = 0; i < message->summary.count; i++) {
        sha256_update(&sha, message->items[i]->batch->spool.entry_id, UUID_SIZE);
        sha256_update(&sha, message->items[i]->result.id, COURIER_ID_SIZE);
    }
    sha256_final(&sha, hash);
    (void)hex_encode(hash, COURIER_ID_SIZE / 2, id);
}
