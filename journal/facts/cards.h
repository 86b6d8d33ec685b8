/* The printed cards with codes (CardIssued). A person's newest card is in force until it ends.
 * Threads: those of the facts' transaction. */
#ifndef JOURNAL_FACTS_CARDS_H
#define JOURNAL_FACTS_CARDS_H

#include "journal/facts/facts.h"

/* Verdicts depend on the first two constants. */
enum {
    CARDS_CODES = 300,
    CARDS_DRAWS_A_DAY = 20, /* The most codes that sign-ins with one password may use in a day. */
    CARDS_SKIPPED = 20,     /* A restore skips this many codes: it may have lost their use. */
};

struct card {
    const struct fact *issued; /* The CardIssued. NULL: there is no card in force. */
    uint32_t last_day;         /* 0: no end is known. */
};

struct card cards_in_force(struct facts *facts, uint64_t person, uint32_t day);
/* Returns the SessionBegun facts that have used up a code of this card, the oldest first. */
struct fact_list cards_draws(struct facts *facts, const struct fact *issued);
/* Returns how many more codes, at most, sign-ins with the current password may use on this day. */
uint32_t cards_draws_left(struct facts *facts, const struct fact *issued, uint32_t day);

#endif
