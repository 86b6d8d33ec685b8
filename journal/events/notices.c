/* What the school sends home: subscriptions, how far their notices are sent, and printouts. */
#include "journal/facts/notices.h"

#include "base/sha256.h"
#include "journal/entry/kind.h"
#include "journal/facts/derive.h"
#include "journal/facts/people.h"
#include "journal/rules/judge.h"
#include "journal/rules/known.h"
#include "journal/rules/rights.h"

static uint64_t actor(const struct judgement *j)
{
    return j->entry->draft->actor->person;
}

/* ---- subscriptions ---- */

static bool is_channel(Zhurnal__V1__NoticeChannel channel)
{
    return channel >= ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_EMAIL &&
        channel <= ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_APP;
}

static bool rule_subscription_set(struct judgement *j)
{
    const Zhurnal__V1__SubscriptionSet *set = j->event->subscription_set;
    bool is_whole = is_channel(set->channel) && set->n_topics > 0 && set->address_part != 0;
    for (size_t i = 0; i < set->n_topics && is_whole; i++) {
        is_whole = set->topics[i] >= ZHURNAL__V1__NOTICE_TOPIC__NOTICE_TOPIC_MARK &&
            set->topics[i] <= ZHURNAL__V1__NOTICE_TOPIC__NOTICE_TOPIC_MESSAGE;
    }
    return is_whole || judge_refuse(j, RULE_VALUE_MISSING);
}

static void add_subscription(struct derivation *d, uint32_t channel)
{
    const struct fact *before = notices_subscription(d->facts, d->fact.author, channel);
    d->fact.subscription.person = d->fact.author;
    d->fact.subscription.channel = (uint8_t)channel; /* The rule has checked it, and the topics. */
    d->fact.subscription.since_index =
        before != NULL ? before->subscription.since_index : d->fact.index;
    derive_add(d);
}

static void derive_subscription_set(struct derivation *d)
{
    const Zhurnal__V1__SubscriptionSet *e = d->event->subscription_set;
    for (size_t i = 0; i < e->n_topics; i++) {
        d->fact.subscription.topics |= (uint8_t)(1U << e->topics[i]);
    }
    add_subscription(d, (uint32_t)e->channel);
}

static void rows_of_subscription(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_SUBSCRIPTION, fact->subscription.person, fact->subscription.channel);
}

static struct event_scope scope_of_subscription(const struct fact *fact)
{
    return (struct event_scope){.person = fact->subscription.person, .is_private = true};
}

const struct event_row event_subscription_set = {
    .kind = KIND(SUBSCRIPTION_SET),
    .level = 4,
    .by = BY_FAMILY,
    .flags = EVENT_IS_ACT | EVENT_IS_KEPT | EVENT_HAS_SECRET_PARTS,
    .needs = "",
    .meaning =
        "a subscription (подписка) to e-mail, SMS or app: one notice for each fact of its topics",
    .russian = "Подписка",
    .rule = rule_subscription_set,
    .derive = derive_subscription_set,
    .stored_in = rows_of_subscription,
    .scope = scope_of_subscription,
};

static bool rule_subscription_ended(struct judgement *j)
{
    uint32_t channel = (uint32_t)j->event->subscription_ended->channel;
    return notices_subscription(j->facts, actor(j), channel) != NULL ||
        judge_refuse_about(j, RULE_NOTHING_TO_END, actor(j));
}

static void derive_subscription_ended(struct derivation *d)
{
    add_subscription(d, (uint32_t)d->event->subscription_ended->channel);
}

const struct event_row event_subscription_ended = {
    .kind = KIND(SUBSCRIPTION_ENDED),
    .level = 4,
    .by = BY_FAMILY,
    .flags = EVENT_IS_ACT | EVENT_IS_KEPT,
    .needs = "the subscription",
    .meaning = "nothing more is sent there",
    .russian = "Отказ от подписки",
    .rule = rule_subscription_ended,
    .derive = derive_subscription_ended,
    .stored_in = rows_of_subscription,
    .scope = scope_of_subscription,
};

/* ---- calendars ---- */

static bool rule_calendar_address_set(struct judgement *j)
{
    uint64_t pupil = j->event->calendar_address_set->pupil;
    const struct fact *link = people_guardian(j->facts, actor(j), pupil, j->today);
    bool is_own = j->entry->draft->actor->role == ZHURNAL__V1__ROLE__ROLE_PUPIL
        ? pupil == actor(j)
        : link != NULL && !link->guardian.restricted;
    return is_own || judge_refuse_about(j, RULE_NOT_OWN_PUPIL, pupil);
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
    .flags = EVENT_IS_ACT | EVENT_IS_KEPT,
    .needs = "the pupil",
    .meaning = "makes or ends the address (адрес календаря) of a pupil's timetable as a calendar",
    .russian = "Адрес календаря",
    .rule = rule_calendar_address_set,
    .derive = derive_calendar_address_set,
    .stored_in = rows_of_calendar_address,
    .scope = scope_of_calendar_address,
};

/* ---- delivery ---- */

