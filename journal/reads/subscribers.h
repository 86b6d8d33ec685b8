/* Who has subscribed to what concerns a pupil, and where it is sent. */
#ifndef JOURNAL_READS_SUBSCRIBERS_H
#define JOURNAL_READS_SUBSCRIBERS_H

#include "journal/reads/shared/reading.h"

/* The SubscriptionSet of the fact; it is empty where it was erased. */
const Zhurnal__V1__SubscriptionSet *subscribers_event(
    struct source *source, const struct fact *subscription);

/* A subscription that is in force. False ends the search. */
typedef bool (*subscribers_cb)(void *arg, const struct fact *subscription);

/* Those of the pupil and of his guardians. False: each() returned false. */
bool subscribers_of_pupil(struct reading *reading, uint64_t pupil, subscribers_cb each, void *arg);
bool subscribers_guardians(struct reading *reading, uint64_t pupil, subscribers_cb each, void *arg);
bool subscribers_person(struct reading *reading, uint64_t person, subscribers_cb each, void *arg);

#endif
