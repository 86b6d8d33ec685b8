/* The files that hold the tables of reports, in the directory of the group's views:
 *
 *     reports-<school>        the tables, with SQLite's companions -wal, -shm and -journal
 *     reports-<school>-use    empty. Its time says when the tables were last asked for
 *
 * Whoever uses the tables holds a shared lock on the second file, and whoever deletes them an
 * exclusive one. So a query never finds other tables than those that its caller has filled.
 *
 * Threads: any. */
#ifndef JOURNAL_REPORTS_TABLE_FILES_H
#define JOURNAL_REPORTS_TABLE_FILES_H

#include "base/directory.h"

#include <stdbool.h>
#include <stdint.h>

/* Tables that were asked for within this time are kept, whatever the budget is. Otherwise two
 * schools could delete each other's tables piece by piece, and neither would get its report. */
enum { TABLE_FILES_IDLE_MS = 60 * 60 * 1000 };

struct table_file {
    char path[DIRECTORY_PATH_SIZE]; /* Of the tables, which may be missing. */
    int lock;
};

/* Notes the use. Call table_file_release() if it returns STATUS_OK. */
int table_file_hold(struct table_file *file, const char *directory, uint64_t school, int64_t now_ms,
    struct error *err);
void table_file_release(struct table_file *file);

/* Deletes the tables. The caller has closed them, and may only release the file afterwards.
 * False: others still use them. */
bool table_file_discard(struct table_file *file);

/* Deletes idle tables, the longest unused first, until all together take at most `budget` bytes and
 * no more than is left free on their disk beside its last GiB. budget 0: only the latter counts. */
void table_files_evict(const char *directory, uint64_t budget, int64_t now_ms);

/* Deletes the files of all schools. Nobody may use them. */
void table_files_clear(const char *directory);

#endif
