/* What a front end asks before it claims changed days: ListNotices with asks_pending_days.
 *
 * Threads: the source's. Functions that return bool return false where there is no memory. */
#ifndef JOURNAL_READS_PENDING_DAYS_H
#define JOURNAL_READS_PENDING_DAYS_H

#include "journal/model/reading.h"

/* The caller has checked the request's changed_days, unless that is NULL. */
bool pending_days_read(struct source *source, const Zhurnal__V1__ListNoticesRequest *asked,
    Zhurnal__V1__ListNoticesResponse *reply);

#endif
