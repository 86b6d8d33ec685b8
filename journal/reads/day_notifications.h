/* The notifications of changed days: ListNotices with changed_days. Each subscription gets one for
 * each child, with the days that must be reported at once.
 *
 * Threads: the source's. Functions that return bool return false where there is no memory. */
#ifndef JOURNAL_READS_DAY_NOTIFICATIONS_H
#define JOURNAL_READS_DAY_NOTIFICATIONS_H

#include "journal/model/reading.h"
#include "journal/reads/pupil_day.h"

/* Fills the reply with the notifications of changed days. The caller has checked the request. */
bool day_notifications_read(struct reading *reading, const Zhurnal__V1__ListNoticesRequest *asked,
    Zhurnal__V1__ListNoticesResponse *reply);

/* Adds which families were not told of changes to these days: the newest FamiliesUnreached of each
 * DaysProgress, if it lists any family. */
bool day_notifications_add_unreached(
    struct source *source, struct day_span days, Zhurnal__V1__GetTimetableResponse *reply);

#endif
