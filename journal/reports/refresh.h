/* Brings the kept tables of a school up to date from the log, piece by piece.
 *
 * The tables store their origin: one hash of the program that has filled them, and of the roots of
 * the school's tree and the cluster's at the last entry that they have. They are used only if this
 * program computes the same hash from this node's views. So the tables of another version, of
 * another cluster, or with entries that a recovery has dropped, are never believed.
 *
 * Threads: any one, over read transactions. */
#ifndef JOURNAL_REPORTS_REFRESH_H
#define JOURNAL_REPORTS_REFRESH_H

#include "journal/reads/shared/source.h"

/* One piece takes a fraction of a second, so that no read transaction is old, and nobody waits long
 * for another fill of the same school. */
enum { REFRESH_PIECE_ENTRIES = 4000 };

enum refresh_result {
    REFRESH_COMPLETE, /* The tables have all that the reader has. */
    REFRESH_PARTIAL,  /* Call again. */
    REFRESH_UNUSABLE, /* They are damaged, or of another origin: delete them. */
};

/* Makes the file where it is missing. *result is set also after a failure. */
int refresh_piece(const struct journal_reader *reader, const char *path, uint64_t school,
    enum refresh_result *result, struct error *err);

#endif
