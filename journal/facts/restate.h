/* An EntryCorrected gives one new value. A correction by Event.replaces repeats the whole event.
 * Here the first form is turned into the second, so that rules and readers know only one.
 *
 * Threads: those of the facts' transaction. */
#ifndef JOURNAL_FACTS_RESTATE_H
#define JOURNAL_FACTS_RESTATE_H

#include "journal/facts/facts.h"
#include <zhurnal/v1/entry.pb-c.h>

/* Builds the whole event from the EntryCorrected `said`. `fact` is the corrected fact, or the one
 * that `said` has stored. It gives the day, the ids and all other values. If it is NULL or of
 * another kind than the new value, they are 0, and the validator refuses the event. Homework lacks
 * its pupils (homework.h) and attachments, because no fact has them.
 *
 * The event is in the facts' arena, and borrows from `said`. NULL: `said` has no reference or no
 * value, or the transaction has failed. */
Zhurnal__V1__Event *restate(
    struct facts *facts, const Zhurnal__V1__Event *said, const struct fact *fact);

/* Fills `set` with the MarkSet that stored this fact, but with `mark`, which it borrows. */
void restate_mark(Zhurnal__V1__MarkSet *set, const struct fact *fact, Zhurnal__V1__Mark *mark);

#endif
