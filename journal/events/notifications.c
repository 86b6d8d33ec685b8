/* What the school sends home: subscriptions, the progress of their notifications, and printouts. */
#include "journal/facts/notifications.h"

#include "base/sha256.h"
#include "journal/facts/derive.h"
#include "journal/facts/guardians.h"
#include "journal/facts/people.h"
#include "journal/rules/known.h"
#include "journal/rules/rights.h"
#include "journal/rules/validator.h"
#include "proto/short_names.h"

static uint64_t actor(const struct validation *j)
{
    return j->entry->draft->actor->person;
}

/* ---- subscriptions ---- */

static const Zhurnal__V1__NoticeChannel PUSH = ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_PUSH;

/* Below level 11 the validator does not see `device`, and so it accepts no push subscription. */
static bool is_channel(Zhurnal__V1__NoticeChannel channel, uint32_t device)
{
    if (device != 0) {
        return channel == PUSH && device <= NOTIFICATIONS_DEVICES_MAX;
    }
    return channel >= ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_EMAIL &&
        channel <= ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_APP;
}

static bool are_topics(
    const struct validation *j, const Zhurnal__V1__NoticeTopic *topics, size_t count)
{
    const Zhurnal__V1__NoticeTopic last = j->level >= LEVEL_OF_SIGNATURES
        ? ZHURNAL__V1__NOTICE_TOPIC__NOTICE_TOPIC_SUBSTITUTION
        : j->level >= LEVEL_OF_SECOND_YEAR ? ZHURNAL__V1__NOTICE_TOPIC__NOTICE_TOPIC_TIMETABLE
                                           : ZHURNAL__V1__NOTICE_TOPIC__NOTICE_TOPIC_MESSAGE;
    bool are_known = true;
    for (size_t i = 0; i < count && are_known; i++) {
        are_known = topics[i] >= ZHURNAL__V1__NOTICE_TOPIC__NOTICE_TOPIC_MARK && topics[i] <= last;
    }
    return are_known;
}

static bool is_digest_hour(uint32_t hour)
{
    enum { LAST_HOUR = 23 };
    return hour >= 1 && hour <= LAST_HOUR;
}

static bool check_topics(struct validation *j, const Zhurnal__V1__SubscriptionSet *set)
{
    return known_value(j,
        are_topics(j, set->topics, set->n_topics) &&
            are_topics(j, set->digest_topics, set->n_digest_topics) &&
            (set->n_digest_topics > 0 ? is_digest_hour(set->digest_hour)
                                      : set->n_topics > 0 && set->digest_hour == 0));
}

static bool rule_subscription_set(struct validation *j)
{
    const Zhurnal__V1__SubscriptionSet *set = j->event->subscription_set;
    return known_value(j,
               is_channel(set->channel, set->device) && set->address_part != 0 &&
                   (set->session != 0) == (set->device != 0)) &&
        check_topics(j, set);
}

/* Returns the index at which the first daily digest starts: where the old subscription's ended. */
static uint64_t first_digest_start(struct derivation *d, const struct fact *before)
{
    if (before == NULL || before->subscription.digest_hour == 0) {
        return d->fact.index;
    }
    const struct fact *taken = notifications_digests(d->facts, before->subscription.digest_hour);
    return notifications_digest_start(
        before, taken != NULL ? taken->notifications.through_index : 0);
}

static void add_subscription(struct derivation *d, uint32_t channel)
{
    const struct fact *before = notifications_subscription(
        d->facts, d->fact.author, notifications_place(channel, d->fact.subscription.device));
    d->fact.subscription.person = d->fact.author;
    d->fact.subscription.channel = (uint8_t)channel; /* The rule checked channel and topics. */
    d->fact.subscription.since_index =
        before != NULL ? before->subscription.since_index : d->fact.index;
    d->fact.subscription.digest_index = first_digest_start(d, before);
    derive_add(d);
}

