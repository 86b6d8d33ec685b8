/* The RFC 6962 tree of each school. The entry with school_index n has the leaf at position n - 1,
 * also if it was refused.
 *
 * Table `tree` has a row for each 16 leaves, which is written once:
 *
 *     key: school u64 ‖ number of the row u64
 *     value: 16 leaves (32 each) ‖ the root of each subtree that ends with them, from level 4 up
 *            (32 each) ‖ the index of each leaf in the log, as a number above the one before
 *
 * The leaves after the last whole row are the tail. It is stored in the school's row (schools.h),
 * which each entry changes anyway. So only one entry in 16 writes to this table.
 *
 * Threads: those of the transaction. A row that is missing or damaged fails the transaction. */
#ifndef JOURNAL_TREE_H
#define JOURNAL_TREE_H

#include "journal/facts/checked.h"
#include "journal/facts/row.h"
#include "proto/proof/merkle.h"

enum {
    TREE_ROW_LEVEL = 4,
    TREE_ROW_LEAVES = 1 << TREE_ROW_LEVEL,
    TREE_TAIL_MAX = TREE_ROW_LEAVES * (SHA256_SIZE + ROW_NUMBER_MAX), /* A tail's largest size. */
};

/* What a school's row says about its tree. A zeroed struct is the empty tree. */
struct tree_tail {
    uint64_t size; /* The size of the whole tree. Its last size % 16 leaves are here. */
    uint8_t leaves[TREE_ROW_LEAVES][SHA256_SIZE];
    uint64_t indexes[TREE_ROW_LEAVES];
};

/* These write and read the tail in a row, without its size. Set tail->size before reading. */
uint8_t *tree_put_tail(uint8_t *at, const struct tree_tail *tail);
void tree_get_tail(struct row_reader *row, struct tree_tail *tail);

/* One school's tree in one transaction. All of it is borrowed. */
struct tree {
    struct txn *txn;
    struct checked_table table;
    uint64_t school;
    struct tree_tail *tail;
};

/* Adds the leaf of the command at this index of the log. The caller stores the tail. */
void tree_add(const struct tree *tree, uint64_t index, const uint8_t leaf[SHA256_SIZE]);

/* Adapts the tree for the roots and proofs of merkle.h, which return the transaction's status. */
struct merkle_tree tree_merkle(struct tree *tree);

/* Copies `count` leaves from this position on. They must all be in the tree. */
void tree_copy_leaves(const struct tree *tree, uint64_t position, size_t count, uint8_t *out);

/* Returns the log index of the leaf at this position. 0: the transaction has failed. */
uint64_t tree_log_index(const struct tree *tree, uint64_t position);

/* How many leaves the tree had when the log ended at this index. */
uint64_t tree_size_at(const struct tree *tree, uint64_t index);

#endif
