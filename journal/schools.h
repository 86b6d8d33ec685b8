/* Each school counts its own commands, and chains their leaves: so the archive of one school proves
 * that it is complete.
 *
 * Table `schools`, key: school u64; value: version u8 ‖ count u64 ‖ leaf of the last command (32) ‖
 * the tail of its tree (tree.h)
 *
 * Each command changes the row of its school. So rows stay in memory, and what has changed is
 * written once for each transaction. Threads: the one that applies. */
#ifndef JOURNAL_SCHOOLS_H
#define JOURNAL_SCHOOLS_H

#include "journal/tree.h"

enum { SCHOOLS_KEPT = 64 };

struct school_row {
    uint64_t school;
    bool is_read, is_changed;
    uint8_t chain[SHA256_SIZE]; /* The leaf of the last command; zeros before the first. */
    struct tree_tail tree;      /* Its size is the number of the school's commands. */
};

struct schools {
    struct checked_table table;
    struct school_row rows[SCHOOLS_KEPT]; /* The school's id decides the position of its row. */
};

/* Reads the row as it was committed, in any thread. Set school->school, and the rest to zeros. */
void schools_read(struct txn *txn, struct checked_table table, struct school_row *school);

/* Returns the row, borrowed until the next call. A caller that changes it must set is_changed. */
struct school_row *schools_get(struct txn *txn, struct schools *schools, uint64_t school);
/* Writes the changed rows. Call it before txn is committed. */
void schools_write(struct txn *txn, struct schools *schools);
/* Drops the rows in memory. Call it if the transaction of the last calls was aborted. */
void schools_forget(struct schools *schools);

#endif