static void derive_subscription_set(struct derivation *d)
{
    const Zhurnal__V1__SubscriptionSet *e = d->event->subscription_set;
    for (size_t i = 0; i < e->n_topics; i++) {
        d->fact.subscription.topics |= (uint8_t)(1U << e->topics[i]);
    }
    for (size_t i = 0; i < e->n_digest_topics; i++) {
        d->fact.subscription.digest_topics |= (uint8_t)(1U << e->digest_topics[i]);
    }
    d->fact.subscription.digest_hour = (uint8_t)e->digest_hour;
    d->fact.subscription.device = (uint8_t)e->device;
    d->fact.subscription.session = e->session;
    d->fact.subscription.with_day_texts = e->with_day_texts;
    add_subscription(d, (uint32_t)e->channel);
}

static void rows_of_subscription(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_SUBSCRIPTION, fact->subscription.person,
        notifications_place(fact->subscription.channel, fact->subscription.device));
}

static struct event_scope scope_of_subscription(const struct fact *fact)
{
    return (struct event_scope){.person = fact->subscription.person, .is_private = true};
}

const struct event_row event_subscription_set = {
    .kind = KIND(SUBSCRIPTION_SET),
    .level = 4,
    .by = BY_FAMILY | BY_ALL_WHO_RECORD,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT | EVENT_HAS_SECRET_PARTS | EVENT_WAS_OF_FAMILIES |
        EVENT_IS_OF_ACCOUNT,
    .persons = {PERSONS_UNMERGED},
    .texts = TEXTS_OF_AUTHOR,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "",
    .needs = "",
    .meaning = "a subscription (подписка) to notifications by e-mail, SMS or app; they are sent at "
               "once or in a daily digest, depending on the topic",
    .russian = "Подписка",
    .rule = rule_subscription_set,
    .derive = derive_subscription_set,
    .stored_in = rows_of_subscription,
    .scope = scope_of_subscription,
};

static bool rule_subscription_ended(struct validation *j)
{
    const Zhurnal__V1__SubscriptionEnded *ended = j->event->subscription_ended;
    const uint64_t place = notifications_place((uint32_t)ended->channel, ended->device);
    return notifications_subscription(j->facts, actor(j), place) != NULL ||
        validator_refuse_about(j, RULE_NOTHING_TO_END, actor(j));
}

static void derive_subscription_ended(struct derivation *d)
{
    d->fact.subscription.device = (uint8_t)d->event->subscription_ended->device;
    add_subscription(d, (uint32_t)d->event->subscription_ended->channel);
}

const struct event_row event_subscription_ended = {
    .kind = KIND(SUBSCRIPTION_ENDED),
    .level = 4,
    .by = BY_FAMILY | BY_ALL_WHO_RECORD,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT | EVENT_WAS_OF_FAMILIES | EVENT_IS_OF_ACCOUNT,
    .persons = {PERSONS_UNMERGED},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "",
    .needs = "the subscription",
    .meaning = "the subscription ends, and no more notifications are sent to its address",
    .russian = "Отказ от подписки",
    .rule = rule_subscription_ended,
    .derive = derive_subscription_ended,
    .stored_in = rows_of_subscription,
    .scope = scope_of_subscription,
};

/* ---- pushes ---- */

static bool rule_push_ended(struct validation *j)
{
    const Zhurnal__V1__PushEnded *ended = j->event->push_ended;
    return notifications_subscription(
               j->facts, ended->person, notifications_place(PUSH, ended->device)) != NULL ||
        validator_refuse_about(j, RULE_NOTHING_TO_END, ended->person);
}

static void derive_push_ended(struct derivation *d)
{
    d->fact.subscription.person = d->event->push_ended->person;
    d->fact.subscription.channel = (uint8_t)PUSH;
    d->fact.subscription.device = (uint8_t)d->event->push_ended->device;
    derive_add(d);
}

const struct event_row event_push_ended = {
    .kind = KIND(PUSH_ENDED),
    .level = 11,
    .by = BY_SYSTEM,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT | EVENT_IS_OF_ACCOUNT,
    .persons = {PERSONS_UNMERGED},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "the subscription",
    .meaning = "the push service no longer knows a device, so no push notification (уведомление на "
               "устройстве) is sent to it",
    .russian = "Уведомления на устройстве выключены",
    .rule = rule_push_ended,
    .derive = derive_push_ended,
    .stored_in = rows_of_subscription,
    .scope = scope_of_subscription,
};

