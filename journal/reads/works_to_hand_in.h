/* Homework for which pupils hand in photos, and those photos, for pages, diaries and a teacher's
 * week. Threads: the source's. Each function returns false where there is no memory. */
#ifndef JOURNAL_READS_WORKS_TO_HAND_IN_H
#define JOURNAL_READS_WORKS_TO_HAND_IN_H

#include "journal/model/reading.h"
#include <zhurnal/v1/journal.pb-c.h>

/* A returned work is shown in the diary for this many days after its homework was given. */
enum { WORKS_TO_HAND_IN_RETURNED_DAYS = 30 };

/* Sets reply->work_to_hand_in for this work. */
bool works_to_hand_in_of_page(struct source *source, const struct fact *opened, uint64_t work,
    Zhurnal__V1__GetPageResponse *reply);

/* Fills works_to_hand_in. The rest of the reply must be complete. */
bool works_to_hand_in_of_diary(struct reading *reading, uint64_t pupil, struct day_span days,
    Zhurnal__V1__GetDiaryResponse *reply);

/* Adds the page's unchecked works to works_to_check, unless that list has this page already. */
bool works_to_hand_in_waiting(
    struct source *source, const struct fact *opened, Zhurnal__V1__GetTimetableResponse *reply);

#endif
