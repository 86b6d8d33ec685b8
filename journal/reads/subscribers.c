/* ListSubscriptions, and the search for subscribers. */
#include "journal/reads/subscribers.h"

#include "base/civil_day.h"
#include "base/time_units.h"
#include "journal/facts/accounts.h"
#include "journal/facts/clock_resets.h"
#include "journal/facts/guardians.h"
#include "journal/facts/notifications.h"
#include "journal/model/contacts.h"
#include "journal/reads/calls.h"
#include "journal/rules/closing.h"
#include "journal/rules/deadlines.h"
#include "proto/short_names.h"

enum { HOMEWORK_LETTERS = 300 };

static const Zhurnal__V1__SubscriptionSet *event_of(
    struct source *source, const struct fact *subscription)
{
    static const Zhurnal__V1__SubscriptionSet erased = ZHURNAL__V1__SUBSCRIPTION_SET__INIT;
    const Zhurnal__V1__Event *event = source_event(source, subscription);
    return event->kind_case == KIND(SUBSCRIPTION_SET) ? event->subscription_set : &erased;
}

unsigned subscribers_all_topics(const struct fact *subscription)
{
    return subscription->subscription.topics | subscription->subscription.digest_topics;
}

bool subscribers_gets_long_texts(const struct fact *subscription)
{
    const uint8_t channel = subscription->subscription.channel;
    return channel == ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_EMAIL ||
        channel == ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_APP;
}

bool subscribers_is_named_by(const struct fact *subscription, const Zhurnal__V1__NoticeRef *ref)
{
    return ref->person == subscription->subscription.person &&
        ref->channel == subscription->subscription.channel &&
        ref->device == subscription->subscription.device;
}

Zhurnal__V1__Notice *subscribers_notification(
    struct source *source, const struct fact *subscription, const Zhurnal__V1__Notice *draft)
{
    Zhurnal__V1__Notice *notification = source_new(source, &zhurnal__v1__notice__descriptor);
    Zhurnal__V1__NoticeRef *ref = source_new(source, &zhurnal__v1__notice_ref__descriptor);
    const Zhurnal__V1__SubscriptionSet *set = event_of(source, subscription);
    if (notification == NULL || ref == NULL) {
        return NULL;
    }
    *ref = *draft->ref;
    ref->person = subscription->subscription.person;
    ref->channel = (Zhurnal__V1__NoticeChannel)subscription->subscription.channel;
    ref->device = subscription->subscription.device;
    *notification = *draft;
    notification->ref = ref;
    notification->code = set->code;
    notification->address = source_part(source, subscription, set->address_part);
    return notification->address != NULL ? notification : NULL;
}

char *subscribers_shorten(struct source *source, const char *text)
{
    size_t size = 0;
    for (size_t letters = 0; text[size] != '\0'; size++) {
        bool begins_letter = ((unsigned char)text[size] & 0xC0) != 0x80;
        if (begins_letter && letters++ == HOMEWORK_LETTERS) {
            break;
        }
    }
    return arena_copy(source->arena, text, size);
}

/* A push belongs to a browser that is signed in, so it ends with the password or the session. */
static bool is_signed_in(struct facts *facts, const struct fact *push)
{
    const struct fact *account = accounts_of_person(facts, push->subscription.person);
    struct facts_walk walk;
    struct fact_row row;
    struct fact_list list;
    bool holds = account == NULL || account->index < push->index;
    /* Search one period further back: another portal may have just recorded the session's end. */
    facts_walk_open(&walk, facts, ROW_ENDED_SESSIONS, push->subscription.person,
        accounts_period(clock_resets_time_of(facts, push)) - 1);
    while (holds && facts_walk_next(&walk, &row, &list)) {
        FOR_EACH_FACT_IN (ended, facts, list, ANY_KIND) {
            holds = holds && ended->session.id != push->subscription.session;
        }
    }
    facts_walk_close(&walk);
    return holds;
}

static bool each_push(struct source *source, uint64_t person, subscribers_cb each, void *arg)
{
    struct facts_walk walk;
    struct fact_row row;
    struct fact_list list;
    bool ok = true;
    facts_walk_open(&walk, &source->facts, ROW_SUBSCRIPTION, person, notifications_place(0, 1));
    while (ok && facts_walk_next(&walk, &row, &list)) {
        const struct fact *fact = notifications_subscription(&source->facts, person, row.b);
        ok = fact == NULL || !is_signed_in(&source->facts, fact) ||
            contacts_is_hidden(source, fact) || each(arg, fact);
    }
    facts_walk_close(&walk);
    return ok;
}

bool subscribers_person(struct reading *reading, uint64_t person, subscribers_cb each, void *arg)
{
    bool ok = true;
    for (uint32_t channel = ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_EMAIL;
         ok && channel <= ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_APP; channel++) {
        const struct fact *fact =
            notifications_subscription(&reading->source.facts, person, channel);
        ok = fact == NULL || contacts_is_hidden(&reading->source, fact) || each(arg, fact);
    }
    return ok && (!reading->with_push || each_push(&reading->source, person, each, arg));
}

bool subscribers_of_pupil(struct reading *reading, uint64_t pupil, subscribers_cb each, void *arg)
{
    bool ok = subscribers_person(reading, pupil, each, arg);
    FOR_EACH_GUARDIAN (link, reading->access.facts, pupil, reading->access.today) {
        ok = ok && subscribers_person(reading, link.guardian, each, arg);
    }
    return ok;
}

/* ---- digests ---- */

