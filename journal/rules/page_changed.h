/* Whether a page changed since somebody read it. */
#ifndef JOURNAL_RULES_PAGE_CHANGED_H
#define JOURNAL_RULES_PAGE_CHANGED_H

#include "journal/facts/facts.h"

/* In that period: its lessons, all that was recorded at them, and the final marks of its pupils,
 * also where something was corrected or voided. Entries up to seen_index were read. */
bool page_changed(
    struct facts *facts, uint64_t page, const struct fact *period, uint64_t seen_index);

#endif
