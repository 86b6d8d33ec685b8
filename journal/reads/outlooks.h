/* The outlook of each child in a digest: whether the child has missed the day, and what is due on
 * the next school day. It is taken from the hours of the diary. Threads: the source's. */
#ifndef JOURNAL_READS_OUTLOOKS_H
#define JOURNAL_READS_OUTLOOKS_H

#include "journal/model/reading.h"

/* From noon on, a digest treats the lessons of its day as over. */
enum { OUTLOOKS_NOON_MS = 12 * 3600 * 1000 };
/* From this hour on, a daily digest comes too late to prepare a child for the same day. */
enum { OUTLOOKS_SCHOOL_HOUR = 8 };

/* Adds each child's outlook, for a request that has outlooks_from_person. The reply's times must be
 * set already. False: no memory. */
bool outlooks_read(struct source *source, const Zhurnal__V1__ListNoticesRequest *asked,
    Zhurnal__V1__ListNoticesResponse *reply);
/* Whether a digest after this moment will tell the subscriber of that day's lessons before they
 * begin. */
bool outlooks_come_in_time(const struct fact *subscription, int64_t school_ms, uint32_t day);
/* Fills in the tasks of the change. False: no memory. */
bool outlooks_put_tasks(struct source *source, uint64_t pupil, Zhurnal__V1__DayChange *change);

#endif
