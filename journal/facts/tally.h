/* Marks and absences of the pupils of one page, added up. Means and results are made of them.
 *
 * Threads: those of the facts' transaction. */
#ifndef JOURNAL_FACTS_TALLY_H
#define JOURNAL_FACTS_TALLY_H

#include "journal/facts/facts.h"

struct tally {
    uint64_t pupil;
    uint32_t sum, weight; /* For numeric marks: the sum of number × weight, and of the weights. */
    uint32_t marks;       /* The number of marks of all kinds, without debts. */
    uint32_t debts;
    uint32_t absences;
};

/* mark_kind is a zhurnal.v1.MarkKind. A weight of 0 counts as 1. */
void tally_mark(struct tally *tally, uint32_t mark_kind, uint32_t number, uint32_t weight);
void tally_add(struct tally *tally, const struct tally *more);

struct tally_list {
    struct tally *at;
    size_t n_at;
};

/* Returns the current weight of a mark. Its work may have got another weight since. */
typedef uint32_t (*tally_weight_cb)(void *arg, const struct fact *mark);

/* Returns a tally for each pupil with a mark or an absence on the page from first_day to last_day
 * inclusive, as of facts->as_of. The list is in the facts' arena, and empty on failure. */
struct tally_list tally_page(struct facts *facts, uint64_t page, uint32_t first_day,
    uint32_t last_day, tally_weight_cb weight, void *arg);
/* Returns NULL if the pupil has no tally in the list. */
const struct tally *tally_find(const struct tally_list *list, uint64_t pupil);

#endif
