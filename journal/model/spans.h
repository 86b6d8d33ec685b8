/* The enrolment periods of pupils and the assignments of the staff, as answers give them. The days
 * come from journal/facts/people.h and pages.h, so that no client has to compute them.
 *
 * Threads: the source's. The spans live in its arena. The functions return false where there is no
 * memory. */
#ifndef JOURNAL_MODEL_SPANS_H
#define JOURNAL_MODEL_SPANS_H

#include "journal/model/source.h"

struct span_list {
    Zhurnal__V1__Span **at;
    size_t n_at; /* SOURCE_ADD() requires this name. */
};

/* Adds the enrolment in a class or group, or the individual plan, that this fact of the pupil's row
 * begins. Any other fact adds nothing, and neither does one that is not in force. */
bool spans_add_enrolment(
    struct source *source, struct fact_list row, const struct fact *fact, struct span_list *list);
/* Like spans_add_enrolment(), for an assignment in the row of its page, class or person. */
bool spans_add_assignment(
    struct source *source, struct fact_list row, const struct fact *fact, struct span_list *list);
/* Fills an empty list with the pupil's enrolment periods on the page, by day. Adjacent ones are
 * joined. They have only days, and an open one ends with READING_LAST_DAY. */
bool spans_on_page(
    struct source *source, const struct fact *opened, uint64_t pupil, struct span_list *list);

#endif
