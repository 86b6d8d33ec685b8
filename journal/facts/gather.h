/* Lists the facts of one kind of event from all rows of a school. It is for rare events, since it
 * reads every such row. Threads: those of the facts' transaction. */
#ifndef JOURNAL_FACTS_GATHER_H
#define JOURNAL_FACTS_GATHER_H

#include "journal/facts/facts.h"

/* In the order of the log, voided facts too. `takes` may be NULL. The list is in the facts' arena.
 */
struct fact_list facts_gather(struct facts *facts, enum fact_row_kind rows, uint16_t kind,
    bool (*takes)(const struct fact *fact));

#endif
