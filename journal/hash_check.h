/* Compares the records of the log with the hashes that the journal serves: each entry with its leaf
 * in its school's tree, the leaves with all stored hashes above them, and the whole log with the
 * running digest. It takes the verdicts from the views, and validates nothing again.
 *
 * A function that returns false has found a difference, unless its transaction has failed.
 *
 * Threads: those of the transaction. Each call may have another transaction. */
#ifndef JOURNAL_HASH_CHECK_H
#define JOURNAL_HASH_CHECK_H

#include "journal/journal.h"

/* The totals of the records from index 1 on. Zero this struct before use. */
struct hash_check {
    uint64_t index;  /* The last checked record. It never passes a gap or a difference. */
    uint64_t leaves; /* The number of leaves in the Merkle trees of all schools. */
    uint8_t digest[SHA256_SIZE];
};

/* Compares one record with the stored hashes. The journal must have applied the record. */
bool hash_check_record(struct hash_check *check, struct txn *txn, struct journal *journal,
    const struct record *record);

/* If check is at the journal's index, checks that the digests are equal, and that no tree has a
 * leaf without an entry. Returns true at any other index. */
bool hash_check_end(const struct hash_check *check, struct txn *txn, struct journal *journal);

#endif
