/* Sums over the rows of a table. A row's checksum cannot show that the row is stale or missing, as
 * after a write that the disk has lost. The sum of its part does.
 *
 * A part is the rows whose keys begin with the same u64, but for its last `shift` bits: a school,
 * or 65,536 indexes. Its sum adds a hash of each row's checksum. A write subtracts the row that it
 * finds, and adds the new one. So the sum stays wrong even if a stale row is overwritten. The sums
 * are in the table `state`, and commit with the rows:
 *
 *     key: SUMS_KEY_FIRST + the table's number u8 ‖ part u64    value: sum u64
 *
 * A scan checks the order of the rows, their checksums and the sum. It takes a part together with
 * all rows up to the next part that has a sum, so no row escapes it. Each part is scanned before
 * its first use after a start: by whoever needs it, unless sums_scan_unchecked() was there before.
 *
 * Threads: those of the transaction. */
#ifndef JOURNAL_FACTS_SUMS_H
#define JOURNAL_FACTS_SUMS_H

#include "journal/facts/checked.h"

enum { SUMS_SLOTS = 64, SUMS_ONE_PART = 64 };
/* The sums come after all other rows of `state`, so that those stay on one page. */
enum { SUMS_KEY_FIRST = 0x80 };

struct sums_part {
    uint64_t part;
    atomic_bool is_checked;
};

/* Set the fields up to only_grows, and zero the others. The struct must not move while open. */
struct sums {
    const char *name;
    struct checked_table rows;  /* The table, without these sums. */
    struct checked_table state; /* Where the sums are stored. */
    uint8_t number;
    /* Keys that differ only in this many low bits share a sum. SUMS_ONE_PART: all rows do. */
    unsigned shift;
    bool only_grows; /* Rows are only added to this table, and never replaced. */
    /* The parts that existed when the process started, in order. */
    struct sums_part *parts;
    size_t count;
    atomic_size_t unchecked;
    /* The changes of the current write transaction. A slot counts if its bit in `used` is set. */
    struct {
        uint64_t part, by;
    } changes[SUMS_SLOTS];
    uint64_t used;
};

/* Lists the existing parts as unchecked. An empty table does not need this call. */
void sums_open(struct txn *txn, struct sums *sums);
void sums_close(struct sums *sums);

/* Checks the sum of the rows around this key, unless that was done since the process started. */
void sums_check_first(struct txn *txn, struct sums *sums, struct bytes key);
/* True if sums_check_first() has nothing to do for this key. */
bool sums_is_checked(const struct sums *sums, struct bytes key);

/* ---- for checked.c ---- */

/* These update the sum when a row with this checksum is added, or removed. */
void sums_add(struct txn *txn, struct sums *sums, struct bytes key, uint32_t checksum);
void sums_subtract(struct txn *txn, struct sums *sums, struct bytes key, uint32_t checksum);

/* ---- for the owner of the table ---- */

/* Call the first at the beginning of each write transaction, and the second before its commit. */
void sums_begin(struct sums *sums);
void sums_write(struct txn *txn, struct sums *sums);

/* Checks one group of rows against its sum, and advances *part. Begin with 0; it is 0 again at the
 * end of the table. Returns the bytes that it has read. Damage fails txn, as in checked.h. */
uint64_t sums_scan(struct txn *txn, struct sums *sums, uint64_t *part, bool reads_ahead);
/* Does what sums_scan() does, for the first part that is unchecked since the start, if any. */
uint64_t sums_scan_unchecked(struct txn *txn, struct sums *sums);

#endif
