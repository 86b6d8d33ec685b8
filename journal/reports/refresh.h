/* Brings the kept tables of a school up to date from the log, piece by piece.
 *
 * The tables store their origin as three hashes, so nobody has to remember to raise a version.
 *
 * - entries: the roots of the school's tree and the cluster's at the last entry that they have.
 *   Tables of another cluster, with other verdicts, or with entries that a recovery has dropped,
 *   are never used.
 * - format: the SQL that creates the tables, and the source files that fill them (join.sh). Tables
 *   of another format are never used either.
 * - build: the whole program. The tables of fill_facts.c depend on much of its code, so another
 *   build computes them again before it answers. It keeps the rows of events, which cost far more,
 *   until rounds.h has replaced them.
 *
 * Threads: any one, over read transactions. */
#ifndef JOURNAL_REPORTS_REFRESH_H
#define JOURNAL_REPORTS_REFRESH_H

#include "journal/reports/sample.h"

/* One piece takes a fraction of a second, so that no read transaction is old, and nobody waits long
 * for another fill of the same school. */
enum { REFRESH_PIECE_ENTRIES = 4000 };

/* The name of this kind of work for storage/crash_note.h. */
#define REFRESH_WORK "the filling of report tables"

enum refresh_result {
    REFRESH_COMPLETE, /* The tables have all that the reader has. */
    REFRESH_PARTIAL,  /* Call again with a new reader: the tables may be newer than this reader. */
    REFRESH_UNUSABLE, /* The tables are damaged, or of another origin: delete them. */
};

/* Creates the file if it is missing. *result is set even after a failure. `sample` is NULL on a
 * node. Otherwise it must be the same for all pieces of a file. */
int refresh_piece(const struct journal_reader *reader, const char *path, uint64_t school,
    const struct sample *sample, enum refresh_result *result, struct error *err);

#endif
