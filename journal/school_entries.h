/* Where the entries of one school are in the log, accepted or refused. The school's tree is the
 * index (tree.h), so a reader of one school does no work for the entries of the others.
 *
 * A record that does not decode is an entry of no school, and is not found here.
 *
 * Threads: those of the transaction. After a failure there is no next entry, so ask the transaction
 * at the end. */
#ifndef JOURNAL_SCHOOL_ENTRIES_H
#define JOURNAL_SCHOOL_ENTRIES_H

#include "journal/journal.h"

#define SCHOOL_ENTRIES_END UINT64_MAX

/* A cursor between two entries of a school. It borrows the transaction, and must not be moved. */
struct school_entries {
    struct school_row row;
    struct tree tree;
    uint64_t position; /* How many entries of the school are before the cursor. */
    uint64_t next;     /* The log index of the entry after the cursor, or SCHOOL_ENTRIES_END. */
};

/* Sets the cursor to just after all entries up to the index `after`. */
void school_entries_open(struct school_entries *entries, struct txn *txn, struct journal *journal,
    uint64_t school, uint64_t after);

/* The lowest `next` of these schools. */
uint64_t school_entries_next(const struct school_entries *all, size_t count);
/* Moves past the entry that school_entries_next() returns. */
void school_entries_pass(struct school_entries *all, size_t count);

/* Moves the cursor to just after the school's first `position` entries. */
void school_entries_go_to(struct school_entries *entries, uint64_t position);

/* The root of the tree of the entries before the cursor. It covers their indexes, bytes and
 * verdicts, and an erasure does not change it. */
void school_entries_root(struct school_entries *entries, uint8_t root[SHA256_SIZE]);

#endif
