#include "journal/reads/overdue_notifications.h"

#include "base/time_units.h"
#include "journal/entry/entry.h"
#include "journal/facts/clock_resets.h"
#include "journal/facts/notifications.h"
#include "journal/model/recorded.h"
#include "journal/reads/calls.h"
#include "journal/reads/subscribers.h"
#include "journal/rules/closing.h"
#include "journal/rules/deadlines.h"
#include "proto/short_names.h"

enum { AT_ONCE = 0, HOURS = 24, ENTRIES_MAX = 1000 };

static const int64_t OVERDUE_MS = OVERDUE_HOURS * (int64_t)MS_IN_HOUR;
static const int64_t NEVER = INT64_MAX;

/* Notifications that are sent together: the digests of one hour, or all immediate ones. */
struct delivery {
    uint64_t taken_index;
    int64_t taken_ms;
    uint64_t after_index;  /* Only later entries can have a pending notification. */
    int64_t subscribed_ms; /* The time of the oldest subscription to this delivery. */
};

static void subscribe(struct delivery *delivery, uint64_t after_index, int64_t at_ms)
{
    if (after_index < delivery->after_index) {
        delivery->after_index = after_index;
    }
    if (at_ms < delivery->subscribed_ms) {
        delivery->subscribed_ms = at_ms;
    }
}

static void add_subscription(
    struct source *source, const struct fact *fact, struct delivery all[HOURS])
{
    const uint8_t hour = fact->subscription.digest_hour;
    const int64_t at_ms = clock_resets_time_of(&source->facts, fact);
    if (fact->subscription.topics != 0) {
        const uint64_t since = fact->subscription.since_index, taken = all[AT_ONCE].taken_index;
        subscribe(&all[AT_ONCE], since > taken ? since : taken, at_ms);
    }
    if (hour != AT_ONCE && hour < HOURS) {
        subscribe(&all[hour], notifications_digest_start(fact, all[hour].taken_index), at_ms);
    }
}

static void find_deliveries(struct source *source, struct delivery all[HOURS])
{
    struct facts_walk walk;
    struct fact_row row;
    struct fact_list list;
    for (uint32_t hour = 0; hour < HOURS; hour++) {
        const struct fact *taken = notifications_digests(&source->facts, hour);
        all[hour] = (struct delivery){.after_index = UINT64_MAX, .subscribed_ms = NEVER};
        if (taken != NULL) {
            all[hour].taken_index = taken->notifications.through_index;
            all[hour].taken_ms = clock_resets_time_of(&source->facts, taken);
        }
    }
    all[AT_ONCE].taken_index = notifications_through(&source->facts);
    facts_walk_open(&walk, &source->facts, ROW_SUBSCRIPTION, 0, 0);
    while (facts_walk_next(&walk, &row, &list)) {
        if (list.count > 0 && list.at[0].kind == KIND(SUBSCRIPTION_SET)) {
            add_subscription(source, &list.at[0], all);
        }
    }
    facts_walk_close(&walk);
}

/* Returns when the digest of this hour is due for an entry that was recorded at at_ms. */
static int64_t digest_due_ms(
    struct source *source, const struct delivery *delivery, uint32_t hour, int64_t at_ms)
{
    at_ms = delivery->subscribed_ms > at_ms ? delivery->subscribed_ms : at_ms;
    at_ms = delivery->taken_ms > at_ms ? delivery->taken_ms : at_ms;
    const int64_t school_ms = subscribers_school_time_ms(&source->facts, at_ms);
    return at_ms + subscribers_next_digest_ms(school_ms, hour) - school_ms;
}

/* Whether the entry has anything to send. A late digest is still sent, so it is checked as of its
 * due time. Other notifications count only while even an older front end would send them. */
