/* One piece of the rows that a node has computed from its log, as a hash or as a list. A node makes
 * it for ViewsService, and an auditor's verifier by the same code from its own rows.
 *
 * Threads: those of the transaction. */
#ifndef JOURNAL_ROW_PIECE_H
#define JOURNAL_ROW_PIECE_H

#include "journal/journal.h"
#include <zhurnal/v1/views.pb-c.h>

/* Bytes per piece: few enough to keep a read transaction short, and for a list to fit a message. */
enum { ROW_PIECE_SIZE = 2 << 20 };

/* Begin it with row_piece_init(). All that it points to is in the arena. */
struct row_piece {
    uint64_t school;
    const Zhurnal__V1__RowChoice *choice;
    struct arena *arena;
    bool is_list;
    size_t full_size; /* ROW_PIECE_SIZE, unless a test lowers it. */
    /* The result: the log index that the rows are as of, and the next school with rows. */
    uint64_t index, next_school;
    struct sha256 sha; /* The hash of the rows, unless the piece is a list. */
    Zhurnal__V1__StoredRow **rows;
    size_t count;
    Zhurnal__V1__StoredRow *next; /* Where the next piece begins. NULL: no row is left. */
    /* Private. */
    size_t size, room;
};

/* choice may be NULL. It and the arena are borrowed. */
void row_piece_init(struct row_piece *piece, uint64_t school, const Zhurnal__V1__RowChoice *choice,
    bool is_list, struct arena *arena);

/* Fills the piece from the views, without the table `stamp` and the checksums. Returns a status. */
int row_piece_read_views(struct row_piece *piece, struct txn *views, struct journal *journal);

/* Below 0 if a comes before b in a piece, and 0 if they have the same table and key. NULL comes
 * last. */
int row_piece_order(const Zhurnal__V1__StoredRow *a, const Zhurnal__V1__StoredRow *b);

/* Returns the lower of two values of next_school, where 0 means none. */
static inline uint64_t row_piece_lower_school(uint64_t a, uint64_t b)
{
    return a == 0 || (b != 0 && b < a) ? b : a;
}

/* ---- for the code that walks tables ---- */

/* Returns false if the table was in an earlier piece. Otherwise it sets *from to the first key that
 * is wanted, which may be empty. */
bool row_piece_wants_table(const struct row_piece *piece, const char *table, struct bytes *from);
/* Returns false if the piece is full, so that the next begins with this key, or without memory. */
bool row_piece_goes_on_at(struct row_piece *piece, const char *table, struct bytes key);
void row_piece_add(
    struct row_piece *piece, const char *table, struct bytes key, struct bytes value);

#endif
