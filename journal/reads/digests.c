#include "journal/reads/digests.h"

#include "base/civil_day.h"
#include "base/time/time_units.h"
#include "journal/entry/kind.h"
#include "journal/facts/notices.h"
#include "journal/rules/closing.h"
#include "journal/rules/deadlines.h"

/* A school that is closed for so long has no more news, and needs no DigestProgress each day. */
enum { CLOSED_DAYS = 31 };

int64_t digests_school_time_ms(struct facts *facts, int64_t at_ms)
{
    return at_ms + (int64_t)deadlines_offset_minutes(facts, at_ms) * MS_IN_MINUTE;
}

/* The school's next subscription that has a digest; NULL: there is no more. */
static const struct fact *next_with_digest(struct facts_walk *walk)
{
    struct fact_row row;
    struct fact_list list;
    while (facts_walk_next(walk, &row, &list)) {
        if (list.count > 0 && list.at[0].kind == KIND(SUBSCRIPTION_SET) &&
            list.at[0].subscription.digest_hour != 0) {
            return &list.at[0];
        }
    }
    return NULL;
}

/* The day of the digest that the subscriber waits for; 0: he waits for none. It is yesterday if no
 * front end has run since that hour. */
static uint32_t due_day_of(struct facts *facts, const struct fact *subscription, int64_t school_ms)
{
    const int64_t hour_ms = (int64_t)subscription->subscription.digest_hour * MS_IN_HOUR;
    const int64_t day_number = (school_ms - hour_ms) / MS_IN_DAY;
    const uint32_t day = civil_day_of_number(day_number);
    const struct fact *taken = notices_digests(facts, subscription->subscription.digest_hour);
    const bool is_due = (taken == NULL || taken->day < day) &&
        digests_school_time_ms(facts, subscription->recorded_at_ms) <
            day_number * MS_IN_DAY + hour_ms;
    return is_due ? day : 0;
}

bool digests_put_due(struct source *source, Zhurnal__V1__ListNoticesResponse *reply)
{
    struct facts *facts = &source->facts;
    struct facts_walk walk;
    const struct fact *subscription;
    uint32_t hour = 0;
    if (closing_is_before(
            facts, civil_day_of_number(reply->school_time_ms / MS_IN_DAY - CLOSED_DAYS))) {
        return true;
    }
    facts_walk_open(&walk, facts, ROW_SUBSCRIPTION, 0, 0);
    while (reply->due_digest_day == 0 && (subscription = next_with_digest(&walk)) != NULL) {
        hour = subscription->subscription.digest_hour;
        reply->due_digest_day = due_day_of(facts, subscription, reply->school_time_ms);
    }
    facts_walk_close(&walk);
    if (reply->due_digest_day == 0) {
        return true;
    }
    const struct fact *taken = notices_digests(facts, hour);
    reply->due_digest = source_new(source, &zhurnal__v1__digest_progress__descriptor);
    if (reply->due_digest != NULL) {
        reply->due_digest->hour = hour;
        reply->due_digest->from_index = taken != NULL ? taken->notices.through_index : 0;
        reply->due_digest->through_index = reply->index;
    }
    return reply->due_digest != NULL;
}

uint64_t digests_start(struct facts *facts, const Zhurnal__V1__DigestProgress *digests)
{
    struct facts_walk walk;
    const struct fact *subscription;
    uint64_t start = digests->through_index;
    facts_walk_open(&walk, facts, ROW_SUBSCRIPTION, 0, 0);
    while ((subscription = next_with_digest(&walk)) != NULL) {
        const uint64_t own = notices_digest_start(subscription, digests->from_index);
        if (subscription->subscription.digest_hour == digests->hour && own < start) {
            start = own;
        }
    }
    facts_walk_close(&walk);
    return start;
}