/* ---- calendars ---- */

static bool rule_calendar_address_set(struct validation *j)
{
    uint64_t pupil = j->event->calendar_address_set->pupil;
    const bool is_guardian = guardians_is(j->facts, actor(j), pupil, j->today);
    bool is_own = j->entry->draft->actor->role == ZHURNAL__V1__ROLE__ROLE_PUPIL ? pupil == actor(j)
                                                                                : is_guardian;
    return is_own || validator_refuse_about(j, RULE_NOT_OWN_PUPIL, pupil);
}

static void derive_calendar_address_set(struct derivation *d)
{
    d->fact.calendar_address.person = d->fact.author;
    d->fact.calendar_address.pupil = d->event->calendar_address_set->pupil;
    d->fact.calendar_address.ended = d->event->calendar_address_set->ended;
    derive_add(d);
}

static void rows_of_calendar_address(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(
        rows, ROW_CALENDAR_ADDRESS, fact->calendar_address.person, fact->calendar_address.pupil);
}

static struct event_scope scope_of_calendar_address(const struct fact *fact)
{
    return (struct event_scope){.person = fact->calendar_address.person, .is_private = true};
}

const struct event_row event_calendar_address_set = {
    .kind = KIND(CALENDAR_ADDRESS_SET),
    .level = 10,
    .by = BY_FAMILY,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT | EVENT_IS_OF_ACCOUNT,
    .persons = {PERSONS_UNMERGED},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "the pupil",
    .meaning = "creates or revokes the URL (адрес календаря) that serves a pupil's timetable as a "
               "calendar",
    .russian = "Адрес календаря",
    .rule = rule_calendar_address_set,
    .derive = derive_calendar_address_set,
    .stored_in = rows_of_calendar_address,
    .scope = scope_of_calendar_address,
};

/* ---- delivery ---- */

static bool check_progress(struct validation *j, uint64_t taken, uint64_t from, uint64_t through)
{
    if (from != taken) {
        return validator_refuse(j, RULE_TAKEN_OVER);
    }
    /* A sender may not claim future entries: nobody would ever send their notifications. */
    return known_value(j, through < j->index && through > from);
}

static bool rule_notice_progress(struct validation *j)
{
    const Zhurnal__V1__NoticeProgress *progress = j->event->notice_progress;
    return check_progress(
        j, notifications_through(j->facts), progress->from_index, progress->through_index);
}

static void derive_notice_progress(struct derivation *d)
{
    d->fact.notifications.through_index = d->event->notice_progress->through_index;
    derive_add(d);
}

static void rows_of_progress(struct fact_rows *rows, const struct fact *fact)
{
    (void)fact;
    fact_rows_add_one(rows, ROW_NOTIFICATIONS);
}

const struct event_row event_notice_progress = {
    .kind = KIND(NOTICE_PROGRESS),
    .level = 4,
    .by = BY_SYSTEM,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT | EVENT_IS_UNWATCHED,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "the previous NoticeProgress",
    .meaning = "a front end claims the notifications for a range of entries, before it sends them",
    .russian = "Рассылка уведомлений",
    .rule = rule_notice_progress,
    .derive = derive_notice_progress,
    .stored_in = rows_of_progress,
    .scope = event_scope_of_school,
};

static bool rule_digest_progress(struct validation *j)
{
    const Zhurnal__V1__DigestProgress *progress = j->event->digest_progress;
    if (!known_value(j, is_digest_hour(progress->hour))) {
        return false;
    }
    if (j->event->day > j->today) {
        return validator_refuse(j, RULE_IN_FUTURE);
    }
    const struct fact *taken = notifications_digests(j->facts, progress->hour);
    return check_progress(j, taken != NULL ? taken->notifications.through_index : 0,
        progress->from_index, progress->through_index);
}

