/* What one session has recorded, for ListSessions. Threads: the reading's. */
#ifndef JOURNAL_READS_SESSION_EVENTS_H
#define JOURNAL_READS_SESSION_EVENTS_H

#include "journal/authored.h"
#include "journal/model/reading.h"

/* Adds the events of this entry of the person to the reply. For an event that the actor may not
 * read, it adds only the kind. False: no memory. */
bool session_events_add(struct reading *reading, uint64_t person,
    const struct authored_entry *entry, Zhurnal__V1__ListSessionsResponse *reply);

#endif
