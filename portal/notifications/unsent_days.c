#include "portal/notifications/unsent_days.h"

#include "base/steady_clock.h"
#include "base/time_units.h"

#include <stdlib.h>

typedef Zhurnal__V1__Notice Notice;

int64_t unsent_days_minute_ms(const struct unsent *unsent)
{
    const int64_t retry_ms = (int64_t)unsent->config->retry_s * MS_IN_S;
    return retry_ms < MS_IN_MINUTE ? retry_ms : MS_IN_MINUTE;
}

/* ---- what is pending ---- */

/* Polls the journal once. Sets *is_done if `wait` now has all that the journal knows. */
static enum grpc_code poll_once(struct unsent *unsent, struct days_wait *wait, bool *is_done)
{
    Zhurnal__V1__ListNoticesRequest request = ZHURNAL__V1__LIST_NOTICES_REQUEST__INIT;
    struct arena arena;
    const void *message;
    request.asks_pending_days = true;
    request.after_index = wait->seen_index;
    arena_init(&arena, UNSENT_ARENA_LIMIT);
    const enum grpc_code code = unsent_list_notifications(unsent, &request, &arena, &message);
    const Zhurnal__V1__ListNoticesResponse *reply = message;
    *is_done = code != GRPC_OK || reply->pending_days == NULL ||
        (days_wait_note_entries(wait, reply, (int64_t)steady_clock_ms()) &&
            reply->through_index >= reply->index);
    arena_reset(&arena);
    return code;
}

static enum grpc_code hash_difference(struct unsent *unsent, struct days_wait *wait, uint32_t day)
{
    Zhurnal__V1__ListNoticesRequest request = ZHURNAL__V1__LIST_NOTICES_REQUEST__INIT;
    Zhurnal__V1__ChangedDaysQuery query = ZHURNAL__V1__CHANGED_DAYS_QUERY__INIT;
    struct arena arena;
    const void *message;
    query.from_index = wait->progress_index;
    query.through_index = request.min_index = wait->index;
    query.day = day;
    request.asks_pending_days = true;
    request.changed_days = &query;
    arena_init(&arena, UNSENT_ARENA_LIMIT);
    enum grpc_code code = unsent_list_notifications(unsent, &request, &arena, &message);
    const Zhurnal__V1__ListNoticesResponse *reply = message;
    if (code == GRPC_OK && reply->pending_days != NULL) {
        days_wait_note_hashes(wait, reply->pending_days, day);
    }
    arena_reset(&arena);
    return code;
}

bool unsent_days_poll(struct unsent *unsent, struct days_wait *wait)
{
    enum grpc_code code = GRPC_OK;
    for (bool is_done = false; !is_done;) {
        code = poll_once(unsent, wait, &is_done);
    }
    const uint32_t day = unsent_school_day(unsent);
    if (code == GRPC_OK && wait->index != 0 &&
        (wait->hashed_index != wait->index || wait->hashed_day != day)) {
        code = hash_difference(unsent, wait, day);
    }
    return code == GRPC_OK;
}

/* ---- a message that has waited ---- */

/* Reads a notification again. *found is NULL if there is none for this subscription and pupil. */
static enum grpc_code find_anew(struct unsent *unsent, struct message *message,
    Zhurnal__V1__ListNoticesRequest *request, const Notice **found)
{
    const void *answer;
    const enum grpc_code code =
        unsent_list_notifications(unsent, request, &message->renewed, &answer);
    const Zhurnal__V1__ListNoticesResponse *reply = answer;
    *found = NULL;
    for (size_t i = 0; code == GRPC_OK && i < reply->n_notices; i++) {
        const Zhurnal__V1__NoticeRef *ref = reply->notices[i]->ref;
        if (ref->pupil == request->only->pupil && ref->channel == request->only->channel) {
            *found = reply->notices[i];
        }
    }
    return code;
}

static enum grpc_code renew_outlook(struct unsent *unsent, struct message *message, size_t i)
{
    const struct spool_batch *spool = &message->items[i]->batch->spool;
    Zhurnal__V1__ListNoticesRequest request = ZHURNAL__V1__LIST_NOTICES_REQUEST__INIT;
    Zhurnal__V1__DigestProgress digests = unsent_digests_of(spool);
    const Notice *found;
    if (unsent->days_index <= spool->through_index) {
        return GRPC_OK;
    }
    request.digest = &digests;
    request.only = message->notifications[i]->ref;
    request.outlooks_from_person = request.only->person;
    request.after_index = spool->through_index;
    request.min_index = unsent->days_index;
    const enum grpc_code code = find_anew(unsent, message, &request, &found);
    message->notifications[i] = found != NULL ? found : message->notifications[i];
    return code;
}