static void derive_digest_progress(struct derivation *d)
{
    d->fact.notifications.through_index = d->event->digest_progress->through_index;
    d->fact.notifications.hour = (uint8_t)d->event->digest_progress->hour;
    derive_add(d);
}

static void rows_of_digests(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_DIGESTS, fact->notifications.hour, 0);
}

const struct event_row event_digest_progress = {
    .kind = KIND(DIGEST_PROGRESS),
    .level = LEVEL_OF_SECOND_YEAR,
    .by = BY_SYSTEM,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT | EVENT_IS_UNWATCHED,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "the previous DigestProgress",
    .meaning = "a front end claims the daily digests (сводка) of one hour, before it sends them",
    .russian = "Рассылка сводок",
    .rule = rule_digest_progress,
    .derive = derive_digest_progress,
    .stored_in = rows_of_digests,
    .scope = event_scope_of_school,
};

static bool rule_days_progress(struct validation *j)
{
    const Zhurnal__V1__DaysProgress *progress = j->event->days_progress;
    if (j->event->day > j->today) {
        return validator_refuse(j, RULE_IN_FUTURE);
    }
    return check_progress(
        j, notifications_days_through(j->facts), progress->from_index, progress->through_index);
}

static void derive_days_progress(struct derivation *d)
{
    const struct fact *before = notifications_days(d->facts);
    d->fact.notifications.through_index = d->event->days_progress->through_index;
    d->fact.notifications.first_index =
        before != NULL ? before->notifications.first_index : d->fact.notifications.through_index;
    derive_add(d);
}

static void rows_of_days(struct fact_rows *rows, const struct fact *fact)
{
    (void)fact;
    fact_rows_add_one(rows, ROW_DAYS_TOLD);
}

const struct event_row event_days_progress = {
    .kind = KIND(DAYS_PROGRESS),
    .level = LEVEL_OF_FAMILIES,
    .by = BY_SYSTEM,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT | EVENT_IS_UNWATCHED | EVENT_HAS_NO_LIMIT,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "the previous DaysProgress",
    .meaning =
        "a front end claims the notifications about changed school days, before it sends them",
    .russian = "Рассылка изменений дня",
    .rule = rule_days_progress,
    .derive = derive_days_progress,
    .stored_in = rows_of_days,
    .scope = event_scope_of_school,
};

static bool rule_families_unreached(struct validation *j)
{
    const Zhurnal__V1__FamiliesUnreached *e = j->event->families_unreached;
    return known_days(j, e->changed_day, e->changed_day) &&
        known_value(j,
            e->through_index != 0 && e->through_index < j->index &&
                (uint64_t)e->unsubscribed + e->unreached <= e->families);
}

static void derive_families_unreached(struct derivation *d)
{
    d->fact.notifications.through_index = d->event->families_unreached->through_index;
    d->fact.notifications.changed_day = d->event->families_unreached->changed_day;
    derive_add(d);
}

static void rows_of_unreached(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(
        rows, ROW_UNREACHED, fact->notifications.changed_day, fact->notifications.through_index);
}

const struct event_row event_families_unreached = {
    .kind = KIND(FAMILIES_UNREACHED),
    .level = LEVEL_OF_FAMILIES,
    .by = BY_SYSTEM,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT | EVENT_IS_UNWATCHED | EVENT_HAS_NO_LIMIT,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "",
    .meaning = "a front end says how many families it has not told of a changed school day yet",
    .russian = "Семьи без уведомления",
    .rule = rule_families_unreached,
    .derive = derive_families_unreached,
    .stored_in = rows_of_unreached,
    .scope = event_scope_of_school,
};

static bool check_notification(struct validation *j, const Zhurnal__V1__NoticeRef *notification)
{
    bool is_whole = notification != NULL && notification->index != 0 && notification->event != 0 &&
        notification->person != 0 && is_channel(notification->channel, notification->device);
    return is_whole || validator_refuse(j, RULE_VALUE_MISSING);
}

