/* Events as they were recorded, for calls that answer with them. Threads: the source's. */
#ifndef JOURNAL_MODEL_QUOTE_H
#define JOURNAL_MODEL_QUOTE_H

#include "journal/model/source.h"
#include <zhurnal/v1/journal.pb-c.h>

/* Returns the fact's event, or NULL if there is no memory. with_parts: the actor may read the
 * personal texts that it names. A family gets the text of a reason only if the event is about one
 * person, so it does not learn why a lesson was cancelled. Telephones and other contacts are never
 * quoted. */
Zhurnal__V1__Fact *quote_fact(struct source *source, const struct fact *fact, bool with_parts);

struct quote_list {
    Zhurnal__V1__Fact **at;
    size_t n_at;
};
/* Quotes those facts in `from` that have one of these kinds and belong in the answer. Each event is
 * quoted once. Returns false if there is no memory. */
bool quote_kinds(struct source *source, struct fact_list from, const uint16_t *kinds, size_t count,
    bool with_parts, struct quote_list *list);

/* Returns the school's name for an answer that ends on this day, or today's name for 0. The name is
 * empty if the school is not registered. NULL: no memory. */
char *quote_school_name(struct source *source, uint32_t last_day);

#endif