static enum grpc_code renew_days(struct unsent *unsent, struct message *message, size_t i)
{
    const struct item *item = message->items[i];
    Zhurnal__V1__ListNoticesRequest request = ZHURNAL__V1__LIST_NOTICES_REQUEST__INIT;
    Zhurnal__V1__ChangedDaysQuery query = unsent_query_of(&item->batch->spool);
    const Notice *found;
    /* While the notification has waited, its first day may have begun or ended. */
    const bool has_aged = item->notification->day <= unsent_school_day(unsent) &&
        (int64_t)(steady_clock_ms() - item->batch->taken_ms) >= unsent_days_minute_ms(unsent);
    if (unsent->days_index <= query.through_index && !has_aged) {
        return GRPC_OK;
    }
    request.changed_days = &query;
    request.only = item->notification->ref;
    request.min_index = unsent->days_index;
    const enum grpc_code code = find_anew(unsent, message, &request, &found);
    Notice *empty = arena_alloc(&message->renewed, sizeof *empty);
    if (empty == NULL) {
        return GRPC_RESOURCE_EXHAUSTED;
    }
    *empty = *item->notification;
    empty->n_day_changes = 0;
    message->notifications[i] = found != NULL ? found : empty;
    return code;
}

enum grpc_code unsent_days_renew(struct unsent *unsent, struct message *message)
{
    enum grpc_code code = GRPC_OK;
    for (size_t i = 0; code == GRPC_OK && i < message->summary.count; i++) {
        if (message->summary.is_of_days) {
            code = renew_days(unsent, message, i);
        } else if (message->notifications[i]->outlook != NULL) {
            code = renew_outlook(unsent, message, i);
        }
    }
    return code;
}

/* ---- who was not reached ---- */

static int by_number(const void *left, const void *right)
{
    const uint64_t a = ((const struct family *)left)->number;
    const uint64_t b = ((const struct family *)right)->number;
    return (a > b) - (a < b);
}

/* Sorts the families and removes duplicates, which come from brothers and sisters. */
static void sort_families(struct batch *batch)
{
    size_t kept = 0;
    qsort(batch->families, batch->n_families, sizeof *batch->families, by_number);
    for (size_t i = 0; i < batch->n_families; i++) {
        if (kept == 0 || batch->families[kept - 1].number != batch->families[i].number) {
            batch->families[kept++] = (struct family){.number = batch->families[i].number};
        }
    }
    batch->n_families = kept;
}

/* Counts the families. One whose notification was dropped as no longer true counts as reached. */
static void count_families(struct batch *batch, Zhurnal__V1__FamiliesUnreached *counts)
{
    sort_families(batch);
    for (const struct item *item = batch->items; item < batch->items + batch->count; item++) {
        struct family *family = bsearch(&(struct family){.number = item->notification->family},
            batch->families, batch->n_families, sizeof *family, by_number);
        if (family != NULL) {
            family->has_notification = true;
            family->is_reached = family->is_reached || (item->is_done && !item->has_failed);
        }
    }
    counts->families = (uint32_t)batch->n_families;
    for (size_t i = 0; i < batch->n_families; i++) {
        counts->unsubscribed += !batch->families[i].has_notification;
        counts->unreached += batch->families[i].has_notification && !batch->families[i].is_reached;
    }
}

bool unsent_days_report(struct unsent *unsent, struct batch *batch, bool is_mailbox_closed)
{
    Zhurnal__V1__Event event = ZHURNAL__V1__EVENT__INIT;
    Zhurnal__V1__FamiliesUnreached counts = ZHURNAL__V1__FAMILIES_UNREACHED__INIT;
    if (batch->n_families == 0) {
        return true;
    }
    count_families(batch, &counts);
    batch->reported_ms = steady_clock_ms();
    if (counts.unreached == batch->reported_unreached) {
        return true;
    }
    counts.through_index = batch->spool.through_index;
    counts.changed_day = batch->changed_day;
    counts.is_mailbox_closed = is_mailbox_closed && batch->open > 0;
    event.kind_case = ZHURNAL__V1__EVENT__KIND_FAMILIES_UNREACHED;
    event.families_unreached = &counts;
    const enum grpc_code code = unsent_record_now(unsent, &event);
    batch->reported_unreached = code == GRPC_OK ? counts.unreached : batch->reported_unreached;
    return code != GRPC_CANCELLED;
}