static bool rule_notice_delivered(struct validation *j)
{
    return check_notification(j, j->event->notice_delivered->notice);
}

const struct event_row event_notice_delivered = {
    .kind = KIND(NOTICE_DELIVERED),
    .level = 4,
    .by = BY_SYSTEM,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT | EVENT_LEAVES_NO_FACT,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "",
    .needs = "",
    .meaning = "a provider has accepted a notification (уведомление), and has given it an id",
    .russian = "Уведомление доставлено",
    .rule = rule_notice_delivered,
};

static bool rule_notice_failed(struct validation *j)
{
    return check_notification(j, j->event->notice_failed->notice);
}

const struct event_row event_notice_failed = {
    .kind = KIND(NOTICE_FAILED),
    .level = 4,
    .by = BY_SYSTEM,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT | EVENT_LEAVES_NO_FACT,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "",
    .needs = "",
    .meaning = "a notification could not be passed to the provider, and is not tried again",
    .russian = "Уведомление не доставлено",
    .rule = rule_notice_failed,
};

static bool rule_address_rested(struct validation *j)
{
    const Zhurnal__V1__AddressRested *e = j->event->address_rested;
    if (!is_channel(e->channel, 0) || e->subscription_index == 0) {
        return validator_refuse(j, RULE_VALUE_MISSING);
    }
    const struct fact *set = notifications_subscription(j->facts, e->person, (uint32_t)e->channel);
    return (set != NULL && set->index == e->subscription_index) ||
        validator_refuse_about(j, RULE_NOTHING_TO_END, e->person);
}

static void derive_address_rested(struct derivation *d)
{
    const Zhurnal__V1__AddressRested *e = d->event->address_rested;
    d->fact.address_rested.person = e->person;
    d->fact.address_rested.subscription_index = e->subscription_index;
    d->fact.address_rested.code = e->code;
    d->fact.address_rested.channel = (uint8_t)e->channel;
    derive_add(d);
}

static void rows_of_rest(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_SUBSCRIPTION, fact->address_rested.person,
        notifications_rest_key(fact->address_rested.channel));
}

static struct event_scope scope_of_rest(const struct fact *fact)
{
    return (struct event_scope){.person = fact->address_rested.person, .is_private = true};
}

const struct event_row event_address_rested = {
    .kind = KIND(ADDRESS_RESTED),
    .level = 11,
    .by = BY_SYSTEM,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT,
    .persons = {PERSONS_UNMERGED},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "the subscription",
    .meaning = "a server keeps refusing an address (адрес), so the address gets no notifications "
               "for a week",
    .russian = "Адрес не принимает уведомлений",
    .rule = rule_address_rested,
    .derive = derive_address_rested,
    .stored_in = rows_of_rest,
    .scope = scope_of_rest,
};

/* ---- printed diaries ---- */

/* A guardian may ask for his own child, and the secretary for anybody who came to the school. */
static bool check_asker(struct validation *j, uint64_t pupil)
{
    if ((int)j->entry->draft->actor->role != ZHURNAL__V1__ROLE__ROLE_GUARDIAN) {
        return known_pupil(j, pupil) != NULL;
    }
    return guardians_is(j->facts, actor(j), pupil, j->today) ||
        validator_refuse_about(j, RULE_NOT_OWN_PUPIL, pupil);
}

static bool rule_printout_requested(struct validation *j)
{
    return check_asker(j, j->event->printout_requested->pupil);
}

static void derive_printout_requested(struct derivation *d)
{
    const Zhurnal__V1__PrintoutRequested *e = d->event->printout_requested;
    d->fact.printout.pupil = e->pupil;
    d->fact.printout.weekly = e->weekly;
    derive_add(d);
}

static void rows_of_request(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_PRINTOUT, fact->printout.pupil, 0);
}

static struct event_scope scope_of_printout(const struct fact *fact)
{
    return (struct event_scope){.person = fact->printout.pupil, .is_private = true};
}

