/* Records that the office copies from the school's former journal.
 *
 * JournalStarted names the first day on which the journal is kept here. For earlier days the head,
 * a deputy or the secretary may record the events that have EVENT_IS_IMPORTED, in their own name.
 * These are ordinary lessons and marks with the timeliness IMPORTED, so every answer shows and
 * counts them. The office changes only what the office has copied. */
#ifndef JOURNAL_RULES_IMPORTS_H
#define JOURNAL_RULES_IMPORTS_H

#include "journal/rules/validator.h"

/* Returns the first day on which the journal is kept here, or 0 if the school has not set it. */
uint32_t imports_kept_from(struct facts *facts);

static inline bool imports_made(const struct fact *fact)
{
    return fact->timeliness == ZHURNAL__V1__TIMELINESS__TIMELINESS_IMPORTED;
}

/* Whether the actor can record events of this kind as imports, and in no other way. */
bool imports_are_open(struct validation *j, const struct event_row *row);
/* Checks that an imported event is dated before the school began this journal, and that it corrects
 * or voids only imported events. Sets j->result. */
bool imports_check(struct validation *j);

/* Whether a teacher has recorded a lesson on the page on one of these days. */
bool imports_is_taught(struct facts *facts, uint64_t page, uint32_t first_day, uint32_t last_day);
/* Whether a teacher has recorded a lesson on any page of the school on one of these days. */
bool imports_is_any_taught(struct facts *facts, uint32_t first_day, uint32_t last_day);
/* Like imports_is_any_taught(), but lessons that the office has imported count too. */
bool imports_is_any_held(struct facts *facts, uint32_t first_day, uint32_t last_day);

#endif