static bool rule_notice_progress(struct judgement *j)
{
    const Zhurnal__V1__NoticeProgress *progress = j->event->notice_progress;
    if (progress->from_index != notices_through(j->facts)) {
        return judge_refuse(j, RULE_TAKEN_OVER);
    }
    /* Entries to come have no notices yet: whoever took them over would keep them from everybody.
     */
    bool is_past = progress->through_index < j->index;
    return (is_past && progress->through_index > progress->from_index) ||
        judge_refuse(j, RULE_VALUE_MISSING);
}

static void derive_notice_progress(struct derivation *d)
{
    d->fact.notices.through_index = d->event->notice_progress->through_index;
    derive_add(d);
}

static void rows_of_progress(struct fact_rows *rows, const struct fact *fact)
{
    (void)fact;
    fact_rows_add_one(rows, ROW_NOTICES);
}

const struct event_row event_notice_progress = {
    .kind = KIND(NOTICE_PROGRESS),
    .level = 4,
    .by = BY_SYSTEM,
    .flags = EVENT_IS_ACT | EVENT_IS_KEPT,
    .needs = "the NoticeProgress that it goes on from",
    .meaning = "a front end takes over the notices of some entries, before it sends them",
    .russian = "Рассылка уведомлений",
    .rule = rule_notice_progress,
    .derive = derive_notice_progress,
    .stored_in = rows_of_progress,
    .scope = event_scope_of_school,
};

static bool check_notice(struct judgement *j, const Zhurnal__V1__NoticeRef *notice)
{
    bool is_whole = notice != NULL && notice->index != 0 && notice->event != 0 &&
        notice->person != 0 && is_channel(notice->channel);
    return is_whole || judge_refuse(j, RULE_VALUE_MISSING);
}

static bool rule_notice_delivered(struct judgement *j)
{
    return check_notice(j, j->event->notice_delivered->notice);
}

const struct event_row event_notice_delivered = {
    .kind = KIND(NOTICE_DELIVERED),
    .level = 4,
    .by = BY_SYSTEM,
    .flags = EVENT_IS_ACT | EVENT_IS_KEPT | EVENT_LEAVES_NO_FACT,
    .needs = "",
    .meaning = "a provider took a notice (уведомление) over, under an id of its own",
    .russian = "Уведомление доставлено",
    .rule = rule_notice_delivered,
};

static bool rule_notice_failed(struct judgement *j)
{
    return check_notice(j, j->event->notice_failed->notice);
}

const struct event_row event_notice_failed = {
    .kind = KIND(NOTICE_FAILED),
    .level = 4,
    .by = BY_SYSTEM,
    .flags = EVENT_IS_ACT | EVENT_IS_KEPT | EVENT_LEAVES_NO_FACT,
    .needs = "",
    .meaning = "a notice could not be handed over, and is not tried again",
    .russian = "Уведомление не доставлено",
    .rule = rule_notice_failed,
};

static bool rule_address_rested(struct judgement *j)
{
    const Zhurnal__V1__AddressRested *e = j->event->address_rested;
    if (!is_channel(e->channel) || e->subscription_index == 0) {
        return judge_refuse(j, RULE_VALUE_MISSING);
    }
    const struct fact *set = notices_subscription(j->facts, e->person, (uint32_t)e->channel);
    return (set != NULL && set->index == e->subscription_index) ||
        judge_refuse_about(j, RULE_NOTHING_TO_END, e->person);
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
        notices_rest_key(fact->address_rested.channel));
}

static struct event_scope scope_of_rest(const struct fact *fact)
{
    return (struct event_scope){.person = fact->address_rested.person, .is_private = true};
}

const struct event_row event_address_rested = {
    .kind = KIND(ADDRESS_RESTED),
    .level = 11,
    .by = BY_SYSTEM,
    .flags = EVENT_IS_ACT | EVENT_IS_KEPT,
    .needs = "the subscription",
    .meaning = "a server keeps refusing an address (адрес), so it gets no notices for a week",
    .russian = "Адрес не принимает уведомлений",
    .rule = rule_address_rested,
    .derive = derive_address_rested,
    .stored_in = rows_of_rest,
    .scope = scope_of_rest,
};

/* ---- printed diaries ---- */

/* A guardian asks for his own child, and the secretary for whoever came to the school. */
static bool check_asker(struct judgement *j, uint64_t pupil)
{
    if ((int)j->entry->draft->actor->role != ZHURNAL__V1__ROLE__ROLE_GUARDIAN) {
        return known_pupil(j, pupil) != NULL;
    }
    const struct fact *link = people_guardian(j->facts, actor(j), pupil, j->today);
    return (link != NULL && !link->guardian.restricted) ||
        judge_refuse_about(j, RULE_NOT_OWN_PUPIL, pupil);
}

static bool rule_printout_requested(struct judgement *j)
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
    .flags = EVENT_IS_ACT | EVENT_IS_KEPT,
    .needs = "the pupil",
    .meaning = "the diary on paper (распечатка), each week or once, as the parent asked",
    .russian = "Просьба о распечатке",
    .rule = rule_printout_requested,
    .derive = derive_printout_requested,
    .stored_in = rows_of_request,
    .scope = scope_of_printout,
};