const struct event_row event_printout_requested = {
    .kind = KIND(PRINTOUT_REQUESTED),
    .level = 4,
    .by = BY_GUARDIAN | BY_SECRETARY,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT,
    .persons = {PERSONS_NAMED, PERSON_AT(printout.pupil)},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "",
    .needs = "the pupil",
    .meaning = "a parent asks for a printout of the diary (распечатка), each week or once",
    .russian = "Просьба о распечатке",
    .rule = rule_printout_requested,
    .derive = derive_printout_requested,
    .stored_in = rows_of_request,
    .scope = scope_of_printout,
};

static bool rule_printout_ended(struct validation *j)
{
    uint64_t pupil = j->event->printout_ended->pupil;
    return check_asker(j, pupil) &&
        (notifications_printout(j->facts, pupil) != NULL ||
            validator_refuse_about(j, RULE_NOTHING_TO_END, pupil));
}

static void derive_printout_ended(struct derivation *d)
{
    d->fact.printout.pupil = d->event->printout_ended->pupil;
    derive_add(d);
}

const struct event_row event_printout_ended = {
    .kind = KIND(PRINTOUT_ENDED),
    .level = 4,
    .by = BY_GUARDIAN | BY_SECRETARY,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT,
    .persons = {PERSONS_NAMED, PERSON_AT(printout.pupil)},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "",
    .needs = "the request",
    .meaning = "ends the request for printouts of the diary",
    .russian = "Отказ от распечатки",
    .rule = rule_printout_ended,
    .derive = derive_printout_ended,
    .stored_in = rows_of_request,
    .scope = scope_of_printout,
};

/* A class teacher may print only for her own class. */
static bool check_own_class(struct validation *j, uint64_t class_id)
{
    const Zhurnal__V1__Actor *actor = j->entry->draft->actor;
    return (int)actor->role != ZHURNAL__V1__ROLE__ROLE_CLASS_TEACHER ||
        people_class_teacher(j->facts, actor->person, class_id, j->today) != NULL ||
        validator_refuse_about(j, RULE_ROLE_MAY_NOT, class_id);
}

/* A report card is printed also after the pupil has left the class. */
static bool check_card(struct validation *j, const Zhurnal__V1__PrintoutIssued *issued)
{
    if (known_pupil(j, issued->pupil) == NULL) {
        return false;
    }
    const uint64_t person = j->entry->draft->actor->person;
    const struct fact *then = people_enrolment(j->facts, issued->pupil, issued->to_day);
    return (then != NULL &&
               people_class_teacher(j->facts, person, then->move.to, j->today) != NULL) ||
        rights_to_pupil(j, issued->pupil);
}

static bool is_for_founder(const Zhurnal__V1__PrintoutIssued *issued)
{
    return issued->printout_kind == ZHURNAL__V1__PRINTOUT_KIND__PRINTOUT_KIND_FOUNDER;
}

static bool check_printout_of_year(struct validation *j, const Zhurnal__V1__PrintoutIssued *issued)
{
    const Zhurnal__V1__Role role = j->entry->draft->actor->role;
    const bool is_council =
        issued->printout_kind == ZHURNAL__V1__PRINTOUT_KIND__PRINTOUT_KIND_COUNCIL;
    if (is_for_founder(issued) && j->level < LEVEL_OF_FAMILIES) {
        return validator_refuse(j, RULE_VALUE_MISSING);
    }
    switch ((int)issued->printout_kind) {
    case ZHURNAL__V1__PRINTOUT_KIND__PRINTOUT_KIND_CARD:
    case ZHURNAL__V1__PRINTOUT_KIND__PRINTOUT_KIND_LEAVER:
        return known_value(j, issued->of_case == ZHURNAL__V1__PRINTOUT_ISSUED__OF_PUPIL) &&
            check_card(j, issued);
    case ZHURNAL__V1__PRINTOUT_KIND__PRINTOUT_KIND_COUNCIL:
    case ZHURNAL__V1__PRINTOUT_KIND__PRINTOUT_KIND_ARCHIVE:
    case ZHURNAL__V1__PRINTOUT_KIND__PRINTOUT_KIND_FOUNDER:
        return known_value(j, issued->of_case == ZHURNAL__V1__PRINTOUT_ISSUED__OF_YEAR) &&
            known_year(j, issued->year) != NULL &&
            (role == ZHURNAL__V1__ROLE__ROLE_HEAD ||
                (is_council && role == ZHURNAL__V1__ROLE__ROLE_DEPUTY) ||
                validator_refuse(j, RULE_ROLE_MAY_NOT));
    default:
        return validator_refuse(j, RULE_VALUE_MISSING);
    }
}

