/* Whether a page changed since somebody read it. */
#ifndef JOURNAL_RULES_PAGE_CHANGED_H
#define JOURNAL_RULES_PAGE_CHANGED_H

#include "journal/facts/facts.h"

/* Checks the period's lessons, all that was recorded at them, and the final marks of the page's
 * pupils, including corrections and voids. The reader has seen the entries up to seen_index. */
bool page_changed(
    struct facts *facts, uint64_t page, const struct fact *period, uint64_t seen_index);

#endif
