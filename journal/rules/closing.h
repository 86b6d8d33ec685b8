/* Until which day a school has lessons. The newest SchoolClosed or SchoolReopened says it.
 *
 * Pure; threads: those of the facts' transaction. */
#ifndef JOURNAL_RULES_CLOSING_H
#define JOURNAL_RULES_CLOSING_H

#include "journal/rules/validator.h"

/* Returns the SchoolClosed in force, or NULL. Its day is the last one with lessons. */
const struct fact *closing_find(struct facts *facts);
bool closing_is_before(struct facts *facts, uint32_t day);
/* Refuses the entry and returns false if the school has closed before this day. */
bool closing_check_day(struct validation *j, uint32_t day);

/* Returns when a closing that had excluded this day was last undone or postponed; 0: never. Nobody
 * could record the day's lessons until then, so their time limits count from that moment. */
int64_t closing_undone_at_ms(struct facts *facts, uint32_t day);

#endif
