#include "node/journal/facts/notices.h"

#include "node/journal/entry/kind.h"
#include "proto/base/civil_day.h"

enum { AGAIN_DAYS = 7 }; /* A diary that was printed on a Friday may be missed on Monday. */

/* Each row holds its newest fact alone. */
static const struct fact *find(struct fact_list list, uint16_t kind)
{
    return list.count > 0 && list.at[0].kind == kind ? &list.at[0] : NULL;
}

const struct fact *notices_subscription(struct facts *facts, uint64_t person, uint32_t channel)
{
    return find(facts_of(facts, ROW_SUBSCRIPTION, person, channel), KIND(SUBSCRIPTION_SET));
}

uint64_t notices_through(struct facts *facts)
{
    const struct fact *newest = find(facts_of(facts, ROW_NOTICES, 0, 0), KIND(NOTICE_PROGRESS));
    return newest != NULL ? newest->notices.through_index : 0;
}

const struct fact *notices_printout(struct facts *facts, uint64_t pupil)
{
    return find(facts_of(facts, ROW_PRINTOUT, pupil, 0), KIND(PRINTOUT_REQUESTED));
}

uint32_t notices_printed_to(struct facts *facts, uint64_t pupil)
{
    const struct fact *last = find(facts_of(facts, ROW_PRINTOUT, pupil, 1), KIND(PRINTOUT_ISSUED));
    return last != NULL ? last->printout.to_day : 0;
}

bool notices_may_print(struct facts *facts, uint64_t pupil, uint32_t today)
{
    const struct fact *last = find(facts_of(facts, ROW_PRINTOUT, pupil, 1), KIND(PRINTOUT_ISSUED));
    return notices_printout(facts, pupil) != NULL ||
        (last != NULL && civil_day_number(today) - civil_day_number(last->day) < AGAIN_DAYS);
}

/* ---- what events leave ---- */

static void fill_subscription(struct facts *facts, uint32_t channel, struct fact *fact)
{
    const struct fact *before = notices_subscription(facts, fact->author, channel);
    fact->subscription.person = fact->author;
    fact->subscription.channel = (uint8_t)channel; /* The rule has checked it, and the topics. */
    fact->subscription.since_index =
        before != NULL ? before->subscription.since_index : fact->index;
}

static uint8_t topics_of(const Zhurnal__V1__SubscriptionSet *set)
{
    uint8_t topics = 0;
    for (size_t i = 0; i < set->n_topics; i++) {
        topics |= (uint8_t)(1U << set->topics[i]);
    }
    return topics;
}

/* A diary that was printed settles a request for one, and of a request for each week one week. */
static bool settles(
    struct facts *facts, const Zhurnal__V1__PrintoutIssued *issued, struct fact *fact)
{
    bool is_diary = issued->of_case == ZHURNAL__V1__PRINTOUT_ISSUED__OF_PUPIL &&
        (int)issued->printout_kind == ZHURNAL__V1__PRINTOUT_KIND__PRINTOUT_KIND_DIARY;
    const struct fact *asked = is_diary ? notices_printout(facts, issued->pupil) : NULL;
    if (asked == NULL) {
        return false;
    }
    uint32_t before = notices_printed_to(facts, issued->pupil);
    fact->printout.pupil = issued->pupil;
    fact->printout.weekly = asked->printout.weekly;
    fact->printout.to_day = issued->to_day > before ? issued->to_day : before;
    return true;
}

bool notices_fact(struct facts *facts, const Zhurnal__V1__Event *event, struct fact *fact)
{
    switch ((int)event->kind_case) {
    case KIND(SUBSCRIPTION_SET):
        fact->subscription.topics = topics_of(event->subscription_set);
        fill_subscription(facts, (uint32_t)event->subscription_set->channel, fact);
        return true;
    case KIND(SUBSCRIPTION_ENDED):
        fill_subscription(facts, (uint32_t)event->subscription_ended->channel, fact);
        return true;
    case KIND(NOTICE_PROGRESS):
        fact->notices.through_index = event->notice_progress->through_index;
        return true;
    case KIND(PRINTOUT_REQUESTED):
        fact->printout.pupil = event->printout_requested->pupil;
        fact->printout.weekly = event->printout_requested->weekly;
        return true;
    case KIND(PRINTOUT_ENDED):
        fact->printout.pupil = event->printout_ended->pupil;
        return true;
    case KIND(PRINTOUT_ISSUED):
        return settles(facts, event->printout_issued, fact);
    default:
        return false;
    }
}
