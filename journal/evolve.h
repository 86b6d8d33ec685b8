/* What accepted events change: from the events of one entry to facts, one event after the other, so
 * that each is validated with those before it in force.
 *
 * Call evolve_begin(). Then validate each event, and call evolve_event() for it. If the entry is
 * accepted, call evolve_end(). A refused entry needs no call.
 *
 * Corrections and voids of all feature levels end here as well: a fact in force is retired, and
 * from level 2 on a voided lesson or work also retires all that was recorded for it. So does the
 * removal of a person.
 *
 * Threads: those of the transaction. Failures are the transaction's. */
#ifndef JOURNAL_EVOLVE_H
#define JOURNAL_EVOLVE_H

#include "journal/entry/entry.h"
#include "journal/facts/merges.h"
#include "journal/rules/verdict.h"
#include "journal/verdicts.h"

struct evolution {
    struct facts *facts;
    struct txn *txn;
    struct checked_table entries, verdicts;
    struct arena *arena;
    const struct entry *entry;
    uint64_t index;
    uint32_t level;
    const Zhurnal__V1__Event *event; /* The event that is being applied. */
    uint32_t *offsets;               /* The offset of each event in the payload. */
    struct verdicts_place *places;
    size_t place_count, place_room;
    /* The ids of merged-away persons in the facts that the current event has replaced. */
    struct merges_ids replaced_ids;
    bool is_full; /* A row had no room for another fact. */
};

/* The tables of earlier entries, this entry's index in the log, and the feature level at which it
 * is validated. */
struct evolve_at {
    struct checked_table entries, verdicts;
    uint64_t index;
    uint32_t level;
};

/* All arguments must outlive the evolution. The transaction of the facts may be read-only if
 * evolve_end() is never called. */
void evolve_begin(struct evolution *e, struct facts *facts, const struct evolve_at *at,
    const struct entry *entry, struct arena *arena);

/* Returns the first fact of the event that ref names, even if it is no longer in force. At feature
 * level 1: the fact that replaces it now. NULL: there is none. */
const struct fact *evolve_target(struct evolution *e, const Zhurnal__V1__EventRef *ref);

/* Applies the accepted event number k, from 1. Pass the event as it was validated
 * (facts/restate.h). Returns false if a row is full: then the entry must be refused. */
bool evolve_event(struct evolution *e, size_t k, const Zhurnal__V1__Event *event,
    const struct event_verdict *verdict);

/* Writes all facts. *places is in the arena, and is to be passed to verdicts_add(). */
void evolve_end(struct evolution *e, struct bytes *places);

#endif