static bool rule_printout_ended(struct judgement *j)
{
    uint64_t pupil = j->event->printout_ended->pupil;
    return check_asker(j, pupil) &&
        (notices_printout(j->facts, pupil) != NULL ||
            judge_refuse_about(j, RULE_NOTHING_TO_END, pupil));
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
    .flags = EVENT_IS_ACT | EVENT_IS_KEPT,
    .needs = "the request",
    .meaning = "no more of them",
    .russian = "Отказ от распечатки",
    .rule = rule_printout_ended,
    .derive = derive_printout_ended,
    .stored_in = rows_of_request,
    .scope = scope_of_printout,
};

/* A class teacher prints what is of the own class. */
static bool check_own_class(struct judgement *j, uint64_t class_id)
{
    const Zhurnal__V1__Actor *actor = j->entry->draft->actor;
    return (int)actor->role != ZHURNAL__V1__ROLE__ROLE_CLASS_TEACHER ||
        people_class_teacher(j->facts, actor->person, class_id, j->today) != NULL ||
        judge_refuse_about(j, RULE_ROLE_MAY_NOT, class_id);
}

/* A report card is printed also after the pupil has left the class. */
static bool check_card(struct judgement *j, const Zhurnal__V1__PrintoutIssued *issued)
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

static bool check_paper_of_year(struct judgement *j, const Zhurnal__V1__PrintoutIssued *issued)
{
    const Zhurnal__V1__Role role = j->entry->draft->actor->role;
    const bool is_council =
        issued->printout_kind == ZHURNAL__V1__PRINTOUT_KIND__PRINTOUT_KIND_COUNCIL;
    switch ((int)issued->printout_kind) {
    case ZHURNAL__V1__PRINTOUT_KIND__PRINTOUT_KIND_CARD:
    case ZHURNAL__V1__PRINTOUT_KIND__PRINTOUT_KIND_LEAVER:
        return known_value(j, issued->of_case == ZHURNAL__V1__PRINTOUT_ISSUED__OF_PUPIL) &&
            check_card(j, issued);
    case ZHURNAL__V1__PRINTOUT_KIND__PRINTOUT_KIND_COUNCIL:
    case ZHURNAL__V1__PRINTOUT_KIND__PRINTOUT_KIND_ARCHIVE:
        return known_value(j, issued->of_case == ZHURNAL__V1__PRINTOUT_ISSUED__OF_YEAR) &&
            known_year(j, issued->year) != NULL &&
            (role == ZHURNAL__V1__ROLE__ROLE_HEAD ||
                (is_council && role == ZHURNAL__V1__ROLE__ROLE_DEPUTY) ||
                judge_refuse(j, RULE_ROLE_MAY_NOT));
    default:
        return judge_refuse(j, RULE_VALUE_MISSING);
    }
}

static bool check_printed(struct judgement *j)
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
        return known_value(j, j->level >= LEVEL_OF_SECOND_YEAR) && check_paper_of_year(j, issued);
    }
}

static bool rule_printout_issued(struct judgement *j)
{
    const Zhurnal__V1__PrintoutIssued *issued = j->event->printout_issued;
    if (issued->sha256.len != SHA256_SIZE) {
        return judge_refuse(j, RULE_VALUE_MISSING);
    }
    return known_days(j, issued->from_day, issued->to_day) && check_printed(j);
}

/* Only a diary that somebody asked for leaves a fact. It settles a single request, or one week of a
 * weekly request. */
static void derive_printout_issued(struct derivation *d)
{
    const Zhurnal__V1__PrintoutIssued *e = d->event->printout_issued;
    bool is_diary = e->of_case == ZHURNAL__V1__PRINTOUT_ISSUED__OF_PUPIL &&
        (int)e->printout_kind == ZHURNAL__V1__PRINTOUT_KIND__PRINTOUT_KIND_DIARY;
    const struct fact *asked = is_diary ? notices_printout(d->facts, e->pupil) : NULL;
    if (asked == NULL) {
        return;
    }
    uint32_t before = notices_printed_to(d->facts, e->pupil);
    d->fact.printout.pupil = e->pupil;
    d->fact.printout.weekly = asked->printout.weekly;
    d->fact.printout.to_day = e->to_day > before ? e->to_day : before;
    derive_add(d);
}

/* The fact takes the place of a single request. A weekly request goes on. */
static void rows_of_printout(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_PRINTOUT, fact->printout.pupil, 1);
    if (!fact->printout.weekly) {
        rows_of_request(rows, fact);
    }
}

const struct event_row event_printout_issued = {
    .kind = KIND(PRINTOUT_ISSUED),
    .level = 4,
    .by = BY_HEADS | BY_CLASS_TEACHER | BY_SECRETARY,
    .flags = EVENT_IS_ACT | EVENT_IS_KEPT,
    .needs = "the page, the pupil or the class",
    .meaning = "a paper was printed (распечатка), or an archive was made, "
               "with the hash of its text",
    .russian = "Распечатка",
    .rule = rule_printout_issued,
    .derive = derive_printout_issued,
    .stored_in = rows_of_printout,
    .scope = scope_of_printout,
};
