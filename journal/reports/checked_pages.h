/* SQLite files whose pages have checksums. SQLite has none of its own: it would answer from a page
 * with a flipped bit, and the tables of reports lie on the disk for years.
 *
 * The last four bytes of each page are reserved. They hold the CRC-32C of the page's offset and of
 * its other bytes, little-endian. Any program can read such a file. What another program has
 * written counts as damage. The frames of the WAL file have SQLite's own checksums.
 *
 * No file of such a connection grows into the last GiB of its disk: the statement fails with
 * SQLITE_FULL. Temporary files lie beside the database and have no name, because a sort may hold
 * the names of people, and that disk is the one that the district protects.
 *
 * Threads: any. A connection stays on the thread that has opened it. */
#ifndef JOURNAL_REPORTS_CHECKED_PAGES_H
#define JOURNAL_REPORTS_CHECKED_PAGES_H

#include <sqlite3.h>

enum { CHECKED_PAGE_SIZE = 4096 };

/* Opens as sqlite3_open_v2() does. A statement fails with SQLITE_CORRUPT at a damaged page. */
int checked_pages_open(const char *path, int flags, sqlite3 **db);

/* The status for the result of a read. STATUS_CORRUPT: the file is damaged. A fault of the query,
 * or a temporary file that cannot be written, gives STATUS_IO. */
int checked_pages_status(sqlite3 *db, int result);

#endif
