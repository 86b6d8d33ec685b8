#include "journal/reads/day_notifications.h"

#include "base/civil_day.h"
#include "base/time_units.h"
#include "journal/facts/guardians.h"
#include "journal/facts/notifications.h"
#include "journal/reads/day_differences.h"
#include "journal/reads/outlooks.h"
#include "journal/reads/subscribers.h"
#include "proto/short_names.h"

enum {
    /* An answer ends after the pupil with whom it reaches this many changed days, or bytes. */
    CHANGES_MAX = 600,
    ARENA_MAX = 24 << 20,
    EVENT_OF_DAYS = UINT16_MAX - 1,
};

#define CHANNEL(name) ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_##name

struct response {
    struct reading *reading;
    const Zhurnal__V1__ChangedDaysQuery *query;
    const Zhurnal__V1__NoticeRef *only;
    Zhurnal__V1__ListNoticesResponse *reply;
    struct day_differences claimed;
    struct day_differences later; /* From `claimed` to the newest DaysProgress, if has_later. */
    bool has_later;
    struct day_differences beyond; /* The same two indexes as `claimed`, but for later days. */
    bool has_beyond;
    size_t changes;
    /* The remaining fields are about the current pupil. */
    Zhurnal__V1__Notice draft;
    struct pupil_difference found, found_later;
    bool lasts[DAY_NOTIFICATIONS_DAYS]; /* This day's change applies to later weeks too. */
    Zhurnal__V1__DayChange with_tasks;  /* The last change with its homework, kept for reuse. */
};

/* ---- who is notified of what ---- */

static bool is_notified(const struct day_differences *all, const struct day_difference *day,
    const struct fact *subscription)
{
    const bool changes_frame = day->changes_start || day->changes_end;
    if (day->after == NULL) {
        return false;
    }
    if (subscription->subscription.channel == CHANNEL(SMS)) {
        return changes_frame && day->has_timetables;
    }
    return changes_frame || HAS_TOPIC(subscription->subscription.topics, TIMETABLE) ||
        !outlooks_come_in_time(subscription, all->changed_ms, day->after->day);
}

/* A delayed notification omits a day that a later notification covers. But an SMS names only the
 * start or the end of the day, so it is still sent if the later one lacks that change. */
static struct day_difference difference_for(
    const struct response *r, int i, const struct fact *subscription)
{
    struct day_difference day = r->found.days[i];
    const struct day_difference *later = &r->found_later.days[i];
    if (!is_notified(&r->claimed, &day, subscription)) {
        return (struct day_difference){0};
    }
    if (!r->has_later || !is_notified(&r->later, later, subscription)) {
        return day;
    }
    const bool says_more = (day.changes_start && !later->changes_start) ||
        (day.changes_end && !later->changes_end && later->before->state == later->after->state);
    day.after =
        says_more && subscription->subscription.channel == CHANNEL(SMS) ? later->after : NULL;
    return day;
}

/* ---- one notification ---- */

static bool put_tasks(
    struct response *r, const struct fact *subscription, Zhurnal__V1__Notice *notification)
{
    size_t i = 0;
    while (i < notification->n_day_changes &&
        notification->day_changes[i]->after->state == DAY_STATE(OFF)) {
        i++;
    }
    if (i == notification->n_day_changes ||
        !HAS_TOPIC(subscribers_all_topics(subscription), HOMEWORK) ||
        !subscribers_gets_long_texts(subscription)) {
        return true;
    }
    Zhurnal__V1__DayChange *change = notification->day_changes[i];
    if (r->with_tasks.after != change->after) {
        r->with_tasks = *change;
        if (!outlooks_put_tasks(
                &r->claimed.after.source, notification->ref->pupil, &r->with_tasks)) {
            return false;
        }
    }
    *change = r->with_tasks;
    return true;
}

static bool put_next_school_day(struct response *r, Zhurnal__V1__Notice *notification)
{
    const struct pupil_plan *plan = r->has_later ? r->found_later.plan : r->found.plan;
    if (notification->day_changes[notification->n_day_changes - 1]->after->state !=
        DAY_STATE(OFF)) {
        return true;
    }
    for (int i = 0; i < DAY_NOTIFICATIONS_DAYS; i++) {
        const Zhurnal__V1__PupilDay *day = &plan->days[i].value;
        if (day->day > notification->last_day && day->state != DAY_STATE(OFF)) {
            notification->next_school_day = arena_alloc(r->reading->source.arena, sizeof *day);
            if (notification->next_school_day != NULL) {
                *notification->next_school_day = *day;
                notification->next_school_day->n_lessons = 0;
            }
            return notification->next_school_day != NULL;
        }
    }
    return true;
}