static bool check_printed(struct validation *j)
{
    const Zhurnal__V1__PrintoutIssued *issued = j->event->printout_issued;
    switch ((int)issued->printout_kind) {
    case ZHURNAL__V1__PRINTOUT_KIND__PRINTOUT_KIND_PAGE:
        return known_page(j, issued->page) != NULL;
    case ZHURNAL__V1__PRINTOUT_KIND__PRINTOUT_KIND_DIARY:
        return known_pupil(j, issued->pupil) != NULL && rights_to_pupil(j, issued->pupil);
    case ZHURNAL__V1__PRINTOUT_KIND__PRINTOUT_KIND_LIST:
    case ZHURNAL__V1__PRINTOUT_KIND__PRINTOUT_KIND_JOURNAL:
        return known_class(j, issued->class_id, 0) != NULL && check_own_class(j, issued->class_id);
    default:
        return known_value(j, j->level >= LEVEL_OF_SECOND_YEAR) &&
            check_printout_of_year(j, issued);
    }
}

static bool rule_printout_issued(struct validation *j)
{
    const Zhurnal__V1__PrintoutIssued *issued = j->event->printout_issued;
    if (issued->sha256.len != SHA256_SIZE) {
        return validator_refuse(j, RULE_VALUE_MISSING);
    }
    return known_days(j, issued->from_day, issued->to_day) && check_printed(j);
}

/* Printing a diary that a family has requested stores a fact, so that the request (or this week of
 * it) counts as done. So does the page for the founder, so that the head is not asked again. */
static void derive_printout_issued(struct derivation *d)
{
    const Zhurnal__V1__PrintoutIssued *e = d->event->printout_issued;
    if (is_for_founder(e)) {
        derive_add(d);
        return;
    }
    bool is_diary = e->of_case == ZHURNAL__V1__PRINTOUT_ISSUED__OF_PUPIL &&
        (int)e->printout_kind == ZHURNAL__V1__PRINTOUT_KIND__PRINTOUT_KIND_DIARY;
    const struct fact *asked = is_diary ? notifications_printout(d->facts, e->pupil) : NULL;
    if (asked == NULL) {
        return;
    }
    uint32_t before = notifications_printed_to(d->facts, e->pupil);
    d->fact.printout.pupil = e->pupil;
    d->fact.printout.weekly = asked->printout.weekly;
    d->fact.printout.to_day = e->to_day > before ? e->to_day : before;
    derive_add(d);
}

/* A printed diary replaces a one-time request for it. A weekly request stays in force. */
static void rows_of_printout(struct fact_rows *rows, const struct fact *fact)
{
    if (fact->printout.pupil == 0) {
        fact_rows_add_one(rows, ROW_AUDITS);
        return;
    }
    fact_rows_add(rows, ROW_PRINTOUT, fact->printout.pupil, 1);
    if (!fact->printout.weekly) {
        rows_of_request(rows, fact);
    }
}

const struct event_row event_printout_issued = {
    .kind = KIND(PRINTOUT_ISSUED),
    .level = 4,
    .by = BY_HEADS | BY_CLASS_TEACHER | BY_SECRETARY,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT,
    .persons = {PERSONS_NAMED, PERSON_AT(printout.pupil)},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "",
    .needs = "the page, the pupil or the class",
    .meaning = "a printout (распечатка) or an archive was made; the event has the hash of its text",
    .russian = "Распечатка",
    .rule = rule_printout_issued,
    .derive = derive_printout_issued,
    .stored_in = rows_of_printout,
    .scope = scope_of_printout,
};
