/* The printed cards with codes (CardIssued). A person's newest card is in force until it ends.
 * Threads: those of the facts' transaction. */
#ifndef JOURNAL_FACTS_CARDS_H
#define JOURNAL_FACTS_CARDS_H

#include "journal/facts/facts.h"

/* Verdicts depend on the first two. */
enum {
    CARDS_CODES = 300,
    CARDS_DRAWS_A_DAY = 20, /* For each password. */
    CARDS_SKIPPED = 20,     /* By a restore, which may have lost draws. */
};

struct card {
    const struct fact *issued; /* NULL: there is no card in force. */
    uint32_t last_day;         /* 0: no end is known. */
};

struct card cards_in_force(struct facts *facts, uint64_t person, uint32_t day);
/* The SessionBegun that have drawn a number of this card, the oldest first. */
struct fact_list cards_draws(struct facts *facts, const struct fact *issued);
/* How many more the holder's present password may draw on this day, if the card has as many. */
uint32_t cards_draws_left(struct facts *facts, const struct fact *issued, uint32_t day);

#endif
