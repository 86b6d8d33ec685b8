/* A table whose rows carry a checksum, which every read verifies. All tables of the journal are
 * such tables, so that a flipped bit never changes what a person reads or a rule sees.
 *
 *     stored value: value ‖ CRC-32C u32 over key and value
 *
 * A row with a damaged key is not found under its own key. So where nothing is found, the rows on
 * both sides of the gap are verified too, and the key must lie between theirs. A row that is stale
 * or missing shows in the sums (sums.h).
 *
 * A read that finds damage fails its transaction with STATUS_VIEWS_DAMAGED and sets the flag that
 * the table was opened with. The owner of the flag has all tables rebuilt from the log.
 *
 * Threads: those of the transaction. */
#ifndef JOURNAL_FACTS_CHECKED_H
#define JOURNAL_FACTS_CHECKED_H

#include "journal/facts/cache.h"
#include "storage/env.h"

#include <stdatomic.h>

struct sums;

struct checked_table {
    struct env_table table;
    struct sums *sums; /* The sums of checksums that reveal a stale or lost row. May be NULL. */
    atomic_bool *damaged;
    struct cache *cache;     /* Is notified of each write; NULL: none. */
    struct cache_rows *rows; /* Collects the rows that are read, for the cache. May be NULL. */
};

/* Opens the table as env_table() does. */
int checked_open(struct checked_table *table, struct env *env, const char *name,
    atomic_bool *damaged, struct error *err);

/* Writes a row as txn_put() does. No row is ever deleted. */
void checked_put(struct txn *txn, struct checked_table table, struct bytes key, struct bytes value);

/* Reserves room as txn_append_room() does. Write the value, and then call checked_seal(). */
uint8_t *checked_append_room(
    struct txn *txn, struct checked_table table, struct bytes key, size_t size);
void checked_seal(
    struct txn *txn, struct checked_table table, struct bytes key, uint8_t *value, size_t size);

/* Reads a row as txn_get() does, and verifies it. */
bool checked_get(
    struct txn *txn, struct checked_table table, struct bytes key, struct bytes *value);

/* Returns the checksum stored after `value`, as a number. `value` must point into a stored row. */
uint32_t checked_checksum(struct bytes value);

/* Use these two around a search that needs a row or two of every school. Between them txn does not
 * wait until a school's rows are scanned (sums.h), as that would scan all history. Checksums are
 * verified, but a row may be stale or missing unnoticed. So no verdict and no right may depend on
 * such reads. Pass the result of the first call to the second. */
const char *checked_glance_begin(struct txn *txn);
void checked_glance_end(struct txn *txn, const char *begun);

/* Reports damage: a row is missing or does not decode. An earlier failure of txn is kept. */
void checked_fail(struct txn *txn, struct checked_table table);

/* A walk over the rows from a key on, as long as they begin with its first prefix_size bytes.
 * `from` is borrowed until checked_walk_close(). */
struct checked_walk {
    struct checked_table table;
    struct cursor cursor;
    struct bytes prefix;
    bool is_ahead; /* The cursor is already at the next row, which is in `key` and `row`. */
    struct bytes key, row;
};
void checked_walk_open(struct checked_walk *walk, struct txn *txn, struct checked_table table,
    struct bytes from, size_t prefix_size);
/* Opens a walk without the first search, so call checked_walk_seek() next. The prefix is borrowed,
 * and nothing is noted in table.rows. */
void checked_walk_begin(
    struct checked_walk *walk, struct txn *txn, struct checked_table table, struct bytes prefix);
/* Continues the walk at this key. */
void checked_walk_seek(struct checked_walk *walk, struct bytes from);
bool checked_walk_next(struct checked_walk *walk, struct bytes *key, struct bytes *value);
void checked_walk_close(struct checked_walk *walk);

#endif
