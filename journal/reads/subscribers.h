/* Finds the subscribers to news about a pupil, their addresses, and whose digest is due. */
#ifndef JOURNAL_READS_SUBSCRIBERS_H
#define JOURNAL_READS_SUBSCRIBERS_H

#include "journal/model/reading.h"

#define HAS_TOPIC(topics, name) \
    (((topics) >> ZHURNAL__V1__NOTICE_TOPIC__NOTICE_TOPIC_##name & 1) != 0)

/* Returns the topics that the subscription gets at once, and those of its digest. */
unsigned subscribers_all_topics(const struct fact *subscription);
/* Whether the subscription is by e-mail or for an app. An SMS or push has no room for homework. */
bool subscribers_gets_long_texts(const struct fact *subscription);
bool subscribers_is_named_by(const struct fact *subscription, const Zhurnal__V1__NoticeRef *ref);

/* A copy of the draft, addressed to this subscription. NULL: no memory. */
Zhurnal__V1__Notice *subscribers_notification(
    struct source *source, const struct fact *subscription, const Zhurnal__V1__Notice *draft);
/* Returns the homework's text, shortened for a notification. NULL: no memory. */
char *subscribers_shorten(struct source *source, const char *text);

/* Gets a subscription that is in force. Returning false ends the search. */
typedef bool (*subscribers_cb)(void *arg, const struct fact *subscription);

/* Calls each() for subscriptions of the pupil and his guardians. False: it returned false. */
bool subscribers_of_pupil(struct reading *reading, uint64_t pupil, subscribers_cb each, void *arg);
bool subscribers_person(struct reading *reading, uint64_t person, subscribers_cb each, void *arg);

/* Returns that moment in the school's local time, in milliseconds since 1970. */
int64_t subscribers_school_time_ms(struct facts *facts, int64_t at_ms);
/* Returns the time of this hour's next digest after school_ms. Both are the school's local time. */
int64_t subscribers_next_digest_ms(int64_t school_ms, uint32_t hour);
/* Returns the next subscription with a digest in a walk through ROW_SUBSCRIPTION, or NULL. */
const struct fact *subscribers_next_with_digest(struct facts_walk *walk);
/* Fills in due_digest and its day, if there is one. False: no memory. */
bool subscribers_put_due_digest(struct source *source, Zhurnal__V1__ListNoticesResponse *reply);
/* Returns the index of the entry after which the oldest of these digests begins. */
uint64_t subscribers_digests_start(struct facts *facts, const Zhurnal__V1__DigestProgress *digests);

#endif
