/* WatchChanges: what an entry has changed, as far as the actor may know of it. ListChanges of
 * calls.h says the same for many actors. */
#ifndef JOURNAL_READS_WATCH_CHANGES_H
#define JOURNAL_READS_WATCH_CHANGES_H

#include "journal/model/reading.h"
#include <zhurnal/v1/watch.pb-c.h>

/* Adds the changes of the applied entry at `index`. Refused entries and those of other schools have
 * none. Returns a status, as other read calls do. */
int reads_watch_changes(struct reading *reading, const Zhurnal__V1__WatchChangesRequest *request,
    uint64_t index, Zhurnal__V1__WatchChangesResponse *reply);

/* Adds the changes of all the school's entries after this index, each once, for GetAccess. */
int reads_sum_changes(
    struct reading *reading, uint64_t after, Zhurnal__V1__GetAccessResponse *reply);

#endif
