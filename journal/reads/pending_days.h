/* ListNotices with asks_pending_days: whether pupils' coming days have changed. A front end asks
 * this before it takes on sending the notifications of those changes.
 *
 * Threads: the source's. Functions that return bool return false where there is no memory. */
#ifndef JOURNAL_READS_PENDING_DAYS_H
#define JOURNAL_READS_PENDING_DAYS_H

#include "journal/model/reading.h"

/* Fills reply->pending_days. The caller has checked changed_days, unless that is NULL. */
bool pending_days_read(struct source *source, const Zhurnal__V1__ListNoticesRequest *asked,
    Zhurnal__V1__ListNoticesResponse *reply);

#endif
