/* Corrections and voids: what may be changed, and who may change it.
 *
 * A correction is an event that repeats the whole fact with new values: Event.replaces names the
 * event in force. The rule of its kind validates it like any other, and then asks here whether this
 * person may change the existing fact. */
#ifndef JOURNAL_RULES_CORRECTIONS_H
#define JOURNAL_RULES_CORRECTIONS_H

#include "journal/rules/validator.h"

/* Sets j->replaced if the event corrects or voids another. Refuses if that other event was never in
 * force, is no longer in force, or is about something else. named: its first fact. */
bool corrections_check(struct validation *j, const struct fact *named);

/* Checks a change of what belongs to its author. Only he may change it, or the page's current
 * teacher (holds_page) on his behalf. is_late: the time limit has passed, so a reason is needed.
 * The event's timeliness is set to NA. */
bool corrections_may_change(struct validation *j, bool holds_page, bool is_late);

#endif
