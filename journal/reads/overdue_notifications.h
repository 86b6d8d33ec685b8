/* Finds notices and digests that no front end has taken over in time. It asks ListNotices what
 * there is to tell, so a school without news owes nothing.
 *
 * Threads: any one, over read transactions. */
#ifndef JOURNAL_READS_OVERDUE_NOTIFICATIONS_H
#define JOURNAL_READS_OVERDUE_NOTIFICATIONS_H

#include "journal/model/source.h"

enum { OVERDUE_HOURS = 24 };

/* Returns when the first overdue notice of the source's school was due, or 0. No entry up to
 * *settled_index owes a notice. Begin with 0 and keep it, because one call reads only some entries.
 */
int64_t overdue_notifications_find(struct source *source, uint64_t *settled_index);

#endif
