/* Lists the facts of one kind of event from all rows of a school. It is for rare events, since it
 * reads every such row. Threads: those of the facts' transaction. */
#ifndef JOURNAL_FACTS_GATHER_H
#define JOURNAL_FACTS_GATHER_H

#include "journal/facts/facts.h"

/* Returns the facts in log order, with voided ones, in the facts' arena. `takes` may be NULL. */
struct fact_list facts_gather(struct facts *facts, enum fact_row_kind rows, uint16_t kind,
    bool (*takes)(const struct fact *fact));

#endif
