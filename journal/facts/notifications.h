/* Facts about notifications and printed diaries: subscriptions, how far their notifications are
 * sent, and who has asked for a printed diary. Only the newest event of each counts. Threads: those
 * of the facts' transaction. */
#ifndef JOURNAL_FACTS_NOTIFICATIONS_H
#define JOURNAL_FACTS_NOTIFICATIONS_H

#include "journal/facts/facts.h"

enum { NOTIFICATIONS_DEVICES_MAX = 8 }; /* The most devices of one person that get pushes. */

/* Returns a key that distinguishes a person's subscriptions. Only a push has a nonzero device. */
static inline uint64_t notifications_place(uint32_t channel, uint32_t device)
{
    enum { ABOVE_REST_KEYS = 40 };
    return (uint64_t)(device < UINT8_MAX ? device : UINT8_MAX) << ABOVE_REST_KEYS | channel;
}

/* The person's SubscriptionSet in force; NULL: there is none. */
const struct fact *notifications_subscription(struct facts *facts, uint64_t person, uint64_t place);

enum { NOTIFICATIONS_REST_DAYS = 7 };
/* Returns the second id of the ROW_SUBSCRIPTION that records a pause of this channel's address. */
static inline uint64_t notifications_rest_key(uint8_t channel)
{
    return UINT32_MAX + UINT64_C(1) + channel;
}
/* Returns the day on which the paused address of this SubscriptionSet gets notifications again.
 * *code is the answer that has caused the pause. 0: the address is not paused today. */
uint32_t notifications_rests_until(
    struct facts *facts, const struct fact *subscription, uint32_t today, uint32_t *code);

/* Returns the CalendarAddressSet in force today for this person's address of the pupil's calendar,
 * or NULL. */
const struct fact *notifications_calendar(
    struct facts *facts, uint64_t person, uint64_t pupil, uint32_t today);
/* Returns the index up to which front ends have taken on sending notifications, or 0. */
uint64_t notifications_through(struct facts *facts);
/* The newest DigestProgress of this hour; NULL: there is none. */
const struct fact *notifications_digests(struct facts *facts, uint32_t hour);
/* The newest DaysProgress, and its through_index. NULL and 0: there is none. */
const struct fact *notifications_days(struct facts *facts);
uint64_t notifications_days_through(struct facts *facts);
/* Returns the entry after which the subscription's next digest begins, if front ends have taken on
 * its hour's digests up to through_index. So changing the hour skips no entry, and repeats none. */
uint64_t notifications_digest_start(const struct fact *subscription, uint64_t through_index);
/* Returns the PrintoutRequested in force, or NULL if nobody wants this pupil's diary printed. */
const struct fact *notifications_printout(struct facts *facts, uint64_t pupil);
/* Whether the guardian who asked for the printout has lost the right since. No rule uses this. */
bool notifications_printout_has_ended(
    struct facts *facts, const struct fact *asked, uint32_t today);
/* Returns the last day in the diaries that were printed on request, or 0 if there are none. */
uint32_t notifications_printed_to(struct facts *facts, uint64_t pupil);
/* Whether the family waits for a printed diary, or it was printed less than a week ago: the paper
 * may have jammed. */
bool notifications_may_print(struct facts *facts, uint64_t pupil, uint32_t today);

#endif
