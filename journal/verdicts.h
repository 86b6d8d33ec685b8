/* The verdict of each command, and where the facts of its events are stored.
 *
 * Table `verdicts`, key: index u64; value: hash of the draft (32) ‖ size of the places ‖ places ‖
 * outcome u8 ‖ school ‖ school_index ‖ school_chain (32) ‖ of refused ones and duplicates: rule,
 * event, about, kind, first_index ‖ number of events ‖ runs.
 * A place is: row's kind with two flags u8 ‖ first event ‖ events after it, if any ‖ a ‖ b, unless
 * the place before has the same. Most entries have one; final marks have one each.
 * A run is made of events that have the same verdict and follow each other: its length ‖ timeliness
 * u8 ‖ due_at_ms ‖ warnings. The marks of a lesson are all due at the same moment.
 * Sizes and ids without a type are numbers (row.h). */
#ifndef JOURNAL_VERDICTS_H
#define JOURNAL_VERDICTS_H

#include "journal/facts/checked.h"
#include "journal/facts/fact.h"
#include "journal/rules/verdict.h"

/* A "place": a row of the views that holds facts of the entry's events `first` to `last`. */
struct verdicts_place {
    uint16_t first, last;
    struct fact_row row;
};

/* Encodes into the arena which rows hold the facts of an entry's events. False: no memory. */
bool verdicts_encode_places(
    const struct verdicts_place *places, size_t count, struct arena *arena, struct bytes *encoded);

/* Finds the next row with facts of this event, or returns false. `rest` begins as the encoded
 * places. Do not change `rest` or `row` between calls. */
bool verdicts_next_place(struct bytes *rest, uint64_t school, uint32_t event, struct fact_row *row);

struct verdicts_draft {
    uint8_t hash[SHA256_SIZE]; /* Zeros where the payload does not decode. */
    struct bytes places; /* From verdicts_encode_places(). After a read, borrowed from the txn. */
};

/* `index` must be higher than all indexes in the table. */
void verdicts_add(struct txn *txn, struct checked_table table, uint64_t index,
    const struct verdict *verdict, const struct verdicts_draft *draft, struct arena *arena);

/* Reads the verdict of an applied command. Its events are in the arena. False: txn has failed. */
bool verdicts_get(struct txn *txn, struct checked_table table, uint64_t index, struct arena *arena,
    struct verdict *verdict);
bool verdicts_get_draft(
    struct txn *txn, struct checked_table table, uint64_t index, struct verdicts_draft *draft);

#endif