/* A school closed for this many days has no more news, and needs no daily DigestProgress. */
enum { CLOSED_DAYS = 31 };

int64_t subscribers_school_time_ms(struct facts *facts, int64_t at_ms)
{
    return at_ms + (int64_t)deadlines_offset_minutes(facts, at_ms) * MS_IN_MINUTE;
}

int64_t subscribers_next_digest_ms(int64_t school_ms, uint32_t hour)
{
    return school_ms + MS_IN_DAY - (school_ms - (int64_t)hour * MS_IN_HOUR) % MS_IN_DAY;
}

const struct fact *subscribers_next_with_digest(struct facts_walk *walk)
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

static bool was_taken_back_to_before(
    struct facts *facts, const struct fact *fact, int64_t school_ms)
{
    const int64_t at_ms = clock_resets_time_of(facts, fact);
    return at_ms < fact->recorded_at_ms && subscribers_school_time_ms(facts, at_ms) < school_ms;
}

/* Returns the day of the digest that the subscriber waits for, or 0 if he waits for none. The day
 * is yesterday if no front end has run since that digest's hour. */
static uint32_t due_day_of(struct facts *facts, const struct fact *subscription, int64_t school_ms)
{
    const int64_t hour_ms = (int64_t)subscription->subscription.digest_hour * MS_IN_HOUR;
    const int64_t day_number = (school_ms - hour_ms) / MS_IN_DAY;
    const uint32_t day = civil_day_of_number(day_number);
    const struct fact *taken = notifications_digests(facts, subscription->subscription.digest_hour);
    const int64_t due_ms = day_number * MS_IN_DAY + hour_ms;
    const bool is_due =
        (taken == NULL || taken->day < day || was_taken_back_to_before(facts, taken, due_ms)) &&
        subscribers_school_time_ms(facts, clock_resets_time_of(facts, subscription)) < due_ms;
    return is_due ? day : 0;
}

bool subscribers_put_due_digest(struct source *source, Zhurnal__V1__ListNoticesResponse *reply)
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
    while (reply->due_digest_day == 0 &&
        (subscription = subscribers_next_with_digest(&walk)) != NULL) {
        hour = subscription->subscription.digest_hour;
        reply->due_digest_day = due_day_of(facts, subscription, reply->school_time_ms);
    }
    facts_walk_close(&walk);
    if (reply->due_digest_day == 0) {
        return true;
    }
    const struct fact *taken = notifications_digests(facts, hour);
    reply->due_digest = source_new(source, &zhurnal__v1__digest_progress__descriptor);
    if (reply->due_digest != NULL) {
        reply->due_digest->hour = hour;
        reply->due_digest->from_index = taken != NULL ? taken->notifications.through_index : 0;
        reply->due_digest->through_index = reply->index;
    }
    return reply->due_digest != NULL;
}

uint64_t subscribers_digests_start(struct facts *facts, const Zhurnal__V1__DigestProgress *digests)
{
    struct facts_walk walk;
    const struct fact *subscription;
    uint64_t start = digests->through_index;
    facts_walk_open(&walk, facts, ROW_SUBSCRIPTION, 0, 0);
    while ((subscription = subscribers_next_with_digest(&walk)) != NULL) {
        const uint64_t own = notifications_digest_start(subscription, digests->from_index);
        if (subscription->subscription.digest_hour == digests->hour && own < start) {
            start = own;
        }
    }
    facts_walk_close(&walk);
    return start;
}

/* ---- ListSubscriptions ---- */

struct response {
    struct source *source;
    uint32_t today;
    Zhurnal__V1__ListSubscriptionsResponse *reply;
};

static bool add(void *arg, const struct fact *fact)
{
    struct response *r = arg;
    Zhurnal__V1__Subscription *own = source_new(r->source, &zhurnal__v1__subscription__descriptor);
    const Zhurnal__V1__SubscriptionSet *set = event_of(r->source, fact);
    if (!SOURCE_ADD(r->source, r->reply, subscriptions, own)) {
        return false;
    }
    own->channel = set->channel;
    own->device = fact->subscription.device;
    own->session = fact->subscription.session;
    own->n_topics = set->n_topics;
    own->topics = set->topics;
    /* Below feature level 11 the validator did not check these fields. */
    own->n_digest_topics = fact->subscription.digest_hour != 0 ? set->n_digest_topics : 0;
    own->digest_topics = set->digest_topics;
    own->digest_hour = fact->subscription.digest_hour;
    own->with_day_texts = fact->subscription.with_day_texts;
    own->code = set->code;
    own->address = source_part(r->source, fact, set->address_part);
    own->before_code =
        accounts_is_before_code(&r->source->facts, fact->subscription.person, fact->index);
    own->index = fact->index;
    own->rests_until_day =
        notifications_rests_until(&r->source->facts, fact, r->today, &own->refusal_code);
    return own->address != NULL;
}

int reads_list_subscriptions(struct reading *reading, const void *request, void *reply)
{
    const Zhurnal__V1__ListSubscriptionsRequest *asked = request;
    struct facts *facts = &reading->source.facts;
    const int64_t now_ms = reading->source.reader->now_ms;
    struct response r = {
        .source = &reading->source, .today = reading->access.today, .reply = reply};
    r.reply->school_time_ms = subscribers_school_time_ms(facts, now_ms);
    r.reply->days_progress_index = notifications_days_through(facts);
    reading->with_push = asked->with_push;
    return subscribers_person(reading, asked->person, add, &r) ? STATUS_OK
                                                               : reading_no_memory(reading);
}
