/* Corrections and voids: what may be changed, and who may change it.
 *
 * A correction is an event that says the fact anew, and whole: Event.replaces names the event in
 * force. The rule of its kind judges it like any other, and then asks here whether this person may
 * change what stands there. */
#ifndef JOURNAL_RULES_CORRECTIONS_H
#define JOURNAL_RULES_CORRECTIONS_H

#include "journal/rules/validator.h"

/* Sets j->replaced where the event corrects or voids another. Refuses where that one never stood in
 * the journal, stands there no more, or is about something else. named: its first fact. */
bool corrections_check(struct validation *j, const struct fact *named);

/* For entries that belong to their author: he alone changes them, or on his behalf whoever holds
 * the page now. is_late: the time limit has passed, and a reason is needed. The verdict says
 * nothing about time. */
bool corrections_may_change(struct validation *j, bool holds_page, bool is_late);

#endif