static bool is_asked_for(const struct response *r, const struct fact *subscription)
{
    return HAS_TOPIC(subscribers_all_topics(subscription), TIMETABLE) &&
        subscription->subscription.since_index < r->draft.ref->index &&
        (r->only == NULL || subscribers_is_named_by(subscription, r->only));
}

static bool add_notification(void *arg, const struct fact *subscription)
{
    struct response *r = arg;
    struct source *source = &r->reading->source;
    if (!is_asked_for(r, subscription)) {
        return true;
    }
    Zhurnal__V1__Notice draft = r->draft;
    for (int i = 0; i < DAY_NOTIFICATIONS_DAYS; i++) {
        const struct day_difference day = difference_for(r, i, subscription);
        if (day.after == NULL) {
            continue;
        }
        Zhurnal__V1__DayChange *change = source_new(source, &zhurnal__v1__day_change__descriptor);
        if (!SOURCE_ADD(source, &draft, day_changes, change)) {
            return false;
        }
        change->before = day.before;
        change->after = day.after;
        change->changes_start = day.changes_start;
        change->has_begun = day.has_come;
        draft.day = draft.day != 0 ? draft.day : day.after->day;
        draft.last_day = day.after->day;
        if (draft.lasting_from_day == 0 && r->lasts[i]) {
            draft.lasting_from_day = day.after->day;
        }
    }
    if (draft.n_day_changes == 0) {
        return true;
    }
    draft.with_day_texts = subscription->subscription.with_day_texts;
    r->changes += draft.n_day_changes;
    Zhurnal__V1__Notice *notification = subscribers_notification(source, subscription, &draft);
    return SOURCE_ADD(source, r->reply, notices, notification) &&
        put_tasks(r, subscription, notification) && put_next_school_day(r, notification);
}

/* ---- one pupil ---- */

static uint64_t family_of(const struct reading *reading, uint64_t pupil)
{
    uint64_t first = 0;
    FOR_EACH_GUARDIAN (link, reading->access.facts, pupil, reading->access.today) {
        first = first == 0 || link.guardian < first ? link.guardian : first;
    }
    return first != 0 ? first : pupil;
}

/* Lists the family if a day of the pupil starts differently. The list has room for all pupils. */
static void note_family(struct response *r)
{
    Zhurnal__V1__ListNoticesResponse *reply = r->reply;
    for (int i = 0; i < DAY_NOTIFICATIONS_DAYS; i++) {
        const struct day_difference *day = &r->found.days[i];
        if (day->changes_start && day->has_timetables) {
            reply->families[reply->n_families++] = r->draft.family;
            if (reply->changed_day == 0 || day->after->day < reply->changed_day) {
                reply->changed_day = day->after->day;
            }
            return;
        }
    }
}

static bool read_beyond(struct response *r, uint64_t pupil, struct pupil_difference *found)
{
    Zhurnal__V1__ChangedDaysQuery query = *r->query;
    query.day = civil_day_add(query.day, PUPIL_PLANS_DAYS);
    r->has_beyond = r->has_beyond || day_differences_open(&r->beyond, &r->reading->source, &query);
    return r->has_beyond && day_differences_of(&r->beyond, pupil, found);
}

/* Bells may be shortened for one day. So a change lasts only if the same day of one of the next two
 * weeks has changed too. A timetable may differ between odd and even weeks. */
static bool note_lasting(struct response *r, uint64_t pupil)
{
    struct pupil_difference beyond = {0};
    for (int i = 0; i < DAY_NOTIFICATIONS_DAYS; i++) {
        const bool may_last = day_differences_is_of_timetable(&r->found.days[i]);
        r->lasts[i] = false;
        for (int week = 1; may_last && week <= 2 && !r->lasts[i]; week++) {
            const int next = i + week * DAYS_IN_WEEK;
            if (next >= PUPIL_PLANS_DAYS && beyond.plan == NULL &&
                !read_beyond(r, pupil, &beyond)) {
                return false;
            }
            r->lasts[i] = day_differences_is_of_timetable(next < PUPIL_PLANS_DAYS
                    ? &r->found.days[next]
                    : &beyond.days[next - PUPIL_PLANS_DAYS]);
        }
    }
    return true;
}

