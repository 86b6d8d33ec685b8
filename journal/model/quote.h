/* Events as they were recorded, for calls that answer with them. Threads: the source's. */
#ifndef JOURNAL_MODEL_QUOTE_H
#define JOURNAL_MODEL_QUOTE_H

#include "journal/model/source.h"
#include <zhurnal/v1/journal.pb-c.h>

/* with_parts: the actor may read the texts about persons that the event names. A family gets
 * the text of a reason only if the event is about one person: why a lesson was cancelled is the
 * affair of the staff. A telephone is never quoted, like all contacts. NULL: no memory. */
Zhurnal__V1__Fact *quote_fact(struct source *source, const struct fact *fact, bool with_parts);

struct quote_list {
    Zhurnal__V1__Fact **at;
    size_t n_at;
};
/* Quotes the facts of these kinds in the list that belong into the answer. One event is quoted
 * once. False: no memory. */
bool quote_kinds(struct source *source, struct fact_list from, const uint16_t *kinds, size_t count,
    bool with_parts, struct quote_list *list);

/* The school's name for an answer that ends with this day; 0: today's. It is empty if the school is
 * not registered. NULL: no memory. */
char *quote_school_name(struct source *source, uint32_t last_day);

#endif
