/* Marks and absences of the pupils of one page, added up. Means and results are made of them.
 *
 * Threads: those of the facts' transaction. */
#ifndef JOURNAL_FACTS_TALLY_H
#define JOURNAL_FACTS_TALLY_H

#include "journal/facts/facts.h"

struct tally {
    uint64_t pupil;
    uint32_t sum, weight; /* Of the marks that are numbers: number times weight, and the weights. */
    uint32_t marks;       /* Of all kinds, debts not counted. */
    uint32_t debts;
    uint32_t absences;
};

/* mark_kind: a zhurnal.v1.MarkKind. weight 0 is 1. */
void tally_mark(struct tally *tally, uint32_t mark_kind, uint32_t number, uint32_t weight);
void tally_add(struct tally *tally, const struct tally *more);

struct tally_list {
    struct tally *at;
    size_t n_at;
};

/* How much a mark counts now: its work may have got another weight since. */
typedef uint32_t (*tally_weight_cb)(void *arg, const struct fact *mark);

/* Of a page and its days from first_day to last_day, both included: each pupil who has a mark or an
 * absence there. As of facts->as_of. In the facts' arena; empty if it fails. */
struct tally_list tally_page(struct facts *facts, uint64_t page, uint32_t first_day,
    uint32_t last_day, tally_weight_cb weight, void *arg);
/* NULL: the pupil has none. */
const struct tally *tally_find(const struct tally_list *list, uint64_t pupil);

#endif
