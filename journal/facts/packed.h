/* Facts as a row of the database stores them.
 *
 *     number of facts u16 ‖ for each fact: its words that differ from those of the fact before
 *     word: number of the word 4 bits, size − 1 3 bits, 1 bit if it is the fact's last ‖ the
 *           difference (exclusive or) without its upper zero bytes
 *
 * A word has 8 bytes. Facts of one row have most words in common, and begin with the row's ids, so
 * the first one is compared with these. The others are compared with what is expected: the fact
 * before, with its event and offset as far on as they were from the one before that. A row takes an
 * eighth of its size in memory, and a write changes fewer pages of the database. Integers are
 * little-endian. Pure. */
#ifndef JOURNAL_FACTS_PACKED_H
#define JOURNAL_FACTS_PACKED_H

#include "base/bytes.h"
#include "journal/facts/fact.h"

/* Returns the most bytes that packed_write() needs for `count` facts. */
size_t packed_room(size_t count);
/* Returns the size of the row. count: at most 65,535. */
size_t packed_write(
    const struct fact_row *row, const struct fact *facts, size_t count, uint8_t *out);

size_t packed_count(struct bytes packed);
/* Unpacks a row. `facts` needs room for packed_count() facts. False: the row is malformed. */
bool packed_read(const struct fact_row *row, struct bytes packed, struct fact *facts);

/* These unpack a row in steps. *rest begins as packed_facts(), and must be empty after the last
 * fact. A step reads facts[from] … facts[to - 1]; those before them must have been read. */
struct bytes packed_facts(struct bytes packed);
bool packed_read_some(
    const struct fact_row *row, struct bytes *rest, struct fact *facts, size_t from, size_t to);

#endif
