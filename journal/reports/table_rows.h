/* The tables of reports as rows for row_piece.h.
 *
 *     key    the number in the row's first column, i64 with its sign bit flipped
 *     value  for each cell: its SQLite type u8 ‖ a number; or a size and bytes; or nothing for NULL
 *
 * Several rows may have one key. In each piece a table begins with a row without a key, whose cells
 * are the names of its columns. The SQL of all tables, views and indexes counts as a table too.
 *
 * Threads: any one. */
#ifndef JOURNAL_REPORTS_TABLE_ROWS_H
#define JOURNAL_REPORTS_TABLE_ROWS_H

#include "journal/facts/row.h"
#include "journal/row_piece.h"

/* Fills the piece from the complete tables at `path`. Set piece->index to the index that they were
 * filled to. Another thread may have filled them further meanwhile, and then it grows.
 *
 * A query may read an index in place of its table. So with `checks_indexes` a table gets one more
 * row if an index differs from it. A sample leaves that out for the tables of its kinds of event,
 * where it would double the node's work. It lists what their indexes find for the register of
 * corrections instead.
 *
 * Returns as query_run() does. */
int table_rows_read(
    struct row_piece *piece, const char *path, bool checks_indexes, struct error *err);

struct table_cell {
    int type; /* SQLITE_INTEGER, SQLITE_NULL, or another one, which has bytes. */
    int64_t number;
    struct bytes bytes;
};
/* Takes the next cell of a value. False: there is none, or the value is malformed. */
bool table_rows_next_cell(struct row_reader *value, struct table_cell *cell);

#endif
