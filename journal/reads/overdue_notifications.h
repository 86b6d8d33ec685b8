/* Finds notifications and digests that no front end has claimed in time. It asks ListNotices what
 * there is to send, so nothing is overdue in a school without news.
 *
 * Threads: any one, over read transactions. */
#ifndef JOURNAL_READS_OVERDUE_NOTIFICATIONS_H
#define JOURNAL_READS_OVERDUE_NOTIFICATIONS_H

#include "journal/model/source.h"

enum { OVERDUE_HOURS = 24 };

/* Returns when the school's first overdue notification was due, or 0. A call reads only some
 * entries, and advances *settled_index, up to which none is pending. Start it at 0, and keep it. */
int64_t overdue_notifications_find(struct source *source, uint64_t *settled_index);

#endif
