#include "journal/facts/notifications.h"

#include "base/civil_day.h"
#include "journal/facts/clock_resets.h"
#include "journal/facts/guardians.h"
#include "journal/facts/merges.h"
#include "journal/facts/people.h"
#include "proto/short_names.h"

/* Days in which a diary may be printed again: a loss on Friday may be seen only on Monday. */
enum { AGAIN_DAYS = 7 };

/* Returns the row's only fact if it has this kind, or NULL. These rows keep only the newest. */
static const struct fact *find(struct fact_list list, uint16_t kind)
{
    return list.count > 0 && list.at[0].kind == kind ? &list.at[0] : NULL;
}

const struct fact *notifications_subscription(struct facts *facts, uint64_t person, uint64_t place)
{
    return find(facts_with_history(facts, ROW_SUBSCRIPTION, person, place), KIND(SUBSCRIPTION_SET));
}

uint32_t notifications_rests_until(
    struct facts *facts, const struct fact *subscription, uint32_t today, uint32_t *code)
{
    const uint64_t index = subscription->index;
    const struct fact *rest =
        find(facts_with_history(facts, ROW_SUBSCRIPTION, subscription->subscription.person,
                 notifications_rest_key(subscription->subscription.channel)),
            KIND(ADDRESS_RESTED));
    if (rest == NULL || rest->address_rested.subscription_index != index) {
        return 0;
    }
    const int64_t began = civil_day_number(clock_resets_day_of(facts, rest, rest->day));
    if (civil_day_number(today) - began >= NOTIFICATIONS_REST_DAYS) {
        return 0;
    }
    *code = rest->address_rested.code;
    return civil_day_of_number(began + NOTIFICATIONS_REST_DAYS);
}

/* If the guardian link is newer than the calendar address, the guardian was restricted or unlinked
 * in between. That ended the address, and the new link does not make it valid again. */
const struct fact *notifications_calendar(
    struct facts *facts, uint64_t person, uint64_t pupil, uint32_t today)
{
    const struct fact *set = person != 0
        ? find(facts_with_history(facts, ROW_CALENDAR_ADDRESS, person, pupil),
              KIND(CALENDAR_ADDRESS_SET))
        : NULL;
    if (set == NULL || set->calendar_address.ended || merges_kept(facts, person) != person) {
        return NULL;
    }
    if (person == pupil) {
        return people_enrolment(facts, pupil, today) != NULL ? set : NULL;
    }
    const struct guardian_link link = guardians_link(facts, person, pupil, today);
    return link.state == LINK_OPEN && link.fact->index < set->index ? set : NULL;
}

uint64_t notifications_through(struct facts *facts)
{
    const struct fact *newest =
        find(facts_with_history(facts, ROW_NOTIFICATIONS, 0, 0), KIND(NOTICE_PROGRESS));
    return newest != NULL ? newest->notifications.through_index : 0;
}

const struct fact *notifications_digests(struct facts *facts, uint32_t hour)
{
    return find(facts_with_history(facts, ROW_DIGESTS, hour, 0), KIND(DIGEST_PROGRESS));
}

const struct fact *notifications_days(struct facts *facts)
{
    return find(facts_with_history(facts, ROW_DAYS_TOLD, 0, 0), KIND(DAYS_PROGRESS));
}

uint64_t notifications_days_through(struct facts *facts)
{
    const struct fact *newest = notifications_days(facts);
    return newest != NULL ? newest->notifications.through_index : 0;
}

uint64_t notifications_digest_start(const struct fact *subscription, uint64_t through_index)
{
    return through_index >= subscription->index ? through_index
                                                : subscription->subscription.digest_index;
}

const struct fact *notifications_printout(struct facts *facts, uint64_t pupil)
{
    return find(facts_with_history(facts, ROW_PRINTOUT, pupil, 0), KIND(PRINTOUT_REQUESTED));
}

/* A guardian who lost the link and was linked again does not get his old request back. */
bool notifications_printout_has_ended(struct facts *facts, const struct fact *asked, uint32_t today)
{
    const uint64_t author = merges_kept(facts, asked->author);
    const uint64_t pupil = merges_kept(facts, asked->printout.pupil);
    const struct guardian_link then =
        guardians_link_as_of(facts, author, pupil, UINT32_MAX, asked->index);
    const struct guardian_link link = guardians_link(facts, author, pupil, today);
    return then.fact != NULL && (link.state != LINK_OPEN || link.fact->index > asked->index);
}

uint32_t notifications_printed_to(struct facts *facts, uint64_t pupil)
{
    const struct fact *last =
        find(facts_with_history(facts, ROW_PRINTOUT, pupil, 1), KIND(PRINTOUT_ISSUED));
    return last != NULL ? clock_resets_day_of(facts, last, last->printout.to_day) : 0;
}

bool notifications_may_print(struct facts *facts, uint64_t pupil, uint32_t today)
{
    const struct fact *last =
        find(facts_with_history(facts, ROW_PRINTOUT, pupil, 1), KIND(PRINTOUT_ISSUED));
    const struct fact *asked = notifications_printout(facts, pupil);
    return asked != NULL
        ? !notifications_printout_has_ended(facts, asked, today)
        : last != NULL && civil_day_number(today) - civil_day_number(last->day) < AGAIN_DAYS;
}
