/* Where blocks of personal texts, and their erasure records, are stored among the facts.
 * journal/erasure/coverage.h says which texts they cover.
 *
 * A block has one fact for each id that its person had when it was recorded, in the row of that id.
 * So a later merge, or the void of one, never changes what it covers. A block without a person is
 * in the row of its entry id, or else in one row of the school. An erasure record repeats the facts
 * of its block, in the same rows.
 *
 * All functions answer as of now. Threads: those of the facts' transaction. */
#ifndef JOURNAL_FACTS_BLOCKS_H
#define JOURNAL_FACTS_BLOCKS_H

#include "journal/facts/facts.h"
#include <zhurnal/v1/entry.pb-c.h>

/* An erasure record is accepted no sooner than 72 hours after its block. Verdicts depend on it. */
#define BLOCKS_WAIT_MS (INT64_C(72) * 60 * 60 * 1000)

/* The facts that can cover the texts of a person, of an entry, or of everybody. Voided blocks are
 * among them. The entry's row may also hold blocks of other entries. */
struct fact_list blocks_of_person(struct facts *facts, uint64_t person);
struct fact_list blocks_of_entry(struct facts *facts, const uint8_t entry_id[16]);
struct fact_list blocks_of_all(struct facts *facts);

/* The school's newest TextsBlocked, also a voided one, or its newest TextsErased. NULL: there is
 * none. */
const struct fact *blocks_newest(struct facts *facts, uint16_t kind);

/* The first fact of each of the school's events of this kind, TextsBlocked or TextsErased, in the
 * order of the log. Voided blocks are among them. It reads all rows of blocks. */
struct fact_list blocks_list(struct facts *facts, uint16_t kind);

/* Returns the erasure record of this block, or NULL. */
const struct fact *blocks_erasure_of(struct facts *facts, const struct fact *block);

/* Fills fact->block from the event, for this one id. fact->index must be set. */
void blocks_describe(const Zhurnal__V1__TextsBlocked *event, uint64_t person, struct fact *fact);

/* Adds the rows in which a TextsBlocked or TextsErased fact is stored (event_row.stored_in). */
void blocks_rows(struct fact_rows *rows, const struct fact *fact);

#endif
