/* WatchChanges: what an entry has changed, as far as the actor may know of it. ListChanges of
 * calls.h says the same for many actors. */
#ifndef JOURNAL_READS_WATCH_CHANGES_H
#define JOURNAL_READS_WATCH_CHANGES_H

#include "journal/model/reading.h"
#include <zhurnal/v1/watch.pb-c.h>

/* The changes of the entry at index, which has been applied; none for entries of other schools, and
 * for refused ones. Returns as other calls do. */
int reads_watch_changes(struct reading *reading, const Zhurnal__V1__WatchChangesRequest *request,
    uint64_t index, Zhurnal__V1__WatchChangesResponse *reply);

/* The changes of all entries of the school after this index, each once, for GetAccess. */
int reads_sum_changes(
    struct reading *reading, uint64_t after, Zhurnal__V1__GetAccessResponse *reply);

#endif
