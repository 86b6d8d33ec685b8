/* Whether a fact in force still refers to the fact that somebody wants to void. */
#ifndef JOURNAL_RULES_REFERENCES_H
#define JOURNAL_RULES_REFERENCES_H

#include "journal/rules/validator.h"

/* Uses the event kind's is_referred_to(), or without one looks for a fact that ends this fact. */
bool references_exist(struct validation *j, const struct fact *fact);
/* Whether a later fact ends this one: the default test of references_exist(). Its read counts
 * against an entry's limit, so a kind that gains is_referred_to must call it at older levels. */
bool references_has_end(struct validation *j, const struct fact *fact);

/* Whether this row has a fact in force that comes from another event than `fact` does. */
bool references_in_row(
    struct validation *j, enum fact_row_kind kind, uint64_t id, const struct fact *fact);

/* Voiding a lesson or a work also voids what was recorded for it, so only the marks of other
 * teachers prevent that. With work 0, any mark of the lesson counts. */
bool references_marks_of_others(struct validation *j, uint64_t lesson, uint64_t work);

#endif
