/* What the school sends home: subscriptions, how far their notices are sent, printed diaries. */
#include "node/journal/facts/notices.h"

#include "node/journal/facts/people.h"
#include "node/journal/rules/known.h"
#include "node/journal/rules/rules.h"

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

bool rule_subscription_set(struct judgement *j)
{
    const Zhurnal__V1__SubscriptionSet *set = j->event->subscription_set;
    bool is_whole = is_channel(set->channel) && set->n_topics > 0 && set->address_part != 0;
    for (size_t i = 0; i < set->n_topics && is_whole; i++) {
        is_whole = set->topics[i] >= ZHURNAL__V1__NOTICE_TOPIC__NOTICE_TOPIC_MARK &&
            set->topics[i] <= ZHURNAL__V1__NOTICE_TOPIC__NOTICE_TOPIC_MESSAGE;
    }
    return is_whole || judge_refuse(j, RULE_VALUE_MISSING);
}

bool rule_subscription_ended(struct judgement *j)
{
    uint32_t channel = (uint32_t)j->event->subscription_ended->channel;
    return notices_subscription(j->facts, actor(j), channel) != NULL ||
        judge_refuse_about(j, RULE_NOTHING_TO_END, actor(j));
}

/* ---- delivery ---- */

bool rule_notice_progress(struct judgement *j)
{
    const Zhurnal__V1__NoticeProgress *progress = j->event->notice_progress;
    if (progress->from_index != notices_through(j->facts)) {
        return judge_refuse(j, RULE_TAKEN_OVER);
    }
    /* Entries to come have no notices yet: whoever took them over would keep them from everybody. A
     * check has no index. */
    bool is_past = j->index == 0 || progress->through_index < j->index;
    return (is_past && progress->through_index > progress->from_index) ||
        judge_refuse(j, RULE_VALUE_MISSING);
}

static bool check_notice(struct judgement *j, const Zhurnal__V1__NoticeRef *notice)
{
    bool is_whole = notice != NULL && notice->index != 0 && notice->event != 0 &&
        notice->person != 0 && is_channel(notice->channel);
    return is_whole || judge_refuse(j, RULE_VALUE_MISSING);
}

bool rule_notice_delivered(struct judgement *j)
{
    return check_notice(j, j->event->notice_delivered->notice);
}

bool rule_notice_failed(struct judgement *j)
{
    return check_notice(j, j->event->notice_failed->notice);
}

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

bool rule_printout_requested(struct judgement *j)
{
    return check_asker(j, j->event->printout_requested->pupil);
}

bool rule_printout_ended(struct judgement *j)
{
    uint64_t pupil = j->event->printout_ended->pupil;
    return check_asker(j, pupil) &&
        (notices_printout(j->facts, pupil) != NULL ||
            judge_refuse_about(j, RULE_NOTHING_TO_END, pupil));
}
