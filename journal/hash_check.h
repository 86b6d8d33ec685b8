/* Compares the records of the log with the hashes that the journal serves: each entry with its leaf
 * in its school's tree, the leaves with all stored hashes above them, and the whole log with the
 * running digest. It takes the verdicts from the views, and judges nothing anew.
 *
 * A function that returns false has found a difference, unless its transaction has failed.
 *
 * Threads: those of the transaction. Each call may have another transaction. */
#ifndef JOURNAL_HASH_CHECK_H
#define JOURNAL_HASH_CHECK_H

#include "journal/journal.h"

/* What the records from the first one on add up to. It begins as zeros. */
struct hash_check {
    uint64_t index;  /* It stays behind for good once a record is left out or differs. */
    uint64_t leaves; /* Of all trees together. */
    uint8_t digest[SHA256_SIZE];
};

/* The record must be applied. */
bool hash_check_record(struct hash_check *check, struct txn *txn, struct journal *journal,
    const struct record *record);

/* If check has come exactly as far as the journal: the digests are equal, and no tree has a leaf
 * without an entry. True at any other index. */
bool hash_check_end(const struct hash_check *check, struct txn *txn, struct journal *journal);

#endif
