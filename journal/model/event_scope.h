/* Finds what a fact is about, and so who may read it. GetHistory and WatchChanges use this for
 * events of any kind. Threads: the source's. */
#ifndef JOURNAL_MODEL_EVENT_SCOPE_H
#define JOURNAL_MODEL_EVENT_SCOPE_H

#include "journal/model/reading.h"
#include "journal/rules/event_table.h"

/* Returns the scope that the event table gives for the fact, with `page` found from `lesson`. */
struct event_scope event_scope_fact(struct source *source, const struct fact *fact);

/* Whether the actor may read the event itself. */
bool event_scope_may_read(
    struct reading *reading, const struct fact *fact, const struct event_scope *scope);

/* Whether the pupil was on the fact's page on its day, and is named if homework names pupils. */
bool event_scope_has_pupil(struct source *source, const struct fact *fact,
    const struct event_scope *scope, uint64_t pupil);

#endif