/* Names and rights are the current ones, so that a parent who is restricted now is not notified. */
static bool add_pupil(struct response *r, struct class_pupil whose)
{
    struct source *source = &r->reading->source;
    struct source_name name;
    bool differs = false;
    if (!day_differences_of(&r->claimed, whose.pupil, &r->found) ||
        (r->has_later && !day_differences_of(&r->later, whose.pupil, &r->found_later))) {
        return false;
    }
    for (int i = 0; i < DAY_NOTIFICATIONS_DAYS; i++) {
        differs = differs || r->found.days[i].after != NULL;
    }
    if (!differs) {
        return true;
    }
    source_name_of(source, whose.pupil, &name);
    r->with_tasks.after = NULL; /* Forget the last pupil's tasks: homework may differ in a class. */
    r->draft.ref->pupil = whose.pupil;
    r->draft.given_name = source_text(source, name.given_name);
    r->draft.class_name = source_class_name(source, whose.class_id);
    r->draft.family = family_of(r->reading, whose.pupil);
    if (r->only == NULL) {
        note_family(r);
    }
    return r->draft.given_name != NULL && r->draft.class_name != NULL &&
        note_lasting(r, whose.pupil) &&
        subscribers_of_pupil(r->reading, whose.pupil, add_notification, r);
}

static bool add_only(struct response *r)
{
    Zhurnal__V1__ChangedDaysQuery later = *r->query;
    later.from_index = r->query->through_index;
    later.through_index = notifications_days_through(&r->reading->source.facts);
    r->has_later = later.through_index > later.from_index;
    const uint64_t class_id = day_differences_class_of(&r->claimed, r->only->pupil);
    return (!r->has_later || day_differences_open(&r->later, &r->reading->source, &later)) &&
        (class_id == 0 || add_pupil(r, (struct class_pupil){r->only->pupil, class_id}));
}

static bool add_from(struct response *r, uint64_t position)
{
    struct arena *arena = r->reading->source.arena;
    struct class_pupils pupils;
    bool ok = day_differences_list_pupils(&r->claimed, &pupils);
    r->reply->families = arena_alloc(arena, (pupils.n_at + 1) * sizeof *r->reply->families);
    ok = ok && r->reply->families != NULL;
    while (ok && position < pupils.n_at && r->reply->next_position == 0) {
        ok = add_pupil(r, *pupils.at[position++]);
        if (position < pupils.n_at && (r->changes >= CHANGES_MAX || arena->used >= ARENA_MAX)) {
            r->reply->next_position = position;
        }
    }
    return ok;
}

bool day_notifications_read(struct reading *reading, const Zhurnal__V1__ListNoticesRequest *asked,
    Zhurnal__V1__ListNoticesResponse *reply)
{
    const Zhurnal__V1__ChangedDaysQuery *query = asked->changed_days;
    Zhurnal__V1__NoticeRef ref = ZHURNAL__V1__NOTICE_REF__INIT;
    struct response r = {.reading = reading,
        .query = query,
        .only = asked->only,
        .reply = reply,
        .draft = ZHURNAL__V1__NOTICE__INIT};
    ref.index = query->through_index;
    ref.event = EVENT_OF_DAYS;
    r.draft.ref = &ref;
    r.draft.topic = ZHURNAL__V1__NOTICE_TOPIC__NOTICE_TOPIC_TIMETABLE;
    return day_differences_open(&r.claimed, &reading->source, query) &&
        (r.only != NULL ? add_only(&r) : add_from(&r, query->position));
}

/* ---- who was not reached ---- */

bool day_notifications_add_unreached(
    struct source *source, struct day_span days, Zhurnal__V1__GetTimetableResponse *reply)
{
    bool ok = true;
    for (uint32_t day = days.from; ok && day <= days.to; day = fact_day_beside(day, 1)) {
        struct facts_walk walk;
        struct fact_row row;
        struct fact_list list;
        facts_walk_open(&walk, &source->facts, ROW_UNREACHED, day, 0);
        while (ok && facts_walk_next(&walk, &row, &list)) {
            const struct fact *fact =
                facts_newest_in(&source->facts, list, KIND(FAMILIES_UNREACHED));
            const Zhurnal__V1__Event *event = fact != NULL ? source_event(source, fact) : NULL;
            ok = event == NULL || event->kind_case != KIND(FAMILIES_UNREACHED) ||
                event->families_unreached->unreached == 0 ||
                SOURCE_ADD(source, reply, unreached, event->families_unreached);
        }
        facts_walk_close(&walk);
    }
    return ok;
}