static bool has_news(const struct source *source, const struct delivery *delivery, uint32_t hour,
    uint64_t index, int64_t due_ms)
{
    const Zhurnal__V1__Principal nobody = ZHURNAL__V1__PRINCIPAL__INIT;
    Zhurnal__V1__ListNoticesRequest request = ZHURNAL__V1__LIST_NOTICES_REQUEST__INIT;
    Zhurnal__V1__ListNoticesResponse reply = ZHURNAL__V1__LIST_NOTICES_RESPONSE__INIT;
    Zhurnal__V1__DigestProgress digest = ZHURNAL__V1__DIGEST_PROGRESS__INIT;
    struct journal_reader reader = *source->reader;
    struct reading reading;
    struct arena arena;
    reader.caller = &nobody;
    request.school = source->facts.school;
    request.after_index = index - 1;
    request.with_push = true;
    reply.index = index;
    if (hour != AT_ONCE) {
        digest.hour = hour;
        digest.from_index = delivery->taken_index;
        digest.through_index = index;
        request.digest = &digest;
        request.with_all_topics = true;
        reader.now_ms = due_ms;
    }
    arena_init(&arena, READING_ARENA_LIMIT);
    reading_begin(&reading, &reader, &request.base, &arena, NULL);
    /* A failure counts as overdue, because the same entry stops the front ends too. */
    const bool has_failed = reads_list_notices(&reading, &request, &reply) != STATUS_OK;
    arena_reset(&arena);
    return has_failed || reply.n_notices > 0;
}

/* Returns when the entry's first unclaimed notification was due, or NEVER. */
static int64_t first_due_ms(
    struct source *source, const struct delivery all[HOURS], uint64_t index, int64_t at_ms)
{
    int64_t first_ms = NEVER;
    for (uint32_t hour = 0; hour < HOURS; hour++) {
        if (index <= all[hour].after_index) {
            continue;
        }
        const int64_t due_ms =
            hour == AT_ONCE ? at_ms : digest_due_ms(source, &all[hour], hour, at_ms);
        if (due_ms < first_ms && has_news(source, &all[hour], hour, index, due_ms)) {
            first_ms = due_ms;
        }
    }
    return first_ms;
}

/* Returns the index of the next entry, and sets its time. 0: none is old enough to be overdue. */
static uint64_t next_old(struct source *source, struct recorded_entries *entries, int64_t *at_ms)
{
    struct record record;
    const uint64_t index = recorded_entries_next(entries);
    if (index == 0 || !log_read(source->reader->log, index, &record)) {
        return 0;
    }
    *at_ms = clock_resets_cap(&source->facts, index, entry_recorded_at(record.payload));
    return *at_ms < source->reader->now_ms - OVERDUE_MS ? index : 0;
}

int64_t overdue_notifications_find(struct source *source, uint64_t *settled_index)
{
    const int64_t now_ms = source->reader->now_ms;
    struct delivery all[HOURS];
    struct recorded_entries entries;
    int64_t at_ms = 0;
    (void)recorded_entries_begin(&entries, source, *settled_index);
    if (closing_is_before(&source->facts, deadlines_day_at(&source->facts, now_ms)) ||
        (*settled_index != 0 && next_old(source, &entries, &at_ms) == 0)) {
        return 0;
    }
    find_deliveries(source, all);
    uint64_t index = recorded_entries_newest(&entries);
    for (uint32_t hour = 0; hour < HOURS; hour++) {
        index = all[hour].after_index < index ? all[hour].after_index : index;
    }
    *settled_index = index > *settled_index ? index : *settled_index;
    (void)recorded_entries_begin(&entries, source, *settled_index);
    for (unsigned i = 0; i < ENTRIES_MAX && (index = next_old(source, &entries, &at_ms)) != 0;
         i++) {
        const int64_t due_ms = first_due_ms(source, all, index, at_ms);
        if (due_ms != NEVER) {
            return due_ms < now_ms - OVERDUE_MS ? due_ms : 0;
        }
        *settled_index = index;
    }
    return 0;
}
